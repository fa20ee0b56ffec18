checks:
- name: The former colleague has no account
  say: The account {{former}} still exists.
  onNode: {node: node-1, run: "! grep ^{{former}}: /etc/passwd"}
- name: No group gives {{operator}} all rights
  say: "{{operator}} is in a group whose members may run any command as root."
  onNode: {node: node-1, run: "! id -Gn {{operator}} | grep -wE 'sudo|root'"}
- name: The runtime is out of reach
  say: "{{operator}} can still start a privileged container, past the kubelet."
  onNode:
    node: node-1
    run: |
      socket=/run/containerd/containerd.sock
      ! id -Gn {{operator}} | grep -w "$(stat -c %G $socket)" || stat -c %a $socket | grep '00$'
- name: sudo allows one command
  say: The rules of sudo do not give {{operator}} exactly the one command.
  points: 2
  onNode:
    node: node-1
    # The commands of all rules for that user, each once.
    run: |
      sudo -l -U {{operator}} | grep '^ *(' | sed -E 's/^ *\([^)]*\) *([A-Z_]+: *)*//' | sort -u
    matches: '^(/usr)?/bin/systemctl +restart +kubelet(\.service)?\s*$'
- name: The admin keeps all rights
  say: The user admin can no longer run any command as root.
  onNode: {node: node-1, run: "id -Gn admin | grep -w sudo && grep '^%sudo.*ALL$' /etc/sudoers"}
  brokenBy: kubeloop ssh node-1 -- sed -i /^%sudo/d /etc/sudoers
- name: "{{operator}} can read logs"
  say: "{{operator}} is no longer in the group adm."
  onNode: {node: node-1, run: "id -Gn {{operator}} | grep -w adm"}
  brokenBy: kubeloop ssh node-1 -- userdel {{operator}}
