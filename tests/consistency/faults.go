// The faults. One series strikes the API servers and another one etcd, at the same time.
package main

import (
	"context"
	"math/rand"
	"strings"
	"syscall"
	"time"
)

type fault struct {
	words   string
	victims int
	strike  func(victim *machine, isOver bool) error
}

func kill(victim *machine, isOver bool) error {
	if isOver {
		return victim.start()
	}
	return victim.kill()
}

func freeze(victim *machine, isOver bool) error {
	if isOver {
		return victim.signal(syscall.SIGCONT)
	}
	return victim.signal(syscall.SIGSTOP)
}

// Each series has its own metric, because both may cut the same pair.
func cutOffFrom(others []*machine, metric int) func(*machine, bool) error {
	return func(victim *machine, isOver bool) error {
		if isOver {
			return victim.route("delete", others, metric)
		}
		return victim.route("add", others, metric)
	}
}

func pause(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
}

// runSeries goes through all of the faults again and again, in random order. It leaves everything healed.
func runSeries(ctx context.Context, random *rand.Rand, faults []fault, candidates func() []*machine) error {
	for {
		for _, index := range random.Perm(len(faults)) {
			pause(ctx, time.Duration(2000+random.Intn(2000))*time.Millisecond)
			if ctx.Err() != nil {
				return nil
			}
			chosen := faults[index]
			victims := candidates()[:chosen.victims]
			length := time.Duration(2000+random.Intn(4000)) * time.Millisecond
			var names []string
			for _, victim := range victims {
				names = append(names, victim.name)
				if err := chosen.strike(victim, false); err != nil {
					return err
				}
			}
			say("%s: %s for %.1f s", strings.Join(names, ", "), chosen.words, length.Seconds())
			pause(ctx, length)
			for _, victim := range victims {
				if err := chosen.strike(victim, true); err != nil {
					return err
				}
			}
		}
	}
}

func injectFaults(ctx context.Context, c *cluster) error {
	everybody := append(c.machines(), clientsMachine)
	serverFaults := []fault{
		{"killed", 1, kill},
		{"killed", 2, kill},
		{"frozen", 1, freeze},
		{"cut off from etcd", 1, cutOffFrom(c.members, 1)},
		{"cut off from everybody", 1, cutOffFrom(everybody, 1)},
	}
	memberFaults := []fault{
		{"killed", 1, kill},
		{"killed", 2, kill},
		{"killed", 3, kill},
		{"frozen", 1, freeze},
		{"cut off from the other members", 1, cutOffFrom(c.members, 2)},
		{"cut off from the API servers", 1, cutOffFrom(c.servers, 2)},
		{"cut off from everybody", 1, cutOffFrom(everybody, 2)},
	}
	forServers, forMembers := rand.New(rand.NewSource(*seed)), rand.New(rand.NewSource(-*seed))
	shuffled := func(random *rand.Rand, machines []*machine) []*machine {
		machines = append([]*machine{}, machines...)
		random.Shuffle(len(machines), func(i, j int) { machines[i], machines[j] = machines[j], machines[i] })
		return machines
	}
	ends := make(chan error)
	go func() {
		ends <- runSeries(ctx, forServers, serverFaults, func() []*machine { return shuffled(forServers, c.servers) })
	}()
	go func() {
		ends <- runSeries(ctx, forMembers, memberFaults, func() []*machine {
			if forMembers.Intn(2) == 0 {
				return c.leaderFirst()
			}
			return shuffled(forMembers, c.members)
		})
	}()
	first, second := <-ends, <-ends
	if first != nil {
		return first
	}
	return second
}
