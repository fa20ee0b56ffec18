mkdir -p /var/lib/misc
tr '\0' '\n' < "/proc/$(pidof -s kube-apiserver)/cmdline" > /var/lib/misc/kube-apiserver.flags
