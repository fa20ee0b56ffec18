// Formats checks and their outcomes for people, and outcomes as JSON.
#include "scenario-runner/language/check.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/match.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/text_check.hpp"

namespace kubeloop::simulator {
namespace {

// "pods in default with app=web", "nodes"
std::string describe_expected_kind(const Expectation& expected) {
  auto resource = find_resource(expected.object);
  std::string text = expected.object.kind;
  if (!resource || resource->is_namespaced) {
    text += expected.object.namespace_ == "*" ? " of all namespaces" : " in " + expected.object.namespace_;
  }
  if (!expected.selector.empty()) text += " with " + expected.selector;
  return text;
}

std::string pods_with(const std::string& namespace_, const std::string& selector) {
  return (selector.empty() ? "the pods" : "pods with " + selector) + (namespace_ == "*"         ? " of all namespaces"
                                                                      : namespace_ == "default" ? ""
                                                                                                : " in " + namespace_);
}

struct DescribeCheck {
  std::string operator()(const Expectation& expected) const { return describe(expected); }
  std::string operator()(const ContainerCheck& check) const { return describe(check); }
  std::string operator()(const AccessCheck& check) const { return describe(check); }

  std::string operator()(const PlacementCheck& check) const {
    std::string what;
    auto add = [&what](const std::string& part) { what += (what.empty() ? " are " : " and ") + part; };
    if (check.on) add("on " + check.on->text);
    if (check.not_on) add("not on " + check.not_on->text);
    if (check.is_same_node) add("on one node");
    if (check.are_different_nodes) add("on different nodes");
    if (!check.topology_key.empty()) add(fmt::format("spread over {} (skew {})", check.topology_key, check.max_skew));
    return pods_with(check.namespace_, check.selector) + what;
  }

  std::string operator()(const EventsCheck& check) const {
    std::string text = "there are " + describe_count(check.count) + " events";
    if (!check.reason.empty()) text += " " + check.reason;
    if (!check.message.empty()) text += " with \"" + check.message + "\"";
    if (check.regarding) text += " about " + check.regarding->text();
    return text;
  }

  std::string operator()(const OrderCheck& check) const {
    std::string list;
    for (const auto& entry : check.entries) list += (list.empty() ? "" : ", then ") + entry.text;
    return list;
  }

  std::string operator()(const NoDowntimeCheck& check) const {
    if (!check.service.empty()) {
      return fmt::format("service {}/{} has at least {} ready endpoint{}", check.namespace_, check.service,
                         check.min_ready, check.min_ready == 1 ? "" : "s");
    }
    return fmt::format("at least {} of {} {} ready", check.min_ready, pods_with(check.namespace_, check.selector),
                       check.min_ready == 1 ? "is" : "are");
  }

  std::string operator()(const ReachableCheck& check) const {
    return "service " + check.namespace_ + "/" + check.service + " reaches pods";
  }

  std::string operator()(const WritesCheck& check) const {
    std::string what = check.resource.empty() ? "" : " " + check.resource;
    return fmt::format("{} writes{}{} {} times", check.by == "*" ? "everybody together" : check.by,
                       check.verb.empty() ? "" : " (" + check.verb + ")", what, describe_count(check.count));
  }

  std::string operator()(const ControlLoopsCheck& check) const {
    return fmt::format("control loops{} without {}", check.actor.empty() ? "" : " of " + check.actor,
                       fmt::join(check.without, ", "));
  }

