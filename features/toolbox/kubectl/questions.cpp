// What kubectl asks about the server and about its own user: version, api-resources, api-versions and auth.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "features/toolbox/console/installed_packages.hpp"
#include "features/toolbox/console/programs.hpp"
#include "features/toolbox/kubectl/record_sizes.hpp"
#include "features/toolbox/kubectl/writing.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct OwnRight {
  Words verbs, groups, resources, names, urls;

  // The real kubectl sorts by this text.
  std::string order() const {
    return fmt::format("[{}],[{}],[{}],[{}],[{}]", fmt::join(verbs, " "), fmt::join(groups, " "),
                       fmt::join(resources, " "), fmt::join(names, " "), fmt::join(urls, " "));
  }
};

// One for each resource and name with all of its verbs, and one for each URL and verb.
std::vector<OwnRight> own_rights_in(Shell& shell, const Json& review) {
  std::map<std::string, OwnRight> by_object;
  const auto add = [&](const OwnRight& object, const Words& verbs) {
    shell.use_memory(kBytesOfRecord);
    Words& known = by_object.emplace(object.order(), object).first->second.verbs;
    std::ranges::copy_if(verbs, std::back_inserter(known),
                         [&](const auto& verb) { return std::ranges::count(known, verb) == 0; });
  };
  for (const Json& rule : json_at(review, "status.resourceRules")) {
    const Words verbs = rule.value("verbs", Words()), names = rule.value("resourceNames", Words());
    for (const auto& group : rule.value("apiGroups", Words{""})) {
      for (const auto& resource : rule.value("resources", Words())) {
        if (names.empty()) add({{}, {group}, {resource}}, verbs);
        for (const auto& name : names) add({{}, {group}, {resource}, {name}}, verbs);
      }
    }
  }
  std::vector<OwnRight> rights;
  rights.reserve(by_object.size());
  for (const auto& entry : by_object) rights.push_back(entry.second);
  for (const Json& rule : json_at(review, "status.nonResourceRules")) {
    for (const auto& url : rule.value("nonResourceURLs", Words())) {
      for (const auto& verb : rule.value("verbs", Words())) {
        shell.use_memory(kBytesOfRecord);
        rights.push_back({.verbs = {verb}, .urls = {url}});
      }
    }
  }
  std::ranges::stable_sort(rights, {}, &OwnRight::order);
  return rights;
}

void list_own_rights(Invocation& run) {
  const Json review = run.api.write("POST", "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                                    {{"spec", {{"namespace", run.namespace_()}}}});
  const auto listed = [](const Words& words) { return fmt::format("[{}]", fmt::join(words, " ")); };
  std::vector<Words> rows;
  if (!run.flags.is_on("no-headers")) rows.push_back({"Resources", "Non-Resource URLs", "Resource Names", "Verbs"});
  for (const auto& right : own_rights_in(run.shell, review)) {
    std::string resource = right.resources.empty() ? "" : right.resources[0];
    if (!resource.empty() && !right.groups[0].empty())
      resource.insert(std::min(resource.find('/'), resource.size()), "." + right.groups[0]);
    rows.push_back({resource, listed(right.urls), listed(right.names), listed(right.verbs)});
  }
  run.print_rows(rows);
}

bool is_resource_asked_for(const Flags& flags, const Kind& kind) {
  const auto has_all = [&](const Words& present, const std::string& flag) {
    return std::ranges::all_of(list_in_flag(flags, flag),
                               [&](const auto& wanted) { return std::ranges::count(present, wanted) > 0; });
  };
  return kind.is_preferred && flags.value("api-group", kind.group) == kind.group &&
         flags.is_on("namespaced", kind.is_namespaced) == kind.is_namespaced && has_all(kind.verbs, "verbs") &&
         has_all(kind.categories, "categories");
}

}  // namespace

void show_version(Invocation& run, const Words& /*words*/) {
  const std::string package = run.machine ? kubeadm::installed_version(*run.machine->system->files, "kubectl") : "";
  const KubernetesRelease release = nearest_release(run.machine ? run.machine->node.kubelet_version : "");
  const std::string own = package.empty() ? release.version().substr(1) : package.substr(0, package.find('-'));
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
  const std::string path = "/api/v1/namespaces/kube-system/services";
  const Json services = run.api.get(path + "?labelSelector=kubernetes.io%2Fcluster-service%3Dtrue");
  run.shell.print("Kubernetes control plane is running at " + run.api.server() + "\n");
  for (const Json& service : json_at(services, "items")) {
    const std::string name = text_at(service, "metadata.name");
    const Json& ports = json_at(service, "spec.ports");
    const std::string port = ports.empty() ? "" : text_at(ports[0], "name");
    run.shell.print(fmt::format("{} is running at {}{}/{}{}/proxy\n",
                                json_at(service, "metadata.labels").value("kubernetes.io/name", name), run.api.server(),
                                path, name, port.empty() ? "" : ":" + port));
  }
}

