// Compares moments by their shape, which is what remains of their sentence without names and numbers.
#include "scenario-runner/views/story/folding.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr Duration kTogether = 200ms;
constexpr Duration kTogetherOnNodes = 2s;    // each kubelet looks at its containers once a second
constexpr Duration kLongWait = 1min;         // is news, even after short ones of its kind
constexpr std::size_t kShortestSummary = 3;  // fewer repetitions take no more room, and say more
constexpr std::size_t kToldFamilies = 8;     // for one shape; all further ones count as one
constexpr std::size_t kToldValues = 8;       // of a series
constexpr std::size_t kMaxValues = 1000;
constexpr int kFarthestCause = 50;

// Its rules, and the paths of the fields that have decided.
void add_shape_of_reason(const json& reason, std::string& shape) {
  if (!reason.is_structured()) return;
  shape += api::text_at(reason, "rule") + api::text_at(reason, "path");
  for (const auto& member : reason.items()) {
    if (member.key() != "choice" && member.key() != "also" && member.key() != "up")
      add_shape_of_reason(member.value(), shape);
  }
}

std::string changes_as_key(const Moment& moment) {
  std::string key;
  for (const auto& change : moment.changes()) key += change.from.dump() + change.to.dump();
  return key;
}

struct Traits {
  std::string shape;     // what makes it another kind of moment
  std::string likeness;  // what else stands in its sentence
};

Traits traits_of_write(const Moment& moment) {
  if (const auto* f = moment.as<fact::Created>()) return {f->traits, fmt::format("{}", f->pods)};
  if (const auto* f = moment.as<fact::Changed>()) {
    return {f->cordoned ? fmt::format("{}", *f->cordoned) : "",
            fmt::format("{} {} {}", f->claim, f->taints_added, f->taints_removed)};
  }
  if (const auto* f = moment.as<fact::Scaled>()) return {f->to > f->from ? "up" : "down", std::to_string(f->to)};
  if (const auto* f = moment.as<fact::Terminating>()) return {"", fmt::format("{} {}", f->finalizer, f->grace)};
  if (const auto* f = moment.as<fact::Removed>()) return {std::to_string(static_cast<int>(f->how)), f->obeyed};
  if (const auto* f = moment.as<fact::NewOwner>()) return {f->is_released ? "released" : "", f->owner};
  if (const auto* f = moment.as<fact::Bound>()) return {f->is_node_down ? moment.key : "", ""};
  if (const auto* f = moment.as<fact::Marked>()) return {f->why, ""};
  if (const auto* f = moment.as<fact::PodState>())
    return {fmt::format("{} {} {}", f->phase, f->is_ready, f->trouble), f->state};
  if (const auto* f = moment.as<fact::Condition>())
    return {fmt::format("{} {} {}", f->type, f->status, f->why), f->message};
  if (const auto* f = moment.as<fact::Endpoints>())
    return {fmt::format("{}{}", f->added.empty(), f->removed.empty()), moment.family};
  return {};
}

Traits traits_of_moment(const Moment& moment) {
  if (const auto* f = moment.as<fact::KubeletStep>()) {
    // Different failures are no repetition of each other, although their restarts are.
    const std::string code = f->name == "restarting" ? "" : member_of(moment.reason, "code").dump();
    return {fmt::format("{} {} {} {}", f->name, f->subject, f->exit_code, code),
            f->detail + f->command + moment.reason.dump()};
  }
  if (const auto* f = moment.as<fact::BackOff>())
    return {f->step + f->container, fmt::format("{} {}", f->image, f->seconds)};
  if (const auto* f = moment.as<fact::Placement>()) {
    return {fmt::format("{} {}", static_cast<int>(f->part), f->is_retry),
            concatenated({api::text_at(f->note, "verdict"), api::text_at(f->note, "selected"),
                          ruled_out_in_words(f->note), preference_in_words(f->note), moment.reason.dump()})};
  }
  if (const auto* f = moment.as<fact::Decided>()) {
    const bool is_long = moment.announced_seconds() == 0 && moment.end >= moment.begin + kLongWait;
    return {fmt::format("{} {}", outcome_name(f->outcome), is_long), moment.reason.dump()};
  }
  if (const auto* f = moment.as<fact::Event>()) return {f->why, f->message};
  if (const auto* f = moment.as<fact::Admission>()) return {std::to_string(f->note), ""};
  if (const auto* f = moment.as<fact::Unchanged>()) return {f->is_deletion ? "deletion" : "", ""};
  if (const auto* f = moment.as<fact::Proxy>())
    return {api::text_at(f->note, "name") + (api::number_at(f->note, "lost") > 0 ? "lost" : ""), ""};
  if (moment.is<fact::Refused>()) return {std::to_string(moment.request->code), moment.request->message};
  return traits_of_write(moment);
}

