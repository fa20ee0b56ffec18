pod() {
  cat <<END
apiVersion: v1
kind: Pod
metadata:
  name: $1
spec:
  containers:
  - name: main
    image: nginx:1.26
END
}
pod {{old}} > /etc/kubernetes/manifests/10-extras.yaml
pod time-sync > /etc/kubernetes/manifests/20-extras.yaml
until [ "$(crictl ps | grep -cE ' ({{old}}|time-sync)-node-1 ')" = 2 ]; do sleep 0.1; done
