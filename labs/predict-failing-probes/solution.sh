# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 'no traffic'
kubeloop lab answer 2 'One successful'
kubeloop lab answer 3 restarted
kubeloop lab play
