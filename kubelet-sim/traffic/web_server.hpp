// What the web server in a container answers: its page, and the line that it writes to its log. Pure.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::kubelet_sim {

// A container that somebody asks.
struct WebServer {
  const api::Pod* pod = nullptr;  // never null, like the container
  const api::Container* container = nullptr;
  std::vector<Listener> listeners;
  Duration since_start{};  // when it is asked
  WallTime now{};
  std::string ip;  // of the pod
  // The text of a file in the container; nothing if it is not known.
  std::function<std::optional<std::string>(const std::string& path)> read_file;
};

struct WebAnswer {
  int code = 0;  // 0: nobody listens on that port; 1: the server there does not speak HTTP
  std::string content_type, body, server;
  std::string log;  // with the end of the line; "" = it logs nothing
};

WebAnswer answer_web_request(const WebServer& server, std::int64_t port, const http::Request& request,
                             std::string_view client_ip);

}  // namespace kubeloop::kubelet_sim
