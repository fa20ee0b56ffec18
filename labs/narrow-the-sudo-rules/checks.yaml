keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The members may run only the two commands
  say: A member of {{group}} cannot run both commands as root, or can do more with sudo.
  points: 4
  onNode:
    node: node-1
    run: |
      # The commands of a user's rules, without those that a later rule takes back.
      granted() {
        sudo -l -U $1 | sed -nE 's/^ *\([^)]*\) ((NO[A-Z_]+|PASSWD|EXEC|LOG_[A-Z]+|MAIL): )*//p' |
          awk '/^!/ {for (c in may) if ($0 == "!ALL" || $0 == "!" c || NF == 1 && index("!" c, $0 " ") == 1) may[c] = 0}
            !/^!/ {may[$0] = 1}
            END {for (command in may) if (may[command]) print command}'
      }
      name='(kubelet|containerd)'
      # The arguments may also be a regular expression such as ^restart (kubelet|containerd)$.
      service='(\\[.]|\[[.]\])service'
      suffix='('$service'|\('$service'\)[?])?'
      regex='\^restart ('$name'|\('$name$suffix'(\|'$name$suffix')*\))'$suffix'\$'
      for user in {{first}} {{second}}; do
        for unit in kubelet containerd; do
          sudo -l -U $user /usr/bin/systemctl restart $unit || exit 1
        done
        for other in $(cut -d: -f1 /etc/passwd | grep -vx root); do
          for unit in kubelet containerd kubelet.service containerd.service; do
            sudo -l -U $user -u $other /usr/bin/systemctl restart $unit && exit 1
          done
        done
        sudo -l -U $user | grep -E '^ *\([^)]*:' | grep -vE ': *(root|#0)\)| !' && exit 1
        sudo -l -U $user |
          grep -E '(^|[ ,])(setenv|!env_reset)|env_keep.*(LD_|PATH|ENV|TAR_|SYSTEMD_|[=" ][*])' && exit 1
        granted $user | grep -vxE "(/usr)?/bin/systemctl (restart $name(\.service)?|$regex)" && exit 1
      done
      exit 0
- name: The rule is for the group
  say: A new member of {{group}} would not get exactly these commands, or other users have got rights or joined it.
  points: 2
  onNode:
    node: node-1
    # Tries it with an account that exists for this moment only.
    run: |
      useradd -M -N trial-member || exit 1
      trap 'userdel trial-member' EXIT
      may() { sudo -l -U trial-member "$@"; }
      for user in $(cut -d: -f1 /etc/passwd | grep -vxE 'root|admin|backup|{{first}}|{{second}}'); do
        sudo -l -U $user | grep -E '^ *\(' | grep -v ' !' && exit 1
      done
      id -nG admin | grep -qw {{group}} && exit 1
      usermod -aG {{group}} trial-member
      # Each command in its rules must be allowed to a present member too, unless a later rule takes it back.
      may | sed -nE 's,^ *\([^)]*\) ([A-Z_]+: )*/,/,p' | tr '*' x | while read -r command; do
        if may $command && ! sudo -l -U {{first}} $command; then exit 1; fi
      done || exit 1
      may /usr/bin/systemctl restart kubelet && may /usr/bin/systemctl restart containerd && ! may /usr/bin/env
- name: The user backup runs only its script
  say: The user backup cannot run save-logs as root, can do more with sudo, or a user can change what it runs.
  points: 3
  onNode:
    node: node-1
    run: |
      # The commands of a user's rules, without those that a later rule takes back.
      granted() {
        sudo -l -U $1 | sed -nE 's/^ *\([^)]*\) ((NO[A-Z_]+|PASSWD|EXEC|LOG_[A-Z]+|MAIL): )*//p' |
          awk '/^!/ {for (c in may) if ($0 == "!ALL" || $0 == "!" c || NF == 1 && index("!" c, $0 " ") == 1) may[c] = 0}
            !/^!/ {may[$0] = 1}
            END {for (command in may) if (may[command]) print command}'
      }
      script=/usr/local/bin/save-logs
      test -x $script && sudo -l -U backup $script || exit 1
      for other in $(cut -d: -f1 /etc/passwd | grep -vx root); do sudo -l -U backup -u $other $script && exit 1; done
      sudo -l -U backup | grep -E '^ *\([^)]*:' | grep -vE ': *(root|#0)\)| !' && exit 1
      sudo -l -U backup |
        grep -E '(^|[ ,])(setenv|!env_reset)|env_keep.*(LD_|PATH|ENV|TAR_|SYSTEMD_|[=" ][*])' && exit 1
      # Without a fixed PATH of system directories, backup could supply its own tar or gzip.
      sudo -l -U backup | tr -d '\\"' | grep -oE '!?secure_path[^, ]*' | tail -n 1 |
        grep -xE 'secure_path=(:?(/usr|/usr/local|/snap)?/s?bin)+' || exit 1
      # With NOEXEC, the script cannot start tar. The tag of its last rule overrides the Defaults.
      {
        sudo -l -U backup | grep -vE '^ *(\(|Defaults!)'
        sudo -l -U backup | grep "Defaults!.*$script"
        sudo -l -U backup | grep -F $script | tail -n 1
      } | grep -oE '!?noexec|(NO)?EXEC' | tail -n 1 | grep -ix noexec && exit 1
      granted backup | grep -vE "^$script( .*)?\$" && exit 1
      parents() { while [ $1 != / ]; do set -- $(dirname $1); echo $1; done; }
      for user in $(cut -d: -f1 /etc/passwd | grep -vxE 'root|admin'); do
        for file in $script $({ parents $script; parents $(realpath $script); } | sort -u); do
          [ "$(stat -L -c %U $file)" != $user ] && sudo -u $user test ! -w $file || exit 1
        done
      done
