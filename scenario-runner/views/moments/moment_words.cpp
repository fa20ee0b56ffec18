// Words the moments of writes, and names the objects of any moment.
#include "scenario-runner/views/moments/moment_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <set>

#include "clusters/flow/reason_words.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/moments/sequencer.hpp"
#include "scenario-runner/views/moments/traits.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kLongestListOfNames = 60;  // bytes; more names are only counted
constexpr std::size_t kNamedUnlikeObjects = 4;
constexpr std::size_t kToldFieldChanges = 3;     // of one write

// What keeps a Terminating object, by its first finalizer.
constexpr auto kFinalizerRemarks = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"orphan", "The propagation policy is Orphan, so what it owns is kept."},
    {"foregroundDeletion", "The propagation policy is Foreground, so it stays until all that it owns is gone."},
    {"kubernetes.io/pvc-protection", "The finalizer kubernetes.io/pvc-protection keeps it while a pod uses it."},
    {"kubernetes.io/pv-protection", "The finalizer kubernetes.io/pv-protection keeps it while it is bound."},
    {"customresourcecleanup.apiextensions.k8s.io", "It stays until all objects of its kind are deleted."},
    {"batch.kubernetes.io/job-tracking", ""},
});

std::string count_in_words(std::int64_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string plural_kind(const ObjectParts& object) {
  const std::string kind = kind_in_words(object);
  if (kind.ends_with('s')) return kind + "es";
  return kind.ends_with("cy") ? kind.substr(0, kind.size() - 1) + "ies" : kind + "s";
}

// "" if they are too many to read.
std::string listed_names(const Moment& moment) {
  std::vector<std::string> names = {short_name(moment.object)};
  for (const auto& other : moment.others) names.push_back(short_name(other.object));
  const std::string list = list_in_words(names);
  return names.size() == 1 || list.size() <= kLongestListOfNames ? list : "";
}

std::string changes_in_words(const fact::FieldChanges& changes) {
  using enum fact::FieldChange::How;
  std::vector<std::string> phrases;
  for (const auto& [path, from, to, how] : changes) {
    if (phrases.size() == kToldFieldChanges) return fmt::format("{}; and more", fmt::join(phrases, "; "));
    if (how != kSet) {
      phrases.push_back(path + (how == kGains ? " gains " : " loses ") + brief_value(to));
    } else if (to.is_null()) {
      phrases.push_back(path + " is removed");
    } else if (from.is_null() || to.is_structured()) {
      phrases.push_back(path + " = " + brief_value(to));
    } else {
      phrases.push_back(fmt::format("{} {} -> {}", path, brief_value(from), brief_value(to)));
    }
  }
  return fmt::format("{}", fmt::join(phrases, "; "));
}

// "the ReplicaSet web-59884 (revision 2)"
std::string with_revision(const Moment& moment, const std::string& revision) {
  return objects_in_words(moment) + (revision.empty() || !moment.others.empty() ? "" : " (revision " + revision + ")");
}

std::string creation_in_words(const Moment& moment, const fact::Created& facts) {
  if (moment.object.resource == "nodes" && !is_client(moment.actor)) return "registers " + objects_in_words(moment);
  if (facts.is_mirror) return "creates " + objects_in_words(moment) + " in the API, as the mirror of a static pod";
  if (!facts.traits.empty()) {
    // The traits are those of the stored object, so the user may not have written all of them.
    const auto is_change = [](const AdmissionNote& note) { return note.kind == AdmissionNote::Kind::kChanged; };
    const bool was_mutated = moment.request && std::ranges::any_of(moment.request->notes, is_change);
    return fmt::format("creates {} ({}{})", objects_in_words(moment), was_mutated ? "after admission: " : "",
                       facts.traits);
  }
  if (facts.revision.empty() || !moment.others.empty()) return "creates " + objects_in_words(moment);
  return fmt::format("creates {} for {}", with_revision(moment, facts.revision), count_in_words(facts.pods, "pod"));
}

std::string change_in_words(const Moment& moment, const fact::Changed& facts) {
  const std::string object = objects_in_words(moment);
  const std::string taints = list_in_words(facts.taints_added);
  if (facts.cordoned) {
    return fmt::format("{} {}{}", *facts.cordoned ? "cordons" : "uncordons", object,
                       taints.empty() ? "" : ", and taints it with " + taints);
  }
  if (!taints.empty()) return fmt::format("taints {} with {}", object, taints);
  if (!facts.taints_removed.empty())
    return fmt::format("removes the taint {} from {}", list_in_words(facts.taints_removed), object);
  if (!facts.claim.empty()) return fmt::format("binds {} to the PVC {}", object, facts.claim);
  if (!facts.was_revision.empty()) {
    return fmt::format("uses {} again, since it has this pod template: its revision {} becomes {}", object,
                       facts.was_revision, facts.revision);
  }
  const std::string changes = changes_in_words(facts.changes);
  if (changes.empty()) return is_client(moment.actor) ? "changes " + object : "";
  return fmt::format("changes {}: {}", object, changes);
}

std::string scaling_in_words(const Moment& moment, const fact::Scaled& facts) {
  const std::string changes = changes_in_words(facts.changes);
  return fmt::format("scales {} from {} to {}{}", with_revision(moment, facts.revision), facts.from, facts.to,
                     changes.empty() ? "" : ", and changes it: " + changes);
}

void word_terminating(const Moment& moment, const fact::Terminating& facts, MomentWords& words) {
  words.predicate = (facts.is_eviction ? "evicts " : "deletes ") + objects_in_words(moment);
  const bool is_one = moment.others.empty();
  if (moment.object.resource == "pods" && is_client(moment.actor)) {
    words.predicate +=
        fmt::format(", which {} now Terminating, with a grace period of {}s", is_one ? "is" : "are", facts.grace);
  } else if (moment.object.resource != "pods") {
    words.predicate += is_one ? ", which is now Terminating" : ", which are now Terminating";
  }
  if (moment.object.resource == "namespaces") words.remark = "It stays at least until all objects in it are gone.";
  if (facts.finalizer.empty()) return;
  const auto* known = std::ranges::find(kFinalizerRemarks, facts.finalizer, [](const auto& row) { return row.first; });
  words.remark = known == kFinalizerRemarks.end()
                     ? "It stays in the API until its finalizer " + facts.finalizer + " is removed."
                     : std::string(known->second);
}

void word_removal(const Moment& moment, const fact::Removed& facts, MomentWords& words) {
  const std::string objects = objects_in_words(moment);
  const char* is = moment.others.empty() ? "is" : "are";
  if (facts.how == fact::Removed::How::kByFinalizer) {
    words.predicate = fmt::format("removes the finalizer {} from {}, which {} now gone", facts.finalizer, objects, is);
  } else if (facts.how == fact::Removed::How::kConfirmed) {
    words.predicate = fmt::format("removes {} from the API{}", objects,
                                  facts.obeyed.empty() ? "" : ", after a stop by " + facts.obeyed);
  } else {
    words.predicate = (facts.is_eviction ? "evicts " : "deletes ") + objects;
    if (!is_client(moment.actor)) return;
    if (facts.is_owner) words.predicate += fmt::format(", which {} gone at once", is);
    if (facts.was_running) {
      words.predicate += " by force";
      words.remark = "Without a grace period it is gone from the API at once, although its containers may still run.";
    }
  }
}

void word_pod_state(const Moment& moment, const fact::PodState& facts, MomentWords& words) {
  const std::string names = names_in_words(moment);
  if (facts.is_starting) {
    words.predicate =
        fmt::format("reports that it is setting {} up; the pod stays Pending until its containers run", names);
    return;
  }
  words.predicate = fmt::format("reports {} as {}", names, facts.state);
}

std::string marking_in_words(const Moment& moment, const std::string& why) {
  const std::string names = names_in_words(moment);
  if (why == "Unschedulable") return "marks " + names + " as Unschedulable: it stays Pending";
  if (why == "PreemptionByScheduler") return "marks " + names + " as a victim of preemption";
  return fmt::format("marks {} for eviction ({})", names, why);
}

std::string condition_in_words(const Moment& moment, const fact::Condition& facts) {
  if (facts.type == "phase") return fmt::format("reports {} as {}", objects_in_words(moment), facts.status);
  const std::string message = moment.reason.is_null() ? facts.message : "";
  const std::string details = facts.why + (facts.why.empty() || message.empty() ? "" : ": ") + message;
  return fmt::format("reports on {}: {} is {}{}", objects_in_words(moment), facts.type, facts.status,
                     details.empty() ? "" : " (" + details + ")");
}

void word_rollout(const Moment& moment, const fact::RolledOut& facts, MomentWords& words) {
  words.predicate = fmt::format("has rolled {} out{}{}", objects_in_words(moment),
                                facts.revision.empty() ? "" : " to revision " + facts.revision,
                                facts.old_pods > 0 ? ", except " + count_in_words(facts.old_pods, "pod") : "");
  words.remark = fmt::format("Meanwhile, it never had fewer than {} available, or more than {} in all.",
                             count_in_words(facts.least_available, "pod"), facts.most_pods);
}

std::string endpoints_in_words(const Moment& moment, const fact::Endpoints& facts) {
  const auto named = [](const fact::Names& pods) {
    const std::string names = list_in_words(pods);
    return names.size() <= kLongestListOfNames ? names : fmt::format("{} pods", pods.size());
  };
  const std::string service =
      "the Service " + short_name({.namespace_ = moment.object.namespace_, .name = facts.service});
  const std::string count =
      count_in_words(facts.ready, "ready endpoint") + (facts.has_ports || facts.ready == 0 ? "" : " without a port");
  if (facts.is_mirrored)
    return fmt::format("copies the Endpoints of {}, which has no selector, to an EndpointSlice of its own, with {}",
                       service, count);
  if (!facts.removed.empty() && !facts.added.empty())
    return fmt::format("adds {} to {}, and takes {} out, which leaves {}", named(facts.added), service,
                       named(facts.removed), count);
  if (!facts.removed.empty())
    return fmt::format("takes {} out of {}, which leaves {}", named(facts.removed), service, count);
  if (!facts.added.empty()) return fmt::format("adds {} to {}, which now has {}", named(facts.added), service, count);
  if (facts.ready > 0 && !facts.unready.empty())
    return fmt::format("lists {} as not ready for {}, which has {}", named(facts.unready), service, count);
  if (facts.ready > 0) return fmt::format("adds an EndpointSlice to {}, which has {}", service, count);
  if (!facts.unready.empty())
    return fmt::format("lists {} as not ready, so {} has no endpoint for traffic", named(facts.unready), service);
  const bool names_selector = !facts.selector.is_null() && moment.reason.is_null();
  return fmt::format("finds no endpoint for {}{}", service,
                     names_selector ? ", whose selector is " + brief_value(facts.selector) : "");
}

std::string new_owner_in_words(const Moment& moment, const fact::NewOwner& facts) {
  const std::string objects = objects_in_words(moment);
  if (!facts.is_released)
    return fmt::format("adopts {}: the owner is now the {} {}", objects, facts.kind, facts.owner);
  return fmt::format("orphans {}: it removes the owner reference to the {} {}", objects, facts.kind, facts.owner);
}

std::string binding_in_words(const Moment& moment, const fact::Bound& facts) {
  if (facts.node.empty()) return "binds " + names_in_words(moment) + " to its node";
  return fmt::format("binds {} to {}, {}", short_name(moment.object), facts.node,
                     facts.is_node_down ? "which has stopped, although nobody has noticed that yet"
                                        : "and the API server stores that");
}

std::string predicate_of_write(const Moment& moment) {
  if (const auto* facts = moment.as<fact::Created>()) return creation_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Changed>()) return change_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Scaled>()) return scaling_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::NewOwner>()) return new_owner_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Bound>()) return binding_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Marked>()) return marking_in_words(moment, facts->why);
  if (const auto* facts = moment.as<fact::Condition>()) return condition_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Endpoints>()) return endpoints_in_words(moment, *facts);
  if (const auto* facts = moment.as<fact::Nominated>()) {
    return fmt::format("nominates {} for {}, which fits there once pods of lower priority are preempted", facts->node,
                       names_in_words(moment));
  }
  if (const auto* facts = moment.as<fact::Progress>())
    return fmt::format("reports that {} has {}", objects_in_words(moment), count_in_words(facts->ready, "ready pod"));
  const std::string changes = changes_in_words(moment.changes());
  return changes.empty() ? "" : fmt::format("changes {}: {}", objects_in_words(moment), changes);
}

