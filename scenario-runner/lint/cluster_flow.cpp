// Lint pass for steps that stop, start or kill nodes and components: tracks which ones are running, and reports unknown
// nodes, starts of running ones, and kills of dead ones.
#include "scenario-runner/lint/lint_passes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kMostNodes = 5000;

std::int64_t read_count(const json& value, const char* key, std::int64_t otherwise) {
  auto it = value.find(key);
  bool is_number = it != value.end() && it->is_number_integer();
  return is_number ? std::clamp<std::int64_t>(it->get<std::int64_t>(), 0, kMostNodes) : otherwise;
}

void add_nodes(std::set<std::string>& nodes, const std::string& prefix, std::int64_t count) {
  for (std::int64_t i = 1; i <= count; ++i) nodes.insert(fmt::format("{}-{}", prefix, i));
}

// The nodes in spec.cluster: node-1 to node-N, those of the pools, and that of a control plane.
std::set<std::string> nodes_of_cluster(const Source& source) {
  std::set<std::string> nodes;
  const json* cluster = find_in_spec(source, "cluster");
  bool is_given = cluster && cluster->is_object();
  const json* pools = is_given && cluster->contains("nodePools") ? &(*cluster)["nodePools"] : nullptr;
  const bool is_kubeadm = is_given && cluster->value("kubeadm", json()) == true;
  if (is_kubeadm) nodes.insert("controlplane");
  add_nodes(nodes, "node", is_given ? read_count(*cluster, "nodes", pools ? 0 : is_kubeadm ? 2 : 3) : 3);
  if (!pools || !pools->is_array()) return nodes;
  for (const auto& pool : *pools) {
    bool is_named = pool.is_object() && pool.contains("name") && pool["name"].is_string();
    if (is_named) add_nodes(nodes, pool["name"].get<std::string>(), read_count(pool, "count", 1));
  }
  return nodes;
}

class ClusterFlowLint {
 public:
  ClusterFlowLint(Source& source, const Inventory& inventory) : source_(source), nodes_(nodes_of_cluster(source)) {
    // The objects of a kubeadm cluster are not known here, but its nodes are.
    const bool are_nodes_known = inventory.unknown_from > 0 || nodes_.contains("controlplane");
    is_certain_ = are_nodes_known && std::ranges::none_of(inventory.objects, [](const auto& made) {
                    return builtin_name(*made.kind) == "Node";
                  });
    apply_planned_faults();
    const json* cluster = find_in_spec(source, "cluster");
    if (!cluster || !cluster->is_object() || !cluster->contains("components")) return;
    const json& components = (*cluster)["components"];
    if (!components.is_object()) return;
    for (const auto& [name, setup] : components.items()) {
      bool is_off = setup == false || setup == "off" || (setup.is_object() && setup.value("start", json()) == false);
      if (is_off) dead_[name] = 0;
    }
  }

  void apply(const ListedStep& step) {
    if (step.name == "exec" || step.name == "kubectl") is_certain_ = false;
    if (step.name == "node") apply_node_step(step);
    if (step.name == "component") apply_component_step(step);
    if (step.name == "drain") check_node(step.pointer + "/node", step.text("node"));
    if (step.name == "fault" || step.name == "faults" || step.name == "heal") apply_fault(step);
    if (step.name == "wait" || step.name == "assert") check_node_object(step);
  }

 private:
  void apply_node_step(const ListedStep& step) {
    std::string start = step.text("start"), stop = step.text("stop");
    if (!start.empty()) {
      bool is_new = nodes_.insert(start).second;
      bool runs = !is_new && !stopped_.contains(start) && is_certain_;
      stopped_.erase(start);
      if (runs) source_.warn("KL302", step.pointer + "/start", start + " is already running: nothing has stopped it");
    }
    if (stop.empty() || !check_node(step.pointer + "/stop", stop)) return;
    auto [known, is_first] = stopped_.emplace(stop, step.line);
    if (is_first || !is_certain_) return;
    source_.warn("KL303", step.pointer + "/stop",
                 fmt::format("{} is already stopped, since line {}", stop, known->second));
  }

