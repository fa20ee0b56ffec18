mkdir -p {{folder}}
cat > {{folder}}/time-sync.yaml <<END
apiVersion: v1
kind: Pod
metadata:
  name: time-sync
spec:
  containers:
  - name: main
    image: nginx:1.26
END
sed -i 's|^staticPodPath:.*|staticPodPath: {{folder}}|' /var/lib/kubelet/config.yaml
systemctl restart kubelet
until crictl ps | grep -q ' time-sync-node-2 '; do sleep 0.1; done
