// Functions that the schema's rules call (see rule_functions.hpp) for the host name of a pod and the domains in which
// it looks for names. Source: k8s.io/kubernetes/pkg/apis/core/validation.
#include <algorithm>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;

// Like a subdomain, but its labels may have underscores, also one at the beginning.
api::Messages check_search_domain(std::string_view domain) {
  constexpr std::size_t kLongest = 253;
  auto is_word = [](char c) { return (c >= 'a' && c <= 'z') || is_digit(c); };
  auto is_label = [&](std::string_view label) {
    if (label.starts_with('_')) label.remove_prefix(1);
    return !label.empty() && is_word(label.front()) && is_word(label.back()) &&
           std::ranges::all_of(label, [&](char c) { return is_word(c) || c == '-' || c == '_'; });
  };
  api::Messages messages;
  if (domain.size() > kLongest) messages.emplace_back("must be no more than 253 characters");
  if (!domain.empty() && std::ranges::all_of(split(domain, '.'), is_label)) return messages;
  messages.emplace_back(
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must "
      "start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is "
      R"('_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\._?[a-z0-9]([-_a-z0-9]*[a-z0-9])?)*'))");
  return messages;
}

}  // namespace

void check_search_domains(const FieldValue& domains, Findings& findings) {
  constexpr std::size_t kMostCharacters = 2048;
  std::size_t characters = 0;  // each domain with a blank after it
  for (const Json& domain : *domains.value) characters += domain.get_ref<const std::string&>().size() + 1;
  if (characters > kMostCharacters + 1) {
    findings.errors.push_back(
        field::invalid(domains.path(), *domains.value,
                       "must not have more than 2048 characters (including spaces) in the search list"));
  }
  for (std::size_t i = 0; i < domains.value->size() && findings.errors.size() < field::kEnoughErrors; ++i) {
    std::string domain = (*domains.value)[i];
    if (domain == ".") continue;
    if (domain.ends_with('.')) domain.pop_back();
    add_errors(findings.errors, indexed(domains.path(), i), domain, check_search_domain(domain));
  }
}

void check_host_name_override(const FieldValue& name, Findings& findings) {
  if (name.value->is_null()) return;
  for (const std::string other : {"setHostnameAsFQDN", "hostNetwork"}) {
    if (member(*name.up->value, other) != true) continue;
    findings.errors.push_back(field::forbidden(name.path(), "may not be specified when " + other + " is true"));
  }
}

}  // namespace kubeloop::apiserver
