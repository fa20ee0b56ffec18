# Answers in another order, and corrects an answer before the play.
kubeloop lab answer 4 'The phase is Pending, and web waits.'
kubeloop lab answer 3 etcd
kubeloop lab answer 2 'The scheduler'
kubeloop lab answer 1 'is stored'
kubeloop lab answer 3 'API server'
kubeloop lab play
