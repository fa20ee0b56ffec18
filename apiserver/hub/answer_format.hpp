// The last step of a request. Until then every response is JSON, and a watch sends its events as lines of JSON; here
// they become YAML, protobuf or the messages of a WebSocket, if the client asked for that.
#pragma once
#include "apiserver/hub/hub_state.hpp"

namespace kubeloop::apiserver {

// Whether in_wanted_format() would change the response. Cheap, for the usual request that wants JSON.
bool wants_other_format(const RequestContext& ctx);

// Converts a response with the content type application/json; large ones on the worker thread.
//   GET with Accept: application/yaml                        the same document as YAML
//   GET with Accept: application/vnd.kubernetes.protobuf     the envelope `Unknown` (libs/api/codec/protobuf.hpp)
//   WATCH with that                                          a length of 4 bytes and a WatchEvent for each event
//   WATCH with Upgrade: websocket                            a message for each event, without the length
//   GET of a pod's log with Upgrade: websocket               its bytes as messages (log_socket.hpp)
// What has no protobuf message, such as the documents of discovery, stays JSON; the content type says so.
awaitable<http::Response> in_wanted_format(HubPtr hub, RequestPtr ctx, http::Response response);

// The same for a response without a stream, at once: for errors, which are small.
http::Response in_wanted_format_now(const RequestContext& ctx, http::Response response);

}  // namespace kubeloop::apiserver
