# Runs with the usual noise rule for endpoints, then removes it from the file without a restart.
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: None, resources: [{group: "", resources: [endpoints]}, {group: discovery.k8s.io}]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db checked=yes
kubectl -n {{ns}} label configmap settings checked=yes
sh other-changes.sh
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
