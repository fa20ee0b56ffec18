// More kinds that kubectl makes from flags: roles and their bindings, Services, Ingresses and others.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr const char* kGroupOfRoles = "rbac.authorization.k8s.io";

Json number_or_name(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit) ? Json(whole_number(text)) : Json(text);
}

bool is_for_cluster(const Invocation& run) {
  return run.flags.operands.at(1).starts_with("cluster");
}

// By group. A name is "TYPE[.GROUP][/SUBRESOURCE]".
std::map<std::string, Words> resources_of_role(Invocation& run) {
  std::map<std::string, Words> resources;
  for (const auto& name : list_in_flag(run.flags, "resource")) {
    const auto slash = std::min(name.find('/'), name.size());
    Kind kind{.group = name.substr(0, slash).substr(std::min<std::size_t>(2, slash)), .plural = "*"};
    if (!name.starts_with('*')) kind = run.kinds_named(name.substr(0, slash)).at(0);
    resources[kind.group].push_back(kind.plural + name.substr(slash));
  }
  return resources;
}

// "HOST/PATH=SERVICE:PORT[,tls[=SECRET]]". A star after the path makes it a prefix.
void add_ingress_rule(Json& spec, const std::string& rule) {
  const auto slash = rule.find('/'), equals = rule.find('=', slash), colon = rule.find(':', equals);
  const auto comma = std::min(rule.find(',', colon), rule.size());
  if (colon == rule.npos)
    give_up(fmt::format("rule {} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]", rule));
  const std::string host = rule.substr(0, slash);
  const bool is_prefix = rule[equals - 1] == '*';
  const Json port = number_or_name(rule.substr(colon + 1, comma - colon - 1));
  Json path{{"path", rule.substr(slash, equals - slash - (is_prefix ? 1 : 0))},
            {"pathType", is_prefix ? "Prefix" : "Exact"}};
  path["backend"]["service"]["name"] = rule.substr(equals + 1, colon - equals - 1);
  path["backend"]["service"]["port"][port.is_number() ? "number" : "name"] = port;
  Json& rules = spec["rules"];
  if (rules.is_null()) rules = Json::array();
  auto same = std::find_if(rules.begin(), rules.end(), [&](const Json& one) { return text_at(one, "host") == host; });
  if (same == rules.end()) same = rules.insert(rules.end(), host.empty() ? Json::object() : Json{{"host", host}});
  (*same)["http"]["paths"].push_back(std::move(path));
  if (comma == rule.size()) return;
  Json tls = Json::object();
  if (!host.empty()) tls["hosts"].push_back(host);
  if (const auto secret = rule.find('=', comma); secret != rule.npos) tls["secretName"] = rule.substr(secret + 1);
  if (std::count(spec["tls"].begin(), spec["tls"].end(), tls) == 0) spec["tls"].push_back(std::move(tls));
}

Json ports_to_expose(Invocation& run, const Target& source) {
  Json ports = Json::array();
  const auto add = [&](const Json& number, const Json& target, const std::string& protocol) {
    ports.push_back(
        {{"port", number},
         {"protocol", run.flags.value("protocol", protocol.empty() ? "TCP" : protocol)},
         {"targetPort", run.flags.has("target-port") ? number_or_name(run.flags.value("target-port")) : target}});
  };
  for (const auto& port : list_in_flag(run.flags, "port")) add(number_or_name(port), number_or_name(port), "");
  if (ports.empty()) {
    for (const Json& port : json_at(source.manifest, "spec.ports"))
      add(json_at(port, "port"), json_at(port, "port"), text_at(port, "protocol"));
    const Json::json_pointer containers(pod_spec_pointer(source.kind) + "/containers");
    for (const Json& container : source.manifest.value(containers, Json::array())) {
      for (const Json& port : json_at(container, "ports"))
        add(json_at(port, "containerPort"), json_at(port, "containerPort"), text_at(port, "protocol"));
    }
  }
  if (ports.empty() && run.flags.value("cluster-ip") != "None")
    give_up("couldn't find port via --port flag or introspection");
  for (std::size_t i = 0; ports.size() > 1 && i < ports.size(); ++i) ports[i]["name"] = fmt::format("port-{}", i + 1);
  return ports;
}

}  // namespace

Words list_in_flag(const Flags& flags, const std::string& name) {
  Words items;
  for (const auto& value : flags.all(name)) {
    for (auto item : split(value, ',')) items.emplace_back(item);
  }
  return items;
}