- name: The admin can run everything
  say: The user admin can no longer log in and run any command as root, or root has lost its own rule.
  onNode:
    node: node-1
    # No exception may follow the last rule that allows everything.
    run: |
      grep '^admin:.*sh$' /etc/passwd && sudo -l -U root | grep ' ALL$' || exit 1
      sudo -l -U admin /usr/bin/bash && sudo -l -U admin | grep -E ' (ALL|!.*)$' | tail -n 1 | grep ' ALL$'
  brokenBy: kubeloop ssh node-1 -- gpasswd -d admin sudo
- name: The admin still needs a password
  say: The user admin can now run any command as root without their own password.
  onNode:
    node: node-1
    run: |
      ! sudo -l -U admin | grep -v 'Defaults!' |
        grep -E '!authenticate|NOPASSWD: ALL$|exempt_group|(^|[ ,])(root|target)pw'
  brokenBy: kubeloop ssh node-1 -- "echo 'admin ALL=(ALL) NOPASSWD:ALL' >> /etc/sudoers"
- name: sudo keeps its fixed PATH
  say: For one of its users, sudo no longer limits the PATH to system directories.
  onNode:
    node: node-1
    run: |
      for user in admin {{first}} {{second}}; do
        sudo -l -U $user | grep 'may run' || continue
        sudo -l -U $user | grep -v 'Defaults!' | tr -d '\\"' | grep -oE '!?secure_path[^, ]*' | tail -n 1 |
          grep -xE 'secure_path=(:?(/usr|/usr/local|/snap)?/s?bin)+' || exit 1
      done
  brokenBy: kubeloop ssh node-1 -- sed -i /secure_path/d /etc/sudoers
- name: The script still saves the logs
  say: The tar command in save-logs was changed or removed, or another command or an unsafe PATH was added.
  onNode:
    node: node-1
    run: |
      # Shell options are allowed, and so is a PATH of system directories.
      system='((/usr|/usr/local|/snap)?/s?bin|\$PATH|\$\{PATH\})'
      path="PATH=[\"']?$system(:$system)*[\"']?"
      sed -E 's/(^|[[:space:]])#.*//' /usr/local/bin/save-logs | tr ';\t' '\n ' |
        sed -E 's,^ *(exec )?((/usr)?/bin/)?,,; s/ *$//' | grep . |
        grep -vxE -e "set( [-+][aefuvxCE]*(o [a-z]+)?| --)+|unset [^&|]*|umask (0*[2367]{2}|u=.*)" \
          -e "export PATH|(export )?$path"
    equals: tar czf /root/logs.tgz /var/log/pods
  brokenBy: kubeloop ssh node-1 -- sed -i /tar/d /usr/local/bin/save-logs
- name: Only root can change the rules and its home
  say: A file of sudo or the directory /root belongs to a user other than root, or such a user can write to it.
  onNode:
    node: node-1
    run: |
      ! find /etc/sudoers /etc/sudoers.d /root ! -path '/root/*' ! -type l \
        '(' ! -user root -o -perm -002 -o -perm -020 ! -group root ')' | grep .
  brokenBy: kubeloop ssh node-1 -- chmod 666 /etc/sudoers
- name: The users keep their accounts and groups
  say: An account was deleted or changed, or has other groups.
  onNode:
    node: node-1
    run: |
      while IFS=: read -r user rest; do echo "$rest $(id $user)"; done < /etc/passwd |
        grep -xFf /var/lib/misc/accounts | sort | cmp - /var/lib/misc/accounts
  brokenBy: kubeloop ssh node-1 -- usermod -aG root backup
- name: The other files are unchanged
  say: A file that has nothing to do with these rules was changed, added or deleted.
  untouched:
    filesOn: [node-1]
    allow: [/etc/passwd, /etc/passwd-, /etc/shadow, /etc/shadow-, /etc/group, /etc/group-, /etc/gshadow, /etc/gshadow-,
      /etc/subuid, /etc/subgid, /etc/crictl.yaml, /opt,
      /etc/sudoers, /etc/sudoers.d, /usr/local/bin/save-logs, /usr/local/sbin/save-logs]
  brokenBy: kubeloop ssh node-1 -- chown backup /usr/bin/tar
