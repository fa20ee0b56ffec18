// Counts who changes each field and which requests fail, and remembers the objects that wait for finalizers.
#include "scenario-runner/checks/loop_finder.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/checks/creation_loops.hpp"
#include "scenario-runner/checks/loop_limits.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kSelfTriggeredWrites = 15;
constexpr int kSelfTriggeredRewrites = 30;  // of any fields; a correct controller may set many, one after the other
constexpr Duration kFightPause = 1min;
constexpr int kFightTurns = 6;
constexpr int kRepeatedConflicts = 10;
constexpr Duration kCacheLag = 5s;  // conflicts that end sooner come from a cache that has caught up
// Frameworks such as kopf try to list these, and do without them.
constexpr std::array<std::string_view, 2> kProbedResources{"namespaces", "customresourcedefinitions"};
constexpr int kDeniedProbes = 3;
constexpr std::size_t kMaxLoopFindings = 100;

// By JSON pointer, without the fields that the API server changes.
nlohmann::json written_leaves(const std::string& text) {
  nlohmann::json object = api::parse_document(text);
  if (!api::member_of(object, "metadata").is_object()) return nlohmann::json::object();
  for (const char* name : {"resourceVersion", "generation", "managedFields"}) object["metadata"].erase(name);
  return object.flatten();
}

std::set<std::string> changed_leaves(const std::string& before, const std::string& after) {
  const nlohmann::json was = written_leaves(before);
  const nlohmann::json is = written_leaves(after);
  std::set<std::string> pointers;
  for (const auto* side : {&was, &is}) {
    for (const auto& leaf : side->items()) {
      if (api::member_of(was, leaf.key()) != api::member_of(is, leaf.key())) pointers.insert(leaf.key());
    }
  }
  return pointers;
}

// Of a terminating object. Those of Kubernetes only wait for other objects.
std::vector<std::string> awaited_finalizers(const RecordedChange& change) {
  if (change.type == "DELETED" || !is_marked_for_deletion(change)) return {};
  const nlohmann::json metadata = api::member_of(change.parsed(), "metadata");
  std::vector<std::string> names;
  for (const auto& finalizer : api::member_of(metadata, "finalizers")) {
    const std::string name = finalizer.is_string() ? finalizer.get<std::string>() : "";
    const std::string domain = "." + name.substr(0, name.find('/'));
    const bool is_built_in = domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io") ||
                             domain.ends_with(".kubeloop.dev") || name == "orphan" || name == "foregroundDeletion";
    if (!is_built_in) names.push_back(name);
  }
  return names;
}

}  // namespace

class LoopFinder::State {
 public:
  void take(const FlowEvent& event, const ObjectRecord& objects) {
    if (event.kind == FlowKind::kCommit) {
      const auto* change = is_background(event) ? nullptr : objects.find(event.revision, event.object_name());
      if (change != nullptr) take_commit(event, *change);
      return;
    }
    if (!is_external(event)) return;
    if (event.kind == FlowKind::kRequest) bounded_entry(verbs_, event.id()) = event.verb();
    if (event.kind == FlowKind::kDelivery && !is_background(event)) take_delivery(event);
    if (event.kind == FlowKind::kStage && event.code != 0) take_response(event, objects);
  }

  [[nodiscard]] std::vector<LoopFinding> findings(WallTime now, Duration duration, WallTime since) const {
    std::vector<LoopFinding> all = creations_.findings(now, duration, since);
    all.resize(std::min(all.size(), kMaxLoopFindings));
    for (const auto& [key, finding] : found_) all.push_back(finding);
    for (const auto& [key, wait] : terminating_) {
      if (now - wait.since < duration || all.size() >= 3 * kMaxLoopFindings) continue;
      const auto object = updated_.find(key);
      const auto clients = object == updated_.end() ? std::set<std::string>() : object->second.clients;
      all.push_back({LoopProblem::kStuckFinalizer, clients, key, wait.finalizers, (now - wait.since) / 1s});
    }
    return all;
  }

  [[nodiscard]] const CreationLoops& creations() const { return creations_; }

 private:
  struct Client {
    std::int64_t news = 0;    // received events that are not about its own updates
    std::int64_t echoes = 0;  // the others
    std::int64_t news_at_rest = 0;
    WallTime active_at{};
  };
  struct Field {
    std::string writer;
    WallTime written_at{};
    int turns = 0;    // how often the writer has changed
    int repeats = 0;  // writes of this writer without a pause
    Client at_first;  // the writer before them

    std::string looping_writer;  // who was reported for waking itself with this field
  };
  // An object that an external client has updated.
  struct Updated {
    std::string text;
    std::set<std::string> clients;
    std::map<std::string, Field> fields;
    Field any_field;  // for a loop that changes another one each time, such as the end of a list
  };
  struct Update {
    std::string client;
    std::string object;
  };
  struct Failures {
    int count = 0;
    WallTime since{};
  };
  struct Terminating {
    WallTime since{};
    std::string finalizers;
  };
  using Key = std::tuple<LoopProblem, std::set<std::string>, std::string>;

