// kubectl set: image, env, resources, serviceaccount, selector and subject.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

using ObjectChange = std::function<void(const Target& target, Json& changed)>;

// An object that stays the same is reported only if `reports_all`.
void set_in_objects(Invocation& run, const Words& words, const std::string& done, bool reports_all,
                    const ObjectChange& change) {
  run.for_each_object(words, [&](Target target) {
    if (run.flags.is_on("local")) target.manifest = as_typed(target);
    Json changed = target.manifest;
    change(target, changed);
    record_command(run, changed);
    if (changed == target.manifest && !reports_all) return;
    report_typed(run, target, send_change(run, target, changed, "kubectl-set"), done);
  });
}

Json& pod_spec_to_set(const Target& target, Json& object) {
  const auto where = pod_spec_pointer(target.kind);
  if (!where) give_up(fmt::format("{} the object is not a pod or does not have a pod template", target.label()));
  return object[*where];
}

// The containers and init containers whose name fits a pattern with "*".
std::vector<Json*> containers_matching(Invocation& run, Json& spec, const std::string& pattern) {
  std::vector<Json*> found;
  for (const char* list : {"containers", "initContainers"}) {
    if (!spec.contains(list)) continue;
    for (Json& container : spec[list]) {
      if (matches_pattern(pattern, text_at(container, "name"), &run.shell.process())) found.push_back(&container);
    }
  }
  return found;
}

struct VariableChanges {
  Json::array_t set;
  std::set<std::string> removed;

  // "NAME=VALUE" or "NAME-"
  void add(const std::string& text) {
    if (const auto equals = text.find('='); equals != text.npos && equals > 0) {
      set.push_back({{"name", text.substr(0, equals)}});
      if (equals + 1 < text.size()) set.back()["value"] = text.substr(equals + 1);
    } else if (text.size() > 1 && text.ends_with('-')) {
      removed.insert(text.substr(0, text.size() - 1));
    } else {
      give_up("unknown environment variable: " + text);
    }
  }
};

// For --from=configmap/NAME or secret/NAME.
void add_variables_from(Invocation& run, VariableChanges& changes) {
  const std::string from = run.flags.value("from");
  if (!from.contains('/')) give_up("--from needs the form configmap/NAME or secret/NAME");
  const Target source =
      run.target_in_namespace(run.kinds_named(from.substr(0, from.find('/'))).at(0), from.substr(from.find('/') + 1));
  const bool is_secret = source.kind.name == "Secret";
  if (!is_secret && source.kind.name != "ConfigMap") give_up("unsupported resource specified in --from");
  const Json object = run.api.get(source.path());
  const Words keys = list_in_flag(run.flags, "keys");
  for (const auto& entry : json_at(object, "data").items()) {
    if (!keys.empty() && std::ranges::count(keys, entry.key()) == 0) continue;
    std::string name = with_case(entry.key(), true);
    std::ranges::replace_if(name, [](char c) { return c == '-' || c == '.'; }, '_');
    if (name != entry.key()) run.shell.fail(fmt::format("Warning: key {} transferred to {}", entry.key(), name));
    Json variable{{"name", name}};
    variable["valueFrom"][is_secret ? "secretKeyRef" : "configMapKeyRef"] = {{"name", source.name},
                                                                             {"key", entry.key()}};
    changes.set.push_back(std::move(variable));
  }
}

VariableChanges wanted_variables(Invocation& run, const Words& operands) {
  VariableChanges changes;
  Words texts = run.flags.all("env");
  texts.insert(texts.end(), operands.begin(), operands.end());
  for (const auto& text : texts) {
    if (text != "-") {
      changes.add(text);
      continue;
    }
    while (const auto line = run.shell.read_line()) {
      run.shell.use_memory(line->size() + sizeof(Json));
      const std::string pair(trim(std::string_view(*line).substr(0, line->find('#'))));
      if (pair.contains('=')) changes.add(pair);
    }
  }
  if (run.flags.has("keys") && !run.flags.has("from"))
    give_up("when specifying --keys, a configmap or secret must be provided with --from");
  if (run.flags.has("from")) add_variables_from(run, changes);
  for (Json& variable : changes.set) variable["name"] = run.flags.value("prefix") + text_at(variable, "name");
  return changes;
}

void change_variables(Invocation& run, Json& container, const VariableChanges& changes) {
  const Json& present = json_at(container, "env");
  Json::array_t variables(present.begin(), present.end());
  for (const Json& wanted : changes.set) {
    run.shell.scan(variables.size() * sizeof(Json));
    const auto same =
        std::ranges::find_if(variables, [&](const Json& one) { return json_at(one, "name") == wanted["name"]; });
    if (same == variables.end()) {
      variables.push_back(wanted);
      continue;
    }
    if (!run.flags.is_on("overwrite", true) && text_at(*same, "value") != text_at(wanted, "value")) {
      give_up(fmt::format("'{}' already has a value ({}), and --overwrite is false", text_at(wanted, "name"),
                          text_at(*same, "value")));
    }
    *same = wanted;
  }
  std::erase_if(variables, [&](const Json& one) { return changes.removed.contains(text_at(one, "name")); });
  container["env"] = variables;
  if (variables.empty()) container.erase("env");
}

