// Reads lists of CPUs, and keeps /var/lib/kubelet/cpu_manager_state. Follows pkg/kubelet/cm/cpumanager (v1.35) on a
// machine with one socket and no hyperthreads.
#include "features/toolbox/console/cpu_manager.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "features/toolbox/console/machine.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kMaxNodeCpus = 1024;

using CpuSet = std::set<int>;

// "0,2-3". Nothing if it is malformed.
std::optional<CpuSet> parse_cpu_set(std::string_view text) {
  CpuSet cpus;
  if (text.empty()) return cpus;
  for (const auto range : split(text, ',')) {
    const auto ends = split(range, '-');
    const auto first = parse_number<int>(ends.front()), last = parse_number<int>(ends.back());
    if (ends.size() > 2 || !first || !last || *first > *last) return std::nullopt;
    for (int cpu = std::min(*first, kMaxNodeCpus); cpu <= std::min(*last, kMaxNodeCpus); ++cpu) cpus.insert(cpu);
  }
  return cpus;
}

std::string cpu_set_text(const CpuSet& cpus) {
  std::string text;
  for (const int cpu : cpus) {
    if (!cpus.contains(cpu - 1)) {
      text += fmt::format("{}{}", text.empty() ? "" : ",", cpu);
    } else if (!cpus.contains(cpu + 1)) {
      text += fmt::format("-{}", cpu);
    }
  }
  return text;
}

CpuSet first_cpus(std::int64_t count) {
  CpuSet cpus;
  for (int cpu = 0; cpu < std::min<std::int64_t>(count, kMaxNodeCpus); ++cpu) cpus.insert(cpu);
  return cpus;
}

struct CpuState {
  std::string policy, shared;
  std::map<std::string, std::map<std::string, std::string>> entries;  // by the pod's uid and the container's name

  // FNV-1a with 32 bits, of the state as Go's spew prints it.
  std::uint32_t checksum() const {
    Words pods;
    for (const auto& [uid, containers] : entries) {
      Words own;
      for (const auto& [name, cpus] : containers) own.push_back(fmt::format("(string){}:(string){}", name, cpus));
      pods.push_back(fmt::format("(string){}:(map[string]string)map[{}]", uid, fmt::join(own, " ")));
    }
    const std::string text = fmt::format(
        "(*state.CPUManagerCheckpoint){{PolicyName:(string){} DefaultCPUSet:(string){} "
        "Entries:(map[string]map[string]string)map[{}] Checksum:(checksum.Checksum)0}}",
        policy, shared, fmt::join(pods, " "));
    std::uint32_t sum = 2166136261U;
    for (const char c : text) sum = (sum ^ static_cast<unsigned char>(c)) * 16777619U;
    return sum;
  }
  std::string text() const {
    const std::string listed = entries.empty() ? "" : R"("entries":)" + nlohmann::json(entries).dump() + ",";
    return fmt::format(R"({{"policyName":"{}","defaultCpuSet":"{}",{}"checksum":{}}})", policy, shared, listed,
                       checksum());
  }
};

// Nothing if the text is not what a kubelet has written.
std::optional<CpuState> parse_cpu_state(const std::string& text) {
  const nlohmann::json saved = api::parse_json(text).value_or(nlohmann::json());
  CpuState state{api::text_at(saved, "policyName"), api::text_at(saved, "defaultCpuSet")};
  for (const auto& pod : api::member_of(saved, "entries").items()) {
    for (const auto& container : pod.value().items())
      state.entries[pod.key()][container.key()] = api::text_at(pod.value(), container.key());
  }
  if (api::member_of(saved, "checksum") != state.checksum()) return std::nullopt;
  return state;
}

// How many CPUs each container of a Guaranteed pod gets for itself, by the pod's uid and the container's name.
std::map<std::pair<std::string, std::string>, std::int64_t> exclusive_cpu_counts(const Machine& machine) {
  std::map<std::pair<std::string, std::string>, std::int64_t> counts;
  for (const auto& identity : machine.runtime.pods_on(machine.node.name)) {
    const PodPtr& pod = machine.runtime.find(machine.node.name, identity)->spec;
    if (!pod || pod->status.qosClass != "Guaranteed" || pod->is_terminal() || pod->spec.resources) continue;
    for (const auto& container : pod->spec.containers) {
      const auto& limits = container.resources.limits;
      const auto millicores = limits.contains("cpu") ? api::quantity_milli(limits.at("cpu")) : 0;
      if (millicores > 0 && millicores % 1000 == 0) counts[{identity, container.name}] = millicores / 1000;
    }
  }
  return counts;
}

