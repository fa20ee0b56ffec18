// The answer of a built-in scenario names its numbers, so it does not hold for a changed copy. Inline, because the
// playground has the built-in files, but not the command line.
#pragma once
#include <algorithm>
#include <string>
#include <string_view>

#include "kubeloop/built_in_files.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::cli {

inline constexpr const char* kBorrowedAnswerNote =
    "the answer is not shown, because it was written for the built-in scenario, and this one differs";

// A spec with the built-in manifests in place of their names, as the playground's editor has it.
inline nlohmann::json with_built_in_manifests(nlohmann::json spec) {
  for (const char* list : {"setup", "steps"}) {
    if (!spec.contains(list)) continue;
    for (nlohmann::json& step : spec[list]) {
      const std::string path = "scenarios/" + api::text_at(api::member_of(step, "apply"), "file");
      for (const BuiltInFile& file : built_in_files()) {
        if (file.path == path) step["apply"] = simulator::read_scenario_document(path, file.text).value().value;
      }
    }
  }
  return spec;
}

// Whether the scenario in `text` has the answer of a built-in one, but not the rest of its spec.
inline bool has_borrowed_answer(std::string_view text) {
  constexpr std::size_t kUnbrokenBytes = 20;  // a file breaks the first line of its answer only later
  const auto spec_of = [](std::string_view scenario) -> nlohmann::json {
    const auto document = simulator::read_scenario_document("", scenario);
    return document ? api::member_of(document->value, "spec") : nlohmann::json();
  };
  const nlohmann::json spec = spec_of(text);
  const std::string& answer = api::text_at(spec, "answer");
  return !answer.empty() && std::ranges::any_of(built_in_files(), [&](const BuiltInFile& file) {
    if (!file.path.starts_with("scenarios/") || !file.text.contains(answer.substr(0, kUnbrokenBytes))) return false;
    const nlohmann::json original = spec_of(file.text);
    return api::text_at(original, "answer") == answer && original != spec && with_built_in_manifests(original) != spec;
  });
}

}  // namespace kubeloop::cli
