// The checks of a history. The log of a collection is every event that any watcher has seen. Each watch, each answer
// to a write, and the last lists must agree with it.
package main

import (
	"errors"
	"fmt"
	"sort"
	"strings"
)

func judge(h *history, folder string) error {
	for _, check := range []func(*history) error{checkWatches, checkWrites, checkAddresses, checkEnoughWork} {
		if err := check(h); err != nil {
			return err
		}
	}
	say("no watch has a gap, no write is lost, no address is given twice")
	if err := checkLinearizable(h, folder+"/history.html"); err != nil {
		return err
	}
	say("the history is linearizable")
	return nil
}

func (c *collection) log() []event {
	byRevision := map[uint64]event{}
	for _, segment := range c.segments {
		for _, seen := range segment.events {
			byRevision[seen.revision] = seen
		}
	}
	var log []event
	for _, seen := range byRevision {
		log = append(log, seen)
	}
	sort.Slice(log, func(i, j int) bool { return log[i].revision < log[j].revision })
	return log
}

func checkWatches(h *history) error {
	if len(h.problems) > 0 {
		return errors.New(strings.Join(h.problems, "\n"))
	}
	for resource, collection := range h.collections {
		log := collection.log()
		segments := append([]*segment{}, collection.segments...)
		sort.Slice(segments, func(i, j int) bool { return segments[i].after < segments[j].after })
		covered := segments[0].after
		for _, s := range segments {
			if s.after > covered {
				return fmt.Errorf("no watcher could see the %s from revision %d to %d", resource, covered, s.after)
			}
			if s.upTo > covered {
				covered = s.upTo
			}
			first := sort.Search(len(log), func(i int) bool { return log[i].revision > s.after })
			for i, wanted := range log[first:] {
				if wanted.revision <= s.upTo && (i >= len(s.events) || s.events[i] != wanted) {
					return fmt.Errorf("a gap: watcher %d of %s has not seen %+v", s.watcher, resource, wanted)
				}
			}
		}
	}
	return nil
}

func checkWrites(h *history) error {
	for resource, collection := range h.collections {
		log := collection.log()
		written, deleted := map[string]state{}, map[string]bool{}
		for _, seen := range log {
			if seen.isDeletion {
				deleted[seen.value] = true
			} else if _, isKnown := written[seen.value]; isKnown {
				return fmt.Errorf("a write was applied twice: %+v", seen)
			} else {
				written[seen.value] = seen.state
			}
		}
		for _, o := range h.operations {
			if o.resource != resource || o.verb == get || o.outcome == unknown {
				continue
			}
			stored, isStored := written[o.value]
			switch {
			case o.verb == discard:
				// A ConfigMap's deletion names the value that it expects, and that of a Service is answered with it.
				if o.outcome == done && !deleted[o.expected+o.answer.value] {
					return fmt.Errorf("an acknowledged deletion is lost: %+v", o)
				}
			case o.outcome == done && stored != o.answer:
				return fmt.Errorf("an acknowledged write is lost: %+v; the log has %+v", o, stored)
			case o.outcome != done && isStored:
				return fmt.Errorf("a write was refused, but applied at revision %d: %+v", stored.revision, o)
			}
		}
		for _, list := range collection.atEnd {
			if err := compareWithLog(list, log); err != nil {
				return err
			}
		}
	}
	return nil
}

func compareWithLog(list listing, log []event) error {
	wanted := map[string]state{}
	for _, seen := range log {
		if seen.revision > list.revision {
			break
		}
		wanted[seen.name] = seen.state
		if seen.isDeletion {
			delete(wanted, seen.name)
		}
	}
	for _, item := range list.items {
		if item != wanted[item.name] {
			return fmt.Errorf("%s lists %+v in the end, but the log has %+v", list.server, item, wanted[item.name])
		}
	}
	if len(list.items) != len(wanted) {
		return fmt.Errorf("%s lists %d objects in the end, but the log has %d", list.server, len(list.items), len(wanted))
	}
	return nil
}

func checkAddresses(h *history) error {
	owners := map[string]string{}
	for _, seen := range h.collections["services"].log() {
		for _, address := range seen.addresses {
			if owner := owners[address]; owner != "" && owner != seen.name && address != "" {
				return fmt.Errorf("%s is given twice: to %s, and to %+v", address, owner, seen)
			}
			owners[address] = seen.name
			if seen.isDeletion {
				delete(owners, address)
			}
		}
	}
	return nil
}

// A cluster that refuses everything would pass all other checks.
func checkEnoughWork(h *history) error {
	counts := map[string]int{}
	for _, o := range h.operations {
		if o.outcome == done {
			counts[string(o.verb)+" "+o.resource]++
		}
	}
	for _, kind := range []string{"get configmaps", "create configmaps", "patch configmaps", "update configmaps",
		"delete configmaps", "create services", "delete services"} {
		if counts[kind] <= *seconds/10 {
			return fmt.Errorf("too little has succeeded: %v", counts)
		}
	}
	return nil
}

// findPlantedMistakes spoils a good history in three ways, one after the other. Each check must notice its own.
func findPlantedMistakes(h *history) error {
	maps, services := h.collections["configmaps"], h.collections["services"]
	for _, s := range maps.segments {
		if len(s.events) > 2 {
			s.events = append(s.events[:1], s.events[2:]...)
			break
		}
	}
	if checkWatches(h) == nil {
		return errors.New("the planted gap was not found")
	}
	h.add(operation{resource: "configmaps", verb: patch, value: "lost", outcome: done, answer: state{value: "lost"}})
	if checkWrites(h) == nil {
		return errors.New("the planted loss was not found")
	}
	for _, s := range services.segments {
		for i := range s.events {
			s.events[i].addresses[0] = "10.96.0.2"
		}
	}
	if checkAddresses(h) == nil {
		return errors.New("the planted double address was not found")
	}
	say("found what was planted: a gap, a lost write, an address given twice")
	return nil
}
