kubeloop lab answer 1 'is Ready'
kubeloop lab answer 2 Terminating
kubeloop lab answer 3 'nothing replaces'
kubeloop lab play
