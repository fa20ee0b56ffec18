// The part "sizes": the workload of cluster.go on kubeloop alone, in both kinds of time.
package main

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"
)

func measureInRealTime(t *trial, s side, of size) ([]sample, error) {
	samples, err := measureCluster(t, s, of)
	for i := range samples {
		samples[i].Workload, samples[i].Size = "real time", &of
	}
	return samples, err
}

// scenario waits for one Deployment after the other, so that a change makes it look at one object, not at all.
func scenario(of size) string {
	var text strings.Builder
	fmt.Fprintf(&text, "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: size}\nspec:\n"+
		"  restless: true\n  cluster: {nodes: %d}\n  steps:\n", of.Nodes)
	for _, one := range deploymentsFor(of) {
		fmt.Fprintf(&text, "  - apply: {inline: %s}\n", one.manifest())
	}
	for _, one := range deploymentsFor(of) {
		fmt.Fprintf(&text, "  - wait: {object: deployment/%s, matches: {status: {readyReplicas: %d}}, within: 1h}\n",
			one.name, one.replicas)
	}
	fmt.Fprintf(&text, "  - assert: {objects: pods, condition: Ready, count: %d}\n", of.Pods)
	return text.String()
}

// measureInVirtualTime measures the whole process of `kubeloop run`, with the start of the nodes.
func measureInVirtualTime(t *trial, k kubeloop, of size, tellsStory bool) ([]sample, error) {
	if err := os.WriteFile(t.path("size.yaml"), []byte(scenario(of)), 0o600); err != nil {
		return nil, err
	}
	arguments := []string{"run", "size.yaml", "--time=virtual"}
	if !tellsStory {
		arguments = append(arguments, "--report=junit=size.xml") // the one report that needs no story
	}
	began := time.Now()
	run, err := t.spawn("kubeloop run", syscall.SIGKILL, k.program(), arguments...)
	if err != nil {
		return nil, err
	}
	result := newSample("virtual time")
	err = t.wait(run, func() { // the peak in its rusage would be at least that of this process
		if used, err := peakOf(run.pid); err == nil {
			result.Figures[peak] = used
			t.checkMemory(used)
		}
	})
	if err != nil {
		return nil, err
	}
	result.Size = &of
	result.Figures[elapsed] = time.Since(began).Seconds()
	result.Figures[cpu] = (run.state.UserTime() + run.state.SystemTime()).Seconds() / float64(of.Pods)
	return []sample{result}, nil
}
