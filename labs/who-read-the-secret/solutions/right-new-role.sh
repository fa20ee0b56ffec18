# Gives the group a new role with only what it needs, and deletes the old one.
echo {{user}} > who.txt
kubectl -n {{ns}} create role pod-reader --verb get,list,watch --resource pods,pods/log
kubectl -n {{ns}} create rolebinding pod-readers --role pod-reader --group support
kubectl -n {{ns}} delete rolebinding,role support
