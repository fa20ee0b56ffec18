# Makes a new release with the old image and settings, and changes the strategy in the same write.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 0}}
  template: {spec: {containers: [{name: app, image: "acme/{{app}}:1.1", env: [{name: PRICE_RULES, value: classic}]}]}}'
