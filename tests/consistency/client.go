// A client sends each request to a random API server, and records it with its outcome.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"
)

const requestLimit = 2 * time.Second

type client struct {
	number    int
	namespace string
	servers   []*machine
	transport http.RoundTripper
	random    *rand.Rand
	history   *history
	known     map[string]state // the last that it has seen of each ConfigMap
	writes    int
}

type object struct {
	Metadata struct {
		Name            string
		ResourceVersion uint64 `json:",string"`
		Annotations     struct{ Value string }
	}
	Spec struct {
		ClusterIP string
		Ports     []struct{ NodePort int }
	}
	Items []object // of a list
	Code  int      // of a Status
}

func (o object) state() state {
	s := state{name: o.Metadata.Name, revision: o.Metadata.ResourceVersion, value: o.Metadata.Annotations.Value}
	if len(o.Spec.Ports) > 0 {
		s.addresses = [2]string{o.Spec.ClusterIP, fmt.Sprint("port ", o.Spec.Ports[0].NodePort)}
	}
	return s
}

func (c *client) path(resource string) string {
	return "/api/v1/namespaces/" + c.namespace + "/" + resource
}
func (c *client) anyServer() *machine { return c.servers[c.random.Intn(len(c.servers))] }

func (c *client) send(server *machine, method, path, body string) (object, outcome) {
	var answer object
	request, err := http.NewRequest(method, serverURL(server)+path, strings.NewReader(body))
	if err != nil {
		panic(err)
	}
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	response, err := (&http.Client{Transport: c.transport, Timeout: requestLimit}).Do(request)
	var networkError *net.OpError
	if errors.As(err, &networkError) && networkError.Op == "dial" {
		return answer, refused
	}
	if err != nil {
		return answer, unknown
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	switch code := response.StatusCode; {
	case code < 300 && err == nil && json.Unmarshal(text, &answer) == nil:
		return answer, done
	case code == http.StatusNotFound:
		return answer, notFound
	case code == http.StatusConflict:
		return answer, conflict
	case code/100 == 4 || code == http.StatusServiceUnavailable:
		return answer, refused
	}
	return answer, unknown
}

// insist creates an object that is not part of the history.
func (c *client) insist(path, body string) error {
	return patiently(func() error {
		if _, outcome := c.send(c.anyServer(), http.MethodPost, path, body); outcome != done && outcome != conflict {
			return fmt.Errorf("POST %s: %s", path, outcome)
		}
		return nil
	})
}

// list also records a list of ConfigMaps as a read of each key.
func (c *client) list(server *machine, resource string) (listing, error) {
	sent := now()
	answer, outcome := c.send(server, http.MethodGet, c.path(resource), "")
	answered := now()
	if outcome != done {
		return listing{}, fmt.Errorf("list of %s at %s: %s", resource, server.name, outcome)
	}
	result := listing{server: server.name, revision: answer.Metadata.ResourceVersion}
	found := map[string]state{}
	for _, item := range answer.Items {
		result.items = append(result.items, item.state())
		found[item.Metadata.Name] = item.state()
	}
	for key := 0; key < keyCount && resource == "configmaps"; key++ {
		name := fmt.Sprint("key-", key)
		c.known[name] = found[name]
		c.history.add(operation{client: c.number, server: server.name, resource: resource, verb: get, name: name,
			outcome: done, answer: found[name], sent: sent, answered: answered})
	}
	return result, nil
}

func (c *client) perform(verb verb, resource, name string, expected state) operation {
	server := c.anyServer()
	o := operation{client: c.number, server: server.name, resource: resource, verb: verb, name: name}
	if verb != get && verb != discard {
		c.writes++
		o.value = fmt.Sprintf("%d.%d", c.number, c.writes)
	}
	metadata := fmt.Sprintf(`"name":%q,"annotations":{"value":%q}`, name, o.value)
	precondition := fmt.Sprintf(`"resourceVersion":"%d"`, expected.revision)
	method, path, body := http.MethodGet, c.path(resource)+"/"+name, ""
	switch {
	case verb == create && resource == "services":
		method, path = http.MethodPost, c.path(resource)
		body = `{"metadata":{` + metadata + `},"spec":{"type":"NodePort","ports":[{"port":80}]}}`
	case verb == create:
		method, path, body = http.MethodPost, c.path(resource), `{"metadata":{`+metadata+`}}`
	case verb == patch:
		method, body = http.MethodPatch, `{"metadata":{`+metadata+`}}`
	case verb == update:
		method, body, o.expected = http.MethodPut, `{"metadata":{`+metadata+","+precondition+`}}`, expected.value
	case verb == discard && resource == "services":
		method = http.MethodDelete
	case verb == discard:
		method, body, o.expected = http.MethodDelete, `{"preconditions":{`+precondition+`}}`, expected.value
	}
	o.sent = now()
	answer, outcome := c.send(server, method, path, body)
	o.answered = now()
	o.outcome, o.answer = outcome, answer.state()
	c.history.add(o)
	return o
}

func (c *client) work(ctx context.Context) {
	period := time.Second / time.Duration(*rate)
	hasService := false
	for {
		pause(ctx, time.Duration(c.random.Int63n(int64(2*period))))
		if ctx.Err() != nil {
			return
		}
		switch choice := c.random.Intn(100); {
		case choice < 5:
			c.list(c.anyServer(), "configmaps")
		case choice < 20:
			verb := create
			if hasService {
				verb = discard
			}
			c.perform(verb, "services", fmt.Sprint("service-", c.number), state{})
			hasService = !hasService
		default:
			c.useConfigMap(choice)
		}
	}
}

func (c *client) useConfigMap(choice int) {
	name := fmt.Sprint("key-", c.random.Intn(keyCount))
	verb := get
	switch {
	case choice < 45:
	case choice < 55 || c.known[name].value == "":
		verb = create
	case choice < 70:
		verb = patch
	default:
		// Without a fresh read, nearly all of these would be conflicts.
		if read := c.perform(get, "configmaps", name, state{}); read.outcome == done {
			c.known[name] = read.answer
		}
		verb = update
		if choice >= 92 {
			verb = discard
		}
	}
	o := c.perform(verb, "configmaps", name, c.known[name])
	if o.outcome == done || o.outcome == notFound {
		c.known[name] = o.answer
	}
}

// lyingCache is the planted mistake: it answers every fifth read of a ConfigMap with the first answer that it has seen.
type lyingCache struct {
	sync.Mutex
	behind  http.RoundTripper
	answers map[string][]byte
	reads   int
}

func (l *lyingCache) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := l.behind.RoundTrip(request)
	path := request.URL.Path
	if err != nil || request.Method != http.MethodGet || response.StatusCode != 200 || !strings.Contains(path, "/key-") {
		return response, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	l.Lock()
	defer l.Unlock()
	if l.answers == nil {
		l.answers = map[string][]byte{}
	}
	l.reads++
	if first, isKnown := l.answers[path]; !isKnown {
		l.answers[path] = body
	} else if l.reads%5 == 0 {
		body = first
	}
	lie := *response
	lie.Body = io.NopCloser(bytes.NewReader(body))
	return &lie, err
}
