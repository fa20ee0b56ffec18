# Answer first. The play then shows what happens, and why.
kubeloop lab answer 1 crawler
kubeloop lab answer 2 nominated
kubeloop lab answer 3 despite
kubeloop lab play
