// tar, as `kubectl cp` needs it: packs and unpacks archives piece by piece. Writes the format of GNU, and also reads
// ustar and PAX. As in a real tar, a gzip in another process does the compression.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kBlock = 512;
// The fields of a header: where they begin, and their length.
struct HeaderField {
  std::size_t at, length;
};
constexpr HeaderField kName{0, 100}, kMode{100, 8}, kOwner{108, 8}, kGroup{116, 8}, kSize{124, 12}, kTime{136, 12},
    kChecksum{148, 8}, kType{156, 1}, kLinkName{157, 100}, kMagic{257, 8}, kPrefix{345, 155};
constexpr char kPlainEntry = '0', kHardLinkEntry = '1', kLinkEntry = '2', kFolderEntry = '5', kLongName = 'L',
               kLongLink = 'K', kExtended = 'x';

void set(std::string& header, HeaderField field, std::string_view text) {
  text.substr(0, field.length).copy(header.data() + field.at, field.length);
}
void set_number(std::string& header, HeaderField field, std::size_t value) {
  set(header, field, fmt::format("{:0{}o}", value, field.length - 1));
}

std::string text_in(std::string_view header, HeaderField field) {
  const auto text = header.substr(field.at, field.length);
  return std::string(text.substr(0, text.find('\0')));
}
std::size_t number_in(std::string_view header, HeaderField field) {
  auto text = header.substr(field.at, field.length);
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  std::size_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value, 8);
  return value;
}

std::size_t padding_after(std::size_t size) {
  return (kBlock - size % kBlock) % kBlock;
}

std::size_t header_sum(std::string header) {
  set(header, kChecksum, "        ");
  std::size_t sum = 0;
  for (char c : header) sum += static_cast<unsigned char>(c);
  return sum;
}

struct Archive {
  void write_header(const std::string& name, char type, const File& file, std::size_t size) {
    const std::string target = type == kLinkEntry ? file.text() : "";
    for (const auto& [text, long_type] : {std::pair(name, kLongName), std::pair(target, kLongLink)}) {
      if (text.size() <= kName.length) continue;
      write_header("././@LongLink", long_type, file, text.size() + 1);
      shell.write(*stream, text + std::string(1 + padding_after(text.size() + 1), '\0'));
    }
    std::string header(kBlock, '\0');
    set(header, kName, name);
    set(header, kLinkName, target);
    set_number(header, kMode, static_cast<std::size_t>(file.mode));
    set_number(header, kOwner, static_cast<std::size_t>(file.user));
    set_number(header, kGroup, static_cast<std::size_t>(file.group));
    set_number(header, kSize, size);
    set_number(header, kTime, static_cast<std::size_t>(file.modified.time_since_epoch() / 1s));
    header[kType.at] = type;
    set(header, kMagic, "ustar  ");
    set_number(header, kChecksum, header_sum(header));
    shell.write(*stream, header);
  }

  // Returns whether the files below it belong in the archive.
  bool pack(const std::string& path, File& file) {
    for (const auto& one : options.values("exclude")) {
      if (matches_pattern(one, path, &shell.process()) || matches_pattern(one, base_name(path), &shell.process()))
        return false;
    }
    if (&file == own_file.get() || file.kind == File::Kind::kDevice || file.kind == File::Kind::kFifo) return false;
    std::string name = path.substr(std::min(path.find_first_not_of('/'), path.size()));
    if (file.is_folder()) name = path_below(name, "");
    if (options.has('v')) shell.write(own_file ? 1 : 2, name + "\n");
    if (file.is_folder() || file.kind == File::Kind::kLink)
      return write_header(name, file.is_folder() ? kFolderEntry : kLinkEntry, file, 0), true;
    const auto input = shell.open(path);
    if (!input) return report(path, input.error()), false;
    const std::size_t size = file.text().size();
    write_header(name, kPlainEntry, file, size);
    for (std::size_t left = size; left > 0;) {
      std::string piece = shell.read(**input, left);
      if (piece.empty()) piece.resize(std::min(left, kPipeBytes));  // the file has shrunk
      shell.write(*stream, piece);
      left -= piece.size();
    }
    shell.write(*stream, std::string(padding_after(size), '\0'));
    return false;
  }

