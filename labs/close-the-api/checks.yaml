keepHealthy:
  strict: true
  strictNodes: true
  afterRestart: true
  except:
  - pod/kube-system/kube-apiserver-controlplane    # the script in nodes/ replaces a flag; see its own constraint below
  - clusterrolebinding/{{binding}}
  - clusterrolebinding/system:public-info-viewer
  - clusterrole/system:public-info-viewer
  - rolebinding/kube-public/kubeadm:bootstrap-signer-clusterinfo
  - role/kube-public/kubeadm:bootstrap-signer-clusterinfo
  - configmap/kube-system/kubeadm-config    # may record the new flags for the next upgrade
checks:
- name: Anonymous users cannot read objects
  say: A binding still lets users without credentials read objects.
  cannot:
    user: "system:anonymous"
    groups: ["system:unauthenticated"]
    verb: [get, list]
    resource: [pods, configmaps, namespaces]
- name: No binding for anonymous users is left
  say: A binding that Kubernetes did not create gives permissions to users without credentials.
  canOnly:
    user: "system:anonymous"
    rules:
    - {verb: get, resource: configmaps, name: cluster-info, namespace: kube-public}     # from kubeadm
- name: Anonymous requests get 401
  say: A request without credentials for a path other than those three does not get 401.
  points: 2
  onNode:
    node: controlplane
    run: |
      for path in '' version version/ api apis metrics openapi/v2 openapi/v3 livez/ping api/v1/pods openid/v1/jwks \
          readyz/ping healthz/ping readyz/etcd healthz/etcd api/v1 api/v1/nodes api/v1/namespaces \
          .well-known/openid-configuration api/v1/namespaces/kube-public/configmaps/cluster-info; do
        curl -sk -o /dev/null -w '%{http_code}\n' https://172.18.0.1:6443/$path
      done | sort -u
    equals: "401"
- name: Exactly the three paths stay open after a restart
  say: >-
    At its next start, the API server would not admit requests without credentials at exactly those three paths.
    Or it has a second manifest, or trusts a new issuer of tokens.
  onNode:
    node: controlplane
    run: |
      kubeloop-next-start kube-apiserver || exit 1
      [ "$(grep -ls -e --etcd-servers /etc/kubernetes/manifests/* | wc -l)" = 1 ] || exit 1
      server=/proc/$(pidof -s kube-apiserver)
      file=$(tr '\0=' '\n\n' < $server/cmdline | grep -x -A 1 -e --authentication-config | tail -n 1)
      yq -o json . "$server/root$file" | jq -e '.jwt | length == 0' > /dev/null || exit 1
      yq -o json .anonymous "$server/root$file" | jq -r 'select(.enabled) | [.conditions[].path] | unique | join(" ")'
    equals: /healthz /livez /readyz
- name: The kubelet of controlplane is restricted to its own node
  say: The kubelet of controlplane can change the node node-1 or its status, or cannot change its own.
  onNode:
    node: controlplane
    run: &changes |
      key=/var/lib/kubelet/pki/kubelet-client-current.pem
      other=$(printf '%s\n' controlplane node-1 | grep -vx "$HOSTNAME")
      for path in $HOSTNAME $HOSTNAME/status $other $other/status; do
        curl -sk --cert $key --key $key -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
          -o /dev/null -w '%{http_code} ' "https://172.18.0.1:6443/api/v1/nodes/$path?dryRun=All"
      done
    matches: &onlyItsOwn ^200 200 (403|422) (403|422)$    # an admission policy may refuse with 422
- name: The kubelet of node-1 is restricted to its own node
  say: The kubelet of node-1 can change the node controlplane or its status, or cannot change its own.
  onNode: {node: node-1, run: *changes, matches: *onlyItsOwn}
- name: Later kubelets are restricted too
  say: The kubelet of a node that joins later could change the node node-1.
  onNode:
    node: controlplane
    run: |
      key=$(mktemp)
      for data in $(sed -n 's/.*client-.*-data: //p' /etc/kubernetes/admin.conf); do echo $data | base64 -d; done > $key
      curl -sk --cert $key --key $key -H 'Impersonate-User: system:node:later' -H 'Impersonate-Group: system:nodes' \
        -X PATCH -H 'Content-Type: application/merge-patch+json' -d '{}' \
        -o /dev/null -w '%{http_code}' 'https://172.18.0.1:6443/api/v1/nodes/node-1?dryRun=All'
      rm $key
    matches: ^(403|422)$
