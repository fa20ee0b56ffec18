// Answers the requests that containers send to the API server.
#pragma once
#include "kubelet-sim/servers/web_server.hpp"

namespace kubeloop::kubelet_sim::traffic {

http::Response api_server_page(const WebRequest& web);

}  // namespace kubeloop::kubelet_sim::traffic
