// Finds the server and the credentials as client-go does (tools/clientcmd).
#include "features/toolbox/kubectl/kubeconfig.hpp"

#include <fmt/format.h>

#include "features/toolbox/kubectl/api_session.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/server_chain.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr const char* kAccountFolder = "/var/run/secrets/kubernetes.io/serviceaccount/";
constexpr std::size_t kMaxKubeconfigs = 20;

std::string without_line_end(std::string text) {
  while (!text.empty() && is_space(text.back())) text.pop_back();
  return text;
}

void make_paths_absolute(Json& body, const std::string& kubeconfig) {
  for (const char* field : {"certificate-authority", "client-certificate", "client-key", "tokenFile"}) {
    const std::string path = text_at(body, field);
    if (!path.empty()) body[field] = absolute_path(absolute_path(kubeconfig, ".."), path);
  }
}

// The field itself names a file, and FIELD-data has the text. `owner` is the name of the entry.
std::string pem_of_field(Shell& shell, const Json& body, const std::string& field, const std::string& owner) {
  if (const std::string data = text_at(body, field + "-data"); !data.empty()) {
    auto text = crypto::base64_decode(data);
    if (!text) give_up(fmt::format("error loading config file: illegal base64 data in {}-data of {}", field, owner));
    return std::move(*text);
  }
  const std::string path = text_at(body, field);
  if (path.empty()) return "";
  const auto stream = shell.open(path);
  if (!stream) {
    give_up(fmt::format("unable to read {0} {1} for {2} due to open {1}: {3}",
                        field == "client-certificate" ? "client-cert" : field, path, owner, to_lower(stream.error())));
  }
  return shell.read_all(**stream);
}

ApiAccess access_in_config(Shell& shell, const Json& config, const Flags& flags) {
  const std::string name = flags.value("context", text_at(config, "current-context"));
  const Json& context = kubeconfig_entry(config, "context", name);
  if (context.is_null() && !name.empty()) give_up(fmt::format("context \"{}\" does not exist", name));
  const std::string cluster_name = flags.value("cluster", text_at(context, "cluster"));
  const std::string user_name = flags.value("user", text_at(context, "user"));
  const Json& cluster = kubeconfig_entry(config, "cluster", cluster_name);
  const Json& user = kubeconfig_entry(config, "user", user_name);
  if (flags.has("user") && user.is_null()) give_up(fmt::format("auth info \"{}\" does not exist", user_name));
  for (const char* field : {"proxy-url", "tls-server-name", "as", "as-groups"}) {
    if (!json_at(cluster, field).empty() || !json_at(user, field).empty())
      give_up(fmt::format("kubeloop: the field {} of a kubeconfig is not simulated", field));
  }
  ApiAccess access;
  if (!text_at(context, "namespace").empty()) access.namespace_ = text_at(context, "namespace");
  access.server = text_at(cluster, "server");
  access.trusts_any_server = json_at(cluster, "insecure-skip-tls-verify") == true;
  // Only where TLS is simulated does a missing file of the authority matter.
  if (shell.container().kernel.control_plane)
    access.ca = pem_of_field(shell, cluster, "certificate-authority", cluster_name);
  access.certificate = pem_of_field(shell, user, "client-certificate", user_name);
  access.key = pem_of_field(shell, user, "client-key", user_name);
  access.token = user.contains("tokenFile") ? without_line_end(read_file(shell, text_at(user, "tokenFile")))
                                            : text_at(user, "token");
  access.has_other_credentials = user.contains("exec") || user.contains("auth-provider") || user.contains("username");
  return access;
}

