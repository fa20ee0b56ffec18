// Starts a virtual cluster from the situation of a lab, and stops and starts its components as the launcher does with
// daemons.
#include "features/labs/virtual-time/virtual_lab.hpp"

#include <fmt/format.h>

#include <ranges>

#include "apiserver/hub/hub.hpp"
#include "clusters/cluster/manifest_control_plane.hpp"
#include "clusters/sim_loop.hpp"
#include "features/labs/node_console.hpp"
#include "features/labs/steps.hpp"
#include "features/labs/virtual-time/kubeloop_program.hpp"
#include "features/labs/virtual-time/lab_credentials.hpp"
#include "features/labs/virtual-time/server_flags.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "kubelet-sim/persistence.hpp"
#include "libs/api/heartbeats.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/invariant.hpp"

namespace kubeloop::lab {
namespace {

constexpr WallTime kVirtualLabDate = std::chrono::sys_days(std::chrono::year(2026) / 1 / 5) + 10h;
// The clock has run for this long when a lab starts, so that the past of its containers lies after its first instant.
constexpr Duration kVirtualUptime = std::chrono::days(3650);
constexpr Duration kVirtualLabHorizon = 24h;
constexpr Duration kVirtualKubeletLimit = 1min, kVirtualKubeletPoll = 50ms;
constexpr Duration kStaticPodsLimit = 10s;    // then the control plane is assumed to be what the learner must repair
constexpr Duration kLeaderStartTime = 200ms;  // for an election without a rival, and the first lists
constexpr const char* kLeaseRelease = R"({"spec": {"holderIdentity": ""}})";

// A store packs its objects, so only their texts are shared with the situation.
std::vector<apiserver::Change> own_objects(const Situation& situation) {
  std::vector<apiserver::Change> objects = situation.objects;
  for (auto& change : objects) {
    if (change.header->resource != "nodes") {
      change.object = std::make_shared<api::Object>(change.object->stored(), change.revision);
      continue;
    }
    auto node = change.object->copy_document();
    node["metadata"]["annotations"].erase("kubeloop.dev/served-at");  // these kubelets have no port on the host
    auto object = std::make_shared<api::Object>(std::move(node));
    object->set_revision(change.revision);
    change.object = std::move(object);
  }
  return objects;
}

bool have_kubelets_reported(const kubelet_sim::KubeletSim& kubelets) {
  return kubelets.is_synced() && std::ranges::all_of(kubelets.node_names(), [&kubelets](const std::string& node) {
           return !kubelets.is_node_running(node) || kubelets.has_node_reported(node);
         });
}

const std::string& ca_of_cluster(simulator::VirtualCluster& cluster) {
  return cluster.manifests() ? cluster.manifests()->admin_kubeconfig().ca_pem : crypto::practice_ca().certificate_pem;
}

// With kubeadm, the others start and end with their static pods.
bool is_launched_in(const Lab& lab, const std::string& component) {
  return !lab.is_kubeadm || component == "kubelet-sim";
}

awaitable<void> drive_lab(VirtualLab& lab, const std::function<awaitable<Result<void>>(VirtualLab&)>& use,
                          Result<void>& result) {
  auto done = co_await lab.begin();
  if (done) done = co_await use(lab);
  result = std::move(done);
}

}  // namespace

Result<LabStart> prepare_lab(Lab lab, std::uint64_t seed) {
  auto situation = run_setup(lab, seed, kVirtualLabDate);
  if (!situation) return failure(situation.error());
  auto objects = parse_start(start_text(*situation));
  if (!objects) return failure(objects.error());
  return LabStart{std::move(lab), seed, kVirtualLabDate, std::move(*situation),
                  std::make_shared<const simulator::ClusterView>(std::move(*objects))};
}

VirtualLab::VirtualLab(simulator::SimLoop& loop, Env env, const LabStart& start)
    : env_(std::move(env)),
      start_(start),
      randomness_(env_.rng.fork("cryptography")),
      progress_{.folder = start.lab.folder, .seed = start.seed, .started = start.time.time_since_epoch() / 1s},
      tasks_(env_),
      cluster_(loop, env_.child("cluster"), cluster_options()),
      link_(make_learner_link(cluster_.admin())),
      machine_(env_, directory(), [this](const std::string& node) {
        return cluster_.kubelet_sim() ? kubelet_sim::as_machine(cluster_.kubelet_sim()->machine(node)) : nullptr;
      }) {
  machine_.serve_api(kVirtualApiPort, *link_, tasks_, [this] { return cluster_.is_alive("apiserver"); });
  machine_.add_program("kubeloop", std::bind_front(run_kubeloop_program, std::ref(*this)));
  machine_.write_file(directory() + "/kubeconfig", {virtual_kubeconfig(name(), ca_of_cluster(cluster_))});
  for (const auto& [path, file] : start.lab.files) machine_.write_file(work_folder() + "/" + path, file);
  for (const auto& [component, setup] : start.situation.cluster.components) {
    if (setup.is_off) dead_from_start_.insert(component);
  }
}

simulator::VirtualClusterOptions VirtualLab::cluster_options() {
  const Situation& situation = start_.situation;
  simulator::VirtualClusterOptions options;
  auto machines = kubelet_sim::parse_config(situation.cluster.machines);
  must_hold(machines.has_value(), "kubelet-sim reads the configuration that it has written");
  options.machines = std::move(*machines);
  options.components = situation.cluster.components;
  options.objects = own_objects(situation);
  options.disks = std::make_shared<kubelet_sim::PersistenceOptions>();
  options.disks->is_lab = true;
  if (!situation.containers.empty()) options.disks->handover = nlohmann::json::from_cbor(situation.containers);
  options.is_driven_by_manifests = start_.lab.is_kubeadm;
  options.heartbeats = std::make_shared<api::Heartbeats>();
  options.root_ca_pem = crypto::practice_ca().certificate_pem;
  options.adjust_hub = [this](apiserver::HubOptions& hub) {
    hub.tracks_managers = true;
    hub.authentication = authentication_;
    return apply_server_flags(env_, server_flags_, machine_, hub);
  };
  return options;
}

awaitable<Result<void>> VirtualLab::begin() {
  auto authentication = lab_authentication();
  if (!authentication) co_return failure(authentication.error());
  authentication_ = std::move(*authentication);
  std::vector<std::string> flags;
  for (const auto& flag : lab().apiserver_flags) flags.push_back(flag.text);
  auto done = change_server_flags(std::move(flags), work_folder());
  if (done) done = co_await cluster_.start();
  if (done) done = co_await wait_for_kubelets();
  if (done) done = co_await prepare_nodes(*this);
  if (done) done = co_await begin_first_step(*this);
  co_return done;
}

awaitable<void> VirtualLab::stop() {
  machine_.system()->kill();
  co_await tasks_.stop_and_join();
  co_await cluster_.stop();
}

const std::string& VirtualLab::solution_text() {
  if (solution_text_.empty()) solution_text_ = shown_solution(start_);
  return solution_text_;
}

Result<void> VirtualLab::save_steps(StepProgress steps) {
  progress_.steps = std::move(steps);
  return {};
}

Result<std::unique_ptr<http::Transport>> VirtualLab::connect_as_admin() {
  return make_learner_link(cluster_.admin());
}

Result<std::unique_ptr<http::Transport>> VirtualLab::sign_in(const std::string& kubeconfig) {
  return sign_in_from(machine_, work_folder() + "/" + kubeconfig, cluster_.admin(), ca_of_cluster(cluster_));
}

Result<std::string> VirtualLab::read_work_file(const std::string& name) {
  return machine_.read_file(work_folder() + "/" + name);
}

Result<std::shared_ptr<kubelet_sim::Container>> VirtualLab::find_node(const std::string& node) {
  auto* kubelets = cluster_.kubelet_sim();
  if (!kubelets) return failure(503, "ServiceUnavailable", "kubelet-sim, which simulates the nodes, is not running");
  auto system = kubelets->system_of(node);
  if (!system) return failure(404, "NotFound", fmt::format("there is no simulated node \"{}\"", node));
  return system;
}

awaitable<Result<simulator::CommandEnd>> VirtualLab::run_on_node(std::string node, const CommandCall& call) {
  const auto system = find_node(node);
  if (!system) co_return failure(system.error());
  co_return co_await run_simulated(env_, *system, call);
}

awaitable<Result<simulator::CommandEnd>> VirtualLab::run_as_learner(std::string script, Duration within) {
  const CommandCall call{{"bash", "-c", std::move(script), directory() + "/variables"}, "", within};
  co_return co_await run_simulated(env_, machine_.system(), call);
}

awaitable<Result<void>> VirtualLab::reboot() {
  co_await stop_components();
  co_return co_await start_all_but(dead_from_start_);
}

Result<void> VirtualLab::change_server_flags(std::vector<std::string> flags, std::string folder) {
  simulator::UpOptions wanted;
  wanted.apiserver_flags = std::move(flags);
  wanted.flags_folder = std::move(folder);
  auto changed = server_flags_;
  apiserver::HubOptions tried;
  auto valid = simulator::change_apiserver_flags(changed, wanted);
  if (valid) valid = apply_server_flags(env_, changed, machine_, tried);
  if (valid) server_flags_ = std::move(changed);
  return valid;
}

awaitable<Result<void>> VirtualLab::start_components(std::vector<std::string> flags, std::string folder) {
  if (!flags.empty()) {
    if (lab().is_kubeadm) co_return failure(400, "BadRequest", "--apiserver-flag cannot be used with --kubeadm");
    if (auto changed = change_server_flags(std::move(flags), std::move(folder)); !changed) co_return changed;
    if (cluster_.is_alive("apiserver")) std::ignore = co_await cluster_.kill_component("apiserver", "");
  }
  dead_from_start_.clear();
  co_return co_await start_all_but(dead_from_start_);
}

awaitable<void> VirtualLab::stop_components() {
  for (const std::string component : std::views::reverse(simulator::kDaemons)) {
    if (!is_launched_in(lab(), component)) continue;
    if (cluster_.is_alive(component)) std::ignore = co_await cluster_.kill_component(component, "");
  }
}

awaitable<Result<void>> VirtualLab::start_all_but(std::set<std::string> left_out) {
  client::ApiClient client(cluster_.admin(), {.actor = "kubeloop"});
  for (const std::string component : simulator::kDaemons) {
    if (!is_launched_in(lab(), component) || left_out.contains(component) || cluster_.is_alive(component)) continue;
    // A new leader need not wait until the lease of the dead one has expired.
    if (component == "scheduler" || component == "controller-manager") {
      std::ignore = co_await client.raw("PATCH", api::kLeases.path("kube-system", "kube-" + component),
                                        "application/merge-patch+json", kLeaseRelease, client::Cause());
    }
    auto started = co_await cluster_.start_component(component);
    if (!started) co_return started;
  }
  co_return co_await wait_for_kubelets();
}

awaitable<Result<void>> VirtualLab::wait_for_kubelets() {
  const Instant deadline = env_.clock.now() + (lab().is_kubeadm ? kStaticPodsLimit : kVirtualKubeletLimit);
  co_await sleep_for(env_, kLeaderStartTime);
  while (cluster_.kubelet_sim() && !have_kubelets_reported(*cluster_.kubelet_sim())) {
    if (env_.clock.now() >= deadline && lab().is_kubeadm) break;
    if (env_.clock.now() >= deadline) co_return failure(504, "Timeout", "the kubelets of the lab do not report");
    co_await sleep_for(env_, kVirtualKubeletPoll);
  }
  co_return Result<void>();
}

Env begin_lab_time(simulator::SimLoop& loop, const LabStart& start, Faults& faults) {
  loop.begin_at(start.time - kVirtualUptime);
  loop.run_until(Instant() + kVirtualUptime);
  note_seed(start.seed);
  // Other random numbers than those of the setup, or new pods would get the names and uids of old ones.
  const Rng rng = Rng(start.seed).fork("attempt");
  return {loop.executor(), loop, rng, Log(), faults, start.lab.release.value_or(KubernetesRelease())};
}

Result<void> run_virtual_lab(const LabStart& start, const std::function<awaitable<Result<void>>(VirtualLab&)>& use) {
  simulator::SimLoop loop;
  NoFaults no_faults;
  const Env env = begin_lab_time(loop, start, no_faults);
  VirtualLab lab(loop, env.child("lab"), start);
  Result<void> result = failure(500, "InternalError", "the lab has failed, or has not ended within a virtual day");
  const auto run = [&](awaitable<void> task) {
    TaskGroup driver(env);
    driver.spawn("lab", std::move(task));
    const auto has_ended = [&driver] { return driver.live() == 0; };
    loop.run_until(loop.now() + kVirtualLabHorizon, has_ended);
    driver.stop();
    loop.run_until(loop.now() + kVirtualLabHorizon, has_ended);
  };
  run(drive_lab(lab, use, result));
  const std::string defect = lab.cluster().defect();
  run(lab.stop());
  loop.run_ready();
  if (!defect.empty()) return failure(500, "InternalError", defect);
  return result;
}

}  // namespace kubeloop::lab
