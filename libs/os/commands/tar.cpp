// tar, as `kubectl cp` needs it: packs and unpacks archives piece by piece. As in a real tar, a gzip in another
// process does the compression.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/archive/tar_header.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/prompt_refusals.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct Archive {
  void write_header(const std::string& name, char type, const File& file, std::size_t size) {
    const std::string target = type == TarHeader::kLink ? file.text() : "";
    shell.write(*stream, tar_header_bytes({name, type, file.mode, file.user, file.group, file.modified, target, size}));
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
      return write_header(name, file.is_folder() ? TarHeader::kFolder : TarHeader::kLink, file, 0), true;
    const auto input = shell.open(path);
    if (!input) return report(path, input.error()), false;
    const std::size_t size = file.text().size();
    write_header(name, TarHeader::kPlain, file, size);
    for (std::size_t left = size; left > 0;) {
      std::string piece = shell.read(**input, left);
      if (piece.empty()) piece.resize(std::min(left, kPipeBytes));  // the file has shrunk
      shell.write(*stream, piece);
      left -= piece.size();
    }
    shell.write(*stream, std::string(tar_padding(size), '\0'));
    return false;
  }

  void pack_all() {
    if (options.operands.empty()) give_up("empty archive");
    for (const auto& path : options.operands) {
      if (!shell.find_file(path, false)) report(path, kNoSuchFile);
      const auto visit = [&](const std::string& one, File& file, int /*depth*/) { return pack(one, file); };
      if (!walk_files(shell, "tar", path, visit, nullptr, options.has('h'))) status = shell.has_busybox() ? 1 : 2;
    }
    shell.write(*stream, std::string(2 * kTarBlock, '\0'));
  }

  // Copies the data of an entry; without `output`, skips it.
  void read_data(std::size_t size, Stream* output) {
    for (std::size_t left = size; left > 0;) {
      const std::string piece = shell.read(*stream, left);
      if (piece.empty()) give_up("Unexpected EOF in archive");
      if (output) shell.write(*output, piece);
      left -= piece.size();
    }
    shell.read_exactly(*stream, tar_padding(size));
  }

  bool keeps_owners() const { return shell.container().credentials.user == 0 && !options.has('o'); }
  decltype(File::mode) mode_of(const TarHeader& header) const {
    return options.has("no-same-permissions") ? header.mode & ~shell.scope().umask : header.mode;
  }

  // One that was there before gets the mode and the owner of the entry too.
  void adjust_folder(const TarHeader& header, const std::string& path) {
    const auto folder = shell.find_file(path);
    if (folder->mode != mode_of(header))
      status |= play_chmod(shell, {"chmod", fmt::format("{:04o}", mode_of(header)), path});
    if (keeps_owners() && (folder->user != header.user || folder->group != header.group))
      status |= play_chown(shell, {"chown", fmt::format("{}:{}", header.user, header.group), path});
  }

  void extract(const TarHeader& header, const std::string& path) {
    const char type = header.type;
    const auto kind = type == TarHeader::kFolder ? File::Kind::kFolder
                      : type == TarHeader::kLink ? File::Kind::kLink
                                                 : File::Kind::kRegular;
    if (options.has("skip-old-files") && shell.find_file(path, false)) return read_data(header.size, nullptr);
    std::ignore = shell.make_folders(path + "/..");
    if (type == TarHeader::kFolder && shell.has_folder(path)) return adjust_folder(header, path);
    if (type == TarHeader::kHardLink) return void(status |= play_ln(shell, {"ln", "-f", "--", header.target, path}));
    if (const auto old = shell.find_file(path, false); old && !old->is_folder()) std::ignore = shell.remove_file(path);
    const auto made = shell.create(path, kind);
    if (!made) report(path, made.error());
    const auto output =
        made && kind == File::Kind::kRegular ? shell.open(path, Process::Open::kTruncate).value_or(nullptr) : nullptr;
    read_data(header.size, output.get());
    if (!made) return;
    File& file = **made;
    if (type == TarHeader::kLink) file.set_text(header.target.substr(0, kMaxPathBytes), file.modified);
    file.mode = mode_of(header);
    if (!options.has('m')) file.modified = header.modified;
    if (!keeps_owners()) return;
    file.user = header.user;
    file.group = header.group;
  }

  void unpack(const TarHeader& header) {
    std::string name = header.name;
    const auto is_named = [&](const auto& one) { return is_within(shell.absolute(name), shell.absolute(one)); };
    const auto is_excluded = [&](const auto& one) {
      return is_named(one) || matches_pattern(one, name, &shell.process()) ||
             matches_pattern(one, base_name(name), &shell.process());
    };
    const bool is_wanted = (options.operands.empty() || std::ranges::any_of(options.operands, is_named)) &&
                           std::ranges::none_of(options.values("exclude"), is_excluded);
    std::erase_if(missing, is_named);
    for (auto count = whole_number(options.value("strip-components")); count > 0 && !name.empty(); --count)
      name.erase(0, std::min(name.find('/'), name.size()) + 1);
    if (is_wanted && (options.has('t') || (options.has('v') && !name.empty()))) shell.print(header.name + "\n");
    if (!is_wanted || options.has('t') || name.empty()) return read_data(header.size, nullptr);
    if (options.has('O')) return read_data(header.size, shell.process().streams[1].get());
    extract(header, "." + absolute_path("/", name));
  }

  void unpack_all() {
    while (true) {
      shell.take_step();
      const auto header = read_tar_header([this](std::size_t bytes) { return shell.read_exactly(*stream, bytes); });
      if (!header) give_up(header.error());
      if (!*header) break;
      unpack(**header);
    }
    for (const auto& name : missing) report(name, "Not found in archive");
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
  Words missing = options.operands;  // those that no entry has matched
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
  if (options.has('t') && options.has('v') && is_at_prompt(shell)) shell.fail("kubeloop: tar lists only the names");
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