void list_resources(Invocation& run, const Words& /*words*/) {
  const std::string output = run.flags.value("output"), order = run.flags.value("sort-by");
  if (!output.empty() && output != "name" && output != "wide")
    give_up("kubeloop: of the formats of api-resources, only name and wide are simulated");
  if (!order.empty() && order != "name" && order != "kind") give_up("--sort-by accepts only name or kind");
  auto kinds = run.all_kinds();
  std::ranges::sort(kinds, {}, [](const Kind& kind) { return std::tie(kind.group, kind.plural, kind.version); });
  if (!order.empty()) std::ranges::stable_sort(kinds, {}, order == "name" ? &Kind::plural : &Kind::name);
  const auto joined = [](const Words& words) { return fmt::format("{}", fmt::join(words, ",")); };
  std::vector<Words> rows;
  if (output != "name" && !run.flags.is_on("no-headers"))
    rows.push_back({"NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"});
  for (const auto& kind : kinds) {
    if (!is_resource_asked_for(run.flags, kind)) continue;
    rows.push_back({kind.plural, joined(kind.short_names), kind.api_version(), kind.is_namespaced ? "true" : "false",
                    kind.name, joined(kind.verbs), joined(kind.categories)});
    if (output == "name") rows.back() = {kind.with_group(kind.plural)};
  }
  constexpr std::size_t kNarrowColumns = 5;
  if (output.empty()) {
    for (Words& row : rows) row.resize(kNarrowColumns);
  }
  run.print_rows(rows);
}

void list_versions(Invocation& run, const Words& /*words*/) {
  std::set<std::string> versions;
  for (const auto& kind : run.all_kinds()) versions.insert(kind.api_version());
  for (const auto& version : versions) run.shell.print(version + "\n");
}

void ask_can_i(Invocation& run, const Words& words) {
  if (run.flags.is_on("list")) {
    if (!words.empty() || run.flags.has("quiet") || run.flags.has("all-namespaces") || run.flags.has("subresource"))
      give_up(
          "list option can't be specified with neither quiet, all-namespaces nor subresource options, or arguments");
    return list_own_rights(run);
  }
  if (run.flags.has("no-headers")) give_up("--no-headers cannot be set without --list specified");
  if (words.size() != 2) give_up("you must specify two arguments: verb resource or verb resource/resourceName.");
  Json spec;
  if (words[1].starts_with('/')) {
    if (run.flags.has("subresource")) give_up("--subresource can not be used with NonResourceURL");
    spec["nonResourceAttributes"] = {{"verb", words[0]}, {"path", words[1]}};
  } else {
    const auto slash = std::min(words[1].find('/'), words[1].size());
    Kind kind{.plural = words[1].substr(0, slash)};
    run.all_kinds();
    const auto unknown =
        kind.plural == "*" ? std::nullopt : refusal_of([&] { kind = run.kinds_named(kind.plural).at(0); });
    if (unknown) run.shell.fail(fmt::format("Warning: the server doesn't have a resource type '{}'\n", kind.plural));
    if (!kind.is_namespaced && !run.namespace_().empty()) {
      run.shell.fail(fmt::format("Warning: resource '{}' is not namespace scoped{}\n", kind.plural,
                                 kind.group.empty() ? "" : " in group '" + kind.group + "'"));
    }
    spec["resourceAttributes"] = {{"verb", words[0]},
                                  {"namespace", run.namespace_()},
                                  {"group", kind.group},
                                  {"resource", kind.plural},
                                  {"subresource", run.flags.value("subresource")},
                                  {"name", words[1].substr(std::min(slash + 1, words[1].size()))}};
  }
  const Json review = run.api.write("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {{"spec", spec}});
  const bool is_allowed = json_at(review, "status.allowed") == true;
  std::string answer = is_allowed ? "yes" : "no";
  for (const char* field : {"status.reason", "status.evaluationError"}) {
    if (!is_allowed && !text_at(review, field).empty()) answer += " - " + text_at(review, field);
  }
  if (!run.flags.is_on("quiet")) run.shell.print(answer + "\n");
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
