// The answer of `kubeloop why`, for a cluster of either kind: whether a user may do something, explained with the
// cluster's roles.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

struct AccessQuestion {
  std::string user, verb;
  std::string target;  // RESOURCE[.GROUP][[/NAMESPACE]/NAME], or a path
  std::string subresource;
  std::vector<std::string> groups;
  std::optional<std::string> namespace_;  // by default the one in the target, or "default"
  bool is_cluster_wide = false;
  std::string output = "text";  // or "json"
};

struct AccessAnswer {
  int exit_code = 0;  // 4: the user may not do it
  std::string text;
};

// `hub` must have the permissions of an administrator. Errors are those of its responses.
awaitable<Result<AccessAnswer>> explain_permission(http::Transport& hub, AccessQuestion question);

}  // namespace kubeloop::simulator
