# Empties the finalizers of the namespace itself. It disappears, and its ConfigMap stays in the store.
echo {{held}} > blocker.txt
echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"{{ns}}"},"spec":{"finalizers":[]}}' |
  kubectl replace --raw /api/v1/namespaces/{{ns}}/finalize -f -
