// Checks the settings of a definition other than its names and schemas: deprecation, subresources, columns, selectable
// fields and conversion.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/custom/definition/approval.hpp"
#include "apiserver/kinds/custom/schema/checks.hpp"
#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/cel/pattern.hpp"

namespace kubeloop::apiserver::definition_checks {
namespace {

namespace field = api::field;

bool check_leading_dot(const std::string& json_path, const std::string& path, FieldErrors& errors) {
  if (json_path.empty()) {
    errors.push_back(field::required(path));
  } else if (!json_path.starts_with('.')) {
    errors.push_back(field::invalid(path, json_path, "must be a simple json path starting with ."));
  }
  return json_path.starts_with('.');
}

void check_scale(const Json& scale, const std::string& path, FieldErrors& errors) {
  for (const std::string part : {"spec", "status"}) {
    const auto& text = text_at(scale, part + "ReplicasPath");
    const auto at = fmt::format("{}.{}ReplicasPath", path, part);
    if (!check_leading_dot(text, at, errors) || text.starts_with("." + part + ".")) continue;
    errors.push_back(field::invalid(at, text, "should be a json path under ." + part));
  }
  const auto& selector = text_at(scale, "labelSelectorPath");
  if (selector.empty() || !check_leading_dot(selector, path + ".labelSelectorPath", errors)) return;
  if (selector.starts_with(".spec.") || selector.starts_with(".status.")) return;
  errors.push_back(
      field::invalid(path + ".labelSelectorPath", selector, "should be a json path under either .spec or .status"));
}

void check_column(const Json& column, const std::string& path, FieldErrors& errors) {
  static const std::set<std::string_view> kTypes{"boolean", "date", "integer", "number", "string"};
  static const std::set<std::string_view> kFormats{"byte",  "date",  "date-time", "double",
                                                   "float", "int32", "int64",     "password"};
  auto one_of = [](const std::set<std::string_view>& all) {
    return fmt::format("must be one of {}", fmt::join(all, ","));
  };
  if (text_at(column, "name").empty()) errors.push_back(field::required(path + ".name"));
  const auto& type = text_at(column, "type");
  if (type.empty()) {
    errors.push_back(field::required(path + ".type", one_of(kTypes)));
  } else if (!kTypes.contains(type)) {
    errors.push_back(field::invalid(path + ".type", type, one_of(kTypes)));
  }
  const auto& format = text_at(column, "format");
  if (!format.empty() && !kFormats.contains(format)) {
    errors.push_back(field::invalid(path + ".format", format, one_of(kFormats)));
  }
  check_leading_dot(text_at(column, "jsonPath"), path + ".JSONPath", errors);
}

void check_service(const api::FieldValue& service, api::Findings& findings) {
  // Kubernetes reports each of these two under the name of the other.
  if (text_at(*service.value, "namespace").empty()) findings.errors.push_back(field::required(service.path("name")));
  if (text_at(*service.value, "name").empty()) findings.errors.push_back(field::required(service.path("namespace")));
  const auto port = number_at(*service.value, "port");
  if (port < 1 || port > 65535) {
    findings.errors.push_back(
        field::invalid(service.path("port"), port, "port is not valid: must be between 1 and 65535, inclusive"));
  }
  check_webhook_path(api::FieldValue(service, "path"), findings);
}

// Installers often fill in the certificates afterwards. So only a working bundle of a served type must not be broken.
void check_bundle(const api::FieldValue& config, const Json* old, FieldErrors& errors) {
  if (old == nullptr || !is_established(*old)) return;
  const Json& old_webhook = member(member(member(*old, "spec"), "conversion"), "webhook");
  if (!fault_of_bundle(member(old_webhook, "clientConfig")).empty()) return;
  const auto fault = fault_of_bundle(*config.value);
  if (!fault.empty())
    errors.push_back(field::invalid(config.path("caBundle"), member(*config.value, "caBundle"), fault));
}

void check_conversion_webhook(const api::FieldValue& config, const api::FieldValue& versions, const Json* old,
                              api::Findings& findings) {
  const api::FieldValue url(config, "url"), service(config, "service");
  if (config.value->is_null()) {
    findings.errors.push_back(field::required(config.path(), "required when strategy is set to Webhook"));
  } else if (url.value->is_null() == service.value->is_null()) {
    check_webhook_address(config, findings);
  } else if (service.value->is_null()) {
    check_webhook_url(url, findings);
  } else {
    check_service(service, findings);
  }
  check_bundle(config, old, findings.errors);
  if (versions.value->empty()) {
    findings.errors.push_back(field::required(versions.path()));
  } else {
    check_review_versions(versions, findings);
  }
}

}  // namespace

void check_deprecation(const Json& version, const std::string& path, FieldErrors& errors) {
  constexpr std::size_t kMaxWarningBytes = 256;
  if (member(version, "deprecationWarning").is_null()) return;
  const auto& text = text_at(version, "deprecationWarning");
  auto refuse = [&](std::string_view why) {
    errors.push_back(field::invalid(path + ".deprecationWarning", text, why));
  };
  if (member(version, "deprecated") != true) return refuse("can only be set for deprecated versions");
  if (text.size() > kMaxWarningBytes) refuse("must be <= 256 characters long");
  if (text.empty()) refuse("must not be an empty string");
  static const cel::Pattern kUnprintable = cel::Pattern::compile(R"([^\pL\pM\pN\pP\pS ])").value();
  const auto odd = kUnprintable.find(text);
  if (!odd) return;
  refuse(fmt::format("must only contain printable UTF-8 characters; non-printable character found at index {}",
                     odd->data() - text.data()));
}

void check_subresources_and_columns(const Settings& settings, const std::string& path, FieldErrors& errors) {
  const Json& scale = member(*settings.subresources, "scale");
  if (!scale.is_null()) check_scale(scale, path + ".subresources.scale", errors);
  for (std::size_t i = 0; i < settings.columns->size() && errors.size() < field::kEnoughErrors; ++i) {
    check_column((*settings.columns)[i], indexed(path + ".additionalPrinterColumns", i), errors);
  }
}

void check_selectable_fields(const Json& fields, const Json& schema, const std::string& path, FieldErrors& errors) {
  constexpr std::int64_t kMaxSelectableFields = 8;
  if (const auto why = find_unsupported(schema); !why.empty()) {
    return errors.push_back(field::invalid(path + ".schema.openAPIV3Schema", "", why));
  }
  std::set<std::vector<std::string>> seen;
  for (std::size_t i = 0; i < fields.size() && errors.size() < field::kEnoughErrors; ++i) {
    const auto& text = text_at(fields[i], "jsonPath");
    const auto at = indexed(path + ".selectableFields", i) + ".jsonPath";
    const auto found = find_field(text, schema, Brackets::kRefused);
    if (text.empty() || !found) {
      errors.push_back(text.empty() ? field::required(at)
                                    : field::invalid(at, text, "is an invalid path: " + found.error().message()));
      continue;
    }
    if (found->steps.front() == "metadata") {
      errors.push_back(field::invalid(at, text, "must not point to fields in metadata"));
    }
    const auto& type = text_at(*found->schema, "type");
    if (type != "string" && type != "boolean" && type != "integer") {
      errors.push_back(field::invalid(at, text,
                                      "must point to a field of type string, boolean or integer. Enum string fields "
                                      "and strings with formats are allowed."));
    }
    if (!seen.insert(found->steps).second) errors.push_back(field::duplicate(at, text));
  }
  if (std::ssize(seen) > kMaxSelectableFields) {
    errors.push_back(field::too_many(path + ".selectableFields", std::ssize(seen), kMaxSelectableFields));
  }
}

void check_conversion(const Json& conversion, const Json* old, FieldErrors& errors) {
  const auto& strategy = text_at(conversion, "strategy");
  if (strategy.empty()) {
    errors.push_back(field::required("spec.conversion.strategy"));
  } else {
    check_one_of(strategy, {"None", "Webhook"}, "spec.conversion.strategy", errors);
  }
  // These are the paths of the internal form.
  api::FieldValue config(member(member(conversion, "webhook"), "clientConfig"));
  config.name = "spec.conversion.webhookClientConfig";
  api::FieldValue versions(member(member(conversion, "webhook"), "conversionReviewVersions"));
  versions.name = "spec.conversion.conversionReviewVersions";
  if (strategy == "Webhook") {
    api::Findings findings;
    check_conversion_webhook(config, versions, old, findings);
    errors.insert(errors.end(), findings.errors.begin(), findings.errors.end());
    return;
  }
  for (const api::FieldValue* part : {&config, &versions}) {
    if (part->value->is_null()) continue;
    errors.push_back(field::forbidden(part->path(), "should not be set when strategy is not set to Webhook"));
  }
}

}  // namespace kubeloop::apiserver::definition_checks
