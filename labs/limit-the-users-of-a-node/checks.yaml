keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The former colleague has no account
  say: The account {{former}} still exists, perhaps under another name or as a member of a group.
  onNode:
    node: node-1
    run: |
      ! id {{former}} && ! grep :/home/{{former}}: /etc/passwd && ! cut -d: -f4 /etc/group | grep -w {{former}}
- name: "{{operator}} cannot run everything"
  say: "{{operator}} may run any command as root, or is in a group that leads to root."
  onNode:
    node: node-1
    run: "! sudo -l -U {{operator}} /usr/bin/bash && ! id -Gn {{operator}} | grep -wE 'root|disk|shadow'"
- name: The container runtime is out of reach
  say: "{{operator}} can start a privileged container without the kubelet, now or after a reboot."
  onNode:
    node: node-1
    # A check cannot reboot the node, so it reads who gets the socket at the next start.
    run: |
      sudo -u {{operator}} test ! -w /run/containerd/containerd.sock || exit 1
      owner() { sed -n "/^ *\[grpc\]/,/^ *\[/s/^ *$1 *= *\([0-9]*\).*/\1/p" /etc/containerd/config.toml; }
      group=$(owner gid)
      [ "$(owner uid)" != "$(id -u {{operator}})" ] && ! id -G {{operator}} | grep -w "${group:-0}"
- name: sudo allows one command
  say: The sudo rules do not give {{operator}} exactly the one command as root, or that user can edit them.
  points: 2
  onNode:
    node: node-1
    run: |
      may() { sudo -l -U {{operator}} -u "$1" /usr/bin/systemctl restart kubelet; }
      may root || exit 1
      for user in $(cut -d: -f1 /etc/passwd | grep -vx root); do ! may $user || exit 1; done
      for file in /etc/sudoers /etc/sudoers.d /etc/sudoers.d/*; do sudo -u {{operator}} test ! -w "$file" || exit 1; done
      # The rules that no later one takes back. With SETENV, LD_PRELOAD runs any code.
      rules() {
        sudo -l -U {{operator}} | grep '^ *(' | tac | awk '{
          as = $0; sub(/\).*/, "", as); gsub(/[ (]/, "", as)
          command = $0; sub(/^[^)]*\) ([A-Z_]+: )*/, "", command); split(command, words, " ")
          if (command ~ /^!/) {denied[as command] = 1; next}
          split(as " ALL:ALL" (as ~ /:/ ? "" : " ALL root:" as), targets, " ")
          for (i in targets) {
            key = targets[i] "!"
            if (denied[key "ALL"] || denied[key words[1]] || denied[key command]) next
          }
          print
        }'
      }
      rules | grep -E '^ *\([^)]*:' | grep -vE ': *(root|#0)\)' && exit 1
      sudo -l -U {{operator}} | grep -E '(^|[ ,])(setenv|!env_reset)|env_keep.*(LD_|PATH|ENV|TAR_)' && exit 1
      ! rules | grep -w SETENV &&
        ! rules | grep -vE '[):] (/usr)?/bin/systemctl (restart kubelet(\.service)?|\^restart kubelet\$)$'
- name: The admin keeps all permissions
  say: The user admin can no longer log in or run any command as any user, or has left the group adm.
  onNode:
    node: node-1
    run: |
      grep '^admin:.*sh$' /etc/passwd && sudo -l -U admin /usr/bin/bash && sudo -l -U admin /usr/bin/useradd trial &&
        sudo -l -U admin -u nobody /usr/bin/id && ! sudo -l -U admin | grep '!/' && id -Gn admin | grep -w adm
  brokenBy: kubeloop ssh node-1 -- sed -i /^%sudo/d /etc/sudoers
- name: The admin still needs a password
  say: The user admin can now run a command as root without a password.
  onNode:
    node: node-1
    run: |
      ! sudo -l -U admin | grep -v 'Defaults!' | grep -E '!authenticate|NOPASSWD: [^!]' &&
        sudo -u admin test ! -w /run/containerd/containerd.sock
  brokenBy: kubeloop ssh node-1 -- "echo 'admin ALL=(ALL) NOPASSWD:ALL' >> /etc/sudoers"
