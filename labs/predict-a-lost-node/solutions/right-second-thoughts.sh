# Answers in another order, and corrects an answer before the play.
kubeloop lab answer 2 'Running on node-2'
kubeloop lab answer 3 'is removed'
kubeloop lab answer 1 'The node is Ready, and the pod is Running.'
kubeloop lab answer 2 'Terminating on node-1'
kubeloop lab play
