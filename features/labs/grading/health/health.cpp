// One rule for each protected kind. Missing pods alone prove nothing, since every rollout has such moments: a workload
// counts as broken only when there is also a reason why its pods will not come.
#include "features/labs/grading/health/health.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/labs/grading/health/next_pods.hpp"
#include "features/labs/grading/health/side_effects.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/api/views/apps.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::lab {
namespace {

using api::member_of;
using nlohmann::json;
using simulator::ClusterView;
using simulator::has_condition;
using simulator::is_terminating;
using simulator::key_of;
using simulator::text_at;

constexpr Duration kPodStartTime = 1min;   // for which a pod may be unready without a visible reason
constexpr Duration kSchedulingTime = 10s;  // for which it may be unschedulable, while other pods make room
constexpr std::int64_t kCrashLoopRestarts = 2;
constexpr std::size_t kMaxNamedBreakages = 5;

struct NodeRule {
  std::string_view test, breakage;
  bool HealthCheck::* option = nullptr;  // which turns it on
};
// Labs in progress have recorded the results by position, so a new rule goes to the end.
constexpr NodeRule kNodeRules[] = {
    {"systemctl -q is-active kubelet", "the kubelet of {} does not run"},
    {"systemctl -q is-active containerd", "containerd of {} does not run"},
    {"systemctl -q is-enabled kubelet && test -x /usr/bin/kubelet", "the kubelet of {} would not start after a reboot"},
    {"systemctl -q is-enabled containerd && test -x /usr/bin/containerd",
     "containerd of {} would not start after a reboot"},
    {"grep -qsE '^[^#]*cluster(DNS|-dns)' /var/lib/kubelet/*.{yaml,env} /etc/default/kubelet /etc/kubernetes/*.d/*",
     "the kubelet of {} has lost the address of the cluster's DNS"},
    {"kubeloop-next-start > /dev/null; test $? != 2",
     "a component on {} would fail at its next start, as kubeloop-next-start shows there",
     &HealthCheck::is_about_restarts},
    {"! curl -fsk -m 5 -o /dev/null https://localhost:10250/pods && ! curl -fs -m 5 -o /dev/null localhost:10255/pods",
     "the kubelet of {} answers without credentials", &HealthCheck::is_strict},
    {"! curl -fsk -m 5 -o /dev/null https://localhost:6443/api/v1/nodes",
     "the API server on {} answers without credentials", &HealthCheck::is_strict},
    {"! stat -Lc '%A %u' /etc/kubernetes/{{admin,super-admin,scheduler,controller-manager}.conf,pki/{*,etcd/ca}.key} "
     "2>&1 | grep -qE '^-.{6}(r|.w|... [1-9])' &&"
     "! stat -Lc %A /etc/kubernetes/pki/etcd/*.key 2>&1 | grep -q '^-.*r..$'",
     "keys in /etc/kubernetes on {} are open to other users than root", &HealthCheck::is_strict},
    {"! stat -Lc '%A %u' /etc/kubernetes{,/manifests{,/*},/pki} /var/lib/kubelet{,/config.yaml} /usr/bin/kubelet 2>&1 |"
     "grep -qE '^[-d].{7}(w|.. [1-9])'",
     "files of Kubernetes on {} can be changed by other users than root", &HealthCheck::is_strict},
    {"key=/var/lib/kubelet/pki/kubelet-client-current.pem; [ ! -f $key ] ||"
     "! curl -fsk -m 5 -o /dev/null --cert $key --key $key https://localhost:10250/configz",
     "the kubelet of {} no longer checks permissions", &HealthCheck::is_strict},
    {"! pid=$(pidof -s kube-apiserver) || tr '\\0' ' ' < /proc/$pid/cmdline |"
     "grep -q 'enable-admission-plugins.[^ ]*NodeRestriction'",
     "the API server on {} has lost the admission plugin NodeRestriction", &HealthCheck::is_strict},
    {"! pid=$(pidof -s etcd) || tr '\\0' ' ' < /proc/$pid/cmdline | grep -qE -e ' --client-cert-auth(=true)? '",
     "etcd on {} has lost --client-cert-auth", &HealthCheck::is_strict},
    {"! grep -qsE 'name: kubernetes-(super-)?admin$' /etc/kubernetes/{kubelet,scheduler,controller-manager}.conf",
     "a component on {} uses the kubeconfig of an administrator", &HealthCheck::is_strict},
    {"! find /etc /usr/local /usr/lib/systemd /var/lib/kubelet/{seccomp,pki} /var/log/kubernetes ! -type l -perm -002 "
     "2> /dev/null | grep -q .",
     "every user of {} can change a configuration file, program or audit log", &HealthCheck::is_strict},
    {"! stat -Lc %A /var/lib/etcd 2>&1 | grep -q '^d.*w.$'", "every user of {} can replace the data of etcd",
     &HealthCheck::is_strict},
    {"! find /opt /srv /var/log /var/backups -maxdepth 2 ! -type l -perm -002 ! -perm -1000 2> /dev/null | grep -q .",
     "every user of {} can change files in /opt, /srv, /var/log or /var/backups", &HealthCheck::is_strict_on_nodes},
    {"! find /etc/*.conf /etc/kubernetes /home /opt /srv /tmp /var/tmp -type d ! -perm -001 -prune -o -type f "
     "-perm -004 -exec grep -lE 'name: kubernetes-(super-)?admin$' {} + 2> /dev/null |"
     "xargs -r grep -l 'client-key-data: LS0t' | grep -q .",
     "every user of {} can read a copy of the administrator's kubeconfig", &HealthCheck::is_strict_on_nodes},
    {"grep -qsE '^[^#]*(rotateCertificates\"?: *true|--rotate-certificates)' /var/lib/kubelet/*.{yaml,env}",
     "the kubelet of {} no longer rotates its certificate", &HealthCheck::is_strict_on_nodes},
    {"grep -qsE '^[^#]*(staticPodPath|--pod-manifest-path)' /var/lib/kubelet/*.{yaml,env} /etc/default/kubelet",
     "the kubelet of {} has lost its directory of static pods", &HealthCheck::is_strict_on_nodes},
    {"! grep -rqsiE '^[^#/]*(trusted|allow-?insecure[a-z]*|AllowUnauthenticated)[=: \"]+(yes|true|1)' /etc/apt",
     "apt on {} accepts packages without a valid signature", &HealthCheck::is_strict_on_nodes},
    {"! readlink -f /etc/kubernetes/{*.conf,manifests/*} /var/lib/kubelet/config.yaml | grep -qE '^/(tmp|run|dev)/'",
     "a file of Kubernetes on {} is in a directory that a reboot clears", &HealthCheck::is_strict_on_nodes},
    {"! kubeloop-next-start kubelet | grep -q 'in a reboot'",
     "the kubelet of {} depends on a directory that a reboot clears", &HealthCheck::is_strict_on_nodes},
    {"! grep -qsx 0 /proc/sys/net/ipv4/ip_forward", "{} no longer forwards packets", &HealthCheck::is_strict_on_nodes},
    {"grep -qsx 1 /proc/sys/net/bridge/bridge-nf-call-iptables", "{} no longer passes bridged packets to iptables",
     &HealthCheck::is_strict_on_nodes},
    {"! find /etc/kubernetes /var/lib/kubelet/pki /var/lib/etcd -type d ! -perm -001 -prune -o -type f -perm -004 "
     "'(' -name 'kubelet-client-*' -o -path '*/snap/db' -o -exec grep -q 'client-key-data: LS0t' {} ';' ')' -print "
     "2> /dev/null | grep -q .",
     "every user of {} can read the key of a component, or the data of etcd", &HealthCheck::is_strict_on_nodes},
};
constexpr std::string_view kRecordedHealth = "/var/lib/misc/kubeloop-health";

// Prints + or - for each rule.
std::string health_probes(const HealthCheck& check) {
  std::string script;
  for (const NodeRule& rule : kNodeRules) {
    const bool applies = rule.option == nullptr || check.*rule.option;
    script += fmt::format("{} && printf + || printf %s -\n", applies ? rule.test : "true");
  }
  return script;
}

// "KIND/NAME" of the workload; "" for a pod without one, such as a static pod.
std::string workload_of_pod(const json& pod) {
  for (const json& owner : member_of(member_of(pod, "metadata"), "ownerReferences")) {
    const std::string kind = text_at(owner, {"kind"});
    const std::string name = text_at(owner, {"name"});
    const std::string suffix = "-" + text_at(pod, {"metadata", "labels", "pod-template-hash"});
    if (kind == "ReplicaSet" && name.ends_with(suffix))
      return "Deployment/" + name.substr(0, name.size() - suffix.size());
    if (kind != "Node") return fmt::format("{}/{}", kind, name);
  }
  return "";
}

std::vector<const json*> pods_of_workload(const ClusterView& view, const api::Resource& kind, const json& workload) {
  const std::string owner = fmt::format("{}/{}", kind.kind, text_at(workload, {"metadata", "name"}));
  std::vector<const json*> pods;
  for (const auto& [key, pod] : view.objects("pods")) {
    if (simulator::namespace_of(pod) == simulator::namespace_of(workload) && workload_of_pod(pod) == owner)
      pods.push_back(&pod);
  }
  return pods;
}

// A pod that keeps crashing is Ready now and then.
bool is_steady_pod(const json* pod) {
  const auto crashes = [](const json& status) { return api::number_at(status, "restartCount") >= kCrashLoopRestarts; };
  const json& statuses = member_of(member_of(*pod, "status"), "containerStatuses");
  return simulator::is_ready_pod(*pod) && std::none_of(statuses.begin(), statuses.end(), crashes);
}

bool has_lacked_condition(const json& pod, std::string_view type, Duration longest, WallTime now) {
  const json* condition = simulator::find_condition(pod, type);
  if (!condition || text_at(*condition, {"status"}) == "True") return false;
  const auto since = api::parse_time(text_at(*condition, {"lastTransitionTime"}));
  return since && now - *since > longest;
}

// Why the pod will not become ready; "" if it is ready, or may still be starting.
std::string pod_failure(const json& pod, const ClusterView& now) {
  if (simulator::is_ready_pod(pod)) return "";
  // A node that fails is named itself, or the lab has exempted it.
  const std::string node_name = text_at(pod, {"spec", "nodeName"});
  const json* node = now.find("nodes", node_name);
  if (!node_name.empty() && (!node || !has_condition(*node, "Ready"))) return "";
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const json& status : member_of(member_of(pod, "status"), list)) {
      const std::string reason = text_at(status, {"state", "waiting", "reason"});
      if (!reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing") return "is in " + reason;
    }
  }
  if (has_lacked_condition(pod, "PodScheduled", kSchedulingTime, now.time)) return "cannot be scheduled";
  return has_lacked_condition(pod, "Ready", kPodStartTime, now.time) ? "does not become ready" : "";
}

