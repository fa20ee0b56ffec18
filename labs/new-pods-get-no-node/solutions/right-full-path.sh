# Names the program by its path in the image.
kubeloop ssh controlplane -- "sed -i 's#- {{typo}}\$#- /usr/local/bin/kube-scheduler#' /etc/kubernetes/manifests/kube-scheduler.yaml"
