// Tests the formats of responses: protobuf, YAML and JSON, for objects, lists, errors and watches.
#include "apiserver/request/negotiation.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "libs/api/codec/protobuf_wire.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

const std::string kProtobuf(api::kProtobufMediaType);

HeaderList accepting(const std::string& types) {
  return HeaderList{{"Accept", types}};
}

Json from_protobuf(std::string_view body, std::string_view kind) {
  const auto& schema = api::Schema::builtin();
  auto object = api::decode_protobuf(schema, *schema.find_kind("", "v1", kind), body);
  REQUIRE_MESSAGE(object.has_value(), object.error().message());
  return object->object;
}

// The fields 1 and 2 of a message.
std::pair<std::string_view, std::vector<std::string_view>> parts_of(std::string_view message) {
  std::pair<std::string_view, std::vector<std::string_view>> out;
  api::WireReader reader(message);
  while (auto field = reader.next()) {
    if (field->number == 1) out.first = field->bytes;
    if (field->number == 2) out.second.push_back(field->bytes);
  }
  CHECK_FALSE(reader.failed());
  return out;
}

}  // namespace

TEST_CASE("objects, lists and errors in protobuf") {
  HubFixture hub;
  hub.post(kMaps, HubFixture::config_map("a"));
  hub.post(kMaps, HubFixture::config_map("b"));
  const auto one = hub.get(kMaps + "/a", accepting(kProtobuf + ",application/json"));
  CHECK(one.header("Content-Type") == kProtobuf);
  CHECK(from_protobuf(one.body, "ConfigMap") == hub.get(kMaps + "/a").json());
  // curl gets indented JSON, but that must not get in the way of other formats.
  CHECK(hub.get(kMaps + "/a", {{"Accept", kProtobuf}, {"User-Agent", "curl/8"}}).header("Content-Type") == kProtobuf);
  const auto list = hub.get(kMaps, accepting(kProtobuf));
  const auto [type, content] = parts_of(std::string_view(list.body).substr(api::kProtobufMagic.size()));
  CHECK(type ==
        "\x0a\x02v1\x12\x0d"
        "ConfigMapList");
  CHECK(parts_of(content[0]).second.size() == 2);
  const auto missing = hub.get(kMaps + "/c", accepting(kProtobuf));
  CHECK(missing.code == 404);
  CHECK(from_protobuf(missing.body, "Status")["message"] == "configmaps \"c\" not found");
}

TEST_CASE("a Table has no protobuf message, metadata has one") {
  HubFixture hub;
  hub.post(kMaps, HubFixture::config_map("a"));
  const std::string table = ";as=Table;v=v1;g=meta.k8s.io", metadata = ";as=PartialObjectMetadata;v=v1;g=meta.k8s.io";
  CHECK(hub.get(kMaps + "/a", accepting(kProtobuf + table)).code == 406);
  CHECK(hub.get(kMaps + "/a", accepting(kProtobuf + table + ",application/json" + table)).json()["kind"] == "Table");
  const auto partial = hub.get(kMaps + "/a", accepting(kProtobuf + metadata));
  CHECK(partial.header("Content-Type") == kProtobuf);
  CHECK(partial.body.contains("PartialObjectMetadata"));
}

TEST_CASE("a watch in protobuf sends a length and a WatchEvent for each event") {
  HubFixture hub;
  hub.post(kMaps, HubFixture::config_map("a"));
  auto response = hub.send("GET", kMaps + "?watch=true", "", accepting(kProtobuf + ";stream=watch"));
  CHECK(response.headers.get("Content-Type") == kProtobuf + ";stream=watch");
  HubFixture::Stream stream;
  stream.reader = std::move(std::get<std::unique_ptr<http::BodyReader>>(response.body));
  REQUIRE(hub.read_chunk(stream, std::chrono::seconds(1)));
  REQUIRE(stream.buffer.size() > 4);
  CHECK(stream.buffer.substr(0, 3) == std::string(3, '\0'));
  CHECK(static_cast<unsigned char>(stream.buffer[3]) == stream.buffer.size() - 4);
  const auto [type, object] = parts_of(std::string_view(stream.buffer).substr(4));
  CHECK(type == "ADDED");
  CHECK(from_protobuf(parts_of(object[0]).first, "ConfigMap") == hub.get(kMaps + "/a").json());
}

