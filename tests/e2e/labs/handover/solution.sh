kubectl create configmap done
