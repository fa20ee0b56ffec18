// A client of an API server: JSON over HTTP/1.1 and TLS, with a client certificate.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
)

type client struct {
	server    string
	transport *http.Transport
}

// credentials are in PEM.
type credentials struct{ authority, certificate, key []byte }

func newClient(server string, of credentials) (*client, error) {
	pair, err := tls.X509KeyPair(of.certificate, of.key)
	if err != nil {
		return nil, err
	}
	authorities := x509.NewCertPool()
	authorities.AppendCertsFromPEM(of.authority)
	return &client{server, &http.Transport{
		TLSClientConfig:     &tls.Config{RootCAs: authorities, Certificates: []tls.Certificate{pair}},
		MaxIdleConnsPerHost: manyClients,
	}}, nil
}

// withoutGzip is a client that does not offer to take compressed answers, as Go's and so client-go's do by default.
func (c *client) withoutGzip() *client {
	transport := c.transport.Clone()
	transport.DisableCompression = true
	return &client{c.server, transport}
}

// open sends a POST if there is a body, and otherwise a GET. Any answer but a success is an error.
func (c *client) open(ctx context.Context, path, body string) (io.ReadCloser, error) {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	request, err := http.NewRequestWithContext(ctx, method, c.server+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/json")
	if body != "" {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := c.transport.RoundTrip(request)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", method, path, err)
	}
	if response.StatusCode/100 != 2 {
		defer response.Body.Close()
		text, _ := io.ReadAll(io.LimitReader(response.Body, 500))
		return nil, fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return response.Body, nil
}

// send reads the whole answer, and drops it.
func (c *client) send(ctx context.Context, path, body string) error {
	answer, err := c.open(ctx, path, body)
	if err != nil {
		return err
	}
	defer answer.Close()
	_, err = io.Copy(io.Discard, answer)
	return err
}

// An object has the few fields that are read here, of any kind.
type object struct {
	Metadata struct{ Name, Continue string }
	Spec     struct{ Taints []struct{} }
	Status   struct {
		ReadyReplicas int
		Conditions    []struct{ Type, Status string }
	}
	Items []object
}

func (o object) isReady() bool {
	for _, condition := range o.Status.Conditions {
		if condition.Type == "Ready" {
			return condition.Status == "True"
		}
	}
	return false
}

func (c *client) get(ctx context.Context, path string) (result object, err error) {
	answer, err := c.open(ctx, path, "")
	if err != nil {
		return result, err
	}
	defer answer.Close()
	err = json.NewDecoder(answer).Decode(&result)
	return result, err
}

// watchUntil shows the objects of a collection to isDone, and then their changes. If the server ends the watch, it
// begins anew.
func (c *client) watchUntil(ctx context.Context, path string, isDone func(object) bool) error {
	for {
		answer, err := c.open(ctx, path+"?watch=1&resourceVersion=0", "")
		if err != nil {
			return err
		}
		err = readEvents(answer, isDone)
		answer.Close()
		if !errors.Is(err, io.EOF) {
			return err
		}
	}
}

func readEvents(stream io.Reader, isDone func(object) bool) error {
	for events := json.NewDecoder(stream); ; {
		var event struct {
			Type   string
			Object object
		}
		err := events.Decode(&event)
		switch {
		case event.Type == "ERROR": // its Status does not fit an object
			return io.EOF
		case err != nil:
			return err
		case isDone(event.Object):
			return nil
		}
	}
}
