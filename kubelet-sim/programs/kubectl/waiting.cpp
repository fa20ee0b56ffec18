// The commands of kubectl that wait: delete, wait and rollout status. They list again and again where the real ones
// watch.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/clients/clients.hpp"
#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Asks until `is_done`, less often as time goes by. Returns false at the deadline.
bool poll_until(Invocation& run, Instant deadline, const std::function<bool()>& is_done) {
  Process& process = run.shell.process();
  for (Duration pause = 100ms; !is_done(); pause = std::min<Duration>(pause * 3 / 2, 2s)) {
    if (process.now() >= deadline) return false;
    process.sleep(std::min(pause, deadline - process.now()));
    run.shell.set_memory(0);
  }
  return true;
}

// Null if it does not exist. Like a watch, this needs the right to list.
Json listed_again(Invocation& run, const Target& target) {
  const Json list =
      run.api.get(target.collection_path() + "?fieldSelector=metadata.name%3D" + http::url_encode(target.name));
  const Json& items = json_at(list, "items");
  return items.empty() ? Json() : items.front();
}

// Of --timeout, where 0 means no limit.
Instant end_of_patience(const Invocation& run) {
  const Duration limit = run.flags.duration("timeout", 0s);
  return run.shell.process().now() + (limit > 0s ? limit : kLongestRun);
}

[[noreturn]] void give_up_waiting(const Target& target) {
  give_up(fmt::format("timed out waiting for the condition on {}/{}", target.kind.plural, target.name));
}

Json delete_options_of(const Invocation& run) {
  const std::string cascade = run.flags.value("cascade", "background");
  static const std::map<std::string, std::string> kPolicies = {{"background", "Background"},
                                                               {"true", "Background"},
                                                               {"foreground", "Foreground"},
                                                               {"orphan", "Orphan"},
                                                               {"false", "Orphan"}};
  if (!kPolicies.contains(cascade))
    give_up(fmt::format(R"(invalid cascade value ({}). Must be "background", "foreground", or "orphan")", cascade));
  Json options{{"propagationPolicy", kPolicies.at(cascade)}};
  const bool is_forced = run.flags.is_on("force");
  const auto grace = run.flags.number("grace-period", run.flags.is_on("now") ? 1 : is_forced ? 0 : -1);
  if (grace >= 0) options["gracePeriodSeconds"] = grace == 0 && !is_forced ? 1 : grace;
  if (run.is_dry_run("server")) options["dryRun"].push_back("All");
  return options;
}

// Returns the uid of the object; nothing if it was not there, and need not be.
std::optional<std::string> delete_object(Invocation& run, const Target& target, const Json& options) {
  Json answer;
  const bool is_dry = run.is_dry_run("client");
  auto refusal = is_dry ? std::nullopt : refusal_of([&] { answer = run.api.write("DELETE", target.path(), options); });
  const bool may_be_missing = run.flags.is_on("ignore-not-found", run.flags.is_on("all") || run.flags.has("selector"));
  if (refusal && refusal->code == 404 && may_be_missing) return std::nullopt;
  if (refusal && refusal->code != 0 && !target.file.empty())
    refusal->text.insert(refusal->text.find(": ") + 2, fmt::format("error when deleting \"{}\": ", target.file));
  if (refusal) throw Refusal(std::move(*refusal));
  const std::string text = fmt::format("{} \"{}\" {}deleted{}{}\n", target.kind.with_group(to_lower(target.kind.name)),
                                       target.name, options.value("gracePeriodSeconds", -1) == 0 ? "force " : "",
                                       target.namespace_.empty() ? "" : " from " + target.namespace_ + " namespace",
                                       is_dry                     ? " (dry run)"
                                       : run.is_dry_run("server") ? " (server dry run)"
                                                                  : "");
  run.shell.print(run.flags.has("output") ? target.label() + "\n" : text);
  return text_at(answer, "metadata.uid") + text_at(answer, "details.uid");
}

// `wish` is the value of --for, other than "create".
bool is_wish_met(Invocation& run, const std::string& wish, const Target& target, const Json& object) {
  if (wish == "delete") return text_at(object, "metadata.uid") != text_at(target.manifest, "metadata.uid");
  const std::string what = wish.substr(wish.find('=') + 1);
  if (wish.starts_with("jsonpath=")) {
    const auto equals = what.find('=', what.contains('}') ? what.rfind('}') : 0);
    const auto values = values_at(run.shell, what.substr(0, equals), object);
    if (values.size() > 1) give_up("given jsonpath expression matches more than one value");
    return !values.empty() && (equals == what.npos || values[0] == what.substr(equals + 1));
  }
  const auto equals = what.find('=');
  const std::string status = equals == what.npos ? "true" : to_lower(what.substr(equals + 1));
  for (const Json& condition : json_at(object, "status.conditions")) {
    if (to_lower(text_at(condition, "type")) != to_lower(what.substr(0, equals))) continue;
    const auto seen = condition.contains("observedGeneration") ? integer_at(condition, "observedGeneration")
                                                               : integer_at(object, "status.observedGeneration");
    return (seen == 0 || seen >= integer_at(object, "metadata.generation")) &&
           to_lower(text_at(condition, "status")) == status;
  }
  return false;
}

