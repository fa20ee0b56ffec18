// Evaluates the checks `object` and `objects` (the state of an object, or the number of objects in a state) and
// `events`.
#include <fmt/format.h>

#include <map>
#include <set>

#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/expression.hpp"
#include "scenario-runner/language/match.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/language/object_template.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// A field that must not change, and its first value.
struct KeptField {
  std::string name;
  FieldPath path;
  json value;
};

class ObjectTracker final : public CheckTracker {
 public:
  explicit ObjectTracker(const Expectation& expected) : expected_(expected), key_(view_key_of(expected.object)) {}

  void begin(const ClusterView& view) override {
    const json* object = view.find(key_.plural, key_.key);
    if (!object) return;
    for (const auto& field : expected_.unchanged) {
      FieldPath path = parse_field_path(field).value_or(FieldPath());
      json value = field_at(*object, path);
      kept_.push_back({field, std::move(path), std::move(value)});
    }
  }

  std::string problem(const ClusterView& view) const override {
    std::string name = expected_.object.text();
    if (key_.plural.empty()) return "the server has no kind \"" + expected_.object.kind + "\"";
    const json* object = view.find(key_.plural, key_.key);
    if (expected_.is_absent) return object ? name + " is still there" + explain_finalizers(*object) : "";
    bool asks_object = !expected_.condition.empty() || expected_.matches || expected_.shows || expected_.expression ||
                       expected_.is_rolled_out || expected_.event_reason.empty();
    if (!object && asks_object) return name + " does not exist";
    if (object && asks_object) {
      std::string problem = object_problem(*object, expected_);
      if (problem.empty()) problem = change_problem(*object);
      if (!problem.empty()) return name + ": " + problem;
    }
    if (expected_.event_reason.empty()) return "";
    std::string problem = events_problem(view);
    return problem.empty() ? "" : name + " " + problem;
  }

 private:
  std::string change_problem(const json& object) const {
    for (const auto& kept : kept_) {
      json now = field_at(object, kept.path);
      if (now != kept.value) return fmt::format("{} was {}, is {}", kept.name, kept.value.dump(), now.dump());
    }
    return "";
  }

  static std::string explain_finalizers(const json& object) {
    const json* finalizers = at(object, {"metadata", "finalizers"});
    if (!is_terminating(object) || !finalizers || !finalizers->is_array() || finalizers->empty()) return "";
    std::string list;
    for (const auto& one : *finalizers)
      list += (list.empty() ? "" : ", ") + (one.is_string() ? one.get<std::string>() : "");
    return " (it is being deleted, and held by the finalizers " + list + ")";
  }

  std::string events_problem(const ClusterView& view) const {
    std::int64_t count = 0;
    std::string others;
    auto slash = key_.key.find('/');
    std::string in = slash == std::string::npos ? "" : key_.key.substr(0, slash);
    for (const auto& [key, event] : view.objects("events")) {
      if (!is_event_about(event, "", in, expected_.object.name)) continue;
      bool is_expected = is_event_about(event, key_.kind, in, expected_.object.name) &&
                         has_reason_and_message(event, expected_.event_reason, expected_.event_message);
      if (is_expected) {
        ++count;
      } else {
        others += (others.empty() ? "" : "; ") + text_at(event, {"reason"}) + ": " + text_at(event, {"message"});
      }
    }
    bool has_enough = expected_.event_count ? passes(count, *expected_.event_count) : count > 0;
    if (has_enough) return "";
    std::string wanted = expected_.event_count ? describe_count(*expected_.event_count) : "at least one";
    return fmt::format("has {} events {} \"{}\", expected {} (others: {})", count, expected_.event_reason,
                       expected_.event_message, wanted, others.empty() ? "none" : others);
  }

  const Expectation& expected_;
  ViewKey key_;
  std::vector<KeptField> kept_;
};

// Stores the problem of each selected object, so that a change only requires looking at one object.
class CountTracker final : public CheckTracker {
 public:
  explicit CountTracker(const Expectation& expected)
      : expected_(expected), plural_(view_key_of(expected.object).plural), selector_(selector_of(expected.selector)) {}

