# Records the changes of the core group and of RBAC, but not those of Deployments.
cat > policy.yaml <<'END'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: RequestResponse, namespaces: [{{ns}}], resources: [{group: ""}, {group: rbac.authorization.k8s.io}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db a=b
kubectl -n {{ns}} label configmap settings a=b
sh other-changes.sh