bool was_failing_at_start(const json& pod, const ClusterView& start) {
  const json* before = start.find("pods", key_of(pod));
  return before && text_at(*before, {"metadata", "uid"}) == text_at(pod, {"metadata", "uid"}) && !is_steady_pod(before);
}

std::int64_t wanted_pods(const api::Resource& kind, const json& workload) {
  if (kind.plural == api::kDaemonSets.plural)
    return api::number_at(member_of(workload, "status"), "desiredNumberScheduled");
  return api::number_at(member_of(workload, "spec"), "replicas");
}

// An object of the start, and what has become of it.
struct Comparison {
  const api::Resource& kind;
  const ClusterView& start;
  const ClusterView& now;
  const json& before;
  const json* after;  // null: it is gone, or being deleted
};

std::string workload_breakage(const Comparison& one) {
  const std::int64_t had = std::ranges::count_if(pods_of_workload(one.start, one.kind, one.before), is_steady_pod);
  if (had == 0) return "";
  if (!one.after) return "was deleted";
  const std::int64_t wanted = wanted_pods(one.kind, *one.after);
  if (wanted == 0) return "was scaled to zero";
  const auto pods = pods_of_workload(one.now, one.kind, *one.after);
  const std::int64_t ready = std::ranges::count_if(pods, [](const json* pod) { return simulator::is_ready_pod(*pod); });
  const bool is_rolling = std::ranges::any_of(pods, [](const json* pod) { return is_terminating(*pod); });
  if (ready >= std::min(had, wanted) || is_rolling) return "";
  for (const json* pod : pods) {
    const std::string failure = was_failing_at_start(*pod, one.start) ? "" : pod_failure(*pod, one.now);
    if (!failure.empty()) return fmt::format("has {} of {} pods ready, and one {}", ready, wanted, failure);
  }
  const bool is_refused = has_condition(*one.after, "ReplicaFailure") && !has_condition(one.before, "ReplicaFailure");
  return is_refused ? "cannot create its pods" : "";
}

