// Validates the fields clusterIP, clusterIPs, ipFamilies and ipFamilyPolicy of a Service, and that they are consistent.
#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/services/services.hpp"
#include "libs/api/ip_address.hpp"

namespace kubeloop::apiserver {
namespace {

namespace form = service_form;
namespace field = api::field;

using Texts = std::vector<std::string>;

void validate_alignment(const Json& spec, const Texts& ips, FieldErrors& errors) {
  auto single = text_at(spec, "clusterIP");
  if (single.empty() && !ips.empty()) {
    errors.push_back(field::invalid("spec.clusterIPs", ips, "must be empty when `clusterIP` is not specified"));
  } else if (!single.empty() && ips.empty()) {
    errors.push_back(field::required("spec.clusterIPs"));
  } else if (!single.empty() && ips[0] != single) {
    errors.push_back(field::invalid("spec.clusterIPs", ips, "first value must match `clusterIP`"));
  }
}

// Returns false when there was an error. The checks that compare the addresses are then skipped.
bool validate_each(const Texts& ips, FieldErrors& errors) {
  auto before = errors.size();
  for (std::size_t i = 0; i < ips.size(); ++i) {
    if (i == 0 && ips[i] == "None") {
      if (ips.size() > 1) {
        errors.push_back(field::invalid("spec.clusterIPs", ips, "'None' must be the first and only value"));
      }
      continue;
    }
    add_errors(errors, indexed("spec.clusterIPs", i), ips[i], api::check_ip(ips[i]));
  }
  return errors.size() == before;
}

void validate_pairs(const Json& spec, const Texts& ips, const Texts& families, FieldErrors& errors) {
  for (std::size_t i = 0; i < std::min(ips.size(), families.size()); ++i) {
    auto ip = api::parse_ip(ips[i]);
    if (form::is_headless(spec) || !ip || ip->family() == families[i] || !families[i].starts_with("IPv")) continue;
    errors.push_back(field::invalid(
        indexed("spec.clusterIPs", i), ips[i],
        "expected an " + families[i] + " value as indicated by `ipFamilies[" + std::to_string(i) + "]`"));
  }
}

}  // namespace

// Source: ValidateServiceClusterIPsRelatedFields.
void validate_service_cluster_ips(const Json& spec, FieldErrors& errors) {
  if (form::type(spec) == "ExternalName") return;
  auto ips = form::texts(member(spec, "clusterIPs"));
  auto families = form::texts(member(spec, "ipFamilies"));
  auto before = errors.size();
  validate_alignment(spec, ips, errors);
  bool are_ips = validate_each(ips, errors);
  if (ips.size() > 2) errors.push_back(field::invalid("spec.clusterIPs", ips, "may only hold up to 2 values"));
  if (!are_ips) return;
  if (ips.size() > 1) {
    std::set<std::string_view> kinds;
    for (const auto& text : ips) {
      if (auto ip = api::parse_ip(text)) kinds.insert(ip->family());
    }
    if (kinds.size() != 2 || ips.size() > 2) {
      errors.push_back(field::invalid("spec.clusterIPs", ips, "may specify no more than one IP for each IP family"));
    }
  }
  if (errors.size() == before) validate_pairs(spec, ips, families, errors);
}

}  // namespace kubeloop::apiserver
