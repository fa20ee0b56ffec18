// Reads the flags that many commands share, and sends new and changed objects.
#include "features/toolbox/kubectl/writing.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/names.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {

Words list_in_flag(const Flags& flags, const std::string& name) {
  Words items;
  for (const auto& value : flags.all(name)) {
    if (value.empty()) continue;
    for (auto item : split(value, ',')) items.emplace_back(item);
  }
  return items;
}

Json pairs_in_flag(const Flags& flags, const std::string& name) {
  Json pairs = Json::object();
  for (const auto& pair : list_in_flag(flags, name)) {
    const auto parts = split(pair, '=');
    if (parts.size() != 2 || parts[0].empty())
      give_up(fmt::format("invalid --{} {}, expected <key>=<value>", name, pair));
    pairs[std::string(parts[0])] = parts[1];
  }
  return pairs;
}

Json quantities_in_flag(const Flags& flags, const std::string& name) {
  Json pairs = pairs_in_flag(flags, name);
  for (Json& value : pairs) {
    const auto quantity = api::parse_quantity(value.get<std::string>());
    if (!quantity) give_up(quantity.error().message());
    value = quantity->text();
  }
  return pairs;
}

Json number_or_name(std::string_view text) {
  const auto number = parse_number<std::int32_t>(text);
  return number ? Json(*number) : Json(text);
}

Json selector_from_text(const std::string& text) {
  using enum api::LabelOperator;
  static const std::map<api::LabelOperator, std::string> kOperators = {
      {kIn, "In"}, {kNotIn, "NotIn"}, {kExists, "Exists"}, {kDoesNotExist, "DoesNotExist"}};
  const auto parsed = api::parse_label_selector(text);
  if (!parsed) give_up(fmt::format("couldn't parse the selector string \"{}\": {}", text, parsed.error().message()));
  if (text.contains("!=")) give_up("\"!=\" is not a valid label selector operator");
  std::string compact = "," + text;
  std::erase(compact, ' ');
  Json selector = Json::object();
  for (const auto& one : parsed->requirements()) {
    if (!kOperators.contains(one.op)) give_up("\"<\" and \">\" aren't supported in label selectors");
    if (one.op == kIn && compact.contains("," + one.key + "=")) {
      selector["matchLabels"][one.key] = one.values.at(0);
      continue;
    }
    Json expression{{"key", one.key}, {"operator", kOperators.at(one.op)}};
    if (!one.values.empty()) expression["values"] = one.values;
    selector["matchExpressions"].push_back(std::move(expression));
  }
  return selector;
}

std::pair<Words, Words> split_off_changes(const Words& words, std::string_view marks, std::string_view noun) {
  const auto is_change = [&](const std::string& word) {
    return word.find_first_of(marks) != word.npos || word.ends_with('-');
  };
  const auto first = std::ranges::find_if(words, is_change);
  if (const auto late = std::find_if_not(first, words.end(), is_change); late != words.end())
    give_up(fmt::format("all resources must be specified before {} changes: {}", noun, *late));
  return {Words(words.begin(), first), Words(first, words.end())};
}

std::optional<Json::json_pointer> pod_spec_pointer(const Kind& kind) {
  if (kind.name == "Pod") return Json::json_pointer("/spec");
  if (kind.name == "CronJob") return Json::json_pointer("/spec/jobTemplate/spec/template/spec");
  const bool is_workload = kind.group == "apps" && kind.name != "ControllerRevision";
  if (is_workload || kind.name == "Job" || kind.name == "ReplicationController")
    return Json::json_pointer("/spec/template/spec");
  return std::nullopt;
}

Json merge_difference(const Json& before, const Json& after) {
  if (!before.is_object() || !after.is_object()) return after;
  Json patch = Json::object();
  for (const auto& [key, value] : after.items()) {
    if (api::member_of(before, key) != value) patch[key] = merge_difference(api::member_of(before, key), value);
  }
  for (const auto& old : before.items()) {
    if (!after.contains(old.key())) patch[old.key()] = nullptr;
  }
  return patch;
}

Json patched_locally(const Target& target, const std::string& type, const Json& patch) {
  const auto* known = api::Schema::newest().find_kind(target.kind.group, target.kind.version, target.kind.name);
  const auto apply = [&] {
    if (type == "json") return api::apply_json_patch(target.manifest, patch);
    if (type == "merge") return api::apply_merge_patch(target.manifest, patch);
    if (type != "strategic") give_up("invalid override type: " + type);
    if (!known) {
      give_up(fmt::format("cannot apply strategic merge patch for {}, Kind={} locally, try --type merge",
                          target.kind.api_version(), target.kind.name));
    }
    return api::apply_strategic_merge(target.manifest, patch, *known->type);
  };
  auto result = apply();
  if (!result) give_up(result.error().message());
  return std::move(*result);
}

