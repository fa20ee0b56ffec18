// Makes the manifests of a batch job.
#include "features/scheduling/batch/job_objects.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenario-runner/diagnosis/workload_state.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

std::string job_priority_name(std::int64_t priority) {
  return priority < 0 ? fmt::format("priority-minus-{}", -priority) : fmt::format("priority-{}", priority);
}

std::string job_queue_name(const BatchJob& job) {
  return job.queue.empty() ? "default" : job.queue;
}

// Each GPU comes with a CPU and 1 GiB, so that schedulers that score only those two see how full a node is.
json job_requests(const BatchJob& job, const std::string& gpu_resource, std::int64_t pods) {
  const std::int64_t shares = std::max<std::int64_t>(job.gpus, 1) * pods;
  json requests = {{"cpu", std::to_string(shares)}, {"memory", fmt::format("{}Gi", shares)}};
  if (job.gpus > 0) requests[gpu_resource] = std::to_string(job.gpus * pods);
  return requests;
}

}  // namespace

json JobObjects::job(const BatchJob& job) const {
  json made = {{"apiVersion", "batch/v1"}, {"kind", "Job"}};
  made["metadata"] = {{"namespace", kJobsNamespace}, {"name", job.name}};
  made["spec"] = {{"parallelism", job.size}, {"completions", job.size}, {"suspend", is_for_kueue}};
  json& pod = made["spec"]["template"];
  json container = {{"name", "main"}, {"image", "example.com/training:1"}};
  container["resources"]["limits"] = container["resources"]["requests"] = job_requests(job, gpu_resource, 1);
  pod["spec"] = {{"schedulerName", scheduler_name},
                 {"restartPolicy", "Never"},
                 {"automountServiceAccountToken", false},
                 {"containers", json::array({container})}};
  // As the admission plugin ExtendedResourceToleration would add it.
  if (job.gpus > 0) pod["spec"]["tolerations"][0] = {{"key", gpu_resource}, {"operator", "Exists"}};
  if (groups == GroupKind::kVolcano) pod["metadata"]["annotations"]["scheduling.k8s.io/group-name"] = job.name;
  if (groups == GroupKind::kCoscheduling) pod["metadata"]["labels"]["scheduling.x-k8s.io/pod-group"] = job.name;
  if (is_for_kueue) {
    made["metadata"]["labels"][kQueueNameLabel] = job_queue_name(job);
    if (job.priority != 0)
      made["metadata"]["labels"]["kueue.x-k8s.io/priority-class"] = job_priority_name(job.priority);
  } else if (job.priority != 0) {
    pod["spec"]["priorityClassName"] = job_priority_name(job.priority);
  }
  return made;
}

json JobObjects::group(const BatchJob& job) const {
  const bool is_volcano = groups == GroupKind::kVolcano;
  json made = {{"apiVersion", is_volcano ? "scheduling.volcano.sh/v1beta1" : "scheduling.x-k8s.io/v1alpha1"},
               {"kind", "PodGroup"}};
  made["metadata"] = {{"namespace", kJobsNamespace}, {"name", job.name}};
  made["spec"] = {{"minMember", job.size}, {"minResources", job_requests(job, gpu_resource, job.size)}};
  if (!is_volcano) return made;
  made["spec"]["queue"] = is_for_kueue ? "default" : job_queue_name(job);
  if (job.priority != 0 && !is_for_kueue) made["spec"]["priorityClassName"] = job_priority_name(job.priority);
  return made;
}

json JobObjects::priority_class(std::int64_t priority) const {
  json made = {{"apiVersion", is_for_kueue ? kueue_version : "scheduling.k8s.io/v1"},
               {"kind", is_for_kueue ? "WorkloadPriorityClass" : "PriorityClass"},
               {"value", priority}};
  made["metadata"]["name"] = job_priority_name(priority);
  return made;
}

json pod_of_job(const json& job, const std::string& name) {
  json pod = job["spec"]["template"];
  pod["apiVersion"] = "v1";
  pod["kind"] = "Pod";
  pod["metadata"]["namespace"] = kJobsNamespace;
  pod["metadata"]["name"] = name;
  pod["metadata"]["ownerReferences"][0] = {{"apiVersion", "batch/v1"},
                                           {"kind", "Job"},
                                           {"name", job["metadata"]["name"]},
                                           {"uid", job["metadata"]["uid"]},
                                           {"controller", true}};
  return pod;
}

}  // namespace kubeloop::simulator
