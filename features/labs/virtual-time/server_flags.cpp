// Turns flags into the options of a hub, and writes its audit log to the learner's machine.
#include "features/labs/virtual-time/server_flags.hpp"

#include "apiserver/audit/auditor.hpp"
#include "clusters/spec/component_options.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr const char* kPolicyFlag = "audit-policy-file";
constexpr const char* kAuditLogFlag = "audit-log-path";

simulator::Flag split_flag(const std::string& flag) {
  const auto equals = flag.find('=');
  return {std::string(trim(flag.substr(0, equals), "-")), equals == std::string::npos ? "" : flag.substr(equals + 1)};
}

class MachineAuditLog final : public apiserver::AuditBackend {
 public:
  MachineAuditLog(LearnerMachine& machine, std::string path) : machine_(machine), path_(std::move(path)) {}

  std::string_view name() const override { return "log"; }
  bool add(std::string_view event, bool /*is_urgent*/) override {
    if (!machine_.append_to_file(path_, concatenated({event, "\n"}))) ++lost_events;
    return false;
  }
  awaitable<void> stop() override { co_return; }

 private:
  LearnerMachine& machine_;
  std::string path_;
};

}  // namespace

bool is_virtual_server_flag(const std::string& flag) {
  const std::string name = split_flag(flag).first;
  return name == kPolicyFlag || name == kAuditLogFlag || simulator::known_flags("apiserver").contains(name);
}

Result<void> apply_server_flags(const Env& env, const std::vector<std::string>& flags, LearnerMachine& machine,
                                apiserver::HubOptions& hub) {
  std::map<std::string, std::string> values;
  for (const auto& flag : flags) {
    if (!is_virtual_server_flag(flag)) return failure(400, "BadRequest", flag + " is not simulated in virtual time");
    const simulator::Flag parts = split_flag(flag);
    const std::string problem = simulator::flag_problem("apiserver", parts);
    if (!problem.empty()) return failure(400, "BadRequest", problem);
    simulator::apply_flags({parts}, hub);
    values[parts.first] = parts.second;
  }
  const std::string& policy_path = values[kPolicyFlag];
  if (policy_path.empty()) return {};
  const auto text = machine.read_file(policy_path);
  auto policy = text ? apiserver::parse_audit_policy(*text, policy_path) : failure(text.error());
  if (!policy) return failure(policy.error());
  const std::string& log_path = values[kAuditLogFlag];
  if (log_path.empty() || log_path == "-") return {};
  if (!machine.append_to_file(log_path, "")) return failure(400, "BadRequest", log_path + ": it cannot be written");
  hub.auditor = std::make_shared<apiserver::Auditor>(env.clock, std::move(*policy));
  hub.auditor->backends.push_back(std::make_unique<MachineAuditLog>(machine, log_path));
  return {};
}

}  // namespace kubeloop::lab
