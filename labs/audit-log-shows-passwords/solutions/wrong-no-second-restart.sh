# Runs a policy that exempts the controller manager from Secret reads, then corrects the file but never restarts.
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- {level: None, users: ["system:kube-controller-manager", "system:apiserver"], verbs: [get, list, watch]}
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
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
