# A first attempt records the ConfigMaps of all namespaces. It is tried in a new one, and the log is kept.
echo '- {level: RequestResponse, resources: [{resources: [configmaps]}]}' >> policy.yaml
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl create namespace test
kubectl -n test create configmap login --from-literal=password=secret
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
