// An audit policy (audit.k8s.io/v1): which requests are recorded, at which stages, and in how much detail. Pure.
#pragma once
#include <bitset>
#include <string>
#include <vector>

#include "apiserver/request/request_context.hpp"

namespace kubeloop::apiserver {

enum class AuditLevel { kNone, kMetadata, kRequest, kRequestResponse };
inline constexpr std::string_view kAuditLevels[] = {"None", "Metadata", "Request", "RequestResponse"};

enum class AuditStage { kRequestReceived, kResponseStarted, kResponseComplete, kPanic };
inline constexpr std::string_view kAuditStages[] = {"RequestReceived", "ResponseStarted", "ResponseComplete", "Panic"};

// An empty list matches everything.
struct AuditRule {
  struct Resources {
    std::string group;
    std::vector<std::string> resources, names;
  };
  std::vector<std::string> users, user_groups, verbs, namespaces, paths;
  std::vector<Resources> resources;

  AuditLevel level = AuditLevel::kNone;
  // Both include what the policy says for all rules.
  std::bitset<std::size(kAuditStages)> omitted_stages;
  bool omits_managed_fields = false;
};

struct AuditPolicy {
  std::vector<AuditRule> rules;

  // The first rule that matches. Null if there is none, or if its level is None.
  const AuditRule* rule_for(const User& user, const RequestInfo& info) const;
};

// Errors begin with `name` and the line.
Result<AuditPolicy> parse_audit_policy(std::string_view text, const std::string& name);

}  // namespace kubeloop::apiserver
