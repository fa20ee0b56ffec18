// Decides what is imported of CustomResourceDefinitions and their objects. Declared in import.hpp.
#include <algorithm>

#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using apiserver::member;
using apiserver::text_at;
using nlohmann::json;

// The number at a path such as ".spec.replicas"; null if there is none.
json replicas_at(const json& object, const std::string& path) {
  const json& value = api::json_at(object, trim(path, "."));
  return value.is_number_integer() ? value : json();
}

}  // namespace

bool is_custom_object(const json& object) {
  return api::is_custom_group(api::group_of(text_at(object, "apiVersion")));
}

CustomKindPtr kind_in_dump(const json& object, const Definitions& definitions) {
  return definitions.find(text_at(object, "apiVersion"), text_at(object, "kind"), 0);
}

bool is_karpenter_pool(const json& object) {
  return text_at(object, "kind") == "NodePool" && text_at(object, "apiVersion") == "karpenter.sh/v1";
}

void add_karpenter_definition(Dump& dump) {
  const auto defines_pools = [](const json& one) {
    return is_definition(one) && text_at(one["metadata"], "name") == "nodepools.karpenter.sh";
  };
  if (std::ranges::none_of(dump.objects, is_karpenter_pool) || std::ranges::any_of(dump.objects, defines_pools)) return;
  dump.objects.push_back(json::parse(R"({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
    "metadata": {"name": "nodepools.karpenter.sh"},
    "spec": {"group": "karpenter.sh", "scope": "Cluster", "names": {"kind": "NodePool", "plural": "nodepools"},
      "versions": [{"name": "v1", "served": true, "storage": true,
        "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}})"));
}

void settle_definition(json& definition) {
  json& spec = definition["spec"];
  const bool has_webhook = text_at(member(spec, "conversion"), "strategy") == "Webhook";
  spec.erase("conversion");
  const auto served = kinds_of_definition(definition);
  if (!has_webhook || served.empty()) return;
  json version = served.front()->version;
  version["storage"] = true;
  spec["versions"] = json::array({std::move(version)});
}

std::string storage_version_of(const json& definition) {
  for (const json& version : member(member(definition, "spec"), "versions")) {
    if (member(version, "storage") == true) return text_at(version, "name");
  }
  return "";
}

void strip_custom_objects(Dump& dump) {
  Definitions definitions;
  for (const json& object : dump.objects) definitions.add(object);
  for (json& object : dump.objects) {
    if (is_definition(object)) {
      json& spec = object["spec"];
      spec["names"] = {{"kind", text_at(spec["names"], "kind")}, {"plural", text_at(spec["names"], "plural")}};
      for (json& version : spec["versions"]) {
        json plain = {{"name", version["name"]}, {"served", version["served"]}, {"storage", version["storage"]}};
        plain["schema"]["openAPIV3Schema"] = {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};
        const json& subresources = member(version, "subresources");
        if (subresources.contains("status")) plain["subresources"]["status"] = json::object();
        if (subresources.contains("scale")) {
          plain["subresources"]["scale"] = {{"specReplicasPath", ".spec.replicas"},
                                            {"statusReplicasPath", ".status.replicas"}};
        }
        version = std::move(plain);
      }
    } else if (const auto kind = kind_in_dump(object, definitions)) {
      json plain = {{"apiVersion", object["apiVersion"]}, {"kind", object["kind"]}, {"metadata", object["metadata"]}};
      const json& scale = member(member(kind->version, "subresources"), "scale");
      const json wanted = replicas_at(object, text_at(scale, "specReplicasPath"));
      const json present = replicas_at(object, text_at(scale, "statusReplicasPath"));
      if (!wanted.is_null()) plain["spec"]["replicas"] = wanted;
      if (!present.is_null()) plain["status"]["replicas"] = present;
      object = std::move(plain);
    }
  }
}

}  // namespace kubeloop::simulator
