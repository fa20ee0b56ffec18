// Words the entries of .kubeloop.yaml, their comments, and the summary for the terminal.
#include "features/manifests/provided/declare.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/provided/yaml_appending.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"
#include "scenario-runner/language/accepted_entries.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr const char* kNewProjectText =
    "# What the target cluster provides to the manifests. `kubeloop run` assumes that all of it exists and works.\n"
    "# Remove an entry if the cluster does not have it.\n"
    "format: 1\n";
constexpr std::size_t kDeclaredLineWidth = 100;

// "a, b and 3 more"
template <class Names>
std::string first_few_names(const Names& names) {
  constexpr std::size_t kMostShown = 3;
  std::vector<std::string> shown(names.begin(), names.end());
  const std::string more = shown.size() > kMostShown ? fmt::format(" and {} more", shown.size() - kMostShown) : "";
  shown.resize(std::min(shown.size(), kMostShown));
  return printable_line(fmt::format("{}{}", fmt::join(shown, ", "), more));
}

std::string need_in_words(const Need& need) {
  const bool is_plain = need.namespace_.empty() || need.namespace_ == "default";
  const std::string name = fmt::format("{} {}{}", need.kind, is_plain ? "" : need.namespace_ + "/", need.name);
  return need.details.empty() || need.is_open ? name : fmt::format("{} ({})", name, first_few_names(need.details));
}

CommentedEntry entry_for_need(const Need& need, const json& value) {
  std::string comment = "needed by " + first_few_names(need.users);
  if (need.is_open && !need.details.empty()) comment += "; among others, for " + first_few_names(need.details);
  return {comment, flow_yaml(value, {"name", "namespace"})};
}

json declared_value(const DeclarableKind& kind, const Need& need) {
  if (!kind.is_namespaced) return need.name;
  json value = {{"name", need.name}, {"namespace", need.namespace_}};
  for (const std::string& detail : need.is_open ? std::set<std::string>() : need.details)
    value[kind.details].push_back(need.kind == "Service" ? json(leading_number<int>(detail)) : json(detail));
  return value;
}

Result<std::string> with_declared_list(const std::string& text, const std::string& key,
                                       const std::vector<CommentedEntry>& entries, std::size_t room) {
  if (entries.empty()) return text;
  if (entries.size() > room)
    return failure(400, "BadRequest", fmt::format("\"{}\" has no room for {} more entries", key, entries.size()));
  if (auto longer = with_list_entries(text, key, entries)) return std::move(*longer);
  std::string message = fmt::format("cannot add to \"{}\" without changing the rest; add this by hand:", key);
  for (const CommentedEntry& entry : entries) message += "\n- " + entry.text;
  return failure(400, "BadRequest", message);
}

std::string declared_lines(std::string_view lead, const std::string& text) {
  constexpr std::size_t kIndent = 6;
  return wrap_words(std::string(lead), printable_line(text), kIndent, kDeclaredLineWidth);
}

}  // namespace

std::string declaration_summary(const std::string& path, const Needs& needs, const std::vector<LeftOut>& left_out) {
  std::string declared;
  std::string doubted;
  for (const Need& need : needs) {
    const std::string line = fmt::format("{}, for {}", need_in_words(need), first_few_names(need.users));
    (need.doubt.empty() ? declared : doubted) +=
        declared_lines("  ", need.doubt.empty() ? line : line + ": " + need.doubt);
  }
  for (const LeftOut& entry : left_out)
    declared += entry.accepted ? "" : declared_lines("  accepted: ", entry.sentence());
  std::string text = declared.empty() ? "Nothing was added to " + printable_line(path) + ".\n"
                                      : fmt::format("Added to {}:\n{}", printable_line(path), declared);
  if (!doubted.empty()) text += "Not added; correct the manifests, or add it yourself:\n" + doubted;
  if (!declared.empty())
    text += "Remove from the file what your cluster does not have, and run again without --declare.\n";
  return text;
}

Result<std::string> with_declared_needs(std::string text, const Needs& needs,
                                        const std::vector<AcceptedEntry>& accepted) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  const std::string mark(text.starts_with(kByteOrderMark) ? kByteOrderMark : "");
  text.erase(0, mark.size());
  if (trim(text).empty()) text = kNewProjectText;
  const auto documents = api::parse_yaml(text, kProjectFileName);
  if (!documents) return failure(documents.error());
  const json before = documents->empty() ? json() : documents->front().value;
  if (const auto at = ("\n" + text).find("\nformat: 1"); at != std::string::npos && !accepted.empty())
    text.replace(at, std::string_view("format: 1").size(), "format: 2");
  Result<std::string> longer = std::move(text);
  for (const DeclarableKind& kind : declarable_kinds()) {
    if (!longer) break;
    std::vector<CommentedEntry> entries;
    for (const Need& need : needs) {
      if (need.kind == kind.kind && need.doubt.empty())
        entries.push_back(entry_for_need(need, declared_value(kind, need)));
    }
    const std::size_t limit = kind.kind == kDeclaredImage ? kMaxBehaviours : kMaxProjectEntries;
    longer = with_declared_list(*longer, kind.key, entries, limit - api::member_of(before, kind.key).size());
  }
  std::vector<CommentedEntry> entries;
  entries.reserve(accepted.size());
  for (const AcceptedEntry& entry : accepted) entries.push_back({"not checked", accepted_entry_yaml(entry)});
  if (longer)
    longer =
        with_declared_list(*longer, "accept", entries, kMaxAcceptedEntries - api::member_of(before, "accept").size());
  return longer ? mark + *longer : longer;
}

std::string declare_hint(const Needs& needs) {
  std::vector<std::string> names;
  for (const Need& need : needs) {
    if (need.doubt.empty()) names.push_back(need_in_words(need));
  }
  if (names.empty()) return "";
  return declared_lines("note: ", fmt::format("the manifests need {}. If your cluster provides that, add --declare, "
                                              "which writes it into {}",
                                              first_few_names(names), kProjectFileName));
}

}  // namespace kubeloop::simulator
