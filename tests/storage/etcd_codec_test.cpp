// Tests the keys and values in etcd. tests/apiserver/conversations_test.cpp sends many more objects there and back.
#include <doctest/doctest.h>

#include "apiserver/storage/etcd/codec.hpp"
#include "apiserver/storage/etcd/stored_definitions.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

std::string protobuf_of(std::string_view json) {
  return api::encode_protobuf(api::Schema::builtin(), json).value();
}

// The object, or the error.
std::string decoded_text(std::string_view key, std::string_view value) {
  const auto content = Codec("/registry", {}).decode(key, value, 7);
  return content ? content->object->text() : content.error().message();
}

}  // namespace

TEST_CASE("keys are those of kube-apiserver, and all others are passed over") {
  const Codec codec("other/", {});
  const std::pair<const char*, const char*> known[] = {
      {"/registry/pods/shop/web", "/other/pods/shop/web"},
      {"/registry/minions/node-1", "/other/minions/node-1"},
      {"/registry/services/specs/shop/web", "/other/services/specs/shop/web"},
      {"/registry/apiservices/v1.apps", "/other/apiregistration.k8s.io/apiservices/v1.apps"},
      {"/registry/example.com/pods/a", "/other/example.com/pods/a"},
      {"/registry/ranges/servicenodeports", "/other/ranges/servicenodeports"},
      {"/registry/masterleases/10.0.0.1", "/other/masterleases/10.0.0.1"},
  };
  for (const auto& [in_hub, in_etcd] : known) {
    CHECK(codec.etcd_key(in_hub) == in_etcd);
    CHECK(codec.hub_key(in_etcd) == in_hub);
  }
  for (const char* foreign : {"compact_rev_key", "/registry/pods/shop/web", "/other/", "/other/pods", "/other/pods/web",
                              "/other/pods/shop/", "/other/pods//web", "/other/pods/a/b/c", "/other/minions/a/b",
                              "/other/ranges/serviceips", "/other/leasecandidates/a/b", "/other/apiservices/v1.apps",
                              "/other/example.com/a", "/other/networking.k8s.io/ingresses/shop/web"}) {
    CHECK_MESSAGE(!codec.hub_key(foreign), foreign);
  }
}

TEST_CASE("values in JSON and of older versions are read, and get their defaults") {
  const std::string map = R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"n",)";
  CHECK(decoded_text("/registry/configmaps/n/a", map + R"("resourceVersion":"3"}})" + "\n") ==
        map + R"("resourceVersion":"7"}})");
  const auto autoscaler =
      protobuf_of(R"({"apiVersion":"autoscaling/v1","kind":"HorizontalPodAutoscaler",)"
                  R"("metadata":{"name":"a","namespace":"n"},"spec":{"targetCPUUtilizationPercentage":50}})");
  CHECK(decoded_text("/registry/horizontalpodautoscalers/n/a", autoscaler).contains(R"("averageUtilization":50)"));
  const auto job = protobuf_of(R"({"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"a","namespace":"n"},)"
                               R"("spec":{"template":{"metadata":{"labels":{"app":"web"}}}}})");
  CHECK(decoded_text("/registry/jobs/n/a", job).contains(R"("metadata":{"labels":{"app":"web"},"name":"a")"));
  const api::Object attributes(nlohmann::json::parse(
      R"({"apiVersion":"storage.k8s.io/v1","kind":"VolumeAttributesClass","metadata":{"name":"a"},"driverName":"d"})"));
  const auto value = Codec("/registry", {}).encode("/registry/volumeattributesclasses/a", *attributes.stored()).value();
  CHECK(value.contains("storage.k8s.io/v1beta1"));
  CHECK(
      decoded_text("/registry/volumeattributesclasses/a", value).starts_with(R"({"apiVersion":"storage.k8s.io/v1",)"));
}

