# kubeloop's stand-ins for what exam tasks install. README.md explains the keys.
entries:
- name: Bitnami's nginx
  lacks: which has no TLS
  chart: nginx
  repositories: &bitnami [https://charts.bitnami.com/bitnami, oci://registry-1.docker.io/bitnamicharts]
  versions: ["22.0.7:1.29.1", "21.1.23:1.29.1", "18.2.0:1.27.1", "15.14.0:1.25.4"]
  values: &server |
    replicaCount: 1
    fullnameOverride: ""
    image:
      registry: docker.io
      # Empty: bitnami/CHART, and the chart's appVersion.
      repository: ""
      tag: ""
      pullPolicy: IfNotPresent
    service:
      type: LoadBalancer
      ports:
        http: 80
      nodePorts:
        http: ""
    extraEnvVars: []
    resources: {}
    podLabels: {}
    podAnnotations: {}
    nodeSelector: {}
    tolerations: []
  objects: &serverObjects |
    {{- $name := include "name" . }}{{ $v := .Values }}
    - kind: Deployment
      name: {{ $name }}
      replicas: {{ $v.replicaCount }}
      podLabels: {{ toJson $v.podLabels }}
      podAnnotations: {{ toJson $v.podAnnotations }}
      pod: {{ pick $v "nodeSelector" "tolerations" | toJson }}
      container:
        name: {{ .Chart.Name }}
        image: {{ $v.image.registry }}/{{ $v.image.repository | default (print "bitnami/" .Chart.Name) }}:{{ $v.image.tag | default .Chart.AppVersion }}
        imagePullPolicy: {{ $v.image.pullPolicy }}
        ports: [{name: http, containerPort: 8080}]
        env: {{ toJson $v.extraEnvVars }}
        resources: {{ toJson $v.resources }}
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 5}
    - kind: Service
      name: {{ $name }}
      type: {{ $v.service.type }}
      ports: [[http, {{ $v.service.ports.http }}, {{ toJson $v.service.nodePorts.http }}]]

- name: Bitnami's apache
  lacks: which has no TLS
  chart: apache
  repositories: *bitnami
  versions: ["11.4.29:2.4.65", "11.2.22:2.4.62"]
  values: *server
  objects: *serverObjects

