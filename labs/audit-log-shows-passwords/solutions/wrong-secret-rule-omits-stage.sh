# Omits the last stage for reads of Secrets by the controller manager, so they leave no event.
cat > policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
  users: ["system:kube-controller-manager"]
  verbs: [get, list, watch]
  omitStages: [ResponseStarted, ResponseComplete]
- {level: Metadata, resources: [{group: "", resources: [secrets]}]}
- {level: None, verbs: [get, list, watch]}
- {level: RequestResponse, namespaces: [{{ns}}]}
END
kubeloop up --apiserver-flag audit-policy-file=policy.yaml
kubectl -n {{ns}} label secret db checked=yes
kubectl -n {{ns}} label configmap settings checked=yes
sh other-changes.sh
