# Also changes the kubelet's flags on a node.
kubeloop explain "$(kubectl get pods -o name | head -n 1)" --all-filters
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
kubeloop ssh west-1 -- 'echo KUBELET_EXTRA_ARGS=--node-labels=a=b > /etc/default/kubelet'
