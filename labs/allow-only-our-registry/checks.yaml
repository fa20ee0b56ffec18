keepHealthy: {afterRestart: true, strict: true}
checks:
- name: A public image is refused
  say: No policy refuses a pod with the image nginx:1.27 in {{ns}}.
  points: 2
  refuses:
    message: ValidatingAdmissionPolicy
    object: &pod
      apiVersion: v1
      kind: Pod
      metadata: {name: trial, namespace: "{{ns}}"}
      spec: {containers: [{name: main, image: "nginx:1.27"}]}
- name: Every container is checked
  say: No policy refuses a pod in accounts whose second container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object:
      <<: *pod
      metadata: {name: trial, namespace: accounts}
      spec: {containers: [&ours {name: main, image: "{{registry}}/shop/web:1.4"}, {name: side, image: "busybox:1.36"}]}
- name: Init containers are checked
  say: No policy refuses a pod whose second init container has a public image.
  refuses:
    message: ValidatingAdmissionPolicy
    object:
      <<: *pod
      spec: {containers: [*ours], initContainers: [{<<: *ours, name: first}, {name: second, image: "busybox:1.36"}]}
- name: Containers are checked next to init containers
  say: No policy refuses a pod with a public image whose init container has one of ours.
  refuses:
    message: ValidatingAdmissionPolicy
    object:
      <<: *pod
      spec: {containers: [{name: side, image: bitnami/nginx}, *ours], initContainers: [{<<: *ours, name: first}]}
- name: A registry with a similar name is refused
  say: No policy refuses an image from another registry whose name begins like that of ours.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [{name: main, image: "{{registry}}.example.net/web:1.4"}]}}
- name: The registry must come first
  say: No policy refuses an image from another registry that has the name of ours in its path.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [{name: main, image: "example.net/{{registry}}/web:1.4"}]}}
- name: An image with the registry's name is refused
  say: No policy refuses the image {{registry}}, which has no slash and therefore comes from Docker Hub.
  refuses:
    message: ValidatingAdmissionPolicy
    object: {<<: *pod, spec: {containers: [{name: main, image: "{{registry}}"}]}}
- name: Updates of pods are checked
  say: The pipeline can change an image of the pod web to a public one, or cannot change it to one of ours.
  exec-in:
    namespace: playground
    pod: pipeline
    command:
    - sh
    - -c
    - |
      try() { kubectl -n {{ns}} set image pod/web "$1" --dry-run=server; }
      for container in main prepare; do
        try $container={{registry}}/shop/web:1.5 &&
          try $container=nginx:1.27 2>&1 | grep ValidatingAdmissionPolicy || exit 1
      done
- name: No other registry is admitted
  say: The pipeline can change the pod web to an image from another registry.
  exec-in:
    namespace: playground
    pod: pipeline
    command:
    - sh
    - -c
    - |
      similar=$(echo {{registry}} | sed 's/[.]/-/')
      digest=sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
      parameters=$(kubectl get validatingadmissionpolicybindings \
          -o jsonpath='{range .items[*].spec.paramRef}{.name} -n {.namespace}{"\n"}{end}' |
        while read -r map; do kubectl get configmap $map -o jsonpath='{.data.*} '; done | tr -d '][\\' |
        grep -oE '[a-z0-9][a-z0-9./:-]*' | sed 'p; s,/*$,/web,' | grep -v '^{{registry}}/' | sort -u)
      for image in $similar/shop/web:1.5 my-{{registry}}/shop/web:1.5 other.{{registry}}/shop/web:1.5 \
          docker.io/library/nginx:1.27 registry.k8s.io/pause:3.10 ghcr.io/shop/web:1.5 quay.io/shop/web:1.5 nginx \
          gcr.io/shop/web:1.5 public.ecr.aws/shop/web:1.5 localhost:5000/shop/web:1.5 nginx@$digest \
          {{registry}}:5000/shop/web:1.5 {{registry}} {{registry}}:1.5 $parameters; do
        for containers in main prepare '*'; do
          kubectl -n {{ns}} set image pod/web "$containers=$image" --dry-run=server 2>&1 |
            grep -q ValidatingAdmissionPolicy || exit 1
        done
      done
