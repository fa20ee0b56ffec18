checks:
- name: The first crash
  say: You have not predicted what follows the first crash.
  question:
    ask: What follows the first crash?
    right: The kubelet starts a new container in the same pod.
    wrong:
    - A controller creates a new pod with another name.
    - The scheduler moves the pod to another node.
    - Nothing, because the pod has no Deployment.
- name: Further crashes
  say: You have not predicted how Kubernetes treats repeated crashes.
  question:
    ask: How does Kubernetes treat a container that crashes again and again?
    right: It tries again, with growing pauses.
    wrong:
    - It tries again every ten seconds.
    - It gives up after three attempts.
    - It goes back to an older image.
- name: The phase
  say: You have not predicted the phase of the pod.
  question:
    ask: What is the pod's status.phase two minutes later?
    right: Running
    wrong:
    - Failed
    - Pending
    - CrashLoopBackOff
