# Creates the Deployment again around its pods, with a PDB.
kubectl -n {{ns}} create pdb keep --selector=app={{app}} --min-available=1
kubectl -n {{ns}} get deployment {{app}} -o yaml | sed 's/maxUnavailable: .*/maxUnavailable: 1/' > app.yaml
kubectl -n {{ns}} delete deployment {{app}} --cascade=orphan
kubectl create -f app.yaml
