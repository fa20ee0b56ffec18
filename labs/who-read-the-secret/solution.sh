# In an audit event, user is who sent the request, and impersonatedUser as whom they acted.
jq -c 'select(.objectRef.resource == "secrets" and .impersonatedUser) |
  [.user.username, .impersonatedUser.username, .verb, .objectRef.name, .responseStatus.code]' audit.log
# A list shows all Secrets, so it needs no name to show db.
echo {{user}} > who.txt
# Find the rule that allows impersonation, and remove only that verb.
kubectl -n {{ns}} describe role support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