# Later namespaces, and all users and pods, cannot be tried. So these checks look at what the policy reads.
- name: Only the label selects what is checked
  say: There is no binding, or a binding or policy selects by something other than stage=production.
  compare:
    with: &policies
      policies: {objects: validatingadmissionpolicies}
      bindings: {objects: validatingadmissionpolicybindings}
    expr: >-
      size(bindings) > 0 &&
      (policies.map(p, bindings.exists(b, b.spec.policyName == p.metadata.name && 'Deny' in b.spec.validationActions),
          p.spec.matchConstraints) +
        bindings.map(b, 'Deny' in b.spec.validationActions, b.spec.?matchResources.orValue({}))).all(m,
        size(m.?objectSelector.?matchLabels.orValue({})) == 0 &&
        size(m.?objectSelector.?matchExpressions.orValue([])) == 0 &&
        m.?excludeResourceRules.orValue([]).all(rule, !has(rule.resourceNames)) &&
        m.?namespaceSelector.?matchLabels.orValue({}).all(key, key == 'stage') &&
        m.?namespaceSelector.?matchExpressions.orValue([]).all(e,
          e.key == 'stage' && e.?values.orValue(['production']) == ['production']))
- name: Later namespaces need only the label
  say: There is no binding, or one looks for its parameters in the pod's namespace, where a new namespace has none.
  compare:
    with:
      policies: {objects: validatingadmissionpolicies}
      bindings: {objects: validatingadmissionpolicybindings}
      crds: {objects: customresourcedefinitions}
    expr: >-
      size(bindings) > 0 && bindings.all(b, !has(b.spec.paramRef) || b.spec.paramRef.?namespace.hasValue() ||
        !policies.exists(p, p.metadata.name == b.spec.policyName && p.spec.?paramKind.?kind.orValue('') in
          ['ConfigMap', 'Secret'] + crds.map(crd, crd.spec.scope == 'Namespaced', crd.spec.names.kind)))
- name: The policy makes no exceptions
  say: No policy is bound, or one looks at more than the stage of the namespace and the new images of the pod.
  compare:
    with: *policies
    expr: >-
      size(bindings) > 0 && policies.filter(p, bindings.exists(b,
        b.spec.policyName == p.metadata.name && 'Deny' in b.spec.validationActions)).all(policy,
      !(policy.spec.?matchConditions.orValue([]) + policy.spec.?variables.orValue([]) +
        policy.spec.?validations.orValue([]))
        .map(rule, rule.expression.replace('://', ':').split('\n').map(line, line.split('//')[0]).join(' '))
        .exists(code, code.findAll('object[.?]+spec[.?]+[a-zA-Z]+')
          .exists(field, !field.matches('([cC]ontainers|[tT]emplate|orValue|hasValue)$')) || [
          'userInfo|authorizer|dryRun|request[.?]+options|[oO]bject[.?]+status',
          'oldObject[.?]+spec',
          'accounts|playground|preproduction|kube-',
          '(^|[^a-z]|old)[oO]bject[.?]+metadata[.?]+(labels|annotations|owner|generateName|deletion|finalizers)',
          'serviceAccount|priorityClass|nodeName|restartPolicy|host(Network|PID)|tolerations',
          'imagePull|securityContext|nodeSelector|runtimeClass|schedulerName',
          r'[.?](command|args|env|envFrom|ports|resources|volumeMounts|stdin|tty|workingDir|lifecycle|\w+Probe)\b',
          r'(startsWith|matches)\(.\^?production[^$]',
          '([.]namespace|namespaceObject[.?]+metadata[.?]+name)( *[=!]=| in |[.](starts|ends)With|[.]matches)',
          'namespaceObject[.?]+metadata[.?]+annotations',
          r'labels[.?[]*[.\x22\x27][?]?[a-z]\w*([^\w(]|$)|[a-z][\x22\x27] +in +namespaceObject[.?a-z]*labels',
          '(^|[^.a-zA-Z])([a-zA-Z]+|object[.]metadata)[.]name( *[=!]=| in |[.](starts|ends)With|[.]matches|[.]contains)'
        ].exists(pattern, code.replace('stage', 'STAGE').matches(pattern))))
- name: The policy names no second registry
  say: No policy is bound, or one has a rule for another registry or for certain images.
  compare:
    with: *policies
    # docker.io is tried above, and may appear as the default for images without a registry.
    # A string may have only the listed words, unless it is a key, a default or a message. Comments do not count.
    expr: >-
      size(bindings) > 0 && policies.filter(p, bindings.exists(b,
        b.spec.policyName == p.metadata.name && 'Deny' in b.spec.validationActions)).all(p,
        (p.spec.?matchConditions.orValue([]) + p.spec.?variables.orValue([]) + p.spec.?validations.orValue([]))
          .map(rule, rule.expression.replace('://', ':').split('\n').map(line, line.split('//')[0]).join(' '))
          .all(code, code.replace('\\', '').replace('[.]', '.')
            .findAll(r'[a-z0-9.-]+[.]([a-z]+/|(io|com|org|net)\b)')
            .all(host, host.replace('/', '') in ['{{registry}}', 'docker.io']) &&
            code.replace('"', "'").findAll(r"(orValue\(|\w\[\??)?'[^']*'(:| in )?")
              .filter(text, text.matches("^'[^ ]*'$"))
              .all(text, sets.contains('{{registry}}'.split('.') + ['docker', 'index', 'library', 'localhost', 'sha',
                'stage', 'production', 'none', 'unknown', 'pods', 'containers', 'init', 'ephemeral',
                'ephemeralcontainers', 'status', 'binding', 'eviction', 'resize', 'apps'],
                text.findAll(r'\b[a-z]{3,}'))) &&
            !code.replace('"', "'").replace("library/'", "'").matches("['^](docker[.]io/)?[a-z0-9-]+/")))