void wait_for_creation(Invocation& run, const Words& words, Instant deadline) {
  for (const auto& target : run.targets(words)) {
    const auto exists = [&] {
      return target.name.empty() ? !run.fetch(target).empty() : !run.api.find(target.path()).is_null();
    };
    if (!poll_until(run, deadline, exists)) give_up("timed out waiting for the condition");
  }
}

std::string rollout_progress(const Target& target, const Json& object) {
  const std::string& kind = target.kind.name;
  if (!api::has_rollouts(kind)) give_up("no status viewer has been implemented for " + target.kind.with_group(kind));
  if (object.is_null()) give_up("object has been deleted");
  auto line = api::rollout_status(kind, object);
  if (!line) give_up(line.error());
  return std::move(*line);
}

}  // namespace

void delete_objects(Invocation& run, const Words& words) {
  if (run.flags.value("output", "name") != "name")
    give_up("unexpected -o output mode: " + run.flags.value("output") + ". We only support '-o name'");
  const Json options = delete_options_of(run);
  std::vector<std::pair<Target, std::string>> deleted;
  bool has_any = false;
  for (const auto& named : run.targets(words)) {
    run.attempt([&] {
      for (const auto& target : named.name.empty() ? run.fetch(named) : std::vector<Target>{named}) {
        has_any = true;
        if (auto uid = delete_object(run, target, options)) deleted.emplace_back(target, std::move(*uid));
      }
    });
  }
  if (!has_any && run.exit_code == 0) run.shell.print("No resources found\n");
  if (!run.flags.is_on("wait", true) || run.is_dry_run("client") || run.is_dry_run("server") ||
      is_repeated_run(run.shell))
    return;
  const Instant deadline = end_of_patience(run);
  for (const auto& one : deleted) {
    const auto is_gone = [&] {
      Json object;
      const auto refusal = refusal_of([&] { object = listed_again(run, one.first); });
      if (refusal && refusal->code != 403) throw Refusal(*refusal);  // who may only delete cannot wait
      return object.is_null() || text_at(object, "metadata.uid") != one.second;
    };
    if (!poll_until(run, deadline, is_gone)) give_up_waiting(one.first);
  }
}

void wait_for_objects(Invocation& run, const Words& words) {
  const std::string wish = run.flags.value("for");
  if (wish != "delete" && wish != "create" && !wish.starts_with("condition=") && !wish.starts_with("jsonpath="))
    give_up(fmt::format("unrecognized condition: \"{}\"", wish));
  if (run.flags.all("for").size() > 1) give_up("kubeloop: several --for are not simulated");
  const Duration limit = run.flags.duration("timeout", 30s);
  const Instant deadline = run.shell.process().now() + (limit < 0s ? 7 * 24h : limit);
  if (wish == "create") wait_for_creation(run, words, deadline);
  std::vector<Target> objects;
  for (const auto& named : run.targets(words)) {
    const auto refusal = refusal_of([&] { std::ranges::move(run.fetch(named), std::back_inserter(objects)); });
    if (refusal && !(wish == "delete" && refusal->code == 404)) throw Refusal(*refusal);
  }
  if (objects.empty() && wish != "delete") give_up("no matching resources found");
  for (const auto& target : objects) {
    Json object = target.manifest;
    const auto is_met = [&] { return is_wish_met(run, wish, target, object = listed_again(run, target)); };
    run.attempt([&] {
      if (wish != "create" && !is_wish_met(run, wish, target, object) && !poll_until(run, deadline, is_met))
        give_up_waiting(target);
      run.report(target, object, "condition met");
    });
  }
}

void follow_rollouts(Invocation& run, const Words& words) {
  const Instant deadline = end_of_patience(run);
  for (const auto& named : run.targets(words, true)) {
    for (const auto& target : run.fetch(named)) {
      std::string last;
      const auto is_done = [&] {
        const std::string line = rollout_progress(target, listed_again(run, target));
        if (std::exchange(last, line) != line) run.shell.print(line + "\n");
        return !line.starts_with("Waiting") || !run.flags.is_on("watch", true);
      };
      if (!poll_until(run, deadline, is_done)) give_up("timed out waiting for the condition");
    }
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
