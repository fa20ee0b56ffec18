# Removes the unit, makes the Service anew, and drops the list of the container's ports.
kubeloop ssh node-1 -- 'systemctl stop vendor-support; cd /etc/systemd/system
  rm vendor-support.service multi-user.target.wants/vendor-support.service; systemctl daemon-reload'
kubectl -n {{ns}} delete service admin
kubectl -n {{ns}} expose deployment admin --port=80
kubectl -n {{ns}} patch deployment cache -p 'spec: {template: {spec: {containers: [{name: redis, ports: null}]}}}'
