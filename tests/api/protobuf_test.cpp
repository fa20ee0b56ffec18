// Tests the decoder of Protobuf request bodies: with bodies captured from kubectl 1.33, and with malformed bytes, which
// it must refuse.
#include <doctest/doctest.h>

#include <string>

#include "libs/api/codec/protobuf.hpp"
#include "tests/api/protobuf_wire.hpp"

using namespace kubeloop;
using namespace kubeloop::api;
using nlohmann::json;

namespace {

Result<Decoded> decode_body(std::string_view body, std::string_view kind, std::string_view group = "") {
  const KindInfo* info = Schema::builtin().find_kind(group, "v1", kind);
  REQUIRE(info != nullptr);
  return decode_protobuf(Schema::builtin(), *info, body);
}

json object_of(std::string_view hex, std::string_view kind, std::string_view group = "") {
  auto decoded = decode_body(from_hex(hex), kind, group);
  REQUIRE_MESSAGE(decoded.has_value(), decoded.error().message());
  CHECK(decoded->warnings.empty());
  return decoded->object;
}

std::string envelope(const std::string& kind, const std::string& raw, const std::string& version = "v1") {
  return std::string("k8s\0", 4) + wire_bytes(1, wire_bytes(1, version) + wire_bytes(2, kind)) + wire_bytes(2, raw) +
         wire_bytes(3, "") + wire_bytes(4, "");
}

std::string protobuf_error(const std::string& body, std::string_view kind) {
  auto decoded = decode_body(body, kind);
  if (decoded) return "";
  CHECK(decoded.error().code() == 400);
  return decoded.error().message();
}

}  // namespace

TEST_CASE("bodies that kubectl 1.33 sends") {
  // create namespace demo
  CHECK(object_of("6b3873000a0f0a02763112094e616d657370616365121c0a140a0464656d6f12001a0022002a003200380042001200"
                  "1a020a001a002200",
                  "Namespace") ==
        json::parse(R"({"apiVersion":"v1","kind":"Namespace","metadata":{"name":"demo"},"spec":{},"status":{}})"));
  // create configmap c --from-literal=a=1 --from-literal=b=
  CHECK(object_of("6b3873000a0f0a0276311209436f6e6669674d617012220a110a016312001a0022002a0032003800420012060a0161120131"
                  "12050a016212001a002200",
                  "ConfigMap") ==
        json::parse(R"({"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c"},"data":{"a":"1","b":""}})"));
  // create configmap d --from-file=bin (the bytes 'x' 0xff)
  CHECK(object_of("6b3873000a0f0a0276311209436f6e6669674d6170121e0a110a016412001a0022002a003200380042001a090a0362696e12"
                  "0278ff1a002200",
                  "ConfigMap")["binaryData"] == json::parse(R"({"bin":"eP8="})"));
  // create token robot --duration=10m
  CHECK(object_of("6b3873000a280a1861757468656e7469636174696f6e2e6b38732e696f2f7631120c546f6b656e52657175657374121d0a10"
                  "0a0012001a0022002a00320038004200120320d8041a040a0012001a002200",
                  "TokenRequest", "authentication.k8s.io") ==
        json::parse(R"({"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","metadata":{},
                        "spec":{"expirationSeconds":600},"status":{"token":""}})"));
  // drain --grace-period=7 --disable-eviction: the body of a DELETE
  CHECK(object_of("6b3873000a130a027631120d44656c6574654f7074696f6e73120208071a002200", "DeleteOptions") ==
        json::parse(R"({"apiVersion":"v1","kind":"DeleteOptions","gracePeriodSeconds":7})"));
}

