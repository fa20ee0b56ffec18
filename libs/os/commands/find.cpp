// find: evaluates its conditions and actions for each file below some folders.
#include <fmt/format.h>
#include <algorithm>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Compares with "+5" (more), "-5" (less) or "5".
bool fits_amount(std::int64_t amount, std::string_view wanted) {
  if (wanted.starts_with('-')) return amount < whole_number(wanted.substr(1));
  return wanted.starts_with('+') ? amount > whole_number(wanted) : amount == whole_number(wanted);
}

// Reads the expression anew for each file. `is_live` is false for the parts that -a and -o skip.
class FileSearch {
 public:
  FileSearch(Shell& shell, Words words) : shell_(shell), words_(std::move(words)) {
    either(false, 0);
    if (at_ < words_.size()) refuse(words_[at_]);
  }

  void search(const std::string& start) {
    walk_files(
        shell_, start,
        [&](const std::string& path, File& file, int depth) {
          is_pruned_ = false;
          if (!is_folder_last_) visit(path, file, depth);
          return depth < max_depth_ && !is_pruned_;
        },
        [&](const std::string& path, File& file, int depth) {
          if (is_folder_last_) visit(path, file, depth);
          return true;
        });
    for (const auto& [position, command] : std::exchange(collected_, {})) shell_.run(command);
  }

 private:
  void visit(const std::string& path, File& file, int depth) {
    at_ = 0;
    path_ = path;
    file_ = &file;
    if (depth >= min_depth_ && either(true, 0) && !has_action_) shell_.print(path + "\n");
  }

  [[noreturn]] void refuse(const std::string& word) {
    shell_.process().exit(shell_.fail("find: unrecognized: " + word));
  }
  bool is_at(std::string_view word) const { return at_ < words_.size() && words_[at_] == word; }
  bool take(std::string_view word) { return is_at(word) && ++at_; }
  const std::string& next() {
    if (at_ == words_.size()) refuse(words_.back());
    shell_.take_step();
    return words_[at_++];
  }

  bool either(bool is_live, int depth) {
    bool is_true = false;
    do {
      bool are_all_true = true;
      while (at_ < words_.size() && !is_at("-o") && !is_at(")")) {
        take("-a");
        are_all_true &= single(is_live && !is_true && are_all_true, depth);
      }
      is_true |= are_all_true;
    } while (take("-o"));
    return is_true;
  }

  bool single(bool is_live, int depth) {
    const std::string& name = next();
    if (depth > kMaxNesting) refuse(name);
    if (name == "!" || name == "-not") return !single(is_live, depth + 1);
    if (name == "(") {
      const bool is_true = either(is_live, depth + 1);
      return next() == ")" && is_true;
    }
    has_action_ |= name == "-exec" || name == "-delete" || name.starts_with("-print");
    is_folder_last_ |= name == "-delete" || name == "-depth";
    if (name == "-depth" || name == "-xdev") return true;
    if (name == "-exec") return execute(is_live);
    if (name == "-delete") return is_live && file_->entries().empty() && shell_.remove_file(path_);
    if (name == "-prune") return is_pruned_ |= is_live;
    if (name == "-empty") return is_live && file_->entries().empty() && file_->text().empty();
    if (name == "-print" || name == "-print0") {
      if (is_live) shell_.print(path_ + (name == "-print" ? '\n' : '\0'));
      return true;
    }
    const std::string& value = next();
    if (name != "-maxdepth" && name != "-mindepth") return is_live && holds(name, value);
    (name == "-maxdepth" ? max_depth_ : min_depth_) = whole_number(value);
    return true;
  }

  bool holds(const std::string& name, const std::string& value) {
    Process& process = shell_.process();
    if (name == "-name") return matches_pattern(value, base_name(path_), &process);
    if (name == "-iname") return matches_pattern(to_lower(value), to_lower(base_name(path_)), &process);
    if (name == "-path") return matches_pattern(value, path_, &process);
    if (name == "-type") return value.contains("fdlpcf"[static_cast<int>(file_->kind)]);
    if (name == "-mtime") return fits_amount((process.wall() - file_->modified) / 24h, value);
    if (name == "-mmin")
      return fits_amount(
          (process.wall() - file_->modified) / 1min + (shell_.has_busybox() || value.starts_with('-') ? 0 : 1), value);
    if (name == "-perm") return changed_mode(0, value, false) == file_->mode;
    if (name == "-user")
      return value == std::to_string(file_->user) || value == account_name(shell_, "/etc/passwd", file_->user);
    if (name == "-newer") {
      const auto other = shell_.find_file(value);
      return other && file_->modified > other->modified;
    }
    if (name != "-size" || value.empty()) refuse(name);
    const std::size_t unit = is_digit(value.back()) ? 512 : byte_count(std::string{'1', value.back()});
    return fits_amount(static_cast<std::int64_t>((file_->size() + unit - 1) / unit), value);
  }

  bool execute(bool is_live) {
    Words command;
    while (!is_at(";") && !is_at("+")) command.push_back(replace_all(next(), "{}", path_));
    const bool is_collected = next() == "+";
    if (!is_live || !is_collected) return is_live && shell_.run(command) == 0;
    shell_.use_memory(sizeof(std::string) + path_.size());
    if (!collected_.try_emplace(at_, command).second) collected_[at_].push_back(path_);
    return true;
  }

  Shell& shell_;
  Words words_;
  std::size_t at_ = 0;
  std::string path_;
  File* file_ = nullptr;
  std::int64_t min_depth_ = 0, max_depth_ = INT64_MAX;
  bool has_action_ = false, is_folder_last_ = false, is_pruned_ = false;
  std::map<std::size_t, Words> collected_;  // the commands of "-exec ... +", by their position
};

}  // namespace

int play_find(Shell& shell, const Words& line) {
  const auto first = line.begin() + (line.size() > 1 && line[1] == "-L" ? 2 : 1);
  const auto expression = std::find_if(
      first, line.end(), [](const auto& word) { return word.starts_with('-') || word == "!" || word == "("; });
  FileSearch search(shell, Words(expression, line.end()));
  int status = 0;
  for (const auto& start : first == expression ? Words{"."} : Words(first, expression)) {
    if (!shell.has_file(start)) status = report_missing(shell, line, start);
    search.search(start);
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
