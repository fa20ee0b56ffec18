// The strategy of NetworkPolicies, with the rules that the schema cannot express. Source: ValidateNetworkPolicy in
// k8s.io/kubernetes/pkg/apis/networking/validation.
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

void set_policy_types(Json& policy) {
  Json& spec = policy["spec"];
  if (!member(spec, "policyTypes").empty()) return;
  spec["policyTypes"] = Json::array({"Ingress"});
  if (!member(spec, "egress").empty()) spec["policyTypes"].push_back("Egress");
}

void adapt_network_policy_strategy(Strategy& strategy, const api::FeatureGates& gates) {
  if (gates.is_on("RevisedValidationErrors")) strategy.rechecks_metadata = strategy.rechecks_fields = false;
}

}  // namespace

void check_end_port(const api::FieldValue& end, api::Findings& findings) {
  if (end.value->is_null()) return;
  constexpr int kHighestPort = 65535;
  const Json& first = member(*end.up->value, "port");
  const auto last = end.value->get<std::int64_t>();
  auto refuse = [&](const Json& value, const char* why) {
    findings.errors.push_back(field::invalid(end.path(), value, why));
  };
  if (first.is_null()) return refuse(last, "may not be specified when `port` is not specified");
  if (!first.is_number()) return refuse(last, "may not be specified when `port` is non-numeric");
  // Kubernetes shows the first port in this message.
  if (last < first.get<std::int64_t>()) refuse(first, "must be greater than or equal to `port`");
  if (last < 1 || last > kHighestPort) refuse(last, "must be between 1 and 65535, inclusive");
}

void check_policy_peer(const api::FieldValue& peer, api::Findings& findings) {
  if (peer.value->empty()) {
    findings.errors.push_back(field::required(peer.path(), "must specify a peer"));
  } else if (peer.value->size() > 1 && peer.value->contains("ipBlock")) {
    findings.errors.push_back(field::forbidden(peer.path(), "may not specify both ipBlock and another peer"));
  }
}

void check_excepted_networks(const api::FieldValue& excepted, api::Findings& findings) {
  const auto block = api::parse_network(text_at(*excepted.up->value, "cidr"));
  if (!block) return;
  for (std::size_t i = 0; i < excepted.value->size() && findings.errors.size() < field::kEnoughErrors; ++i) {
    const api::FieldValue at(excepted, i);
    if (!at.value->is_string()) continue;
    const auto& text = at.value->get_ref<const std::string&>();
    check_block_network(at, findings);
    const auto part = api::parse_network(api::without_leading_zeros(text));
    if (!part) {
      add_errors(findings.errors, at.path(), text, api::check_cidr(text));
    } else if (!block->contains(part->ip) || part->bits <= block->bits) {
      findings.errors.push_back(field::invalid(at.path(), text, "must be a strict subset of `cidr`"));
    }
  }
}

const Strategy& network_policy_strategy() {
  static const Strategy kStrategy{
      .resource = "networkpolicies.networking.k8s.io",
      .rechecks_metadata = true,
      .rechecks_fields = true,
      .set_defaults = set_policy_types,
      .has_generation = true,
      .adapt = adapt_network_policy_strategy,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