  void pack_all() {
    if (options.operands.empty()) give_up("empty archive");
    for (const auto& path : options.operands) {
      if (!shell.find_file(path, false)) report(path, kNoSuchFile);
      walk_files(
          shell, path, [&](const std::string& one, File& file, int /*depth*/) { return pack(one, file); }, nullptr,
          options.has('h'));
    }
    shell.write(*stream, std::string(2 * kBlock, '\0'));
  }

  // Copies the data of an entry; without `output`, skips it.
  void read_data(std::size_t size, Stream* output) {
    for (std::size_t left = size; left > 0;) {
      const std::string piece = shell.read(*stream, left);
      if (piece.empty()) give_up("Unexpected EOF in archive");
      if (output) shell.write(*output, piece);
      left -= piece.size();
    }
    shell.read_exactly(*stream, padding_after(size));
  }

  void extract(const std::string& header, const std::string& path, const std::string& target) {
    const char type = header[kType.at];
    const auto kind = type == kFolderEntry ? File::Kind::kFolder
                      : type == kLinkEntry ? File::Kind::kLink
                                           : File::Kind::kRegular;
    if (options.has("skip-old-files") && shell.find_file(path, false))
      return read_data(number_in(header, kSize), nullptr);
    shell.make_folders(path + "/..");
    if (type == kFolderEntry && shell.has_folder(path)) return;
    if (type == kHardLinkEntry) return void(status |= play_ln(shell, {"ln", "-f", "--", target, path}));
    if (const auto old = shell.find_file(path, false); old && !old->is_folder()) shell.remove_file(path);
    const auto made = shell.create(path, kind);
    if (!made) report(path, made.error());
    const auto output =
        made && kind == File::Kind::kRegular ? shell.open(path, Process::Open::kTruncate).value_or(nullptr) : nullptr;
    read_data(number_in(header, kSize), output.get());
    if (!made) return;
    File& file = **made;
    if (type == kLinkEntry) file.set_text(target.substr(0, kMaxPathBytes), file.modified);
    file.mode = static_cast<int>(number_in(header, kMode) & 07777);
    if (options.has("no-same-permissions")) file.mode &= ~shell.scope().umask;
    if (!options.has('m')) file.modified = WallTime(std::chrono::seconds(number_in(header, kTime) & UINT32_MAX));
    if (shell.container().credentials.user != 0 || options.has('o')) return;
    file.user = static_cast<std::int64_t>(number_in(header, kOwner));
    file.group = static_cast<std::int64_t>(number_in(header, kGroup));
  }

  void unpack(const std::string& header, std::string name, const std::string& target) {
    const auto is_named = [&](const auto& one) { return is_within(shell.absolute(name), shell.absolute(one)); };
    const auto is_excluded = [&](const auto& one) {
      return is_named(one) || matches_pattern(one, name, &shell.process()) ||
             matches_pattern(one, base_name(name), &shell.process());
    };
    const bool is_wanted = (options.operands.empty() || std::ranges::any_of(options.operands, is_named)) &&
                           std::ranges::none_of(options.values("exclude"), is_excluded);
    if (is_wanted && (options.has('t') || options.has('v'))) shell.print(name + "\n");
    for (auto count = whole_number(options.value("strip-components")); count > 0 && !name.empty(); --count)
      name.erase(0, std::min(name.find('/'), name.size()) + 1);
    if (!is_wanted || options.has('t') || name.empty()) return read_data(number_in(header, kSize), nullptr);
    if (options.has('O')) return read_data(number_in(header, kSize), shell.process().streams[1].get());
    extract(header, "." + absolute_path("/", name), target);
  }

