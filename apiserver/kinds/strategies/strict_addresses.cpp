// Implements strict_addresses.hpp, and the functions with which the schema's rules refuse ambiguous addresses.
#include "apiserver/kinds/strategies/strict_addresses.hpp"

#include <algorithm>
#include <span>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/rules/ip_forms.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

using FieldNames = std::span<const std::string_view>;

bool are_addresses_strict(const api::FeatureGates& gates) {
  return gates.is_on("StrictIPCIDRValidation");
}

// Whether `text` is at the end of the way `names` from `value`. A list on the way stands for each of its items.
bool has_address_at(const Json& value, FieldNames names, std::string_view text) {
  if (value.is_array()) {
    return std::ranges::any_of(value, [&](const Json& item) { return has_address_at(item, names, text); });
  }
  if (names.empty()) return value.is_string() && trim(value.get_ref<const std::string&>()) == text;
  return value.is_object() && has_address_at(member(value, names.front()), names.subspan(1), text);
}

// Null on creation.
const Json* stored_object_of(const api::FieldValue& at) {
  return at.up == nullptr ? at.old : stored_object_of(*at.up);
}

bool is_stored_address(const api::FieldValue& at, std::string_view text) {
  const Json* stored = stored_object_of(at);
  if (stored == nullptr) return false;
  std::vector<std::string_view> names;
  for (const api::FieldValue* step = &at; step != nullptr; step = step->up) {
    if (!step->name.empty()) names.insert(names.begin(), step->name);
  }
  return has_address_at(*stored, names, text);
}

// A network may move between all ipBlocks of a NetworkPolicy.
bool is_stored_block_network(const api::FieldValue& at, std::string_view text) {
  static constexpr std::string_view kPlaces[][5] = {{"spec", "ingress", "from", "ipBlock", "cidr"},
                                                    {"spec", "ingress", "from", "ipBlock", "except"},
                                                    {"spec", "egress", "to", "ipBlock", "cidr"},
                                                    {"spec", "egress", "to", "ipBlock", "except"}};
  const Json* stored = stored_object_of(at);
  return stored != nullptr &&
         std::ranges::any_of(kPlaces, [&](FieldNames names) { return has_address_at(*stored, names, text); });
}

}  // namespace

void check_added_address(const api::FieldValue& at, const std::string& path, AddressCheck check,
                         api::Findings& findings) {
  if (!at.value->is_string()) return;
  const std::string text(trim(at.value->get_ref<const std::string&>()));
  const auto messages = check(text);
  if (messages.empty() || !are_addresses_strict(findings.gates) || is_stored_address(at, text)) return;
  add_errors(findings.errors, path, text, messages);
}

AddressCheck ip_warner(const api::FeatureGates& gates) {
  return are_addresses_strict(gates) ? api::warn_strictly_of_ip : api::warn_of_ip;
}

AddressCheck cidr_warner(const api::FeatureGates& gates) {
  return are_addresses_strict(gates) ? api::warn_strictly_of_cidr : api::warn_of_cidr;
}

// For one address, or a list of them.
void check_added_ips(const api::FieldValue& ips, api::Findings& findings) {
  if (ips.value->is_string()) return check_added_address(ips, ips.path(), api::check_unambiguous_ip, findings);
  for (std::size_t i = 0; i < ips.value->size() && findings.errors.size() < api::field::kEnoughErrors; ++i) {
    const api::FieldValue ip(ips, i);
    check_added_address(ip, ip.path(), api::check_unambiguous_ip, findings);
  }
}

// An ambiguous address of Endpoints can stay only as long as all subsets stay the same.
void check_subset_ip(const api::FieldValue& ip, api::Findings& findings) {
  if (!ip.value->is_string()) return;
  const auto messages = api::check_unambiguous_ip(ip.value->get_ref<const std::string&>());
  if (messages.empty()) return;
  const Json* stored = stored_object_of(ip);
  if (stored != nullptr && member(*stored, "subsets") == member(ip.object(), "subsets")) return;
  add_errors(findings.errors, ip.path(), *ip.value, messages);
}

void check_block_network(const api::FieldValue& network, api::Findings& findings) {
  if (!network.value->is_string()) return;
  const auto& text = network.value->get_ref<const std::string&>();
  const auto messages = api::check_unambiguous_cidr(text);
  if (messages.empty() || !are_addresses_strict(findings.gates) || is_stored_block_network(network, text)) return;
  add_errors(findings.errors, network.path(), text, messages);
}

}  // namespace kubeloop::apiserver