  std::string operator()(const LatencyCheck& check) const {
    std::string limits;
    for (const auto& limit : check.limits) {
      limits += fmt::format("{}{} {} {}", limits.empty() ? "" : ", ", limit.name,
                            limit.is_strict ? "<" : "<=", format_duration(limit.limit));
    }
    return fmt::format("{} get from {} to {} with {}", pods_with(check.namespace_, check.selector), check.from,
                       check.to, limits);
  }
};

}  // namespace

std::vector<ObjectPath*> objects_named_by(Check& check) {
  std::vector<ObjectPath*> objects;
  if (auto* expected = std::get_if<Expectation>(&check.what)) objects.push_back(&expected->object);
  if (auto* events = std::get_if<EventsCheck>(&check.what); events && events->regarding)
    objects.push_back(&*events->regarding);
  if (auto* order = std::get_if<OrderCheck>(&check.what)) {
    for (auto& entry : order->entries) objects.push_back(&entry.expected.object);
  }
  return objects;
}

std::string describe(const Expectation& expected) {
  if (expected.expression && expected.expression->is_about_all())
    return fmt::format("the {} satisfy {}", describe_expected_kind(expected), expected.expression->shown());
  bool is_list = expected.count.has_value();
  std::string subject = is_list
                            ? fmt::format("{} {}", describe_count(*expected.count), describe_expected_kind(expected))
                            : expected.object.text();
  if (expected.is_absent) return subject + " is gone";
  std::string what;
  auto add = [&what](const std::string& part) { what += what.empty() ? part : " and " + part; };
  if (!expected.condition.empty()) add((is_list ? "are " : "is ") + expected.condition);
  if (expected.is_rolled_out) add(is_list ? "are rolled out" : "is rolled out");
  if (!expected.event_reason.empty()) add("has event " + expected.event_reason);
  if (expected.matches) {
    auto pattern = without_secret_values(expected.object.kind, *expected.matches);
    add((is_list ? "have " : "has ") + describe_pattern(pattern));
  }
  if (expected.shows) add((is_list ? "show " : "shows ") + describe_pattern(*expected.shows));
  if (expected.expression) add((is_list ? "satisfy " : "satisfies ") + expected.expression->shown());
  if (!expected.unchanged.empty()) add("stays the same");
  if (what.empty()) what = is_list ? "exist" : "exists";
  return subject + " " + what;
}

std::string describe(const Check& check) {
  return std::visit(DescribeCheck{}, check.what);
}

std::string to_line(const CheckOutcome& outcome) {
  std::string points;
  if (outcome.points) {
    points = outcome.is_passed() ? fmt::format(" [{} points]", *outcome.points)
                                 : fmt::format(" [0 of {} points]", *outcome.points);
  }
  const std::string mark = outcome.is_passed() ? "ok  " : verdict_label(outcome.verdict());
  return fmt::format("{} {}: {}{}", mark, outcome.name, outcome.is_passed() ? outcome.text : outcome.problem, points);
}

std::string summary(const std::vector<CheckOutcome>& outcomes) {
  std::size_t passed = 0;
  double points = 0, all_points = 0;
  for (const auto& outcome : outcomes) {
    passed += outcome.is_passed() ? 1 : 0;
    all_points += outcome.points.value_or(0);
    if (outcome.is_passed()) points += outcome.points.value_or(0);
  }
  std::string text = fmt::format("{} of {} checks passed", passed, outcomes.size());
  if (const auto undecided = std::ranges::count_if(outcomes, &CheckOutcome::is_undecided); undecided > 0)
    text += fmt::format(", {} could not be judged", undecided);
  return all_points > 0 ? text + fmt::format(", {} of {} points", points, all_points) : text;
}

nlohmann::ordered_json to_json(const CheckOutcome& outcome) {
  nlohmann::ordered_json out = {
      {"check", outcome.name}, {"text", outcome.text}, {"line", outcome.line}, {"passed", outcome.is_passed()}};
  if (!outcome.problem.empty()) out["problem"] = outcome.problem;
  if (outcome.is_undecided) out["cannotTell"] = true;
  if (outcome.points) {
    out["points"] = *outcome.points;
    out["earned"] = outcome.is_passed() ? *outcome.points : 0.0;
  }
  return out;
}

std::string chosen_text(const ContainerCheck& check) {
  std::string text = check.container.empty() ? "" : "container " + check.container + " of ";
  if (!check.pod.empty()) return text + "pod " + check.namespace_ + "/" + check.pod;
  if (check.selector.empty()) return "a pod without labels in " + check.namespace_;
  bool is_one = std::holds_alternative<CommandCheck>(check.asks);
  return text + (is_one ? "a pod with " : "the pods with ") + check.selector + " in " + check.namespace_;
}

std::string log_name(const LogsCheck& logs, const std::string& owner) {
  return fmt::format("{}the {}log of {}", logs.tail ? "the end of " : "", logs.is_previous ? "previous " : "", owner);
}

std::string describe(const ContainerCheck& check) {
  std::string who = chosen_text(check);
  if (auto* logs = std::get_if<LogsCheck>(&check.asks)) return log_name(*logs, who) + " " + describe(logs->text);
  if (auto* reaches = std::get_if<ReachesCheck>(&check.asks)) {
    return who + (reaches->is_blocked ? " cannot reach " : " can reach ") + reaches->to;
  }
  // The expected output is left out: it is often the value of a Secret.
  const auto& command = std::get<CommandCheck>(check.asks);
  bool checks_output = !describe(command.out).empty() || !describe(command.err).empty();
  return fmt::format("`{}` in {} exits with {}{}", describe(command), who, command.exit_code,
                     checks_output ? " and the expected output" : "");
}

std::string describe(const AccessCheck& check) {
  std::string scope = check.namespace_.empty() ? " at the cluster scope" : " in " + check.namespace_;
  if (!check.outside.empty()) scope = " outside " + check.outside;
  return fmt::format("{} {} {} {}{}{}", check.user, check.is_allowed ? "can" : "cannot", fmt::join(check.verbs, ", "),
                     fmt::join(check.resources, ", "), check.name.empty() ? "" : " named " + check.name, scope);
}

}  // namespace kubeloop::simulator
