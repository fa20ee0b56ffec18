// Reads the file of accepted weaknesses, and edits its lines. An edit is checked by reading the result.
#include "features/scheduling/whatif/accepted_file.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "features/scheduling/whatif/answer.hpp"
#include "features/scheduling/whatif/limits.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/accepted_entries.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {
namespace {

constexpr const char* kAcceptedFileHead =
    "# Weaknesses on which `kubeloop whatif --accepted` does not fail, up to their worst value.\n"
    "# --update-accepted adds and removes entries, and keeps your reasons and comments.\n"
    "format: 1\n";
constexpr api::YamlLimits kAcceptedFileLimits{kMaxUserFileBytes, 20 * kMaxAcceptedWeaknesses};

using AcceptedKey = std::tuple<std::string, std::string, std::string>;

AcceptedKey key_of_accepted(const AcceptedWeakness& entry) {
  return {entry.object, entry.when, entry.metric};
}

bool has_worst_value(const std::string& metric) {
  return metric != kDrainMetric && metric != kSpreadMetric && metric != kReferenceMetric && metric != kLeftOutMetric;
}

double read_worst_value(Source& source, Fields& fields, const std::string& metric) {
  const nlohmann::json* worst = fields.get("worst");
  if (!has_worst_value(metric)) return 1;
  fields.require("worst");
  if (worst == nullptr) return 0;
  const std::string text = worst->is_string() ? worst->get<std::string>() : worst->dump();
  if (is_time_metric(metric)) {
    if (text == "forever") return HUGE_VAL;
    if (const auto time = parse_go_duration(text)) return std::chrono::duration<double>(*time).count();
  } else if (const auto number = parse_number<double>(text); number && *number >= 0 && std::isfinite(*number)) {
    return *number;
  }
  source.fail(fields.pointer("worst"),
              fmt::format("\"worst\" of {} is {}, not {}", metric,
                          is_time_metric(metric) ? "a duration like 5m48s, or forever" : "a number", text));
  return 0;
}

AcceptedWeakness read_accepted_entry(Source& source, const nlohmann::json& value, const std::string& pointer) {
  std::vector<std::string> whens = {"change"};
  for (const char* kind : {"node", "zone"}) {
    for (const char* removal : kRemovalNames) whens.push_back(fmt::format("{} {}", kind, removal));
  }
  auto metrics = what_if_metrics();
  metrics.insert(metrics.end(), {kDrainMetric, kSpreadMetric, kReferenceMetric, kLeftOutMetric});
  Fields fields(source, value, pointer, "an accepted weakness");
  AcceptedWeakness entry;
  entry.object = fields.required_text("object");
  const bool is_whole_name =
      (entry.object.contains(' ') && entry.object.contains('/')) || fields.text("metric") == kLeftOutMetric;
  if (!entry.object.empty() && entry.object != kWholeCluster && !is_whole_name)
    source.fail(fields.pointer("object"), R"(write the object like "Deployment shop/web")");
  if (entry.object.contains('*')) source.fail(fields.pointer("object"), "an entry names one object, without *");
  fields.require("when");
  entry.when = fields.one_of("when", whens);
  fields.require("metric");
  entry.metric = fields.one_of("metric", metrics);
  entry.worst = read_worst_value(source, fields, entry.metric.empty() ? kDrainMetric : entry.metric);
  entry.reason = fields.text("reason");
  fields.finish();
  return entry;
}

struct AcceptedDocument {
  api::YamlDocument yaml;  // null if the file has only comments
  std::vector<AcceptedWeakness> entries;
};

Result<AcceptedDocument> read_accepted_document(std::string_view text, const std::string& path) {
  api::YamlReading reading = api::read_documents(text, api::YamlDialect::kOwn, kAcceptedFileLimits);
  if (const auto* problem = reading.first_problem()) return failure(400, "BadRequest", problem->text(path));
  if (reading.documents.empty()) return {};
  if (reading.documents.size() > 1) return failure(400, "BadRequest", path + ": must be a single YAML document");
  AcceptedDocument document{std::move(reading.documents.front()), {}};
  Source source(path, document.yaml);
  Fields fields(source, document.yaml.value, "", "a file of accepted weaknesses");
  fields.require("format");
  if (fields.integer("format").value_or(1) != 1)
    return failure(400, "BadRequest", path + ": this version of kubeloop reads only format 1");
  std::set<AcceptedKey> seen;
  for (const auto& [value, pointer] : fields.list("accepted", kMaxAcceptedWeaknesses)) {
    const AcceptedWeakness& entry = document.entries.emplace_back(read_accepted_entry(source, *value, pointer));
    if (!seen.insert(key_of_accepted(entry)).second)
      source.fail(pointer, "an earlier entry has the same object, when and metric");
  }
  fields.finish();
  if (auto error = source.first_error()) return failure(*error);
  return document;
}

std::string accepted_entries_text(const std::vector<AcceptedWeakness>& entries, const std::string& indent = "") {
  std::string text;
  for (const AcceptedWeakness& entry : entries) {
    text += fmt::format("{0}- object: {1}\n{0}  when: {2}\n{0}  metric: {3}\n", indent, quoted_for_yaml(entry.object),
                        entry.when, entry.metric);
    if (has_worst_value(entry.metric))
      text += fmt::format("{}  worst: {}\n", indent, metric_value_text(entry.metric, entry.worst));
    text += fmt::format("{}  reason: {}\n", indent, quoted_for_yaml(entry.reason));
  }
  return text;
}

// `text` holds these entries.
bool has_comment_beside(std::string_view text, std::span<const AcceptedWeakness> entries) {
  auto marks = std::ranges::count(text, '#');
  for (const AcceptedWeakness& entry : entries) marks -= std::ranges::count(entry.reason, '#');
  return marks > 0;
}

// The lines of a file whose list is empty, or has a dash before each entry.
class AcceptedLines {
 public:
  AcceptedLines(std::string_view text, const AcceptedDocument& document) : document_(document) {
    for (const std::string_view line : split(text, '\n')) lines_.push_back(concatenated({line, "\n"}));
    if (text.ends_with('\n')) lines_.pop_back();
    key_line_ = line_at(document.yaml.key_positions.at("/accepted"));
    const api::Position list = document.yaml.positions.at("/accepted");
    std::string& first = lines_.at(line_at(list));
    if (document.entries.empty()) {
      if (const auto brackets = first.find(" []"); brackets != std::string::npos) first.erase(brackets, 3);
      indent_ = column_at(document.yaml.key_positions.at("/accepted"));
      starts_ = {key_line_ + 1};
      return;
    }
    indent_ = column_at(list);
    std::size_t line = line_at(list);
    for (; line < lines_.size() && !ends_list(lines_[line]); ++line) {
      if (lines_[line].find_first_not_of(' ') == indent_ && lines_[line][indent_] == '-') starts_.push_back(line);
    }
    starts_.push_back(line);
    for (std::size_t index = 1; index < starts_.size(); ++index) {
      std::size_t end = starts_[index];
      while (is_between_entries(lines_[end - 1])) --end;
      ends_.push_back(end);
    }
  }

