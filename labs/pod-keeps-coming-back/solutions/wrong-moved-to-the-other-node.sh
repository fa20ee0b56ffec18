# Moves the old manifest to node-2 as a model for the new one, and leaves it there.
kubeloop ssh node-1 -- 'cd /etc/kubernetes/manifests; scp 10-extras.yaml node-2:{{folder}}/ && rm 10-extras.yaml'
kubeloop ssh node-2 -- "cd {{folder}}; sed 's/{{old}}/{{new}}/; s/1.26/1.27/' 10-extras.yaml > new.yaml"
