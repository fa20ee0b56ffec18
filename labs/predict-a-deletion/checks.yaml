checks:
- name: The Service
  say: You have not predicted when the Service gives up the pod.
  question:
    ask: When does the Service stop counting the pod as a ready endpoint?
    right: As soon as the deletion begins
    wrong:
    - When the program has ended
    - When the pod has left the API
    - After three failed requests
- name: The program
  say: You have not predicted how the program ends.
  question:
    ask: What happens to the program?
    right: It is killed after {{grace}} seconds.
    wrong:
    - It is killed at once.
    - It is killed after five minutes.
    - It runs until it ends by itself.
- name: Afterwards
  say: You have not predicted what is there in the end.
  question:
    ask: What does kubectl get pods show ten minutes later?
    right: No pod at all
    wrong:
    - The same pod, with one restart
    - A new pod with another name
    - The same pod, as Terminating
