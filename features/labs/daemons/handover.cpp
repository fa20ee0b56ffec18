// Runs the setup of a lab in virtual time, and takes from the virtual cluster what real processes need to go on.
#include "features/labs/daemons/handover.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/cluster/virtual_cluster.hpp"
#include "clusters/spec/component_options.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/object_state.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/run/run_scenario.hpp"

namespace kubeloop::lab {
namespace {

using apiserver::Change;

constexpr int kStartFormat = 1;
constexpr Duration kTimeForWaits = 1min;  // a guess; if the steps take longer, the setup runs a second time

// Comes before each setup: a failed request in a container must not tell the learner more than a real one does.
constexpr const char* kFirstSteps =
    R"({apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: lab}, spec: {steps: [
  {wait: {object: namespace/kube-system, within: 1m}},
  {patch: {object: namespace/kube-system, with: {metadata: {annotations: {kubeloop.dev/hide-rules: "true"}}}}}]}})";

// In virtual time, the API server stores the default roles and bindings only when a client asks for them.
constexpr const char* kRoleSteps = R"({apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: lab},
  spec: {steps: [{wait: {object: clusterrolebinding/cluster-admin, within: 1m}}]}})";

bool needs_roles_of_start(const LabCheck& check) {
  if (std::ranges::any_of(check.also, needs_roles_of_start)) return true;
  const auto is_rbac = [](const ObjectChoice& choice) {
    const auto kind = simulator::find_resource(choice.path);
    return kind && kind->group == "rbac.authorization.k8s.io";
  };
  if (const auto* untouched = std::get_if<UntouchedCheck>(&check.what)) return is_rbac(untouched->objects);
  if (const auto* kept = std::get_if<KeptCheck>(&check.what)) return is_rbac(kept->object);
  if (const auto* answer = std::get_if<AnswerCheck>(&check.what)) return is_rbac(answer->objects);
  const auto* comparison = std::get_if<CompareCheck>(&check.what);
  return comparison != nullptr && std::ranges::any_of(comparison->values, [&is_rbac](const ComparedValue& value) {
           return value.origin == ComparedValue::Origin::kStart && is_rbac(value.objects);
         });
}

// The latest change of each object that exists.
struct LatestChanges final : simulator::Observer {
  void committed(const Change& change, Instant /*at*/) override {
    change.kind == Change::Kind::kPut ? void(by_key[change.key] = change) : void(by_key.erase(change.key));
  }
  std::map<std::string, Change> by_key;
};

// New leaders must not wait for the leases of the virtual ones. That of a dead component stays as a clue.
bool is_lease_of_living(const apiserver::Header& header, const simulator::UpOptions& cluster) {
  if (header.resource != "leases.coordination.k8s.io" || header.namespace_ != "kube-system") return false;
  return std::ranges::none_of(cluster.components,
                              [&](const auto& one) { return one.second.is_off && header.name == "kube-" + one.first; });
}

// Events and CertificateSigningRequests would be gone when the learner continues tomorrow. The lab's own flags win.
void keep_expiring_objects(simulator::UpOptions& options) {
  const auto add = [&options](const char* component, const std::string& name, const std::string& value) {
    auto& flags = options.components[component].flags;
    if (std::ranges::none_of(flags, [&name](const auto& flag) { return flag.first == name; }))
      flags.emplace_back(name, value);
  };
  options.components["apiserver"].flags.emplace_back("etcd-compaction-interval", "24h");  // checks read the history
  add("apiserver", "event-ttl", format_duration(kLabEventTime));
  add("controller-manager", "controllers", "*,-csrcleaner");
}

