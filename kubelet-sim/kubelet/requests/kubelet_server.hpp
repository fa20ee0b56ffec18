// What a kubelet answers on its own ports to simulated processes, with its authentication and authorization. The API
// server comes another way (node_control.cpp), which these settings do not close.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "kubelet-sim/kubelet/metrics/node_pages.hpp"
#include "kubelet-sim/runtime/web_server.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::kubelet_sim {

// Who may use the secure port. The defaults are those of a node that kubeadm has set up.
struct KubeletAccess {
  bool allows_anonymous = false;
  bool reviews_tokens = true;
  bool reviews_access = true;  // authorization mode Webhook; otherwise AlwaysAllow
  bool has_debugging_handlers = true;
  std::string client_ca_file = "/etc/kubernetes/pki/ca.crt";  // "": certificates are ignored
};

// One for all nodes. Its functions are for the body of a process of the node.
class KubeletServer {
 public:
  // `sim` and `tasks` must outlive it. `gateway` passes a request to the API server with the sender's credentials.
  KubeletServer(const KubeletSim& sim, client::ApiClient client, TaskGroup& tasks, WebHandler gateway)
      : sim_(sim), client_(std::move(client)), tasks_(tasks), gateway_(std::move(gateway)), pages_(sim) {}

  http::Response serve_secure(const std::string& node, const KubeletAccess& access, const WebRequest& web);
  http::Response serve_read_only(const std::string& node, const WebRequest& web);
  static http::Response serve_health(const WebRequest& web);

  // Sends a request as that node, and waits up to 10 s for the object in the answer.
  Result<nlohmann::json> call_as_node(Process& process, const std::string& node, std::string method, std::string path,
                                      std::string body);

 private:
  struct Caller {
    std::string name;
    Words groups;
  };
  std::optional<Caller> authenticate(const KubeletAccess& access, const WebRequest& web);
  static std::optional<Caller> owner_of_certificate(const KubeletAccess& access, const WebRequest& web);
  std::optional<Caller> owner_of_token(const WebRequest& web);
  std::optional<http::Response> refuse(const std::string& node, const Caller& caller, const WebRequest& web);
  http::Response serve_page(const std::string& node, const WebRequest& web);
  http::Response serve_debugging(const std::string& node, const WebRequest& web);

  const KubeletSim& sim_;
  client::ApiClient client_;
  TaskGroup& tasks_;
  WebHandler gateway_;
  NodePages pages_;
};

}  // namespace kubeloop::kubelet_sim
