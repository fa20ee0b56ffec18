# Stops the whole cluster and starts it again.
cluster=$(basename "$(dirname "$KUBECONFIG")")
kubeloop stop --name "$cluster"
kubeloop up --name "$cluster"
kubeloop lab answer 1 scheduler
