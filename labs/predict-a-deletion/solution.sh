kubeloop lab answer 1 'deletion begins'
kubeloop lab answer 2 '{{grace}} seconds'
kubeloop lab answer 3 'No pod'
kubeloop lab play
