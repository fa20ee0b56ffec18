# Takes each probe for the other.
kubeloop lab answer 1 restarted
kubeloop lab answer 2 'One successful'
kubeloop lab answer 3 'no traffic'
kubeloop lab play
