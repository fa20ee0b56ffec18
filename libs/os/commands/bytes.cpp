// Commands that copy, encode and compress bytes piece by piece: dd, truncate, base64, od, xxd and gzip.
#include <fmt/format.h>
#include <zlib.h>
#include <algorithm>
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kDumpRowBytes = 16;

// Makes the file this process's standard output. Ends the process if that fails.
void print_to_file(Shell& shell, const Words& line, const std::string& path, Process::Open how) {
  const auto stream = shell.open(path, how);
  if (!stream) shell.process().exit(report_problem(shell, line, "open", path, stream.error()));
  shell.process().streams[1] = *stream;
}

// Returns false if the bytes must really be written.
bool pad_measured_file(Shell& shell, const std::string& path, std::size_t bytes) {
  constexpr std::size_t kLeastPadding = 1 << 20, kMostOnNode = std::size_t{64} << 30;
  const auto file = bytes < kLeastPadding ? nullptr : shell.find_file(path);
  if (!file || file->kind != File::Kind::kRegular || !file->disk()) return false;
  const bool fits_real_node =
      shell.container().is_machine && bytes >= kMaxDiskBytes && file->disk()->padding + bytes <= kMostOnNode;
  if (!file->disk()->is_measured && !fits_real_node) return false;
  if (file->disk()->padding > kMaxByteCount) return false;
  file->pad(bytes);
  return true;
}

// The same, after cutting the file to `size` bytes, or filling it with zeros.
void print_to_file_at(Shell& shell, const Words& line, const std::string& path, std::size_t size) {
  print_to_file(shell, line, path, size == 0 ? Process::Open::kTruncate : Process::Open::kAppend);
  const auto file = shell.find_file(path);
  if (!file || file->kind != File::Kind::kRegular) return;
  if (size < file->text().size()) file->set_text(file->text().substr(0, size), shell.process().wall());
  if (pad_measured_file(shell, path, size - std::min(size, file->size()))) return;
  print_stream(shell, *endless_stream(std::nullopt), size - file->text().size());
  shell.process().work(kCopyCost * std::ssize(file->text()));
}

void print_base64(Shell& shell, Stream& stream, std::size_t width) {
  std::size_t column = 0;
  for (std::string piece; !(piece = shell.read_exactly(stream, kPipeBytes / 4 * 3)).empty();) {
    shell.scan(piece.size());
    const std::string encoded = crypto::base64_encode(piece);
    std::string rows;
    for (std::string_view rest = encoded; !rest.empty() && width > 0;) {
      const auto part = rest.substr(0, width - column);
      rest.remove_prefix(part.size());
      column = (column + part.size()) % width;
      rows.append(part).append(column == 0 ? "\n" : "");
    }
    shell.print(width > 0 ? rows : encoded);
  }
  if (column > 0) shell.print("\n");
}

void print_decoded_base64(Shell& shell, Stream& stream) {
  std::string digits;
  for (bool is_over = false; !is_over;) {
    std::string piece = shell.read(stream);
    is_over = piece.empty();
    shell.scan(piece.size());
    std::erase_if(piece, [&](char c) { return c == '\n' || (shell.has_busybox() && is_space(c)); });
    digits += piece;
    const bool is_cut = is_over && !digits.empty();  // as the parts of a token are
    if (is_cut) digits.resize(4, '=');
    const auto decoded = crypto::base64_decode(digits.substr(0, digits.size() / 4 * 4));
    digits.erase(0, digits.size() / 4 * 4);
    if (decoded) shell.print(*decoded);
    if (!decoded || is_cut) shell.process().exit(shell.fail("base64: invalid input"));
  }
}

// One number or character of od. `type` is c, x, o, u or d.
std::string dump_cell(std::string_view bytes, char type, std::size_t size) {
  std::uint64_t value = 0;
  for (auto c = bytes.rbegin(); c != bytes.rend(); ++c) value = value << 8 | static_cast<unsigned char>(*c);
  const std::size_t unused = 64 - 8 * size, digits = (5 * size + 1) / 2;
  if (type == 'x') return fmt::format(" {:0{}x}", value, 2 * size);
  if (type == 'u') return fmt::format(" {:{}}", value, digits);
  if (type == 'd') return fmt::format(" {:{}}", static_cast<std::int64_t>(value << unused) >> unused, digits + 1);
  if (type == 'c' && value >= ' ' && value <= '~') return fmt::format("   {}", bytes);
  if (type == 'c' && (value == 0 || (value >= '\a' && value <= '\r')))
    return fmt::format("  \\{}", "0......abtnvfr"[value]);
  return fmt::format(" {:0{}o}", value, (8 * size + 2) / 3);
}

