// How each format of a result begins. A new format needs a row here, or it cannot replace itself after a failure.
#include "kubeloop/results/earlier_result.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "libs/base/text.hpp"

namespace kubeloop::cli {
namespace {

struct ResultBeginning {
  ResultKind kind;
  std::string_view first;   // without white space, in lower case
  std::string_view then{};  // comes somewhere after that
};

constexpr auto kResultBeginnings = std::to_array<ResultBeginning>({
    {ResultKind::kReport, R"({"format":)", R"(,"scenarios":)"},
    {ResultKind::kReport, R"({"format":)", R"(,"works":)"},
    {ResultKind::kReport, R"({"format":)", R"(,"differs":)"},
    {ResultKind::kReport, R"({"checksum":"sha256:)", R"("finished":)"},
    {ResultKind::kReport, R"({"$schema":"https://json.schemastore.org/sarif)"},
    {ResultKind::kReport, "<?xml", "<testsuites"},
    {ResultKind::kReport, R"(<!doctypehtml><htmllang="en"><head><metacharset="utf-8">)", "default-src'none'"},
    {ResultKind::kReport, R"(<!doctypehtml><htmllang="en"><metacharset="utf-8">)", "color-scheme:lightdark"},
    {ResultKind::kReport, "<svg", R"(font-family="arial,helvetica,sans-serif"><rect)"},
    {ResultKind::kReport, "sequencediagramparticipantp0"},
    {ResultKind::kReport, "```mermaidsequencediagramparticipantp0"},
    {ResultKind::kRecording, R"({"kind":"schedulingrecording")"},
    {ResultKind::kShrunkScenario, "#fails:"},
    {ResultKind::kSnapshot, "kubeloopsnapshot"},
    {ResultKind::kLabArchive, "pk\x03\x04"},
    {ResultKind::kLabArchive, "\x1f\x8b"},
});

// These are compared as they are, because YAML may begin with the same words in lower case.
constexpr auto kTextReportBeginnings = std::to_array<std::string_view>(
    {"PASS: ", "FAIL: ", "FLAKY: ", "CANNOT TELL: ", "kubeloop whatif has no", "kubeloop sched diff has no"});

bool begins_like_text_report(std::string_view bytes) {
  const bool names_two_sides = bytes.starts_with("A: ") && bytes.contains("\nB: ");
  return names_two_sides ||
         std::ranges::any_of(kTextReportBeginnings, [bytes](auto first) { return bytes.starts_with(first); });
}

}  // namespace

bool begins_like_result(std::string_view bytes, ResultKind kind) {
  if (kind == ResultKind::kReport && begins_like_text_report(bytes)) return true;
  std::string compact = to_lower(bytes);
  std::erase_if(compact, is_space);
  return std::ranges::any_of(kResultBeginnings, [&](const ResultBeginning& row) {
    return row.kind == kind && compact.starts_with(row.first) && compact.contains(row.then);
  });
}

std::string_view name_of_result(ResultKind kind) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"a report", "a recording", "a shrunk scenario", "an archive of labs", "a snapshot"});
  return kNames.at(static_cast<std::size_t>(kind));
}

}  // namespace kubeloop::cli