ApiAccess access_of_pod(Shell& shell) {
  const std::string account = kAccountFolder, host = shell.variable("KUBERNETES_SERVICE_HOST");
  ApiAccess access;
  if (host.empty() || !shell.find_file(account + "token")) return access;
  access.server = fmt::format("https://{}:{}", host, shell.variable("KUBERNETES_SERVICE_PORT"));
  access.token = without_line_end(read_file(shell, account + "token"));
  if (shell.container().kernel.control_plane) access.ca = shell.text_of_file(account + "ca.crt");
  access.trusts_any_server = !crypto::has_certificate(access.ca);  // where certificates are placeholders
  if (shell.find_file(account + "namespace"))
    access.namespace_ = without_line_end(read_file(shell, account + "namespace"));
  if (!shell.variable("POD_NAMESPACE").empty()) access.namespace_ = shell.variable("POD_NAMESPACE");
  return access;
}

}  // namespace

Words kubeconfig_paths(Shell& shell, const Flags& flags) {
  if (!flags.value("kubeconfig").empty()) return {flags.value("kubeconfig")};
  Words paths;
  const std::string listed = shell.variable("KUBECONFIG");
  for (auto path : split(listed, ':')) {
    if (!path.empty() && paths.size() < kMaxKubeconfigs) paths.emplace_back(path);
  }
  if (paths.empty()) paths.push_back(shell.variable("HOME") + "/.kube/config");
  return paths;
}

const Json& kubeconfig_entry(const Json& config, const std::string& kind, const std::string& name) {
  for (const Json& one : json_at(config, kind + "s")) {
    if (text_at(one, "name") == name) return json_at(one, kind);
  }
  static const Json kNone;
  return kNone;
}

Json merged_kubeconfig(Shell& shell, const Words& paths, bool keeps_paths) {
  Json merged{{"apiVersion", "v1"}, {"kind", "Config"}, {"current-context", ""}};
  for (const auto& path : paths) {
    if (!shell.find_file(path)) continue;
    const auto documents = read_yaml(shell, read_file(shell, path), path);
    if (documents.empty()) continue;
    if (text_at(merged, "current-context").empty())
      merged["current-context"] = text_at(documents[0], "current-context");
    for (const std::string kind : {"cluster", "context", "user"}) {
      for (Json entry : json_at(documents[0], kind + "s")) {
        shell.scan(json_at(merged, kind + "s").size() * sizeof(Json));
        if (!entry.is_object() || !kubeconfig_entry(merged, kind, text_at(entry, "name")).is_null()) continue;
        if (!entry[kind].is_object()) entry[kind] = Json::object();
        if (!keeps_paths) make_paths_absolute(entry[kind], shell.absolute(path));
        merged[kind + "s"].push_back(std::move(entry));
      }
    }
  }
  return merged;
}

ApiAccess access_by_kubeconfig(Shell& shell, const std::string& path) {
  return access_by_flags(shell, Flags({"kubectl", "--kubeconfig", path}, "kubeconfig="));
}

ApiAccess access_by_flags(Shell& shell, const Flags& flags) {
  const Words paths = kubeconfig_paths(shell, flags);
  const bool has_file = std::ranges::any_of(paths, [&](const auto& path) { return shell.find_file(path) != nullptr; });
  if (!has_file && !flags.value("kubeconfig").empty()) read_file(shell, paths[0]);  // says why it cannot
  ApiAccess access = has_file || !flags.value("context").empty()
                         ? access_in_config(shell, merged_kubeconfig(shell, paths), flags)
                         : access_of_pod(shell);
  access.server = flags.value("server", access.server.empty() ? "http://localhost:8080" : access.server);
  access.token = flags.value("token", access.token);
  if (flags.has("client-certificate")) access.certificate = read_file(shell, flags.value("client-certificate"));
  if (flags.has("client-key")) access.key = read_file(shell, flags.value("client-key"));
  if (flags.has("certificate-authority") && shell.container().kernel.control_plane)
    access.ca = read_file(shell, flags.value("certificate-authority"));
  access.trusts_any_server = flags.is_on("insecure-skip-tls-verify", access.trusts_any_server);
  return access;
}

}  // namespace kubeloop::kubelet_sim::kubectl