// `served` is what kube-apiserver v1.34.3 made of each value. It wrote those in protobuf, with --emulated-version=1.33.
TEST_CASE("values of older versions are served as kube-apiserver serves them") {
  const std::string text = tests::read_text(source_folder() + "/tests/golden/older-versions.jsonl");
  const auto lines = split(trim(text), '\n');
  REQUIRE(lines.size() > 10);
  for (const auto line : lines) {
    auto row = nlohmann::json::parse(line);
    const std::string value =
        row.contains("json") ? row["json"].dump() : crypto::base64_decode(row.value("protobuf", "")).value_or("");
    const std::string decoded = decoded_text(row.value("key", ""), value);
    row["served"]["metadata"]["resourceVersion"] = "7";
    CHECK_MESSAGE(nlohmann::json::parse(decoded, nullptr, false) == row["served"], decoded);
    CHECK_FALSE(Codec("/registry", {}).decode(row.value("key", ""), value.substr(0, value.size() / 2), 7).has_value());
  }
}

TEST_CASE("a value that cannot be decoded says why") {
  const auto pod = protobuf_of(R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"n"}})");
  CHECK(decoded_text("/registry/pods/n/b", pod) == R"(the object in it is named "n/a")");
  CHECK(decoded_text("/registry/secrets/n/a", pod) == R"(it holds the kind "Pod" of "v1", not Secret of v1)");
  CHECK(decoded_text("/registry/pods/n/a", pod.substr(0, 30)) == "its protobuf envelope is malformed");
  CHECK(decoded_text("/registry/pods/n/a", "") == "it is not an object in protobuf or JSON");
  CHECK(decoded_text("/registry/example.com/ws/a", std::string(100'000, '[')) ==
        "it is not an object in protobuf or JSON");
  CHECK(decoded_text("/registry/pods/n/a", "k8s:enc:kms:v2:vault:x")
            .starts_with(R"(it is encrypted with the kms key "vault")"));
  CHECK(decoded_text("/registry/pods/n/a", "k8s:enc:").starts_with("it is encrypted"));
}

TEST_CASE("whatever byte of a value changes, it is refused or is JSON") {
  const auto pod = protobuf_of(
      R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"n","labels":{"app":"web"},)"
      R"("creationTimestamp":"2026-01-01T00:00:00Z","managedFields":[{"manager":"m","fieldsV1":{"f:spec":{}}}]},)"
      R"("spec":{"volumes":[{"name":"v","emptyDir":{}}],"containers":[{"name":"c","resources":{"limits":{"cpu":"1"}},)"
      R"("livenessProbe":{"tcpSocket":{"port":"http"}}}]}})");
  const Codec codec("/registry", {});
  Rng rng(1);
  int refused = 0, wrong = 0;
  for (int i = 0; i < 3000; ++i) {
    std::string value = pod;
    value[rng.below(value.size())] = static_cast<char>(rng.below(256));
    const auto content = codec.decode("/registry/pods/n/a", value, 7);
    if (!content) ++refused;
    if (content && !content->object->document().is_object()) ++wrong;
  }
  CHECK(refused > 500);
  CHECK(wrong == 0);
}

TEST_CASE("v1beta1 has in the spec what all versions of a definition have in common") {
  const auto v1 =
      nlohmann::json::parse(R"({"apiVersion":"apiextensions.k8s.io/v1","spec":{"preserveUnknownFields":false,
    "conversion":{"strategy":"Webhook","webhook":{"clientConfig":{"url":"u"},"conversionReviewVersions":["v1"]}},
    "versions":[{"name":"a","schema":{"s":1},"additionalPrinterColumns":[{"jsonPath":".a"}]},
                {"name":"b","schema":{"s":1}}]}})");
  const auto v1beta1 =
      nlohmann::json::parse(R"({"apiVersion":"apiextensions.k8s.io/v1beta1","spec":{"preserveUnknownFields":false,
    "conversion":{"strategy":"Webhook","webhookClientConfig":{"url":"u"},"conversionReviewVersions":["v1"]},
    "version":"a","validation":{"s":1},
    "versions":[{"name":"a","additionalPrinterColumns":[{"JSONPath":".a"}]},{"name":"b"}]}})");
  auto definition = v1;
  definition_to_v1beta1(definition);
  CHECK(definition == v1beta1);
  definition_from_v1beta1(definition);
  CHECK(definition == v1);
}

}  // namespace kubeloop::apiserver::etcd_driver