  void report(const std::string& topic, LoopFinding finding) {
    const Key key(finding.problem, finding.actors, topic);
    if (found_.size() >= kMaxLoopFindings && !found_.contains(key)) return;
    if (LoopFinding& known = found_[key]; finding.count > known.count) known = std::move(finding);
  }

  Client& active_client(const FlowEvent& event) {
    Client& client = bounded_entry(clients_, event.actor());
    if (event.time - std::exchange(client.active_at, event.time) > kLoopPause) client.news_at_rest = client.news;
    return client;
  }

  void take_delivery(const FlowEvent& event) {
    const auto update = updates_.find(event.revision);
    const bool is_echo = update != updates_.end() && update->second.client == event.actor();
    Client& client = active_client(event);
    ++(is_echo ? client.echoes : client.news);
    creations_.take_delivery(event, is_echo);
  }

  void take_commit(const FlowEvent& event, const RecordedChange& change) {
    creations_.take_commit(event, change);
    if (const auto finalizers = awaited_finalizers(change); finalizers.empty()) {
      terminating_.erase(change.key);
    } else {
      Terminating& wait = bounded_entry(terminating_, change.key);
      if (wait.finalizers.empty()) wait.since = event.time;
      wait.finalizers = fmt::format("{}", fmt::join(finalizers, ", "));
    }
    if (change.type == "DELETED") {
      updated_.erase(change.key);
      return;
    }
    const bool is_update = is_external(event) && (event.verb() == "update" || event.verb() == "patch");
    if (!is_update && !updated_.contains(change.key)) return;
    Updated& object = bounded_entry(updated_, change.key);
    if (is_update) object.clients.insert(event.actor());
    note_origin(event, change.key);
    const std::string before = std::exchange(object.text, change.object);
    if (before.empty()) return;
    const auto pointers = changed_leaves(before, object.text);
    bool repeats_field = false;
    for (const auto& pointer : pointers) {
      Field& field = bounded_entry(object.fields, pointer);
      take_field(event, change.key, pointer, field);
      repeats_field = repeats_field || field.repeats >= kSelfTriggeredWrites;
    }
    if (!is_update || pointers.empty()) return;
    Field& any = object.any_field;
    const bool is_first = any.writer != event.actor() || event.time - any.written_at > kLoopPause;
    any.writer = event.actor();
    any.written_at = event.time;
    if (count_echoed_write(event, is_first, any) < kSelfTriggeredRewrites || repeats_field) return;
    // A finding that names the looping field stays, also if the client changes another field in between.
    const auto is_named = [&](const auto& entry) { return entry.second.looping_writer == event.actor(); };
    if (std::ranges::any_of(object.fields, is_named)) return;
    const std::string example = "fields such as " + field_of_pointer(*pointers.rbegin());
    report(change.key, {LoopProblem::kSelfTrigger, {event.actor()}, change.key, example, any.repeats});
  }

  // A component's reaction on the same object, such as a new observedGeneration, counts as part of a client's update.
  void note_origin(const FlowEvent& commit, const std::string& object) {
    const auto cause = updates_.find(leading_number<std::uint64_t>(commit.cause()));
    if (is_external(commit)) {
      updates_[commit.revision] = {commit.actor(), object};
    } else if (cause != updates_.end() && cause->second.object == object) {
      updates_[commit.revision] = cause->second;
    }
    if (updates_.size() > kMaxLoopEntries) updates_.erase(updates_.begin());
  }

  void take_field(const FlowEvent& commit, const std::string& object, const std::string& pointer, Field& field) {
    const std::string& writer = commit.actor();
    const std::string previous = std::exchange(field.writer, writer);
    const Duration pause = commit.time - std::exchange(field.written_at, commit.time);
    // A scenario may change a field as often as it likes, to see a controller repair it.
    const bool is_step = !is_external(commit) && writer.starts_with("kubeloop");
    if (pause > kFightPause || is_step) {
      field.turns = 0;
    } else if (writer != previous && (is_external(commit) || !apiserver::is_own_actor(previous))) {
      if (++field.turns >= kFightTurns) {
        report(object, {LoopProblem::kFight, {writer, previous}, object, field_of_pointer(pointer), field.turns});
      }
    }
    if (!is_external(commit)) return;
    if (count_echoed_write(commit, writer != previous || pause > kLoopPause, field) >= kSelfTriggeredWrites) {
      field.looping_writer = writer;
      report(object, {LoopProblem::kSelfTrigger, {writer}, object, field_of_pointer(pointer), field.repeats});
    }
  }

