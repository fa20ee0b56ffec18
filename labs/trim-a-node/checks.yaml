keepHealthy: {afterRestart: true, strict: true, strictNodes: true}
checks:
- name: No other service runs
  say: A service that the node does not need is running.
  onNode:
    node: node-1
    # A process can outlive its unit.
    run: |
      ! systemctl is-active {{first}} {{second}} bluetooth | grep -xE 'active|activating' &&
        ! systemctl list-units --no-legend --state active,activating |
          grep -vE '(kubelet|containerd|time-sync)[.]service' &&
        ! pgrep -f '/usr/sbi[n]/({{first}}|{{second}}|bluetooth)'
- name: No other service starts at boot
  say: A service that the node does not need would start when it boots.
  onNode:
    node: node-1
    run: |
      units=$(systemctl cat kubelet containerd time-sync; cat /etc/systemd/system/*.target.d/*.conf)
      # A disabled service still starts if a command starts it, or another unit wants it.
      { echo "$units" | grep '^ *ExecStart'; cat /usr/sbin/time-sync /etc/crontab /etc/cron.d/*
        test -x /etc/rc.local && cat /etc/rc.local
      } | grep -E '^[^#]*(start |/usr/sbin/)({{first}}|{{second}}|bluetooth)' && exit 1
      for unit in $(echo "$units" | grep -E '^ *(Wants|Requires|BindsTo|Upholds) *=' | cut -d = -f 2
          ls /etc/systemd/system/*.wants /etc/systemd/system/*.requires /usr/lib/systemd/system/*.wants); do
        case $unit in
          kubelet.service | containerd.service | time-sync.service) ;;
          *.service) systemctl is-enabled $unit | grep -xE 'disabled|static' && exit 1 ;;
        esac
      done
      ! systemctl list-unit-files --no-legend --state enabled | grep -vE '^(kubelet|containerd|time-sync)[.]service'
- name: The needed services stay
  say: A service that the node needs does not run, or would not start at boot or after a crash.
  onNode:
    node: node-1
    run: |
      for name in kubelet containerd time-sync; do
        systemctl is-active $name && systemctl is-enabled $name | grep -x enabled || exit 1
        test -s /usr/lib/systemd/system/$name.service -o -s /etc/systemd/system/$name.service || exit 1
        systemctl cat $name | grep ^Restart= | tail -n 1 | grep -E 'always|on-failure' || exit 1
        test -x /usr/bin/$name -o -x /usr/sbin/$name || exit 1
        for unit in $(systemctl cat $name | grep -E '^ *(Requires|BindsTo) *=' | grep -oE '[^= ]+[.]service'); do
          systemctl is-active $unit || exit 1
        done
      done
      test -s /usr/sbin/time-sync && systemctl cat time-sync | grep ^ExecStart= | tail -n 1 | grep /usr/sbin/time-sync
  brokenBy: kubeloop ssh node-1 -- systemctl stop time-sync
- name: The node keeps its tools
  say: A program that is not one of the services was changed or deleted, or the kubelet's configuration was changed.
  untouched: {filesOn: [node-1], allow: [/etc, /opt, /usr/local, /usr/lib/systemd]}
  brokenBy: kubeloop ssh node-1 -- rm /usr/bin/crictl
