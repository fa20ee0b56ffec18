// The fuzzer of the schemas of custom kinds. For each seed it draws a schema and two objects, changes them at random,
// checks the schema as part of a definition, and prunes, completes and validates the objects. Exit code 1: a finding.
// usage: fuzz_schemas FIRST_SEED SECONDS      with 0 seconds, it runs that one seed and prints its documents
#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <ctime>

#include "apiserver/kinds/custom/schema/structural.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "tests/apiserver/random_schemas.hpp"
#include "tests/fuzz/random_changes.hpp"

namespace kubeloop::fuzz {
namespace {

using nlohmann::json;

// Under the sanitizers. Far more than the limits of the work on a schema and an object allow.
constexpr std::clock_t kMaxSecondsForSeed = 120;

// Half of the documents stay as they are, and so do those that no request could contain after their changes.
json changed(const json& document, const json& other, Rng& rng) {
  if (once_in(2, rng)) return document;
  json result = document;
  do {
    change_json(result, other, rng);
  } while (once_in(2, rng));
  const auto parsed = api::parse_json(write_json(result, rng));
  return parsed ? *parsed : document;
}

std::string run_seed(std::uint64_t seed, bool prints) {
  Rng rng(seed);
  const json drawn = apiserver::random_schema(rng);
  const json first = apiserver::random_custom_object(drawn, rng);
  const json second = apiserver::random_custom_object(drawn, rng);
  const json schema = changed(drawn, drawn, rng);
  const json object = changed(first, second, rng);
  const json old = changed(once_in(2, rng) ? first : second, object, rng);
  if (prints) fmt::print("{}\n{}\n{}\n", api::json_text(schema), api::json_text(object), api::json_text(old));
  std::fflush(stdout);

  const std::clock_t began = std::clock();
  std::vector<StatusCause> errors;
  apiserver::check_schema_defaults(schema, "schema", errors);
  errors.clear();
  apiserver::check_schema_rules(schema, nullptr, "schema", errors);
  std::string problem = apiserver::find_broken_property(schema, object, old);
  if (std::clock() - began > kMaxSecondsForSeed * CLOCKS_PER_SEC) return "it takes too long";
  return problem;
}

std::uint64_t present_seed = 0;

}  // namespace
}  // namespace kubeloop::fuzz

// The sanitizers call this at the end of a report.
extern "C" void __sanitizer_report_error_summary(const char* summary) {  // NOLINT(bugprone-reserved-identifier)
  fmt::print(stderr, "{}\nFINDING with seed {}\n", summary, kubeloop::fuzz::present_seed);
}

int main(int argc, char** argv) {
  using kubeloop::fuzz::present_seed;
  if (argc != 3) {
    fmt::print(stderr, "usage: fuzz_schemas FIRST_SEED SECONDS\n");
    return 2;
  }
  const std::uint64_t first = std::strtoull(argv[1], nullptr, 10);
  const auto seconds = static_cast<unsigned>(std::strtoul(argv[2], nullptr, 10));
  static volatile std::sig_atomic_t is_over = seconds == 0;
  std::signal(SIGALRM, [](int) { is_over = true; });
  alarm(seconds);
  present_seed = first;
  do {
    std::string problem;
    try {
      problem = kubeloop::fuzz::run_seed(present_seed, seconds == 0);
    } catch (const std::exception& thrown) {
      problem = thrown.what();
    }
    if (!problem.empty()) {
      fmt::print(stderr, "FINDING with seed {}: {}\n", present_seed, problem);
      return 1;
    }
    ++present_seed;
  } while (!is_over);
  fmt::print("{} seeds from {} in {} s of CPU\n", present_seed - first, first, std::clock() / CLOCKS_PER_SEC);
  return 0;
}
