// Tests validation rules with a small sample schema: each kind of rule, its conditions, the order of the errors.
#include <doctest/doctest.h>

#include <fmt/format.h>

#include "libs/api/rules/validate.hpp"

using namespace kubeloop;
using namespace kubeloop::api;
using nlohmann::json;

namespace {

constexpr const char* kTable = R"(package toys/v1 serves toys.example/v1
alias Color = string one of red green

type Toy
  inline Meta
  spec ToySpec 2 omitempty
  status ToyStatus 3 omitempty

type Meta
  kind string 1 omitempty

kind Toy
  plural toys
  subresource status Toy get update

type ToySpec
  ! any-of name parts: a toy is something
  name string 1 omitempty
    ! required
    ! dns-label
    ! immutable
  color Color 2 pointer omitempty
    ! one-of
  size int32 3 pointer omitempty
    ! within 1 9
    ! forbidden when color=red: red toys have no size
  parts []Part 4 omitempty
    ! max-items 3
  tags []string 5 omitempty
    ! label-value
    ! unique
  checks size name

type Part
  id string 1 omitempty
    ! required
    ! unique
  screw Screw 2 pointer omitempty
  note string 3 omitempty
    ! then warn: nobody reads notes

type Screw union=fastener
  bolt string 1 pointer omitempty
  nut string 2 pointer omitempty

type ToyStatus
  count int32 1 omitempty
    ! least 0
)";

const Schema& toys() {
  static const auto schema = Schema::parse({{"toys.schema", kTable}});
  REQUIRE_MESSAGE(schema, schema.error().message());
  return **schema;
}

std::string found(const json& spec, const json* old = nullptr, ObjectPart part = ObjectPart::kAllButStatus) {
  Findings findings;
  validate_object(*toys().find_type("toys/v1.Toy"), spec, old, part, {}, findings);
  std::string all;
  for (const auto& one : findings.errors) all += fmt::format("{}: {}\n", one.field, one.message);
  for (const auto& one : findings.warnings) all += "warning " + one + "\n";
  return all;
}

json toy(const char* spec) {
  return json{{"spec", json::parse(spec)}};
}

}  // namespace

TEST_CASE("rules: values, formats and conditions") {
  CHECK(found(toy(R"({"name":"a","color":"green","size":3})")).empty());
  CHECK(found(toy(R"({})")) == "spec: Required value: a toy is something\nspec.name: Required value\n");
  CHECK(found(toy(R"({"name":"a","size":10})")) ==
        "spec.size: Invalid value: 10: must be between 1 and 9, inclusive\n");
  CHECK(found(toy(R"({"name":"a","color":"red","size":1})")) == "spec.size: Forbidden: red toys have no size\n");
  CHECK(found(toy(R"({"name":"a","color":"blue"})")) ==
        "spec.color: Unsupported value: \"blue\": supported values: \"red\", \"green\"\n");
  CHECK(found(toy(R"({"name":"a.b","size":0})")) ==
        "spec.size: Invalid value: 0: must be between 1 and 9, inclusive\n"  // checked first
        "spec.name: Invalid value: \"a.b\": must not contain dots\n");
}

TEST_CASE("rules: lists, unions and nested types") {
  CHECK(found(toy(R"({"name":"a","tags":["x","x"]})")) == "spec.tags[1]: Duplicate value: \"x\"\n");
  CHECK(found(toy(R"({"name":"a","parts":[{"id":"1"},{"id":"1"},{}]})")) ==
        "spec.parts[1].id: Duplicate value: \"1\"\nspec.parts[2].id: Required value\n");
  CHECK(found(toy(R"({"name":"a","parts":[{},{},{},{}]})")) == "spec.parts: Too many: 4: must have at most 3 items\n");
  CHECK(found(toy(R"({"name":"a","parts":[{"id":"1","screw":{}}]})")) ==
        "spec.parts[0].screw: Required value: must specify a fastener type\n");
  CHECK(found(toy(R"({"name":"a","parts":[{"id":"1","screw":{"bolt":"","nut":""}}]})")) ==
        "spec.parts[0].screw.nut: Forbidden: may not specify more than 1 fastener type\n");
  CHECK(found(toy(R"({"name":"a","parts":[{"id":"1","note":"x"}]})")) ==
        "warning spec.parts[0].note: nobody reads notes\n");
}

TEST_CASE("rules: updates, and the validation of only the status") {
  const json old = toy(R"({"name":"a"})");
  CHECK(found(toy(R"({"name":"a"})"), &old).empty());
  CHECK(found(toy(R"({"name":"b"})"), &old) == "spec.name: Invalid value: \"b\": field is immutable\n");
  const json status = json::parse(R"({"spec":{},"status":{"count":-1}})");
  CHECK(found(status, &old, ObjectPart::kStatus) ==
        "status.count: Invalid value: -1: must be greater than or equal to 0\n");
}

TEST_CASE("rules: the error for an invalid rule names its line") {
  for (const auto& [rule, why] : {std::pair{"shiny", "unknown rule \"shiny\""}, std::pair{"above", "has 1 arguments"},
                                  std::pair{"required when color", "has no field color"}}) {
    auto parsed = Schema::parse({{"t", fmt::format("package a/v1\ntype A\n  x string 1\n    ! {}\n", rule)}});
    REQUIRE(!parsed);
    CAPTURE(parsed.error().message());
    CHECK(parsed.error().message().starts_with("t:4: "));
    CHECK(parsed.error().message().contains(why));
  }
}
