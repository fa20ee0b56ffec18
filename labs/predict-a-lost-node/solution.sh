# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 'is Ready'
kubeloop lab answer 2 Terminating
kubeloop lab answer 3 'nothing replaces'
kubeloop lab play
