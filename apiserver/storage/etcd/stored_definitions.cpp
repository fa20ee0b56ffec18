// Converts CustomResourceDefinitions between v1 and v1beta1.
#include "apiserver/storage/etcd/stored_definitions.hpp"

#include <algorithm>
#include <array>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

// What v1beta1 has in the spec when it is the same in all versions.
struct CommonPart {
  const char* in_version;
  const char* in_spec;
};
constexpr std::array<CommonPart, 4> kCommonParts{{
    {"schema", "validation"},
    {"subresources", "subresources"},
    {"additionalPrinterColumns", "additionalPrinterColumns"},
    {"selectableFields", "selectableFields"},
}};

void move_member(Json& from, const char* name, Json& to, const char* new_name) {
  if (member(from, name).is_null()) return;
  Json value = std::move(from[name]);
  from.erase(name);
  to[new_name] = std::move(value);
}

void rename_column_paths(Json& version, const char* from, const char* to) {
  if (!member(version, "additionalPrinterColumns").is_array()) return;
  for (Json& column : version["additionalPrinterColumns"]) move_member(column, from, column, to);
}

}  // namespace

void definition_to_v1beta1(Json& definition) {
  definition["apiVersion"] = "apiextensions.k8s.io/v1beta1";
  Json& spec = definition["spec"];
  spec["preserveUnknownFields"] = member(spec, "preserveUnknownFields") == true;
  if (!member(member(spec, "conversion"), "webhook").is_null()) {
    Json& conversion = spec["conversion"];
    move_member(conversion["webhook"], "clientConfig", conversion, "webhookClientConfig");
    move_member(conversion["webhook"], "conversionReviewVersions", conversion, "conversionReviewVersions");
    conversion.erase("webhook");
  }
  if (member(spec, "versions").empty()) return;
  Json& versions = spec["versions"];
  spec["version"] = text_at(versions.front(), "name");
  for (Json& version : versions) rename_column_paths(version, "jsonPath", "JSONPath");
  for (const auto& part : kCommonParts) {
    const Json& first = member(versions.front(), part.in_version);
    const auto is_same = [&](const Json& version) { return member(version, part.in_version) == first; };
    if (!std::all_of(versions.begin() + 1, versions.end(), is_same)) continue;
    move_member(versions.front(), part.in_version, spec, part.in_spec);
    for (Json& version : versions) version.erase(part.in_version);
  }
}

void definition_from_v1beta1(Json& definition) {
  definition["apiVersion"] = "apiextensions.k8s.io/v1";
  if (!member(definition, "spec").is_object()) return;
  Json& spec = definition["spec"];
  if (member(spec, "preserveUnknownFields").is_null()) spec["preserveUnknownFields"] = true;
  if (member(member(spec, "conversion"), "strategy") == "Webhook") {
    Json& conversion = spec["conversion"];
    Json webhook{{"conversionReviewVersions", Json::array({"v1beta1"})}};
    move_member(conversion, "webhookClientConfig", webhook, "clientConfig");
    move_member(conversion, "conversionReviewVersions", webhook, "conversionReviewVersions");
    conversion["webhook"] = std::move(webhook);
  }
  if (member(spec, "versions").empty()) {
    const Json only{{"name", text_at(spec, "version")}, {"served", true}, {"storage", true}};
    spec["versions"] = Json::array({only});
  }
  if (!spec["versions"].is_array()) return;
  for (Json& version : spec["versions"]) {
    if (!version.is_object()) continue;
    for (const auto& part : kCommonParts) {
      if (const Json& common = member(spec, part.in_spec); !common.is_null()) version[part.in_version] = common;
    }
    rename_column_paths(version, "JSONPath", "jsonPath");
  }
  for (const auto& part : kCommonParts) spec.erase(part.in_spec);
  spec.erase("version");
}

}  // namespace kubeloop::apiserver::etcd_driver
