// Commands about the order of lines: sort, uniq and shuf.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// What "-k 2,3nr" says: from which field to which, and how to compare.
struct SortKey {
  std::size_t from = 1, to = 0, from_sign = 1;  // to 0: until the end of the line
  std::string ways;                             // the letters n, r, f, ...
};

SortKey key_of(const std::string& text) {
  SortKey key;
  auto comma = text.find(',');
  std::string first = text.substr(0, comma), second = comma == std::string::npos ? "" : text.substr(comma + 1);
  key.from = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(first), 1));
  if (auto dot = first.find('.'); dot != std::string::npos) {
    key.from_sign = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(first.substr(dot + 1)), 1));
  }
  key.to = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(second), 0));
  for (char c : first + second) {
    if (std::isalpha(static_cast<unsigned char>(c)) != 0) key.ways += c;
  }
  return key;
}

// The part of the line that a key names. Without a separator, a field begins with the spaces before it.
std::string_view key_text(std::string_view row, const SortKey& key, const std::string& separator) {
  std::size_t at = 0, begin = row.size(), end = row.size();
  for (std::size_t field = 1; at <= row.size(); ++field) {
    if (field == key.from) begin = at;
    std::size_t stop = at;
    if (separator.empty()) {
      while (stop < row.size() && is_space(row[stop])) ++stop;
      while (stop < row.size() && !is_space(row[stop])) ++stop;
    } else {
      stop = std::min(row.find(separator[0], at), row.size());
    }
    if (field == key.to) {
      end = stop;
      break;
    }
    if (stop == row.size()) break;
    at = separator.empty() ? stop : stop + 1;
  }
  begin = std::min(begin + key.from_sign - 1, row.size());
  return row.substr(begin, std::max(end, begin) - begin);
}

// "10K" < "2M".
double human_number(const std::string& text) {
  char* end = nullptr;
  double value = std::strtod(text.c_str(), &end);
  if (std::isnan(value)) return 0;
  auto unit = std::string_view("KMGTP").find(static_cast<char>(std::toupper(static_cast<unsigned char>(*end))));
  if (*end == '\0' || unit == std::string_view::npos) return value;
  for (std::size_t i = 0; i <= unit; ++i) value *= 1024;
  return value;
}

double plain_number(std::string_view text) {
  while (!text.empty() && is_space(text[0])) text.remove_prefix(1);
  if (text.starts_with('+')) text.remove_prefix(1);
  double value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value, std::chars_format::fixed);
  return std::isnan(value) ? 0 : value;
}

// Compares versions: each run of digits counts as a number.
int compare_versions(std::string_view a, std::string_view b) {
  const auto rank = [](char c) { return std::tuple(c != '~', std::isalnum(static_cast<unsigned char>(c)) == 0, c); };
  while (!a.empty() && !b.empty()) {
    if (is_digit(a[0]) && is_digit(b[0])) {
      std::size_t i = 0, j = 0;
      while (i < a.size() && is_digit(a[i])) ++i;
      while (j < b.size() && is_digit(b[j])) ++j;
      std::int64_t x = whole_number(a.substr(0, i)), y = whole_number(b.substr(0, j));
      if (x != y) return x < y ? -1 : 1;
      a.remove_prefix(i);
      b.remove_prefix(j);
    } else {
      if (a[0] != b[0]) return rank(a[0]) < rank(b[0]) ? -1 : 1;
      a.remove_prefix(1);
      b.remove_prefix(1);
    }
  }
  return a.empty() && b.empty() ? 0 : a.empty() ? -1 : 1;
}

int compare_keys(std::string_view a, std::string_view b, const std::string& ways) {
  int order = 0;
  if (ways.find_first_of("ngh") != std::string::npos) {
    double x = 0, y = 0;
    if (ways.contains('h')) {
      x = human_number(std::string(a));
      y = human_number(std::string(b));
    } else {
      x = plain_number(a);
      y = plain_number(b);
    }
    order = x < y ? -1 : x > y ? 1 : 0;
  } else if (ways.contains('V')) {
    order = compare_versions(a, b);
  } else {
    while (ways.contains('b') && !a.empty() && is_space(a[0])) a.remove_prefix(1);
    while (ways.contains('b') && !b.empty() && is_space(b[0])) b.remove_prefix(1);
    order = ways.contains('f') ? to_lower(a).compare(to_lower(b)) : a.compare(b);
  }
  return ways.contains('r') ? -order : order;
}

}  // namespace

