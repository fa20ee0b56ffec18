kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
