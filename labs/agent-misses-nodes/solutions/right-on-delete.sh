# Leaves the one working agent running: OnDelete starts the missing pods without replacing it.
kubectl -n {{ns}} patch ds {{app}} --type merge -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null},"template":{"spec":{"nodeSelector":null,"tolerations":[{"operator":"Exists"}]}}}}'
sleep 30
kubectl -n {{ns}} get pods -o wide
kubectl -n {{ns}} wait pod -l app={{app}} --for condition=Ready --timeout 1m
test "$(kubectl -n {{ns}} get ds {{app}} -o jsonpath='{.status.numberReady}')" = 3