TEST_CASE("the pod that kubectl 1.33 sends for `kubectl debug node/n1`") {
  const json pod = object_of(
      "6b3873000a090a0276311203506f6412d9010a260a166e6f64652d64656275676765722d6e312d736436373212001a002200"
      "2a003200380042001299010a120a09686f73742d726f6f7412050a030a012f124f0a08646562756767657212076275737962"
      "6f781a05736c6565701a01312a0042004a180a09686f73742d726f6f7410001a052f686f7374220032006a00720080010088"
      "0100900100a2010446696c651a054e65766572320042004a0052026e315801600168018201008a01009a0100b2010e0a0012"
      "064578697374731a002200c201001a130a001a0022002a0032004a005a0072008801001a002200",
      "Pod");
  CHECK(pod == json::parse(R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"node-debugger-n1-sd672"},"spec":{
    "volumes":[{"name":"host-root","hostPath":{"path":"/"}}],
    "containers":[{"name":"debugger","image":"busybox","command":["sleep","1"],"resources":{},
      "volumeMounts":[{"name":"host-root","mountPath":"/host"}],"terminationMessagePolicy":"File"}],
    "restartPolicy":"Never","nodeName":"n1","hostNetwork":true,"hostPID":true,"hostIPC":true,
    "tolerations":[{"operator":"Exists"}]},"status":{}})"));
}

TEST_CASE("fields with a special encoding, such as times, quantities, int-or-string and raw JSON") {
  const std::string raw_fields = wire_bytes(1, R"({"f:a":{}})");
  const std::string entry = wire_bytes(1, "me") + wire_bytes(7, raw_fields) + wire_bytes(4, wire_number(1, 1767225600));
  const std::string meta = wire_bytes(1, "p") + wire_number(10, 0) +
                           wire_bytes(9, wire_number(1, 1767225600) + wire_number(2, 5)) + wire_bytes(17, entry) +
                           wire_bytes(11, wire_bytes(1, "k") + wire_bytes(2, "v")) + wire_bytes(14, "f1") +
                           wire_bytes(14, "f2") + wire_bytes(99, "unknown");
  const std::string port = wire_number(1, 1) + wire_number(2, 0) + wire_bytes(3, "http");
  const std::string probe =
      wire_bytes(1, wire_bytes(2, wire_bytes(1, "/") + wire_bytes(2, port))) + wire_number(2, 0) + wire_number(3, 1);
  const std::string limits = wire_bytes(1, "cpu") + wire_bytes(2, wire_bytes(1, "1000m"));
  const std::string container = wire_bytes(1, "c") + wire_bytes(8, wire_bytes(1, limits)) + wire_bytes(10, probe);
  const std::string volume = wire_bytes(1, "v") + wire_bytes(2, wire_bytes(2, wire_bytes(2, wire_bytes(1, "1Mi"))));
  const std::string security = wire_bytes(4, wire_varint(7) + wire_varint(8)) + wire_number(4, 9) +
                               wire_number(2, static_cast<std::uint64_t>(-1));
  const std::string spec = wire_bytes(1, volume) + wire_bytes(2, container) + wire_number(4, 0) + wire_number(25, 0) +
                           wire_bytes(10, "") + wire_number(11, 0) + wire_bytes(14, security);
  auto decoded = decode_body(envelope("Pod", wire_bytes(1, meta) + wire_bytes(2, spec)), "Pod");
  REQUIRE_MESSAGE(decoded.has_value(), decoded.error().message());
  CHECK(decoded->object == json::parse(R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"p",
      "deletionGracePeriodSeconds":0,"deletionTimestamp":"2026-01-01T00:00:00Z","labels":{"k":"v"},
      "finalizers":["f1","f2"],
      "managedFields":[{"manager":"me","time":"2026-01-01T00:00:00Z","fieldsV1":{"f:a":{}}}]},
    "spec":{"volumes":[{"name":"v","emptyDir":{"sizeLimit":"1Mi"}}],
      "containers":[{"name":"c","resources":{"limits":{"cpu":"1"}},
        "livenessProbe":{"httpGet":{"path":"/","port":"http"},"timeoutSeconds":1}}],
      "terminationGracePeriodSeconds":0,"priority":0,
      "securityContext":{"supplementalGroups":[7,8,9],"runAsUser":-1}}})"));
}

