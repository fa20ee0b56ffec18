// How a simulated program talks to the API server: over the simulated network, with the token of its pod or the
// credentials of a kubeconfig. Also reads JSON of any form, and the files of the container.
#pragma once
#include <nlohmann/json.hpp>

#include "features/toolbox/kubectl/kubeconfig.hpp"
#include "libs/api/codec/nested_member.hpp"

namespace kubeloop::kubelet_sim::kubectl {

using Json = nlohmann::json;

// `path` is "spec.template.spec". They give null, "" and 0 for what is absent or has another type.
using api::json_at;
std::string text_at(const Json& object, std::string_view path);
std::int64_t integer_at(const Json& object, std::string_view path);
std::string json_text(const Json& value, int indent = -1);

// Both give up if they cannot. "-" is the input.
std::string read_file(Shell& shell, const std::string& path);
std::vector<Json> read_yaml(Shell& shell, std::string_view text, const std::string& name);
// The same for a file of -f, with the items of Lists in their place.
std::vector<Json> read_manifests(Shell& shell, std::string_view text, const std::string& name);

// Runs `work`, and returns why it has given up, if it has.
std::optional<Refusal> refusal_of(const std::function<void()>& work);

class ApiSession {
 public:
  // The flags that it reads.
  static constexpr std::string_view kFlags =
      "kubeconfig= context= cluster= user= server,s= token= client-certificate= client-key= certificate-authority= "
      "insecure-skip-tls-verify as= as-group= request-timeout=";

  // For the user of one file: ApiSession(shell, access_by_kubeconfig(shell, path)).
  ApiSession(Shell& shell, ApiAccess access);
  ApiSession(Shell& shell, const Flags& flags);

  // All throw a Refusal unless the answer is a success. A patch's `type` is "merge", "json", "strategic-merge" or
  // "apply".
  std::string send(const std::string& method, const std::string& target, std::string body = "", Words headers = {});
  Json get(const std::string& target, const std::string& accept = "application/json");
  Json find(const std::string& target);  // null if it is not found
  Json write(const std::string& method, const std::string& target, const Json& body);
  Json patch(const std::string& target, const std::string& type, const Json& body);

  const std::string& server() const { return access_.server; }

  std::string own_namespace = "default";

 private:
  Json parsed(const std::string& text);

  Shell& shell_;
  ApiAccess access_;
  std::vector<std::pair<std::string, std::string>> impersonation_;
  Duration timeout_{};
};

}  // namespace kubeloop::kubelet_sim::kubectl