- name: Argo CD
  lacks: whose pods neither deploy nor serve, and whose CRDs accept any fields
  chart: argo-cd
  repositories: [https://argoproj.github.io/argo-helm]
  versions: ["9.1.4:v3.2.0", "8.0.17:v3.0.6", "7.7.3:v2.13.0"]
  values: |
    nameOverride: argocd
    crds:
      install: true
      keep: true
    server:
      replicas: 1
      service:
        type: ClusterIP
  objects: |
    {{- $name := include "name" . }}
    {{- if .Values.crds.install }}{{ range list "Application" "ApplicationSet" "AppProject" }}
    - {defines: {{ . }}, name: {{ lower . }}s.argoproj.io, version: v1alpha1, keep: {{ $.Values.crds.keep }}}
    {{- end }}{{ end }}
    {{- range list "application-controller" "applicationset-controller" "repo-server" "server" }}
    - kind: {{ eq . "application-controller" | ternary "StatefulSet" "Deployment" }}
      name: {{ $name }}-{{ . }}
      labels: {app.kubernetes.io/name: argocd-{{ . }}, app.kubernetes.io/instance: {{ quote $.Release.Name }}}
      replicas: {{ eq . "server" | ternary $.Values.server.replicas 1 }}
      container: {name: {{ . }}, image: "quay.io/argoproj/argocd:{{ $.Chart.AppVersion }}", args: [sleep, infinity]}
    {{- end }}
    - kind: Service
      name: {{ $name }}-server
      labels: {app.kubernetes.io/name: argocd-server, app.kubernetes.io/instance: {{ quote .Release.Name }}}
      type: {{ .Values.server.service.type }}
      ports: [[http, 80, ""], [https, 443, ""]]

- name: cert-manager
  lacks: which issues no certificates, and has shortened CRDs
  chart: cert-manager
  repositories: [https://charts.jetstack.io, oci://quay.io/jetstack/charts]
  versions: ["v1.19.1:v1.19.1", "v1.16.2:v1.16.2"]
  urls: [https://github.com/cert-manager/cert-manager/releases/*/cert-manager.yaml,
         https://github.com/cert-manager/cert-manager/releases/*/cert-manager.crds.yaml]
  namespace: cert-manager
  values: |
    installCRDs: false
    crds:
      enabled: false
      keep: true
    replicaCount: 1
  objects: |
    {{- if or .Values.url .Values.installCRDs .Values.crds.enabled }}{{ $keep := .Values.crds.keep }}
    - defines: Certificate
      name: certificates.cert-manager.io
      keep: {{ $keep }}
      short: [cert, certs]
      columns: {Ready: '.status.conditions[?(@.type=="Ready")].status', Secret: .spec.secretName}
      schema:
        required: [issuerRef, secretName]
        properties:
          commonName: {type: string}
          dnsNames: {type: array, items: {type: string}}
          duration: {type: string}
          issuerRef: {type: object, required: [name], properties: {name: {type: string}, kind: {type: string}, group: {type: string}}}
          secretName: {type: string, description: The Secret that gets the key and the certificate.}
          subject:
            type: object
            description: The parts of the X.509 subject other than the common name.
            properties:
              serialNumber: {type: string}
              {{- range list "countries" "localities" "organizationalUnits" "organizations" "postalCodes" "provinces" "streetAddresses" }}
              {{ . }}: {type: array, items: {type: string}}
              {{- end }}
    - {defines: CertificateRequest, name: certificaterequests.cert-manager.io, keep: {{ $keep }}}
    - {defines: Issuer, name: issuers.cert-manager.io, keep: {{ $keep }}}
    - {defines: ClusterIssuer, name: clusterissuers.cert-manager.io, scope: Cluster, keep: {{ $keep }}}
    - {defines: Challenge, name: challenges.acme.cert-manager.io, keep: {{ $keep }}}
    - {defines: Order, name: orders.acme.cert-manager.io, keep: {{ $keep }}}
    {{- end }}
    {{- if not (hasSuffix "crds.yaml" (.Values.url | default "")) }}
    {{- if .Values.url }}
    - {kind: Namespace, name: cert-manager}
    {{- end }}
    {{- range list "controller" "cainjector" "webhook" }}
    - kind: Deployment
      name: {{ include "name" $ }}{{ if ne . "controller" }}-{{ . }}{{ end }}
      component: {{ . }}
      replicas: {{ eq . "controller" | ternary $.Values.replicaCount 1 }}
      container: {name: cert-manager-{{ . }}, image: "quay.io/jetstack/cert-manager-{{ . }}:{{ $.Chart.AppVersion }}"}
    {{- end }}{{ end }}

- name: Calico
  lacks: which enforces NetworkPolicies, but has no policies of its own and ignores address pools
  urls: [https://raw.githubusercontent.com/projectcalico/calico/*/manifests/calico.yaml,
         https://raw.githubusercontent.com/projectcalico/calico/*/manifests/operator-crds.yaml,
         https://raw.githubusercontent.com/projectcalico/calico/*/manifests/tigera-operator.yaml,
         https://raw.githubusercontent.com/projectcalico/calico/*/manifests/custom-resources.yaml]
  namespace: kube-system
  objects: |
    {{- define "crds" }}
    - {defines: Installation, name: installations.operator.tigera.io, scope: Cluster}
    - {defines: TigeraStatus, name: tigerastatuses.operator.tigera.io, scope: Cluster, columns: {Available: '.status.conditions[0].status'}}
    {{- end }}
    {{- define "plugin" }}
    - kind: DaemonSet
      name: calico-node
      namespace: {{ . }}
      labels: {k8s-app: calico-node}
      container: {name: calico-node, image: "calico/node:v3.30.3"}
      pod:
        hostNetwork: true
        priorityClassName: system-node-critical
        tolerations: [{operator: Exists}]
        initContainers:
        - {name: install-cni, image: "calico/cni:v3.30.3", command: [/opt/cni/bin/install], volumeMounts: [{name: cni, mountPath: /host/etc/cni/net.d}]}
        volumes: [{name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}]
    - kind: Deployment
      name: calico-kube-controllers
      namespace: {{ . }}
      labels: {k8s-app: calico-kube-controllers}
      container: {name: calico-kube-controllers, image: "calico/kube-controllers:v3.30.3"}
      pod: {tolerations: [{key: node-role.kubernetes.io/control-plane}]}
    {{- end }}
    {{- $file := base .Values.url }}
    {{- if eq $file "calico.yaml" }}{{ include "plugin" "kube-system" }}
    {{- else if eq $file "operator-crds.yaml" }}{{ include "crds" . }}
    {{- else if eq $file "custom-resources.yaml" }}
    - apiVersion: operator.tigera.io/v1
      kind: Installation
      name: default
      spec: {calicoNetwork: {ipPools: [{name: default-ipv4-ippool, cidr: 192.168.0.0/16, encapsulation: VXLANCrossSubnet}]}}
    {{- else }}
    {{- /* From 3.30 on, the manifest has no CRDs, and the operator makes them. */}}
    {{- if regexMatch "/v3[.][12][0-9]" .Values.url }}{{ include "crds" . }}{{ end }}
    - {kind: Namespace, name: tigera-operator}
    - {kind: ServiceAccount, name: tigera-operator, namespace: tigera-operator}
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      name: tigera-operator
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
      subjects: [{kind: ServiceAccount, name: tigera-operator, namespace: tigera-operator}]
    - kind: Deployment
      name: tigera-operator
      namespace: tigera-operator
      labels: {k8s-app: tigera-operator}
      pod: {hostNetwork: true, serviceAccountName: tigera-operator, tolerations: [{operator: Exists}]}
      container:
        name: tigera-operator
        image: bitnami/kubectl:1.34
        env:
        - {name: CRDS, value: {{ include "expanded" (list . (include "crds" .)) | toJson }}}
        - {name: PLUGIN, value: {{ include "expanded" (list . (print "- {kind: Namespace, name: calico-system}" (include "plugin" "calico-system"))) | toJson }}}
        command:
        - sh
        - -ec
        - |
          echo "$CRDS" | kubectl apply --server-side -f -
          until kubectl get installation default; do sleep 5; done
          echo "$PLUGIN" | kubectl apply -f -
          kubectl -n calico-system rollout status daemonset/calico-node
          echo '{"apiVersion": "operator.tigera.io/v1", "kind": "TigeraStatus", "metadata": {"name": "calico"},
            "status": {"conditions": [{"type": "Available", "status": "True"}]}}' | kubectl apply -f -
          sleep infinity
    {{- end }}

- name: the Gateway API
  lacks: with four shortened CRDs
  urls: [https://github.com/kubernetes-sigs/gateway-api/releases/*/standard-install.yaml]
  kustomizations: ["https://github.com/nginx*/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=*"]
  crds: gateway-api

- name: NGINX Gateway Fabric
  lacks: whose work the built-in Gateway controller does
  chart: nginx-gateway-fabric
  repositories: [oci://ghcr.io/nginx/charts]
  versions: ["2.2.1:2.2.1"]
  values: |
    nginxGateway:
      gatewayClassName: nginx
      replicas: 1
  objects: |
    - kind: Deployment
      name: {{ include "name" . }}
      replicas: {{ .Values.nginxGateway.replicas }}
      container: {name: nginx-gateway, image: "registry.k8s.io/pause:3.10"}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      name: {{ .Values.nginxGateway.gatewayClassName }}
      spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}

- name: Envoy Gateway
  lacks: whose work the built-in Gateway controller does, with each Gateway's Service in the Gateway's namespace
  chart: gateway-helm
  repositories: [oci://docker.io/envoyproxy]
  versions: ["v1.6.0:v1.6.0"]
  urls: [https://github.com/envoyproxy/gateway/releases/*/install.yaml]
  namespace: envoy-gateway-system
  crds: gateway-api
  objects: |
    {{- if .Values.url }}
    - {kind: Namespace, name: envoy-gateway-system}
    {{- end }}
    - kind: Deployment
      name: envoy-gateway
      labels: {control-plane: envoy-gateway}
      container: {name: envoy-gateway, image: "registry.k8s.io/pause:3.10"}

- name: ingress-nginx
  lacks: without its ConfigMap and admission webhook
  chart: ingress-nginx
  repositories: [https://kubernetes.github.io/ingress-nginx]
  versions: ["4.13.0:1.13.0", "4.11.3:1.11.3"]
  urls: [https://raw.githubusercontent.com/kubernetes/ingress-nginx/*/deploy/static/provider/cloud/deploy.yaml,
         https://raw.githubusercontent.com/kubernetes/ingress-nginx/*/deploy/static/provider/baremetal/deploy.yaml]
  namespace: ingress-nginx
  values: |
    controller:
      replicaCount: 1
      ingressClassResource:
        default: false
      service:
        type: LoadBalancer
        nodePorts:
          http: ""
          https: ""
  objects: |
    {{- $v := .Values.controller }}
    {{- if .Values.url }}
    - {kind: Namespace, name: ingress-nginx}
    {{- end }}
    - kind: Deployment
      name: {{ include "name" . }}-controller
      component: controller
      replicas: {{ $v.replicaCount }}
      container:
        name: controller
        image: registry.k8s.io/ingress-nginx/controller:v{{ .Chart.AppVersion }}
        args: [/nginx-ingress-controller, --ingress-class=nginx]
        ports: [{name: http, containerPort: 80}, {name: https, containerPort: 443}]
        readinessProbe: {httpGet: {path: /healthz, port: 10254}, periodSeconds: 5}
    - kind: Service
      name: {{ include "name" . }}-controller
      component: controller
      type: {{ contains "/baremetal/" (.Values.url | default "") | ternary "NodePort" $v.service.type }}
      ports: [[http, 80, {{ toJson $v.service.nodePorts.http }}], [https, 443, {{ toJson $v.service.nodePorts.https }}]]
    - apiVersion: networking.k8s.io/v1
      kind: IngressClass
      name: nginx
      {{- if $v.ingressClassResource.default }}
      annotations: {ingressclass.kubernetes.io/is-default-class: "true"}
      {{- end }}
      spec: {controller: k8s.io/ingress-nginx}

- name: Traefik
  lacks: which has no CRDs, and treats Ingresses as ingress-nginx does
  chart: traefik
  repositories: [https://traefik.github.io/charts, https://helm.traefik.io/traefik]
  versions: ["37.4.0:v3.6.2", "34.4.1:v3.3.4"]
  values: |
    deployment:
      replicas: 1
    ingressClass:
      isDefaultClass: true
    service:
      type: LoadBalancer
    ports:
      web:
        nodePort: ""
      websecure:
        nodePort: ""
  objects: |
    - kind: Deployment
      name: {{ include "name" . }}
      replicas: {{ .Values.deployment.replicas }}
      container:
        name: traefik
        image: registry.k8s.io/ingress-nginx/controller:v1.13.0
        ports: [{name: web, containerPort: 80}, {name: websecure, containerPort: 443}]
        readinessProbe: {tcpSocket: {port: web}, periodSeconds: 5}
    - kind: Service
      name: {{ include "name" . }}
      type: {{ .Values.service.type }}
      ports: [[web, 80, {{ toJson .Values.ports.web.nodePort }}], [websecure, 443, {{ toJson .Values.ports.websecure.nodePort }}]]
    - apiVersion: networking.k8s.io/v1
      kind: IngressClass
      name: {{ include "name" . }}
      annotations: {ingressclass.kubernetes.io/is-default-class: "{{ .Values.ingressClass.isDefaultClass }}"}
      spec: {controller: traefik.io/ingress-controller}

- name: metrics-server
  lacks: whose pod and flags do not affect the metrics
  chart: metrics-server
  repositories: [https://kubernetes-sigs.github.io/metrics-server]
  versions: ["3.13.0:0.8.0"]
  urls: [https://github.com/kubernetes-sigs/metrics-server/releases/*/components.yaml]
  namespace: kube-system
  values: |
    replicas: 1
    args: []
  objects: |
    - kind: Deployment
      name: {{ include "name" . }}
      {{- if .Values.url }}
      labels: {k8s-app: metrics-server}
      {{- end }}
      replicas: {{ .Values.replicas }}
      container:
        name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.8.0
        args: {{ concat (list "--cert-dir=/tmp" "--secure-port=10250") .Values.args | toJson }}
        ports: [{name: https, containerPort: 10250}]

- name: MetalLB
  lacks: whose address pools have no effect
  urls: [https://raw.githubusercontent.com/metallb/metallb/*/config/manifests/metallb-native.yaml]
  namespace: metallb-system
  objects: |
    - {kind: Namespace, name: metallb-system}
    {{- range $name, $kind := dict "controller" "Deployment" "speaker" "DaemonSet" }}
    - kind: {{ $kind }}
      name: {{ $name }}
      labels: {app: metallb, component: {{ $name }}}
      container: {name: {{ $name }}, image: "quay.io/metallb/{{ $name }}:v0.15.2"}
    {{- end }}
    - {defines: IPAddressPool, name: ipaddresspools.metallb.io, version: v1beta1}
    - {defines: L2Advertisement, name: l2advertisements.metallb.io, version: v1beta1}

- name: the local-path provisioner
  lacks: whose work the built-in storage driver does
  urls: [https://raw.githubusercontent.com/rancher/local-path-provisioner/*/deploy/local-path-storage.yaml]
  namespace: local-path-storage
  objects: |
    - {kind: Namespace, name: local-path-storage}
    - kind: Deployment
      name: local-path-provisioner
      labels: {app: local-path-provisioner}
      container: {name: local-path-provisioner, image: "registry.k8s.io/pause:3.10"}
    - {apiVersion: storage.k8s.io/v1, kind: StorageClass, name: local-path, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}

- name: Helm
  lacks: &present which every node has from the start, in one version
  packages: {helm: [helm]}
  scripts: ["https://raw.githubusercontent.com/helm/helm/*/scripts/get-helm-[34]"]
- name: Trivy
  lacks: *present
  packages: {trivy: [trivy]}
  scripts: [https://raw.githubusercontent.com/aquasecurity/trivy/*/contrib/install.sh]
- {name: Falco, lacks: *present, packages: {falco: [falco]}}
- name: AppArmor's tools
  lacks: *present
  packages: {apparmor: [apparmor_parser, aa-status], apparmor-utils: [aa-enforce, aa-complain]}
- name: the container tools
  lacks: *present
  packages: {containerd.io: [containerd], docker.io: [docker], docker-ce: [dockerd], docker-ce-cli: [docker], podman: [podman]}
- {name: GnuPG, lacks: "without its programs, since apt checks no signatures here", packages: {gnupg: []}}
- {name: lsb-release, lacks: *present, packages: {lsb-release: [lsb_release]}}

# Every chart has these definitions. "expanded" takes the context and an entry's objects, and writes their manifests.
definitions: |
  {{- define "name" }}
  {{- $chart := .Values.nameOverride | default .Chart.Name }}
  {{- .Values.fullnameOverride | default (contains $chart .Release.Name | ternary .Release.Name (print .Release.Name "-" $chart)) }}
  {{- end }}
  {{- define "expanded" }}{{ $top := first . }}
  {{- range last . | fromYamlArray }}
  {{- if kindIs "string" . }}{{ fail . }}{{ end }}
  {{- $kind := .kind | default "CustomResourceDefinition" }}
  {{- $labels := .labels | default (dict "app.kubernetes.io/name" $top.Chart.Name "app.kubernetes.io/instance" $top.Release.Name) }}
  {{- with .component }}{{ $_ := set $labels "app.kubernetes.io/component" . }}{{ end }}
  {{- $notes := set (.annotations | default dict) "kubeloop.dev/stand-in" $top.Chart.Description }}
  {{- if and .keep (not $top.Values.url) }}{{ $_ := set $notes "helm.sh/resource-policy" "keep" }}{{ end }}
  {{- $metadata := dict "name" .name "annotations" $notes }}
  {{- $object := dict "apiVersion" "v1" "kind" $kind }}
  {{- if .apiVersion }}{{ $object = omit . "name" "annotations" }}
  {{- else if .defines }}
  {{- $parts := splitList "." .name }}{{ $any := dict "type" "object" "x-kubernetes-preserve-unknown-fields" true }}
  {{- $columns := list }}
  {{- range $name, $path := .columns }}{{ $columns = append $columns (dict "name" $name "type" "string" "jsonPath" $path) }}{{ end }}
  {{- $columns = append $columns (dict "name" "Age" "type" "date" "jsonPath" ".metadata.creationTimestamp") }}
  {{- $schema := dict "type" "object" "description" $top.Chart.Description "properties" (dict "spec" (merge (.schema | default dict) $any) "status" $any) }}
  {{- $version := dict "name" (.version | default "v1") "served" true "storage" true "additionalPrinterColumns" $columns "schema" (dict "openAPIV3Schema" $schema) }}
  {{- $names := dict "kind" .defines "plural" (first $parts) }}{{ with .short }}{{ $_ := set $names "shortNames" . }}{{ end }}
  {{- $object = dict "apiVersion" "apiextensions.k8s.io/v1" "kind" $kind "spec" (dict "group" (rest $parts | join ".") "scope" (.scope | default "Namespaced") "names" $names "versions" (list $version)) }}
  {{- else if ne $kind "Namespace" }}
  {{- $_ := set $metadata "namespace" (.namespace | default $top.Release.Namespace) }}{{ $_ := set $metadata "labels" $labels }}
  {{- end }}
  {{- if .container }}
  {{- $template := dict "metadata" (dict "labels" (merge dict $labels (.podLabels | default dict)) "annotations" (.podAnnotations | default dict)) "spec" (set (.pod | default dict) "containers" (list .container)) }}
  {{- $object = dict "apiVersion" "apps/v1" "kind" $kind "spec" (merge (pick . "replicas") (dict "selector" (dict "matchLabels" $labels) "template" $template)) }}
  {{- else if .ports }}{{ $type := .type }}{{ $ports := list }}
  {{- range .ports }}{{ $port := dict "name" (first .) "port" (index . 1) "targetPort" (first .) }}
  {{- if and (last .) (ne $type "ClusterIP") }}{{ $_ := set $port "nodePort" (last . | int) }}{{ end }}{{ $ports = append $ports $port }}{{ end }}
  {{- $_ := set $object "spec" (dict "type" $type "selector" $labels "ports" $ports) }}
  {{- end }}
  ---
  {{ set $object "metadata" $metadata | toYaml }}
  {{- end }}
  {{- end }}