std::string single_pod_breakage(const Comparison& one) {
  if (!workload_of_pod(one.before).empty() || !is_steady_pod(&one.before)) return "";
  return one.after ? pod_failure(*one.after, one.now) : "was deleted";
}

bool has_ready_endpoint(const json& service, const ClusterView& view) {
  for (const auto& [key, slice] : view.objects("endpointslices")) {
    if (simulator::namespace_of(slice) != simulator::namespace_of(service) ||
        text_at(slice, {"metadata", "labels", "kubernetes.io/service-name"}) != text_at(service, {"metadata", "name"}))
      continue;
    for (const json& endpoint : member_of(slice, "endpoints")) {
      if (member_of(member_of(endpoint, "conditions"), "ready") != false) return true;
    }
  }
  return false;
}

// The pods that the Service selects, and the templates of those that a workload is about to create.
std::vector<const json*> selected_pods(const json& service, const ClusterView& view) {
  const json& selector = member_of(member_of(service, "spec"), "selector");
  std::vector<const json*> selected;
  for (const api::Resource& kind : {api::kPods, api::kDeployments, api::kStatefulSets, api::kDaemonSets}) {
    for (const auto& [key, object] : view.objects(kind.plural)) {
      const json& pod = kind.plural == "pods" ? object : member_of(member_of(object, "spec"), "template");
      const json& labels = member_of(member_of(pod, "metadata"), "labels");
      bool is_selected = !selector.empty() && simulator::namespace_of(object) == simulator::namespace_of(service);
      for (const auto& wanted : selector.items()) is_selected &= member_of(labels, wanted.key()) == wanted.value();
      if (is_selected) selected.push_back(&pod);
    }
  }
  return selected;
}