// Compresses or expands a stream to the output.
void print_through_zlib(Shell& shell, Stream& stream, bool expands) {
  constexpr int kGzipWindow = 15 + 16, kMemoryLevel = 8;
  constexpr std::size_t kPieceBytes = 8 << 10;
  z_stream state{};
  expands ? inflateInit2(&state, kGzipWindow)
          : deflateInit2(&state, Z_BEST_SPEED, Z_DEFLATED, kGzipWindow, kMemoryLevel, Z_DEFAULT_STRATEGY);
  const std::unique_ptr<z_stream, int (*)(z_stream*)> cleanup(&state, expands ? inflateEnd : deflateEnd);
  std::string input, output(kPipeBytes, '\0');
  for (int result = Z_OK;;) {
    if (state.avail_in == 0) {
      input = shell.read(stream, kPieceBytes);
      shell.scan(2 * input.size());
      state.next_in = reinterpret_cast<Bytef*>(input.data());
      state.avail_in = static_cast<uInt>(input.size());
    }
    if (result == Z_STREAM_END && (input.empty() || !expands)) return;
    if (result == Z_STREAM_END) inflateReset(&state);  // another compressed file follows
    state.next_out = reinterpret_cast<Bytef*>(output.data());
    state.avail_out = kPipeBytes;
    result = expands ? inflate(&state, Z_NO_FLUSH) : deflate(&state, input.empty() ? Z_FINISH : Z_NO_FLUSH);
    if (result != Z_OK && result != Z_STREAM_END) shell.process().exit(shell.fail("gzip: invalid or truncated input"));
    shell.print(std::string_view(output).substr(0, kPipeBytes - state.avail_out));
  }
}

}  // namespace

