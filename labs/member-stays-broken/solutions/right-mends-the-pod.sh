# Gives the broken pod an image that exists. Once it is ready, the controller goes on by itself.
kubectl -n {{ns}} set image pod/{{app}}-2 main=nginx:1.26
kubeloop lab answer 1 'until all of them are ready'