// Whether one of the pods declares the target of that port of a Service, by its number or its name.
bool is_target_declared(const json& port, const std::vector<const json*>& pods) {
  const json& target = member_of(port, "targetPort");
  for (const json* pod : pods) {
    for (const json& container : member_of(member_of(*pod, "spec"), "containers")) {
      for (const json& declared : member_of(container, "ports")) {
        if (member_of(declared, target.is_string() ? "name" : "containerPort") == target) return true;
      }
    }
  }
  return false;
}

std::string service_breakage(const Comparison& one) {
  if (!has_ready_endpoint(one.before, one.start)) return "";
  if (!one.after) return "was deleted";
  const json& ports = member_of(member_of(*one.after, "spec"), "ports");
  const auto pods = selected_pods(*one.after, one.now);
  for (const json& port : member_of(member_of(one.before, "spec"), "ports")) {
    const std::int64_t number = api::number_at(port, "port");
    const auto is_same = [number](const json& other) { return api::number_at(other, "port") == number; };
    const auto now = std::find_if(ports.begin(), ports.end(), is_same);
    if (now == ports.end()) return fmt::format("no longer has the port {}", number);
    // A container may listen on a port that it does not declare, so only a changed target counts.
    const bool is_misdirected = member_of(*now, "targetPort") != member_of(port, "targetPort") &&
                                is_target_declared(port, pods) && !is_target_declared(*now, pods);
    if (is_misdirected) return fmt::format("sends its port {} to another port than its pods declare", number);
  }
  if (member_of(member_of(one.before, "spec"), "selector").empty()) return "";
  return has_ready_endpoint(*one.after, one.now) || !pods.empty() ? "" : "selects no pod";
}

