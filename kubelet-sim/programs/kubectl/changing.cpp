// The commands of kubectl that patch objects: patch, label, annotate, scale, set image, rollout restart, cordon, taint.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// The words that name objects, and those after them that say "KEY=VALUE" or "KEY-".
std::pair<Words, Words> split_off_changes(const Words& words, std::string_view marks) {
  const auto first = std::ranges::find_if(
      words, [&](const auto& word) { return word.find_first_of(marks) != word.npos || word.ends_with('-'); });
  return {Words(words.begin(), first), Words(first, words.end())};
}

void change_pairs(Invocation& run, const Words& words, const std::string& verb, const std::string& part,
                  const std::string& done) {
  const auto split = split_off_changes(words, "=");
  const std::string noun = part.substr(0, part.size() - 1);
  if (split.second.empty()) give_up(fmt::format("at least one {} update is required", noun));
  run.for_each_object(split.first, [&](const Target& target) {
    Json changes = Json::object();
    bool has_new_value = false;
    for (const auto& change : split.second) {
      const auto equals = change.find('=');
      if (equals == change.npos && !change.ends_with('-')) give_up(fmt::format("invalid {} format: {}", noun, change));
      const std::string key = change.substr(0, std::min(equals, change.size() - 1));
      const Json value = equals == change.npos ? Json() : Json(change.substr(equals + 1));
      const Json& old = api::member_of(json_at(target.manifest, "metadata." + part), key);
      if (old == value) continue;
      if (old.is_string() && value.is_string() && !run.flags.is_on("overwrite")) {
        const auto conflict = fmt::format("'{}' already has a value ({})", key, old.get<std::string>());
        give_up(verb == "label" ? conflict + ", and --overwrite is false"
                                : "--overwrite is false but found the following declared annotation(s): " + conflict);
      }
      has_new_value |= value.is_string();
      changes[key] = value;
    }
    Json patch;
    patch["metadata"][part] = changes;
    const Json result = run.api.patch(target.path() + run.write_query("kubectl-" + verb), "merge", patch);
    run.report(target, result, verb != "label" || has_new_value ? done : changes.empty() ? "not labeled" : "unlabeled");
  });
}

void set_unschedulable(Invocation& run, Words words, bool is_wanted) {
  if (words.empty() || !words[0].contains('/')) words.insert(words.begin(), "nodes");
  const std::string done = is_wanted ? "cordoned" : "uncordoned";
  run.for_each_object(words, [&](const Target& node) {
    if ((json_at(node.manifest, "spec.unschedulable") == true) == is_wanted)
      return run.report(node, node.manifest, "already " + done);
    Json patch;
    patch["spec"]["unschedulable"] = is_wanted ? Json(true) : Json();
    run.report(node, run.api.patch(node.path() + run.write_query("kubectl"), "merge", patch), done);
  });
}

// `change` is "KEY[=VALUE]:EFFECT", or "KEY[:EFFECT]-". Returns what it has done.
std::string change_taint(const Invocation& run, const Target& node, std::string change, Json::array_t& taints) {
  const bool removes = change.ends_with('-');
  if (removes) change.pop_back();
  const auto colon = change.find(':'), equals = change.find('=');
  const std::string key = change.substr(0, std::min(colon, equals)),
                    effect = colon == change.npos ? "" : change.substr(colon + 1);
  if (effect.empty() && !removes) give_up("invalid taint spec: " + change);
  const auto removed = std::erase_if(taints, [&](const Json& one) {
    return text_at(one, "key") == key && (effect.empty() || text_at(one, "effect") == effect);
  });
  if (removes && removed == 0) give_up(fmt::format("taint \"{}\" not found", change));
  if (removes) return "untainted";
  if (removed > 0 && !run.flags.is_on("overwrite"))
    give_up(
        fmt::format("node {} already has {} taint(s) with same effect(s) and --overwrite is false", node.name, key));
  Json taint{{"key", key}, {"effect", effect}};
  if (equals < colon) taint["value"] = change.substr(equals + 1, colon - equals - 1);
  taints.insert(taints.begin(), std::move(taint));
  return run.flags.is_on("overwrite") ? "modified" : "tainted";
}

}  // namespace

void patch_objects(Invocation& run, const Words& words) {
  const std::string type = run.flags.value("type", "strategic");
  if (type != "strategic" && type != "merge" && type != "json")
    give_up(fmt::format("--type must be one of [json merge strategic], not \"{}\"", type));
  const auto text =
      run.flags.has("patch-file") ? read_file(run.shell, run.flags.value("patch-file")) : run.flags.value("patch");
  const auto patch = read_yaml(run.shell, text, "the patch");
  if (patch.empty()) give_up("must specify --patch or --patch-file containing the contents of the patch");
  const std::string part = run.flags.has("subresource") ? "/" + run.flags.value("subresource") : "";
  run.for_each_object(words, [&](const Target& target) {
    const Json result = run.api.patch(target.path() + part + run.write_query("kubectl-patch"),
                                      type == "strategic" ? "strategic-merge" : type, patch[0]);
    run.report(target, result, result == target.manifest ? "patched (no change)" : "patched");
  });
}

