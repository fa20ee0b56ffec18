// What the clients have seen, and the run that records it.
package main

import (
	"context"
	"fmt"
	"math/rand"
	"net/http"
	"sync"
	"time"
)

const (
	clientCount = 32
	keyCount    = 12
	lastName    = "last" // the object whose creation tells the watchers to stop
)

type verb string

const (
	get     verb = "get"
	create  verb = "create"
	patch   verb = "patch"
	update  verb = "update" // with a resourceVersion
	discard verb = "delete" // of a ConfigMap: with a resourceVersion
)

type outcome string

const (
	done     outcome = "done"
	notFound outcome = "not found"
	conflict outcome = "conflict"
	refused  outcome = "refused" // and certainly not applied
	unknown  outcome = "unknown"
)

// A state is an object at one revision. Each write of a ConfigMap has a value of its own; "" means absent.
type state struct {
	name      string
	revision  uint64
	value     string
	addresses [2]string // of a Service: its cluster IP and its node port
}

type operation struct {
	client         int
	server         string
	resource       string
	verb           verb
	name           string
	value          string // that is written
	expected       string // the value at the resourceVersion that is sent
	outcome        outcome
	answer         state
	sent, answered int64
}

type event struct {
	state
	isDeletion bool
}

// A segment is what one watcher has seen without listing again, over any number of connections.
type segment struct {
	watcher     int
	after, upTo uint64
	events      []event
}

type listing struct {
	server   string
	revision uint64
	items    []state
}

// A collection is what is known of the ConfigMaps, or of the Services.
type collection struct {
	segments  []*segment
	firstSeen map[uint64]int64 // by any watcher, for each revision
	atEnd     []listing
}

type history struct {
	sync.Mutex
	operations  []operation
	collections map[string]*collection
	problems    []string // that a watcher has noticed at once
}

var resources = []string{"configmaps", "services"}

func (h *history) add(operations ...operation) {
	h.Lock()
	defer h.Unlock()
	h.operations = append(h.operations, operations...)
}

func (h *history) summary() string {
	outcomes := map[outcome]int{}
	for _, operation := range h.operations {
		outcomes[operation.outcome]++
	}
	events, segments := 0, 0
	for _, collection := range h.collections {
		segments += len(collection.segments)
		for _, segment := range collection.segments {
			events += len(segment.events)
		}
	}
	return fmt.Sprintf("%d operations %v; %d events in %d watches", len(h.operations), outcomes, events, segments)
}

// record lets the clients work in a new namespace while `faults` runs, and then lets the watchers catch up.
func record(c *cluster, namespace string, length time.Duration, transport http.RoundTripper,
	faults func(context.Context) error) (*history, error) {
	h := &history{collections: map[string]*collection{}}
	newClient := func(number int) *client {
		return &client{number: number, namespace: namespace, servers: c.servers, transport: transport, history: h,
			random: rand.New(rand.NewSource(*seed*1000 + int64(number))), known: map[string]state{}}
	}
	director := newClient(clientCount)
	if err := director.insist("/api/v1/namespaces", fmt.Sprintf(`{"metadata":{"name":%q}}`, namespace)); err != nil {
		return nil, err
	}
	watching, stopWatching := context.WithCancel(context.Background())
	defer stopWatching()
	var clients, watchers sync.WaitGroup
	for _, resource := range resources {
		h.collections[resource] = &collection{firstSeen: map[uint64]int64{}}
	}
	for _, resource := range resources {
		first, err := director.list(c.witness, resource)
		if err != nil {
			return nil, err
		}
		for number := 0; number <= clientCount; number++ {
			if resource == "services" && number%4 != 0 {
				continue
			}
			watcher := newClient(number)
			if number == clientCount {
				watcher.servers = []*machine{c.witness}
			}
			watchers.Add(1)
			go func(watcher *client, resource string) {
				defer watchers.Done()
				watcher.watch(watching, resource, first.revision)
			}(watcher, resource)
		}
	}
	working, stopWorking := context.WithTimeout(context.Background(), length)
	defer stopWorking()
	for number := 0; number < clientCount; number++ {
		clients.Add(1)
		go func(worker *client) {
			defer clients.Done()
			worker.work(working)
		}(newClient(number))
	}
	if err := faults(working); err != nil {
		return nil, err
	}
	clients.Wait()
	if err := c.waitUntilReady(); err != nil {
		return nil, err
	}
	if err := director.finish(); err != nil {
		return nil, err
	}
	defer time.AfterFunc(time.Minute, stopWatching).Stop()
	watchers.Wait()
	return h, nil
}

// finish lists everything at every server, and creates the last objects.
func (c *client) finish() error {
	for _, resource := range resources {
		for _, server := range c.servers {
			var last listing
			err := patiently(func() (err error) {
				last, err = c.list(server, resource)
				return err
			})
			if err != nil {
				return err
			}
			collection := c.history.collections[resource]
			collection.atEnd = append(collection.atEnd, last)
		}
	}
	name := fmt.Sprintf(`"metadata":{"name":%q}`, lastName)
	if err := c.insist(c.path("configmaps"), "{"+name+"}"); err != nil {
		return err
	}
	return c.insist(c.path("services"), "{"+name+`,"spec":{"clusterIP":"None"}}`)
}
