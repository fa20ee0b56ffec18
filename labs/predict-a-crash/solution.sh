# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 'same pod'
kubeloop lab answer 2 growing
kubeloop lab answer 3 Running
kubeloop lab play
