// Tests the printer columns of custom kinds, and their JSONPath.
#include <doctest/doctest.h>

#include "apiserver/kinds/custom/columns.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

using nlohmann::json;

json table_of_one_widget(const json& columns) {
  static const json kWidget = json::parse(R"({
    "metadata":{"name":"w","creationTimestamp":"2026-01-01T00:00:00Z","labels":{"a.b/c":"d"}},
    "spec":{"n":3,"f":2.5,"on":true,"none":null,"far":"2999-01-01T00:00:00Z","list":[1,2,3],"map":{"k":"<v>"}},
    "status":{"conditions":[{"type":"A","status":"False","n":1},{"type":"Ready","status":"True","n":2,"why":"x"}]}})");
  const WallTime now = api::parse_time("2026-01-01T00:05:00Z").value_or(WallTime());
  return CustomColumns(columns).table({kWidget}, now, TableMetadata(), TableOptions());
}

json printer_column(const std::string& type, const std::string& path) {
  return {{"name", "C"}, {"type", type}, {"jsonPath", path}};
}

TEST_CASE("custom columns: a cell is the first value that its path finds, if that has its type") {
  struct Case {
    const char *type, *path, *cell;
  };
  const Case cases[] = {
      {"integer", ".spec.n", "3"},
      {"integer", ".spec.f", "2"},
      {"integer", ".spec.on", "null"},
      {"number", ".spec.f", "2.5"},
      {"boolean", ".spec.on", "true"},
      {"date", ".metadata.creationTimestamp", R"("5m")"},
      {"date", ".metadata.name", R"("<invalid>")"},
      {"date", ".spec.far", R"("<invalid>")"},
      {"string", ".spec.f", R"("2.5")"},
      {"string", ".spec.none", R"("<no value>")"},
      {"string", ".spec.absent", "null"},
      {"string", ".spec.list", R"("[1,2,3]")"},
      {"string", ".spec.map", R"("{\"k\":\"\\u003cv\\u003e\"}")"},
      {"string", ".spec.map.*", R"("<v>")"},
      {"string", R"(.metadata.labels['a\.b/c'])", R"("d")"},
      {"string", R"(.metadata.labels.a\.b/c)", R"("d")"},
      {"integer", ".spec.list[*]", "1"},
      {"integer", ".spec.list[-1]", "3"},
      {"integer", ".spec.list[1:]", "2"},
      {"integer", ".spec.list[2,0]", "3"},
      {"integer", ".spec.list[3]", "null"},
      {"integer", ".spec.list[9223372036854775807]", "null"},
      {"integer", ".spec.list[::0]", "null"},
      {"string", "..why", R"("x")"},
      {"string", R"(.status.conditions[?(@.type=="Ready")].status)", R"("True")"},
      {"string", ".status.conditions[?(@.type != 'A')].type", R"("Ready")"},
      {"string", ".status.conditions[?(@.n>1)].type", R"("Ready")"},
      {"string", ".status.conditions[?(@.why)].type", R"("Ready")"},
      {"string", ".status.conditions[?(@.n=='1')].type", "null"},
  };
  for (const auto& [type, path, cell] : cases) {
    const std::string shown = path;
    CAPTURE(shown);
    json table = table_of_one_widget(json::array({printer_column(type, path)}));
    CHECK(table["rows"][0]["cells"] == json::array({"w", json::parse(cell)}));
  }
}

TEST_CASE("custom columns: the age is the default, and a malformed path ends the columns") {
  CHECK(table_of_one_widget(nullptr)["rows"][0]["cells"] == json::array({"w", "5m"}));
  for (const char* path : {".spec[", ".spec[a]", ".a[?(@.b]", ".a 'b", "....a", ".a[1:2:3:4]"}) {
    const json good = printer_column("integer", ".spec.n");
    json table = table_of_one_widget(json::array({good, printer_column("string", path), good}));
    CHECK(table["columnDefinitions"].size() == 2);
    CHECK(table["rows"][0]["cells"] == json::array({"w", 3}));
  }
}

TEST_CASE("custom columns: a path that multiplies its values is given up") {
  std::string path = ".spec.list[0]";
  json value = 1;
  for (int level = 0; level < 40; ++level) {
    path += "[0,0]";
    value = json::array({value});
  }
  const json object = {{"spec", {{"list", json::array({value})}}}};
  const auto parsed = api::JsonPath::parse(path);
  CHECK((parsed && parsed->find_first(object) == nullptr));
}

}  // namespace
}  // namespace kubeloop::apiserver
