// The commands of kubectl that wait: delete, wait and rollout status. They list again and again where the real ones
// watch.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/rollout_status.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// Asks until `is_done`, less often as time goes by. Returns false at the deadline.
bool poll_until(Invocation& run, Instant deadline, const std::function<bool()>& is_done) {
  Process& process = run.shell.process();
  for (Duration pause = 100ms; !is_done(); pause = std::min<Duration>(pause * 3 / 2, 2s)) {
    if (process.own_time() >= deadline) return false;
    process.sleep(std::min(pause, deadline - process.own_time()));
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
  return run.shell.process().own_time() + (limit > 0s ? limit : kLongestRun);
}

[[noreturn]] void give_up_waiting(const Target& target) {
  give_up(fmt::format("timed out waiting for the condition on {}/{}", target.kind.plural, target.name));
}

using DeletedObjects = std::vector<std::pair<Target, std::string>>;  // with their uids

// Returns the uid of the object; nothing if it was not there, and need not be.
std::optional<std::string> send_deletion(Invocation& run, const Target& target, const Json& options,
                                         bool may_be_missing) {
  if (run.is_dry_run("client")) return "";
  Json answer;
  auto refusal = refusal_of([&] { answer = run.api.write("DELETE", target.path(), options); });
  if (!refusal) return text_at(answer, "metadata.uid") + text_at(answer, "details.uid");
  if (refusal->code == 404 && may_be_missing) return std::nullopt;
  if (refusal->code != 0 && !target.file.empty())
    refusal->text.insert(refusal->text.find(": ") + 2, fmt::format("error when deleting \"{}\": ", target.file));
  throw Refusal(std::move(*refusal));
}

void report_deletion(Invocation& run, const Target& target, const Json& options) {
  if (run.flags.value("output") == "name") return run.shell.print(target.label() + "\n");
  std::string text = fmt::format("{} \"{}\" {}deleted", target.kind.with_group(to_lower(target.kind.name)), target.name,
                                 options.value("gracePeriodSeconds", -1) == 0 ? "force " : "");
  if (!target.namespace_.empty()) text += " from " + target.namespace_ + " namespace";
  if (run.is_dry_run("client")) text += " (dry run)";
  if (run.is_dry_run("server")) text += " (server dry run)";
  run.shell.print(text + "\n");
}

void wait_until_deleted(Invocation& run, const DeletedObjects& deleted) {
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

api::RolloutProgress rollout_progress(const Target& target, const Json& object, std::int64_t revision) {
  const std::string& kind = target.kind.name;
  if (!api::has_rollouts(kind)) give_up("no status viewer has been implemented for " + target.kind.with_group(kind));
  if (object.is_null()) give_up("object has been deleted");
  const auto& running = api::text_at(json_at(object, "metadata.annotations"), "deployment.kubernetes.io/revision");
  if (revision > 0 && kind == "Deployment" && running != std::to_string(revision))
    give_up(fmt::format("desired revision ({}) is different from the running revision ({})", revision, running));
  auto progress = api::rollout_status(kind, object);
  if (!progress) give_up(progress.error());
  return std::move(*progress);
}

}  // namespace

Json delete_options_of(const Invocation& run, bool is_forced) {
  const std::string cascade = run.flags.value("cascade", "background");
  static const std::map<std::string, std::string> kPolicies = {{"background", "Background"},
                                                               {"true", "Background"},
                                                               {"foreground", "Foreground"},
                                                               {"orphan", "Orphan"},
                                                               {"false", "Orphan"}};
  if (!kPolicies.contains(cascade))
    give_up(fmt::format(R"(invalid cascade value ({}). Must be "background", "foreground", or "orphan")", cascade));
  Json options{{"propagationPolicy", kPolicies.at(cascade)}};
  auto grace = run.flags.number("grace-period", -1);
  if (run.flags.is_on("now") && grace != -1) give_up("--now and --grace-period cannot be specified together");
  if (is_forced && grace > 0) give_up("--force and --grace-period greater than 0 cannot be specified together");
  if (run.flags.is_on("now") || (grace == 0 && !run.flags.is_on("force"))) grace = 1;
  if (is_forced && grace < 0) grace = 0;
  if (grace >= 0) options["gracePeriodSeconds"] = grace;
  if (run.is_dry_run("server")) options["dryRun"].push_back("All");
  return options;
}

void delete_for_replacement(Invocation& run, const std::vector<Target>& targets, bool reports) {
  const Json options = delete_options_of(run, false);
  DeletedObjects deleted;
  for (const auto& target : targets) {
    auto uid = send_deletion(run, target, options, true);
    if (!uid) continue;
    deleted.emplace_back(target, std::move(*uid));
    if (reports) report_deletion(run, target, options);
  }
  wait_until_deleted(run, deleted);
}

void delete_objects(Invocation& run, const Words& words) {
  if (run.flags.has("raw")) return run.shell.print(run.api.send("DELETE", run.flags.value("raw")));
  if (run.flags.value("output", "name") != "name")
    give_up("unexpected -o output mode: " + run.flags.value("output") + ". We only support '-o name'");
  if (run.flags.is_on("all") && words.size() > 1) give_up("name cannot be provided when a selector is specified");
  const Json options = delete_options_of(run, run.flags.is_on("force"));
  if (options.value("gracePeriodSeconds", -1) == 0) {
    run.shell.fail(
        "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The "
        "resource may continue to run on the cluster indefinitely.");
  }
  const bool may_be_missing = run.flags.is_on("ignore-not-found", run.flags.is_on("all") || run.flags.has("selector"));
  DeletedObjects deleted;
  bool has_any = false;
  for (const auto& named : run.targets(words)) {
    run.attempt([&] {
      for (const auto& target : named.name.empty() ? run.fetch(named) : std::vector<Target>{named}) {
        has_any = true;
        auto uid = send_deletion(run, target, options, may_be_missing);
        if (!uid) continue;
        deleted.emplace_back(target, std::move(*uid));
        report_deletion(run, target, options);
      }
    });
  }
  if (!has_any && run.exit_code == 0) run.shell.print("No resources found\n");
  if (run.flags.is_on("wait", true) && !run.is_dry_run("client") && !run.is_dry_run("server"))
    wait_until_deleted(run, deleted);
}

void wait_for_objects(Invocation& run, const Words& words) {
  std::string wish = run.flags.value("for");
  wish.replace(0, wish.find('='), to_lower(wish.substr(0, wish.find('='))));
  if (wish != "delete" && wish != "create" && !wish.starts_with("condition=") && !wish.starts_with("jsonpath="))
    give_up(fmt::format("unrecognized condition: \"{}\"", wish));
  if (run.flags.all("for").size() > 1)
    give_up("kubeloop: several --for are not simulated; run kubectl wait once for each");
  const Duration limit = run.flags.duration("timeout", 30s);
  const Instant deadline = run.shell.process().own_time() + (limit < 0s ? 7 * 24h : limit);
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
      report_object(run, target, object, "condition met");
    });
  }
}

void follow_rollouts(Invocation& run, const Words& words) {
  const Instant deadline = end_of_patience(run);
  for (const auto& named : run.targets(words, true)) {
    for (const auto& target : run.fetch(named)) {
      std::string last;
      const auto is_done = [&] {
        const auto progress = rollout_progress(target, listed_again(run, target), run.flags.number("revision", 0));
        if (std::exchange(last, progress.text) != progress.text) run.shell.print(progress.text + "\n");
        return progress.is_complete || !run.flags.is_on("watch", true);
      };
      if (!poll_until(run, deadline, is_done)) give_up("timed out waiting for the condition");
    }
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