// The line of --list.
std::string listed_variable(Invocation& run, const Target& target, const Json& variable) {
  const std::string name = text_at(variable, "name");
  const Json& source = json_at(variable, "valueFrom");
  if (source.is_null()) return name + "=" + text_at(variable, "value");
  const bool is_secret = source.contains("secretKeyRef");
  const Json& reference = json_at(source, is_secret ? "secretKeyRef" : "configMapKeyRef");
  const std::string owner = text_at(reference, "name"), key = text_at(reference, "key");
  const std::string type = is_secret ? "secret" : "configmap";
  if (run.flags.is_on("resolve")) {
    if (reference.is_null()) give_up("kubeloop: --resolve is simulated only for ConfigMaps and Secrets");
    const Json object = run.api.get(Target{Kind{"", "v1", type + "s"}, target.namespace_, owner}.path());
    if (!json_at(object, "data").contains(key)) give_up(fmt::format("key {} not found in {} {}", key, type, owner));
    const std::string value = api::text_at(object["data"], key);
    return name + "=" + (is_secret ? crypto::base64_decode(value).value_or("") : value);
  }
  if (!reference.is_null()) return fmt::format("# {} from {} {}, key {}", name, type, owner, key);
  if (source.contains("fieldRef"))
    return fmt::format("# {} from field path {}", name, text_at(source, "fieldRef.fieldPath"));
  const std::string container = text_at(source, "resourceFieldRef.containerName");
  return fmt::format("# {} from resource field {}{}", name, text_at(source, "resourceFieldRef.resource"),
                     container.empty() ? "" : " (" + container + ")");
}

}  // namespace

void set_images(Invocation& run, const Words& words) {
  const auto split = split_off_changes(words, "=", "image");
  if (split.second.empty()) give_up("at least one image update is required");
  for (const auto& change : split.second) {
    if (!change.contains('=') || change.starts_with('=') || change.ends_with('='))
      give_up("invalid image format: " + change);
    if (change.starts_with("*=") && split.second.size() > 1)
      give_up("all containers are already specified by *, but saw more than one container_name=container_image pairs");
  }
  set_in_objects(run, split.first, "image updated", false, [&](const Target& target, Json& object) {
    for (const auto& change : split.second) {
      const std::string name = change.substr(0, change.find('='));
      const auto found =
          containers_matching(run, pod_spec_to_set(target, object), name == "*" ? name : with_escaped_signs(name));
      for (Json* container : found) (*container)["image"] = change.substr(name.size() + 1);
      if (found.empty())
        run.exit_code = run.shell.fail(fmt::format("error: unable to find container named \"{}\"", name));
    }
  });
}

void set_variables(Invocation& run, const Words& words) {
  const auto split = split_off_changes(words, "=", "environment");
  const bool lists = run.flags.is_on("list");
  if (lists && run.flags.has("output")) give_up("--list and --output may not be specified together");
  const VariableChanges changes = wanted_variables(run, split.second);
  const std::string pattern = run.flags.value("containers", "*");
  set_in_objects(run, split.first, "env updated", false, [&](const Target& target, Json& object) {
    const auto found = containers_matching(run, pod_spec_to_set(target, object), pattern);
    if (found.empty()) {
      run.shell.fail(fmt::format("Warning: {}/{} does not have any containers matching \"{}\"", target.kind.name,
                                 target.name, pattern));
    }
    for (Json* container : found) {
      change_variables(run, *container, changes);
      if (!lists) continue;
      run.shell.print(
          fmt::format("# {} {}, container {}\n", target.kind.name, target.name, text_at(*container, "name")));
      for (const Json& one : json_at(*container, "env")) run.shell.print(listed_variable(run, target, one) + "\n");
    }
    if (lists) object = target.manifest;
  });
}

void set_resources(Invocation& run, const Words& words) {
  Json resources;
  for (const char* part : {"limits", "requests"}) {
    if (!run.flags.value(part).empty()) resources[part] = quantities_in_flag(run.flags, part);
  }
  if (resources.is_null())
    give_up("you must specify an update to requests or limits (in the form of --requests/--limits)");
  const std::string pattern = run.flags.value("containers", "*");
  set_in_objects(run, words, "resource requirements updated", false, [&](const Target& target, Json& object) {
    const auto found = containers_matching(run, pod_spec_to_set(target, object), pattern);
    if (found.empty()) give_up("unable to find container named " + pattern);
    for (Json* container : found) (*container)["resources"].merge_patch(resources);
  });
}

void set_account(Invocation& run, const Words& words) {
  if (words.empty()) give_up("serviceaccount is required");
  set_in_objects(run, Words(words.begin(), words.end() - 1), "serviceaccount updated", true,
                 [&](const Target& target, Json& object) {
                   pod_spec_to_set(target, object)["serviceAccountName"] = words.back();
                 });
}

void set_selector(Invocation& run, const Words& words) {
  if (words.empty()) give_up("one selector is required");
  const Json selector = selector_from_text(words.back());
  set_in_objects(run, Words(words.begin(), words.end() - 1), "selector updated", true,
                 [&](const Target& target, Json& object) {
                   if (target.kind.name != "Service") give_up("setting a selector is only supported for Services");
                   if (selector.contains("matchExpressions")) give_up("match expression not supported on this object");
                   object["spec"]["selector"] = json_at(selector, "matchLabels");
                 });
}

void set_subjects(Invocation& run, const Words& words) {
  const Json wanted = subjects_in_flags(run.flags);
  if (wanted.empty()) give_up("you must specify at least one value of user, group or serviceaccount");
  set_in_objects(run, words, "subjects updated", false, [&](const Target& target, Json& object) {
    if (!target.kind.name.ends_with("RoleBinding"))
      give_up("setting subjects is only supported for RoleBinding/ClusterRoleBinding");
    for (Json subject : wanted) {
      if (json_at(subject, "namespace") == "") {
        if (!target.kind.is_namespaced)
          give_up("serviceaccount must be <namespace>:<name>, namespace must be specified");
        subject["namespace"] = run.namespace_();
      }
      const Json& present = json_at(object, "subjects");
      run.shell.scan(present.size() * sizeof(Json));
      if (std::count(present.begin(), present.end(), subject) == 0) object["subjects"].push_back(subject);
    }
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
