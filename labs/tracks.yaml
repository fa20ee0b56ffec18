# The exams, with the weights of their domains in percent, and the percentage that passes. Domains and weights follow the
# curricula of the CNCF; the objectives are in our own words.
exams:
  cka:
    title: Certified Kubernetes Administrator
    pass: 66
    domains:
      troubleshooting:
        title: Troubleshooting
        weight: 30
        objectives:
          services: Find out why traffic does not arrive
          pods: Find out why pods do not run
          nodes: Bring a failed node back
          components: Find the part of the control plane that has failed
          evidence: Read logs, events and resource usage
      architecture:
        title: Cluster Architecture, Installation and Configuration
        weight: 25
        objectives:
          maintenance: Take nodes out of service and upgrade them
          api: Query the API, and follow objects from creation to deletion
          access: Give permissions with roles
          installation: Set up a cluster that survives the loss of a machine
          extensions: Add plugins, custom resources and operators
      networking:
        title: Services and Networking
        weight: 20
        objectives:
          services: Put a Service in front of pods, and read its endpoints
          policies: Decide which pods may talk to each other
          ingress: Route requests from outside with Ingress and Gateway
          dns: Find Services by name
      workloads:
        title: Workloads and Scheduling
        weight: 15
        objectives:
          rollouts: Roll a new version out, and back
          configuration: Give settings and passwords to an application
          scheduling: Control whether and where pods run
          healing: Build workloads that recover by themselves
          autoscaling: Let the number of pods follow the load
      storage:
        title: Storage
        weight: 10
        objectives:
          volumes: Choose a volume and mount it
          claims: Keep data in persistent volumes
          classes: Have volumes created on demand
  ckad:
    title: Certified Kubernetes Application Developer
    pass: 66
    domains:
      environment:
        title: Application Environment, Configuration and Security
        weight: 25
        objectives:
          resources: Work with requests, limits and quotas
          configuration: Give settings and passwords to an application
          security: Run containers with few privileges
          access: Give an application an identity and permissions
          extensions: Use custom resources and operators
      design:
        title: Application Design and Build
        weight: 20
        objectives:
          containers: Combine containers in a pod
          volumes: Choose a volume and mount it
          workloads: Pick the kind of workload that fits the work
          images: Build and change images
      deployment:
        title: Application Deployment
        weight: 20
        objectives:
          rollouts: Roll a new version out, and back
          strategies: Run two versions side by side
          packages: Install applications with Helm and Kustomize
      networking:
        title: Services and Networking
        weight: 20
        objectives:
          services: Make an application reachable, and repair the way to it
          policies: Decide which pods may talk to each other
          ingress: Route requests from outside
      observability:
        title: Application Observability and Maintenance
        weight: 15
        objectives:
          probes: Tell Kubernetes when a container is healthy
          debugging: Find out why an application fails
          evidence: Get facts from objects, logs and events
          versions: Move manifests to newer API versions
  kcna:
    title: Kubernetes and Cloud Native Associate
    pass: 75
    domains:
      fundamentals:
        title: Kubernetes Fundamentals
        weight: 44
        objectives:
          components: Know which part of a cluster does what
          pods: Know how pods and containers start, restart and end
          scheduling: Know how a pod gets its node
          kubectl: Read and create objects with kubectl
      orchestration:
        title: Container Orchestration
        weight: 28
        objectives:
          networking: Know how traffic finds a pod
          troubleshooting: Get from a symptom to its cause
          storage: Know where data lives, and for how long
          security: Know how clusters and workloads are protected
      delivery:
        title: Cloud Native Application Delivery
        weight: 16
        objectives:
          releases: Bring an application into a cluster
          debugging: Find out why a release fails
      architecture:
        title: Cloud Native Architecture
        weight: 12
        objectives:
          resilience: Know how a system recovers from failures
          observability: Know what logs, events and metrics tell
          ecosystem: Know the projects around Kubernetes and how they are run
