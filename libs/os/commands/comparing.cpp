// Commands that compare bytes: cmp and the checksums.
#include <fmt/format.h>

#include <array>

#include "libs/base/crypto/checksum.hpp"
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

// Nobody knows the bytes of a program, so all programs would count as equal.
void refuse_program_file(Shell& shell, const std::string& path) {
  const auto file = shell.find_file(path);
  if (!file || file->kind != File::Kind::kProgram) return;
  shell.fail(fmt::format("kubeloop: {} is a simulated program, and has none of the real one's bytes", path));
  shell.process().exit(shell.container().is_machine ? 2 : not_simulated(shell));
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
    refuse_program_file(shell, path);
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
    if (row.empty()) return;
    const auto space = std::min(row.find(' '), row.size());
    const std::string path = row.substr(std::min(row.find_first_not_of(" *", space), row.size()));
    if (options.has("ignore-missing") && !shell.has_file(path)) return;
    const std::string sum = sum_of(path);
    const bool is_right = sum == to_lower(row.substr(0, space));
    if (!options.has('s') && !(is_right && options.has("quiet")))
      shell.print(fmt::format("{}: {}{}\n", path, is_right ? "OK" : "FAILED", sum.empty() ? " open or read" : ""));
    if (!is_right) status = 1;
  };
  if (options.has('c')) return for_each_line(shell, line, options.operands, check) != 0 ? 1 : status;
  for (const auto& path : options.operands.empty() ? Words{"-"} : options.operands) {
    if (const auto sum = sum_of(path); !sum.empty())
      shell.print(fmt::format("{} {}{}\n", sum, options.has('b') ? '*' : ' ', path));
  }
  return status;
}

int play_cmp(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& paths = options.operands;
  if (paths.size() < 2) return shell.fail(fmt::format("{}: missing operand", line[0]), 2);
  std::array<StreamPointer, 2> streams;
  for (std::size_t i = 0; i < 2; ++i) {
    refuse_program_file(shell, paths[i]);
    streams[i] = paths[i] == "-" ? shell.input() : shell.open(paths[i]).value_or(nullptr);
    if (!streams[i]) return report_missing(shell, line, paths[i]), 2;
  }
  return compare_bytes(shell, options, *streams[0], *streams[1]);
}

}  // namespace kubeloop::kubelet_sim
