// Reads the tables of default roles (tables/README.md has their format), and makes objects of them.
#include "apiserver/authorization/default_policy.hpp"

#include <array>
#include <mutex>
#include <span>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr const char* kAutoUpdate = "rbac.authorization.kubernetes.io/autoupdate";
constexpr const char* kAggregateTo = "rbac.authorization.k8s.io/aggregate-to-";

PolicyRule read_table_rule(const std::vector<std::string_view>& words) {
  auto list = [&](std::size_t column) {
    std::vector<std::string> items;
    if (column >= words.size()) return items;
    for (auto item : split(words[column], ',')) items.emplace_back(item == "core" ? "" : item);
    return items;
  };
  if (words.size() == 2) return {.verbs = list(0), .nonResourceURLs = list(1)};
  return {list(0), list(1), list(2), list(3)};
}

RoleBinding read_table_binding(const DefaultRole& role, std::span<const std::string_view> subjects) {
  RoleBinding binding{role.namespace_, role.name, role.namespace_.empty() ? "ClusterRole" : "Role", role.name};
  for (auto subject : subjects) {
    const auto parts = split(subject, '=');
    const std::string kind(parts.at(0)), name(parts.at(1));
    binding.subjects.push_back({kind, name, kind == "ServiceAccount" ? "kube-system" : ""});
  }
  return binding;
}

DefaultRole begin_table_role(std::string_view path, const std::vector<DefaultRole>& earlier) {
  const auto names = split(path, '/');
  DefaultRole role{std::string(names.size() > 1 ? names[0] : ""), std::string(names.back())};
  std::map<std::string_view, const DefaultRole*> parts;
  for (const auto& other : earlier) {
    if (other.part_of == role.name) parts[other.name] = &other;
  }
  for (const auto& [name, part] : parts) role.rules.insert(role.rules.end(), part->rules.begin(), part->rules.end());
  role.is_aggregate = !parts.empty();
  return role;
}

void read_role_table(std::string_view text, std::vector<DefaultRole>& roles) {
  for (auto line : split(text, '\n')) {
    if (line.empty() || line.starts_with('#')) continue;
    const auto words = split(line.substr(line.find_first_not_of(' ')), ' ');
    if (words[0] == "role") {
      roles.push_back(begin_table_role(words.at(1), roles));
    } else if (words[0] == "part-of") {
      roles.back().part_of = words.at(1);
    } else if (words[0] == "bound") {
      roles.back().binding = read_table_binding(roles.back(), std::span(words).subspan(1));
    } else if (words[0] == "binding-name") {
      roles.back().binding.value().name = words.at(1);
    } else {
      roles.back().rules.push_back(read_table_rule(words));
    }
  }
}

struct ReleaseDefaults {
  std::once_flag is_read;
  std::vector<DefaultRole> roles;
  Policy policy;
};

const ReleaseDefaults& defaults_of_release(KubernetesRelease release) {
  static std::array<ReleaseDefaults, std::size(kReleases)> all;
  ReleaseDefaults& defaults = all[release_index(release)];
  std::call_once(defaults.is_read, [&] {
    const api::FeatureGates gates(release);
    for (const auto& table : embedded_roles()) read_role_table(api::apply_gates(table.text, gates), defaults.roles);
    for (const auto& role : defaults.roles) {
      defaults.policy.put_role(role.namespace_, role.name, role.rules);
      if (role.binding) defaults.policy.put_binding(*role.binding);
    }
  });
  return defaults;
}

Json default_document(std::string_view kind, const std::string& namespace_, const std::string& name) {
  Json object{{"apiVersion", "rbac.authorization.k8s.io/v1"}, {"kind", kind}};
  Json& metadata = object["metadata"];
  metadata["name"] = name;
  if (!namespace_.empty()) metadata["namespace"] = namespace_;
  metadata["labels"]["kubernetes.io/bootstrapping"] = name.starts_with("kubeloop:") ? "kubeloop" : "rbac-defaults";
  metadata["annotations"][kAutoUpdate] = "true";
  return object;
}

void add_missing_items(Json& stored, const Json& wanted, const char* list) {
  for (const Json& item : member(wanted, list)) {
    if (std::ranges::count(member(stored, list), item) == 0) stored[list].push_back(item);
  }
}

}  // namespace

Json DefaultRole::role_document() const {
  Json role = default_document(namespace_.empty() ? "ClusterRole" : "Role", namespace_, name);
  for (const auto& rule : rules) role["rules"].push_back(rule.document());
  if (!part_of.empty()) role["metadata"]["labels"][kAggregateTo + part_of] = "true";
  if (is_aggregate) role["aggregationRule"]["clusterRoleSelectors"][0]["matchLabels"][kAggregateTo + name] = "true";
  return role;
}

Json DefaultRole::binding_document() const {
  Json object = default_document(binding->kind(), namespace_, binding->name);
  object["roleRef"] = {{"apiGroup", kRolesGroup}, {"kind", binding->role_kind}, {"name", name}};
  for (const auto& subject : binding->subjects) {
    Json& added = object["subjects"].emplace_back(Json{{"kind", subject.kind}, {"name", subject.name}});
    if (subject.namespace_.empty()) {
      added["apiGroup"] = kRolesGroup;
    } else {
      added["namespace"] = subject.namespace_;
    }
  }
  return object;
}

const std::vector<DefaultRole>& default_roles(KubernetesRelease release) {
  return defaults_of_release(release).roles;
}

const Policy& default_policy(KubernetesRelease release) {
  return defaults_of_release(release).policy;
}

Json reconciled(Json stored, const Json& wanted) {
  Json& metadata = stored["metadata"];
  if (text_at(member(metadata, "annotations"), kAutoUpdate) == "false") return stored;
  for (const char* map : {"labels", "annotations"}) {
    for (const auto& entry : wanted["metadata"][map].items()) metadata[map].emplace(entry.key(), entry.value());
  }
  if (member(stored, "roleRef") != member(wanted, "roleRef")) {
    stored["roleRef"] = wanted["roleRef"];
    stored.erase("subjects");  // they were given another role
  }
  add_missing_items(stored, wanted, "subjects");
  if (wanted.contains("aggregationRule")) {
    add_missing_items(stored["aggregationRule"], wanted["aggregationRule"], "clusterRoleSelectors");
  } else {
    stored.erase("aggregationRule");
    add_missing_items(stored, wanted, "rules");
  }
  return stored;
}

}  // namespace kubeloop::apiserver
