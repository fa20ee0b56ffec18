// Functions that the schema's rules call (see rule_functions.hpp) for the volume types of single vendors and protocols,
// in pods and in PersistentVolumes. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

bool is_of_persistent_volume(const FieldValue& source) {
  return source.up->index == FieldValue::kNoItem;
}

bool is_alphanumeric(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char c) { return std::isalnum(c) != 0; });
}

// iqn.2001-04.com.example:disk, or eui. and 16 characters, or naa. and 32.
bool is_iscsi_name(std::string_view name) {
  if (name.starts_with("eui")) return name.size() == 4 + 16 && is_alphanumeric(name.substr(4));
  if (name.starts_with("naa")) return name.size() == 4 + 32 && is_alphanumeric(name.substr(4));
  constexpr std::string_view kStart = "iqn.0000-00.";
  auto fits = [](char wanted, char c) { return wanted == '0' ? is_digit(c) : c == wanted; };
  if (!std::ranges::equal(kStart, name.substr(0, kStart.size()), fits)) return false;
  name.remove_prefix(kStart.size());
  const auto colon = name.find(':');
  if (colon == 0 || colon == name.npos || colon + 1 == name.size()) return false;
  auto is_in_domain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '.'; };
  return std::ranges::all_of(name.substr(0, colon), is_in_domain) &&
         name.find_first_of(",;*&$| \t\n", colon) == name.npos;
}

}  // namespace

void check_iscsi_target(const FieldValue& name, Findings& findings) {
  if (!name.value->is_string() || is_iscsi_name(name.value->get_ref<const std::string&>())) return;
  const auto messages = api::check_iscsi_name(name.value->get_ref<const std::string&>());
  const bool is_explained = !messages.empty() && !is_of_persistent_volume(*name.up);
  findings.errors.push_back(
      field::invalid(name.path(), *name.value, is_explained ? messages[0] : "must be valid format"));
}

void check_iscsi_portal(const FieldValue& at, Findings& findings) {
  constexpr std::size_t kLongest = 64;
  const FieldValue& iscsi = *at.up;
  const bool is_persistent = is_of_persistent_volume(iscsi);
  const auto& name = text_at(is_persistent ? member(at.object(), "metadata") : *iscsi.up->value, "name");
  const auto& portal = text_at(*iscsi.value, "targetPortal");
  if (!iscsi.value->contains("initiatorName") || name.size() + 1 + portal.size() <= kLongest) return;
  findings.errors.push_back(field::invalid(
      is_persistent ? iscsi.path("targetportal") : iscsi.up->path("name"), is_persistent ? portal : name,
      "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is "
      "specified."));
}

void check_chap_secret(const FieldValue& secret, Findings& findings) {
  const Json& iscsi = *secret.up->value;
  if (!secret.value->is_null() || (!iscsi.contains("chapAuthDiscovery") && !iscsi.contains("chapAuthSession"))) return;
  findings.errors.push_back(field::required(secret.path()));
}

void check_secret_parts(const FieldValue& secret, Findings& findings) {
  if (secret.value->is_null()) return;
  for (const char* part : {"name", "namespace"}) {
    if (text_at(*secret.value, part).empty()) findings.errors.push_back(field::required(secret.path(part)));
  }
}

void check_volume_secret(const FieldValue& secret, Findings& findings) {
  if (secret.value->is_null()) return;
  const auto &name = text_at(*secret.value, "name"), &home = text_at(*secret.value, "namespace");
  auto& errors = findings.errors;
  if (name.empty()) errors.push_back(field::required(secret.path("name")));
  if (!name.empty()) add_errors(errors, secret.path("name"), name, api::check_dns1123_subdomain(name));
  if (home.empty()) errors.push_back(field::required(secret.path("namespace")));
  if (!home.empty()) add_errors(errors, secret.path("namespace"), home, api::check_dns1123_label(home));
}

void check_flex_options(const FieldValue& options, Findings& findings) {
  for (const auto& option : options.value->items()) {
    const std::string& key = option.key();
    const auto domain = "." + to_lower(key.substr(0, key.find('/')));
    if (!domain.ends_with(".kubernetes.io") && !domain.ends_with(".k8s.io")) continue;
    findings.errors.push_back(field::invalid(fmt::format("{}[{}]", options.path(), key), key,
                                             "kubernetes.io and k8s.io namespaces are reserved"));
  }
}

void check_flocker_dataset(const FieldValue& flocker, Findings& findings) {
  const auto& name = text_at(*flocker.value, "datasetName");
  if (!name.empty() && flocker.value->contains("datasetUUID")) {
    findings.errors.push_back(
        field::invalid(flocker.path(), "resource", "datasetName and datasetUUID can not be specified simultaneously"));
  }
  if (name.contains('/')) {
    findings.errors.push_back(field::invalid(flocker.path("datasetName"), name, "must not contain '/'"));
  }
}

void check_quobyte_registry(const FieldValue& registry, Findings& findings) {
  constexpr std::size_t kLongestTenant = 64;
  if (text_at(*registry.up->value, "tenant").size() > kLongestTenant) {
    return findings.errors.push_back(
        field::required(registry.up->path("tenant"), "must be a UUID and may not exceed a length of 64 characters"));
  }
  for (const auto address : split(text_at(*registry.up->value, "registry"), ',')) {
    if (std::ranges::count(address, ':') == 1 || (address.starts_with('[') && address.contains("]:"))) continue;
    if (findings.errors.size() >= field::kEnoughErrors) return;
    findings.errors.push_back(field::invalid(registry.path(), *registry.value,
                                             "must be a host:port pair or multiple pairs separated by commas"));
  }
}

void check_azure_disk_uri(const FieldValue& disk, Findings& findings) {
  const auto& uri = text_at(*disk.value, "diskURI");
  const bool is_managed = text_at(*disk.value, "kind") == "Managed";
  if (uri.starts_with(is_managed ? "/subscriptions/" : "https://")) return;
  const char* form =
      is_managed ? "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
                 : "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd";
  findings.errors.push_back(field::not_supported(disk.path("diskURI"), uri, {form}));
}

}  // namespace kubeloop::apiserver
