# Takes the permission from the group, but gives it to the other members by name.
echo {{user}} > who.txt
kubectl -n {{ns}} patch role support --type=json -p '[{"op":"remove","path":"/rules/1"}]'
kubectl -n {{ns}} create role accounts --verb=impersonate --resource=serviceaccounts
kubectl -n {{ns}} create rolebinding accounts --role=accounts --user=lars --user=priya
