# Believes that the Service uses the pod for as long as its program runs.
kubeloop lab answer 1 'program has ended'
kubeloop lab answer 2 '{{grace}} seconds'
kubeloop lab answer 3 'No pod'
kubeloop lab play