// Containers keep their CPUs, and new ones get the lowest that are free.
CpuState with_exclusive_cpus(const Machine& machine, CpuState before) {
  CpuState state{before.policy};
  CpuSet shared = first_cpus(cpu_count(machine.node));
  const CpuSet reserved = parse_cpu_set(machine.setup().reserved_cpus).value_or(CpuSet());
  const auto assign = [&](const std::pair<std::string, std::string>& container, const CpuSet& cpus) {
    state.entries[container.first][container.second] = cpu_set_text(cpus);
    for (const int cpu : cpus) shared.erase(cpu);
  };
  auto wanted = exclusive_cpu_counts(machine);
  std::erase_if(wanted, [&](const auto& one) {
    const CpuSet kept = parse_cpu_set(before.entries[one.first.first][one.first.second]).value_or(CpuSet());
    if (!kept.empty()) assign(one.first, kept);
    return !kept.empty();
  });
  for (const auto& [container, count] : wanted) {
    CpuSet cpus;
    for (const int cpu : shared) {
      if (!reserved.contains(cpu) && std::ssize(cpus) < count) cpus.insert(cpu);
    }
    if (std::ssize(cpus) == count) assign(container, cpus);
  }
  state.shared = cpu_set_text(shared);
  return state;
}

}  // namespace

int cpu_count(const NodeProfile& node) {
  const auto& capacity = node.whole_capacity.empty() ? node.capacity : node.whole_capacity;
  const auto cpus = capacity.contains("cpu") ? api::quantity_value(capacity.at("cpu")) : 1;
  return static_cast<int>(std::clamp<std::int64_t>(cpus, 1, kMaxNodeCpus));
}

std::string read_cpu_settings(const KubeletFlags& flags, int cpus, KubeletSetup& setup) {
  const auto flag = [&](const char* name) { return flags.contains(name) ? flags.at(name) : ""; };
  const std::string listed = flag("reserved-cpus"), policy = flag("cpu-manager-policy");
  auto reserved = parse_cpu_set(listed);
  if (!reserved) return fmt::format("unable to parse reservedSystemCPUs (--reserved-cpus) {}", listed);
  if (!std::ranges::includes(first_cpus(cpus), *reserved))
    return fmt::format("reserved-cpus: {} is not a subset of online-cpus: {}", listed, cpu_set_text(first_cpus(cpus)));
  if (!reserved->empty()) setup.reserved["cpu"] = std::ssize(*reserved) * 1000;
  if (policy.empty() || policy == "none") return "";
  if (policy != "static") return fmt::format("unknown policy: \"{}\"", policy);
  if (setup.reserved["cpu"] == 0)
    return "[cpumanager] the static policy requires systemreserved.cpu + kubereserved.cpu to be greater than zero";
  if (reserved->empty()) reserved = first_cpus((setup.reserved["cpu"] + 999) / 1000);
  setup.cpu_policy = policy;
  setup.reserved_cpus = cpu_set_text(*reserved);
  setup.notes.push_back(fmt::format(
      "kubeloop: {} lists the exclusive CPUs; their effect inside containers is not simulated", kCpuStateFile));
  return "";
}

std::string sync_cpu_manager_state(Machine& machine) {
  const std::string& policy = machine.setup().cpu_policy;
  const auto text = read_node_config(*machine.system->files, kCpuStateFile);
  auto state = text ? parse_cpu_state(*text) : CpuState{policy};
  if (!state || state->policy != policy) {
    const std::string why =
        state ? fmt::format("configured policy {:?} differs from state checkpoint policy {:?}", policy, state->policy)
              : "checkpoint is corrupted";
    return fmt::format(
        "start cpu manager error: could not restore state from checkpoint: {}, please drain this node and delete the "
        "CPU manager checkpoint file \"{}\" before restarting Kubelet",
        why, kCpuStateFile);
  }
  const bool assigns = policy == "static" && !machine.runtime.has_snapshot();  // saved pods are not back yet
  const std::string wanted = (assigns ? with_exclusive_cpus(machine, *state) : *state).text();
  if (text && trim(*text) == wanted) return "";
  const auto file = machine.runtime.machine(machine.node.name)->add(kCpuStateFile, File::Kind::kRegular, wanted);
  file->mode = 0600;
  file->modified = machine.system->kernel.clock.wall();
  return "";
}

}  // namespace kubeloop::kubelet_sim
