// Declares the handlers that the router calls: one for each verb on a resource, one for each of the subresources
// binding, eviction and scale, and one for reviews. Each handles a request that has passed the filters and returns the
// response. `endpoint` is the resource in the path.
#pragma once
#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/endpoint.hpp"

namespace kubeloop::apiserver {

// POST: decode and default -> mutating admission -> prepare and validate -> validating admission -> commit.
awaitable<http::Response> create(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
// create() without the decoding, for a PUT that creates and for the hub's own objects. `object` is in the stored
// version, with defaults.
awaitable<Result<StoredObjectPtr>> create_decoded(HubPtr hub, RequestPtr ctx, Endpoint endpoint, nlohmann::json object);

// GET of one object and of a collection (read.cpp).
awaitable<http::Response> get(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
awaitable<http::Response> list(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// WATCH: first the current objects if the client asks for them (resourceVersion "" and "0" imply it), then every
// change, in order and without gaps, one line of JSON each. After the stream has begun, errors are ERROR events.
// Source: the cacher and the watch handler of k8s.io/apiserver.
awaitable<http::Response> watch(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// PUT, PATCH and server-side apply (a PATCH too), also of the subresources status and finalize.
awaitable<http::Response> update(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
awaitable<http::Response> apply(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
awaitable<http::Response> patch(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// DELETE of one object, and of all objects of a collection that match, one after the other.
awaitable<http::Response> remove(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
awaitable<http::Response> remove_collection(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// POST pods/NAME/binding, the only way to assign a pod to a node; and POST /bindings, where the name is in the body.
// Source: BindingREST in k8s.io/kubernetes/pkg/registry/core/pod.
awaitable<http::Response> bind(HubPtr hub, RequestPtr ctx, Endpoint pods);

// POST pods/NAME/eviction, which `kubectl drain` uses: deletes the pod unless a PodDisruptionBudget forbids it. An
// eviction decrements disruptionsAllowed in the budget's status by compare-and-set, so two evictions never use the same
// disruption. Source: EvictionREST in k8s.io/kubernetes/pkg/registry/core/pod.
awaitable<http::Response> evict(HubPtr hub, RequestPtr ctx, Endpoint pods);

// GET, PUT and PATCH of the subresource `scale` as a Scale (autoscaling/v1). A write changes only spec.replicas, and
// otherwise works like a PUT of the object: it checks resourceVersion and increments the generation. Source: ScaleREST
// in k8s.io/kubernetes/pkg/registry/apps.
awaitable<http::Response> scale(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// POST serviceaccounts/NAME/token: issues a token (token_request.cpp).
awaitable<http::Response> request_token(HubPtr hub, RequestPtr ctx, Endpoint accounts);

// The subresources that connect the client to something else: log, exec, attach and portforward of a pod, which its
// node's kubelet serves, and `proxy` of nodes, pods and services (connect.cpp).
awaitable<http::Response> connect(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// GET of NodeMetrics and PodMetrics, one or a list (resource_metrics.cpp).
awaitable<http::Response> resource_metrics(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// GET of custom and external metrics (annotated_metrics.cpp).
awaitable<http::Response> annotated_metrics(HubPtr hub, RequestPtr ctx);

// GET of componentstatuses, one or all (component_status.cpp).
awaitable<http::Response> component_status(HubPtr hub, RequestPtr ctx, Endpoint endpoint);

// POST of a review, such as `kubectl auth can-i` and `kubectl auth whoami` send: returns it with the answer as its
// status. Source: k8s.io/kubernetes/pkg/registry/authentication and authorization.
awaitable<http::Response> review(HubPtr hub, RequestPtr ctx, Endpoint endpoint);
// Set the status of a valid review. An access review is about `sender`, or if that is null, about the user in its spec.
awaitable<void> answer_access_review(Authorizer& authorizer, const User* sender, nlohmann::json& review);
void answer_rules_review(const Authorizer& authorizer, const User& sender, nlohmann::json& review);

}  // namespace kubeloop::apiserver
