// Tests how a Dockerfile is read for a lab's checks.
#include "features/labs/grading/dockerfile.hpp"

#include <doctest/doctest.h>

namespace kubeloop::lab {
namespace {

using nlohmann::json;

TEST_CASE("a Dockerfile is read as stages, with the user and the commands of each step") {
  const json stages = read_dockerfile(R"(ARG A
from --platform=linux golang:1.24 as Build
RUN A=1 go build -o "/out/a;b" . 2>&1 && \
  # a comment
  echo done
FROM alpine
USER 7:7
COPY --from=build --link /out /
RUN <<EOF
# don't cache
apk add \
  curl
EOF
ENTRYPOINT ["/a", "b c"]
)")
                          .value();
  REQUIRE(stages.size() == 2);
  CHECK(stages[0]["name"] == "build");
  CHECK(stages[0]["user"] == "root");
  CHECK(stages[0]["steps"][0]["commands"] ==
        json::parse(R"([["go", "build", "-o", "/out/a;b", ".", "2>&1"], ["echo", "done"]])"));
  const json& steps = stages[1]["steps"];
  CHECK(steps[1]["flags"] == json::parse(R"({"from": "build", "link": ""})"));
  CHECK(steps[2]["user"] == "7:7");
  CHECK(steps[2]["commands"] == json::parse(R"([["apk", "add", "curl"]])"));
  CHECK(steps[3]["words"] == json::parse(R"(["/a", "b c"])"));
}

TEST_CASE("a Dockerfile that Docker cannot parse is an error with its line") {
  const auto error_of = [](std::string_view text) { return read_dockerfile(text).error().message(); };
  CHECK(error_of("FROM a\nRUN b\n && c\n") == "line 3 of the Dockerfile: unknown instruction: &&");
  CHECK(error_of("RUN b\n") == "line 1 of the Dockerfile: RUN comes before FROM");
  CHECK(error_of("FROM a b\n").ends_with("optionally AS NAME"));
  CHECK(error_of("FROM a\nUSER 1 \\\nEXPOSE 80\n").ends_with("USER takes one argument"));
  CHECK(error_of("FROM a\nRUN <<END\nb\n").ends_with("the here-document does not end"));
  CHECK(error_of("FROM a\nLABEL a=\"b <<c\"\nRUN echo $((1<<3))\nUSER\n").starts_with("line 4"));
  CHECK(error_of("FROM a\nCOPY\n").ends_with("COPY needs an argument"));
}

}  // namespace
}  // namespace kubeloop::lab