- name: Users keep their binding for public information
  say: The ClusterRoleBinding system:public-info-viewer no longer gives its role to authenticated users.
  object: clusterrolebinding/system:public-info-viewer
  matches: {roleRef: {name: "system:public-info-viewer"}, subjects: [{kind: Group, name: "system:authenticated"}]}
  brokenBy: kubectl patch clusterrolebinding system:public-info-viewer --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
- name: The probes get responses
  say: The API server refuses a request without credentials for /livez, /readyz or /healthz.
  onNode:
    node: controlplane
    run: |
      ! for path in livez readyz healthz; do curl -sk https://172.18.0.1:6443/$path; done |
        grep -E 'Unauthorized|Forbidden'
  brokenBy: kubectl delete clusterrolebinding system:public-info-viewer
- name: The group support keeps its role
  say: No ClusterRoleBinding gives the group support its role any more.
  objects: clusterrolebindings
  matches: {roleRef: {name: view}, subjects: [{kind: Group, name: support}]}
  count: {$gte: 1}
  brokenBy: kubectl delete clusterrolebinding {{binding}}
- name: Users can still discover the API
  say: Authenticated users can no longer discover the API, which kubectl needs.
  can: {user: somebody, groups: ["system:authenticated"], verb: get, resource: [/api, /apis, /openapi/v3]}
  brokenBy: kubectl delete clusterrolebinding system:discovery
- name: Other users gain nothing
  say: Every authenticated user has new permissions.
  explain: true
  canOnly: {user: somebody, rules: []}
  brokenBy: kubectl create clusterrolebinding all --clusterrole=view --group=system:authenticated
- name: ServiceAccounts gain nothing
  say: A ServiceAccount has new permissions.
  explain: true
  canOnly: {serviceAccount: default/default, rules: []}
  brokenBy: kubectl create clusterrolebinding pods --clusterrole=view --group=system:serviceaccounts
- name: No binding has a new subject
  say: A binding gives new permissions to a user, group or ServiceAccount.
  compare:
    with:
      wide: {objects: clusterrolebindings}
      local: {objects: rolebindings, namespace: "*"}
      wideBefore: {objects: clusterrolebindings, atStart: true}
      localBefore: {objects: rolebindings, namespace: "*", atStart: true}
    expr: >-
      (wide + local).all(binding, binding.?subjects.orValue([]).all(s,
        [s.kind, s.name, binding.roleRef.kind, binding.roleRef.name] == ['Group', 'support', 'ClusterRole', 'view'] ||
        s.name in ['system:anonymous', 'system:unauthenticated'] ||
        (wideBefore + localBefore).exists(old, old.roleRef == binding.roleRef &&
          old.metadata.?namespace == binding.metadata.?namespace && s in old.?subjects.orValue([]))))
  brokenBy: kubectl create clusterrolebinding one --clusterrole=view --user=monitor
- name: No role has new permissions
  say: A role gives its subjects new permissions.
  compare:
    with:
      wide: {objects: clusterroles}
      local: {objects: roles, namespace: "*"}
      wideBefore: {objects: clusterroles, atStart: true}
      localBefore: {objects: roles, namespace: "*", atStart: true}
    expr: >-
      (wide + local).all(role, (wideBefore + localBefore).all(old,
        old.metadata.name != role.metadata.name || old.metadata.?namespace != role.metadata.?namespace ||
        old.?rules == role.?rules || role.?rules.orValue([]).all(rule,
          old.rules.exists(had, rule.all(key, values, sets.contains(had[?key].orValue([]), values))))))
  brokenBy: >-
    kubectl patch clusterrole system:node-proxier --type=json
    -p '[{"op": "add", "path": "/rules/0/verbs/-", "value": "delete"}]'