// "the kubelets of node-1 and node-2 report ...", if several have done the same.
void name_all_kubelets(const Moment& moment, MomentWords& words) {
  constexpr std::string_view kKubelet = "kubelet-sim/";
  constexpr std::size_t kNamedNodes = 4;
  // In the order of their pods.
  std::vector<std::string> actors = {moment.actor};
  std::set<std::string> named = {moment.actor};
  for (const auto& other : moment.others) {
    if (named.insert(other.actor).second) actors.push_back(other.actor);
  }
  if (actors.size() == 1 || !moment.actor.starts_with(kKubelet)) return;
  std::vector<std::string> nodes;
  nodes.reserve(actors.size());
  for (const std::string& actor : actors) nodes.push_back(actor.substr(std::min(kKubelet.size(), actor.size())));
  words.subject = "the kubelets of ";
  words.subject += nodes.size() > kNamedNodes ? fmt::format("{} nodes", nodes.size()) : list_in_words(nodes);
  const std::size_t end_of_verb = words.predicate.find(' ');
  if (words.predicate.starts_with("has ")) {
    words.predicate.replace(0, end_of_verb, "have");
    return;
  }
  const std::string verb = words.predicate.substr(0, end_of_verb);
  const bool ends_in_es = verb.ends_with("ches") || verb.ends_with("oes") || verb.ends_with("sses");
  if (verb.ends_with("ies")) {
    words.predicate.replace(verb.size() - 3, 3, "y");
  } else if (verb.ends_with('s')) {
    words.predicate.replace(0, verb.size(), verb.substr(0, verb.size() - (ends_in_es ? 2 : 1)));
  }
}

}  // namespace

