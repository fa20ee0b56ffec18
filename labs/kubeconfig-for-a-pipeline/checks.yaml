keepHealthy: true
checks:
- name: The ServiceAccount may release web
  say: The ServiceAccount deployer lacks a permission that `kubectl set image` needs for web.
  points: 2
  can: {serviceAccount: "{{ns}}/deployer", verb: [get, patch], resource: deployments, name: web, namespace: "{{ns}}"}
- name: The kubeconfig authenticates as the ServiceAccount
  say: ci.conf does not authenticate as the ServiceAccount deployer.
  points: 3
  signsIn: {kubeconfig: ci.conf, user: "system:serviceaccount:{{ns}}:deployer"}
- name: The kubeconfig has no other credentials
  say: ci.conf does not exist, or has the key of another user in it.
  answer: {file: ci.conf, lacks: "client-key"}
- name: The kubeconfig needs no other file
  say: ci.conf does not exist, or does not hold the certificate authority of the cluster.
  answer: {file: ci.conf, matches: 'certificate-authority-data|insecure-skip-tls-verify"?: *true'}
- name: The ServiceAccount can change only web
  say: The ServiceAccount deployer can create or delete objects, or change more than the Deployment web.
  explain: true
  canOnly:
    serviceAccount: "{{ns}}/deployer"
    rules:
    - {verb: [update, patch], resource: [deployments, deployments/*], name: web, namespace: "{{ns}}"}
    - {verb: [get, list, watch], resource: ["*", "/*"]}
  brokenBy: kubectl create rolebinding astray --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets
  say: The ServiceAccount deployer can read Secrets.
  cannot: {serviceAccount: "{{ns}}/deployer", verb: [get, list, watch], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: The ServiceAccount cannot read Secrets elsewhere
  say: The ServiceAccount deployer can read Secrets in another namespace.
  cannot: {serviceAccount: "{{ns}}/deployer", verb: [get, list, watch], resource: secrets, outside: "{{ns}}"}
  brokenBy: kubectl -n default create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
- name: Other ServiceAccounts get no permissions
  say: The ServiceAccount default has new permissions too.
  explain: true
  canOnly: {serviceAccount: "{{ns}}/default", rules: []}
  brokenBy: kubectl -n {{ns}} create rolebinding all --clusterrole edit --group system:serviceaccounts
