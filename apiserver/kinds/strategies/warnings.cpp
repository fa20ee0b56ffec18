// Implements the warnings that several kinds share, and the functions with which the schema's rules warn of addresses.
#include "apiserver/kinds/strategies/warnings.hpp"

#include <fmt/format.h>

#include <map>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/strict_addresses.hpp"

namespace kubeloop::apiserver {

void append(Warnings& out, Warnings more) {
  for (auto& warning : more) out.push_back(std::move(warning));
}

void add_field_warnings(const std::string& path, const api::Messages& messages, Warnings& out) {
  for (const auto& message : messages) out.push_back(fmt::format("{}: {}", path, message));
}

std::string deprecation_of_label(const std::string& label) {
  static const std::map<std::string, std::string> kDeprecated{
      {"app.kubernetes.io/created-by", "deprecated since v1.9"},
      {"beta.kubernetes.io/arch", R"(deprecated since v1.14; use "kubernetes.io/arch" instead)"},
      {"beta.kubernetes.io/instance-type", R"(deprecated since v1.17; use "node.kubernetes.io/instance-type" instead)"},
      {"beta.kubernetes.io/os", R"(deprecated since v1.14; use "kubernetes.io/os" instead)"},
      {"failure-domain.beta.kubernetes.io/region",
       R"(deprecated since v1.17; use "topology.kubernetes.io/region" instead)"},
      {"failure-domain.beta.kubernetes.io/zone",
       R"(deprecated since v1.17; use "topology.kubernetes.io/zone" instead)"},
      {"node-role.kubernetes.io/master", R"(use "node-role.kubernetes.io/control-plane" instead)"},
      {"scheduler.alpha.kubernetes.io/preferAvoidPods", "deprecated since v1.22; use Taints and Tolerations instead"},
  };
  const auto found = kDeprecated.find(label);
  return found == kDeprecated.end() ? "" : found->second;
}

void warn_of_node_term(const Json& term, const std::string& path, Warnings& out) {
  const Json& expressions = member(term, "matchExpressions");
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    const auto& key = text_at(expressions[i], "key");
    const auto why = deprecation_of_label(key);
    if (!why.empty()) out.push_back(fmt::format("{}.matchExpressions[{}].key: {} is {}", path, i, key, why));
  }
}

void warn_of_node_selector(const Json& selector, const std::string& path, Warnings& out) {
  const Json& terms = member(selector, "nodeSelectorTerms");
  for (std::size_t i = 0; i < terms.size(); ++i) {
    warn_of_node_term(terms[i], indexed(path + ".nodeSelectorTerms", i), out);
  }
}

void warn_of_fraction(const Json& amounts, const char* resource, const std::string& path, Warnings& out) {
  const Json& amount = member(amounts, resource);
  if (amount_of(amount).milli_value() % 1000 == 0) return;
  out.push_back(fmt::format("{}[{}]: fractional byte value {} is invalid, must be an integer", path, resource,
                            api::printed_value(amount)));
}

void warn_of_claim_spec(const Json& spec, const std::string& path, Warnings& out) {
  for (const char* list : {"requests", "limits"}) {
    warn_of_fraction(member(member(spec, "resources"), list), "storage", path + ".resources." + list, out);
  }
}

void warn_of_volume_type(const Json& volume, std::string_view type, const std::string& path, Warnings& out) {
  static const std::map<std::string_view, std::string_view> kEnds{
      {"cephfs", "v1.28, non-functional in v1.31+"},
      {"flocker", "v1.22, non-functional in v1.25+"},
      {"gitRepo", "v1.11, and disabled by default in v1.33+"},
      {"glusterfs", "v1.25, non-functional in v1.26+"},
      {"photonPersistentDisk", "v1.11, non-functional in v1.16+"},
      {"quobyte", "v1.22, non-functional in v1.25+"},
      {"rbd", "v1.28, non-functional in v1.31+"},
      {"scaleIO", "v1.16, non-functional in v1.22+"},
      {"storageos", "v1.22, non-functional in v1.25+"},
  };
  const auto found = kEnds.find(type);
  if (found == kEnds.end() || member(volume, type).is_null()) return;
  out.push_back(fmt::format("{}.{}: deprecated in {}", path, type == "storageos" ? "storageOS" : type, found->second));
}

void warn_of_annotation(const Json& object, const std::string& path, std::string_view key, std::string_view why,
                        Warnings& out) {
  if (member(annotations_of(object), key).is_null()) return;
  out.push_back(fmt::format("{}{}metadata.annotations[{}]: {}", path, path.empty() ? "" : ".", key, why));
}

void warn_of_each(const Json& texts, const std::string& path, api::Messages (*warn)(std::string_view), Warnings& out) {
  for (std::size_t i = 0; i < texts.size(); ++i) {
    if (!texts[i].is_string()) continue;
    const auto messages = warn(texts[i].get_ref<const std::string&>());
    if (!messages.empty()) add_field_warnings(indexed(path, i), messages, out);
  }
}

void check_ip_form(const api::FieldValue& ip, api::Findings& findings) {
  if (!ip.value->is_string()) return;
  const auto messages = ip_warner(findings.gates)(ip.value->get_ref<const std::string&>());
  // For the address of a load balancer, Kubernetes names the item of the list.
  if (messages.empty()) return;
  add_field_warnings(ip.up->up->name == "ingress" ? ip.up->path() : ip.path(), messages, findings.warnings);
}

// For one network, or a list of them.
void check_cidr_form(const api::FieldValue& cidr, api::Findings& findings) {
  const AddressCheck warn = cidr_warner(findings.gates);
  if (cidr.value->is_array()) warn_of_each(*cidr.value, cidr.path(), warn, findings.warnings);
  if (!cidr.value->is_string()) return;
  add_field_warnings(cidr.path(), warn(cidr.value->get_ref<const std::string&>()), findings.warnings);
}

}  // namespace kubeloop::apiserver
