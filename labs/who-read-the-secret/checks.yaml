checks:
- name: The person is found
  say: who.txt does not name the person who has obtained the password.
  answer: {file: who.txt, equals: "{{user}}"}
- name: The way is closed
  say: The same trick would work again.
  cannot: {user: anybody, groups: support, verb: impersonate, resource: serviceaccounts, name: backup, namespace: "{{ns}}"}
- name: The backup works
  say: The account backup cannot read Secrets.
  can: {serviceAccount: "{{ns}}/backup", verb: [get, list], resource: secrets, namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} delete rolebinding backup
- name: The support team can work
  say: The group support cannot see pods and their logs.
  can: {user: anybody, groups: support, verb: get, resource: [pods, pods/log], namespace: "{{ns}}"}
  brokenBy: kubectl -n {{ns}} delete rolebinding support
