checks:
- {name: It exists, say: There is no ConfigMap done., object: configmap/done}
- name: The ConfigMap paint was always there
  say: The ConfigMap paint was gone.
  history: {always: {object: configmap/paint}}
  brokenBy: kubectl delete configmap paint && kubectl create configmap paint
