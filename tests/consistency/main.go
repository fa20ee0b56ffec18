// The program that tests/consistency/run starts in a network namespace of its own. It records what clients see of a
// cluster under faults, and judges that. Then it shows that its checks can fail.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"time"
)

var (
	apiserverProgram = flag.String("apiserver", "", "the program of the API server")
	etcdProgram      = flag.String("etcd", "etcd", "the program of etcd")
	seconds          = flag.Int("seconds", 600, "for how long there are faults")
	seed             = flag.Int64("seed", 0, "of the faults and the requests; 0: a random one")
	rate             = flag.Int("rate", 4, "requests that each client sends in a second, at most")
)

var began = time.Now()

// now is the time of the history: monotonic nanoseconds.
func now() int64 { return int64(time.Since(began)) }

func say(format string, values ...any) {
	fmt.Printf("%6.1f s  %s\n", time.Since(began).Seconds(), fmt.Sprintf(format, values...))
}

func main() {
	flag.Parse()
	if *seed == 0 {
		*seed = time.Now().UnixNano()%1_000_000 + 1
	}
	if interfaces, _ := net.InterfaceAddrs(); len(interfaces) > 0 {
		fmt.Fprintln(os.Stderr, "this changes the network: start it with tests/consistency/run")
		os.Exit(2)
	}
	folder, err := os.MkdirTemp("", "kubeloop-consistency-")
	if err == nil {
		err = run(folder)
	}
	if err != nil {
		fmt.Printf("FAILED with -seed %d: %v\nThe logs are in %s\n", *seed, err, folder)
		os.Exit(1)
	}
	os.RemoveAll(folder)
	say("passed")
}

func run(folder string) error {
	say("seed %d", *seed)
	cluster, err := startCluster(folder)
	defer cluster.stop()
	if err != nil {
		return err
	}
	faults := func(ctx context.Context) error { return injectFaults(ctx, cluster) }
	history, err := record(cluster, "faults", time.Duration(*seconds)*time.Second, cluster.transport, faults)
	if err != nil {
		return err
	}
	say("%s", history.summary())
	if err := judge(history, folder); err != nil {
		return err
	}
	if err := findPlantedMistakes(history); err != nil {
		return err
	}

	calm := func(context.Context) error { return nil }
	history, err = record(cluster, "planted", 3*time.Second, &lyingCache{behind: cluster.transport}, calm)
	if err != nil {
		return err
	}
	if !errors.Is(checkLinearizable(history, ""), errNotLinearizable) {
		return errors.New("the planted stale reads were not found")
	}
	say("found what was planted: stale reads")
	return nil
}
