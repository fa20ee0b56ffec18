// Functions that the schema's rules call (see rule_functions.hpp) for the kinds of resource.k8s.io: the names of
// requests, pools and attributes, and the reservations of a claim. Source: pkg/apis/resource/validation.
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

void check_identifier(const std::string& name, const std::string& path, FieldErrors& errors) {
  constexpr std::int64_t kLongest = 32;
  if (std::ssize(name) > kLongest) errors.push_back(field::too_long(path, kLongest));
  auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  if (!name.empty() && !is_digit(name[0]) && std::ranges::all_of(name, is_allowed)) return;
  errors.push_back(field::invalid(
      path, name,
      "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric "
      "characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is "
      "'[A-Za-z_][A-Za-z0-9_]*')"));
}

// An identifier, which may have the domain of a driver in front.
void check_attribute_name(const std::string& name, const std::string& path, FieldErrors& errors) {
  const auto parts = split(name, '/');
  if (parts.size() < 2) return check_identifier(name, path, errors);
  if (parts.size() > 2) return;
  const std::string domain(parts[0]), identifier(parts[1]);
  if (domain.empty()) {
    errors.push_back(field::invalid(path, "", "the domain must not be empty"));
  } else {
    add_errors(errors, path, domain, api::check_dns1123_subdomain(to_lower(domain)));
  }
  if (identifier.empty()) return errors.push_back(field::invalid(path, "", "the name must not be empty"));
  check_identifier(identifier, path, errors);
}

const Json& device_requests(const FieldValue& at) {
  const Json& spec = member(at.object(), "spec");
  return member(member(spec.contains("spec") ? spec["spec"] : spec, "devices"), "requests");
}

// 1.2.3, which may be followed by a pre-release or build.
bool is_semantic_version(std::string_view version) {
  const auto numbers = split(version.substr(0, version.find_first_of("-+")), '.');
  auto is_number = [](std::string_view text) {
    return !text.empty() && std::ranges::all_of(text, is_digit) && (text == "0" || text[0] != '0');
  };
  auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '+'; };
  return numbers.size() == 3 && std::ranges::all_of(numbers, is_number) && std::ranges::all_of(version, is_allowed) &&
         std::isalnum(static_cast<unsigned char>(version.back())) != 0;
}

}  // namespace

void check_device_request(const FieldValue& request, Findings& findings) {
  const bool is_exact = !member(*request.value, "exactly").is_null();
  if (is_exact == member(*request.value, "firstAvailable").empty()) return;
  const std::string why = "exactly one of `exactly` or `firstAvailable` is required";
  findings.errors.push_back(is_exact ? field::invalid(request.path(), nullptr, why + ", but multiple fields are set")
                                     : field::required(request.path(), why));
}

// "request" or "request/subrequest", which the claim must have.
void check_request_reference(const FieldValue& reference, Findings& findings) {
  const std::string name = reference.value->is_string() ? reference.value->get<std::string>() : "";
  auto parts = split(name, '/');
  if (parts.empty()) parts.emplace_back();
  bool is_known = false;
  if (parts.size() <= 2) {
    for (const auto part : parts) {
      add_errors(findings.errors, reference.path(), std::string(part), api::check_dns1123_label(part));
    }
    const Json& requests = device_requests(reference);
    const auto found = position_of(requests, std::string(parts[0]), findings);
    is_known = found && (parts.size() == 1 ||
                         position_of(member(requests[*found], "firstAvailable"), std::string(parts[1]), findings));
  }
  if (is_known) return;
  findings.errors.push_back(field::invalid(
      reference.path(), name,
      "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"));
}

void check_request_references(const FieldValue& references, Findings& findings) {
  for (std::size_t i = 0; i < references.value->size(); ++i)
    check_request_reference(FieldValue(references, i), findings);
}

