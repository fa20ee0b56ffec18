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

// "644": exactly these bits; "-644": all of them; "/644": any of them.
bool fits_mode(int mode, std::string_view wanted) {
  const bool has_sign = wanted.starts_with('-') || wanted.starts_with('/');
  const int bits = changed_mode(0, wanted.substr(has_sign ? 1 : 0), false).value_or(-1);
  if (wanted.starts_with('/')) return bits == 0 || (bits > 0 && (mode & bits) != 0);
  return (has_sign ? mode & bits : mode) == bits;
}

constexpr std::string_view kFindTestsWithValue =
    "-name -iname -path -ipath -wholename -regex -type -size -perm -user -group -uid -gid -mtime -mmin -ctime -cmin "
    "-newer -newermt";
constexpr std::string_view kOtherFindWords =
    "-empty -readable -writable -executable -true -false -maxdepth -mindepth -depth -xdev -mount -prune -print -print0 "
    "-printf -exec -delete -quit -not -a -and -o -or";

// Reads the expression anew for each file. `is_live` is false for the parts that -a and -o skip.
class FileSearch {
 public:
  FileSearch(Shell& shell, Words words, bool follows_links)
      : shell_(shell), words_(std::move(words)), follows_links_(follows_links) {
    either(false, 0);
    if (at_ < words_.size()) refuse(words_[at_]);
  }

  int status = 0;

  void search(const std::string& start) {
    start_ = start;
    const bool is_whole = walk_files(
        shell_, "find", start,
        [&](const std::string& path, File& file, int depth) {
          is_pruned_ = false;
          if (!is_folder_last_) visit(path, file, depth);
          const bool is_mount =
              stays_on_disk_ && depth > 0 && shell_.process().files->mounts().contains(shell_.absolute(path));
          return depth < max_depth_ && !is_pruned_ && !is_mount;
        },
        [&](const std::string& path, File& file, int depth) {
          if (is_folder_last_) visit(path, file, depth);
          return true;
        },
        follows_links_);
    if (!is_whole) status = 1;
    for (const auto& [position, command] : std::exchange(collected_, {})) status |= shell_.run(command) != 0 ? 1 : 0;
  }

 private:
  void visit(const std::string& path, File& file, int depth) {
    at_ = 0;
    path_ = path;
    file_ = &file;
    if (depth >= min_depth_ && either(true, 0) && !has_action_) shell_.print(path + "\n");
  }

