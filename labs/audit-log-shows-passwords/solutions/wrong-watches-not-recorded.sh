# Drops all watches, although a watch reads Secrets too.
cat > policy.yaml <<'END'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: None, verbs: [watch]}
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db a=b
kubectl -n {{ns}} label configmap settings a=b
sh other-changes.sh
