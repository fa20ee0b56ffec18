checks:
- name: The task is gone
  say: /root/task exists.
  onNode: {node: node-1, run: test ! -e /root/task}
- name: It is done
  say: /root/done does not exist.
  onNode: {node: node-1, run: test -e /root/done}
