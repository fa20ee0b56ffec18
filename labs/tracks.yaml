# The exams, with the weights of their domains in percent, and the percentage that passes. Domains, weights and the list of
# objectives follow the curricula of the CNCF; the words are our own.
# `formerly`: other keys by which a lab may name the objective. `unavailable`: why it cannot be practised in kubeloop.
# `partly`: what is missing from it. `docs`: the page for those of its labs that name none. `story`: the scenario to watch first.
kubernetesVersion: "1.37"   # of the labs in this directory, unless lab.yaml or the learner names another
exams:
  cka:
    title: Certified Kubernetes Administrator
    pass: 66
    domains:
      troubleshooting:
        title: Troubleshooting
        weight: 30
        objectives:
          nodes:
            title: Find out why a node fails or pods do not run
            story: node-failure
            docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/
          components:
            title: Troubleshoot control plane components
            story: control-plane-down
            docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/
          usage:
            title: Monitor the resource usage of nodes and applications
            docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/
          evidence:
            title: Read and save container logs
            story: sidecar-logs
            docs: https://kubernetes.io/docs/concepts/cluster-administration/logging/
          services:
            title: Find out why traffic does not arrive
            story: service-finds-pods-by-label
            docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
      architecture:
        title: Cluster Architecture, Installation and Configuration
        weight: 25
        objectives:
          access:
            title: Grant permissions with RBAC
            story: access-refused
            docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
          machines:
            title: Prepare a machine to become a node
            docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
          kubeadm:
            title: Create a cluster and add nodes with kubeadm
            docs: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
          maintenance:
            title: Drain, upgrade, back up and restore a cluster
            story: drain-with-budget
            docs: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
          installation:
            title: Keep the control plane available when a part of it fails
            story: high-availability
            docs: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
            partly: Only one API server works at a time, and etcd needs no quorum.
          packages:
            title: Install cluster components with Helm and Kustomize
            docs: https://helm.sh/docs/intro/using_helm/
          interfaces:
            title: Understand CNI, CSI and CRI
            docs: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
            partly: The runtime and the storage drivers are simulated, and cannot be exchanged.
          extensions:
            title: Work with the API and extend it with custom resources and operators
            story: custom-resource
            docs: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
      networking:
        title: Services and Networking
        weight: 20
        objectives:
          pods:
            title: Know how one pod reaches another
            docs: https://kubernetes.io/docs/concepts/cluster-administration/networking/
          policies:
            title: Restrict traffic with NetworkPolicies
            story: network-policy
            docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
          services:
            title: Expose pods with the right type of Service
            story: service-endpoints
            docs: https://kubernetes.io/docs/concepts/services-networking/service/
          gateway:
            title: Route requests from outside with the Gateway API
            docs: https://kubernetes.io/docs/concepts/services-networking/gateway/
          ingress:
            title: Route requests from outside with an Ingress
            story: ingress-routes-to-a-service
            docs: https://kubernetes.io/docs/concepts/services-networking/ingress/
          dns:
            title: Find Services by name, and configure CoreDNS
            story: short-names-stay-at-home
            docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
      workloads:
        title: Workloads and Scheduling
        weight: 15
        objectives:
          rollouts:
            title: Perform rolling updates and rollbacks
            story: deployment-rollout
            docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
          configuration:
            title: Configure applications with ConfigMaps and Secrets
            story: configmap-change-restarts-nothing
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
          autoscaling:
            title: Autoscale workloads with an HPA
            story: autoscaling
            docs: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
          healing:
            title: Build workloads that recover by themselves
            story: probes-have-different-tasks
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
          scheduling:
            title: Control whether and where pods run
            story: pod-pending
            docs: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
      storage:
        title: Storage
        weight: 10
        objectives:
          classes:
            title: Provision volumes dynamically with StorageClasses
            docs: https://kubernetes.io/docs/concepts/storage/storage-classes/
          volumes:
            title: Choose the type of a volume, its access mode and its reclaim policy
            story: disk-follows-pod
            docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
          claims:
            title: Use PVs and PVCs
            story: persistent-volumes
            docs: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  ckad:
    title: Certified Kubernetes Application Developer
    pass: 66
    domains:
      environment:
        title: Application Environment, Configuration and Security
        weight: 25
        objectives:
          extensions:
            title: Use custom resources and operators
            story: custom-resource
            docs: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/
          access:
            title: Understand authentication, authorization and admission
            story: access-refused
            docs: https://kubernetes.io/docs/concepts/security/controlling-access/
          quotas:
            title: Work within the quotas and limits of a namespace
            story: quota-wants-limits
            docs: https://kubernetes.io/docs/concepts/policy/resource-quotas/
          resources:
            title: Set resource requests and limits
            story: requests-place-limits-stop
            docs: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
          configuration:
            title: Configure an application with ConfigMaps
            story: configmap-change-restarts-nothing
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/
          secrets:
            title: Give passwords to an application with Secrets
            story: secrets-reach-pod-authors
            docs: https://kubernetes.io/docs/concepts/configuration/secret/
          accounts:
            title: Give an application an identity with a service account
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
          security:
            title: Run containers with few privileges
            story: pod-security-checks-new-pods
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
      design:
        title: Application Design and Build
        weight: 20
        objectives:
          images:
            title: Build and change images
            docs: https://kubernetes.io/docs/concepts/containers/images/
          workloads:
            title: Choose the right kind of workload
            story: job-completes
            docs: https://kubernetes.io/docs/concepts/workloads/controllers/
          containers:
            title: Combine containers in a pod
            story: init-containers-run-in-order
            docs: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
          volumes:
            title: Choose a volume and mount it
            story: persistent-volumes
            docs: https://kubernetes.io/docs/concepts/storage/volumes/
      deployment:
        title: Application Deployment
        weight: 20
        objectives:
          strategies:
            title: Run two versions side by side, as blue/green or canary
            story: service-finds-pods-by-label
            docs: https://kubernetes.io/docs/concepts/workloads/management/
          rollouts:
            title: Perform rolling updates and rollbacks
            story: deployment-rollout
            docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
          helm:
            title: Install applications with Helm
            docs: https://helm.sh/docs/intro/using_helm/
          kustomize:
            title: Adapt manifests with Kustomize
            docs: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
      networking:
        title: Services and Networking
        weight: 20
        objectives:
          policies:
            title: Restrict traffic with NetworkPolicies
            story: network-policy
            docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
          services:
            title: Expose an application, and troubleshoot access to it
            story: service-endpoints
            docs: https://kubernetes.io/docs/concepts/services-networking/service/
          ingress:
            title: Route requests from outside
            story: ingress-routes-to-a-service
            docs: https://kubernetes.io/docs/concepts/services-networking/ingress/
      observability:
        title: Application Observability and Maintenance
        weight: 15
        objectives:
          versions:
            title: Move manifests to newer API versions
            docs: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
          probes:
            title: Configure probes
            story: probes-have-different-tasks
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
          monitoring:
            title: Watch applications with kubectl
            story: status-is-not-the-phase
            docs: https://kubernetes.io/docs/reference/kubectl/quick-reference/
          evidence:
            title: Use container logs
            story: sidecar-logs
            docs: https://kubernetes.io/docs/concepts/cluster-administration/logging/
          debugging:
            title: Find out why an application fails
            story: crash-loop
            docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/
  cks:
    title: Certified Kubernetes Security Specialist
    pass: 67
    domains:
      setup:
        title: Cluster Setup
        weight: 15
        objectives:
          policies:
            title: Restrict access with NetworkPolicies
            story: network-policy
            docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
          benchmark:
            title: Check and fix the settings of components by the CIS benchmark
            docs: https://kubernetes.io/docs/tasks/administer-cluster/securing-a-cluster/
          ingress:
            title: Serve an Ingress over TLS
            story: ingress-routes-to-a-service
            docs: https://kubernetes.io/docs/concepts/services-networking/ingress/
          endpoints:
            title: Keep pods away from the metadata and the ports of nodes
            docs: https://kubernetes.io/docs/tasks/administer-cluster/securing-a-cluster/
          binaries:
            title: Verify Kubernetes binaries before they are installed
            docs: https://kubernetes.io/docs/tasks/administer-cluster/verify-signed-artifacts/
      hardening:
        title: Cluster Hardening
        weight: 15
        objectives:
          access:
            title: Give no more permissions than are needed
            story: access-refused
            docs: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
          accounts:
            title: Limit service accounts and their tokens
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/
          api:
            title: Limit who can reach the API
            docs: https://kubernetes.io/docs/concepts/security/controlling-access/
          upgrade:
            title: Upgrade a cluster to fix known vulnerabilities
            story: drain-with-budget
            docs: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
      system:
        title: System Hardening
        weight: 10
        objectives:
          host:
            title: Remove what a node does not need
            docs: https://kubernetes.io/docs/concepts/security/security-checklist/
          privileges:
            title: Give users of a node few permissions
            docs: https://kubernetes.io/docs/concepts/security/security-checklist/
          network:
            title: Expose little of a node to the network
            docs: https://kubernetes.io/docs/reference/networking/ports-and-protocols/
          kernel:
            title: Confine containers with AppArmor and seccomp
            docs: https://kubernetes.io/docs/tutorials/security/apparmor/
      microservices:
        title: Minimize Microservice Vulnerabilities
        weight: 20
        objectives:
          standards:
            title: Enforce the Pod Security Standards
            story: pod-security-checks-new-pods
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-namespace-labels/
          secrets:
            title: Protect Secrets
            story: secrets-reach-pod-authors
            docs: https://kubernetes.io/docs/concepts/configuration/secret/
          isolation:
            title: Isolate tenants, and run pods in sandboxes
            docs: https://kubernetes.io/docs/concepts/security/multi-tenancy/
            partly: A RuntimeClass can be chosen, but there is no real sandbox.
          encryption:
            title: Encrypt the traffic between pods
            unavailable: It needs Cilium or Istio, and the simulated network has no packets to encrypt.
      supply-chain:
        title: Supply Chain Security
        weight: 20
        objectives:
          images:
            title: Make base images small
            docs: https://kubernetes.io/docs/concepts/security/application-security-checklist/
          sbom:
            title: Know what an image contains and where it comes from
            docs: https://kubernetes-sigs.github.io/bom/
            partly: bom and Trivy write SBOMs with a few simulated packages. Nothing is signed.
          registries:
            title: Admit only images from trusted sources
            story: policy-refuses-pod
            docs: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
          analysis:
            title: Find weaknesses in manifests and images before they run
            docs: https://kubernetes.io/docs/concepts/security/application-security-checklist/
            partly: Trivy scans images, with invented findings. Manifests are reviewed by eye; there is no kubesec.
      runtime:
        title: Monitoring, Logging and Runtime Security
        weight: 20
        objectives:
          behaviour:
            title: Notice harmful behaviour of processes
            docs: https://falco.org/docs/
            partly: Falco sees programs, files and connections, but no other system calls.
          threats:
            title: Detect threats in machines, networks and workloads
            docs: https://falco.org/docs/
            partly: Falco has only a few rules, and nothing inspects the packets of the network.
          investigation:
            title: Trace an attack and who was behind it
            docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
          immutability:
            title: Make containers immutable at runtime
            docs: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
          audit:
            title: Record access in the audit log
            docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/
  kcna:
    title: Kubernetes and Cloud Native Associate
    pass: 75
    domains:
      fundamentals:
        title: Kubernetes Fundamentals
        weight: 44
        objectives:
          components:
            title: Know the basic objects, and which part of a cluster does what
            story: pod-creation
          kubectl: Administer a cluster with kubectl
          scheduling:
            title: Know how a pod gets its node
            story: pod-pending
          pods:
            title: Know how containers start, restart and end
            story: crash-loop
      orchestration:
        title: Container Orchestration
        weight: 28
        objectives:
          networking:
            title: Know how traffic finds a pod
            story: service-endpoints
          security:
            title: Know how clusters and workloads are protected
            story: access-refused
          troubleshooting:
            title: Get from a symptom to its cause
            story: pending-has-many-causes
          storage:
            title: Know where data lives, and for how long
            story: persistent-volumes
      delivery:
        title: Cloud Native Application Delivery
        weight: 16
        objectives:
          releases:
            title: Deploy an application
            story: deployment-rollout
          debugging:
            title: Find out why a release fails
            story: bad-rollout-and-undo
      architecture:
        title: Cloud Native Architecture
        weight: 12
        objectives:
          observability:
            title: Know what logs, events and metrics tell
            story: events-are-not-a-log
          ecosystem:
            title: Know the principles of cloud native systems and the projects around them
            partly: The principles can be seen at work, but no other project runs here.
          community:
            title: Know how the projects are run, and how to take part
            unavailable: It is about people and processes, not about a cluster.
  kcsa:
    title: Kubernetes and Cloud Native Security Associate
    pass: 75
    domains:
      overview:
        title: Overview of Cloud Native Security
        weight: 14
        objectives:
          layers: Know the layers of cloud, cluster, container and code
          infrastructure: Secure the infrastructure below a cluster
          controls: Know the kinds of security controls
          isolation: Know the ways to isolate workloads
          images: Secure images and artifact repositories
          code: Secure workloads and application code
      components:
        title: Kubernetes Cluster Component Security
        weight: 22
        objectives:
          api-server: Secure the API server
          controller-manager: Secure the controller manager
          scheduler: Secure the scheduler
          kubelet: Secure the kubelet
          runtime: Secure the container runtime
          kube-proxy: Secure kube-proxy
          pod: Secure a pod
          etcd: Secure etcd
          networking: Secure the container network
          client: Protect clients and their credentials
          storage: Secure storage
      fundamentals:
        title: Kubernetes Security Fundamentals
        weight: 22
        objectives:
          standards: Know the Pod Security Standards
          admission: Use Pod Security Admission
          authentication: Know how clients are authenticated
          authorization: Know how requests are authorized
          secrets: Protect Secrets
          segmentation: Separate tenants and workloads
          audit: Record access in the audit log
          network-policy: Restrict traffic with NetworkPolicies
      threats:
        title: Kubernetes Threat Model
        weight: 16
        objectives:
          boundaries: Know the trust boundaries, and the data that crosses them
          persistence: Notice and remove lasting unauthorized access
          denial-of-service: Limit denial of service
          malicious-code: Contain malicious code and compromised applications
          network: Defend against an attacker on the network
          sensitive-data: Limit access to sensitive data
          escalation: Prevent privilege escalation
      platform:
        title: Platform Security
        weight: 16
        objectives:
          supply-chain: Secure the supply chain
          registry: Secure an image registry
          observability: Use logs and metrics for security
          mesh: Know what a service mesh protects
          pki: Know the certificates of a cluster
          connectivity: Secure the connections into and out of a cluster
          admission: Enforce policies with admission control
      compliance:
        title: Compliance and Security Frameworks
        weight: 10
        objectives:
          frameworks: Know the compliance frameworks
          threat-modeling: Know the frameworks for threat modeling
          supply-chain: Show that a supply chain is compliant
          automation: Check compliance with tools