// "" for a moment that is never folded.
std::string shape_of(const Moment& moment) {
  if (moment.is_of_scenario() || moment.is<fact::Gap, fact::Loop, fact::NoEffect>()) return "";
  const std::string_view actor = moment.actor.starts_with("kubelet-sim") ? "kubelet" : std::string_view(moment.actor);
  const Traits traits = traits_of_moment(moment);
  std::string shape = fmt::format("{} {} {} {} ", moment.facts.index(), actor, moment.object.resource, traits.shape);
  add_shape_of_reason(moment.reason, shape);
  for (const auto& change : moment.changes()) shape += change.path;
  // The user means each step.
  return moment.actor == kScenarioActor ? shape + traits.likeness + changes_as_key(moment) : shape;
}

// Moments of one shape that also agree in this can share a sentence. "" for one that speaks of its object alone.
std::string likeness_of(const Moment& moment, const std::string& shape) {
  using namespace fact;
  if (shape.empty() || moment.is<Scaled, Bound, RolledOut, Refused, Admission, Nominated, fact::Progress, Proxy>())
    return "";
  return shape + traits_of_moment(moment).likeness + changes_as_key(moment);
}

// Objects without an owner are of one family if their names differ only in a number.
std::string folding_family(const Moment& moment) {
  return moment.family.substr(0, moment.family.find_last_not_of("0123456789") + 1);
}

// The object whose moments keep their order. All slices of a Service add to one count.
const std::string& ordered_by(const Moment& moment) {
  return moment.is<fact::Endpoints>() ? moment.family : moment.key;
}

// What a reader would go on believing if no later moment about the object were told. "" if the moment is no state.
std::pair<std::string, std::string> state_after(const Moment& moment) {
  if (const auto* pod = moment.as<fact::PodState>()) return {moment.key, pod->phase + (pod->is_ready ? "+" : "")};
  if (const auto* endpoints = moment.as<fact::Endpoints>()) return {moment.family, std::to_string(endpoints->ready)};
  const auto* condition = moment.as<fact::Condition>();
  if (condition == nullptr) return {};
  return {moment.key + " " + condition->type, condition->status};
}

// Whether a controller makes both writes for one gap between what it has and what it wants.
bool is_in_one_batch(const Moment& moment, const Moment& group) {
  const json& has = member_of(group.reason, "has");
  const json& wants = member_of(group.reason, "wants");
  if (member_of(moment.reason, "wants") != wants) return false;
  if (!has.is_number() || !wants.is_number()) return true;
  return std::cmp_less(group.others.size() + 1, std::abs(wants.get<std::int64_t>() - has.get<std::int64_t>()));
}

bool is_back_off(const Moment& moment) {
  return moment.is<fact::BackOff>() ||
         (moment.announced_seconds() > 0 && api::text_at(moment.reason, "rule").ends_with("back-off"));
}

bool is_turning_point(const Moment& moment) {
  using namespace fact;
  if (const auto* removed = moment.as<Removed>()) return removed->how == Removed::How::kAtOnce;
  if (const auto* pod = moment.as<PodState>()) return pod->phase == "Succeeded" || pod->phase == "Failed";
  return moment.is<Created, Changed, Scaled, Terminating, Refused, Condition, fact::Status>() ||
         moment.is_step("restarting") || is_back_off(moment);
}

void add_to_summary(FoldedMoment& summary, const Moment& moment, const std::string& shape) {
  summary.told.moment.end = moment.begin;
  summary.summed_up.push_back(moment.id);
  auto series = std::ranges::find(summary.series, shape, &Series::shape);
  if (series == summary.series.end()) series = summary.series.insert(series, {shape, moment});
  if (++series->count > 1 && moment.key != series->first.key)
    series->first.others.push_back({moment.object, moment.actor});
  if (series->values.size() >= kMaxValues || moment.key != series->first.key) return;
  if (const auto* scaled = moment.as<fact::Scaled>()) series->values.push_back(std::to_string(scaled->to));
  if (is_back_off(moment)) series->values.push_back(span_in_words(1s * moment.announced_seconds()));
}

