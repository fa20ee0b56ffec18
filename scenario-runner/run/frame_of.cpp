// Says what the story must know about a scenario's steps: where its acts begin, what they are about, and what the steps
// do and find that the flow log does not show. Declared in run_scenario.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <span>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/run/readers.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/story/story_frame.hpp"

namespace kubeloop::simulator {
namespace {

template <class... Kinds>
bool is_step_of_kind(const Step& step) {
  return (std::holds_alternative<Kinds>(step.action) || ...);
}

bool has_any_word(const std::vector<std::string>& command, std::initializer_list<std::string_view> words) {
  return std::ranges::find_first_of(command, words) != command.end();
}

bool only_looks(const Step& step) {
  if (const auto* kubectl = std::get_if<KubectlStep>(&step.action)) {
    return has_any_word(kubectl->command, {"get", "describe", "logs", "wait", "top", "explain", "can-i", "events",
                                           "exec", "status", "history", "version", "api-resources"});
  }
  return is_step_of_kind<WaitStep, AssertStep, SustainedStep, SleepStep, BarrierStep, DiagnoseStep, InvariantStep,
                         EventuallyStep, ExplainStep>(step);
}

// "" for a path without a name, or of an unknown kind.
std::string flow_key_of(const ObjectPath& object) {
  const auto resource = find_resource(object);
  if (!resource || object.name.empty()) return "";
  const std::string space = namespace_or_default(*resource, object.namespace_);
  return concatenated({view_name_of(*resource), before_any("/", space), space, "/", object.name});
}

void add_subjects(const Step& step, StoryAct& act) {
  const ObjectPath* object = nullptr;
  const Check* check = check_of_step(step);
  if (const auto* expected = check ? std::get_if<Expectation>(&check->what) : nullptr) object = &expected->object;
  if (const auto* remove = std::get_if<DeleteStep>(&step.action)) object = &remove->object;
  if (const auto* patch = std::get_if<PatchStep>(&step.action)) object = &patch->object;
  if (const auto* scale = std::get_if<ScaleStep>(&step.action)) object = &scale->object;
  if (const auto* undo = std::get_if<UndoStep>(&step.action)) object = &undo->object;
  const std::string key = object ? flow_key_of(*object) : "";
  if (!key.empty()) act.subjects.push_back(key);
  // What happens to a node or a namespace happens to all that is in it.
  const bool is_wide = key.starts_with("nodes/") || key.starts_with("namespaces/");
  act.concerns_all |= is_wide || (key.empty() && !is_step_of_kind<ApplyStep, CreateStep, SleepStep, BarrierStep>(step));
}

bool waits_for_start(const Step& step) {
  if (is_step_of_kind<DiagnoseStep, BarrierStep, AssertStep>(step)) return true;
  const auto* wait = std::get_if<WaitStep>(&step.action);
  if (!wait) return is_step_of_kind<KubectlStep>(step) && only_looks(step);
  const auto* expected = std::get_if<Expectation>(&wait->expected.what);
  if (!expected) return std::holds_alternative<ReachableCheck>(wait->expected.what);
  return expected->condition == "Ready" || expected->condition == "Available" || expected->is_rolled_out ||
         expected->event_reason == "Scheduled" || expected->event_reason == "Started";
}

// Whether the steps create one pod or one Deployment, and only wait until it is ready. Other workloads have their own
// point, such as the order of a StatefulSet's pods.
bool is_only_a_start(const std::vector<Step>& steps) {
  int plain = 0;
  int others = 0;
  for (const Step& step : steps) {
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    const auto* kubectl = std::get_if<KubectlStep>(&step.action);
    if (kubectl && !only_looks(step)) {
      const bool creates = has_any_word(kubectl->command, {"create"});
      const bool starts =
          creates ? has_any_word(kubectl->command, {"deployment", "deploy"}) : has_any_word(kubectl->command, {"run"});
      plain += starts ? 1 : 0;
      others += starts || has_any_word(kubectl->command, {"expose"}) ? 0 : 1;
    } else if (!apply && !waits_for_start(step)) {
      return false;
    }
    if (!apply) continue;
    others += step.refusal ? 1 : 0;
    for (const auto& object : apply->objects) {
      const std::string& kind = api::text_at(object, "kind");
      const auto resource = find_resource(kind);
      if (resource && is_workload_resource(resource->plural))
        ++(kind == "Pod" || kind == "Deployment" ? plain : others);
    }
  }
  return plain == 1 && others == 0;
}

// A story names the namespace default as little as kubectl does.
std::string without_default_namespace(std::string text) {
  for (const auto& [long_form, short_form] :
       {std::pair("/default/", "/"), std::pair(" default/", " "), std::pair(" in default", ""),
        std::pair("there are 1 events", "there is 1 event")}) {
    for (std::size_t at = 0; (at = text.find(long_form, at)) != std::string::npos;)
      text.replace(at, std::string_view(long_form).size(), short_form);
  }
  return text;
}

// A check's own text leaves out what a command must print, since that is often the value of a Secret.
std::string check_in_words(const Check& check, bool has_secrets) {
  const auto* container = std::get_if<ContainerCheck>(&check.what);
  const auto* command = container ? std::get_if<CommandCheck>(&container->asks) : nullptr;
  const auto* reaches = container ? std::get_if<ReachesCheck>(&container->asks) : nullptr;
  std::string text = check.text;
  if (const auto* expected = std::get_if<Expectation>(&check.what); expected && !expected->unchanged.empty())
    text += " in " + list_in_words(expected->unchanged);
  if (reaches && !reaches->reason.empty()) text += " (" + reaches->reason + ")";
  if (command && !has_secrets) {
    const std::string output = describe(describe(command->out).empty() ? command->err : command->out);
    text = fmt::format("`{}` in {} exits with {}{}", describe(*command), chosen_text(*container), command->exit_code,
                       output.empty() ? "" : ", and its output " + output);
  }
  return without_default_namespace(text);
}

// What the web UI draws of a check that has held: its object, the connection that it has tried, or its command.
nlohmann::json drawn_facts_of_check(const Check& check, bool has_secrets) {
  if (const auto* expected = std::get_if<Expectation>(&check.what)) return {{"about", flow_key_of(expected->object)}};
  if (const auto* events = std::get_if<EventsCheck>(&check.what)) {
    return {{"about", events->regarding ? flow_key_of(*events->regarding) : ""},
            {"events", events->count},
            {"why", events->reason}};
  }
  if (const auto* access = std::get_if<AccessCheck>(&check.what))
    return {{"user", access->user}, {"may", access->is_allowed}, {"verbs", access->verbs}, {"on", access->resources}};
  const auto* container = std::get_if<ContainerCheck>(&check.what);
  if (!container) return nlohmann::json::object();
  nlohmann::json facts = {{"namespace", container->namespace_}, {"selector", container->selector}};
  if (!container->pod.empty()) facts["about"] = concatenated({"pods/", container->namespace_, "/", container->pod});
  if (const auto* reaches = std::get_if<ReachesCheck>(&container->asks))
    facts.update({{"to", reaches->to}, {"blocked", reaches->is_blocked}, {"because", reaches->reason}});
  if (const auto* command = std::get_if<CommandCheck>(&container->asks)) {
    facts.update({{"command", describe(*command)}, {"code", command->exit_code}});
    const TextCheck& output = describe(command->out).empty() ? command->err : command->out;
    if (!has_secrets) facts["prints"] = output.equals.value_or(output.contains.empty() ? "" : output.contains.front());
  }
  return facts;
}

Moment step_moment(WallTime time, const char* rule, const std::string& text) {
  return outside_moment(fact::Step{rule, text}, time);
}

Moment moment_about(const std::string& key, WallTime time, const char* rule) {
  Moment moment = step_moment(time, rule, "");
  moment.key = key;
  moment.object = object_parts(key);
  return moment;
}

// "" unless the process is one of several.
std::string place_among_peers(const std::string& name, const ControlPlane& plane) {
  if (name.starts_with("etcd-") && plane.etcd_members > 1)
    return fmt::format("one of {} members; etcd works while a majority of {} runs", plane.etcd_members,
                       plane.etcd_members / 2 + 1);
  if (name.starts_with("apiserver-")) return fmt::format("one of {} API servers; any one can serve", plane.apiservers);
  return "";
}

Moment moment_of_component(const ComponentStep& step, const ControlPlane& plane, WallTime time) {
  const bool is_scheduler = step.name == "scheduler";
  const bool is_controllers = step.name == "controller-manager";
  const std::string name = is_scheduler ? "the scheduler" : is_controllers ? "the controller manager" : step.name;
  fact::Step facts{step.is_start ? "starts" : "kills", name, place_among_peers(step.name, plane)};
  if (is_scheduler) facts.effect = "nobody finds a node for new pods";
  if (is_controllers) facts.effect = "no controller acts on a change";
  return outside_moment(std::move(facts), time);
}

// The writes of such a step only undo what others have changed, and do not show that a manifest has caused them.
bool applies_again(const std::vector<Step>& steps, std::size_t index) {
  constexpr std::size_t kComparedSteps = 100;
  const auto* apply = std::get_if<ApplyStep>(&steps[index].action);
  if (!apply || apply->is_diagnosed) return false;
  const auto earlier = std::span(steps).first(index).last(std::min(index, kComparedSteps));
  return std::ranges::any_of(earlier, [apply](const Step& one) {
    const auto* other = std::get_if<ApplyStep>(&one.action);
    return other && other->objects == apply->objects;
  });
}

// Nothing for a step whose writes speak for it.
std::optional<Moment> moment_of_deed(const Scenario& scenario, std::size_t index, const StepOutcome& outcome) {
  const Step& step = scenario.steps[index];
  const WallTime time = outcome.started;
  if (applies_again(scenario.steps, index)) return step_moment(time, "applies-again", "");
  if (const auto* node = std::get_if<NodeStep>(&step.action))
    return moment_about("nodes/" + node->name, time, node->is_start ? "node-starts" : "node-stops");
  if (const auto* component = std::get_if<ComponentStep>(&step.action); component && component->place.empty())
    return moment_of_component(*component, scenario.control_plane, time);
  if (const auto* drain = std::get_if<DrainStep>(&step.action))
    return moment_about("nodes/" + drain->node, time, "drains");
  if (const auto* undo = std::get_if<UndoStep>(&step.action))
    return moment_about(flow_key_of(undo->object), time, "undoes");
  if (const auto* kubectl = std::get_if<KubectlStep>(&step.action))
    return step_moment(time, "runs", kubectl->shown);
  if (const auto* exec = std::get_if<ExecStep>(&step.action))
    return step_moment(time, "runs", describe(*exec));
  if (const auto* fault = std::get_if<FaultStep>(&step.action))
    return step_moment(time, "fault", describe(fault->fault));
  if (!is_step_of_kind<ComponentStep, ProgramStep, HealStep, LoadStep>(step)) return std::nullopt;
  return step_moment(time, "does", step.text);
}

std::optional<Moment> moment_of_output(const Step& step, const StepOutcome& outcome) {
  if (outcome.verdict != Verdict::kPassed || outcome.output.empty()) return std::nullopt;
  const auto* kubectl = std::get_if<KubectlStep>(&step.action);
  return outside_moment(fact::Output{.text = outcome.output,
                                     .took = outcome.ended - outcome.started,
                                     .has_failed = kubectl != nullptr && kubectl->exit_code != 0,
                                     .is_of_kubectl = kubectl != nullptr},
                        outcome.ended);
}

// A wait is silent, unless it has a name or sees what the flow log cannot show.
std::optional<Moment> moment_of_finding(const Step& step, const StepOutcome& outcome, bool has_secrets) {
  if (outcome.verdict != Verdict::kPassed) return std::nullopt;
  if (is_step_of_kind<SleepStep>(step))
    return outside_moment(fact::Silence{outcome.ended - outcome.started}, outcome.ended);
  const Check* check = is_step_of_kind<WaitStep, AssertStep, SustainedStep>(step) ? check_of_step(step) : nullptr;
  if (!check || (is_step_of_kind<WaitStep>(step) && step.name.empty() && !check->is_sampled())) return std::nullopt;
  std::string text = step.name.empty() ? check_in_words(*check, has_secrets) : step.name;
  if (!step.name.empty() && check->is_sampled()) text += " (" + check_in_words(*check, has_secrets) + ")";
  if (const auto* sustained = std::get_if<SustainedStep>(&step.action))
    text += ", for " + format_duration(sustained->span);
  return outside_moment(fact::Check{"confirms", text, drawn_facts_of_check(*check, has_secrets)}, outcome.ended);
}

Moment moment_of_failure(const Step& step, const StepOutcome& outcome, bool has_secrets) {
  const Check* check = check_of_step(step);
  const auto* invariant = std::get_if<InvariantStep>(&step.action);
  const std::string expected = check != nullptr ? check_in_words(*check, has_secrets) : step.text;
  const char* rule = outcome.verdict == Verdict::kTimeout ? "times-out" : "fails";
  if (invariant != nullptr && invariant->is_never) rule = "fails-never";
  return step_moment(outcome.ended, rule, fmt::format("{} (line {})", expected, step.line));
}

constexpr std::size_t kMomentsOfStep = 5;

std::size_t first_id_of_step(std::size_t index) {
  return kFirstOutsideId + (index + 1) * kMomentsOfStep;
}

std::uint64_t rank_at_start(const StepOutcome& outcome) {
  return 2 * std::max<std::uint64_t>(outcome.next_event, 1) - 1;
}

// `next` is the outcome of the following step, if that has begun.
void add_step(const Scenario& scenario, std::size_t index, const StepOutcome& outcome, const StepOutcome* next,
              bool has_secrets, StoryFrame& frame) {
  const Step& step = scenario.steps[index];
  const WallTime started = std::chrono::floor<std::chrono::microseconds>(outcome.started);
  const auto* node = std::get_if<NodeStep>(&step.action);
  const auto* component = std::get_if<ComponentStep>(&step.action);
  const bool is_switch = (node || (component && component->place.empty())) && outcome.verdict == Verdict::kPassed;
  if (is_switch && node) frame.switches.push_back({started, "nodes/" + node->name, node->is_start, outcome.next_event});
  if (is_switch && component)
    frame.switches.push_back({started, component->name, component->is_start, outcome.next_event});
  std::array<std::optional<Moment>, kMomentsOfStep> moments = {std::nullopt, moment_of_deed(scenario, index, outcome),
                                                               moment_of_finding(step, outcome, has_secrets),
                                                               moment_of_output(step, outcome)};
  const auto* kubectl = std::get_if<KubectlStep>(&step.action);
  if (moments[1] && (is_step_of_kind<DrainStep>(step) || (kubectl && has_any_word(kubectl->command, {"drain"}))))
    std::get<fact::Step>(moments[1]->facts).is_drain = true;
  // The story of a start shows each state, so it need not say that an assertion has seen one.
  if (frame.is_about_start && is_step_of_kind<AssertStep>(step) && step.name.empty() &&
      !check_of_step(step)->is_sampled())
    moments[2].reset();
  if (!scenario.question.empty() && (outcome.verdict == Verdict::kAssertion || outcome.verdict == Verdict::kTimeout))
    moments[2] = moment_of_failure(step, outcome, has_secrets);
  if (!step.name.empty() && !check_of_step(step))
    moments[0] = step_moment(started, "says", step.name);
  if (const auto* invariant = std::get_if<InvariantStep>(&step.action);
      invariant && outcome.verdict == Verdict::kPassed) {
    const bool has_ended = invariant->span && started + *invariant->span < frame.last_step;
    const std::string text =
        check_in_words(invariant->check, has_secrets) + (has_ended ? ", for " + format_duration(*invariant->span) : "");
    Moment held = outside_moment(fact::Check{invariant->is_never ? "never" : "always", text},
                                 started + invariant->span.value_or(0s));
    if (has_ended)
      moments[4] = std::move(held);
    else
      frame.closing.push_back(std::move(held));
  }
  for (std::size_t i = 0; i < kMomentsOfStep; ++i) {
    if (!moments[i]) continue;
    moments[i]->id = first_id_of_step(index) + i;
    if (i < 2 && moments[i]->is<fact::Step>()) moments[i]->rank = rank_at_start(outcome);
    if ((i == 2 || i == 3) && next && next->started == outcome.ended) moments[i]->rank = rank_at_start(*next);
    frame.outside.push_back({std::move(*moments[i]), is_switch && i == 1});
  }
}

}  // namespace

StoryFrame frame_of(const std::vector<StepOutcome>& steps, const Scenario& scenario, const std::string& store,
                    const ObjectRecord& objects) {
  StoryFrame frame{.store = store, .first_step = WallTime::max()};
  frame.apiservers = scenario.control_plane.apiservers;
  frame.etcd_members = scenario.control_plane.etcd_members;
  if (!steps.empty()) frame.first_step = std::chrono::floor<std::chrono::microseconds>(steps.front().started);
  if (!steps.empty()) frame.last_step = steps.back().ended;
  frame.is_about_start = scenario.setup_steps == 0 && is_only_a_start(scenario.steps);
  const auto is_secret = [](const auto& change) { return change.second.key.starts_with("secrets/"); };
  const bool has_secrets = std::ranges::any_of(objects.changes(), is_secret);
  // The steps of an interrupted run lack those that were skipped.
  auto outcome = steps.begin();
  bool has_acted = false;
  bool was_acting = false;
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    const Step& step = scenario.steps[i];
    const bool acts = !only_looks(step);
    const bool ends_setup = i == scenario.setup_steps;
    if (frame.acts.empty() || ends_setup || (acts && has_acted && !was_acting)) {
      frame.acts.push_back({.is_setup = i < scenario.setup_steps, .first_outside = first_id_of_step(i)});
      has_acted = false;
    }
    if (acts && !has_acted && !frame.acts.back().is_setup) frame.uses_kubectl |= is_step_of_kind<KubectlStep>(step);
    has_acted |= acts;
    // A drain and kubectl may wait for what they have asked for, so the next step begins another act.
    if (!is_step_of_kind<InvariantStep, EventuallyStep>(step))
      was_acting = acts && !is_step_of_kind<DrainStep, KubectlStep>(step);
    add_subjects(step, frame.acts.back());
    if (outcome == steps.end() || outcome->text != step.text) continue;
    if (StoryAct& act = frame.acts.back(); act.begin == WallTime::max()) {
      act.begin = std::chrono::floor<std::chrono::microseconds>(outcome->started);
      act.rank = rank_at_start(*outcome);
    }
    // Manifests that become ready are the setup of those that follow.
    const bool is_ready = outcome->diagnosis && outcome->diagnosis->is_ready();
    if (is_ready && frame.acts.size() == 1 && scenario.setup_steps == 0) frame.acts[0].is_setup = true;
    const StepOutcome* next = outcome + 1 == steps.end() ? nullptr : &outcome[1];
    if (!outcome->is_skipped) add_step(scenario, i, *outcome, next, has_secrets, frame);
    ++outcome;
  }
  // The steps of a start only add to each other, so none of them is its setup.
  if (frame.is_about_start && frame.acts.size() > 1)
    frame.acts = {{.begin = frame.acts[0].begin, .concerns_all = true}};
  return frame;
}

}  // namespace kubeloop::simulator
