// Commands that compare texts: cmp, diff, and the checksums.
#include <fmt/format.h>

#include <array>
#include <bit>
#include <cmath>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/line_diff.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string hex_of(std::string_view bytes) {
  std::string text;
  for (char c : bytes) text += fmt::format("{:02x}", static_cast<unsigned char>(c));
  return text;
}

// MD5 (RFC 1321).
std::string md5(std::string text) {
  static constexpr std::array<std::array<int, 4>, 4> kShifts = {
      {{7, 12, 17, 22}, {5, 9, 14, 20}, {4, 11, 16, 23}, {6, 10, 15, 21}}};
  std::array<std::uint32_t, 4> state = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476};
  std::uint64_t bits = text.size() * 8;
  text += '\x80';
  while (text.size() % 64 != 56) text += '\0';
  for (int i = 0; i < 8; ++i) text += static_cast<char>(bits >> (8 * i));
  for (std::size_t block = 0; block < text.size(); block += 64) {
    auto [a, b, c, d] = state;
    for (std::uint32_t i = 0; i < 64; ++i) {
      std::uint32_t mixed = i < 16   ? (b & c) | (~b & d)
                            : i < 32 ? (d & b) | (~d & c)
                            : i < 48 ? b ^ c ^ d
                                     : c ^ (b | ~d);
      std::uint32_t place = (i < 16 ? i : i < 32 ? 5 * i + 1 : i < 48 ? 3 * i + 5 : 7 * i) % 16, word = 0;
      for (std::uint32_t k = 0; k < 4; ++k) {
        word |= static_cast<std::uint32_t>(static_cast<unsigned char>(text[block + place * 4 + k])) << (8 * k);
      }
      auto constant = static_cast<std::uint32_t>(std::floor(std::abs(std::sin(i + 1.0)) * 4294967296.0));
      std::uint32_t next = b + std::rotl(a + mixed + constant + word, kShifts[i / 16][i % 4]);
      a = d;
      d = c;
      c = b;
      b = next;
    }
    state = {state[0] + a, state[1] + b, state[2] + c, state[3] + d};
  }
  std::string digest;
  for (auto part : state) {
    for (int i = 0; i < 4; ++i) digest += static_cast<char>(part >> (8 * i));
  }
  return digest;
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
  CommandLine options(line, "");
  std::string_view name = base_name(line[0]);
  auto sum = [&](const std::string& text) {
    return name == "md5sum"    ? hex_of(md5(text))
           : name == "sha1sum" ? hex_of(crypto::sha1(text))
                               : crypto::sha256_hex(text);
  };
  Words files = options.operands;
  if (files.empty()) files.emplace_back("-");
  int status = 0;
  for (const auto& file : files) {
    if (file != "-" && (!shell.has_file(file) || shell.has_folder(file))) {
      status = report_missing(shell, line, file);
      continue;
    }
    std::string text = file == "-" ? shell.read_all() : shell.text_of_file(file);
    if (!options.has('c')) {
      shell.print(fmt::format("{}  {}\n", sum(text), file));
      continue;
    }
    for (auto row : split(text, '\n')) {
      auto space = row.find(' ');
      if (space == std::string_view::npos) continue;
      std::string checked(row.substr(std::min(space + 2, row.size())));
      bool is_right = shell.has_file(checked) && sum(shell.text_of_file(checked)) == row.substr(0, space);
      shell.print(fmt::format("{}: {}\n", checked, is_right ? "OK" : "FAILED"));
      if (!is_right) status = 1;
    }
  }
  return status;
}

// cmp and diff.
int play_diff(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  if (options.operands.size() < 2) return shell.fail(fmt::format("{}: missing operand", line[0]), 2);
  std::array<std::string, 2> texts;
  for (std::size_t i = 0; i < 2; ++i) {
    const std::string& file = options.operands[i];
    if (file != "-" && (!shell.has_file(file) || shell.has_folder(file))) return report_missing(shell, line, file), 2;
    texts[i] = file == "-" ? shell.read_all() : shell.text_of_file(file);
  }
  const auto& [before, after] = texts;
  if (before == after) return 0;
  const std::string &first = options.operands[0], &second = options.operands[1];
  if (base_name(line[0]) == "cmp") {
    std::size_t at = 0, row = 1;
    for (; at < std::min(before.size(), after.size()) && before[at] == after[at]; ++at)
      row += before[at] == '\n' ? 1 : 0;
    if (!options.has('s')) shell.print(fmt::format("{} {} differ: byte {}, line {}\n", first, second, at + 1, row));
  } else if (options.has('q')) {
    shell.print(fmt::format("Files {} and {} differ\n", first, second));
  } else {
    constexpr std::size_t kMostCompared = 20'000;  // comparing takes long
    bool is_long = before.size() + after.size() > kMostCompared;
    std::string difference = is_long ? "" : unified_diff(before, after);
    shell.print(options.has('u') ? fmt::format("--- {}\n+++ {}\n{}", first, second, difference)
                                 : plain_diff(difference));
  }
  return 1;
}

}  // namespace kubeloop::kubelet_sim
