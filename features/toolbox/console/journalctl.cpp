// `journalctl` on a node: prints and follows the journal of its services.
#include <fmt/format.h>

#include "features/toolbox/console/programs.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct JournalQuery {
  Words services, writers;       // patterns and names; empty: all
  std::uint64_t after = 0;       // the number of the last entry that was printed
  std::size_t count = SIZE_MAX;  // of the newest entries
  WallTime since{}, until = WallTime::max();
  std::optional<RegularExpression> pattern;  // of the text
  const char* time_format = "%b %d %T";
  bool has_only_errors = false, is_reversed = false, is_bare = false, has_host = true;

  bool matches(const JournalEntry& entry, Process& payer) const {
    if (entry.number <= after || entry.at < since || entry.at > until || (has_only_errors && !entry.is_error))
      return false;
    const auto is_service = [&](const std::string& one) { return matches_pattern(one, entry.service, &payer); };
    if (!services.empty() && std::ranges::none_of(services, is_service)) return false;
    if (!writers.empty() && std::ranges::count(writers, entry.writer.substr(0, entry.writer.find('['))) == 0)
      return false;
    return !pattern || pattern->matches(entry.text);
  }
};

std::string journal_text(const Machine& machine, Shell& shell, const JournalQuery& query) {
  const auto all = machine.journal;  // it may change while a search pauses
  std::vector<const JournalEntry*> entries;
  for (auto at = all.rbegin(); at != all.rend() && entries.size() < query.count; ++at) {
    if (query.matches(*at, shell.process())) entries.push_back(&*at);
  }
  if (!query.is_reversed) std::ranges::reverse(entries);
  std::string text;
  for (const auto* entry : entries) {
    if (!query.is_bare) {
      text += fmt::format("{} {}{}: ", node_time_text(entry->at, query.time_format),
                          query.has_host ? machine.node.name + " " : "", entry->writer);
    }
    text += entry->text + "\n";
  }
  return text;
}

// "5 minutes ago", "-1h", "today", "10:30", "2026-01-01" or "2026-01-01 10:30:00".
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
  if (text.size() > 2 && text[2] == ':') text.insert(0, node_time_text(now, "%F "));
  std::ranges::replace(text, ' ', 'T');
  return api::parse_time(text + std::string(kMidnight.substr(std::min(text.size(), kMidnight.size()))));
}

// Ends the process if it is invalid.
JournalQuery journal_query(Shell& shell, const CommandLine& options) {
  constexpr std::size_t kUsualLines = 10;
  JournalQuery query;
  for (const auto& [option, time] : {std::pair('S', &query.since), std::pair('U', &query.until)}) {
    const auto parsed = options.has(option) ? journal_time(options.value(option), shell.process().wall()) : *time;
    if (!parsed) shell.process().exit(shell.fail("Failed to parse timestamp: " + options.value(option)));
    *time = *parsed;
  }
  for (const auto& unit : options.values('u')) query.services.push_back(service_name(unit));
  query.writers = options.values('t');
  for (const auto& word : options.operands) {
    if (word.starts_with("_SYSTEMD_UNIT=")) {
      query.services.push_back(service_name(word.substr(word.find('=') + 1)));
    } else if (word != "0" || !options.has('b')) {
      refuse_unknown(shell, "journalctl", "the match " + word);
    }
  }
  if (options.has('f')) query.count = kUsualLines;
  if (options.has('n')) query.count = options.value('n') == "all" ? SIZE_MAX : byte_count(options.value('n'));
  if (const std::string text = options.value('g'); !text.empty()) {
    query.pattern = RegularExpression::parse_perl(text, text == to_lower(text), &shell.process());
    if (!query.pattern) refuse_unknown(shell, "journalctl", "the pattern " + text);
  }
  query.has_only_errors = !std::string_view("info debug 6 7").contains(options.value('p'));
  query.is_reversed = options.has('r');
  query.is_bare = options.value('o') == "cat";
  if (options.value('o') == "short-iso") query.time_format = "%FT%T+00:00";
  query.has_host = !options.has("no-hostname");
  return query;
}

}  // namespace

void print_journal_of(const Machine& machine, Shell& shell, const std::string& service, std::size_t count) {
  JournalQuery query;
  query.services = {service};
  query.count = count;
  shell.print(journal_text(machine, shell, query));
}

int run_journalctl(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  JournalQuery query = journal_query(shell, options);
  if (!options.has('f')) {
    const std::string text = journal_text(machine, shell, query);
    shell.print(text.empty() && !options.has('q') ? "-- No entries --\n" : text);
    return 0;
  }
  for (;; query.count = SIZE_MAX) {
    const auto newest = machine.journal.back().number;
    const std::string text = journal_text(machine, shell, query);
    query.after = newest;
    if (!text.empty()) shell.print(text);
    if (query.after == machine.journal.back().number && !shell.process().wait(machine.journal_changed)) return 0;
  }
}

}  // namespace kubeloop::kubelet_sim