  void unpack_all() {
    std::map<std::string, std::string> next;  // what entries of GNU and PAX say about the next one
    for (std::string header; !(header = shell.read_exactly(*stream, kBlock)).starts_with('\0');) {
      shell.take_step();
      if (header.size() < kBlock) give_up("Unexpected EOF in archive");
      if (header_sum(header) != number_in(header, kChecksum)) give_up("This does not look like a tar archive");
      const char type = header[kType.at];
      if (type != kLongName && type != kLongLink && type != kExtended && type != 'g') {
        const std::string prefix = text_in(header, kMagic) == "ustar" ? text_in(header, kPrefix) : "";
        next.try_emplace("path", (prefix.empty() ? "" : prefix + "/") + text_in(header, kName));
        next.try_emplace("linkpath", text_in(header, kLinkName));
        unpack(header, next["path"], next["linkpath"]);
        next.clear();
        continue;
      }
      const std::size_t size = number_in(header, kSize);
      if (size > kPipeBytes) give_up("an extended header is too long");
      const std::string text = shell.read_exactly(*stream, size + padding_after(size)).c_str();
      if (type == kLongName || type == kLongLink) next[type == kLongName ? "path" : "linkpath"] = text;
      for (auto record : split(text, '\n')) {  // "LENGTH KEY=VALUE"
        record.remove_prefix(record.find(' ') + 1);
        const std::string key(record.substr(0, record.find('=')));
        if (type == kExtended && (key == "path" || key == "linkpath")) next[key] = record.substr(record.find('=') + 1);
      }
    }
    // The writer must not find the pipe closed.
    while (!shell.read(*stream).empty()) continue;
  }

  // Puts a gzip between this process and the archive.
  ProcessPointer start_gzip(bool packs) {
    auto gzip = shell.fork([packs](Shell& own) { return play_gzip(own, {packs ? "gzip" : "gunzip"}); });
    Pipe pipe;
    gzip->streams[0] = packs ? pipe.reader : stream;
    gzip->streams[1] = packs ? stream : pipe.writer;
    stream = packs ? pipe.writer : pipe.reader;
    return gzip;
  }

  void report(std::string_view path, std::string_view problem) {
    status = shell.fail(fmt::format("tar: {}: {}", path, problem), shell.has_busybox() ? 1 : 2);
  }
  [[noreturn]] void give_up(std::string_view problem) {
    shell.process().exit(shell.fail(fmt::format("tar: {}", problem), shell.has_busybox() ? 1 : 2));
  }

  Shell& shell;
  const CommandLine& options;
  StreamPointer stream;
  FilePointer own_file;  // null: the archive is the input or the output
  int status = 0;
};

}  // namespace

int play_tar(Shell& shell, const Words& line) {
  Words words = {line[0]};
  auto next = line.begin() + 1;
  if (next != line.end() && !next->starts_with('-')) {  // "tar Cxf A B" is "tar -C A -x -f B"
    for (const char letter : *next++) {
      words.push_back({'-', letter});
      if ((letter == 'f' || letter == 'C') && next != line.end()) words.push_back(*next++);
    }
  }
  words.insert(words.end(), next, line.end());
  const CommandLine options(shell, words);
  const std::string path = options.value('f', "-"), folder = options.value('C', ".");
  const bool packs = options.has('c');
  Archive archive{shell, options, shell.process().streams[packs ? 1 : 0]};
  if (!packs && !options.has('x') && !options.has('t')) archive.give_up("you must specify one of -c, -x and -t");
  if (path != "-") {
    const auto stream = shell.open(path, packs ? Process::Open::kTruncate : Process::Open::kRead);
    if (!stream) archive.give_up(fmt::format("{}: Cannot open: {}", path, stream.error()));
    archive.stream = *stream;
    archive.own_file = shell.find_file(path);
  }
  if (!archive.stream) archive.give_up("Bad file descriptor");
  if (archive.stream->is_unknown()) return not_simulated(shell);
  if (!shell.has_file(folder)) archive.give_up(fmt::format("{}: Cannot open: {}", folder, kNoSuchFile));
  shell.scope().folder = shell.absolute(folder);
  const bool is_compressed = options.has('z') || (archive.own_file && archive.own_file->text().starts_with("\x1f\x8b"));
  const auto gzip = is_compressed ? archive.start_gzip(packs) : nullptr;
  packs ? archive.pack_all() : archive.unpack_all();
  archive.stream = nullptr;
  return gzip && shell.process().join(*gzip) != 0 ? 2 : archive.status;
}

}  // namespace kubeloop::kubelet_sim
