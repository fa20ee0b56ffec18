kubeloop lab answer 1 crawler
kubeloop lab answer 2 nominated
kubeloop lab answer 3 despite
kubeloop lab play
