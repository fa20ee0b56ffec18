// head and tail, which keep only as much of their input as they must, and tail -f.
#include <fmt/format.h>
#include <algorithm>
#include <deque>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The old way to write a number of lines: "head -5".
Words with_line_option(const Words& line) {
  Words result;
  for (const auto& word : line) {
    bool is_value = !result.empty() && std::ranges::count(split("-n -c --lines --bytes", ' '), result.back()) > 0;
    bool is_number = word.size() > 1 && word[0] == '-' && is_digit(word[1]) && !is_value;
    if (is_number) result.emplace_back("-n");
    result.push_back(is_number ? word.substr(1) : word);
    if (is_number && word.ends_with('f')) result.emplace_back("-f");
  }
  return result;
}

// A number of lines or bytes: "-n 5", "-c +1k".
struct TextAmount {
  explicit TextAmount(const CommandLine& options)
      : is_bytes(options.has('c')), text(options.value('c', options.value('n', "10"))), count(byte_count(text)) {}
  bool is_bytes;
  std::string text;
  std::size_t count;
};

// Reads the beginning of a stream. Returns the number of bytes.
std::size_t take_beginning(Shell& shell, Stream& stream, TextAmount amount, bool prints) {
  std::size_t bytes = 0;
  while (amount.count > 0) {
    const std::string piece = amount.is_bytes ? shell.read(stream, amount.count) : shell.read_line(stream).value_or("");
    if (piece.empty()) break;
    if (prints) shell.print(piece);
    amount.count -= amount.is_bytes ? piece.size() : 1;
    bytes += piece.size();
  }
  return bytes;
}

// Prints either the end of a stream, or all before it. Returns the number of bytes that it has read.
std::size_t split_off_end(Shell& shell, Stream& stream, const TextAmount& amount, bool prints_end) {
  std::deque<std::pair<std::string, std::size_t>> kept;  // each piece with its bytes or line breaks
  std::size_t units = 0, memory = 0, bytes = 0;
  for (std::string piece; !(piece = shell.read(stream)).empty();) {
    const auto count = amount.is_bytes ? piece.size() : static_cast<std::size_t>(std::ranges::count(piece, '\n'));
    shell.scan(amount.is_bytes ? 0 : piece.size() / 4);
    units += count;
    bytes += piece.size();
    shell.set_memory(memory += sizeof kept[0] + piece.size());
    for (kept.emplace_back(std::move(piece), count); units - kept[0].second > amount.count; kept.pop_front()) {
      if (!prints_end) shell.print(kept[0].first);
      units -= kept[0].second;
      memory -= sizeof kept[0] + kept[0].first.size();
    }
  }
  if (!amount.is_bytes && !kept.empty() && !kept.back().first.ends_with('\n')) ++units;
  for (const auto& [piece, count] : kept) {
    std::size_t at = 0;
    for (; at < piece.size() && units > amount.count; ++at) units -= amount.is_bytes || piece[at] == '\n';
    shell.print(prints_end ? piece.substr(at) : piece.substr(0, at));
  }
  return bytes;
}

// Prints "==> NAME <==" when the output changes to another of several files.
struct FileTitles {
  void show(const std::string& path) {
    if ((options.operands.size() < 2 && !options.has('v')) || options.has('q') || path == last) return;
    shell.print(fmt::format("{}==> {} <==\n", last.empty() ? "" : "\n", path));
    last = path;
  }
  Shell& shell;
  const CommandLine& options;
  std::string last;
};

struct FollowedFile {
  std::string path;
  FilePointer file;  // null: it does not exist yet
  std::size_t printed = 0;

  bool has_news() const { return file && file->text().size() != printed; }
};

// Prints what is added to the files, forever. `by_name`: also those that take their place.
void follow_files(Shell& shell, std::vector<FollowedFile> all, bool by_name, FileTitles& titles) {
  Process& process = shell.process();
  std::erase_if(all, [](const auto& one) { return one.file && one.file->kind != File::Kind::kRegular; });
  if (all.empty()) return process.linger();
  for (;;) {
    for (auto& one : all) {
      if (one.has_news()) {
        if (one.file->text().size() < one.printed) one.printed = 0;
        titles.show(one.path);
        one.printed += print_stream(shell, *file_stream(one.file, one.printed));
      }
      if (auto found = by_name ? shell.find_file(one.path) : nullptr; found && found != one.file)
        one = {one.path, found};
    }
    if (std::ranges::any_of(all, &FollowedFile::has_news)) continue;
    for (const auto& one : all) {
      if (one.file) one.file->changed.add(process.shared_from_this());
    }
    const bool was_held = process.session->is_held;
    process.wait(by_name ? process.now() + 1s : Instant::max());
    if (!was_held || process.session->is_held) continue;
    // The container has been resumed, and its saved log has what is in the files.
    for (auto& one : all) {
      if (const auto found = shell.find_file(one.path)) one = {one.path, found, found->text().size()};
    }
  }
}

}  // namespace

int play_head(Shell& shell, const Words& line) {
  const CommandLine options(shell, with_line_option(line));
  const TextAmount amount(options);
  FileTitles titles{shell, options};
  int status = 0;
  for (const auto& path : options.operands.empty() ? Words{"-"} : options.operands) {
    status |= for_each_input(shell, line, {path}, [&](Stream& stream) {
      titles.show(path);
      amount.text.starts_with('-') ? split_off_end(shell, stream, amount, false)
                                   : take_beginning(shell, stream, amount, true);
    });
  }
  return status;
}

int play_tail(Shell& shell, const Words& line) {
  const CommandLine options(shell, with_line_option(line));
  TextAmount amount(options);
  const bool skips = amount.text.starts_with('+');
  if (skips && amount.count > 0) --amount.count;
  FileTitles titles{shell, options};
  std::vector<FollowedFile> followed;
  int status = 0;
  for (const auto& path : options.operands.empty() ? Words{"-"} : options.operands) {
    FollowedFile one{path};
    const int error = for_each_input(shell, line, {path}, [&](Stream& stream) {
      one.file = shell.find_file(path);
      titles.show(path);
      one.printed = skips ? take_beginning(shell, stream, amount, false) : split_off_end(shell, stream, amount, true);
      if (skips) one.printed += print_stream(shell, stream);
    });
    if (path != "-" && (options.has('F') || (options.has('f') && (error == 0 || options.has("retry")))))
      followed.push_back(one);
    status |= error;
  }
  if (!followed.empty())
    follow_files(shell, std::move(followed), options.has('F') || options.has("retry") || options.value('f') == "name",
                 titles);
  return status;
}

}  // namespace kubeloop::kubelet_sim
