// kube-scheduler with plugins for the queue order, a queueing hint, Permit and the choice of victims. $MUTANT changes
// one of them. tests/scheduling/mutants_test.py checks that `sched diff` notices that.
package main

import (
	"context"
	"os"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/component-base/cli"
	"k8s.io/klog/v2"
	"k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/cmd/kube-scheduler/app"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/defaultpreemption"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
)

var mutant = os.Getenv("MUTANT")

type rules struct{}

func (rules) Name() string { return "Rules" }

func (rules) Less(a, b framework.QueuedPodInfo) bool {
	return (a.GetPodInfo().GetPod().Name < b.GetPodInfo().GetPod().Name) != (mutant == "order")
}

// PreFilter holds app-3 back while the cluster has many pods. No other plugin refuses it, so only our hint wakes it.
func (rules) PreFilter(_ context.Context, _ framework.CycleState, pod *v1.Pod, nodes []framework.NodeInfo) (*framework.PreFilterResult, *framework.Status) {
	pods := 0
	for _, node := range nodes {
		pods += len(node.GetPods())
	}
	if pod.Labels["app"] == "app-3" && pods >= 7*len(nodes) {
		return nil, framework.NewStatus(framework.UnschedulableAndUnresolvable, "too crowded")
	}
	return nil, nil
}

func (rules) PreFilterExtensions() framework.PreFilterExtensions { return nil }

func (rules) EventsToRegister(context.Context) ([]framework.ClusterEventWithHint, error) {
	hint := func(klog.Logger, *v1.Pod, any, any) (framework.QueueingHint, error) {
		if mutant == "hint" {
			return framework.QueueSkip, nil
		}
		return framework.Queue, nil
	}
	event := framework.ClusterEvent{Resource: framework.Pod, ActionType: framework.Delete}
	return []framework.ClusterEventWithHint{{Event: event, QueueingHintFn: hint}}, nil
}

func (rules) Permit(_ context.Context, _ framework.CycleState, pod *v1.Pod, _ string) (*framework.Status, time.Duration) {
	if mutant == "permit" && pod.Name == "pod-000" {
		return framework.NewStatus(framework.Wait), time.Hour
	}
	return nil, 0
}

func newRules(context.Context, runtime.Object, framework.Handle) (framework.Plugin, error) {
	return rules{}, nil
}

func newVictims(ctx context.Context, _ runtime.Object, handle framework.Handle) (framework.Plugin, error) {
	args := &config.DefaultPreemptionArgs{MinCandidateNodesAbsolute: 100}
	plugin, err := defaultpreemption.New(ctx, args, handle, feature.Features{})
	if err == nil && mutant == "victim" {
		usual := plugin.MoreImportantPod
		plugin.MoreImportantPod = func(a, b *v1.Pod) bool { return usual(a, b) != (*a.Spec.Priority == *b.Spec.Priority) }
	}
	return plugin, err
}

func main() {
	os.Exit(cli.Run(app.NewSchedulerCommand(app.WithPlugin("Rules", newRules), app.WithPlugin("Victims", newVictims))))
}
