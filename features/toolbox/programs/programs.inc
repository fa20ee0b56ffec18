// The programs of nodes and the other tools, a row for each. They are added to kubelet-sim/programs/programs.inc, which
// explains COMMAND, OPTIONS and IMAGE_PROGRAM. The comments between the rows are headings of the manual's page.
//
// PROGRAM(NAMES, COMMAND, NODE_PROGRAM, OPTIONS)
//   NAMES          separated by spaces; a subcommand follows its program after a hyphen: "crictl-ps"
//   NODE_PROGRAM   the NodeProgram that each node has in /usr/bin. `plain_file`: nodes have the file, and run COMMAND
//                  or say "not simulated"
// The row declares its functions, so they need no header. Either can be `none`. With neither, the row has only options.
//
// ON_NODES(NAMES, NODE_PROGRAM) gives nodes a program whose COMMAND and OPTIONS are in the other table.

// Nodes have these programs of containers too
ON_NODES("envsubst", plain_file)
ON_NODES("hexdump hd", plain_file)
ON_NODES("jq", plain_file)
ON_NODES("xxd", plain_file)
ON_NODES("uptime", plain_file)
ON_NODES("free", run_free)
ON_NODES("id", run_id)
ON_NODES("groups", run_id)
ON_NODES("killall", run_pgrep)
ON_NODES("less more", run_pager)
ON_NODES("pager", run_pager)
ON_NODES("nproc", run_nproc)
ON_NODES("pgrep pkill", run_pgrep)
ON_NODES("pidof", run_pgrep)
ON_NODES("ps", run_ps)
ON_NODES("top", plain_file)
ON_NODES("watch", plain_file)
ON_NODES("curl", plain_file)
ON_NODES("dig", plain_file)
ON_NODES("host", plain_file)
ON_NODES("ifconfig", plain_file)
ON_NODES("ip", run_ip)
ON_NODES("nc", plain_file)
ON_NODES("netstat ss", run_ss)
ON_NODES("nslookup", plain_file)
ON_NODES("ping", plain_file)
ON_NODES("wget", plain_file)
ON_NODES("nano", run_editor)
ON_NODES("sudo", run_sudo)
ON_NODES("sysctl", run_sysctl)
ON_NODES("vi vim", run_editor)
ON_NODES("editor ex view", run_editor)

// Packages
PROGRAM("dpkg dpkg-query", none, none,
        "-i,--install -l,--list -r,--remove -P,--purge -s,--status -W,--show -f,--showformat= --get-selections "
        "--print-architecture")

// On nodes
PROGRAM("aa-status apparmor_status", none, run_apparmor_status, "")
PROGRAM("apparmor_parser", none, run_apparmor_parser,
        "-R,--remove -r,--replace ~-a,--add ~-q,--quiet ~-v,--verbose ~-W,--write-cache ~-K,--skip-cache "
        "-C,--Complain -N,--names -Q,--skip-kernel-load ~-T,--skip-read-cache ~-I,--Include=")
PROGRAM("busybox-addgroup", none, none, "-g,--gid= -S,--system")
PROGRAM("busybox-adduser", none, none,
        "-h,--home= -g,--gecos= -s,--shell= -G,--ingroup= -u,--uid= -S,--system -H,--no-create-home "
        "~-D,--disabled-password")
PROGRAM("crictl", none, run_crictl,
        "+ ~-r,--runtime-endpoint,-i,--image-endpoint=unix:///run/containerd/containerd.sock|"
        "unix:///var/run/containerd/containerd.sock|/run/containerd/containerd.sock|"
        "/var/run/containerd/containerd.sock ~-t,--timeout= ~-D,--debug")
PROGRAM("crictl-exec", none, none, "+ -i,--interactive ~-t,--tty ~-s,--sync")
PROGRAM("crictl-images crictl-image crictl-img", none, none, "-q,--quiet --digests --no-trunc ~-o,--output=table")
PROGRAM("crictl-info crictl-inspect crictl-inspectp crictl-inspecti", none, none,
        "-o,--output=json|yaml|go-template --template= -q,--quiet")
