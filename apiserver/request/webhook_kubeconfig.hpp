// The kubeconfig that names a webhook: what every kubeconfig has, and the further ways in which its user and cluster
// can say how to call it. Source: k8s.io/client-go/tools/clientcmd.
#pragma once
#include <string>

#include "libs/api/kubeconfig.hpp"

namespace kubeloop::apiserver {

struct WebhookKubeconfig {
  api::KubeConfig config;  // its server has a scheme; its token is that of `token_file`, if there is one
  std::string token_file;  // "" or a path that can be opened
  std::string proxy_url;
  http::Headers headers;    // for each call: the user and password, and whom to impersonate
  std::string ignored_key;  // "exec" or "auth-provider" if the user has one: no program is run
};

// Errors (400) name the file and the problem.
Result<WebhookKubeconfig> load_webhook_kubeconfig(const std::string& path);

// The content of the file without the white space around it. 400 if it cannot be read or is empty.
Result<std::string> read_bearer_token(const std::string& path);

}  // namespace kubeloop::apiserver