  [[nodiscard]] bool has_found_all_entries() const { return ends_.size() == document_.entries.size(); }

  [[nodiscard]] bool has_comment(std::size_t index) const {
    const auto text = fmt::format("{}", fmt::join(std::span(lines_).first(ends_[index]).subspan(starts_[index]), ""));
    return has_comment_beside(text, std::span(document_.entries).subspan(index, 1));
  }

  void set_worst(std::size_t index, const std::string& value) {
    const auto position = document_.yaml.positions.find(fmt::format("/accepted/{}/worst", index));
    if (position == document_.yaml.positions.end()) return;  // it is in an alias
    std::string& line = lines_.at(line_at(position->second));
    const std::size_t start = std::min(column_at(position->second), line.size());
    line.replace(start, line.find_first_of(" \t,}\n", start) - start, value);
  }

  void remove(std::size_t index, bool leaves_comment) {
    for (std::size_t line = starts_[index]; line < ends_[index]; ++line)
      lines_[line] = leaves_comment ? "# " + lines_[line] : "";
  }

  std::string finish(const std::vector<AcceptedWeakness>& added, bool is_empty) {
    lines_[ends_.empty() ? key_line_ : ends_.back() - 1] += accepted_entries_text(added, std::string(indent_, ' '));
    if (is_empty) lines_[key_line_].insert(lines_[key_line_].find(':') + 1, " []");
    return fmt::format("{}", fmt::join(lines_, ""));
  }

 private:
  static std::size_t line_at(api::Position position) { return static_cast<std::size_t>(position.line) - 1; }
  static std::size_t column_at(api::Position position) { return static_cast<std::size_t>(position.column) - 1; }

  [[nodiscard]] bool is_between_entries(const std::string& line) const {
    return trim(line).empty() || (trim(line).starts_with('#') && line.find('#') <= indent_);
  }

  [[nodiscard]] bool ends_list(const std::string& line) const {
    const std::size_t own = line.find_first_not_of(' ');
    return !is_between_entries(line) && own <= indent_ && (own < indent_ || line[own] != '-' || line[own + 1] == '-');
  }

