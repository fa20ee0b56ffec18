// Reads manifests as a kubelet does, and replaces a pod when its predecessor of the same name has ended.
#include "kubelet-sim/kubelet/node/manifest_pods.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/node/static_pods.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kPredecessorPoll = 20ms;

// The mistakes that would keep a pod from running. The API server finds all others, and refuses its mirror.
std::string manifest_problem(const api::PodSpec& spec) {
  if (spec.containers.empty()) return "spec.containers: Required value";
  std::set<std::string> volumes;
  for (const auto& volume : spec.volumes) {
    if (!volumes.insert(volume.name).second)
      return fmt::format("spec.volumes[{}].name: Duplicate value: {:?}", volumes.size(), volume.name);
  }
  for (std::size_t i = 0; i < spec.containers.size(); ++i) {
    const api::Container& container = spec.containers[i];
    if (container.name.empty() || container.image.empty())
      return fmt::format("spec.containers[{}].{}: Required value", i, container.name.empty() ? "name" : "image");
    std::set<std::string> paths;
    for (const auto& mount : container.volumeMounts) {
      const auto field = fmt::format("spec.containers[{}].volumeMounts[{}]", i, paths.size());
      if (!volumes.contains(mount.name)) return fmt::format("{}.name: Not found: {:?}", field, mount.name);
      if (mount.mountPath.empty()) return field + ".mountPath: Required value";
      if (!paths.insert(mount.mountPath).second)
        return fmt::format("{}.mountPath: Invalid value: {:?}: must be unique", field, mount.mountPath);
    }
  }
  return "";
}

// Our daemons start within a second. So the probe asks each second from the start on, and is as patient in all.
void hasten_startup_probe(api::Probe& probe) {
  probe.failureThreshold = probe.initialDelaySeconds + probe.failureThreshold * probe.periodSeconds;
  probe.initialDelaySeconds = 0;
  probe.periodSeconds = 1;
}

api::PodStatus running_status(const api::Pod& pod, const std::string& address, WallTime now) {
  api::PodStatus status;
  status.phase = "Running";
  status.startTime = api::format_time(now);
  status.podIP = address;
  status.conditions.push_back({.type = "PodReadyToStartContainers", .status = "True"});
  for (const auto& container : pod.spec.containers) {
    api::ContainerStatus& one = status.containerStatuses.emplace_back();
    one.name = container.name;
    Rng rng = Rng(1).fork(identity_of(pod)).fork(one.name).fork(status.startTime);
    one.containerID = "containerd://" + rng.word(64, "0123456789abcdef");
    one.ready = true;
    one.started = true;
    one.state.running.emplace().startedAt = api::format_micro_time(now);
  }
  return status;
}

NodePods::PodPtr with_mirror(const api::Pod& pod, const api::Pod& mirror) {
  return std::make_shared<const api::Pod>(api::Pod{mirror.metadata, pod.spec, mirror.status});
}

}  // namespace

std::expected<api::Pod, std::string> pod_of_manifest(nlohmann::json mirror, KubernetesRelease release) {
  const auto& schema = *api::Schema::of(release);
  const api::KindInfo& kind = *schema.find_kind("", "v1", "Pod");
  mirror.erase("status");
  auto decoded = api::decode_document(schema, kind, std::move(mirror));
  if (!decoded) return std::unexpected(decoded.error().message());
  api::apply_defaults(*kind.type, decoded->object);
  auto pod = api::decode_view<api::Pod>(decoded->object.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
  if (!pod) return std::unexpected(pod.error().message());
  if (auto problem = manifest_problem(pod->spec); !problem.empty()) return std::unexpected("invalid pod: " + problem);
  pod->metadata.uid = identity_of(*pod);
  pod->metadata.resourceVersion.clear();
  pod->metadata.deletionTimestamp.clear();
  for (auto& container : pod->spec.containers) {
    container.resources.requests.insert(container.resources.limits.begin(), container.resources.limits.end());
    if (container.startupProbe) hasten_startup_probe(*container.startupProbe);
  }
  return std::move(*pod);
}

void ManifestPods::set_files(const api::StringMap& files, const Report& report) {
  api::Node node;
  node.metadata.name = context_.profile.name;
  std::map<std::string, api::Pod> by_name;  // of two files with the same pod, the last counts
  for (const auto& file : files) {
    std::vector<std::string> errors;
    for (auto& [key, mirror] : mirror_pods({file}, node, context_.env.clock.wall(), errors)) {
      auto pod = pod_of_manifest(std::move(mirror), context_.profile.release());
      if (pod) by_name[key] = std::move(*pod);
      if (!pod) errors.push_back(file.first + ": " + pod.error());
    }
    for (const auto& error : errors) report(error);
  }
  wanted_.clear();
  std::set<std::string> identities;
  for (auto& [key, pod] : by_name) wanted_.emplace(*identities.insert(identity_of(pod)).first, std::move(pod));
  std::erase_if(mirrors_, [&](const auto& one) { return !identities.contains(one.first); });
  pods_.keep_static(identities);
  if (!start_missing()) changed_.notify();
  is_booting_ = false;
}

void ManifestPods::on_mirror(const NodePods::PodPtr& mirror, std::uint64_t revision) {
  const auto wanted = wanted_.find(identity_of(*mirror));
  if (wanted == wanted_.end()) return;
  mirrors_[wanted->first] = mirror;
  pods_.update_static(with_mirror(wanted->second, *mirror), revision);
}

awaitable<void> ManifestPods::keep() {
  for (;;) {
    co_await changed_.wait();
    while (!start_missing()) co_await sleep_for(context_.env, kPredecessorPoll);
  }
}

bool ManifestPods::can_be_found_running(const api::Pod& pod) const {
  const auto is_present = [this](const api::Container& one) {
    return context_.runtime.has_image(context_.profile.name, one.image, context_.env.clock.now());
  };
  return is_booting_ && pod.spec.hostNetwork && pod.spec.initContainers.empty() &&
         std::ranges::all_of(pod.spec.containers, is_present) && !pods_.admit(pod);
}

// Returns false if a pod must wait for its predecessor.
bool ManifestPods::start_missing() {
  bool is_complete = true;
  for (const auto& [identity, wanted] : wanted_) {
    if (const PodWorker* present = pods_.static_worker(wanted)) {
      is_complete &= !present->is_deleted();
      continue;
    }
    auto pod = std::make_shared<api::Pod>(wanted);
    if (can_be_found_running(wanted))
      pod->status = running_status(wanted, context_.profile.address, context_.env.clock.wall());
    pods_.add_static(pod);
    if (const auto mirror = mirrors_.find(identity); mirror != mirrors_.end())
      pods_.update_static(with_mirror(wanted, *mirror->second), 0);
  }
  return is_complete;
}

}  // namespace kubeloop::kubelet_sim