int play_dd(Shell& shell, const Words& line) {
  std::map<std::string, std::string> options = {{"bs", "512"}, {"if", "-"}};
  constexpr std::string_view kOperands =
      "if= of= bs= count= skip= seek= status=none status=progress oflag=append oflag=direct oflag=sync oflag=dsync "
      "iflag=fullblock iflag=direct conv=fsync conv=fdatasync conv=notrunc";
  for (const auto& word : CommandLine(shell, line).operands) {
    const auto fits = [&](std::string_view one) { return one.ends_with('=') ? word.starts_with(one) : word == one; };
    if (std::ranges::none_of(split(kOperands, ' '), fits)) refuse_unknown(shell, "dd", word);
    options[word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
  }
  if (options["conv"] == "notrunc" && options["oflag"] != "append")
    refuse_unknown(shell, "dd", "conv=notrunc without oflag=append");
  const std::size_t block = byte_count(options["bs"]);
  if (block == 0) return shell.fail("dd: invalid number '" + options["bs"] + "'");
  auto bytes = [&](const char* name) { return std::min(byte_count(options[name]), kMaxByteCount / block) * block; };
  shell.process().pretend_memory(static_cast<std::int64_t>(block));
  return for_each_input(shell, line, {options["if"]}, [&](Stream& stream) {
    if (options["oflag"] == "append") {
      print_to_file(shell, line, options["of"], Process::Open::kAppend);
    } else if (options.contains("of")) {
      print_to_file_at(shell, line, options["of"], bytes("seek"));
    }
    for (std::size_t left = bytes("skip"); const auto size = shell.read(stream, left).size();) left -= size;
    const std::size_t wanted = options.contains("count") ? bytes("count") : SIZE_MAX;
    const bool is_filler =
        options["if"].starts_with("/dev/") && options["if"] != "/dev/stdin" && options["if"] != "/dev/null";
    const bool is_padded = is_filler && wanted != SIZE_MAX && pad_measured_file(shell, options["of"], wanted);
    const std::size_t copied = is_padded ? wanted : print_stream(shell, stream, wanted);
    if (options["status"] == "none") return;
    shell.write(2, fmt::format("{0}+{1:d} records in\n{0}+{1:d} records out\n{2} bytes copied\n", copied / block,
                               copied % block > 0, copied));
  });
}

// truncate and fallocate.
int play_truncate(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string text = options.value('s', options.value('l'));
  if (text.empty()) return shell.fail(line[0] + ": a size is needed");
  for (const auto& path : options.operands) {
    const auto file = shell.find_file(path);
    if (!file && options.has('c')) continue;
    const std::size_t before = file ? file->size() : 0;
    std::size_t size = byte_count(text);
    if (text.starts_with('+')) size += before;
    if (text.starts_with('-')) size = before - std::min(size, before);
    print_to_file_at(shell, line, path, options.has('l') ? std::max(size, before) : size);
  }
  return 0;
}

int play_base64(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  return for_each_input(shell, line, options.operands, [&](Stream& stream) {
    options.has('d') ? print_decoded_base64(shell, stream)
                     : print_base64(shell, stream, byte_count(options.value('w', "76")));
  });
}

int play_od(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  std::string type = options.value('t', "o2");
  for (std::string_view shortcut : {"cc", "bo1", "xx2", "du2", "id4"}) {
    if (options.has(shortcut[0])) type = shortcut.substr(1);
  }
  const std::size_t size = type == "c"       ? 1
                           : type.size() < 2 ? 4
                                             : std::clamp<std::size_t>(byte_count(type.substr(1)), 1, 8);
  const std::size_t limit = options.has('N') ? byte_count(options.value('N')) : SIZE_MAX;
  const std::string base = options.value('A');
  const char* address = base == "n" ? "" : base == "x" ? "{:06x}" : base == "d" ? "{:07}" : "{:07o}";
  return for_each_input(shell, line, options.operands, [&](Stream& stream) {
    std::size_t at = 0, repeats = 0;
    for (std::string row, last; !(row = shell.read_exactly(stream, std::min(kDumpRowBytes, limit - at))).empty();
         at += row.size()) {
      shell.take_step();
      repeats = std::exchange(last, row) == row && !options.has('v') ? repeats + 1 : 0;
      std::string text = fmt::format(fmt::runtime(address), at);
      for (std::size_t i = 0; i < row.size(); i += size) text += dump_cell(row.substr(i, size), type[0], size);
      if (repeats < 2) shell.print(repeats == 0 ? text + "\n" : "*\n");
    }
    if (base != "n") shell.print(fmt::format(fmt::runtime(address), at) + "\n");
  });
}

int play_hexdump(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_canonical = options.has('C') || base_name(line[0]) == "hd";
  const std::size_t limit = options.has('n') ? byte_count(options.value('n')) : SIZE_MAX;
  return for_each_input(shell, line, options.operands, [&](Stream& stream) {
    std::size_t at = 0;
    std::size_t repeats = 0;
    for (std::string row, last; !(row = shell.read_exactly(stream, std::min(kDumpRowBytes, limit - at))).empty();
         at += row.size()) {
      shell.take_step();
      repeats = std::exchange(last, row) == row && !options.has('v') ? repeats + 1 : 0;
      if (repeats == 1) shell.print("*\n");
      if (repeats > 0) continue;
      std::string cells, shown = row;
      for (std::size_t i = 0; i < row.size(); i += is_canonical ? 1 : 2) {
        cells += is_canonical ? (i % 8 == 0 ? " " : "") + dump_cell(row.substr(i, 1), 'x', 1)
                              : dump_cell(row.substr(i, 2), 'x', 2);
      }
      std::ranges::replace_if(shown, [](char c) { return c < ' ' || c > '~'; }, '.');
      shell.print(is_canonical ? fmt::format("{:08x}{:50}  |{}|\n", at, cells, shown)
                               : fmt::format("{:07x}{:40}\n", at, cells));
    }
    if (at > 0) shell.print(fmt::format("{:0{}x}\n", at, is_canonical ? 8 : 7));
  });
}

int play_xxd(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool is_plain = options.has('p');
  const auto width = std::clamp<std::size_t>(byte_count(options.value('c', is_plain ? "30" : "16")), 1, 256);
  const std::size_t limit = options.has('l') ? byte_count(options.value('l')) : SIZE_MAX;
  return for_each_input(shell, line, options.operands, [&](Stream& stream) {
    std::size_t at = 0;
    for (std::string row; !(row = shell.read_exactly(stream, std::min(width, limit - at))).empty(); at += row.size()) {
      shell.scan(20 * row.size());
      std::string digits;
      for (std::size_t i = 0; i < row.size(); ++i)
        digits += dump_cell(row.substr(i, 1), 'x', 1).substr(is_plain || i % 2 == 1);
      std::ranges::replace_if(row, [](char c) { return c < ' ' || c > '~'; }, '.');
      shell.print(is_plain ? digits + "\n" : fmt::format("{:08x}:{:{}}  {}\n", at, digits, (5 * width + 1) / 2, row));
    }
  });
}

// gzip, gunzip and zcat.
int play_gzip(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const bool expands = base_name(line[0]) != "gzip" || options.has('d') || options.has('t');
  if (options.has('t')) shell.process().streams[1] = nullptr;
  int status = 0;
  for (const auto& path : options.operands.empty() ? Words{"-"} : options.operands) {
    const bool replaces = path != "-" && !options.has('c') && !options.has('t') && base_name(line[0]) != "zcat";
    if (replaces && expands && !path.ends_with(".gz")) return shell.fail("gzip: " + path + ": unknown suffix");
    if (replaces && !expands && path.ends_with(".gz") && !options.has('f')) {
      shell.fail("gzip: " + path + " already has .gz suffix -- unchanged");
      continue;
    }
    const std::string target = expands ? path.substr(0, path.size() - 3) : path + ".gz";
    if (replaces && shell.find_file(target) && !options.has('f'))
      return shell.fail("gzip: " + target + " already exists; not overwritten", shell.has_busybox() ? 1 : 2);
    status |= for_each_input(shell, line, {path}, [&](Stream& stream) {
      if (replaces) print_to_file(shell, line, target, Process::Open::kTruncate);
      print_through_zlib(shell, stream, expands);
      if (replaces && !options.has('k')) std::ignore = shell.remove_file(path);
    });
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