  void begin(const ClusterView& view) override {
    for (const auto& [key, object] : view.objects(plural_)) update(key, &object);
  }
  void apply(const ClusterView& view, const ViewChange& change) override {
    if (change.plural == plural_) update(change.key, change.after);
  }
  std::string problem(const ClusterView& view) const override {
    if (plural_.empty()) return "the server has no kind \"" + expected_.object.kind + "\"";
    auto count = static_cast<std::int64_t>(selected_.size() - failing_.size());
    if (passes(count, *expected_.count)) return "";
    std::string first;
    // When too many match, one that does not is no clue.
    if (!failing_.empty() && !passes(0, *expected_.count)) {
      const auto& [key, why] = *failing_.begin();
      bool is_short = expected_.object.namespace_ != "*" && key.find('/') != std::string::npos;
      first = fmt::format("; {}: {}", is_short ? key.substr(key.find('/') + 1) : key, why);
    }
    return fmt::format("{} of {} {} match, expected {}{}", count, selected_.size(), plural_,
                       describe_count(*expected_.count), first);
  }

 private:
  void update(const std::string& key, const json* object) {
    selected_.erase(key);
    failing_.erase(key);
    if (!object || !is_selected(*object, expected_.object.namespace_, selector_)) return;
    selected_.insert(key);
    std::string problem = object_problem(*object, expected_);
    if (!problem.empty()) failing_.emplace(key, std::move(problem));
  }

  const Expectation& expected_;
  std::string plural_;
  api::LabelSelector selector_;
  std::set<std::string> selected_;
  std::map<std::string, std::string> failing_;  // key -> problem
};

// Evaluates an expression about all selected objects.
class SelectionTracker final : public CheckTracker {
 public:
  explicit SelectionTracker(const Expectation& expected)
      : expected_(expected), plural_(view_key_of(expected.object).plural), selector_(selector_of(expected.selector)) {}

  void apply(const ClusterView& view, const ViewChange& change) override {
    if (change.plural == plural_) problem_.reset();
  }
  std::string problem(const ClusterView& view) const override {
    if (plural_.empty()) return no_such_kind(expected_.object.kind);
    if (problem_) return *problem_;
    std::vector<const json*> selected;
    for (const auto& [key, object] : view.objects(plural_)) {
      if (is_selected(object, expected_.object.namespace_, selector_)) selected.push_back(&object);
    }
    problem_ = expected_.expression->problem(selected);
    return *problem_;
  }

 private:
  const Expectation& expected_;
  std::string plural_;
  api::LabelSelector selector_;
  mutable std::optional<std::string> problem_;  // until an object of the kind changes
};

class EventsTracker final : public CheckTracker {
 public:
  explicit EventsTracker(const EventsCheck& check) : check_(check) {
    if (check.regarding) key_ = view_key_of(*check.regarding);
  }

  void begin(const ClusterView& view) override {
    for (const auto& [key, event] : view.objects("events")) update(key, &event);
  }
  void apply(const ClusterView& view, const ViewChange& change) override {
    if (change.plural == "events") update(change.key, change.after);
  }
  std::string problem(const ClusterView& view) const override {
    auto count = static_cast<std::int64_t>(found_.size());
    if (passes(count, check_.count)) return "";
    std::string what = check_.reason.empty() ? "" : " " + check_.reason;
    if (!check_.message.empty()) what += " with \"" + check_.message + "\"";
    if (check_.regarding) what += " about " + check_.regarding->text();
    std::string one = found_.empty() ? "" : "; one says: " + found_.begin()->second;
    return fmt::format("there are {} events{}, expected {}{}", count, what, describe_count(check_.count), one);
  }

 private:
  void update(const std::string& key, const json* event) {
    found_.erase(key);
    if (!event || !has_reason_and_message(*event, check_.reason, check_.message)) return;
    if (check_.regarding) {
      auto slash = key_.key.find('/');
      std::string in = slash == std::string::npos ? "" : key_.key.substr(0, slash);
      if (!is_event_about(*event, key_.kind, in, check_.regarding->name)) return;
    } else if (check_.namespace_ != "*" && namespace_of(*event) != check_.namespace_) {
      return;
    }
    found_.emplace(key, text_at(*event, {"message"}));
  }

  const EventsCheck& check_;
  ViewKey key_;
  std::map<std::string, std::string> found_;  // key -> message
};

}  // namespace

std::unique_ptr<CheckTracker> track_expectation(const Expectation& expected) {
  if (expected.expression && expected.expression->is_about_all()) return std::make_unique<SelectionTracker>(expected);
  if (expected.count) return std::make_unique<CountTracker>(expected);
  return std::make_unique<ObjectTracker>(expected);
}

std::unique_ptr<CheckTracker> track_events(const EventsCheck& check) {
  return std::make_unique<EventsTracker>(check);
}

}  // namespace kubeloop::simulator
