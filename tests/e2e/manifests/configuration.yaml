# ConfigMaps and Secrets, and how containers use them.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {app.kubernetes.io/name: shop, app.kubernetes.io/part-of: shop, app.kubernetes.io/managed-by: hand}
data:
  colour: teal
  app.conf: |
    listen = 80
    colour = teal
---
# Bytes that are no text.
apiVersion: v1
kind: ConfigMap
metadata: {name: bytes}
binaryData: {icon.png: iVBORw0KGgo=}
---
# It never changes, so nobody must watch it.
apiVersion: v1
kind: ConfigMap
metadata: {name: immutable}
immutable: true
data: {version: "7"}
---
# Another program does something before it is gone.
apiVersion: v1
kind: ConfigMap
metadata: {name: finalizer, finalizers: [example.com/clean-up], annotations: {example.com/note: "see the handbook"}}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
data: {username: YWRtaW4=, password: aHVudGVyMg==}
---
apiVersion: v1
kind: Secret
metadata: {name: basic-auth}
type: kubernetes.io/basic-auth
data: {username: YWRtaW4=, password: aHVudGVyMg==}
---
apiVersion: v1
kind: Secret
metadata: {name: ssh-key}
type: kubernetes.io/ssh-auth
data: {ssh-privatekey: bm90IGEga2V5}
---
# A certificate and its key.
apiVersion: v1
kind: Secret
metadata: {name: certificate}
type: kubernetes.io/tls
data: {tls.crt: bm90IGEgY2VydGlmaWNhdGU=, tls.key: bm90IGEga2V5}
---
# The password of a registry.
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
data: {.dockerconfigjson: eyJhdXRocyI6eyJyZWdpc3RyeS5leGFtcGxlIjp7ImF1dGgiOiJZV1J0YVc0NmFIVnVkR1Z5TWc9PSJ9fX0=}
---
# With this, a new node may join for a while.
apiVersion: v1
kind: Secret
metadata: {name: bootstrap-token-5emitj}
type: bootstrap.kubernetes.io/token
data: {token-id: NWVtaXRq, token-secret: a3E0Z2lodnN6emduMXAwcg==, usage-bootstrap-authentication: dHJ1ZQ==}
---
# A type of one's own, which cannot change.
apiVersion: v1
kind: Secret
metadata: {name: own-type}
type: example.com/license
immutable: true
data: {license: Nw==}
---
# One entry as a variable.
apiVersion: v1
kind: Pod
metadata: {name: variable}
spec:
  containers:
  - name: main
    image: nginx:1.27
    env:
    - {name: COLOUR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}
    - {name: PASSWORD, valueFrom: {secretKeyRef: {name: password, key: password}}}
    - {name: SIZE, valueFrom: {configMapKeyRef: {name: nothing, key: size, optional: true}}}
---
# All entries as variables.
apiVersion: v1
kind: Pod
metadata: {name: all-variables}
spec:
  containers:
  - name: main
    image: nginx:1.27
    envFrom: [{configMapRef: {name: settings}, prefix: APP_}, {secretRef: {name: password, optional: true}}]
