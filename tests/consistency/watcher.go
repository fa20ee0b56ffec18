// A watcher resumes at any API server, as an informer does, and lists again only after several answers of 410.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"
)

type watchEnd int

const (
	interrupted watchEnd = iota
	expired
	finished
)

func (c *client) beginSegment(resource string, after uint64) *segment {
	c.history.Lock()
	defer c.history.Unlock()
	collection := c.history.collections[resource]
	collection.segments = append(collection.segments, &segment{watcher: c.number, after: after, upTo: after})
	return collection.segments[len(collection.segments)-1]
}

func (c *client) complain(format string, values ...any) {
	c.history.Lock()
	defer c.history.Unlock()
	c.history.problems = append(c.history.problems, fmt.Sprintf(format, values...))
}

func (c *client) watch(ctx context.Context, resource string, after uint64) {
	const patienceWithExpiry = 6
	current := c.beginSegment(resource, after)
	for expiries := 0; ctx.Err() == nil; pause(ctx, 50*time.Millisecond) {
		before := current.upTo
		end := c.watchOnce(ctx, c.anyServer(), resource, current)
		if end == finished {
			return
		}
		if current.upTo > before {
			expiries = 0
		}
		if end == expired {
			expiries++
		}
		if expiries < patienceWithExpiry {
			continue
		}
		list, err := c.list(c.anyServer(), resource)
		if err != nil {
			continue
		}
		for _, item := range list.items {
			if item.name == lastName {
				return
			}
		}
		current, expiries = c.beginSegment(resource, list.revision), 0
	}
	c.complain("watcher %d of %s has not got beyond revision %d", c.number, resource, current.upTo)
}

func (c *client) watchOnce(ctx context.Context, server *machine, resource string, s *segment) watchEnd {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(2000+c.random.Intn(4000))*time.Millisecond)
	defer cancel()
	url := fmt.Sprintf("%s%s?watch=1&allowWatchBookmarks=1&resourceVersion=%d", serverURL(server), c.path(resource), s.upTo)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		panic(err)
	}
	response, err := c.transport.RoundTrip(request)
	if err != nil {
		return interrupted
	}
	defer response.Body.Close()
	if response.StatusCode == http.StatusGone {
		return expired
	}
	for decoder := json.NewDecoder(response.Body); response.StatusCode == http.StatusOK; {
		var line struct {
			Type   string
			Object object
		}
		if decoder.Decode(&line) != nil {
			break
		}
		if line.Type == "ERROR" {
			if line.Object.Code == http.StatusGone {
				return expired
			}
			break
		}
		seen := event{line.Object.state(), line.Type == "DELETED"}
		if seen.revision < s.upTo || (seen.revision == s.upTo && line.Type != "BOOKMARK") {
			c.complain("%s has sent watcher %d revision %d after %d", server.name, c.number, seen.revision, s.upTo)
			return finished
		}
		s.upTo = seen.revision
		if line.Type == "BOOKMARK" {
			continue
		}
		s.events = append(s.events, seen)
		c.noteSeen(resource, seen.revision)
		if seen.name == lastName {
			return finished
		}
	}
	return interrupted
}

func (c *client) noteSeen(resource string, revision uint64) {
	c.history.Lock()
	defer c.history.Unlock()
	if firstSeen := c.history.collections[resource].firstSeen; firstSeen[revision] == 0 {
		firstSeen[revision] = now()
	}
}
