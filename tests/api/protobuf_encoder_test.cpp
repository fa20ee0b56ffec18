// Tests the protobuf encoder: what it makes of every valid object in tests/golden/fields is decoded to the same object.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "tests/api/protobuf_wire.hpp"
#include "tests/support/command.hpp"

using namespace kubeloop;
using namespace kubeloop::api;
using nlohmann::json;

namespace {

// The objects that the recorded server returned, with a time and numbers for what no two runs share.
std::vector<json> recorded_objects(const std::filesystem::path& file) {
  std::vector<json> out;
  std::ifstream stream(file);
  for (std::string line; std::getline(stream, line);) {
    for (const auto& [mark, value] :
         {std::pair{"\"<port>\"", "30080"}, std::pair{"<time>", "2026-01-02T03:04:05.000006Z"}}) {
      for (std::size_t at = 0; (at = line.find(mark, at)) != line.npos;) line.replace(at, std::strlen(mark), value);
    }
    const json step = json::parse(line);
    if (step.value("code", 0) / 100 != 2) continue;
    json object = step.contains("changes") ? step["body"] : step["answer"];
    if (step.contains("changes")) object.merge_patch(step["changes"]);
    out.push_back(std::move(object));
  }
  return out;
}

const KindInfo& kind_of(const json& object) {
  const auto version = object["apiVersion"].get<std::string>();
  const auto slash = version.find('/');
  const auto* kind = Schema::builtin().find_kind(slash == version.npos ? "" : version.substr(0, slash),
                                                 version.substr(slash + 1), object["kind"].get<std::string>());
  REQUIRE(kind != nullptr);
  return *kind;
}

std::string encoded(const json& object) {
  auto bytes = encode_protobuf(Schema::builtin(), json_text(object));
  REQUIRE(bytes.has_value());
  return *bytes;
}

}  // namespace

TEST_CASE("every valid object is the same after it was encoded as protobuf and decoded again") {
  std::set<std::string> kinds;
  for (const auto& entry : std::filesystem::directory_iterator(source_folder() + "/tests/golden/fields/")) {
    if (entry.path().extension() != ".jsonl") continue;
    for (const json& object : recorded_objects(entry.path())) {
      const KindInfo& kind = kind_of(object);
      kinds.insert(kind.full_name + kind.kind);
      const auto plain = decode_object(Schema::builtin(), kind, json_text(object));
      const auto decoded = decode_protobuf(Schema::builtin(), kind, encoded(object));
      CAPTURE(object.dump());
      REQUIRE_MESSAGE(plain.has_value(), plain.error().message());
      REQUIRE_MESSAGE(decoded.has_value(), decoded.error().message());
      json wanted = plain->object;
      if (object["kind"] == "StatefulSet") {  // apiVersion and kind are only in the envelope, also in Kubernetes
        for (json& claim : wanted["spec"]["volumeClaimTemplates"]) claim.erase("apiVersion"), claim.erase("kind");
      }
      CHECK(json::diff(wanted, decoded->object).dump() == "[]");
    }
  }
  CHECK(kinds.size() > 40);
}
