// Watches the flow log for a storm of pods, and deals with what it leaves unfinished.
#include "features/manifests/install/pod_storm.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "scenario-runner/diagnosis/evidence.hpp"

namespace kubeloop::simulator {

PodCreations::PodCreations(FlowRecord& flow, const std::vector<Patient>& patients)
    : flow_(flow), next_event_(flow.events().size()) {
  constexpr std::int64_t kSparePods = 20;
  constexpr std::int64_t kMostReplicas = 1'000'000;
  limit_ = kSparePods;
  for (const Patient& patient : patients) {
    const diagnosis::Part spec = diagnosis::Part(patient.manifest)["spec"];
    if (spec["template"]) limit_ += 2 * std::clamp<std::int64_t>(spec["replicas"].number(1), 1, kMostReplicas);
  }
}

awaitable<bool> PodCreations::sleep_unless_many(const Env& env, Instant time) {
  while (env.clock.now() < time) {
    co_await flow_.changed().wait_until(env, time);
    for (; next_event_ < flow_.events().size(); ++next_event_) {
      const FlowEvent& event = flow_.events()[next_event_];
      if (event.kind == FlowKind::kCommit && event.verb() == "create" && event.object_name().starts_with("pods/") &&
          std::ranges::count(event.object_name(), '/') == 2)
        ++created_;
    }
    if (created_ <= limit_) continue;
    limit_ = 2 * created_;
    co_return true;
  }
  co_return false;
}

void excuse_unsettled(Diagnosis& found) {
  using enum FindingRule;
  constexpr FindingRule kMayPass[] = {kUnfinished, kProbeFails,  kUnschedulable, kUnboundPvc,     kEmptySelector,
                                      kTargetPort, kPodConflict, kPodSetup,      kHpaCannotScale, kContainerExits};
  const RootCause note{.rule = kNotChecked,
                       .text = "the check ended early, because kubelets keep rejecting the pods of another workload",
                       .is_warning = true};
  for (ObjectDiagnosis& object : found.objects) {
    if (object.is_runaway) continue;
    const auto may_pass = [&](const RootCause& cause) { return std::ranges::count(kMayPass, cause.rule) > 0; };
    if (std::erase_if(object.causes, may_pass) > 0) object.causes.push_back(note);
  }
}

awaitable<void> stop_outdated_storms(client::ApiClient& client) {
  using diagnosis::Part;
  const auto listed = co_await client.raw("GET", "/apis/apps/v1/replicasets", "", "", client::Cause());
  if (!listed) co_return;  // the storm then lasts until the rollout is done
  const nlohmann::json list = nlohmann::json::parse(*listed);
  const auto revision = [](const Part& set) {
    return leading_number<std::int64_t>(set["metadata"]["annotations"]["deployment.kubernetes.io/revision"].text());
  };
  const auto owner = [](const Part& set) { return set["metadata"]["ownerReferences"]["0"]["uid"].text(); };
  const std::vector<Part> sets = Part(list)["items"].items();
  std::map<std::string, std::int64_t> newest;
  for (const Part& set : sets) newest[owner(set)] = std::max(newest[owner(set)], revision(set));
  for (const Part& set : sets) {
    if (revision(set) == newest[owner(set)] || set["spec"]["replicas"].number() == 0 ||
        set["status"]["readyReplicas"].number() > 0)
      continue;
    const std::string path =
        api::kReplicaSets.path(set["metadata"]["namespace"].text(), set["metadata"]["name"].text());
    [[maybe_unused]] const auto scaled = co_await client.raw("PATCH", path, "application/merge-patch+json",
                                                             R"({"spec":{"replicas":0}})", client::Cause());
  }
}

}  // namespace kubeloop::simulator