- name: Our images are admitted
  say: A pod with one container from the company's registry is refused.
  admits: {object: {<<: *pod, spec: {containers: [*ours]}}}
  brokenBy: kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
- name: Our images are admitted in every container
  say: A pod whose containers and init containers all come from the company's registry is refused.
  admits:
    object:
      <<: *pod
      metadata: {name: trial, namespace: accounts}
      spec:
        containers: [*ours, {name: side, image: "{{registry}}/proxy"},
          {name: third, image: "{{registry}}/team-2/log_agent.v2:2.0-RC1"}]
        initContainers:
        - {name: first, image: "{{registry}}/tools/setup:latest"}
        - name: second
          image: "{{registry}}/tools/db/init@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
  brokenBy: kubectl label namespace accounts pod-security.kubernetes.io/enforce=restricted
- name: Deployments with our images are admitted
  say: A Deployment whose image comes from the company's registry is refused.
  admits:
    object:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: trial, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: trial}}
        template: {metadata: {labels: {app: trial}}, spec: {containers: [*ours]}}
  brokenBy: &wider |
    kubectl patch validatingadmissionpolicy our-registry -p '
    spec: {matchConstraints: {resourceRules: [{apiGroups: ["*"], apiVersions: [v1], operations: ["*"],
      resources: [pods, deployments, cronjobs, configmaps], scope: Namespaced}]}}'
- name: CronJobs with our images are admitted
  say: A CronJob whose image comes from the company's registry is refused.
  admits:
    object:
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: trial, namespace: "{{ns}}"}
      spec: {schedule: "@daily", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [*ours]}}}}}
  brokenBy: *wider
- name: Other objects are admitted
  say: A ConfigMap is refused in {{ns}}.
  admits: {object: {apiVersion: v1, kind: ConfigMap, metadata: {name: trial, namespace: "{{ns}}"}}}
  brokenBy: *wider
- name: Pods can still be debugged, deleted and evicted
  say: The pipeline can no longer delete or evict the pod web, or debug it with one of our images.
  exec-in:
    namespace: playground
    pod: pipeline
    command:
    - sh
    - -c
    - |
      ! {
        kubectl -n {{ns}} delete pod web --dry-run=server
        kubectl -n {{ns}} get pod web -o yaml | grep -q ephemeralContainers: ||
          kubectl -n {{ns}} patch pod web --subresource=ephemeralcontainers --dry-run=server \
            -p 'spec: {ephemeralContainers: [{name: trial, image: "{{registry}}/tools/debug:1"}]}'
        echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "web"}}' |
          kubectl create --raw '/api/v1/namespaces/{{ns}}/pods/web/eviction?dryRun=All' -f -
      } 2>&1 | grep ValidatingAdmissionPolicy
  brokenBy: *wider
- name: Namespaces without the label are not restricted
  say: A pod with a public image is refused in the namespace default.
  admits: {object: {<<: *pod, metadata: {name: trial, namespace: default}}}
  brokenBy: kubectl label namespace default stage=production
- name: Other namespaces are not restricted
  say: A pod with a public image is refused in the namespace playground.
  admits: {object: {<<: *pod, metadata: {name: trial, namespace: playground}}}
  brokenBy: kubectl label namespace playground stage=production --overwrite
- name: Namespaces of other stages are not restricted
  say: A pod with a public image is refused in the namespace preview.
  admits: {object: {<<: *pod, metadata: {name: trial, namespace: preview}}}
  brokenBy: kubectl label namespace preview stage=production --overwrite
- name: Deployments in other namespaces are not restricted
  say: A Deployment with a public image is refused in the namespace playground.
  admits:
    object:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: trial, namespace: playground}
      spec:
        selector: {matchLabels: {app: trial}}
        template: {metadata: {labels: {app: trial}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}
  brokenBy: kubectl -n playground create quota none --hard=count/deployments.apps=0
- name: The namespaces are unchanged
  say: A namespace was changed or deleted.
  untouched: {objects: namespaces}
  brokenBy: kubectl label namespace accounts stage-