void apply_overrides(Invocation& run, Target& target) {
  const std::string text = run.flags.value("overrides");
  if (text.empty()) return;
  if (!Json::accept(text)) give_up("Invalid JSON Patch");
  for (const Json& patch : read_yaml(run.shell, text, "--overrides"))
    target.manifest = patched_locally(target, run.flags.value("override-type", "merge"), patch);
}

void record_command(const Invocation& run, Json& object) {
  if (!run.flags.is_on("record")) return;
  object["metadata"]["annotations"][kChangeCause] =
      fmt::format("kubectl {} {}", fmt::join(run.flags.operands, " "), fmt::join(run.flags.in_order, " "));
}

bool stays_on_client(const Invocation& run) {
  return run.flags.is_on("local") || run.is_dry_run("client");
}

std::string validated_query(const Invocation& run, const std::string& manager) {
  static const std::map<std::string, std::string> kLevels = {
      {"true", "Strict"}, {"strict", "Strict"}, {"warn", "Warn"}, {"false", "Ignore"}, {"ignore", "Ignore"}};
  const std::string check = run.flags.value("validate", "strict");
  if (!kLevels.contains(check)) {
    give_up(fmt::format("invalid - validate option \"{}\"; must be one of: strict (or true), warn, ignore (or false)",
                        check));
  }
  return run.write_query(manager) + "&fieldValidation=" + kLevels.at(check);
}

Json send_change(Invocation& run, const Target& target, Json changed, const std::string& manager) {
  record_command(run, changed);
  if (stays_on_client(run)) return changed;
  Json patch = merge_difference(target.manifest, changed);
  if (run.flags.has("resource-version")) patch["metadata"]["resourceVersion"] = run.flags.value("resource-version");
  return run.api.patch(target.path() + validated_query(run, manager), "merge", patch);
}

Json send_creation(Invocation& run, Target target, const std::string& manager) {
  record_command(run, target.manifest);
  if (run.is_dry_run("client")) return std::move(target.manifest);
  // A saved object has one, and the server would refuse it.
  if (json_at(target.manifest, "metadata").is_object()) target.manifest["metadata"].erase("resourceVersion");
  return run.api.write("POST", target.collection_path() + validated_query(run, manager), target.manifest);
}

void while_doing(const Target& target, std::string_view what, const std::function<void()>& work) {
  auto refusal = refusal_of(work);
  if (!refusal) return;
  if (refusal->text.starts_with("Error from server"))
    refusal->text.insert(refusal->text.find(": ") + 2, fmt::format("error when {} \"{}\": ", what, target.file));
  throw Refusal(std::move(*refusal));
}

Target new_object(Invocation& run, const Words& words, const std::string& group, const std::string& name) {
  if (words.size() != 1) give_up(fmt::format("exactly one NAME is required, got {}", words.size()));
  if (words[0].empty()) give_up("name must be specified");
  Kind kind{group, "v1", to_lower(name) + (name.ends_with('s') ? "es" : "s"), to_lower(name), name};
  kind.is_namespaced = name != "Namespace" && name != "PriorityClass" && !name.starts_with("Cluster");
  Target target = run.target_in_namespace(kind, words[0]);
  target.manifest = {{"apiVersion", kind.api_version()}, {"kind", name}, {"metadata", {{"name", words[0]}}}};
  if (kind.is_namespaced && run.flags.has("namespace")) target.manifest["metadata"]["namespace"] = target.namespace_;
  return target;
}

std::string random_name_suffix(Shell& shell) {
  constexpr std::size_t kLength = 5;
  std::string suffix;
  while (suffix.size() < kLength)
    suffix += api::kSuffixAlphabet[shell.container().rng.below(api::kSuffixAlphabet.size())];
  return suffix;
}

Json new_container(const Invocation& run, const std::string& name, const std::string& image) {
  Json container{{"name", name}, {"image", image}};
  if (!run.flags.command.empty()) container["command"] = run.flags.command;
  return container;
}

void create_object(Invocation& run, Target target, const std::string& manager, const std::string& done) {
  target.manifest = as_generated(run, target);
  const Json result = send_creation(run, target, manager);
  target.name = text_at(result, "metadata.name");
  report_typed(run, target, result, done);
}

void create_from_flags(Invocation& run, const Target& target, const std::string& what) {
  const auto refusal = refusal_of([&] { create_object(run, target, "kubectl-create"); });
  if (refusal)
    give_up(refusal->code == 0 ? refusal->message : fmt::format("failed to create {} {}", what, refusal->message));
}

}  // namespace kubeloop::kubelet_sim::kubectl
