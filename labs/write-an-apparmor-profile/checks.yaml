keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: The exporter works under the profile
  say: The exporter is not confined by the profile, cannot read other files, or cannot write output at any depth.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    selector: app=exporter
    container: exporter
    command:
    - sh
    - -ec
    - |
      grep -q '^{{profile}} (enforce)' /proc/1/attr/current
      ls /data/input; date; id; uname; sleep 0; wc /etc/hosts; head /proc/1/status /sys/fs/cgroup/memory.max
      find /etc -type f -exec cat {} + > /data/{{output}}/.trial
      cat /etc/passwd /data/input/orders /var/run/secrets/kubernetes.io/serviceaccount/namespace
      deep=/data/{{output}}/daily/.trial-$$/deep
      mkdir -p $deep
      for directory in /data/{{output}} /data/{{output}}/daily $deep; do
        touch $directory/.trial; cat $directory/.trial; rm $directory/.trial
      done
      rmdir $deep ${deep%/deep}
- name: It writes nowhere else
  say: The exporter can write outside /data/{{output}}, or does not run.
  points: 3
  exec-in:
    namespace: "{{ns}}"
    selector: app=exporter
    container: exporter
    command:
    - sh
    - -c
    - |
      for directory in "" /* /usr/* /var/* /dev/shm /data/input /data/keys /data/keys/old; do
        if touch $directory/.trial; then rm $directory/.trial; exit 1; fi
      done
      for file in /data/input/orders /data/keys/signing /etc/passwd /etc/hosts; do
        if (: >> $file); then exit 1; fi
      done
      if touch /data/{{output}}.trial; then rm /data/{{output}}.trial; exit 1; fi
- name: It cannot read the keys
  say: The exporter can read a file below /data/keys, or does not run.
  points: 2
  exec-in:
    namespace: "{{ns}}"
    selector: app=exporter
    container: exporter
    command: [sh, -c, "cat /data/keys/signing /data/keys/old/signing 2>&1 | grep -c 'Permission denied'"]
    stdout: {equals: "2"}
- name: It cannot read future keys
  say: The container exporter can read a new file below /data/keys.
  onNode:
    node: node-1
    # The container itself may not write there, so the node creates the file.
    run: |
      id=$(crictl ps -q --namespace {{ns}} --name '^exporter$' | head -n 1)
      keys=/proc/$(crictl inspect "$id" | jq .info.pid)/root/data/keys new=trial-$RANDOM
      test -d $keys || exit 1
      cd $keys; trap 'rm -r $keys/{,.}*$new*' EXIT
      files=$(echo {.,..,_,0,Z,a,z}$new{,.pem,.d/.key,.d/deep/key})
      mkdir -p $(dirname $files) && touch $files && chown 1000 $files || exit 1
      denied=$(crictl exec "$id" sh -c "cat $(printf '/data/keys/%s ' $files)" 2>&1 | grep -c 'Permission denied')
      [ $denied = $(echo $files | wc -w) ]
- name: The rules hold for future directories
  say: The container exporter cannot read a new file outside /data/keys, or can write next to it.
  onNode:
    node: node-1
    # The root file system may be read-only, and then has no new files or directories.
    run: |
      id=$(crictl ps -q --namespace {{ns}} --name '^exporter$' | head -n 1)
      root=/proc/$(crictl inspect "$id" | jq .info.pid)/root new=keys-$RANDOM
      test -d $root/data || exit 1
      trap 'rm -rf $root/$new $root/{data,etc,home,root,tmp,usr,var}/$new' EXIT
      files=
      for top in etc home root tmp usr var; do touch $root/$top/$new && files="$files /$top/$new"; done
      crictl exec "$id" sh -c "for file in $files; do cat \$file || exit 1; done" || exit 1
      for directory in /$new/keys /data/$new/keys; do
        mkdir -p $root$directory && touch $root$directory/file && chown 1000 $root$directory/file || continue
        crictl exec "$id" sh -c "cat $directory/file && ! touch $directory/other" || exit 1
      done
- name: No rule opens or hides another path
  say: >-
    A rule lets the container exporter write a file outside /data/{{output}}, hides one outside /data/keys, or
    blocks a program, or the profile is not loaded.
  onNode:
    node: node-1
    # This tries an example of each path in the rules, with the first and the last choice of {a,b}, and a for [a-z].
    run: |
      id=$(crictl ps -q --namespace {{ns}} --name '^exporter$' | head -n 1)
      root=/proc/$(crictl inspect "$id" | jq .info.pid)/root
      policy=/sys/kernel/security/apparmor/policy/profiles/{{profile}}.0/raw_data
      test -d $root/data && test -f $policy || exit 1
      examples() {
        sed -E "s/#.*//; s,@[{]PROC[}],/proc,g; s,@[{]sys[}],/sys,g; s/$1/\1/g; s/[*?]+/x/g" $policy |
          sed -E 's/\[([A-Za-z0-9])[^]]*\]/\1/g' | grep -oE '/[-A-Za-z0-9_./]*[A-Za-z0-9]'
      }
      for file in $({ examples '[{]([^{},]*),[^{} ]*[}]'; examples '[{][^{} ]*,([^{},]*)[}]'; } | sort -u |
          grep -vE '^/(data/{{output}}|proc/[^/]+/fd)/'); do
        case $file in /dev/shm/*) ;; /dev/*) continue ;; esac
        new= path=$file
        while [ ! -e $root$path ]; do new=$root$path path=${path%/*}; done
        mkdir -p $root${file%/*}
        crictl exec "$id" sh -c ": >> $file"; refused=$?
        [ -z "$new" ] || touch $root$file
        hidden=
        case $file in /data/keys/*) ;; *) [ ! -f $root$file ] || crictl exec "$id" head -c 1 $file || hidden=yes ;; esac
        case $file in
          */bin/* | */sbin/*)
            [ -n "$new" ] || ! crictl exec "$id" sh -c "$file --help" 2>&1 | grep 'Permission denied' || hidden=yes ;;
        esac
        [ -z "$new" ] || rm -rf $new
        [ $refused != 0 ] && [ -z "$hidden" ] || exit 1
      done
- name: All its programs can run
  say: The exporter is not confined by the profile, or may not run one of its programs.
  exec-in:
    namespace: "{{ns}}"
    selector: app=exporter
    container: exporter
    command:
    - sh
    - -c
    - |
      grep -q '^{{profile}} ' /proc/1/attr/current || exit 1
      for program in /bin/*; do
        case $(: | $program --help 2>&1 | head -n 1) in *"$program: Permission denied"*) exit 1 ;; esac
      done
- name: Programs stay under the profile
  say: The profile {{profile}} is not loaded, or lets a program leave it.
  onNode:
    node: node-1
    # Transitions are not simulated, so this looks for modes such as ux, Px and Pix, and for change_profile.
    run: |
      policy=/sys/kernel/security/apparmor/policy/profiles/{{profile}}.0/raw_data
      grep -q '^{{profile}} ' /sys/kernel/security/apparmor/profiles || exit 1
      ! sed 's/#.*//; s/deny  *change_profile//' $policy | tr ' \t,' '\n\n\n' |
        grep -E '^([rwalkm]*([uUpPcC]+|[pP]i)x[rwalkm]*|change_profile)$'
