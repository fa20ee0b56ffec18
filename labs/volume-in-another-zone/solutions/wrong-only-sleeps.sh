# Gets a ready pod whose command replaces the database.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeSelector":null,"tolerations":[{"key":"dedicated","value":"databases"}]}}}}'
kubectl patch deployment {{app}} -p 'spec: {template: {spec: {containers: [{name: main, command: [sleep, infinity]}]}}}'
