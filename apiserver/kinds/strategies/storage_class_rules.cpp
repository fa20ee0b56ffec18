// Functions that the schema's rules call (see rule_functions.hpp) for the kinds of storage.k8s.io and for
// RuntimeClasses. Source: pkg/apis/storage/validation and pkg/apis/node/validation of Kubernetes.
#include <map>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

Json without_allocatable(Json driver) {
  driver.erase("allocatable");
  return driver;
}

}  // namespace

// No two terms may be equal. An empty term equals no term at all, which Kubernetes reports as a duplicate, too.
void check_allowed_topologies(const FieldValue& topologies, Findings& findings) {
  std::set<std::string> seen{"{}"};
  for (std::size_t i = 0; i < topologies.value->size() && findings.errors.size() < field::kEnoughErrors; ++i) {
    std::map<std::string, std::set<std::string>> labels;
    for (const auto& one : member((*topologies.value)[i], "matchLabelExpressions")) {
      auto& values = labels[text_at(one, "key")];
      for (const auto& value : member(one, "values")) values.insert(value.get<std::string>());
    }
    if (seen.insert(labels.empty() ? "{}" : Json(labels).dump()).second) continue;
    findings.errors.push_back(field::duplicate(indexed(topologies.path(), i) + ".matchLabelExpressions", ""));
  }
}

void check_attachment_source(const FieldValue& source, Findings& findings) {
  constexpr const char* kOne = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
  const Json& name = member(*source.value, "persistentVolumeName");
  const bool is_inline = !member(*source.value, "inlineVolumeSpec").is_null();
  if (name.is_null() != is_inline) {
    findings.errors.push_back(is_inline ? field::forbidden(source.path(), kOne) : field::required(source.path(), kOne));
  } else if (!is_inline) {
    const auto path = source.path("persistentVolumeName");
    const auto& text = name.get_ref<const std::string&>();
    if (text.empty()) findings.errors.push_back(field::required(path, "must specify non empty persistentVolumeName"));
    add_errors(findings.errors, path, text, api::check_dns1123_subdomain(text));
  }
}

// Drivers can be added and removed, but their entries cannot change, except for the number of volumes.
void check_node_drivers(const FieldValue& drivers, Findings& findings) {
  if (drivers.old == nullptr || *drivers.old == *drivers.value) return;
  std::map<std::string, Json> before;
  for (const auto& driver : *drivers.old) before.emplace(text_at(driver, "name"), without_allocatable(driver));
  for (const auto& driver : *drivers.value) {
    auto found = before.find(text_at(driver, "name"));
    auto now = without_allocatable(driver);
    if (found == before.end() || found->second == now) continue;
    findings.errors.push_back(invalid_struct(drivers.path(), "storage/v1.CSINodeDriver", now, "field is immutable"));
  }
}

void check_not_negative_amount(const FieldValue& amount, Findings& findings) {
  if (!amount_of(*amount.value).is_negative()) return;
  findings.errors.push_back(field::invalid(amount.path(), *amount.value, "must be greater than or equal to 0"));
}

void check_class_parameters(const FieldValue& parameters, Findings& findings) {
  constexpr std::int64_t kMostParameters = 512;
  if (std::ssize(*parameters.value) > kMostParameters) {
    findings.errors.push_back(field::too_long(parameters.path(), kMostParameters));
  } else if (parameters.value->contains("")) {
    findings.errors.push_back(field::invalid(parameters.path(), "", "field can not be empty."));
  }
}

void check_node_id(const FieldValue& id, Findings& findings) {
  constexpr std::size_t kLongest = 256;
  if (text_at(*id.up->value, id.name).size() <= kLongest) return;
  findings.errors.push_back(field::invalid(id.path(), *id.value, "must be 256 characters or less"));
}

void check_token_secrets(const FieldValue& in_secrets, Findings& findings) {
  const FieldValue requests(*in_secrets.up, "tokenRequests");
  if (!in_secrets.value->is_null() || requests.value->empty()) return;
  if (requests.old != nullptr && *requests.old == *requests.value) return;
  findings.warnings.emplace_back(
      "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible "
      "logging of tokens in volume attributes");
}

// Tolerations that differ only in their seconds count as the same.
void check_repeated_tolerations(const FieldValue& tolerations, Findings& findings) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < tolerations.value->size(); ++i) {
    const FieldValue at(tolerations, i);
    Json compared = *at.value;
    compared.erase("tolerationSeconds");
    if (seen.insert(compared.dump()).second) continue;
    findings.errors.push_back(duplicate_struct(at.path(), "core/v1.Toleration", *at.value));
  }
}

}  // namespace kubeloop::apiserver
