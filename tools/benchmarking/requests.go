// The part "requests": the load on an API server alone.
package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"time"
)

const (
	manyClients   = 16
	watchers      = 300
	watchedEvents = 200
	writePause    = 25 * time.Millisecond
	benchSpace    = "/api/v1/namespaces/bench"
)

var configMap = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"generateName":"w-"},"data":{"a":"` +
	strings.Repeat("y", 500) + `"}}`

func paddedPod(naming string) string {
	return `{"apiVersion":"v1","kind":"Pod","metadata":{` + naming + `,"labels":{"app":"bench"},` +
		`"annotations":{"pad":"` + strings.Repeat("x", 1500) + `"}},"spec":{"nodeSelector":{"no":"where"},` +
		`"containers":[{"name":"a","image":"nginx","resources":{"requests":{"cpu":"10m"}}}]}}`
}

// A load is the same request many times.
type load struct {
	workload       string
	client         *client
	count, clients int
	path, body     string
}

func measureRequests(t *trial, s side, creates int) ([]sample, error) {
	c, err := s.start(t, 0)
	if err != nil {
		return nil, err
	}
	const pods = benchSpace + "/pods"
	for _, first := range [][2]string{
		{"/api/v1/namespaces", `{"metadata":{"name":"bench"}}`},
		{"/api/v1/namespaces", `{"metadata":{"name":"bench-paced"}}`},
		{benchSpace + "/serviceaccounts", `{"metadata":{"name":"default"}}`},
		{pods, paddedPod(`"name":"one"`)},
	} {
		if err := c.send(t.ctx, first[0], first[1]); err != nil {
			return nil, err
		}
	}
	if err := t.settle(); err != nil {
		return nil, err
	}
	var samples []sample
	for _, one := range []watchLoad{
		{fmt.Sprintf("event to one of %d watchers", watchers), benchSpace, 0},
		{fmt.Sprintf("the same at %d writes per second", time.Second/writePause), benchSpace + "-paced", writePause},
	} {
		events, err := one.measure(t, c)
		if err != nil {
			return nil, err
		}
		samples = append(samples, events)
	}
	pod, created := paddedPod(`"generateName":"p-"`), creates/4+creates
	list := "list of " + commas(created) + " pods"
	for _, one := range []load{
		{"create, 1 client", c, creates / 4, 1, pods, pod},
		{"create, 16 clients", c, creates, manyClients, pods, pod},
		{"get, 16 clients", c, creates * 2, manyClients, pods + "/one", ""},
		{list, c, 10, 1, pods, ""},
		{list + ", gzip not accepted", c.withoutGzip(), 10, 1, pods, ""},
		{"list that selects none of them, 4 clients", c, 200, 4,
			"/api/v1/pods?fieldSelector=spec.nodeName%3Dnowhere", ""},
	} {
		result, err := t.measure(one.workload, one.count, func() ([]float64, error) { return one.run(t.ctx) })
		if err != nil {
			return nil, err
		}
		samples = append(samples, result)
	}
	used, err := t.read(pssOf)
	if err != nil {
		return nil, err
	}
	memory := newSample("all requests")
	memory.setSum(pss, used)
	stored, err := c.get(t.ctx, pods)
	if err == nil && len(stored.Items) != created+1 {
		err = fmt.Errorf("the list has %d pods, but %d were created", len(stored.Items), created+1)
	}
	return append(samples, memory), err
}

// together calls each of the jobs in a goroutine. The first error cancels the others.
func together(ctx context.Context, jobs ...func(context.Context) error) (first error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	outcomes := make(chan error)
	for _, job := range jobs {
		job := job
		go func() { outcomes <- job(ctx) }()
	}
	for range jobs {
		if err := <-outcomes; err != nil && first == nil {
			first = err
			cancel()
		}
	}
	return first
}

func (l load) run(ctx context.Context) ([]float64, error) {
	latencies := make([]float64, l.count)
	var taken atomic.Int64
	jobs := make([]func(context.Context) error, l.clients)
	for i := range jobs {
		jobs[i] = func(ctx context.Context) error {
			for next := taken.Add(1); next <= int64(l.count); next = taken.Add(1) {
				began := time.Now()
				if err := l.client.send(ctx, l.path, l.body); err != nil {
					return err
				}
				latencies[next-1] = time.Since(began).Seconds()
			}
			return nil
		}
	}
	return latencies, together(ctx, jobs...)
}

// A watchLoad creates ConfigMaps one after the other, so each watcher gets them in that order.
type watchLoad struct {
	workload, space string
	pause           time.Duration // at least, between the starts of two creates
}

// The latency of an event counts from the start of its request.
func (l watchLoad) measure(t *trial, c *client) (sample, error) {
	watching, stop := context.WithCancel(t.ctx)
	defer stop() // closes the watches
	sent, arrived := make([]time.Time, watchedEvents), make([]time.Time, watchers*watchedEvents)
	jobs := []func(context.Context) error{func(ctx context.Context) error {
		for i := range sent {
			if i > 0 {
				time.Sleep(time.Until(sent[i-1].Add(l.pause)))
			}
			sent[i] = time.Now()
			if err := c.send(ctx, l.space+"/configmaps", configMap); err != nil {
				t.fail(err) // the watchers would wait in vain
				return err
			}
		}
		time.AfterFunc(time.Minute, stop)
		return nil
	}}
	for i := 0; i < watchers; i++ {
		stream, err := c.open(watching, l.space+"/configmaps?watch=1&resourceVersion=0", "")
		if err != nil {
			return sample{}, err
		}
		its := arrived[i*watchedEvents:][:watchedEvents]
		jobs = append(jobs, func(context.Context) error { return noteArrivals(stream, its) })
	}
	if err := t.settle(); err != nil {
		return sample{}, err
	}
	return t.measure(l.workload, len(arrived), func() ([]float64, error) {
		if err := together(watching, jobs...); err != nil {
			return nil, err
		}
		latencies := make([]float64, len(arrived))
		for i, at := range arrived {
			latencies[i] = at.Sub(sent[i%watchedEvents]).Seconds()
		}
		return latencies, nil
	})
}

func noteArrivals(stream io.Reader, times []time.Time) error {
	lines := bufio.NewReaderSize(stream, 1<<16)
	for i := range times {
		line, err := lines.ReadSlice('\n')
		if err != nil {
			return fmt.Errorf("a watcher got only %d of %d events: %w", i, len(times), err)
		}
		if !bytes.HasPrefix(line, []byte(`{"type":"ADDED"`)) {
			return fmt.Errorf("a watcher got an unexpected event: %.300s", line)
		}
		times[i] = time.Now()
	}
	return nil
}
