# Names the ports, lists the paths in the other order, and leaves the class out.
kubectl -n {{ns}} create ingress site \
  --rule='{{host}}.example.test/*=pages:http' --rule='{{host}}.example.test/api/*=api:http'
