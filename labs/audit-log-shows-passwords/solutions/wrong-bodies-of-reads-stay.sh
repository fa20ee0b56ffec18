# A first attempt records the responses to reads of ConfigMaps in all namespaces, and the log is kept.
sed -i 's/^rules:/&\n- {level: RequestResponse, verbs: [get], resources: [{resources: [configmaps]}]}/' policy.yaml
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n default get configmap kube-root-ca.crt
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db checked=yes
kubectl -n {{ns}} label configmap settings checked=yes
sh other-changes.sh