Json pairs_in_flag(const Flags& flags, const std::string& name) {
  Json pairs = Json::object();
  for (const auto& pair : list_in_flag(flags, name)) {
    const auto equals = pair.find('=');
    if (equals == 0 || equals == pair.npos) give_up(fmt::format("invalid --{} {}, expected key=value", name, pair));
    pairs[pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  return pairs;
}

std::string pod_spec_pointer(const Kind& kind) {
  if (kind.name == "Pod") return "/spec";
  return kind.name == "CronJob" ? "/spec/jobTemplate/spec/template/spec" : "/spec/template/spec";
}

void create_role(Invocation& run, const Words& words) {
  Target role = new_object(run, words, kGroupOfRoles, is_for_cluster(run) ? "ClusterRole" : "Role");
  const Words verbs = list_in_flag(run.flags, "verb");
  if (verbs.empty()) give_up("at least one verb must be specified");
  Json& rules = role.manifest["rules"];
  for (const auto& [group, resources] : resources_of_role(run)) {
    rules.push_back({{"apiGroups", Words{group}}, {"resources", resources}, {"verbs", verbs}});
    if (run.flags.has("resource-name")) rules.back()["resourceNames"] = list_in_flag(run.flags, "resource-name");
  }
  if (run.flags.has("non-resource-url"))
    rules.push_back({{"nonResourceURLs", list_in_flag(run.flags, "non-resource-url")}, {"verbs", verbs}});
  if (rules.empty()) give_up("at least one resource must be specified");
  create_object(run, role, "kubectl-create");
}

void create_binding(Invocation& run, const Words& words) {
  Target binding = new_object(run, words, kGroupOfRoles, is_for_cluster(run) ? "ClusterRoleBinding" : "RoleBinding");
  if (run.flags.has("role") == run.flags.has("clusterrole"))
    give_up("exactly one of clusterrole or role must be specified");
  binding.manifest["roleRef"] = {{"apiGroup", kGroupOfRoles},
                                 {"kind", run.flags.has("role") ? "Role" : "ClusterRole"},
                                 {"name", run.flags.value("role", run.flags.value("clusterrole"))}};
  for (const auto& [flag, kind] : {std::pair("user", "User"), {"group", "Group"}}) {
    for (const auto& name : run.flags.all(flag))
      binding.manifest["subjects"].push_back({{"apiGroup", kGroupOfRoles}, {"kind", kind}, {"name", name}});
  }
  for (const auto& account : run.flags.all("serviceaccount")) {
    const auto parts = split(account, ':');
    if (parts.size() != 2) give_up("serviceaccount must be <namespace>:<name>");
    binding.manifest["subjects"].push_back({{"kind", "ServiceAccount"}, {"name", parts[1]}, {"namespace", parts[0]}});
  }
  create_from_flags(run, binding, to_lower(binding.kind.name) + ":");
}

void create_cron_job(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "batch", "CronJob");
  made.manifest["spec"]["schedule"] = run.flags.required("schedule");
  made.manifest["spec"]["jobTemplate"]["metadata"]["name"] = made.name;
  Json& pod = made.manifest[Json::json_pointer(pod_spec_pointer(made.kind))];
  pod["containers"].push_back(new_container(run, made.name, run.flags.required("image")));
  pod["restartPolicy"] = run.flags.value("restart", "OnFailure");
  create_from_flags(run, made, "cronjob:");
}

void create_service(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "", "Service");
  const std::string& type = run.flags.operands.at(2);
  Json& spec = made.manifest["spec"];
  spec["type"] = type == "clusterip" ? "ClusterIP" : type == "nodeport" ? "NodePort" : "LoadBalancer";
  spec["selector"] = made.manifest["metadata"]["labels"] = {{"app", made.name}};
  if (run.flags.has("clusterip")) spec["clusterIP"] = run.flags.value("clusterip");
  for (const auto& pair : list_in_flag(run.flags, "tcp")) {
    const auto numbers = split(pair, ':');
    spec["ports"].push_back({{"name", fmt::format("{}", fmt::join(numbers, "-"))},
                             {"port", number_or_name(numbers.front())},
                             {"protocol", "TCP"},
                             {"targetPort", number_or_name(numbers.back())}});
    if (run.flags.has("node-port")) spec["ports"].back()["nodePort"] = run.flags.number("node-port", 0);
  }
  create_from_flags(run, made, "service:");
}