Situation take_situation(const simulator::Scenario& scenario, simulator::VirtualCluster& cluster,
                         const LatestChanges& latest) {
  Situation situation;
  situation.cluster.components = scenario.components;
  for (const char* name : {"scheduler", "controller-manager", "kubelet-sim"})
    situation.cluster.components[name].is_off = !cluster.is_alive(name);
  auto machines = simulator::machines_of(scenario);
  const auto* kubelets = cluster.kubelet_sim();
  for (const auto& name : kubelets ? kubelets->node_names() : std::vector<std::string>()) {
    if (kubelets->find_node(name)->is_adopted) continue;
    if (std::ranges::count(machines.nodes, name, &kubelet_sim::NodeProfile::name) == 0)
      machines.nodes.emplace_back().name = name;
  }
  if (kubelets) situation.containers = kubelets->snapshot();
  situation.cluster.machines = kubelet_sim::config_text(machines);
  for (const auto& [key, change] : latest.by_key) {
    if (!is_lease_of_living(*change.header, situation.cluster)) situation.objects.push_back(change);
  }
  std::ranges::sort(situation.objects, {}, &Change::revision);
  apiserver::Revision revision = 0;
  int ready = 0;
  for (auto& change : situation.objects) {
    auto document = change.object->copy_document();
    if (change.header->resource == "nodes") {
      document["metadata"]["annotations"]["kubeloop.dev/served-at"] = kNoKubelet;
      const bool is_running = kubelets && kubelets->is_node_running(change.header->name);
      ready += is_running && simulator::condition_problem(document, "Ready").empty();
      situation.silent_nodes += !is_running;
    }
    auto object = std::make_shared<api::Object>(std::move(document));
    object->set_revision(change.revision = change.create_revision = ++revision);
    change.previous = 0;
    if (change.expires_at_ms != 0) change.expires_at_ms += kLabEventTime / 1ms;
    change.object = std::move(object);
  }
  situation.cluster.is_kubeadm = scenario.is_kubeadm;
  situation.cluster.release = scenario.release;
  situation.cluster.has_objects = true;
  keep_expiring_objects(situation.cluster);
  situation.cluster.nodes = ready - (scenario.is_kubeadm ? 1 : 0);
  return situation;
}

// A scenario repeats the lab's version if it has kinds or fields that need it.
Result<simulator::Scenario> parse_lab_scenario(const Lab& lab, const std::string& path, const std::string& text) {
  auto scenario = simulator::parse_scenario(simulator::InputFile::found(path, lab.folder), text);
  if (!scenario) return scenario;
  if (scenario->release && scenario->release != lab.release)
    return failure(400, "BadRequest", path + ":1: lab.yaml must have the same kubernetesVersion");
  scenario->release = lab.release;
  return scenario;
}

Result<simulator::Scenario> parse_setup(const Lab& lab) {
  const std::string path = lab.folder + "/setup.yaml";
  auto scenario = parse_lab_scenario(lab, path, lab.setup);
  // The annotation would show the learner what a field was before the setup broke it, and the values of Secrets.
  if (scenario && !scenario->apply_mode) scenario->apply_mode = simulator::ApplyMode::kUnannotated;
  if (!scenario || scenario->is_kubeadm == lab.is_kubeadm) return scenario;
  if (!lab.is_kubeadm) return failure(400, "BadRequest", path + ":1: `kubeadm: true` belongs in lab.yaml");
  if (!scenario->components.empty() || !scenario->state.path.empty() || scenario->starts_cold) {
    return failure(400, "BadRequest", path + ":1: components, state and coldStart cannot be used with `kubeadm: true`");
  }
  scenario->is_kubeadm = true;
  return scenario;
}

// The first failure of a run of the scenario in that file, with its line.
Result<void> check_report(const std::string& path, const simulator::RunReport& report) {
  if (report.verdict == simulator::Verdict::kPassed) return {};
  auto fail = [&](int line, const std::string& text) {
    return failure(400, "BadRequest", fmt::format("{}:{}: {}", path, line, text));
  };
  for (const auto& step : report.steps) {
    if (step.verdict != simulator::Verdict::kPassed) return fail(step.line, "this step fails: " + step.message);
  }
  for (const auto& check : report.checks) {
    if (!check.is_passed()) return fail(check.line, "this check fails: " + check.problem);
  }
  return fail(1, report.message);
}

}  // namespace

