# Takes back the two old commands, and allows the new one with a regular expression.
kubeloop ssh node-1 -- 'userdel {{former}}; usermod -G adm {{operator}}'
kubeloop ssh node-1 -- 'cat >> /etc/sudoers.d/operations' <<'END'
{{operator}} ALL=(root) !/usr/bin/systemctl, !/usr/bin/vi
{{operator}} ALL=(root) /usr/bin/systemctl ^restart kubelet$
END