PROGRAM("crictl-logs", none, none, "-f,--follow --tail=NUMBER --since= -t,--timestamps -p,--previous")
PROGRAM("crictl-pods", none, none,
        "-q,--quiet --name= --namespace= -s,--state=ready|notready --id= --label= --no-trunc ~-o,--output=table")
PROGRAM("crictl-ps", none, none,
        "-a,--all -q,--quiet -l,--latest -n,--last=NUMBER --name= --namespace= --image= "
        "-s,--state=created|running|exited|unknown -p,--pod= --id= --label= --no-trunc ~-o,--output=table")
PROGRAM("crictl-pull crictl-stopp crictl-version", none, none, "")
PROGRAM("crictl-rm", none, none, "-f,--force -a,--all")
PROGRAM("crictl-rmp", none, none, "-a,--all -f,--force")
PROGRAM("crictl-stats", none, none, "-a,--all -p,--pod= --id= --label= ~-o,--output=table")
PROGRAM("crictl-stop", none, none, "-t,--timeout=NUMBER")
PROGRAM("arch", none, run_scripted_tool, "")
PROGRAM("help", none, run_help, "")
PROGRAM("hostnamectl lscpu", none, run_scripted_tool, "")
PROGRAM("man", none, run_man, "")
PROGRAM("reset", none, run_scripted_tool, "")
PROGRAM("column", none, run_scripted_tool, "-t,--table -s,--separator=")
PROGRAM("docker podman", none, run_docker, "+")
PROGRAM("docker-build podman-build", none, none,
        "-t,--tag= -f,--file= --build-arg= --target= --label= -q,--quiet --network=host|default ~--no-cache ~--rm "
        "~--force-rm ~--load ~--progress= ~--platform=linux/amd64 ~--format=oci|docker")
PROGRAM("docker-exec podman-exec", none, none, "+ -i,--interactive ~-t,--tty")
PROGRAM("docker-export podman-export", none, none, "-o,--output=")
PROGRAM("docker-history podman-history docker-images podman-images", none, none,
        "-q,--quiet --no-trunc --format= ~-a,--all")
PROGRAM("docker-inspect podman-inspect docker-image-inspect podman-image-inspect", none, none,
        "--format,-f= --type=image|container")
PROGRAM("docker-kill podman-kill docker-start podman-start docker-tag podman-tag docker-image-tree "
        "podman-image-tree", none, none, "")
PROGRAM("docker-load podman-load", none, none, "-i,--input= ~-q,--quiet")
PROGRAM("docker-login podman-login", none, none, "-u,--username= -p,--password= --password-stdin ~--tls-verify?")
PROGRAM("docker-logs podman-logs", none, none, "-f,--follow --tail,-n=NUMBER|all")
PROGRAM("docker-ps podman-ps", none, none, "-a,--all -q,--quiet --no-trunc --format=")
PROGRAM("docker-pull podman-pull docker-push podman-push", none, none, "~-q,--quiet ~--tls-verify?")
PROGRAM("docker-rm podman-rm docker-rmi podman-rmi", none, none, "-f,--force -a,--all")
PROGRAM("docker-run podman-run docker-create podman-create", none, none,
        "+ -d,--detach -i,--interactive -t,--tty --rm --name= -e,--env= -u,--user= -w,--workdir= -p,--publish= "
        "-v,--volume= --entrypoint= --read-only --network,--net=host|bridge --pid=container:* !--restart=")
PROGRAM("docker-save podman-save", none, none,
        "-o,--output= --format=docker-archive|oci-archive ~-q,--quiet ~-m,--multi-image-archive")