Result<Play> run_play(const Lab& lab, std::uint64_t seed) {
  const std::string path = lab.folder + "/play.yaml";
  const auto scenario = parse_lab_scenario(lab, path, lab.play);
  if (!scenario) return failure(scenario.error());
  auto report = simulator::run_in_virtual_time(
      *scenario, {.seed = seed, .has_checkers = false, .detail = simulator::Detail::kObjects});
  if (auto passed = check_report(path, report); !passed) return failure(passed.error());
  std::string summary;
  for (std::size_t i = 0; i < scenario->steps.size() && i < report.steps.size(); ++i) {
    const std::string& name = scenario->steps[i].name;
    if (!name.empty()) summary += fmt::format("{:7.1f} s  {}\n", (report.steps[i].ended - report.began) / 1.0s, name);
  }
  return Play{summary, std::move(report)};
}

Result<simulator::RunReport> replay_setup(const Lab& lab, std::uint64_t seed) {
  const auto scenario = parse_setup(lab);
  if (!scenario) return failure(scenario.error());
  return simulator::run_in_virtual_time(*scenario,
                                        {.seed = seed, .has_checkers = false, .detail = simulator::Detail::kObjects});
}

Result<Situation> run_setup(const Lab& lab, std::uint64_t seed, WallTime now) {
  const std::string path = lab.folder + "/setup.yaml";
  auto scenario = parse_setup(lab);
  if (!scenario) return failure(scenario.error());
  const auto file = simulator::InputFile::found(path, lab.folder);
  const auto first = simulator::parse_scenario(file, kFirstSteps).value().steps;
  scenario->steps.insert(scenario->steps.begin(), first.begin(), first.end());
  if (std::ranges::any_of(lab.checks, needs_roles_of_start))
    scenario->steps.insert(scenario->steps.begin(), simulator::parse_scenario(file, kRoleSteps).value().steps.at(0));
  simulator::VirtualRunOptions options;
  options.seed = seed;
  options.has_checkers = false;
  options.detail = simulator::Detail::kSteps;
  // Whole seconds, because the times in objects have no more, and a run must not depend on when it begins.
  options.lasts = std::chrono::ceil<std::chrono::seconds>(simulator::least_duration(*scenario) + kTimeForWaits);
  for (;;) {
    LatestChanges latest;
    Situation situation;
    options.observer = &latest;
    options.begins_at = std::chrono::floor<std::chrono::seconds>(now) - options.lasts;
    const auto report =
        simulator::run_in_virtual_time(*scenario, options, [&](simulator::VirtualCluster& cluster, const auto&) {
          situation = take_situation(*scenario, cluster, latest);
        });
    if (auto passed = check_report(path, report); !passed) return failure(passed.error());
    const Duration took = report.steps.empty() ? Duration(0) : report.steps.back().ended - *options.begins_at;
    if (took + 1s <= options.lasts) return situation;
    options.lasts = std::chrono::ceil<std::chrono::seconds>(took) + 5s;
  }
}

std::string start_text(const Situation& situation) {
  std::string text;
  for (const auto& change : situation.objects) {
    const std::string& resource = change.header->resource;
    text +=
        fmt::format("{}[\"{}\",{}]", text.empty() ? "" : ",\n", api::flow_resource(resource), change.object->text());
  }
  return fmt::format("{{\"format\":{},\"objects\":[\n{}]}}\n", kStartFormat, text);
}

Result<simulator::ClusterView> parse_start(const std::string& text) {
  simulator::ClusterView view;
  try {
    auto file = nlohmann::json::parse(text);
    if (auto known = api::check_format_mark(file, "start.json", kStartFormat); !known) return failure(known.error());
    auto& objects = file.is_array() ? file : file.at("objects");  // without a mark, the file is only the list
    for (auto& entry : objects) {
      view.put(entry.at(0).get<std::string>(), std::move(entry.at(1)));
      ++view.revision;
    }
  } catch (const nlohmann::json::exception&) {
    return failure(500, "InternalError",
                   "the record of the lab's start is damaged; `kubeloop lab reset` restarts the lab");
  }
  return view;
}

}  // namespace kubeloop::lab
