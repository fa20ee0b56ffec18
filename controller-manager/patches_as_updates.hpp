// Our plans describe a change as a patch. For many resources, however, Kubernetes' roles let a controller update but
// not patch. This transport applies such a patch to the object itself, and sends the result as an update on the
// condition that the object has not changed. To the controller, the answer is that of its patch. One per controller.
#pragma once
#include <string_view>
#include <vector>

#include "libs/http/transport.hpp"

namespace kubeloop::controller_manager {

class PatchesAsUpdates final : public http::Transport {
 public:
  // `account` is the controller's service account, "" for the controller manager itself. `hub` must outlive it.
  PatchesAsUpdates(http::Transport& hub, std::string_view account);

  awaitable<Result<http::Response>> send(http::Request request) override;

 private:
  // The parts of a request's path, into which they point.
  struct Target {
    std::string_view collection;  // "/api/v1/namespaces/default/pods"
    std::string_view object;      // the path from which to read what is patched
    std::string_view resource, name, subresource;

    explicit Target(std::string_view path);
  };

  awaitable<Result<http::Response>> send_as_update(http::Request patch);
  // The body of a successful response is the object.
  awaitable<Result<http::Response>> read(const http::Request& patch, const Target& target);

  http::Transport& hub_;
  std::vector<std::string_view> updated_;  // resources and subresources
};

}  // namespace kubeloop::controller_manager
