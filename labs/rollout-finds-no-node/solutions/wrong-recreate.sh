# Stops both old pods before it starts a new one.
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
