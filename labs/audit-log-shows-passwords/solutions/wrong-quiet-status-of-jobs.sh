# Drops the status updates of the group batch as noise, with a wildcard.
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: None, resources: [{group: batch, resources: ["*/status"]}]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db checked=yes
kubectl -n {{ns}} label configmap settings checked=yes
sh other-changes.sh
