// The commands of kubectl that patch objects: patch, label, annotate, scale, cordon and taint.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/names.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// The real patch and taint do not say "(dry run)".
void report_without_dry_run(Invocation& run, const Target& target, const Json& object, const std::string& what) {
  if (run.flags.has("output") || run.flags.has("template")) return run.report(target, object, what);
  run.shell.print(fmt::format("{} {}\n", target.label(), what));
}

// "KEY=VALUE" and "KEY-" as a merge patch. `noun` is "label" or "annotation".
Json wanted_pairs(const Words& changes, const std::string& noun) {
  Json pairs = Json::object();
  for (const auto& change : changes) {
    const auto equals = change.find('=');
    const std::string key = change.substr(0, std::min(equals, change.size() - 1));
    if (key.empty()) give_up(fmt::format("invalid {} format: {}", noun, change));
    const Json value = equals == change.npos ? Json() : Json(change.substr(equals + 1));
    if (noun == "label" && value.is_string()) {
      const auto problems = api::check_label_value(value.get<std::string>());
      if (!problems.empty()) give_up(fmt::format("invalid label value: \"{}\": {}", change, fmt::join(problems, ";")));
    }
    if (pairs.contains(key) && pairs[key].is_null() != value.is_null())
      give_up(fmt::format("can not both modify and remove the {} {} in the same command", noun, key));
    pairs[key] = value;
  }
  return pairs;
}

Json with_pairs(Invocation& run, Json object, const Json& pairs, const std::string& noun) {
  for (const auto& [key, value] : pairs.items()) {
    const Json& old = api::member_of(json_at(object, "metadata." + noun + "s"), key);
    if (noun == "label" && value.is_null() && old.is_null() && !stays_on_client(run))
      run.shell.print(fmt::format("label \"{}\" not found.\n", key));
    if (old == value) continue;
    if (old.is_string() && value.is_string() && !run.flags.is_on("overwrite") && key != kChangeCause) {
      const auto conflict = fmt::format("'{}' already has a value ({})", key, old.get<std::string>());
      give_up(noun == "label" ? conflict + ", and --overwrite is false"
                              : "--overwrite is false but found the following declared annotation(s): " + conflict);
    }
    object["metadata"][noun + "s"].merge_patch({{key, value}});
  }
  return object;
}

void list_pairs(Invocation& run, const Target& target, const Json& object, const std::string& noun, bool is_single) {
  if (!is_single)
    run.shell.print(fmt::format("Listing {}s for {}.{}/{}:\n", noun, target.kind.name, target.kind.group, target.name));
  for (const auto& [key, value] : json_at(object, "metadata." + noun + "s").items())
    run.shell.print(fmt::format("{}{}={}\n", is_single ? "" : " ", key, value.get<std::string>()));
}

std::string outcome_of_labeling(const Invocation& run, const Json& before, const Json& after) {
  if (before == after) return "not labeled";
  return !run.flags.is_on("overwrite") && json_text(after).size() < json_text(before).size() ? "unlabeled" : "labeled";
}

void change_pairs(Invocation& run, const Words& words, const std::string& verb, const std::string& noun) {
  const auto split = split_off_changes(words, "=", noun);
  const Json pairs = wanted_pairs(split.second, noun);
  const bool lists = run.flags.is_on("list");
  if (lists && run.flags.has("output")) give_up("--list and --output may not be specified together");
  if (split.first.empty() && !run.flags.names_manifests())
    give_up("one or more resources must be specified as <resource> <name> or <resource>/<name>");
  if (pairs.empty() && !lists) give_up(fmt::format("at least one {} update is required", noun));
  const bool has_slash = !split.first.empty() && split.first[0].contains('/');
  const bool is_single = run.flags.names_manifests() || split.first.size() == (has_slash ? 1U : 2U);
  if (!is_single && run.flags.has("resource-version"))
    give_up("--resource-version may only be used with a single resource");
  run.for_each_object(split.first, [&](const Target& target) {
    const Json changed = with_pairs(run, target.manifest, pairs, noun);
    if (lists) return list_pairs(run, target, changed, noun, is_single);
    const std::string outcome = verb == "label" ? outcome_of_labeling(run, target.manifest, changed) : "annotated";
    run.report(target, send_change(run, target, changed, "kubectl-" + verb), outcome);
  });
}

