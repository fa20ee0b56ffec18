// Commands that compare texts: cmp, diff, and the checksums.
#include <fmt/format.h>

#include <array>

#include "libs/base/crypto/checksum.hpp"
#include "libs/base/line_diff.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

int compare_bytes(Shell& shell, const CommandLine& options, Stream& first, Stream& second) {
  for (std::int64_t bytes = 1, lines = 1;;) {
    const std::string a = shell.read_exactly(first, kPipeBytes), b = shell.read_exactly(second, kPipeBytes);
    shell.scan(a.size() / 2);
    const auto [in_a, in_b] = std::ranges::mismatch(a, b);
    bytes += in_a - a.begin();
    lines += std::count(a.begin(), in_a, '\n');
    if (a == b && !a.empty()) continue;
    if (a == b || options.has('s')) return a != b;
    if (in_a == a.end() || in_b == b.end()) return shell.fail("cmp: EOF on " + options.operands[in_a != a.end()]);
    shell.print(
        fmt::format("{} {} differ: char {}, line {}\n", options.operands[0], options.operands[1], bytes, lines));
    return 1;
  }
}

// What `diff` prints without options: "2c2", "< old", "---", "> new".
std::string plain_diff(std::string_view unified) {
  std::string result;
  std::int64_t old_line = 0, new_line = 0;
  Words removed, added;
  auto range = [](std::int64_t next, std::size_t count) {
    auto first = next - static_cast<std::int64_t>(count);
    return count < 2 ? std::to_string(count == 0 ? next - 1 : first) : fmt::format("{},{}", first, next - 1);
  };
  auto finish = [&] {
    if (removed.empty() && added.empty()) return;
    char kind = removed.empty() ? 'a' : added.empty() ? 'd' : 'c';
    result += fmt::format("{}{}{}\n", range(old_line, removed.size()), kind, range(new_line, added.size()));
    for (const auto& row : std::exchange(removed, {})) result += "< " + row + "\n";
    if (kind == 'c') result += "---\n";
    for (const auto& row : std::exchange(added, {})) result += "> " + row + "\n";
  };
  for (auto row : split(unified, '\n')) {
    if (row.starts_with("@@")) {
      finish();
      old_line = whole_number(row.substr(row.find('-') + 1));
      new_line = whole_number(row.substr(row.find('+') + 1));
    } else if (row.starts_with('-')) {
      removed.emplace_back(row.substr(1));
      ++old_line;
    } else if (row.starts_with('+')) {
      added.emplace_back(row.substr(1));
      ++new_line;
    } else if (!row.empty()) {
      finish();
      ++old_line;
      ++new_line;
    }
  }
  finish();
  return result;
}

}  // namespace

int play_checksum(Shell& shell, const Words& line) {
  using enum crypto::Checksum;
  static const std::map<std::string_view, crypto::Checksum> kKinds = {{"md5sum", kMd5},       {"sha1sum", kSha1},
                                                                      {"sha224sum", kSha224}, {"sha256sum", kSha256},
                                                                      {"sha384sum", kSha384}, {"sha512sum", kSha512}};
  const CommandLine options(shell, line);
  int status = 0;
  auto sum_of = [&](const std::string& path) {
    std::string sum;
    status |= for_each_input(shell, line, {path}, [&](Stream& stream) {
      sum = crypto::checksum_hex(kKinds.at(base_name(line[0])), [&] {
        std::string piece = shell.read(stream);
        shell.scan(piece.size() / 2);
        return piece;
      });
    });
    return sum;
  };
  auto check = [&](std::string&& row, bool /*has_end*/) {
    const auto space = std::min(row.find(' '), row.size());
    const std::string path = row.substr(std::min(row.find_first_not_of(" *", space), row.size()));
    const bool is_right = sum_of(path) == row.substr(0, space);
    if (!options.has('s') && !(is_right && options.has('q')))
      shell.print(fmt::format("{}: {}\n", path, is_right ? "OK" : "FAILED"));
    if (!is_right) status = 1;
  };
  if (options.has('c')) return for_each_line(shell, line, options.operands, check) != 0 ? 1 : status;
  for (const auto& path : options.operands.empty() ? Words{"-"} : options.operands) {
    if (const auto sum = sum_of(path); !sum.empty()) shell.print(fmt::format("{}  {}\n", sum, path));
  }
  return status;
}

// cmp and diff.
int play_diff(Shell& shell, const Words& line) {
  constexpr std::int64_t kMaxLines = 600;  // of both files; unified_diff() cannot pause
  const CommandLine options(shell, line);
  const Words& paths = options.operands;
  if (paths.size() < 2) return shell.fail(fmt::format("{}: missing operand", line[0]), 2);
  std::array<StreamPointer, 2> streams;
  for (std::size_t i = 0; i < 2; ++i) {
    streams[i] = paths[i] == "-" ? shell.input() : shell.open(paths[i]).value_or(nullptr);
    if (!streams[i]) return report_missing(shell, line, paths[i]), 2;
  }
  if (base_name(line[0]) == "cmp") return compare_bytes(shell, options, *streams[0], *streams[1]);
  std::string before = shell.read_all(*streams[0]), after = shell.read_all(*streams[1]);
  if (before == after && options.has('s'))
    shell.print(fmt::format("Files {} and {} are identical\n", paths[0], paths[1]));
  if (before == after) return 0;
  const auto lines = std::ranges::count(before, '\n') + std::ranges::count(after, '\n');
  if (options.has('q') || lines > kMaxLines)
    return shell.print(fmt::format("Files {} and {} differ\n", paths[0], paths[1])), 1;
  shell.process().work(kCommandCost * lines * lines / 10);
  if (before.ends_with('\n') && after.ends_with('\n')) before.pop_back(), after.pop_back();
  const std::string difference = unified_diff(before, after);
  shell.print(options.has('u') || shell.has_busybox()
                  ? fmt::format("--- {}\n+++ {}\n{}", paths[0], paths[1], difference)
                  : plain_diff(difference));
  return 1;
}

}  // namespace kubeloop::kubelet_sim