int play_sort(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  std::string ways, separator = options.value('t');
  for (const auto& [letter, value] : options.options) {
    if (letter.size() == 1 && std::string_view("nrfghVb").contains(letter)) ways += letter;
  }
  std::vector<SortKey> keys;
  for (const auto& key : options.values('k')) {
    keys.push_back(key_of(key));
    if (keys.back().ways.find_first_not_of("nrfghVb") != std::string::npos)
      refuse_unknown(shell, "sort", "the key " + key);
    if (keys.back().ways.empty()) keys.back().ways = ways;
  }
  Words rows;
  const auto keep = [&](std::string&& text, bool /*has_end*/) {
    shell.use_memory(sizeof text + text.size());
    rows.push_back(std::move(text));
  };
  const auto keep_all = [&](Stream& stream) {
    const std::string all = shell.read_all(stream);
    for (std::size_t at = 0; at < all.size(); at += rows.back().size() + 1)
      keep(all.substr(at, all.find('\0', at) - at), true);
  };
  const int status = options.has('z') ? for_each_input(shell, line, options.operands, keep_all)
                                      : for_each_line(shell, line, options.operands, keep);
  if (!shell.is_live()) return status;
  auto compare = [&](const std::string& a, const std::string& b) {
    shell.scan((10 + a.size() + b.size()) * (1 + keys.size()));
    if (keys.empty()) return compare_keys(a, b, ways);
    for (const auto& key : keys) {
      int order = compare_keys(key_text(a, key, separator), key_text(b, key, separator), key.ways);
      if (order != 0) return order;
    }
    return 0;
  };
  if (options.has('c') || options.has('C')) {
    const auto wrong =
        std::ranges::is_sorted_until(rows, [&](const auto& a, const auto& b) { return compare(a, b) < 0; });
    if (wrong == rows.end()) return status;
    if (options.has('C')) return 1;
    return shell.fail(fmt::format("sort: {}:{}: disorder: {}", options.operands.empty() ? "-" : options.operands[0],
                                  wrong - rows.begin() + 1, *wrong));
  }
  // Lines with the same keys are compared as a whole, unless only one of them remains.
  bool is_unique = options.has('u');
  std::ranges::stable_sort(rows, [&](const std::string& a, const std::string& b) {
    int order = compare(a, b);
    if (order == 0 && !is_unique && !options.has('s')) order = ways.contains('r') ? b.compare(a) : a.compare(b);
    return order < 0;
  });
  if (is_unique) {
    auto rest = std::ranges::unique(rows, [&](const auto& a, const auto& b) { return compare(a, b) == 0; });
    rows.erase(rest.begin(), rows.end());
  }
  std::string text;
  for (const auto& row : rows) text += row + (options.has('z') ? '\0' : '\n');
  if (options.has('o')) return shell.write_file(options.value('o'), text) ? status : 2;
  shell.print(text);
  return status;
}

int play_shuf(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string range = options.value('i');
  const std::size_t low = byte_count(range), high = byte_count(range.substr(range.find('-') + 1));
  Words rows = options.has('e') ? options.operands : Words();
  auto keep = [&](std::string&& text, bool /*has_end*/) {
    shell.use_memory(sizeof text + text.size());
    rows.push_back(std::move(text));
  };
  if (high < low) return shell.fail("shuf: invalid input range: '" + range + "'");
  if (range.empty() && !options.has('e') && for_each_line(shell, line, options.operands, keep) != 0) return 1;
  const std::size_t count = range.empty() ? rows.size() : high - low + 1;
  const std::size_t wanted = options.has('n') ? std::min(byte_count(options.value('n')), count) : count;
  // A Fisher-Yates shuffle that stores only the positions that have changed, because the range may be huge.
  std::map<std::size_t, std::size_t> moved;
  auto at = [&](std::size_t i) -> std::size_t& { return moved.try_emplace(i, i).first->second; };
  for (std::size_t i = 0; i < wanted; ++i) {
    std::swap(at(i), at(i + shell.container().rng.below(count - i)));
    shell.print((range.empty() ? rows[at(i)] : std::to_string(low + at(i))) + "\n");
    moved.erase(i);
    shell.use_memory(sizeof moved);
  }
  return 0;
}

int play_uniq(Shell& shell, const Words& line) {
  CommandLine options(shell, line);
  std::string last;
  int count = 0;
  auto show = [&] {
    bool is_wanted = count > 0 && (!options.has('d') || count > 1) && (!options.has('u') || count == 1);
    if (is_wanted) shell.print((options.has('c') ? fmt::format("{:7} ", count) : "") + last + "\n");
  };
  const auto compared = [&](std::string_view text) {
    text = key_text(text, {.from = byte_count(options.value('f')) + 1, .from_sign = byte_count(options.value('s')) + 1},
                    "");
    if (options.has('w')) text = text.substr(0, byte_count(options.value('w')));
    return options.has('i') ? to_lower(text) : std::string(text);
  };
  const Words& files = options.operands;
  if (files.size() > 1) return shell.fail("uniq: an output file is not simulated; use >", 2);
  int status = for_each_line(shell, line, files, [&](std::string&& text, bool /*has_end*/) {
    bool is_same = count > 0 && compared(text) == compared(last);
    if (!is_same) {
      show();
      count = 0;
      last = std::move(text);
    }
    ++count;
  });
  show();
  return status;
}

}  // namespace kubeloop::kubelet_sim