void set_unschedulable(Invocation& run, Words words, bool is_wanted) {
  const std::string verb = is_wanted ? "cordon" : "uncordon";
  if (words.empty() && !run.flags.has("selector")) give_up(fmt::format("USAGE: {} NODE [flags]", verb));
  if (!words.empty() && run.flags.has("selector")) give_up("cannot specify both a node name and a --selector option");
  if (words.empty() || !words[0].contains('/')) words.insert(words.begin(), "nodes");
  run.for_each_object(words, [&](const Target& node) {
    if (node.kind.name != "Node") give_up(fmt::format("expected resource of type node, got \"{}\"", node.kind.plural));
    if ((json_at(node.manifest, "spec.unschedulable") == true) == is_wanted)
      return run.report(node, node.manifest, "already " + verb + "ed");
    Json changed = node.manifest;
    changed["spec"]["unschedulable"] = is_wanted ? Json(true) : Json();
    run.report(node, send_change(run, node, changed, "kubectl"), verb + "ed");
  });
}

// Of "KEY[=VALUE][:EFFECT]".
Json taint_from_text(const std::string& text, bool needs_effect) {
  const auto colon = text.find(':'), equals = text.find('=');
  Json taint{{"key", text.substr(0, std::min(colon, equals))}};
  if (colon == text.npos && (needs_effect || equals != text.npos)) give_up("invalid taint spec: " + text);
  if (colon != text.npos) {
    const std::string effect = text.substr(colon + 1);
    if (effect != "NoSchedule" && effect != "PreferNoSchedule" && effect != "NoExecute")
      give_up(fmt::format("invalid taint effect: {}, unsupported taint effect", effect));
    taint["effect"] = effect;
  }
  if (equals < colon && equals + 1 < colon) taint["value"] = text.substr(equals + 1, colon - equals - 1);
  for (const auto& problems :
       {api::check_qualified_name(text_at(taint, "key")), api::check_label_value(text_at(taint, "value"))}) {
    if (!problems.empty()) give_up(fmt::format("invalid taint spec: {}, {}", text, fmt::join(problems, "; ")));
  }
  return taint;
}

bool is_taint_meant(const Json& wanted, const Json& present) {
  return wanted["key"] == json_at(present, "key") &&
         (!wanted.contains("effect") || wanted["effect"] == json_at(present, "effect"));
}

void change_taints(Invocation& run, const Target& node, const Json::array_t& added, const Json::array_t& removed) {
  if (node.kind.name != "Node")
    give_up(fmt::format("invalid resource type {}, only node types are supported", node.kind.plural));
  const Json& present = json_at(node.manifest, "spec.taints");
  Json::array_t taints(present.begin(), present.end());
  run.shell.scan(taints.size() * (added.size() + removed.size()) * sizeof(Json));
  const auto erase = [&](const Json& wanted) {
    return std::erase_if(taints, [&](const Json& one) { return is_taint_meant(wanted, one); });
  };
  for (const Json& taint : added) {
    if (erase(taint) == 0 || run.flags.is_on("overwrite")) continue;
    give_up(fmt::format("node {} already has {} taint(s) with same effect(s) and --overwrite is false", node.name,
                        text_at(taint, "key")));
  }
  for (const Json& taint : removed) {
    const std::string effect = text_at(taint, "effect");
    if (erase(taint) == 0)
      give_up(fmt::format("taint \"{}{}\" not found", text_at(taint, "key"), effect.empty() ? "" : ":" + effect));
  }
  taints.insert(taints.begin(), added.begin(), added.end());
  Json changed = node.manifest;
  changed["spec"]["taints"] = taints.empty() ? Json() : Json(taints);
  std::string outcome = added.empty() ? "untainted" : "tainted";
  if (run.flags.is_on("overwrite") || (!added.empty() && !removed.empty())) outcome = "modified";
  report_without_dry_run(run, node, send_change(run, node, changed, "kubectl-taint"), outcome);
}

}  // namespace

