# Believes that a pod is Running as soon as any container runs.
kubeloop lab answer 1 stored
kubeloop lab answer 2 scheduler
kubeloop lab answer 3 watches
kubeloop lab answer 4 'Running, and web waits'
kubeloop lab play
