// Describes the kinds that manage pods.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

constexpr std::string_view kSelectorLine = "Selector:\t{spec.selector:selector}\n";
constexpr std::string_view kReplicasLine = "Replicas:\t{status.replicas|0} current / {spec.replicas} desired\n";

// The objects of the collection that `owner` selects and controls.
Json controlled_by(const Page& page, const Json& owner, std::string_view prefix, std::string_view plural) {
  const bool is_plain_map = text_at(owner, "kind") == "ReplicationController";
  const std::string selector = page.filled(is_plain_map ? "{spec.selector:commas}" : "{spec.selector:selector}", owner);
  Json found = Json::array();
  for (Json& one : page.list(collection_beside(owner, prefix, plural), "labelSelector=" + selector)) {
    if (text_at(controller_reference(one), "uid") == text_at(owner, "metadata.uid")) found.push_back(std::move(one));
  }
  return found;
}

void add_pod_counts(Page& page, const Json& owner) {
  std::map<std::string, int> counts;
  for (const Json& pod : controlled_by(page, owner, "/api/v1", "pods")) ++counts[text_at(pod, "status.phase")];
  page.add_text(fmt::format("Pods Status:\t{} Running / {} Waiting / {} Succeeded / {} Failed\n", counts["Running"],
                            counts["Pending"], counts["Succeeded"], counts["Failed"]));
}

void add_template_and_conditions(Page& page, const Json& workload) {
  add_pod_template(page, json_at(workload, "spec.template"));
  page.add_table("Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n", "  {type} \t{status}\t{reason}\n",
                 json_at(workload, "status.conditions"));
}

Json template_without_hash(const Json& workload) {
  Json pod = json_at(workload, "spec.template");
  if (json_at(pod, "metadata.labels").is_object()) pod["metadata"]["labels"].erase("pod-template-hash");
  return pod;
}

void add_replica_sets_of(Page& page, const Json& deployment) {
  Json sets;
  refusal_of([&] { sets = controlled_by(page, deployment, "/apis/apps/v1", "replicasets"); });
  if (sets.empty()) return;
  Words old_sets, new_sets;
  for (const Json& set : sorted_by(page, "{metadata.creationTimestamp} {metadata.name}", sets)) {
    const bool is_new = new_sets.empty() && template_without_hash(set) == template_without_hash(deployment);
    Words& names = is_new ? new_sets : old_sets;
    names.push_back(page.filled("{metadata.name} ({status.replicas|0}/{spec.replicas} replicas created)", set));
  }
  page.add("OldReplicaSets:\t{old:list|<none>}\nNewReplicaSet:\t{new:list|<none>}\n",
           {{"old", old_sets}, {"new", new_sets}});
}

std::string shortened_indexes(const std::string& indexes) {
  constexpr std::size_t kSoftLimit = 50;
  if (indexes.empty()) return "<none>";
  const auto comma = indexes.find(',', kSoftLimit);
  return comma == indexes.npos ? indexes : indexes.substr(0, comma + 1) + "...";
}

}  // namespace

void add_deployment(Page& page, const Json& deployment) {
  page.add(kNameLines, deployment);
  page.add(kCreationLine, deployment);
  page.add(kLabelLines, deployment);
  page.add(kSelectorLine, deployment);
  page.add(
      "Replicas:\t{spec.replicas} desired | {status.updatedReplicas|0} updated | {status.replicas|0} total | "
      "{status.availableReplicas|0} available | {status.unavailableReplicas|0} unavailable\n"
      "StrategyType:\t{spec.strategy.type}\n"
      "MinReadySeconds:\t{spec.minReadySeconds|0}\n",
      deployment);
  page.add("?RollingUpdateStrategy:\t{maxUnavailable} max unavailable, {maxSurge} max surge\n",
           json_at(deployment, "spec.strategy.rollingUpdate"));
  add_template_and_conditions(page, deployment);
  add_replica_sets_of(page, deployment);
}

void add_replica_set(Page& page, const Json& set) {
  page.add(kNameLines, set);
  page.add(kSelectorLine, set);
  page.add(kLabelLines, set);
  page.add_controller(set);
  page.add(kReplicasLine, set);
  if (const auto refusal = refusal_of([&] { add_pod_counts(page, set); }))
    page.add_text(fmt::format("Pods Status:\terror in fetching pods: {}\n", refusal->message));
  add_template_and_conditions(page, set);
}

void add_replication_controller(Page& page, const Json& controller) {
  page.add(kNameLines, controller);
  page.add("Selector:\t{spec.selector:commas|<none>}\n", controller);
  page.add(kLabelLines, controller);
  page.add(kReplicasLine, controller);
  add_pod_counts(page, controller);
  add_template_and_conditions(page, controller);
}