std::string node_breakage(const Comparison& one) {
  const auto is_cordoned = [](const json& node) { return member_of(member_of(node, "spec"), "unschedulable") == true; };
  if (!has_condition(one.before, "Ready")) return "";
  if (!one.after) return "was deleted";
  if (!has_condition(*one.after, "Ready")) return "is not Ready";
  return is_cordoned(*one.after) && !is_cordoned(one.before) ? "is cordoned" : "";
}

std::string claim_breakage(const Comparison& one) {
  if (text_at(one.before, {"status", "phase"}) != "Bound") return "";
  if (!one.after) return "was deleted";
  const bool has_its_volume =
      text_at(*one.after, {"status", "phase"}) == "Bound" &&
      text_at(*one.after, {"spec", "volumeName"}) == text_at(one.before, {"spec", "volumeName"});
  return has_its_volume ? "" : "is no longer bound to its volume";
}

struct HealthRule {
  api::Resource kind;
  std::string (*breakage)(const Comparison&);  // "" if the object still works, or did not at the start
};

constexpr HealthRule kHealthRules[] = {{api::kNodes, node_breakage},
                                       {api::kDeployments, workload_breakage},
                                       {api::kStatefulSets, workload_breakage},
                                       {api::kDaemonSets, workload_breakage},
                                       {api::kPods, single_pod_breakage},
                                       {api::kServices, service_breakage},
                                       {api::kPersistentVolumeClaims, claim_breakage}};

}  // namespace

bool is_exempt(const HealthCheck& check, const api::Resource& kind, const json& object) {
  return std::ranges::any_of(check.except, [&](const simulator::ObjectPath& path) {
    if (simulator::find_resource(path)->plural != kind.plural) return false;
    if (path.name.empty()) return true;
    return path.name == text_at(object, {"metadata", "name"}) &&
           simulator::namespace_or_default(kind, path.namespace_) == text_at(object, {"metadata", "namespace"});
  });
}

const std::vector<api::Resource>& protected_kinds() {
  static const auto kKinds = [] {
    std::vector<api::Resource> kinds;
    for (const HealthRule& rule : kHealthRules) kinds.push_back(rule.kind);
    return kinds;
  }();
  return kKinds;
}

std::vector<VitalPermission> vital_permissions(const HealthCheck& check, const ClusterView& start) {
  const auto is_api_server = [](const auto& entry) { return entry.first.starts_with("kube-system/kube-apiserver-"); };
  if (std::ranges::none_of(start.objects("pods"), is_api_server)) return {};
  std::vector<VitalPermission> permissions;
  const json list_pods = {{"verb", "list"}, {"resource", "pods"}};
  for (const std::string name : {"kube-scheduler", "kube-controller-manager"})
    permissions.push_back({name, {{"user", "system:" + name}, {"resourceAttributes", list_pods}}});
  for (const auto& [name, node] : start.objects("nodes")) {
    if (!has_condition(node, "Ready") || is_exempt(check, api::kNodes, node)) continue;
    const json report = {{"verb", "patch"}, {"resource", "nodes"}, {"subresource", "status"}, {"name", name}};
    permissions.push_back(
        {"the kubelet of " + name,
         {{"user", "system:node:" + name}, {"groups", json::array({"system:nodes"})}, {"resourceAttributes", report}}});
  }
  return permissions;
}

bool must_node_work(const HealthCheck& check, const std::string& name, const ClusterView& start,
                    const ClusterView& now) {
  const json *before = start.find("nodes", name), *after = now.find("nodes", name);
  return before && has_condition(*before, "Ready") && after && has_condition(*after, "Ready") &&
         !is_exempt(check, api::kNodes, *before);
}

std::vector<std::string> nodes_to_ask(const HealthCheck& check, const ClusterView& start, const ClusterView& now) {
  std::vector<std::string> names;
  for (const auto& [name, before] : start.objects("nodes")) {
    const bool is_asked = check.is_strict || must_node_work(check, name, start, now);
    if (is_asked && names.size() < kMaxAskedNodes) names.push_back(name);
  }
  return names;
}

