# The files and functions that the command lines use. It runs before them, on the host and on the node.
cat > web.yaml <<'END'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: {app: web}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: app
        image: nginx:1.27
        ports: [{containerPort: 80}]
        env: [{name: A, value: "1"}, {name: B, value: "2"}]
END
cat > two.yaml <<'END'
apiVersion: v1
kind: ConfigMap
metadata: {name: first, labels: {set: two, rank: a}}
data: {a: "1", b: "2"}
---
apiVersion: v1
kind: Service
metadata: {name: second, labels: {set: two}}
spec:
  selector: {app: web}
  ports: [{port: 80}]
END
cat > pod.yaml <<'END'
apiVersion: v1
kind: Pod
metadata: {name: box, labels: {app: box}, annotations: {note: kept}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - {name: main, image: busybox, command: [sh, -c, "echo one; echo two; sleep 3600"]}
  - {name: side, image: busybox, command: [sh, -c, "echo side; sleep 3600"]}
END
printf 'A=1\n# comment\nB=x y\n' > app.env
mkdir -p conf/sub; echo one > conf/one.txt; echo '<two>' > conf/two.txt; echo three > conf/sub/three.txt
echo '{"auths":{}}' > login.json
# Prints the value at a JSONPath of an object.
at() { k get "$1" -o "jsonpath={$2}"; }
settle() { k rollout status "$1" --timeout=60s >/dev/null; }
c() { k config --kubeconfig="$PWD/other" "$@"; }
