// What kubectl asks about the server and about its own user: version, api-resources, api-versions and auth.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "kubelet-sim/programs/console/installed_packages.hpp"
#include "kubelet-sim/programs/console/programs.hpp"
#include "kubelet-sim/programs/kubectl/verbs.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

void list_own_rights(Invocation& run) {
  const Json review = run.api.write("POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                                    {{"spec", {{"namespace", run.namespace_()}}}});
  const auto listed = [](const Json& rule, const char* key) {
    return fmt::format("[{}]", fmt::join(rule.value(key, Words()), " "));
  };
  std::vector<Words> rows = {{"Resources", "Non-Resource URLs", "Resource Names", "Verbs"}};
  for (const Json& rule : json_at(review, "status.resourceRules")) {
    for (const auto& group : rule.value("apiGroups", Words{""})) {
      for (const auto& resource : rule.value("resources", Words())) {
        run.shell.use_memory(sizeof(Words));
        rows.push_back({Kind{group}.with_group(resource), "[]", listed(rule, "resourceNames"), listed(rule, "verbs")});
      }
    }
  }
  for (const Json& rule : json_at(review, "status.nonResourceRules"))
    rows.push_back({"", listed(rule, "nonResourceURLs"), "[]", listed(rule, "verbs")});
  run.print_rows(rows);
}

}  // namespace

void show_version(Invocation& run, const Words& /*words*/) {
  const std::string package = run.machine ? kubeadm::installed_version(*run.machine->system->files, "kubectl") : "";
  const std::string own = package.empty() ? "1.35.0" : package.substr(0, package.find('-'));
  const std::string minor = std::to_string(whole_number(own.substr(own.find('.') + 1)));
  Json versions{
      {"clientVersion", {{"major", "1"}, {"minor", minor}, {"gitVersion", "v" + own}, {"platform", "linux/amd64"}}}};
  const bool is_text = run.flags.value("output").empty();
  if (is_text) run.shell.print("Client Version: v" + own + "\n");
  if (!run.flags.is_on("client")) run.attempt([&] { versions["serverVersion"] = run.api.get("/version"); });
  if (!is_text) return run.print_object(versions);
  if (const auto server = text_at(versions, "serverVersion.gitVersion"); !server.empty())
    run.shell.print("Server Version: " + server + "\n");
}

void show_cluster_info(Invocation& run, const Words& words) {
  if (!words.empty()) give_up("kubeloop: kubectl cluster-info " + words[0] + " is not simulated");
  run.api.get("/api/v1/namespaces/kube-system/services");
  run.shell.print("Kubernetes control plane is running at " + run.api.server() + "\n");
}

void list_resources(Invocation& run, const Words& /*words*/) {
  auto kinds = run.all_kinds();
  std::ranges::sort(kinds, {}, [](const Kind& kind) { return std::tie(kind.group, kind.plural, kind.version); });
  const bool has_only_names = run.flags.value("output") == "name";
  if (!has_only_names && run.flags.has("output"))
    give_up("kubeloop: of the formats of api-resources, only name is simulated");
  std::vector<Words> rows;
  if (!has_only_names && !run.flags.is_on("no-headers"))
    rows.push_back({"NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"});
  for (const auto& kind : kinds) {
    if (!kind.is_preferred || run.flags.value("api-group", kind.group) != kind.group) continue;
    if (run.flags.is_on("namespaced", kind.is_namespaced) != kind.is_namespaced) continue;
    rows.push_back(has_only_names ? Words{kind.with_group(kind.plural)}
                                  : Words{kind.plural, fmt::format("{}", fmt::join(kind.short_names, ",")),
                                          kind.api_version(), kind.is_namespaced ? "true" : "false", kind.name});
  }
  run.print_rows(rows);
}

void list_versions(Invocation& run, const Words& /*words*/) {
  std::set<std::string> versions;
  for (const auto& kind : run.all_kinds()) versions.insert(kind.api_version());
  for (const auto& version : versions) run.shell.print(version + "\n");
}

void ask_can_i(Invocation& run, const Words& words) {
  if (run.flags.is_on("list")) return list_own_rights(run);
  if (words.size() != 2) give_up("you must specify two arguments: verb resource or verb resource/resourceName.");
  Json spec;
  if (words[1].starts_with('/')) {
    spec["nonResourceAttributes"] = {{"verb", words[0]}, {"path", words[1]}};
  } else {
    const auto slash = std::min(words[1].find('/'), words[1].size());
    Kind kind{.plural = words[1].substr(0, slash)};
    run.all_kinds();
    const auto unknown =
        kind.plural == "*" ? std::nullopt : refusal_of([&] { kind = run.kinds_named(kind.plural).at(0); });
    if (unknown) run.shell.fail(fmt::format("Warning: the server doesn't have a resource type '{}'\n", kind.plural));
    spec["resourceAttributes"] = {{"verb", words[0]},
                                  {"namespace", run.namespace_()},
                                  {"group", kind.group},
                                  {"resource", kind.plural},
                                  {"subresource", run.flags.value("subresource")},
                                  {"name", words[1].substr(std::min(slash + 1, words[1].size()))}};
  }
  const Json review = run.api.write("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {{"spec", spec}});
  const bool is_allowed = json_at(review, "status.allowed") == true;
  if (!run.flags.is_on("quiet")) run.shell.print(is_allowed ? "yes\n" : "no\n");
  run.exit_code = is_allowed ? 0 : 1;
}

void ask_who_am_i(Invocation& run, const Words& /*words*/) {
  const Json review = run.api.write("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", Json::object());
  if (run.flags.has("output")) return run.print_object(review);
  const Json& user = json_at(review, "status.userInfo");
  const auto listed = [](const Json& texts) { return fmt::format("[{}]", fmt::join(texts.get<Words>(), " ")); };
  std::vector<Words> rows = {{"ATTRIBUTE", "VALUE"}, {"Username", text_at(user, "username")}};
  if (user.contains("uid")) rows.push_back({"UID", text_at(user, "uid")});
  if (user.contains("groups")) rows.push_back({"Groups", listed(user["groups"])});
  for (const auto& [key, values] : json_at(user, "extra").items()) rows.push_back({"Extra: " + key, listed(values)});
  run.print_rows(rows);
}

}  // namespace kubeloop::kubelet_sim::kubectl
