# Bind each waiting pod to the schedulable node of the pool that has the fewest pods.
kubeloop ssh controlplane -- 'cat >> /root/scheduler.sh' <<'END'
names() { kubectl -n {{ns}} get "$@" -o jsonpath='{.items[*].metadata.name}'; }
scores() {
  for node in $(names nodes -l pool=batch --field-selector spec.unschedulable=false); do
    echo "$(names pods --field-selector "spec.nodeName=$node" | wc -w) $node"
  done
}
for pod in $(names pods --field-selector spec.schedulerName={{scheduler}},spec.nodeName=); do
  best=$(scores | sort -n | awk 'NR == 1 {print $2}')
  [ -n "$best" ] && bind_pod "$pod" "$best"
done
END
kubeloop lab check --watch
