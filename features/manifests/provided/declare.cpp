// Words the entries of .kubeloop.yaml, their comments, and the summary for the terminal.
#include "features/manifests/provided/declare.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <optional>
#include <set>
#include <utility>

#include "features/manifests/provided/project_file.hpp"
#include "features/manifests/provided/yaml_appending.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"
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
  if (need.kind == kDeclaredNodePool) return "nodes " + flow_yaml(need.pool, {"count"});
  const bool is_plain = need.namespace_.empty() || need.namespace_ == "default";
  const std::string name = fmt::format("{} {}{}", need.kind, is_plain ? "" : need.namespace_ + "/", need.name);
  return need.details.empty() || need.is_open ? name : fmt::format("{} ({})", name, first_few_names(need.details));
}

CommentedEntry entry_for_need(const Need& need, const json& value) {
  std::string comment = "needed by " + first_few_names(need.users);
  if (need.is_open && !need.details.empty()) comment += "; among others, for " + first_few_names(need.details);
  if (!need.remark.empty()) comment += "; " + printable_line(need.remark);
  return {comment, flow_yaml(value, {"name", "namespace", "count"})};
}

json declared_value(const DeclarableKind& kind, const Need& need) {
  if (!kind.is_namespaced) return need.name;
  json value = {{"name", need.name}, {"namespace", need.namespace_}};
  for (const std::string& detail : need.is_open ? std::set<std::string>() : need.details)
    value[kind.details].push_back(need.kind == "Service" ? json(leading_number<int>(detail)) : json(detail));
  return value;
}

// After what sets its nodes apart: "gpu", "ssd", "large".
std::string name_for_pool(const json& pool, std::set<std::string>& taken) {
  constexpr std::size_t kLongestName = 40;
  std::string name = pool.contains("zones") ? "zones" : pool.contains("capacity") ? "large" : "more";
  for (const auto& label : api::member_of(pool, "labels").items())
    name = label.value() == "true" || label.value() == "" ? label.key() : label.value().get<std::string>();
  for (const auto& amount : api::member_of(pool, "capacity").items()) {
    if (amount.key().contains('/')) name = amount.key();
  }
  name = to_lower(name.substr(name.rfind('/') + 1, kLongestName));
  std::ranges::replace_if(name, [](unsigned char c) { return std::isalnum(c) == 0; }, '-');
  name = trim(name, "-");
  std::string free = name;
  for (int number = 2; !taken.insert(free).second; ++number) free = fmt::format("{}{}", name, number);
  return free;
}

Result<std::string> with_declared_list(const std::string& text, const std::vector<std::string>& path,
                                       const std::vector<CommentedEntry>& entries, std::size_t room) {
  if (entries.empty()) return text;
  if (entries.size() > room)
    return failure(400, "BadRequest",
                   fmt::format("\"{}\" has no room for {} more entries", path.back(), entries.size()));
  if (auto longer = with_list_entries(text, path, entries)) return std::move(*longer);
  std::string message = fmt::format("cannot add to \"{}\" without changing the rest; add this by hand:", path.back());
  for (const CommentedEntry& entry : entries) message += "\n- " + entry.text;
  return failure(400, "BadRequest", message);
}

Result<std::string> with_declared_pools(std::string text, const json& cluster, const Needs& needs) {
  const json& pools = api::member_of(cluster, "nodePools");
  std::set<std::string> taken = {"", "node"};
  for (const json& pool : pools) taken.insert(api::text_at(pool, "name"));
  std::vector<CommentedEntry> entries;
  for (const Need& need : needs) {
    if (need.kind != kDeclaredNodePool || !need.doubt.empty()) continue;
    json pool = need.pool;
    pool["name"] = name_for_pool(pool, taken);
    entries.push_back(entry_for_need(need, pool));
  }
  // A cluster with pools has no plain nodes unless it says so.
  if (!entries.empty() && pools.empty() && !cluster.contains("nodes"))
    text = with_yaml_member(text, {"cluster", "nodes"}, ClusterSpec().nodes).value_or(text);
  return with_declared_list(text, {"cluster", "nodePools"}, entries, kMaxPools - pools.size());
}

std::string declared_lines(std::string_view lead, const std::string& text) {
  constexpr std::size_t kIndent = 6;
  return wrap_words(std::string(lead), printable_line(text), kIndent, kDeclaredLineWidth);
}

}  // namespace

std::string declaration_summary(const std::string& path, const Needs& needs) {
  std::string declared;
  std::string doubted;
  for (const Need& need : needs) {
    const std::string line = fmt::format("{}, for {}", need_in_words(need), first_few_names(need.users));
    (need.doubt.empty() ? declared : doubted) +=
        declared_lines("  ", need.doubt.empty() ? line : line + ": " + need.doubt);
  }
  std::string text = declared.empty() ? "Nothing was added to " + printable_line(path) + ".\n"
                                      : fmt::format("Added to {}:\n{}", printable_line(path), declared);
  if (!doubted.empty()) text += "Not added; correct the manifests, or add it yourself:\n" + doubted;
  if (!declared.empty())
    text += "Remove from the file what your cluster does not have, and run again without --declare.\n";
  return text;
}

Result<std::string> with_declared_needs(std::string text, const Needs& needs) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  const std::string mark(text.starts_with(kByteOrderMark) ? kByteOrderMark : "");
  text.erase(0, mark.size());
  if (trim(text).empty()) text = kNewProjectText;
  const auto documents = api::parse_yaml(text, kProjectFileName);
  if (!documents) return failure(documents.error());
  const json before = documents->empty() ? json() : documents->front().value;
  Result<std::string> longer = with_declared_pools(std::move(text), api::member_of(before, "cluster"), needs);
  for (const DeclarableKind& kind : declarable_kinds()) {
    if (!longer) break;
    std::vector<CommentedEntry> entries;
    for (const Need& need : needs) {
      if (need.kind == kind.kind && need.doubt.empty())
        entries.push_back(entry_for_need(need, declared_value(kind, need)));
    }
    const std::size_t limit = kind.kind == kDeclaredImage ? kMaxBehaviours : kMaxProjectEntries;
    longer = with_declared_list(*longer, {kind.key}, entries, limit - api::member_of(before, kind.key).size());
  }
  return longer ? mark + *longer : longer;
}

std::string declare_hint(const Needs& needs) {
  std::vector<std::string> names;
  for (const Need& need : needs) {
    if (need.doubt.empty()) names.push_back(need.kind == kDeclaredNodePool ? "other nodes" : need_in_words(need));
  }
  if (names.empty()) return "";
  names.erase(std::ranges::unique(names).begin(), names.end());
  return declared_lines("note: ", fmt::format("the manifests need {}. If your cluster provides that, add --declare, "
                                              "which writes it into {}",
                                              first_few_names(names), kProjectFileName));
}

}  // namespace kubeloop::simulator
