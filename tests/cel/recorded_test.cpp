// Each expression of tests/golden/cel has the value or the error that it had on a real API server.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "libs/base/text.hpp"
#include "libs/cel/program.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::cel {

TEST_CASE("recorded expressions come out as on Kubernetes") {
  const std::string lines = read_text_file(source_folder() + "/tests/golden/cel/expressions.jsonl").value();
  int count = 0;
  for (const std::string_view line : split(lines, '\n')) {
    if (line.empty()) continue;
    const nlohmann::json recorded = nlohmann::json::parse(line);
    nlohmann::json ours = {{"expression", recorded.at("expression")}};
    if (const auto program = Environment::standard().compile(ours["expression"].get<std::string>())) {
      const Value value = program->run({}).value;
      const bool is_text = value.is(Kind::kString) || value.is_error();
      ours[value.is_error() ? "error" : "value"] = is_text ? std::string(value.as_string()) : value.text();
    } else {
      ours["refused"] = program.error().text;
    }
    CHECK(ours.dump() == recorded.dump());
    ++count;
  }
  CHECK(count > 500);
}

}  // namespace kubeloop::cel