TEST_CASE("times far from today are read, and the first second of the year 1 is no time") {
  auto deletion_time = [](std::int64_t seconds) {
    const std::string meta = wire_bytes(9, wire_number(1, static_cast<std::uint64_t>(seconds)));
    auto decoded = decode_body(envelope("Pod", wire_bytes(1, meta)), "Pod");
    REQUIRE_MESSAGE(decoded.has_value(), decoded.error().message());
    return decoded->object["metadata"]["deletionTimestamp"];
  };
  CHECK(deletion_time(-62135596800).is_null());
  CHECK(deletion_time(-62135596799) == "0001-01-01T00:00:01Z");
  CHECK(deletion_time(0) == "1970-01-01T00:00:00Z");
  CHECK(deletion_time(253402300799) == "9999-12-31T23:59:59Z");
}

TEST_CASE("bodies that are not Protobuf, have the wrong kind, or contain invalid values") {
  CHECK(protobuf_error("{}", "Pod").find("must be of type Pod") != std::string::npos);
  CHECK(protobuf_error("", "Pod").find("must be of type Pod") != std::string::npos);
  CHECK(protobuf_error(envelope("ConfigMap", ""), "Pod").find("converting (v1.ConfigMap) to (core.Pod)") !=
        std::string::npos);
  CHECK(protobuf_error(envelope("Pod", "", "v2"), "Pod").find("is registered for version \"v2\"") != std::string::npos);
  const std::string quantity = wire_bytes(1, "cpu") + wire_bytes(2, wire_bytes(1, "x"));
  CHECK(
      protobuf_error(envelope("Node", wire_bytes(3, wire_bytes(1, quantity))), "Node").find("quantities must match") !=
      std::string::npos);
  CHECK(decode_body(envelope("Pod", ""), "Pod")->object == json::parse(R"({"apiVersion":"v1","kind":"Pod"})"));
}

TEST_CASE("malformed bytes are refused, and never read beyond their end") {
  const std::string whole =
      envelope("Pod", wire_bytes(1, wire_bytes(1, "name") + wire_bytes(11, wire_bytes(1, "k") + wire_bytes(2, "v"))));
  for (std::size_t size = 0; size < whole.size(); ++size) {
    std::ignore = decode_body(whole.substr(0, size), "Pod");  // any outcome but a crash
  }
  for (std::size_t at = 4; at < whole.size(); ++at) {
    for (int bit = 0; bit < 8; ++bit) {
      std::string changed = whole;
      changed[at] = static_cast<char>(changed[at] ^ (1 << bit));
      std::ignore = decode_body(changed, "Pod");
    }
  }
  CHECK(protobuf_error(envelope("Pod", std::string(20, '\xff')), "Pod").find("malformed") != std::string::npos);
  CHECK(protobuf_error(envelope("Pod", wire_number(1, 5)), "Pod").find("malformed") !=
        std::string::npos);  // wrong wire type
  const std::string group("\x0b\x0c", 2);
  CHECK(protobuf_error(envelope("Pod", group), "Pod").find("malformed") != std::string::npos);
  const std::string long_field = wire_varint(1 << 3 | 2) + wire_varint(1ull << 60);
  CHECK(protobuf_error(envelope("Pod", long_field), "Pod").find("malformed") != std::string::npos);
  // An element takes only two bytes, so the number of values has a limit of its own.
  std::string many;
  for (std::size_t i = 0; i <= kMaxJsonValues; ++i) many += wire_bytes(2, "");
  CHECK(protobuf_error(envelope("Pod", wire_bytes(2, many)), "Pod").find("more than 100000 values") !=
        std::string::npos);
  const std::string deep = wire_bytes(1, std::string(200, '['));
  const std::string with_raw = envelope("Pod", wire_bytes(1, wire_bytes(17, wire_bytes(7, deep))));
  CHECK(protobuf_error(with_raw, "Pod").find("exceeded max depth") != std::string::npos);
  CHECK(decode_body(std::string(kMaxJsonBytes + 1, 'k'), "Pod").error().code() == 413);
}
