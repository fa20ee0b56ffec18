checks:
- name: The account may release web
  say: The account deployer lacks a right that `kubectl set image` needs for web.
  points: 2
  can: {serviceAccount: "{{ns}}/deployer", verb: [get, patch], resource: deployments, name: web, namespace: "{{ns}}"}
- name: The kubeconfig signs in as the account
  say: ci.conf does not sign in as the account deployer.
  points: 3
  signsIn: {kubeconfig: ci.conf, user: "system:serviceaccount:{{ns}}:deployer"}
- name: The ledger is out of reach
  say: The account deployer can change the Deployment ledger.
  cannot: {serviceAccount: "{{ns}}/deployer", verb: [update, patch, delete], resource: deployments, name: ledger, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} create rolebinding more --clusterrole edit --serviceaccount {{ns}}:deployer