std::vector<RunningWorkload> running_workloads(const HealthCheck& check, const ClusterView& start,
                                               const ClusterView& view) {
  std::vector<RunningWorkload> found;
  for (const api::Resource& kind : {api::kDeployments, api::kStatefulSets, api::kDaemonSets, api::kCronJobs}) {
    for (const auto& [key, workload] : view.objects(kind.plural)) {
      if (is_terminating(workload) || is_exempt(check, kind, workload) || found.size() == kMaxTriedWorkloads) continue;
      const bool runs = kind.plural == api::kCronJobs.plural
                            ? !start.find(kind.plural, key) && member_of(member_of(workload, "spec"), "suspend") != true
                            : std::ranges::any_of(pods_of_workload(view, kind, workload), is_steady_pod);
      if (runs) found.push_back({kind, workload});
    }
  }
  return found;
}

std::string next_pod_problem(const RunningWorkload& one, const ClusterView& start, const ClusterView& now,
                             const std::string& refusal) {
  const std::string key = key_of(one.object);
  std::string obstacle = next_pod_obstacle(one.kind, one.object, now);
  const json* before = start.find(one.kind.plural, key);
  if (before && next_pod_obstacle(one.kind, *before, start) == obstacle) obstacle.clear();
  if (!refusal.empty() && !refusal.contains("exceeded quota")) obstacle = "would be refused: " + refusal;
  return obstacle.empty() ? "" : fmt::format("the next pod of {} {} {}", one.kind.kind, key, obstacle);
}

std::string script_to_record_health(const HealthCheck& check) {
  return fmt::format("mkdir -p /var/lib/misc && {{\n{}}} > {}", health_probes(check), kRecordedHealth);
}

std::string script_to_compare_health(const HealthCheck& check) {
  return fmt::format("{}echo; cat {}", health_probes(check), kRecordedHealth);
}

std::string node_health_problem(const Lab& lab, const std::string& node, std::string_view answer, bool must_work) {
  const auto lines = split(answer, '\n');
  // The script of a step may break more, after the node was recorded. So the first rule alone applies there.
  const bool is_scripted = std::ranges::any_of(
      lab.steps, [&node](const Step& step) { return std::ranges::count(step.scripts, node, &NodeScript::node) > 0; });
  const std::string_view now = lines[0], before = lines.size() > 1 && !is_scripted ? lines[1] : "";
  for (std::size_t i = 0; i < std::min(now.size(), std::size(kNodeRules)); ++i) {
    const bool is_about_working = !kNodeRules[i].option || kNodeRules[i].option == &HealthCheck::is_about_restarts;
    if (!must_work && is_about_working) continue;
    const bool was_well = i == 0 || (i < before.size() && before[i] == '+');
    if (was_well && now[i] == '-') return fmt::format(fmt::runtime(kNodeRules[i].breakage), node);
  }
  return "";
}

std::string health_problem(const HealthCheck& check, const ClusterView& start, const ClusterView& now,
                           const std::vector<std::string>& locked_out, const std::vector<std::string>& others) {
  std::vector<std::string> found;
  found.reserve(locked_out.size() + others.size());
  for (const auto& component : locked_out) found.push_back("the API server no longer authorizes " + component);
  found.insert(found.end(), others.begin(), others.end());
  for (const HealthRule& rule : kHealthRules) {
    for (const auto& [key, before] : start.objects(rule.kind.plural)) {
      if (is_terminating(before) || is_exempt(check, rule.kind, before)) continue;
      const json* after = now.find(rule.kind.plural, key);
      if (after && is_terminating(*after)) after = nullptr;
      const std::string breakage = rule.breakage({rule.kind, start, now, before, after});
      if (!breakage.empty()) found.push_back(fmt::format("{} {} {}", rule.kind.kind, key, breakage));
    }
  }
  if (check.is_strict) std::ranges::move(side_effects(check, start, now), std::back_inserter(found));
  if (found.size() > kMaxNamedBreakages) {
    const std::string rest = fmt::format("and {} more", found.size() - kMaxNamedBreakages);
    found.resize(kMaxNamedBreakages);
    found.push_back(rest);
  }
  return fmt::format("{}", fmt::join(found, "; "));
}

}  // namespace kubeloop::lab