  // Returns how many writes of this series only the client's own writes can have caused.
  std::int64_t count_echoed_write(const FlowEvent& commit, bool is_first, Field& field) {
    const Client& client = active_client(commit);
    if (is_first) {
      field.repeats = 0;
      field.at_first = client;
    }
    // Each event from elsewhere explains one write, even much later, because the client may have a backlog.
    const std::int64_t unexplained = ++field.repeats - (client.news - field.at_first.news_at_rest);
    return std::min(unexplained, client.echoes - field.at_first.echoes + 1);
  }

  void take_response(const FlowEvent& response, const ObjectRecord& objects) {
    const auto request = verbs_.extract(response.id());
    if (request.empty() || (response.code < 400 && failures_.empty())) return;
    const std::string& verb = request.mapped();
    take_authorization(response, verb, object_parts(response.object_name(), &objects));
    if ((verb == "update" || verb == "patch") && !is_background(response)) take_update(response, verb);
  }

  void take_authorization(const FlowEvent& response, const std::string& verb, const ObjectParts& target) {
    const std::string topic = fmt::format("{} {} {} {}", verb, target.resource, target.namespace_, target.subresource);
    const Key key(LoopProblem::kDenied, {response.actor()}, topic);
    if (response.code == 403 && api::member_of(data_of(response), "denied") == true) {
      const int count = ++bounded_entry(failures_, key).count;
      const bool is_probe =
          (verb == "list" || verb == "watch") && std::ranges::count(kProbedResources, target.resource) > 0;
      if (is_probe && count < kDeniedProbes) return;
      report(topic, {LoopProblem::kDenied, {response.actor()}, response.object_name(), verb, count});
    } else if (response.code < 400 || response.code == 404) {
      failures_.erase(key);
      const auto denied = found_.find(key);
      if (denied != found_.end() && denied->second.object == response.object_name()) found_.erase(denied);
    }
  }

  void take_update(const FlowEvent& response, const std::string& verb) {
    const std::string& object = response.object_name();
    const Key key(LoopProblem::kConflicts, {response.actor()}, object);
    if (response.code == 409) {
      Failures& conflicts = bounded_entry(failures_, key);
      if (++conflicts.count == 1) conflicts.since = response.time;
      if (conflicts.count < kRepeatedConflicts) return;
      report(object, {LoopProblem::kConflicts, {response.actor()}, object, verb, conflicts.count});
    } else if (response.code < 400) {
      const auto ended = failures_.extract(key);
      if (ended.empty() || ended.mapped().count < kRepeatedConflicts) return;
      if (response.time - ended.mapped().since < kCacheLag) found_.erase(key);
    }
  }

  std::map<std::string, std::string> verbs_;  // of open requests, by ID
  std::map<std::string, Client> clients_;
  std::map<std::string, Updated> updated_;
  std::map<std::uint64_t, Update> updates_;  // by revision
  std::map<std::string, Terminating> terminating_;
  std::map<Key, Failures> failures_;
  std::map<Key, LoopFinding> found_;
  CreationLoops creations_;
};

LoopFinder::LoopFinder() : state_(std::make_unique<State>()) {}
LoopFinder::~LoopFinder() = default;

void LoopFinder::take(const FlowEvent& event, const ObjectRecord& objects) {
  state_->take(event, objects);
}

std::vector<LoopFinding> LoopFinder::findings(WallTime now, Duration wait, WallTime since) const {
  return state_->findings(now, wait, since);
}

bool LoopFinder::may_create_again(const std::string& actor, WallTime now) const {
  return state_->creations().may_create_again(actor, now);
}

std::string loop_subject(const LoopFinding& finding) {
  if (finding.problem == LoopProblem::kStuckFinalizer) return "the object " + finding.object;
  return fmt::format("the client{} {}", finding.actors.size() > 1 ? "s" : "", fmt::join(finding.actors, " and "));
}

std::string loop_predicate(const LoopFinding& finding) {
  // In the order of LoopProblem.
  constexpr std::array<std::string_view, kLoopProblemNames.size()> kSentences{
      "wakes itself in a loop: it has changed {0} of {1} {2} times, and each write sends it another event",
      "overwrite each other: {0} of {1} has gone back and forth {2} times",
      "has had {2} conflicts in a row (code 409) when it tried to {0} {1}",
      "lacks the RBAC permission to {0} {1}: {2} of its requests got 403 Forbidden",
      "is still Terminating after {2}s: nobody has removed the finalizer {0}",
      "keeps creating {1} or objects like it: {2} in {0}s, and it receives events about its own writes"};
  const std::string_view sentence = kSentences.at(static_cast<std::size_t>(finding.problem));
  return fmt::format(fmt::runtime(sentence), finding.detail, finding.object, finding.count) +
         fmt::format(" [{}]", loop_problem_name(finding.problem));
}

}  // namespace kubeloop::simulator
