for group in sudo adm containerd; do groupadd -f -r $group; done
useradd -m -s /bin/bash -G sudo,adm admin
useradd -m -s /bin/bash -G sudo {{former}}
useradd -m -s /bin/bash -G adm,sudo,containerd {{operator}}
chown root:containerd /run/containerd/containerd.sock
chmod 660 /run/containerd/containerd.sock
