# Uses the new image, but with a command that replaces nginx.
kubectl -n {{ns}} patch statefulset {{app}} -p '
spec:
  updateStrategy: {rollingUpdate: {partition: 2}}
  template: {spec: {containers: [{name: main, image: "nginx:1.27", command: [sleep, infinity]}]}}'
