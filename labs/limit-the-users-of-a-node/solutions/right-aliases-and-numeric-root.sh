# Deletes the group containerd, and writes the rule with aliases and numeric IDs.
kubeloop ssh node-1 -- 'userdel {{former}}; gpasswd -d {{operator}} sudo; groupdel containerd
  sed -i "s/gid = .*/gid = 0/" /etc/containerd/config.toml; systemctl restart containerd'
kubeloop ssh node-1 -- 'cat > /etc/sudoers.d/operations' <<END
User_Alias NIGHT = {{operator}}
Cmnd_Alias KUBELET = /usr/bin/systemctl restart kubelet
NIGHT node-1=(#0:#0) NOPASSWD: KUBELET
END