  [[noreturn]] void refuse(const std::string& word) {
    shell_.process().exit(shell_.fail("find: unrecognized or not simulated: " + word));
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
      while (at_ < words_.size() && !is_at("-o") && !is_at("-or") && !is_at(")")) {
        if (!take("-a")) take("-and");
        are_all_true &= single(is_live && !is_true && are_all_true, depth);
      }
      is_true |= are_all_true;
    } while (take("-o") || take("-or"));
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
    stays_on_disk_ |= name == "-xdev" || name == "-mount";
    if (name == "-depth" || name == "-xdev" || name == "-mount" || name == "-true") return true;
    if (name == "-false") return false;
    if (name == "-quit" && is_live) shell_.process().exit(status);
    if (name == "-quit") return true;
    const Credentials& who = shell_.container().credentials;
    if (name == "-readable") return is_live && file_->allows(who, File::kRead);
    if (name == "-writable") return is_live && file_->allows(who, File::kWrite);
    if (name == "-executable") return is_live && file_->allows(who, File::kExecute);
    if (name == "-exec") return execute(is_live);
    if (name == "-delete") return is_live && remove();
    if (name == "-prune") return is_pruned_ |= is_live;
    if (name == "-empty") return is_live && file_->entries().empty() && file_->text().empty();
    if (name == "-print" || name == "-print0") {
      if (is_live) shell_.print(path_ + (name == "-print" ? '\n' : '\0'));
      return true;
    }
    if (std::ranges::count(split(kFindTestsWithValue, ' '), name) > 0) {
      const std::string& value = next();
      return is_live && holds(name, value);
    }
    if (name != "-maxdepth" && name != "-mindepth" && name != "-printf") refuse(name);
    const std::string& value = next();
    if (name == "-printf") {
      if (is_live) print_format(with_escapes(value, true).text);
      return true;
    }
    (name == "-maxdepth" ? max_depth_ : min_depth_) = whole_number(value);
    return true;
  }

  bool remove() {
    if (path_ == ".") return true;
    const auto removed = file_->entries().empty() ? shell_.remove_file(path_) : std::unexpected("Directory not empty");
    if (!removed) status = report_problem(shell_, {"find"}, "delete", path_, removed.error());
    return removed.has_value();
  }

  std::string property(char letter) {
    constexpr std::string_view kOwnLetters = "psmMugUG%", kLettersOfStat = "nsaAUGug%";
    if (letter == 'f') return std::string(base_name(path_));
    if (letter == 'h') return path_.contains('/') ? path_.substr(0, path_.rfind('/')) : ".";
    if (letter == 'P') return std::string(trim(std::string_view(path_).substr(start_.size()), "/"));
    if (!kOwnLetters.contains(letter)) refuse(fmt::format("-printf %{}", letter));
    return file_property(shell_, path_, *file_, kLettersOfStat[kOwnLetters.find(letter)]);
  }

  void print_format(const std::string& format) {
    for (std::size_t i = 0; i < format.size(); ++i)
      shell_.print(format[i] == '%' ? property(format[++i]) : format.substr(i, 1));
  }

  bool holds(const std::string& name, const std::string& value) {
    Process& process = shell_.process();
    if (name == "-name") return matches_pattern(value, base_name(path_), &process);
    if (name == "-iname") return matches_pattern(to_lower(value), to_lower(base_name(path_)), &process);
    if (name == "-path" || name == "-wholename") return matches_pattern(value, path_, &process);
    if (name == "-ipath") return matches_pattern(to_lower(value), to_lower(path_), &process);
    if (name == "-regex") {
      const auto pattern = RegularExpression::parse(
          "^\\(" + replace_all(replace_all(value, "+", "\\+"), "?", "\\?") + "\\)$", false, false, &process);
      return pattern && pattern->matches(path_);
    }
    if (name == "-type") return value.contains("fdlpcf"[static_cast<int>(file_->kind)]);
    if (name == "-mtime" || name == "-ctime") return fits_amount((process.wall() - file_->modified) / 24h, value);
    if (name == "-mmin" || name == "-cmin")
      return fits_amount(
          (process.wall() - file_->modified) / 1min + (shell_.has_busybox() || value.starts_with('-') ? 0 : 1), value);
    if (name == "-perm") return fits_mode(file_->mode, value);
    if (name == "-uid" || name == "-gid") return fits_amount(name == "-uid" ? file_->user : file_->group, value);
    if (name == "-group")
      return value == std::to_string(file_->group) || value == account_name(shell_, "/etc/group", file_->group);
    if (name == "-newermt") {
      const auto time = parse_date(value, process.wall());
      if (!time) refuse(value);
      return file_->modified > *time;
    }
    if (name == "-user")
      return value == std::to_string(file_->user) || value == account_name(shell_, "/etc/passwd", file_->user);
    if (name == "-newer") {
      const auto other = shell_.find_file(value);
      return other && file_->modified > other->modified;
    }
    if (value.empty()) refuse(name);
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
  bool follows_links_;
  std::size_t at_ = 0;
  std::string start_, path_;
  File* file_ = nullptr;
  std::int64_t min_depth_ = 0, max_depth_ = INT64_MAX;
  bool has_action_ = false, is_folder_last_ = false, is_pruned_ = false, stays_on_disk_ = false;
  std::map<std::size_t, Words> collected_;  // the commands of "-exec ... +", by their position
};

}  // namespace

int play_find(Shell& shell, const Words& line) {
  if (line.size() == 2 && line[1] == "--help") {
    shell.print(
        fmt::format("Usage: find [-H|-L|-P] [PATH]... [EXPRESSION]\nkubeloop simulates this program, with {} {}\n",
                    kFindTestsWithValue, kOtherFindWords));
    return 0;
  }
  const std::string links = line.size() > 1 && (line[1] == "-H" || line[1] == "-L" || line[1] == "-P") ? line[1] : "";
  const auto first = line.begin() + (links.empty() ? 1 : 2);
  const auto expression = std::find_if(
      first, line.end(), [](const auto& word) { return word.starts_with('-') || word == "!" || word == "("; });
  FileSearch search(shell, Words(expression, line.end()), links == "-L");
  for (const auto& start : first == expression ? Words{"."} : Words(first, expression)) {
    if (!shell.has_file(start)) search.status = report_missing(shell, line, start);
    const auto top = shell.find_file(start, false);
    search.search(links == "-H" && top && !top->is_folder() && shell.has_folder(start) ? start + "/" : start);
  }
  return search.status;
}

}  // namespace kubeloop::kubelet_sim
