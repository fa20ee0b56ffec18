# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 stored
kubeloop lab answer 2 scheduler
kubeloop lab answer 3 watches
kubeloop lab answer 4 'Pending, and web waits'
kubeloop lab play
