# Answers in another order, and corrects an answer before the play.
kubeloop lab answer 3 'same pod'
kubeloop lab answer 2 'As many'
kubeloop lab answer 1 'runs on'
kubeloop lab answer 2 'One successful probe'
kubeloop lab play