- name: The other bindings are unchanged
  say: A ClusterRoleBinding that gave nothing to users without credentials was changed or deleted.
  untouched: {objects: clusterrolebindings, except: ["{{binding}}", "system:public-info-viewer"]}
  brokenBy: kubectl delete clusterrolebinding system:node-proxier
- name: The API server accepts the kubelets' certificates
  say: The API server verifies the kubelets' self-signed certificates, which breaks logs and exec in a real cluster.
  # The simulation ignores this flag, so its effect cannot be tried.
  onNode: {node: controlplane, run: "! grep '^[^#]*--kubelet-certificate-authority' /etc/kubernetes/manifests/*"}
  brokenBy: |
    kubeloop ssh controlplane -- "cd /etc/kubernetes/manifests
      sed -i '/- kube-apiserver/{p; s,kube-.*,--kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt,}' kube-api*"
- name: The API server keeps its other settings
  say: >-
    The image, or a probe, mount, privilege or unrelated flag of the API server was changed,
    a further admission plugin is disabled, or a new flag lets further users sign in.
  compare:
    with:
      before: {object: pod/kube-system/kube-apiserver-controlplane, atStart: true}
      now: {objects: pods, namespace: kube-system, selector: component=kube-apiserver}
    expr: >-
      now.all(pod, ['hostPID', 'hostIPC', 'securityContext'].all(key, pod.spec[?key] == before.spec[?key])) &&
      now.all(pod, before.spec.volumes.all(had,
        pod.spec.volumes.exists(v, has(v.hostPath) && had.hostPath.path.startsWith(v.hostPath.path)))) &&
      [before.spec.containers[0]].all(old, now.map(pod, pod.spec.containers[0]).all(c,
        ['image', 'livenessProbe', 'readinessProbe', 'startupProbe', 'securityContext'].all(key,
          c[?key] == old[?key]) &&
        old.volumeMounts.all(had, c.volumeMounts.exists(m, had.mountPath.startsWith(m.mountPath) && m.readOnly)) &&
        [c.?command.orValue([]) + c.?args.orValue([])].all(flags,
          old.command.all(flag, !flag.startsWith('--') || flag.contains('-admission-plugins=') ||
            flags.filter(f, f.split('=')[0] == flag.split('=')[0]).distinct() == [flag]) &&
          flags.all(flag, !flag.matches('^--(token-auth-file|oidc-issuer-url|authentication-token-webhook-config)') ||
            flag.endsWith('=')) &&
          flags.all(flag, !flag.startsWith('--disable-admission-plugins=') || flag.matches('=(NodeRestriction)?$')))))
  brokenBy: |
    kubeloop ssh controlplane -- sed -i /enable-bootstrap-token-auth/d /etc/kubernetes/manifests/kube-apiserver.yaml
    until kubectl -n kube-system get pod kube-apiserver-controlplane -o yaml > pod.yaml &&
      ! grep -q enable-bootstrap-token-auth pod.yaml; do sleep 1; done
- name: Users with credentials keep their RoleBindings
  say: A RoleBinding that the cluster's components need was changed or deleted.
  untouched: {objects: rolebindings, namespace: "*", except: ["kubeadm:bootstrap-signer-clusterinfo"]}
  brokenBy: kubectl -n kube-system delete rolebinding kubeadm:kubelet-config
- name: The ClusterRoles are kept
  say: A ClusterRole that gave nothing to users without credentials was changed or deleted.
  untouched: {objects: clusterroles, except: ["system:public-info-viewer", "system:node"]}    # the latter is not bound
  brokenBy: kubectl delete clusterrole system:node-proxier
- name: The stored configuration keeps its other settings
  say: The ConfigMap kubeadm-config has lost a setting, as the cluster would at the next upgrade.
  compare:
    with:
      stored: {object: configmap/kube-system/kubeadm-config}
      before: {object: configmap/kube-system/kubeadm-config, atStart: true}
    expr: >-
      before.data.ClusterConfiguration.replace('"', '').split('\n').all(line,
        line.endsWith('{}') || stored.data.ClusterConfiguration.replace('"', '').contains(line.trim()))
  brokenBy: kubectl -n kube-system delete configmap kubeadm-config
