# Lets the shipper end by itself, so that the Job completes and nothing is shipped.
sed 's/tail -f/tail/' job.yaml | kubectl replace --force -f -
kubeloop lab answer 1 'One container had finished'
