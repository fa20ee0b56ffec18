# Answers in another order, and corrects an answer before the play.
kubeloop lab answer 3 'one restart'
kubeloop lab answer 2 'It is killed after {{grace}} seconds.'
kubeloop lab answer 1 'as soon as'
kubeloop lab answer 3 'No pod at all'
kubeloop lab play
