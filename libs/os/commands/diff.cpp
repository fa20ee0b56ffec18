// diff: the shortest list of changes between two texts or directories, in the normal or the unified format.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kMaxChangedLines = 2000;  // the memory of the search grows with its square
constexpr int kDiffTrouble = 2;

// The old lines [from, to) become the new lines [new_from, new_to).
struct LineChange {
  int from = 0, to = 0, new_from = 0, new_to = 0;
};

// `reached[i]` is how many old lines the best path has passed that has deleted i of them.
bool comes_by_insertion(const std::vector<int>& reached, int deleted) {
  const auto at = static_cast<std::size_t>(deleted);
  return at == 0 || (at < reached.size() && reached[at - 1] < reached[at]);
}

std::vector<LineChange> traced_changes(const std::vector<std::vector<int>>& rounds, int deleted) {
  std::vector<LineChange> changes;
  for (auto round = rounds.rbegin(); round != rounds.rend(); ++round) {
    const int inserts = comes_by_insertion(*round, deleted) ? 1 : 0;
    deleted -= 1 - inserts;
    const int from = (*round)[static_cast<std::size_t>(deleted)];
    const int new_from = from - 2 * deleted + static_cast<int>(round->size()) - 1;
    LineChange change{from, from + 1 - inserts, new_from, new_from + inserts};
    if (!changes.empty() && changes.back().from == change.to) {
      change = {from, changes.back().to, new_from, changes.back().new_to};
      changes.pop_back();
    }
    changes.push_back(change);
  }
  std::ranges::reverse(changes);
  return changes;
}

// Among equal lines a deletion or insertion has several places. Like GNU, prefers the one that joins two changes.
std::vector<LineChange> joined_changes(const std::vector<LineChange>& changes, const Words& before,
                                       const Words& after) {
  std::vector<LineChange> joined;
  for (const auto& one : changes) {
    const int gap = joined.empty() ? 0 : one.from - joined.back().to;
    const auto can_slide = [&](const Words& lines, int from, int to) {
      return std::equal(lines.begin() + from - gap, lines.begin() + from, lines.begin() + to - gap);
    };
    if (gap > 0 && can_slide(before, one.from, one.to) && can_slide(after, one.new_from, one.new_to)) {
      joined.back().to = one.to - gap;
      joined.back().new_to = one.new_to - gap;
    } else {
      joined.push_back(one);
    }
  }
  return joined;
}

// Myers' algorithm: each round allows one more deleted or inserted line.
std::vector<LineChange> shortest_changes(Shell& shell, const Words& before, const Words& after) {
  std::vector<std::vector<int>> rounds;
  for (int edits = 0; edits <= kMaxChangedLines; ++edits) {
    std::vector<int> reached;
    for (int deleted = 0; deleted <= edits; ++deleted) {
      std::size_t x = 0;
      if (edits > 0) {
        const int deletes = comes_by_insertion(rounds.back(), deleted) ? 0 : 1;
        x = static_cast<std::size_t>(rounds.back()[static_cast<std::size_t>(deleted - deletes)]) + (deletes > 0);
      }
      std::size_t y = x + static_cast<std::size_t>(edits) - 2 * static_cast<std::size_t>(deleted);
      for (; x < before.size() && y < after.size(); ++x, ++y) {
        shell.scan(1 + before[x].size() / 10);
        if (before[x] != after[y]) break;
      }
      if (x >= before.size() && y >= after.size())
        return joined_changes(traced_changes(rounds, deleted), before, after);
      reached.push_back(static_cast<int>(x));
    }
    shell.use_memory(reached.size() * sizeof(int));
    shell.scan(reached.size());
    rounds.push_back(std::move(reached));
  }
  refuse_unknown(shell, "diff", fmt::format("a difference of more than {} lines", kMaxChangedLines));
}

struct ComparedText {
  std::string path;
  WallTime modified{};
  Words lines, keys;  // a key is a line without what the options ignore

  std::span<const std::string> part(int from, int to) const { return {lines.begin() + from, lines.begin() + to}; }
};

class Diff {
 public:
  Diff(Shell& shell, const Words& line) : shell_(shell), line_(line), options_(shell, line) {}

  int run() {
    Words paths = options_.operands;
    if (paths.size() != 2) return shell_.fail("diff: two operands are needed", kDiffTrouble);
    const bool is_first_folder = shell_.has_folder(paths[0]), is_second_folder = shell_.has_folder(paths[1]);
    if (is_first_folder && is_second_folder) return compare_folders(paths[0], paths[1]);
    if (is_first_folder) paths[0] = path_below(paths[0], base_name(paths[1]));
    if (is_second_folder) paths[1] = path_below(paths[1], base_name(paths[0]));
    return compare_files(paths[0], paths[1], false);
  }

