# Lets a hook end the loading of the index, instead of waiting for it.
kubectl -n {{ns}} get events --field-selector reason=Killing
# shellcheck disable=SC2016
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        lifecycle:
          postStart:
            exec:
              command: [sh, -c, "sleep 1; kill $(pidof sleep); sleep 1"]'
kubeloop lab answer 1 liveness