  // The parser reports a component that the cluster does not have.
  std::vector<std::string> processes_named(const std::string& component) const {
    auto processes = processes_of(control_plane_of(source_), component);
    if (processes.empty()) processes.push_back(component);
    return processes;
  }

  void apply_component_step(const ListedStep& step) {
    std::string start = step.text("start"), kill = step.text("kill");
    bool is_known = is_certain_ && !is_under_faults_;
    if (!start.empty()) {
      bool was_dead = false;
      for (const auto& process : processes_named(start)) was_dead = dead_.erase(process) > 0 || was_dead;
      const bool may_have_ended = was_server_killed_ && (start == "scheduler" || start == "controller-manager");
      if (!was_dead && is_known && !may_have_ended)
        source_.fail("KL302", step.pointer + "/start", start + " is already running: nothing has killed it");
    }
    if (kill.empty()) return;
    was_server_killed_ = was_server_killed_ || kill.starts_with("apiserver") || kill.starts_with("etcd");
    bool was_alive = false;
    int line = 0;
    for (const auto& process : processes_named(kill)) {
      auto [known, is_first] = dead_.emplace(process, step.line);
      was_alive = was_alive || is_first;
      line = std::max(line, known->second);
    }
    if (was_alive || !is_known) return;
    std::string since = line == 0 ? "from the beginning" : fmt::format("since line {}", line);
    source_.fail("KL303", step.pointer + "/kill", fmt::format("{} is already dead, {}", kill, since));
  }

  // spec.faults has the same form as fault steps.
  void apply_planned_faults() {
    const json* plan = find_in_spec(source_, "faults");
    if (!plan || !plan->is_array()) return;
    for (std::size_t i = 0; i < plan->size(); ++i) {
      ListedStep planned;
      planned.name = "fault";
      planned.pointer = "/spec/faults/" + std::to_string(i);
      planned.value = &(*plan)[i];
      apply_fault(planned);
    }
  }

  // A fault may kill and start its target at any time, so its state is unknown afterwards.
  void apply_fault(const ListedStep& step) {
    if (step.name == "heal") {
      dead_.clear();
      stopped_.clear();
      return;
    }
    std::string component = step.text("component"), node = step.text("node");
    if (node.empty() || check_node(step.pointer + "/node", node)) is_under_faults_ = true;
    for (const auto& process : processes_named(component)) dead_.erase(process);
  }

  void check_node_object(const ListedStep& step) {
    auto path = parse_object_path(step.text("object"));
    const auto* kind = path ? find_served_kind(path->kind) : nullptr;
    bool is_absent = step.value->is_object() && step.value->value("absent", json()) == true;
    if (!kind || kind->kind != "Node" || is_absent || nodes_.contains(path->name) || !is_certain_) return;
    std::string suggestion = did_you_mean(path->name, nodes_);
    source_.warn("KL301", step.pointer + "/object", "the cluster has no node " + path->name,
                 suggestion.empty() ? list_nodes() : path->kind + "/" + suggestion);
  }

  bool check_node(const std::string& pointer, const std::string& name) {
    if (name.empty() || nodes_.contains(name) || !is_certain_) return true;
    source_.fail("KL301", pointer, "the cluster has no node " + name, list_nodes());
    return false;
  }

  std::string list_nodes() const {
    if (nodes_.empty()) return "it has no nodes";
    std::string list;
    std::size_t count = 0;
    for (const auto& node : nodes_) {
      if (++count <= 3) list += (list.empty() ? "" : ", ") + node;
    }
    return "it has " + list + (count > 3 ? ", ..." : "");
  }

  Source& source_;
  std::set<std::string> nodes_;
  std::map<std::string, int> stopped_;  // node -> line of the step that stopped it
  std::map<std::string, int> dead_;     // component -> line of the step that killed it; 0 = off from the beginning
  bool is_certain_ = true;              // false after an exec step, whose program may have done anything
  bool is_under_faults_ = false;
  bool was_server_killed_ = false;  // then the leaders may have lost their Leases, and ended
};

}  // namespace

void check_cluster_flow(Source& source, const Inventory& inventory) {
  ClusterFlowLint checker(source, inventory);
  for (const auto& step : inventory.steps) checker.apply(step);
}

}  // namespace kubeloop::simulator