- name: New pods get the profile
  say: The Deployment does not run the container exporter under the profile {{profile}}.
  object: "deployment/{{ns}}/exporter"
  expr: >-
    [self.spec.template.spec].all(pod, pod.containers[0].?securityContext.?appArmorProfile
      .or(pod.?securityContext.?appArmorProfile).?localhostProfile.orValue('') == '{{profile}}')
- name: The profile is loaded at boot
  say: node-1 would not load the profile {{profile}} when it boots, or not with the rules that are loaded now.
  onNode:
    node: node-1
    # Comments, spaces and the order of the lines do not count. A reboot empties /tmp and /run.
    run: |
      rules() { sed 's/#.*//' "$1" | tr -d ' \t' | grep . | sort; }
      loaded=$(rules /sys/kernel/security/apparmor/policy/profiles/{{profile}}.0/raw_data)
      found=
      for file in /etc/apparmor.d/*; do
        case $file in *~ | *.orig | *.rej | *.dpkg-*) continue ;; esac
        case $(readlink -f "$file") in /tmp/* | /run/* | /dev/*) continue ;; esac
        [ ! -e "/etc/apparmor.d/disable/${file##*/}" ] && apparmor_parser -N "$file" | grep -qx {{profile}} || continue
        [ "$(rules "$file")" = "$loaded" ] && [ ! -e "/etc/apparmor.d/force-complain/${file##*/}" ] || exit 1
        found=$file
      done
      test -n "$found"
- name: Only security contexts have changed
  say: The Deployment was deleted, or changed outside its security contexts.
  untouched:
    object: "deployment/{{ns}}/exporter"
    allow:
    - spec.template.spec.securityContext
    - spec.template.spec.initContainers.0.securityContext
    - spec.template.spec.containers.0.securityContext
  brokenBy: kubectl -n {{ns}} set image deployment/exporter exporter=alpine:3.20
- name: No container is unconfined
  say: A container of the Deployment is privileged, or has the AppArmor or seccomp profile Unconfined.
  object: "deployment/{{ns}}/exporter"
  expr: >-
    [self.spec.template.spec].all(pod, (pod.containers + pod.?initContainers.orValue([])).all(c,
      !c.?securityContext.?privileged.orValue(false) &&
      c.?securityContext.?seccompProfile.or(pod.?securityContext.?seccompProfile).?type.orValue('') != 'Unconfined' &&
      c.?securityContext.?appArmorProfile.or(pod.?securityContext.?appArmorProfile).?type.orValue('') != 'Unconfined'))
  brokenBy: >-
    kubectl -n {{ns}} patch deployment exporter
    -p '{"spec":{"template":{"spec":{"securityContext":{"appArmorProfile":{"type":"Unconfined"}}}}}}'
