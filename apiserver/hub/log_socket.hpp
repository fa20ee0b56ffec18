// Sends the log of a container as the messages of a WebSocket: an empty one, then the bytes as they come, as they are
// (binary.k8s.io, or no protocol) or as text (base64.binary.k8s.io). Source: k8s.io/apimachinery, httpstream/wsstream.
#pragma once
#include "libs/http/message.hpp"

namespace kubeloop::apiserver {

// `log` is the kubelet's answer, whole or a stream. Returns the 101, or 403 if the client offers only other protocols.
http::Response log_over_websocket(const http::Headers& request_headers, http::Response log);

}  // namespace kubeloop::apiserver