void create_ingress(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "networking.k8s.io", "Ingress");
  run.flags.required("rule");
  for (const auto& rule : run.flags.all("rule")) add_ingress_rule(made.manifest["spec"], rule);
  if (run.flags.has("class")) made.manifest["spec"]["ingressClassName"] = run.flags.value("class");
  for (const auto& pair : run.flags.all("annotation"))
    made.manifest["metadata"]["annotations"][pair.substr(0, pair.find('='))] = pair.substr(pair.find('=') + 1);
  create_from_flags(run, made, "ingress:");
}

void create_quota(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "", "ResourceQuota");
  made.manifest["spec"]["hard"] = pairs_in_flag(run.flags, "hard");
  create_from_flags(run, made, "quota:");
}

void create_priority_class(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "scheduling.k8s.io", "PriorityClass");
  made.manifest["value"] = run.flags.number("value", 0);
  made.manifest["preemptionPolicy"] = run.flags.value("preemption-policy", "PreemptLowerPriority");
  if (run.flags.is_on("global-default")) made.manifest["globalDefault"] = true;
  if (run.flags.has("description")) made.manifest["description"] = run.flags.value("description");
  create_from_flags(run, made, "priorityclass:");
}

void create_budget(Invocation& run, const Words& words) {
  Target made = new_object(run, words, "policy", "PodDisruptionBudget");
  run.flags.required("selector");
  made.manifest["spec"]["selector"]["matchLabels"] = pairs_in_flag(run.flags, "selector");
  for (const auto& [flag, field] :
       {std::pair("min-available", "minAvailable"), {"max-unavailable", "maxUnavailable"}}) {
    if (run.flags.has(flag)) made.manifest["spec"][field] = number_or_name(run.flags.value(flag));
  }
  create_from_flags(run, made, "poddisruptionbudgets:");
}

void create_token(Invocation& run, const Words& words) {
  const Target account = new_object(run, words, "", "ServiceAccount");
  Json spec{{"audiences", run.flags.all("audience")}};
  if (run.flags.has("duration")) spec["expirationSeconds"] = run.flags.duration("duration", 0s) / 1s;
  run.shell.print(text_at(run.api.write("POST", account.path() + "/token", {{"spec", spec}}), "status.token") + "\n");
}

void expose_objects(Invocation& run, const Words& words) {
  run.for_each_object(words, [&](const Target& source) {
    Target service = new_object(run, {run.flags.value("name", source.name)}, "", "Service");
    const Json& own = json_at(source.manifest, "metadata.labels");
    const Json& selector = json_at(source.manifest, "spec.selector");
    Json& spec = service.manifest["spec"];
    spec["selector"] = run.flags.has("service-selector") ? pairs_in_flag(run.flags, "service-selector")
                       : source.kind.name == "Pod"       ? own
                       : source.kind.group == "apps"     ? json_at(selector, "matchLabels")
                                                         : selector;
    if (spec["selector"].empty()) give_up("couldn't retrieve selectors via --selector flag or introspection");
    spec["ports"] = ports_to_expose(run, source);
    if (run.flags.has("type")) spec["type"] = run.flags.value("type");
    if (run.flags.has("cluster-ip")) spec["clusterIP"] = run.flags.value("cluster-ip");
    const Json labels = run.flags.has("labels") ? pairs_in_flag(run.flags, "labels") : own;
    if (!labels.empty()) service.manifest["metadata"]["labels"] = labels;
    create_object(run, service, "kubectl-expose", "exposed");
  });
}

void autoscale_objects(Invocation& run, const Words& words) {
  run.flags.required("max");
  const std::string cpu = run.flags.value("cpu");
  if (!cpu.empty() && !cpu.ends_with('%')) give_up("kubeloop: --cpu is simulated only with a percentage");
  run.for_each_object(words, [&](const Target& source) {
    Target made = new_object(run, {run.flags.value("name", source.name)}, "autoscaling", "HorizontalPodAutoscaler");
    Json& spec = made.manifest["spec"];
    spec["scaleTargetRef"] = {
        {"apiVersion", source.kind.api_version()}, {"kind", source.kind.name}, {"name", source.name}};
    spec["minReplicas"] = run.flags.number("min", 1);
    spec["maxReplicas"] = run.flags.number("max", 1);
    if (const auto percent = run.flags.number("cpu-percent", whole_number(cpu)); percent > 0)
      spec["targetCPUUtilizationPercentage"] = percent;
    create_object(run, made, "kubectl-autoscale", "autoscaled");
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