  const AcceptedDocument& document_;
  std::vector<std::string> lines_;  // each with its line end; an edit keeps their numbers
  std::size_t key_line_ = 0;
  std::size_t indent_ = 0;           // of the dashes
  std::vector<std::size_t> starts_;  // the first line of each entry, and the line after the list
  std::vector<std::size_t> ends_;    // the line after each entry, without the comments that precede the next
};

// Adds what a file lacks of its frame. JSON, or a list in brackets, is written anew unless it has comments.
std::string with_editable_list(std::string text, const AcceptedDocument& document) {
  if (!text.empty() && !text.ends_with('\n')) text += '\n';
  if (document.yaml.value.is_null()) return text + kAcceptedFileHead + "accepted: []\n";
  const auto lines = split(text, '\n');
  const auto is_in_brackets = [&](const char* pointer) {
    if (!document.yaml.positions.contains(pointer)) return false;
    const auto [line, column] = document.yaml.positions.at(pointer);
    const char first = lines.at(static_cast<std::size_t>(line) - 1).at(static_cast<std::size_t>(column) - 1);
    return first == '{' || first == '[';
  };
  if (is_in_brackets("") || (!document.entries.empty() && is_in_brackets("/accepted"))) {
    if (has_comment_beside(text, document.entries)) return text;
    return fmt::format("{}accepted:{}\n{}", kAcceptedFileHead, document.entries.empty() ? " []" : "",
                       accepted_entries_text(document.entries));
  }
  return document.yaml.value.contains("accepted") ? text : text + "accepted: []\n";
}

// With the byte order mark and the line ends of `original`.
std::string encoded_like(std::string_view original, const std::string& text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  return fmt::format("{}{}", original.starts_with(kByteOrderMark) ? kByteOrderMark : "",
                     fmt::join(split(text, '\n'), original.contains("\r\n") ? "\r\n" : "\n"));
}

// What an update does to the entries of a file.
struct AcceptedChanges {
  std::vector<std::size_t> removed;            // indices
  std::map<std::size_t, std::string> worsts;   // the new values, by index
  std::vector<AcceptedWeakness> added, after;  // `after` has all entries
};

AcceptedChanges accepted_changes(const std::vector<AcceptedWeakness>& before,
                                 const std::vector<AcceptedWeakness>& needed,
                                 const std::vector<AcceptedWeakness>& obsolete) {
  std::set<AcceptedKey> leaving;
  for (const AcceptedWeakness& entry : obsolete) leaving.insert(key_of_accepted(entry));
  std::map<AcceptedKey, double> missing;
  for (const AcceptedWeakness& entry : needed) missing[key_of_accepted(entry)] = entry.worst;
  AcceptedChanges changes;
  for (std::size_t index = 0; index < before.size(); ++index) {
    if (leaving.contains(key_of_accepted(before[index]))) {
      changes.removed.push_back(index);
      continue;
    }
    AcceptedWeakness& entry = changes.after.emplace_back(before[index]);
    const auto found = missing.extract(key_of_accepted(entry));
    if (!found || !has_worst_value(entry.metric)) continue;
    const std::string worst = metric_value_text(entry.metric, found.mapped());
    if (worst != metric_value_text(entry.metric, entry.worst)) changes.worsts[index] = worst;
    entry.worst = found.mapped();
  }
  for (const AcceptedWeakness& entry : needed) {
    if (missing.contains(key_of_accepted(entry))) changes.added.push_back(entry);
  }
  changes.after.insert(changes.after.end(), changes.added.begin(), changes.added.end());
  return changes;
}

}  // namespace

Result<std::vector<AcceptedWeakness>> parse_accepted_file(std::string_view text, const std::string& path) {
  auto document = read_accepted_document(text, path);
  if (!document) return failure(document.error());
  return std::move(document->entries);
}

Result<AcceptedUpdate> update_accepted_file(const std::string& bytes, const std::string& path,
                                            const std::vector<AcceptedWeakness>& needed,
                                            const std::vector<AcceptedWeakness>& obsolete) {
  const auto decoded = decode_user_text(bytes, path);
  const auto original = decoded ? read_accepted_document(*decoded, path) : failure(decoded.error());
  if (!original) return failure(original.error());
  const AcceptedChanges changes = accepted_changes(original->entries, needed, obsolete);
  AcceptedUpdate update{bytes, changes.added.size(), changes.after.size()};
  if (update.all > kMaxAcceptedWeaknesses) {
    return failure(400, "BadRequest",
                   fmt::format("{}: more than {} weaknesses; use limits with a sign, such as 'downtime>+0'", path,
                               kMaxAcceptedWeaknesses));
  }
  if (!bytes.empty() && changes.added.empty() && changes.removed.empty() && changes.worsts.empty()) return update;
  const auto refusal = failure(400, "BadRequest",
                               path + ": cannot be updated without changing the rest of it; begin each entry on a "
                                      "line of its own with \"- \", and use no aliases");
  const std::string text = with_editable_list(*decoded, *original);
  const auto document = read_accepted_document(text, path);
  if (!document || !document->yaml.key_positions.contains("/accepted")) return refusal;
  AcceptedLines lines(text, *document);
  if (!lines.has_found_all_entries()) return refusal;
  for (const auto& [index, worst] : changes.worsts) lines.set_worst(index, worst);
  std::set<std::string> written_anyway = {""};
  for (const AcceptedWeakness& entry : changes.added) written_anyway.insert(entry.reason);
  for (const std::size_t index : changes.removed) {
    const AcceptedWeakness& entry = original->entries[index];
    const bool may_be_renamed = !changes.added.empty() && !written_anyway.contains(entry.reason);
    update.removed.push_back({entry, may_be_renamed || lines.has_comment(index)});
    lines.remove(index, update.removed.back().is_comment_now);
  }
  const std::string edited = lines.finish(changes.added, changes.after.empty());
  const auto read_back = parse_accepted_file(edited, path);
  if (!read_back || accepted_entries_text(*read_back) != accepted_entries_text(changes.after)) return refusal;
  update.bytes = encoded_like(bytes, edited);
  return update;
}

}  // namespace kubeloop::simulator