void add_stateful_set(Page& page, const Json& set) {
  page.add(kNameLines, set);
  page.add(kCreationLine, set);
  page.add(kSelectorLine, set);
  page.add(kLabelLines, set);
  page.add(
      "Replicas:\t{spec.replicas} desired | {status.replicas|0} total\n"
      "Update Strategy:\t{spec.updateStrategy.type}\n"
      "?  Partition:\t{spec.updateStrategy.rollingUpdate.partition}\n"
      "?  MaxUnavailable:\t{spec.updateStrategy.rollingUpdate.maxUnavailable}\n",
      set);
  add_pod_counts(page, set);
  add_pod_template(page, json_at(set, "spec.template"));
  add_claim_templates(page, json_at(set, "spec.volumeClaimTemplates"));
}

void add_daemon_set(Page& page, const Json& set) {
  page.add(kNameLines, set);
  page.add(kSelectorLine, set);
  page.add("Node-Selector:\t{spec.template.spec.nodeSelector:commas|<none>}\n", set);
  page.add(kLabelLines, set);
  page.add(
      "Desired Number of Nodes Scheduled: {desiredNumberScheduled|0}\n"
      "Current Number of Nodes Scheduled: {currentNumberScheduled|0}\n"
      "Number of Nodes Scheduled with Up-to-date Pods: {updatedNumberScheduled|0}\n"
      "Number of Nodes Scheduled with Available Pods: {numberAvailable|0}\n"
      "Number of Nodes Misscheduled: {numberMisscheduled|0}\n",
      json_at(set, "status"));
  add_pod_counts(page, set);
  add_pod_template(page, json_at(set, "spec.template"));
}

void add_job(Page& page, const Json& job) {
  page.add(kNameLines, job);
  page.add(kSelectorLine, job);
  page.add(kLabelLines, job);
  page.add_controller(job);
  page.add(
      "?Parallelism:\t{spec.parallelism}\n"
      "Completions:\t{spec.completions|<unset>}\n"
      "?Completion Mode:\t{spec.completionMode}\n"
      "?Suspend:\t{spec.suspend}\n"
      "?Backoff Limit:\t{spec.backoffLimit}\n"
      "?TTL Seconds After Finished:\t{spec.ttlSecondsAfterFinished}\n"
      "?Start Time:\t{status.startTime:date}\n"
      "?Completed At:\t{status.completionTime:date}\n",
      job);
  const auto start = api::parse_time(text_at(job, "status.startTime"));
  const auto end = api::parse_time(text_at(job, "status.completionTime"));
  if (start && end) page.add_text(fmt::format("Duration:\t{}\n", api::human_duration(*end - *start)));
  page.add("?Active Deadline Seconds:\t{spec.activeDeadlineSeconds}s\nPods Statuses:\t{status.active|0} Active", job);
  page.add("? ({status.ready} Ready)", job);
  page.add(" / {status.succeeded|0} Succeeded / {status.failed|0} Failed\n", job);
  if (text_at(job, "spec.completionMode") == "Indexed")
    page.add_text(fmt::format("Completed Indexes:\t{}\n", shortened_indexes(text_at(job, "status.completedIndexes"))));
  add_pod_template(page, json_at(job, "spec.template"));
}

void add_cron_job(Page& page, const Json& cron) {
  const Json &spec = json_at(cron, "spec"), &status = json_at(cron, "status");
  page.add_name_and_labels(cron);
  page.add(
      "Schedule:\t{schedule}\n"
      "Concurrency Policy:\t{concurrencyPolicy}\n"
      "Suspend:\t{suspend:Bool|<unset>}\n"
      "Successful Job History Limit:\t{successfulJobsHistoryLimit|<unset>}\n"
      "Failed Job History Limit:\t{failedJobsHistoryLimit|<unset>}\n"
      "Starting Deadline Seconds:\t{startingDeadlineSeconds|<unset>}",
      spec);
  page.add_text(spec.contains("startingDeadlineSeconds") ? "s\n" : "\n");
  page.add(
      "Selector:\t{selector:selector|<unset>}\n"
      "Parallelism:\t{parallelism|<unset>}\n"
      "Completions:\t{completions|<unset>}\n"
      "?Active Deadline Seconds:\t{activeDeadlineSeconds}s\n",
      json_at(spec, "jobTemplate.spec"));
  add_pod_template(page, json_at(spec, "jobTemplate.spec.template"));
  page.add_text("Last Schedule Time:\t");
  page.add(status.contains("lastScheduleTime") ? "{lastScheduleTime:date}\n" : "<unset>\n", status);
  page.add("Active Jobs:\t{:list|<none>}\n", page.filled_for_each("{name}", json_at(status, "active")));
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
