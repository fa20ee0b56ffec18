// Tests what an import keeps of CustomResourceDefinitions and their objects.
#include <doctest/doctest.h>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Every word that must not get through a redaction contains "acme".
constexpr const char* kDumpWithDefinitions = R"(apiVersion: v1
kind: Node
metadata:
  name: big
---
apiVersion: storage.acme.io/v1
kind: Node
metadata:
  name: big
  namespace: acmeshop
  finalizers:
  - acme.io/hold
  annotations:
    note: acmenote
spec:
  acmekey: acmepassword
  type: acmetype
  size: 3
  template: 5
---
apiVersion: storage.acme.io/acme1
kind: AcmeList
metadata:
  name: acmeall
---
apiVersion: acme.io/v1
kind: Undefined
metadata:
  name: lost
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: acmeshop
  ownerReferences:
  - {apiVersion: storage.acme.io/acme1, kind: AcmeList, name: acmeall, uid: "1", controller: true}
spec:
  containers:
  - {name: main, image: nginx}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodes.storage.acme.io
spec:
  group: storage.acme.io
  scope: Namespaced
  names: {kind: Node, plural: nodes, shortNames: [acmenode]}
  conversion: {strategy: Webhook, webhook: {clientConfig: {url: "https://acme.invalid"}}}
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object}}
  - name: v1
    served: true
    storage: false
    subresources: {scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.acmesize}}
    schema: {openAPIV3Schema: {type: object, description: acmetext, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: acmelists.storage.acme.io
spec:
  group: storage.acme.io
  scope: Cluster
  names: {kind: AcmeList, plural: acmelists}
  versions:
  - {name: acme1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
)";

Dump settled_dump_with_definitions() {
  Dump dump;
  const auto read = parse_dump(kDumpWithDefinitions, "dump.yaml", dump);
  REQUIRE_MESSAGE(read.has_value(), read.error().message());
  REQUIRE(settle_dump(dump).has_value());
  return dump;
}

// The stored objects by their keys.
std::map<std::string, json> stored_objects_of(Dump dump) {
  const auto state = make_start_state(std::move(dump), {});
  REQUIRE_MESSAGE(state.has_value(), state.error().message());
  std::map<std::string, json> objects;
  for (const auto& change : state->objects) objects[change.key] = change.object->copy_document();
  return objects;
}

TEST_CASE("an import keeps definitions, their objects, and references to them") {
  Dump dump = settled_dump_with_definitions();
  CHECK(dump.left_out == std::map<std::string, std::size_t>{{"Undefined", 1}});
  const std::string text = json(dump.objects).dump();
  for (const char* dropped : {"acme.invalid", "acmenote", "acme.io/hold", "v1beta1"})
    CHECK_FALSE(text.contains(dropped));
  auto objects = stored_objects_of(std::move(dump));
  CHECK(objects.contains("/registry/minions/big"));
  CHECK(objects["/registry/storage.acme.io/nodes/acmeshop/big"]["spec"]["acmekey"] == "acmepassword");
  const json& uid = objects["/registry/storage.acme.io/acmelists/acmeall"]["metadata"]["uid"];
  REQUIRE(uid.is_string());
  CHECK(objects["/registry/pods/acmeshop/web"]["metadata"]["ownerReferences"][0]["uid"] == uid);
}

TEST_CASE("a redaction leaves nothing of a custom object but its place among the others") {
  Dump dump = settled_dump_with_definitions();
  redact(dump);
  const json redacted = {{"kind", "List"}, {"items", dump.objects}};
  CHECK_MESSAGE(!redacted.dump().contains("cme"), redacted.dump());
  CHECK(redacted.dump().contains(R"("spec":{"replicas":3})"));

  Dump again;
  REQUIRE(parse_dump(redacted.dump(), "state.json", again).has_value());
  REQUIRE(settle_dump(again).has_value());
  CHECK(again.left_out.empty());
  std::vector<std::string> owned;
  for (const auto& [key, object] : stored_objects_of(std::move(again))) {
    if (object["metadata"].contains("ownerReferences")) owned.push_back(object["kind"]);
  }
  CHECK(owned == std::vector<std::string>{"Pod", "PodTemplate"});  // the second is that of its stand-in
}

}  // namespace
}  // namespace kubeloop::simulator