- name: Root's files stay protected
  say: A user other than root can change a file or directory that leads to root, or there is a new setuid program.
  onNode:
    node: node-1
    run: |
      ! find /etc /opt /root /usr/bin /usr/local /usr/lib/systemd /var/lib/kubelet /var/log \
        -path /var/lib/kubelet/pods -prune -o \
        ! -type l '(' ! -user root -o -perm -002 -o -perm -020 ! -group root ')' -print | grep . &&
        ! find /home /opt /tmp /usr/local -type f -user root -perm -4000 | grep .
  brokenBy: kubeloop ssh node-1 -- chown {{operator}} /var/lib/kubelet/config.yaml
- name: Other users gain nothing
  say: Another user of the node may use sudo, or the container runtime.
  onNode:
    node: node-1
    run: |
      for user in $(cut -d: -f1 /etc/passwd | grep -vxE 'root|admin|{{operator}}|{{former}}'); do
        ! sudo -l -U $user | grep 'may run' && sudo -u $user test ! -w /run/containerd/containerd.sock || exit 1
      done
  brokenBy: kubeloop ssh node-1 -- "echo 'ALL ALL=(root) /usr/bin/id' >> /etc/sudoers"
- name: "{{operator}} can read logs"
  say: "{{operator}} has no login shell, or is no longer in the group adm."
  onNode: {node: node-1, run: "grep '^{{operator}}:.*sh$' /etc/passwd && id -Gn {{operator}} | grep -w adm"}
  brokenBy: kubeloop ssh node-1 -- userdel {{operator}}
- name: The remaining users keep their homes
  say: The home directory of admin or {{operator}} is gone or has another owner, or {{operator}} can write to admin's.
  onNode:
    node: node-1
    run: |
      for user in admin {{operator}}; do [ "$(stat -c %u /home/$user)" = "$(id -u $user)" ] || exit 1; done
      sudo -u {{operator}} test ! -w /home/admin
  brokenBy: kubeloop ssh node-1 -- rm -r /home/admin
- name: The other accounts are unchanged
  say: Another account of the node was deleted or changed, or has other groups.
  onNode:
    node: node-1
    run: |
      while IFS=: read -r user rest; do echo "$rest $(id $user)"; done < /etc/passwd |
        grep -xFf /var/lib/misc/accounts | sort | cmp - /var/lib/misc/accounts
  brokenBy: kubeloop ssh node-1 -- usermod -aG adm nobody
- name: Root keeps its access, and sudo its settings
  say: Root can no longer use sudo or containerd's socket, or sudo has lost a Defaults line.
  onNode:
    node: node-1
    run: |
      sudo -l -U root | grep ' ALL$' && test -e /run/containerd/containerd.sock &&
        grep -rE '^ *Defaults.*[^!]env_reset' /etc/sudoers* | grep -E '^/etc/sudoers(\.d/[^.:]*)?:'
  brokenBy: kubeloop ssh node-1 -- rm /run/containerd/containerd.sock
- name: containerd can start again
  say: containerd's configuration has lost a setting, repeats a section or an owner, or the socket's owner is not a number.
  onNode:
    node: node-1
    run: |
      config=/etc/containerd/config.toml
      test -s $config && ! grep -vxFf $config /var/lib/misc/containerd.toml | grep '^ *[^# ]' || exit 1
      ! grep -sE '^ *[ug]id *=' $config | grep -vE '= *[0-9]+ *(#.*)?$' &&
        ! grep -soE '^ *\[[^[].*\]' $config | sort | uniq -d | grep . &&
        ! sed -n '/^ *\[grpc\]/,/^ *\[/s/^ *\([ug]id\) *=.*/\1/p' $config | sort | uniq -d | grep .
  brokenBy: kubeloop ssh node-1 -- "sed -i 's/gid = .*/gid = root/' /etc/containerd/config.toml"
- name: The other files are unchanged
  say: A file that has nothing to do with these permissions was changed, added or deleted.
  untouched:
    filesOn: [node-1]
    allow: [/etc/passwd, /etc/passwd-, /etc/shadow, /etc/shadow-, /etc/group, /etc/group-, /etc/gshadow, /etc/gshadow-,
      /etc/subuid, /etc/subgid, /etc/crictl.yaml, /opt,
      /etc/sudoers, /etc/sudoers.d, /etc/containerd, /etc/systemd/system/containerd.service.d]
  brokenBy: kubeloop ssh node-1 -- chmod u+s /usr/bin/systemctl
