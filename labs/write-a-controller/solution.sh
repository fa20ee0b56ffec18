# For each Site, make its ConfigMap as it should be. The owner reference has it deleted with the Site.
kubeloop ssh controlplane -- 'cat >> /root/controller.sh' <<'END'
sites | while read -r name uid generation theme; do
  kubectl -n {{ns}} apply -f - <<MANIFEST || continue
apiVersion: v1
kind: ConfigMap
metadata:
  name: "$name"
  ownerReferences: [{apiVersion: web.example.com/v1, kind: Site, name: "$name", uid: "$uid"}]
data: {theme: "$theme"}
MANIFEST
  kubectl -n {{ns}} patch site "$name" --subresource=status --type=merge \
    -p "status: {observedGeneration: $generation}"
done
END
kubeloop lab check --watch
kubeloop lab check --watch
