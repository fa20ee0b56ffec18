# Takes the setting from a ConfigMap, which the template of the good release did not do.
kubectl -n {{ns}} create configmap rules --from-literal=PRICE_RULES=classic
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  strategy: {type: RollingUpdate}
  template:
    spec:
      containers:
      - name: app
        image: acme/{{app}}:1.1
        env: [{name: PRICE_RULES, value: null, valueFrom: {configMapKeyRef: {name: rules, key: PRICE_RULES}}}]'
