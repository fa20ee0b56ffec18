# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 'deletion begins'
kubeloop lab answer 2 '{{grace}} seconds'
kubeloop lab answer 3 'No pod'
kubeloop lab play
