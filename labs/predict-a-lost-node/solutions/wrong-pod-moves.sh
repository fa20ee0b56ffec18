# Believes that a pod moves to a healthy node.
kubeloop lab answer 1 'is Ready'
kubeloop lab answer 2 'Running on node-2'
kubeloop lab answer 3 'new one on node-2'
kubeloop lab play
