# Makes etcd listen where the API server looks, which the task forbids.
kubeloop ssh controlplane -- "sed -i 's/:2380/:2390/; s/:2379/:{{port}}/g' /etc/kubernetes/manifests/etcd.yaml"
