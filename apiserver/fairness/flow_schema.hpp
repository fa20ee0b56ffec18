// The spec of a FlowSchema in a form that is fast to match. Pure. Source: k8s.io/apiserver/pkg/util/flowcontrol.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/request/request_context.hpp"

namespace kubeloop::apiserver {

class FlowSchemaSpec {
 public:
  explicit FlowSchemaSpec(const nlohmann::json& spec);

  // Allocates nothing.
  bool matches(const User& user, const RequestInfo& info) const;
  // What tells this request's flow from the schema's other flows: its user, its namespace, or "".
  std::string_view distinguisher(const User& user, const RequestInfo& info) const;

  std::int64_t precedence = 0;
  std::string level;

 private:
  using Words = std::vector<std::string>;
  struct ResourceRule {
    Words verbs, groups, resources, namespaces;
    bool has_cluster_scope = false;

    bool matches(const RequestInfo& info) const;
  };
  struct PathRule {
    Words verbs, paths;

    bool matches(const RequestInfo& info) const;
  };
  struct Rule {
    Words users, groups;
    Words user_prefixes;  // for all service accounts of a namespace
    std::vector<ResourceRule> resources;
    std::vector<PathRule> paths;

    void add_subject(const nlohmann::json& subject);
    bool names(const User& user) const;
  };

  std::vector<Rule> rules_;
  bool is_by_user_ = false;
  bool is_by_namespace_ = false;
};

// Identifies a flow. The same on every machine.
std::uint64_t flow_hash(std::string_view schema, std::string_view distinguisher);

}  // namespace kubeloop::apiserver