void label_objects(Invocation& run, const Words& words) {
  change_pairs(run, words, "label", "labels", "labeled");
}

void annotate_objects(Invocation& run, const Words& words) {
  change_pairs(run, words, "annotate", "annotations", "annotated");
}

void scale_objects(Invocation& run, const Words& words) {
  run.flags.required("replicas");
  Json patch;
  patch["spec"]["replicas"] = run.flags.number("replicas", 0);
  if (patch["spec"]["replicas"] < 0)
    give_up("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0");
  const auto count = run.for_each_object(words, [&](const Target& target) {
    const auto present = integer_at(target.manifest, "spec.replicas"),
               expected = run.flags.number("current-replicas", present);
    if (expected != present) give_up(fmt::format("Expected replicas to be {}, was {}", expected, present));
    run.api.patch(target.path() + "/scale" + run.write_query("kubectl"), "merge", patch);
    run.report(target, target.manifest, "scaled");
  });
  if (count == 0 && run.exit_code == 0) give_up("no objects passed to scale");
}

void set_images(Invocation& run, const Words& words) {
  const auto split = split_off_changes(words, "=");
  if (split.second.empty()) give_up("at least one image update is required");
  run.for_each_object(split.first, [&](const Target& target) {
    const Json::json_pointer where(pod_spec_pointer(target.kind));
    const Json spec = target.manifest.value(where, Json());
    Json patch;
    for (const auto& change : split.second) {
      const std::string name = change.substr(0, change.find('=')), image = change.substr(change.find('=') + 1);
      bool is_found = false;
      for (const char* list : {"containers", "initContainers"}) {
        for (const Json& container : json_at(spec, list)) {
          run.shell.take_step();
          if (name != "*" && text_at(container, "name") != name) continue;
          is_found = true;
          if (text_at(container, "image") != image)
            patch[where][list].push_back({{"name", text_at(container, "name")}, {"image", image}});
        }
      }
      if (!is_found) run.exit_code = run.shell.fail(fmt::format("error: unable to find container named \"{}\"", name));
    }
    if (patch.is_null()) return;
    run.report(target, run.api.patch(target.path() + run.write_query("kubectl-set"), "strategic-merge", patch),
               "image updated");
  });
}

void restart_rollouts(Invocation& run, const Words& words) {
  Json patch;
  patch["spec"]["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"] =
      api::format_time(run.shell.process().wall());
  for (const auto& named : run.targets(words, true)) {
    run.attempt([&] {
      for (const auto& target : run.fetch(named)) {
        const std::string object = fmt::format("{} \"{}\"", target.kind.with_group(target.kind.plural), target.name);
        if (target.kind.group != "apps" || target.kind.name == "ReplicaSet")
          give_up(object + " restarting is not supported");
        if (json_at(target.manifest, "spec.paused") == true)
          give_up(object + " can't restart paused deployment (run rollout resume first)");
        run.report(target, run.api.patch(target.path() + run.write_query("kubectl-rollout"), "strategic-merge", patch),
                   "restarted");
      }
    });
  }
}

void cordon_nodes(Invocation& run, const Words& words) {
  set_unschedulable(run, words, true);
}

void uncordon_nodes(Invocation& run, const Words& words) {
  set_unschedulable(run, words, false);
}

void taint_nodes(Invocation& run, const Words& words) {
  const auto split = split_off_changes(words, "=:");
  if (split.second.empty()) give_up("at least one taint update is required");
  run.for_each_object(split.first, [&](const Target& node) {
    if (node.kind.name != "Node")
      give_up(fmt::format("invalid resource type {}, only node types are supported", node.kind.plural));
    const Json& present = json_at(node.manifest, "spec.taints");
    Json::array_t taints(present.begin(), present.end());
    std::string done;
    for (const auto& change : split.second) {
      run.shell.scan(taints.size() * sizeof(Json));
      const std::string step = change_taint(run, node, change, taints);
      done = done.empty() || done == step ? step : "modified";
    }
    Json patch;
    patch["spec"]["taints"] = std::move(taints);
    run.report(node, run.api.patch(node.path() + run.write_query("kubectl-taint"), "merge", patch), done);
  });
}

}  // namespace kubeloop::kubelet_sim::kubectl
