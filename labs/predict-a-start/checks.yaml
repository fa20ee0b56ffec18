checks:
- name: What "created" means
  say: You have not predicted the state of the pod right after its creation.
  question:
    ask: kubectl prints "pod/{{pod}} created". What is certain at that moment?
    right: The pod is stored.
    wrong:
    - The pod has a node.
    - The images are pulled.
    - The containers run.
- name: Who chooses the node
  say: You have not predicted who chooses the node.
  question:
    ask: Who chooses the node for the pod?
    right: The scheduler
    wrong:
    - The API server
    - The controller manager
    - The fastest kubelet
- name: How the node finds out
  say: You have not predicted how the node learns of the pod.
  question:
    ask: How does the kubelet of that node learn of the pod?
    right: It watches the API server.
    wrong:
    - The controller manager calls it.
    - It reads from etcd.
    - It gets a copy from kubectl.
- name: The phase during the preparation
  say: You have not predicted the state of the pod while prepare runs.
  question:
    ask: What is true while the container prepare runs?
    right: The phase is Pending, and web waits.
    wrong:
    - The phase is Running, and web waits.
    - The phase is Running, and web runs too.
    - The phase is Pending, and web runs too.
