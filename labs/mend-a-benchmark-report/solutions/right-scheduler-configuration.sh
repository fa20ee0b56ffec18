# Turns the scheduler's profiling off in a configuration file, and the kubelet's findings in a systemd drop-in.
kubeloop ssh {{worker}} -- bash <<'END'
rm /etc/default/kubelet
mkdir -p /etc/systemd/system/kubelet.service.d
cat > /etc/systemd/system/kubelet.service.d/20-cis.conf <<UNIT
[Service]
Environment="KUBELET_EXTRA_ARGS=--anonymous-auth=false --authorization-mode Webhook"
UNIT
systemctl daemon-reload
systemctl restart kubelet
END
kubeloop ssh controlplane -- 'cat > /etc/kubernetes/scheduler.yaml' <<END
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
enableProfiling: false
END
kubeloop ssh controlplane -- bash <<'END'
chown etcd:etcd /var/lib/etcd; chmod 700 /var/lib/etcd
cd /etc/kubernetes/manifests
sed -i -e 's|^    - kube-scheduler$|&\n    - --config=/etc/scheduler.yaml|' \
  -e 's|^    volumeMounts:|&\n    - {name: config, mountPath: /etc/scheduler.yaml}|' \
  -e 's|^  volumes:|&\n  - {name: config, hostPath: {path: /etc/kubernetes/scheduler.yaml}}|' kube-scheduler.yaml
sed -i 's|^    - kube-apiserver$|&\n    - --profiling=false|' kube-apiserver.yaml
END