void check_matched_attribute(const FieldValue& matched, Findings& findings) {
  const FieldValue attribute = matched.value->is_null() ? FieldValue(*matched.up, "distinctAttribute") : matched;
  if (attribute.value->is_null()) {
    if (!findings.gates.is_on("DRAConsumableCapacity"))
      return findings.errors.push_back(field::required(matched.path()));
    return findings.errors.push_back(field::required(
        matched.up->path(),
        R"(exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set)"));
  }
  const auto& name = attribute.value->get_ref<const std::string&>();
  check_attribute_name(name, attribute.path(), findings.errors);
  if (name.contains('/')) return;
  findings.errors.push_back(field::invalid(attribute.path(), name,
                                           "a fully qualified name must be a domain and a name separated by a slash"));
}

void check_attribute_names(const FieldValue& attributes, Findings& findings) {
  if (attributes.value->empty()) return;
  const bool names_map = findings.gates.is_on("DRAValidationUpdates");
  const std::string map = attributes.path();
  for (const auto& entry : attributes.value->items()) {
    if (findings.errors.size() >= field::kEnoughErrors) return;
    check_attribute_name(entry.key(), names_map ? map : fmt::format("{}[{}]", map, entry.key()), findings.errors);
  }
}

void check_attribute_value(const FieldValue& attribute, Findings& findings) {
  const Json& value = *attribute.value;
  if (value.contains("version") && !is_semantic_version(text_at(value, "version"))) {
    findings.errors.push_back(field::invalid(attribute.path("version"), value["version"],
                                             "must be a string compatible with semver.org spec 2.0.0"));
  }
  constexpr const char* kWhy = "exactly one value must be specified";
  if (value.empty()) findings.errors.push_back(field::invalid(attribute.path(), "", kWhy));
  if (value.size() < 2) return;
  findings.errors.push_back(invalid_struct(attribute.path(), "resource/v1.DeviceAttribute", value, kWhy));
}

void check_opaque_parameters(const FieldValue& parameters, Findings& findings) {
  if (parameters.value->is_object()) return;
  findings.errors.push_back(parameters.value->is_null()
                                ? field::required(parameters.path())
                                : field::invalid(parameters.path(), "<value omitted>", "must be a valid JSON object"));
}

void check_pool_name(const FieldValue& pool, Findings& findings) {
  for (const auto part : split(text_at(*pool.up->value, pool.name), '/')) {
    add_errors(findings.errors, pool.path(), std::string(part), api::check_dns1123_subdomain(part));
  }
}

void check_extended_resource_name(const FieldValue& name, Findings& findings) {
  if (name.value->is_null() || api::is_extended_resource(name.value->get_ref<const std::string&>())) return;
  findings.errors.push_back(field::invalid(name.path(), *name.value, "must be a valid extended resource name"));
}

void check_one_node_term(const FieldValue& selector, Findings& findings) {
  const Json& terms = member(*selector.value, "nodeSelectorTerms");
  if (selector.value->is_null() || terms.size() == 1) return;
  findings.errors.push_back(field::invalid_text(selector.path("nodeSelectorTerms"),
                                                shown_field("core/v1.NodeSelector", "nodeSelectorTerms", terms),
                                                "must have exactly one node selector term"));
}

void check_reservations(const FieldValue& status, Findings& findings) {
  const FieldValue users(status, "reservedFor");
  if (users.value->empty()) return;
  auto refuse = [&](const char* why) { findings.errors.push_back(field::forbidden(users.path(), why)); };
  if (!status.value->contains("allocation")) return refuse("may not be specified when `allocated` is not set");
  if (users.old == nullptr || text_at(member(status.object(), "metadata"), "deletionTimestamp").empty()) return;
  auto is_new = [&](const Json& user) {
    return std::find(users.old->begin(), users.old->end(), user) == users.old->end();
  };
  if (std::any_of(users.value->begin(), users.value->end(), is_new)) {
    refuse("new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
  }
}

// An allocation can be removed, but not changed.
void check_kept_allocation(const FieldValue& allocation, Findings& findings) {
  if (allocation.value->is_null() || allocation.old == nullptr || allocation.old->is_null()) return;
  if (*allocation.value == *allocation.old) return;
  findings.errors.push_back(
      invalid_struct(allocation.path(), "resource/v1.AllocationResult", *allocation.value, "field is immutable"));
}

}  // namespace kubeloop::apiserver