std::string objects_in_words(const Moment& moment) {
  if (moment.others.empty()) return object_in_words(moment.object);
  const auto is_of_other_kind = [&moment](const auto& one) { return one.object.resource != moment.object.resource; };
  if (std::ranges::any_of(moment.others, is_of_other_kind)) {
    if (moment.others.size() >= kNamedUnlikeObjects) return fmt::format("{} objects", moment.others.size() + 1);
    std::vector<std::string> objects = {object_in_words(moment.object)};
    for (const auto& other : moment.others) objects.push_back(object_in_words(other.object));
    return list_in_words(objects);
  }
  const std::string names = listed_names(moment);
  return names.empty() ? names_in_words(moment) : fmt::format("the {} {}", plural_kind(moment.object), names);
}

std::string names_in_words(const Moment& moment) {
  const std::string names = listed_names(moment);
  return names.empty() ? fmt::format("{} {}", moment.others.size() + 1, plural_kind(moment.object)) : names;
}

MomentWords words_of(const Moment& moment) {
  MomentWords words{actor_in_words(moment.actor), "", reason_in_words(moment.reason)};
  if (const auto* terminating = moment.as<fact::Terminating>()) {
    word_terminating(moment, *terminating, words);
  } else if (const auto* removed = moment.as<fact::Removed>()) {
    word_removal(moment, *removed, words);
  } else if (const auto* state = moment.as<fact::PodState>()) {
    word_pod_state(moment, *state, words);
  } else if (const auto* rollout = moment.as<fact::RolledOut>()) {
    word_rollout(moment, *rollout, words);
  } else if (moment.is_write()) {
    words.predicate = predicate_of_write(moment);
  } else {
    word_work(moment, words);
    word_step(moment, words);
  }
  const bool is_deletion = moment.is<fact::Terminating, fact::Removed>();
  if (is_deletion && !moment.others.empty() && words.because.starts_with("its ")) words.because.replace(0, 3, "their");
  if (is_deletion && !moment.others.empty() && words.because.starts_with("it ")) words.because.replace(0, 2, "each");
  constexpr std::string_view kThisPod = "; this pod ";
  if (const auto at = words.because.find(kThisPod); !moment.others.empty() && at != std::string::npos)
    words.because.replace(at, kThisPod.size(), "; each of these ");
  // A step can send its requests as another user.
  const bool is_impersonated = moment.actor == kScenarioActor && moment.revision != 0 && moment.request &&
                               !moment.request->user.empty() && moment.request->user != "kubernetes-admin";
  if (is_impersonated) words.subject = "the user " + moment.request->user;
  if (words.subject == actor_in_words(moment.actor)) name_all_kubelets(moment, words);
  return words;
}

std::string sentence_text(const MomentWords& words) {
  if (words.predicate.empty()) return "";
  std::string text =
      words.subject + " " + words.predicate + (words.because.empty() ? "" : ", because " + words.because);
  const bool is_name = text.starts_with("kube") || text.starts_with("etcd");
  if (!is_name && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  if (!text.ends_with('.') && !text.ends_with(':')) text += '.';
  return words.remark.empty() ? text : text + " " + words.remark;
}

}  // namespace kubeloop::simulator