 private:
  std::string key_of_line(std::string_view text) const {
    if (!options_.has('b') && !options_.has('w')) return options_.has('i') ? to_lower(text) : std::string(text);
    std::string key;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (is_space(text[i])) continue;
      if (i > 0 && is_space(text[i - 1]) && !options_.has('w')) key += ' ';
      key += text[i];
    }
    return options_.has('i') ? to_lower(key) : key;
  }

  bool read(ComparedText& text) {
    const bool is_stream = text.path == "-" || text.path.starts_with("/dev/");
    if (options_.has('N') && !is_stream && !shell_.has_file(text.path)) return true;
    const auto file = shell_.find_file(text.path);
    text.modified = file ? file->modified : shell_.process().wall();
    return 0 == for_each_line(shell_, line_, {text.path}, [&](std::string&& row, bool has_end) {
             shell_.use_memory(2 * (sizeof(std::string) + row.size()));
             text.lines.push_back(row + (has_end ? "\n" : "\n\\ No newline at end of file\n"));
             text.keys.push_back(key_of_line(has_end ? row + "\n" : row));
           });
  }

  void print_lines(std::string_view sign, std::span<const std::string> lines) {
    for (const auto& one : lines) shell_.print(concatenated({sign, one}));
  }

  void print_normal(const ComparedText& before, const ComparedText& after, const LineChange& change) {
    const auto range = [](int from, int to) {
      return to - from < 2 ? std::to_string(to) : fmt::format("{},{}", from + 1, to);
    };
    char kind = change.from == change.to ? 'a' : 'c';
    if (change.new_from == change.new_to) kind = 'd';
    shell_.print(fmt::format("{}{}{}\n", range(change.from, change.to), kind, range(change.new_from, change.new_to)));
    print_lines("< ", before.part(change.from, change.to));
    if (kind == 'c') shell_.print("---\n");
    print_lines("> ", after.part(change.new_from, change.new_to));
  }

  void print_unified(const ComparedText& before, const ComparedText& after, std::span<const LineChange> changes) {
    const auto range = [](int from, int to) {
      return to - from == 1 ? std::to_string(to) : fmt::format("{},{}", from + (to > from ? 1 : 0), to - from);
    };
    for (const auto& [sign, text] : {std::pair("---", &before), std::pair("+++", &after)}) {
      const auto time = shell_.has_busybox() ? "" : format_date(text->modified, "\t%F %T.%N +0000");
      shell_.print(fmt::format("{} {}{}\n", sign, text->path, time));
    }
    const std::string wanted = options_.value('U', options_.value('u'));
    const int size = static_cast<int>(before.lines.size());
    const int context = wanted.empty() ? 3 : static_cast<int>(std::min(byte_count(wanted), before.lines.size()));
    while (!changes.empty()) {
      std::size_t count = 1;
      while (count < changes.size() && changes[count].from - changes[count - 1].to <= 2 * context) ++count;
      const LineChange &first = changes[0], &last = changes[count - 1];
      const int lead = std::min({context, first.from, first.new_from}), trail = std::min(context, size - last.to);
      int at = first.from - lead;
      shell_.print(fmt::format("@@ -{} +{} @@\n", range(at, last.to + trail),
                               range(first.new_from - lead, last.new_to + trail)));
      for (const auto& change : changes.first(count)) {
        print_lines(" ", before.part(std::exchange(at, change.to), change.from));
        print_lines("-", before.part(change.from, change.to));
        print_lines("+", after.part(change.new_from, change.new_to));
      }
      print_lines(" ", before.part(at, at + trail));
      changes = changes.subspan(count);
    }
  }

  int compare_files(const std::string& first, const std::string& second, bool has_title) {
    shell_.set_memory(0);
    ComparedText before{first}, after{second};
    if (!read(before) || !read(after)) return kDiffTrouble;
    std::vector<LineChange> changes;
    if (!options_.has('q') || options_.has('B')) {
      changes = shortest_changes(shell_, before.keys, after.keys);
    } else if (before.keys != after.keys) {
      changes.emplace_back();
    }
    const auto is_blank = [](const std::string& text) { return text == "\n"; };
    std::erase_if(changes, [&](const LineChange& one) {
      return options_.has('B') && std::ranges::all_of(before.part(one.from, one.to), is_blank) &&
             std::ranges::all_of(after.part(one.new_from, one.new_to), is_blank);
    });
    if (options_.has(changes.empty() ? 's' : 'q')) {
      shell_.print(fmt::format("Files {} and {} {}\n", first, second, changes.empty() ? "are identical" : "differ"));
    } else if (!changes.empty()) {
      Words title = line_;
      std::erase_if(title, [&](const auto& word) { return std::ranges::count(options_.operands, word) > 0; });
      if (has_title && !shell_.has_busybox())
        shell_.print(fmt::format("{} {} {}\n", fmt::join(title, " "), first, second));
      if (options_.has('u') || options_.has('U') || shell_.has_busybox())
        return print_unified(before, after, changes), 1;
      for (const auto& change : changes) print_normal(before, after, change);
    }
    return changes.empty() ? 0 : 1;
  }

  int compare_folders(const std::string& first, const std::string& second) {
    if (first.size() > kMaxPathBytes) return shell_.fail("diff: File name too long", kDiffTrouble);
    std::set<std::string> names;
    for (const auto& folder : {first, second}) {
      for (auto& name : shell_.names_in(folder)) names.insert(std::move(name));
    }
    int status = 0;
    for (const auto& name : names) {
      shell_.take_step();
      const std::string one = path_below(first, name), other = path_below(second, name);
      if (!options_.has('N') && (!shell_.has_file(one) || !shell_.has_file(other))) {
        shell_.print(fmt::format("Only in {}: {}\n", shell_.has_file(one) ? first : second, name));
        status = std::max(status, 1);
      } else if (!shell_.has_folder(one) && !shell_.has_folder(other)) {
        status = std::max(status, compare_files(one, other, true));
      } else if (options_.has('r')) {
        status = std::max(status, compare_folders(one, other));
      } else {
        shell_.print(fmt::format("Common subdirectories: {} and {}\n", one, other));
      }
    }
    return status;
  }

  Shell& shell_;
  const Words& line_;
  const CommandLine options_;
};

}  // namespace

int play_diff(Shell& shell, const Words& line) {
  return Diff(shell, line).run();
}

}  // namespace kubeloop::kubelet_sim