void patch_objects(Invocation& run, const Words& words) {
  const std::string type = run.flags.value("type", "strategic");
  if (type != "strategic" && type != "merge" && type != "json")
    give_up(fmt::format("--type must be one of [json merge strategic], not \"{}\"", type));
  if (run.flags.has("patch") && run.flags.has("patch-file"))
    give_up("cannot specify --patch and --patch-file together");
  const auto text =
      run.flags.has("patch-file") ? read_file(run.shell, run.flags.value("patch-file")) : run.flags.value("patch");
  const auto patch = read_yaml(run.shell, text, "the patch");
  if (patch.empty()) give_up("must specify --patch or --patch-file containing the contents of the patch");
  const std::string part = run.flags.has("subresource") ? "/" + run.flags.value("subresource") : "";
  const auto count = run.for_each_object(words, [&](Target target) {
    if (!part.empty()) target.manifest = run.api.get(target.path() + part);
    const Json result = stays_on_client(run) ? patched_locally(target, type, patch[0])
                                             : run.api.patch(target.path() + part + run.write_query("kubectl-patch"),
                                                             type == "strategic" ? "strategic-merge" : type, patch[0]);
    if (part == "/scale") target.kind = {"autoscaling", "v1", "scales", "scale", "Scale"};
    report_without_dry_run(run, target, result, result == target.manifest ? "patched (no change)" : "patched");
  });
  if (count == 0 && run.exit_code == 0) give_up("no objects passed to patch");
}

void label_objects(Invocation& run, const Words& words) {
  change_pairs(run, words, "label", "label");
}

void annotate_objects(Invocation& run, const Words& words) {
  change_pairs(run, words, "annotate", "annotation");
}

void scale_objects(Invocation& run, const Words& words) {
  run.flags.required("replicas");
  Json patch;
  patch["spec"]["replicas"] = run.flags.number("replicas", 0);
  if (patch["spec"]["replicas"] < 0)
    give_up("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0");
  if (run.flags.has("resource-version")) patch["metadata"]["resourceVersion"] = run.flags.value("resource-version");
  const auto count = run.for_each_object(words, [&](const Target& target) {
    if (run.is_dry_run("client")) return report_object(run, target, target.manifest, "scaled");
    if (const auto expected = run.flags.number("current-replicas", -1); expected >= 0) {
      const auto present = integer_at(run.api.get(target.path() + "/scale"), "spec.replicas");
      if (expected != present) give_up(fmt::format("Expected replicas to be {}, was {}", expected, present));
    }
    run.api.patch(target.path() + "/scale" + run.write_query("kubectl"), "merge", patch);
    if (run.flags.is_on("record")) send_change(run, target, target.manifest, "kubectl");
    report_object(run, target, target.manifest, "scaled");
  });
  if (count == 0 && run.exit_code == 0) give_up("no objects passed to scale");
}

void cordon_nodes(Invocation& run, const Words& words) {
  set_unschedulable(run, words, true);
}

void uncordon_nodes(Invocation& run, const Words& words) {
  set_unschedulable(run, words, false);
}

void taint_nodes(Invocation& run, const Words& words) {
  const auto split = split_off_changes(words, "=:", "taint");
  if (split.first.empty()) give_up("one or more resources must be specified as <resource> <name>");
  if (split.second.empty()) give_up("at least one taint update is required");
  if (split.first.size() < 2 && !run.flags.is_on("all") && !run.flags.has("selector"))
    give_up("at least one resource name must be specified since 'all' parameter is not set");
  Json::array_t added, removed;
  for (const auto& change : split.second) {
    if (change.ends_with('-')) {
      removed.push_back(taint_from_text(change.substr(0, change.size() - 1), false));
    } else {
      added.push_back(taint_from_text(change, true));
    }
  }
  run.shell.scan(added.size() * removed.size() * sizeof(Json));
  for (const Json& taint : removed) {
    if (std::ranges::any_of(added, [&](const Json& one) { return is_taint_meant(taint, one); }))
      give_up("can not both modify and remove the following taint(s) in the same command: " + text_at(taint, "key"));
  }
  run.for_each_object(split.first, [&](const Target& node) { change_taints(run, node, added, removed); });
}

}  // namespace kubeloop::kubelet_sim::kubectl
