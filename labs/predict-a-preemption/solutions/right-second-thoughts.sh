# Answers in another order, and corrects an answer before the play.
kubeloop lab answer 3 'would be evicted'
kubeloop lab answer 1 'All pods'
kubeloop lab answer 2 Pending
kubeloop lab answer 1 'Only crawler and indexer'
kubeloop lab play