std::string series_in_words(const Series& series) {
  const Moment& first = series.first;
  const bool is_one = series.count == 1;
  const bool is_generated = first.family != first.key &&
                            first.object.name.find_last_not_of("0123456789") + 1 != first.object.name.rfind('-') + 1;
  const std::string counted = fmt::format("{} more {}{}", series.count, kind_in_words(first.object), is_one ? "" : "s");
  const std::string objects = is_generated ? counted : objects_in_words(first);
  const char* is = first.others.empty() ? "is" : "are";
  const std::string times = is_one ? "once more" : fmt::format("{} more times", series.count);
  auto values = series.values;
  if (first.is<fact::Scaled>() && values.size() > 2)
    values = {fmt::format("{}, in {} steps", values.back(), values.size())};
  if (values.size() > kToldValues) {
    values.resize(kToldValues);
    values.back() = "so on";
  }
  if (first.is<fact::Created>()) return fmt::format("{} {} created", objects, is);
  if (first.is<fact::Terminating, fact::Removed>()) return fmt::format("{} {} deleted", objects, is);
  if (first.is<fact::Scaled>())
    return fmt::format("{} {} scaled to {}", objects_in_words(first), is, fmt::join(values, ", then "));
  if (const auto* pod = first.as<fact::PodState>()) return fmt::format("{} {} {}", objects, is, pod->phase);
  if (first.is<fact::KubeletStep>()) return fmt::format("a container is restarted {}", times);
  if (is_back_off(first))
    return fmt::format("the next back-off{} {}", values.size() == 1 ? " is" : "s are", list_in_words(values));
  if (first.is<fact::Refused>())
    return fmt::format("the request to {} {} is rejected {}", first.request->verb, first.request->resource, times);
  if (const auto* condition = first.as<fact::Condition>()) {
    const std::string type = condition->type == "phase" ? "" : condition->type + "=";
    return fmt::format("{} {} {}{}", objects, is, type, condition->status);
  }
  return fmt::format("{} {} changed in the same way{}", objects_in_words(first), is,
                     first.others.empty() && !is_one ? ", " + times : "");
}

}  // namespace

MomentWords words_of_summary(const FoldedMoment& summary) {
  std::vector<std::string> parts;
  parts.reserve(summary.series.size());
  for (const Series& series : summary.series) parts.push_back(series_in_words(series));
  const Duration span = summary.told.moment.end - summary.told.moment.begin;
  return {"this", fmt::format("{}: {}", span < kTogetherOnNodes ? "repeats" : "goes on for " + span_in_words(span),
                              fmt::join(parts, "; "))};
}

// What one call of fold() has made so far. A place is an index in `out`.
struct Folding::Piece {
  std::vector<FoldedMoment> out;
  std::map<std::string, std::size_t> by_likeness;  // the place of the latest
  std::map<std::string, std::size_t> summaries;    // by family
  // The first place at which something may stand that follows this moment, or this object's latest moment.
  std::map<std::size_t, std::size_t> after_moment;
  std::map<std::string, std::size_t> after_object;
  std::map<std::size_t, std::optional<std::size_t>> causes;  // for each place, that of its cause
};

void Folding::begin_act(bool goes_on) {
  const auto is_users = [](const std::string& shape) {
    return shape.contains(concatenated({" ", kScenarioActor, " "}));
  };
  for (auto& [family, shapes] : told_) goes_on ? void(std::erase_if(shapes, is_users)) : shapes.clear();
  families_.clear();
}

// Tells the moment with a like one, unless that would put it before its cause.
bool Folding::join(Piece& piece, const Moment& moment, const std::string& shape,
                   std::optional<std::size_t> cause_place) {
  const std::size_t earliest_place = std::max(piece.after_object[ordered_by(moment)], cause_place.value_or(0));
  const auto like = piece.by_likeness.find(likeness_of(moment, shape));
  if (like == piece.by_likeness.end() || like->second < earliest_place) return false;
  Moment& group = piece.out[like->second].told.moment;
  // Endpoints follow the kubelets' reports, and are told together as long as those are.
  const bool has_same_cause = moment.is<fact::Endpoints>() && cause_place && piece.causes[like->second] == cause_place;
  const bool follows_nodes = moment.actor.starts_with("kubelet-sim") || has_same_cause;
  if (moment.begin > group.begin + (follows_nodes ? kTogetherOnNodes : kTogether)) return false;
  if (const auto* later = moment.as<fact::Endpoints>()) {
    auto& all = std::get<fact::Endpoints>(group.facts);
    // With two address types, two slices list each pod.
    for (const auto& [names, more] : {std::pair(&all.added, &later->added), std::pair(&all.removed, &later->removed)}) {
      for (const std::string& name : *more) {
        if (std::ranges::count(*names, name) == 0) names->push_back(name);
      }
    }
    all.ready = later->ready;
  } else if (moment.key == group.key || (moment.family == group.family && !is_in_one_batch(moment, group))) {
    return false;
  } else {
    if (member_of(moment.reason, "choice") != member_of(group.reason, "choice") && group.reason.is_object())
      group.reason.erase("choice");
    const bool is_other_family = folding_family(moment) != folding_family(group);
    // A reason that names the node of one pod is false for the next.
    if ((is_other_family && moment.reason != group.reason) ||
        member_of(moment.reason, "node") != member_of(group.reason, "node"))
      group.reason = nullptr;
  }
  group.others.push_back({moment.object, moment.actor, moment.key, moment.begin, moment.rank});
  piece.after_moment[moment.id] = like->second;
  piece.after_object[ordered_by(moment)] = like->second;
  return true;
}