TEST_CASE("watches in protobuf share an event only if it has the same type for them") {
  HubFixture hub;
  auto open = [&](const std::string& query) {
    auto response = hub.send("GET", kMaps + "?watch=true" + query, "", accepting(kProtobuf + ";stream=watch"));
    HubFixture::Stream stream;
    stream.reader = std::move(std::get<std::unique_ptr<http::BodyReader>>(response.body));
    return stream;
  };
  auto map = HubFixture::config_map("a");
  const auto since = "&resourceVersion=" + hub.post(kMaps, map).json()["metadata"].value("resourceVersion", "");
  std::array streams{open(since), open(since), open(since + "&labelSelector=new")};
  map["metadata"]["labels"]["new"] = "yes";
  hub.put(kMaps + "/a", map);
  for (auto& stream : streams) REQUIRE(hub.read_chunk(stream, std::chrono::seconds(1)));
  CHECK(streams[0].buffer == streams[1].buffer);
  const auto [type, object] = parts_of(std::string_view(streams[1].buffer).substr(4));
  CHECK(type == "MODIFIED");
  CHECK(from_protobuf(parts_of(object[0]).first, "ConfigMap") == hub.get(kMaps + "/a").json());
  CHECK(parts_of(std::string_view(streams[2].buffer).substr(4)).first == "ADDED");
}

TEST_CASE("a watch over a WebSocket sends a message for each event") {
  HubFixture hub;
  hub.post(kMaps, HubFixture::config_map("a"));
  hub.post(kMaps, HubFixture::config_map("b"));
  const HeaderList headers{{"Connection", "Upgrade"},
                           {"Upgrade", "websocket"},
                           {"Sec-WebSocket-Key", "eA=="},
                           {"Sec-WebSocket-Version", "13"},
                           {"Origin", "http://h"}};
  auto stream = hub.watch(kMaps + "?watch=true", headers);
  CHECK(stream.code == 101);
  REQUIRE(hub.read_chunk(stream, std::chrono::seconds(1)));
  CHECK(stream.buffer.starts_with("\x81\x7e"));
  const std::size_t size =
      static_cast<unsigned char>(stream.buffer[2]) * 256u + static_cast<unsigned char>(stream.buffer[3]);
  CHECK(Json::parse(stream.buffer.substr(4, size))["object"]["metadata"]["name"] == "a");
  CHECK(stream.buffer.substr(4 + size).starts_with("\x81\x7e"));
}

TEST_CASE("a browser's watch offers its token beside a protocol, and only the protocol is repeated") {
  HubFixture hub;
  const auto answer = hub.get(kMaps + "?watch=True",
                              {{"Connection", "Upgrade"},
                               {"Upgrade", "websocket"},
                               {"Sec-WebSocket-Key", "eA=="},
                               {"Sec-WebSocket-Version", "13"},
                               {"Sec-WebSocket-Protocol", "base64url.bearer.authorization.k8s.io.dA, binary.k8s.io"},
                               {"Origin", "http://h"}});
  CHECK(answer.code == 101);
  CHECK(answer.header("Sec-WebSocket-Protocol") == "binary.k8s.io");
}

TEST_CASE("force and orphanDependents are read as all switches in a query are") {
  HubFixture hub;
  const auto apply = [&](const std::string& value, const std::string& query) {
    const auto body = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: " + value + "}}";
    return hub.request("PATCH", kMaps + "/a?" + query, body, {{"Content-Type", "application/apply-patch+yaml"}}).code;
  };
  CHECK(apply("one", "fieldManager=first") == 201);
  CHECK(apply("two", "fieldManager=second&force=False") == 409);
  CHECK(apply("two", "fieldManager=second&force=True") == 200);
  CHECK(hub.remove(kMaps + "/a?dryRun=All&dryRun=Some").code == 422);
  hub.remove(kMaps + "/a?orphanDependents=False");
  CHECK(hub.get(kMaps + "/a").code == 404);
}

TEST_CASE("YAML for errors too; long lines are folded") {
  HubFixture hub;
  const auto missing = hub.get(kMaps + "/nope", accepting("application/yaml"));
  CHECK(missing.header("Content-Type") == "application/yaml");
  CHECK(missing.body ==
        "apiVersion: v1\ncode: 404\ndetails:\n  kind: configmaps\n  name: nope\nkind: Status\nmessage: configmaps "
        "\"nope\" not found\nmetadata: {}\nreason: NotFound\nstatus: Failure\n");
  const auto watch = hub.get(kMaps + "?watch=true", accepting("application/yaml"));
  CHECK(watch.code == 406);
  CHECK(
      watch.body.contains("message: 'only the following media types are accepted: application/json;stream=watch,\n  "
                          "application/vnd.kubernetes.protobuf;stream=watch'\n"));
}

TEST_CASE("a request without a known media type is refused before anything else") {
  HubFixture hub;
  for (const char* types : {"application/*", "text/csv", "///"}) {
    const auto refused = hub.get(kMaps + "/nope", accepting(types));
    CHECK(refused.code == 406);
    CHECK(refused.json()["message"] ==
          "406: Not Acceptable\n\nAvailable representations: application/json, application/yaml, "
          "application/vnd.kubernetes.protobuf");
  }
  const auto patch = hub.request("PATCH", kMaps + "/nope", "{}", HeaderList{{"Content-Type", "application/json"}});
  CHECK(patch.code == 415);
  CHECK(patch.json()["message"] == "415: Unsupported Media Type");
}

}  // namespace kubeloop::apiserver
