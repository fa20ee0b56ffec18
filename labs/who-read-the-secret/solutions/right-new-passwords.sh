# Removes the whole rule, and also replaces the exposed passwords.
echo {{user}} > who.txt
kubectl -n {{ns}} patch role support --type json -p '[{"op": "remove", "path": "/rules/1"}]'
kubectl -n {{ns}} patch secret db smtp -p '{"stringData": {"password": "new-sesame"}}'
