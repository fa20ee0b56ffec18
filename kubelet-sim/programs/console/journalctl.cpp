// `journalctl` on a node: prints and follows the journal of its services.
#include <fmt/format.h>

#include "kubelet-sim/programs/console/programs.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct JournalQuery {
  std::set<std::string> services;  // empty: all
  std::uint64_t after = 0;         // the number of the last entry that was printed
  std::size_t count = SIZE_MAX;    // of the newest entries
  WallTime since{};
  std::string part;  // of the text
  bool has_only_errors = false, is_reversed = false, is_bare = false;

  bool matches(const JournalEntry& entry) const {
    return entry.number > after && entry.at >= since && (services.empty() || services.contains(entry.service)) &&
           (entry.is_error || !has_only_errors) && entry.text.contains(part);
  }
};

std::string journal_text(const Machine& machine, const JournalQuery& query) {
  std::vector<const JournalEntry*> entries;
  for (auto at = machine.journal.rbegin(); at != machine.journal.rend() && entries.size() < query.count; ++at) {
    if (query.matches(*at)) entries.push_back(&*at);
  }
  if (!query.is_reversed) std::ranges::reverse(entries);
  std::string text;
  for (const auto* entry : entries) {
    if (!query.is_bare) {
      text += fmt::format("{} {} {}: ", node_time_text(entry->at, "%b %d %T"), machine.node.name, entry->writer);
    }
    text += entry->text + "\n";
  }
  return text;
}

// "5 minutes ago", "-1h", "today", "2026-01-01" or "2026-01-01 10:30:00".
std::optional<WallTime> journal_time(std::string text, WallTime now) {
  const WallTime today = std::chrono::floor<std::chrono::days>(now);
  if (text == "today" || text == "yesterday") return text == "today" ? today : today - 24h;
  if (text == "now") return now;
  if (text.starts_with('-') || text.ends_with(" ago")) {
    std::erase_if(text, [](char c) { return c == ' ' || c == '-'; });
    const auto length = sleep_length(text.substr(0, text.find_first_of("smhd") + 1));
    return length ? std::optional(now - *length) : std::nullopt;
  }
  constexpr std::string_view kMidnight = "0000-00-00T00:00:00Z";
  std::ranges::replace(text, ' ', 'T');
  return api::parse_time(text + std::string(kMidnight.substr(std::min(text.size(), kMidnight.size()))));
}

}  // namespace

void print_journal_of(const Machine& machine, Shell& shell, const std::string& service, std::size_t count) {
  JournalQuery query;
  query.services = {service};
  query.count = count;
  shell.print(journal_text(machine, query));
}

int run_journalctl(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (!options.operands.empty()) {
    return shell.fail(fmt::format("Failed to add match '{}': Invalid argument", options.operands[0]));
  }
  const auto since = options.has('S') ? journal_time(options.value('S'), shell.process().wall()) : WallTime{};
  if (!since) return shell.fail("Failed to parse timestamp: " + options.value('S'));
  JournalQuery query;
  query.since = *since;
  for (const auto& [letter, value] : options.options) {
    if (letter == 'u') query.services.insert(service_name(value));
  }
  const std::string count = options.value('n', options.has('f') ? "" : "all");
  if (count != "all") query.count = count.empty() ? 10 : static_cast<std::size_t>(whole_number(count));
  query.part = options.value('g');
  query.has_only_errors = !std::string_view("info debug 6 7").contains(options.value('p'));
  query.is_reversed = options.has('r');
  query.is_bare = options.value('o') == "cat";
  if (!options.has('f')) {
    const std::string text = journal_text(machine, query);
    shell.print(text.empty() ? "-- No entries --\n" : text);
    return 0;
  }
  for (;; query.count = SIZE_MAX) {
    const std::string text = journal_text(machine, query);
    query.after = machine.journal.back().number;
    if (!text.empty()) shell.print(text);
    if (query.after == machine.journal.back().number && !shell.process().wait(machine.journal_changed)) return 0;
  }
}

}  // namespace kubeloop::kubelet_sim