PROGRAM("docker-stop podman-stop", none, none, "-t,--time,--timeout=NUMBER -a,--all")
PROGRAM("gpasswd", none, run_gpasswd, "-a,--add= -d,--delete=")
PROGRAM("groupadd addgroup", none, run_groupadd, "-g,--gid= -r,--system -f,--force")
PROGRAM("groupdel delgroup", none, run_groupdel, "")
PROGRAM("lsmod", none, run_lsmod, "")
PROGRAM("service", none, run_service, "")
PROGRAM("whereis", none, run_whereis, "")
PROGRAM("iptables", none, run_iptables, "-t,--table=filter|nat -S,--list-rules -L,--list ~-n,--numeric ~-w,--wait")
PROGRAM("iptables-save", none, run_iptables_save, "-t,--table=filter|nat")
PROGRAM("journalctl", none, run_journalctl,
        "-u,--unit= -t,--identifier= -n,--lines=NUMBER|all -S,--since= -U,--until= -g,--grep= -f,--follow "
        "-r,--reverse -p,--priority=emerg|alert|crit|err|warning|notice|info|debug|0|1|2|3|4|5|6|7 "
        "-o,--output=short|short-iso|cat -b b:--boot?0 -q,--quiet --no-hostname ~-e,--pager-end ~--no-pager "
        "~-x,--catalog ~-l,--full ~-a,--all ~--utc ~--system")
PROGRAM("lsb_release", none, run_scripted_tool,
        "-a,--all -i,--id -d,--description -r,--release -c,--codename -s,--short")
PROGRAM("lsof", none, run_lsof, "-i? -t ~-n ~-P ~-s=TCP:LISTEN")
PROGRAM("mkswap", none, run_mkswap, "~-L,--label= ~-U,--uuid= ~-f,--force")
PROGRAM("modprobe rmmod", none, run_modprobe, "-r,--remove -a,--all -q,--quiet")
PROGRAM("python3--m-json.tool", none, none, "--sort-keys --indent=NUMBER --compact --no-ensure-ascii")
PROGRAM("scp", none, run_scp,
        "-r -P=NUMBER -p ~-q ~-C ~-O ~-3 ~-i= "
        "~-o=StrictHostKeyChecking*|UserKnownHostsFile*|ConnectTimeout*|BatchMode*|LogLevel*|ServerAlive*")
PROGRAM("ssh", none, run_ssh,
        "+ -l= -p=NUMBER -n ~-q ~-t ~-T ~-C ~-A ~-x ~-4 ~-i= "
        "~-o=StrictHostKeyChecking*|UserKnownHostsFile*|ConnectTimeout*|BatchMode*|LogLevel*|ServerAlive*")
PROGRAM("shred", none, run_shred,
        "-u,--remove ~-z,--zero ~-x,--exact ~-f,--force ~-v,--verbose ~-n,--iterations=NUMBER")
PROGRAM("strings", none, run_strings, "-n,--bytes= ~-a,--all")
PROGRAM("su", none, run_su, "-c,--command= -l,--login -s,--shell=")
PROGRAM("swapon", none, run_swapon, "-a,--all -s,--summary -v,--verbose ~--show")
PROGRAM("swapoff", none, run_swapoff, "-a,--all -s,--summary -v,--verbose ~--show")
PROGRAM("systemctl", none, run_systemctl,
        "--now -q,--quiet -a,--all --state= --failed -p,--property= --value --no-legend -n,--lines=NUMBER --no-block "
        "~-t,--type=service ~--no-pager ~-l,--full ~--plain ~--system ~-f,--force")
PROGRAM("tree", none, run_scripted_tool, "-a -L=NUMBER")
PROGRAM("update-ca-certificates", none, run_update_ca_certificates, "~-f,--fresh ~-v,--verbose")
PROGRAM("useradd adduser", none, run_useradd,
        "-c,--comment,--gecos= -d,--home,--home-dir= -g,--gid,--ingroup= -G,--groups= -m,--create-home "
        "-M,--no-create-home -N,--no-user-group -r,--system -s,--shell= -u,--uid= -o,--non-unique ~-U,--user-group "
        "!-p,--password= ~--disabled-password,--disabled-login ~--quiet ~-l,--no-log-init")
