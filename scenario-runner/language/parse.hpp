// The parsers of the scenario language, for use in this directory, by lint and by tools that rewrite scenario
// files; to load a scenario call load_scenario() in loading.hpp. Each parser reports errors to the Source and
// continues with an empty or default value, so that one pass finds all errors. `pointer` is the JSON pointer of `value`
// in the document.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "clusters/faults/fault_plan.hpp"
#include "scenario-runner/language/fields.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

// Reads the whole document. The result is complete only if `source` has no error afterwards.
Scenario read_scenario(Source& source);

// applied_definitions.cpp: the custom kinds of the scenario in the file at `path`.
Definitions applied_definitions(const std::string& path, const nlohmann::json& scenario);

// parse_cluster.cpp and parse_node_pools.cpp: spec.cluster.
inline constexpr int kMaxNodes = 5000;  // of a cluster, including those in pools
inline constexpr std::size_t kMaxPools = 100;
inline constexpr std::size_t kMaxZones = 100;  // of a pool
inline constexpr std::size_t kMaxTaints = 50;  // of a pool
inline constexpr std::size_t kMaxBehaviours = 100;
inline constexpr std::size_t kMaxFlags = 50;  // of a component

void parse_cluster(Source& source, const nlohmann::json& value, const std::string& pointer, Scenario& scenario);
// The value of "podPorts" in a cluster file (parse_pod_ports.cpp). Call it after parse_cluster().
void parse_pod_ports(Source& source, const nlohmann::json& list, const std::string& pointer, Scenario& scenario);
// The value of "nodePools". `scenario.nodes` must already be set.
void parse_devices(Source& source, const nlohmann::json& list, const std::string& pointer, KubernetesRelease release,
                   NodePool& pool);
void parse_node_pools(Source& source, const nlohmann::json& list, const std::string& pointer, Scenario& scenario);
// Gives the scheduler the pools that scale, if there are any. Its other flags must have been read.
void add_autoscaler(Source& source, const std::string& pointer, Scenario& scenario);

// parse_control_plane.cpp: the keys "store", "etcdMembers" and "apiservers" of spec.cluster.
ControlPlane parse_control_plane(Fields& cluster);
// The same from the document, without reporting errors.
ControlPlane control_plane_of(const Source& source);
// Reports an error unless the scenario's cluster has this component.
void check_component_name(Source& source, const std::string& name, const std::string& pointer);

inline constexpr std::size_t kMaxLabels = 100;
// Labels, with the syntax rules of Kubernetes; empty when the key is missing.
std::map<std::string, std::string> parse_labels(Source& source, Fields& fields, const std::string& key);

// parse_steps.cpp: spec.setup or spec.steps, which it appends to the scenario's, and the steps not listed below.
void parse_steps(Source& source, const nlohmann::json& list, const std::string& pointer, Scenario& scenario);
// The names of all steps, sorted.
std::vector<std::string> step_names();

// parse_apply.cpp
Step parse_apply(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_diagnose(Source& source, const nlohmann::json& value, const std::string& pointer);
// Adds an object of a file to the step.
void add_manifest(Source& source, const std::shared_ptr<const Manifest>& manifest, ApplyStep& step);
// Puts the objects that name no namespace into `space`, unless that is "".
Step apply_step_of(ApplyStep apply, const std::string& space);
// Reads the key `deployedBy`.
std::optional<Deployer> parse_deployed_by(Source& source, Fields& fields);

// kubectl_step.cpp
Step parse_kubectl(Source& source, const nlohmann::json& value, const std::string& pointer);

// parse_check_steps.cpp: steps that check the cluster.
Step parse_wait(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_assert(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_always(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_never(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_eventually(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_exec(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_exec_in_step(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_explain(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_sustained(Source& source, const nlohmann::json& value, const std::string& pointer);

// parse_bulk_steps.cpp: steps that create many objects, and the templates for them.
inline constexpr std::size_t kMaxTemplates = 100;
inline constexpr std::int64_t kMaxCreated = 1'000'000;  // by one step
inline constexpr std::int64_t kMaxArrivalsPerSecond = 10'000;

// Only checks spec.templates; the steps look up their template in the document.
void parse_templates(Source& source, Fields& spec);
Step parse_create(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_load(Source& source, const nlohmann::json& value, const std::string& pointer);

// parse_programs.cpp: spec.programs, which is read after the steps, and the step `program`.
void parse_programs(Source& source, Fields& spec, Scenario& scenario);
Step parse_program_step(Source& source, const nlohmann::json& value, const std::string& pointer);
std::vector<std::string> program_names(const Source& source);
// The name in the flow log of the program `name`; `name` itself if there is no such program.
std::string actor_of_program(const Source& source, const std::string& name);
void check_program_name(Source& source, const std::string& name, const std::string& pointer);

// parse_jobs.cpp
Step parse_jobs_step(Source& source, const nlohmann::json& value, const std::string& pointer);

// parse_faults.cpp: faults, such as {node: node-2, kind: stop, for: 30s}.
// Reads the keys of one fault; the caller may read keys of its own and then calls finish().
Fault parse_fault(Source& source, Fields& fields, const std::string& pointer);
// spec.faults: faults that also have `at`, the time after the first step.
std::vector<PlannedFault> parse_planned_faults(Source& source, const nlohmann::json& list, const std::string& pointer);
Step parse_fault_step(Source& source, const nlohmann::json& value, const std::string& pointer);
Step parse_heal_step(Source& source, const nlohmann::json& value, const std::string& pointer);
// The mapping from which parse_fault reads the same fault again.
nlohmann::ordered_json to_json(const Fault& fault);
nlohmann::ordered_json to_json(const PlannedFault& planned);

}  // namespace kubeloop::simulator
