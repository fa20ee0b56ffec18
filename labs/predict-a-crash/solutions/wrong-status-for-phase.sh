# Takes the column STATUS of kubectl for the phase.
kubeloop lab answer 1 'same pod'
kubeloop lab answer 2 growing
kubeloop lab answer 3 CrashLoopBackOff
kubeloop lab play