PROGRAM("userdel deluser", none, run_userdel, "-r,--remove,--remove-home -f,--force ~--quiet")
PROGRAM("usermod", none, run_usermod,
        "-a,--append -r,--remove -G,--groups= -c,--comment= -d,--home= -g,--gid= -s,--shell= -u,--uid= "
        "-o,--non-unique")
PROGRAM("visudo", none, run_visudo, "-c,--check -f,--file= -q,--quiet")

// Security tools of nodes
PROGRAM("bom", none, run_bom,
        "-i,--image= --image-archive= -o,--output= --format=json|tag-value --name= --fields=name|name,version "
        "!-n,--namespace= ~-a,--analyze-images ~--log-level=")
PROGRAM("dockerd", none, run_dockerd,
        "-H,--host= -G,--group= --config-file= --validate ~--containerd= ~-D,--debug ~-l,--log-level= ~--tls?false")
PROGRAM("falco", none, run_falco,
        "-c= -r= -o,--option= -M=NUMBER -V,--validate= --dry-run -L --list?syscall -p,--print= ~-U,--unbuffered ~-A "
        "~-v !--pidfile=")
PROGRAM("kube-bench", none, run_kube_bench,
        "--targets,-s= --check,-c= --skip= --json --outputfile= --exit-code=NUMBER --noresults --noremediations "
        "--nosummary --benchmark= --version= --config-dir,-D= --config= !--include-test-output")
PROGRAM("trivy", none, run_trivy,
        "-s,--severity= -f,--format=table|json|cyclonedx|spdx|spdx-json -o,--output= --input= --ignore-unfixed "
        "--exit-code=NUMBER --download-db-only ~-q,--quiet ~--no-progress ~--scanners=vuln "
        "~--pkg-types,--vuln-type=os* ~--skip-db-update,--skip-update ~--skip-java-db-update ~--offline-scan "
        "~--timeout= ~--cache-dir=")

// Programs with a syntax of their own
PROGRAM("kubectl", play_kubectl, run_node_kubectl, own_syntax)
PROGRAM("argocd", play_argocd, none, own_syntax)
PROGRAM("kube-webhook-certgen", play_webhook_certgen, none, own_syntax)
PROGRAM("helm", play_cluster_installer, run_helm, own_syntax)
PROGRAM("kubeadm", play_cluster_installer, none, own_syntax)
PROGRAM("etcdctl etcdutl", play_etcd_client, none, own_syntax)
PROGRAM("k", none, run_k, own_syntax)
PROGRAM("yq", none, run_yq, own_syntax)
PROGRAM("python3", none, run_node_python, own_syntax)
PROGRAM("aa-enforce aa-complain", none, run_apparmor_mode, own_syntax)
PROGRAM("kubeloop-strict", none, run_strictly, own_syntax)
PROGRAM("kubeloop-next-start", none, run_next_start, own_syntax)
PROGRAM("kubelet containerd", none, run_daemon_by_hand, own_syntax)
IMAGE_PROGRAM("agnhost agnhost-2", play_agnhost)
IMAGE_PROGRAM("nnp", play_no_new_privileges)
IMAGE_PROGRAM("sample-apiserver", play_sample_api_server)

// Not simulated
PROGRAM("iptables-restore ip6tables ip6tables-save ipvsadm nft conntrack bridge ctr runc cryptsetup losetup lsblk "
        "lsns blkid taskset timedatectl resolvectl systemd-cgls reboot shutdown sudoedit", none, plain_file, own_syntax)
PROGRAM("cilium gator hubble istioctl kubesec opa", none, plain_file, own_syntax)
