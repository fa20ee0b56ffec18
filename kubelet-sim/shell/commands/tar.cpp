// tar, as `kubectl cp` needs it: packs files to an archive in the format ustar, and unpacks one. Compression is not
// simulated.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "kubelet-sim/shell/commands/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kBlock = 512;
// The fields of a header: where they begin, and their length.
struct HeaderField {
  std::size_t at, length;
};
constexpr HeaderField kName{0, 100}, kMode{100, 8}, kOwner{108, 8}, kGroup{116, 8}, kSize{124, 12}, kTime{136, 12},
    kChecksum{148, 8}, kType{156, 1}, kMagic{257, 8}, kPrefix{345, 155};
constexpr char kFolder = '5', kLongName = 'L', kExtended = 'x';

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

std::string padded(std::string text) {
  text.resize((text.size() + kBlock - 1) / kBlock * kBlock, '\0');
  return text;
}

void append_entry(std::string& archive, const std::string& name, char type, const std::string& text, bool is_program) {
  if (name.size() > kName.length) append_entry(archive, "././@LongLink", kLongName, name + '\0', false);
  std::string header(kBlock, '\0');
  set(header, kName, name);
  set_number(header, kMode, type == kFolder || is_program ? 0755 : 0644);
  set_number(header, kOwner, 0);
  set_number(header, kGroup, 0);
  set_number(header, kSize, text.size());
  set_number(header, kTime, 0);
  set(header, kType, std::string_view(&type, 1));
  set(header, kMagic, "ustar  ");
  set(header, kChecksum, "        ");
  std::size_t sum = 0;
  for (char c : header) sum += static_cast<unsigned char>(c);
  set(header, kChecksum, fmt::format("{:06o}", sum) + std::string("\0 ", 2));
  archive += header + padded(text);
}

void pack(Shell& shell, const std::string& path, std::string& archive) {
  const std::string name = path.substr(std::min(path.find_first_not_of('/'), path.size()));
  if (!shell.has_folder(path)) {
    return append_entry(archive, name, '0', shell.text_of_file(path), shell.is_executable(path));
  }
  append_entry(archive, name + "/", kFolder, "", true);
  for (const auto& inside : shell.names_in(path)) {
    if (shell.is_live()) pack(shell, path + (path.ends_with('/') ? "" : "/") + inside, archive);
  }
}

// Returns false when the archive ends too early.
bool unpack(Shell& shell, std::string_view archive, const std::string& folder, bool only_lists) {
  std::string long_name;
  while (archive.size() >= kBlock && archive[0] != '\0' && shell.is_live()) {
    const auto header = archive.substr(0, kBlock);
    const std::size_t size = number_in(header, kSize), length = (size + kBlock - 1) / kBlock * kBlock;
    archive.remove_prefix(kBlock);
    if (length > archive.size()) return false;
    const std::string text(archive.substr(0, size));
    archive.remove_prefix(length);
    const char type = header[kType.at];
    if (type == kLongName) long_name = text.substr(0, text.find('\0'));
    if (type == kLongName || type == kExtended || type == 'g') continue;
    std::string prefix = header.substr(kMagic.at, 6) == std::string_view("ustar\0", 6) ? text_in(header, kPrefix) : "";
    std::string name = !long_name.empty() ? std::exchange(long_name, "")
                                          : (prefix.empty() ? "" : prefix + "/") + text_in(header, kName);
    if (only_lists) {
      shell.print(name + "\n");
      continue;
    }
    const std::string path = folder + "/" + name;
    if (type == kFolder || name.ends_with('/')) {
      shell.make_folders(path);
    } else {
      shell.make_folders(path + "/..");
      if (!shell.write_file(path, text)) shell.process().exit(2);
      if (auto file = shell.find_file(path)) file->mode = static_cast<int>(number_in(header, kMode) & 0777);
    }
  }
  return true;
}

}  // namespace

int play_tar(Shell& shell, const Words& line) {
  Words words = line;
  if (words.size() > 1 && !words[1].starts_with('-')) words[1].insert(0, "-");  // "tar cf" is "tar -cf"
  std::erase_if(words, [](const auto& word) { return word.starts_with("--"); });
  const CommandLine parsed(words, "fCT");
  const std::string file = parsed.value('f', "-"), folder = parsed.value('C', ".");
  if (parsed.has('z') || parsed.has('j') || parsed.has('J')) {
    return shell.fail("tar: compressed archives are not simulated\n", 2);
  }
  if (!parsed.has('c')) {
    if (file != "-" && !shell.has_file(file)) {
      return shell.fail(fmt::format("tar: {}: Cannot open: No such file or directory\n", file), 2);
    }
    const std::string archive = file == "-" ? shell.read_all() : shell.text_of_file(file);
    if (unpack(shell, archive, folder, parsed.has('t'))) return 0;
    return shell.fail("tar: Unexpected EOF in archive\n", 2);
  }
  std::string archive;
  int code = 0;
  for (const auto& path : parsed.operands) {
    const std::string full = path.starts_with('/') || folder == "." ? path : folder + "/" + path;
    if (shell.has_file(full)) {
      pack(shell, full, archive);
    } else {
      code = shell.fail(fmt::format("tar: {}: Cannot stat: No such file or directory\n", path), 2);
    }
  }
  archive += std::string(2 * kBlock, '\0');
  if (file != "-") return shell.write_file(file, archive) ? code : 2;
  shell.print(archive);
  return code;
}

}  // namespace kubeloop::kubelet_sim