bool Folding::is_repetition(const WeighedMoment& one, const std::string& shape, const std::string& family) {
  if (shape.empty()) return false;
  if (told_[family].contains(shape) || ++families_[shape] > kToldFamilies) return true;
  // After news of a node, what happens to the pods is no repetition of what has happened before.
  if (one.weight == Weight::kNotable && one.moment.object.resource == "nodes") {
    std::erase_if(told_, [](const auto& other) { return !other.first.starts_with("nodes/"); });
    families_.clear();
  }
  told_[family].insert(shape);
  return false;
}

std::vector<FoldedMoment> Folding::fold(std::vector<WeighedMoment> moments, const std::vector<std::size_t>& causes,
                                        bool ends_act) {
  moments.insert(moments.begin(), std::make_move_iterator(held_.begin()), std::make_move_iterator(held_.end()));
  held_.clear();
  const std::vector<FoldedMoment> trial = Folding(*this).fold_except(moments, causes, {});
  const auto is_summary = [](const FoldedMoment& folded) { return !folded.series.empty(); };
  if (!ends_act && !trial.empty() && std::ranges::all_of(trial, is_summary) && moments.size() < kMaxValues &&
      moments.back().moment.begin < moments.front().moment.begin + kLongWait) {
    held_ = std::move(moments);
    return {};
  }
  std::set<std::size_t> unfolded;
  for (const FoldedMoment& folded : trial) {
    const std::size_t shortest = folded.told.moment.is<fact::Scaled>() ? 2 : kShortestSummary;  // its reason is long
    if (folded.summed_up.size() < shortest) unfolded.insert(folded.summed_up.begin(), folded.summed_up.end());
  }
  return fold_except(moments, causes, unfolded);
}

std::vector<FoldedMoment> Folding::fold_except(const std::vector<WeighedMoment>& moments,
                                               const std::vector<std::size_t>& causes,
                                               const std::set<std::size_t>& unfolded) {
  std::map<std::string, std::size_t> last_states;  // the IDs, by object
  for (const auto& one : moments) last_states[state_after(one.moment).first] = one.moment.id;
  Piece piece;
  for (const WeighedMoment& one : moments) {
    const Moment& moment = one.moment;
    const auto [object, state] = state_after(moment);
    std::size_t cause = moment.cause;
    for (int i = 0; i < kFarthestCause && cause != 0 && cause < causes.size() && !piece.after_moment.contains(cause);
         ++i)
      cause = causes[cause];
    std::optional<std::size_t> cause_place;
    if (const auto told = piece.after_moment.find(cause); told != piece.after_moment.end()) cause_place = told->second;
    const std::string shape = shape_of(moment);
    const auto believed = object.empty() ? told_states_.end() : told_states_.find(object);
    const bool corrects =
        believed != told_states_.end() && believed->second != state && last_states[object] == moment.id;
    const bool is_known = moment.is<fact::Condition>() && believed != told_states_.end() && believed->second == state;
    if (is_known) continue;
    if (join(piece, moment, shape, cause_place)) {
      if (!object.empty()) told_states_[object] = state;
      continue;
    }
    if (moment.is<fact::Scaled>()) piece.by_likeness.clear();  // it is the cause of pods whose creation is not told
    const std::string family = families_[shape] > kToldFamilies ? "" : folding_family(moment);
    const bool is_repeated = is_repetition(one, shape, family) && !corrects && !unfolded.contains(moment.id);
    piece.after_moment[moment.id] = piece.out.size();
    piece.after_object[ordered_by(moment)] = piece.out.size();
    if (is_repeated && is_turning_point(moment)) {
      const auto [summary, is_new] = piece.summaries.try_emplace(family, piece.out.size());
      if (is_new) piece.out.push_back({one, {}});
      add_to_summary(piece.out[summary->second], moment, shape);
    } else if (!is_repeated) {
      if (!object.empty()) told_states_[object] = state;
      // A summary must not run ahead of news.
      if (one.weight == Weight::kNotable && moment.object.resource == "nodes") piece.summaries.clear();
      const bool is_wait = moment.is<fact::BackOff>() || moment.is_decided(api::Decision::Outcome::kWaits);
      if (!is_wait && !unfolded.contains(moment.id)) piece.summaries.erase(family);
      if (auto likeness = likeness_of(moment, shape); !likeness.empty()) piece.by_likeness[likeness] = piece.out.size();
      piece.causes[piece.out.size()] = cause_place;
      piece.out.push_back({one, {}});
    }
  }
  return std::move(piece.out);
}

}  // namespace kubeloop::simulator
