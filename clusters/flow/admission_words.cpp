// Reads the notes of admission, and words them for both stories.
#include "clusters/flow/admission_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {

bool is_admission_note(const FlowEvent& event) {
  return event.kind == FlowKind::kStage && std::string_view(event.stage).starts_with("admission/");
}

AdmissionNote read_admission_note(const FlowEvent& event) {
  const nlohmann::json data = data_of(event);
  const std::string_view stage = event.stage;
  AdmissionNote note;
  if (stage == "admission/refused") note.kind = AdmissionNote::Kind::kRefused;
  if (stage == "admission/ignored") note.kind = AdmissionNote::Kind::kIgnored;
  if (stage == "admission/warned") note.kind = AdmissionNote::Kind::kWarned;
  note.plugin = api::text_at(data, "plugin");
  const std::string& rule = api::text_at(data, "rule");
  note.who = "the admission plugin " + note.plugin;
  if (rule.starts_with("webhook ") || rule.starts_with("policy ")) {
    note.who = "the " + rule;
    note.is_built_in = false;
  } else if (!rule.empty()) {
    note.who += " (" + rule + ")";
  }
  note.message = api::text_at(data, "message");
  for (const auto& change : api::member_of(data, "changes")) {
    if (change.is_string()) note.changes.push_back(change.get<std::string>());
  }
  return note;
}

std::vector<std::string> admission_details(const AdmissionNote& note) {
  if (note.kind == AdmissionNote::Kind::kRefused) return {fmt::format("by {}: {}", note.who, note.message)};
  if (note.kind == AdmissionNote::Kind::kIgnored) {
    return {fmt::format("a failure of {} is ignored: {}", note.who, note.message)};
  }
  if (note.kind == AdmissionNote::Kind::kWarned) return {fmt::format("{} warns: {}", note.who, note.message)};
  std::vector<std::string> lines = {fmt::format("changed by {}:", note.who)};
  lines.insert(lines.end(), note.changes.begin(), note.changes.end());
  return lines;
}

std::string admission_in_words(const AdmissionNote& note, const std::string& object) {
  if (note.kind == AdmissionNote::Kind::kRefused) return fmt::format("refuses {}: {}", object, note.message);
  if (note.kind == AdmissionNote::Kind::kIgnored) {
    return fmt::format("fails, but its failure policy lets {} pass: {}", object, note.message);
  }
  if (note.kind == AdmissionNote::Kind::kWarned) return fmt::format("warns about {}: {}", object, note.message);
  return fmt::format("changes {} before it is stored: {}", object, fmt::join(note.changes, "; "));
}

}  // namespace kubeloop::simulator
