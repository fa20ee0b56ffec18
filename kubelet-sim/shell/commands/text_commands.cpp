// Commands that pass text on line by line: cat, head, tail, tee, wc, cut, tr and their relatives.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <deque>

#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/commands/text_format.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The old way to write a number of lines: "head -5".
Words with_line_option(const Words& line) {
  Words result;
  for (const auto& word : line) {
    bool is_value = !result.empty() && (result.back() == "-n" || result.back() == "-c");
    bool is_number = word.size() > 1 && word[0] == '-' && is_digit(word[1]) && !is_value;
    if (is_number) result.emplace_back("-n");
    result.push_back(is_number ? word.substr(1) : word);
  }
  return result;
}

std::int64_t byte_count(const std::string& text) {
  std::int64_t unit = text.ends_with('k') || text.ends_with('K') ? 1024 : text.ends_with('M') ? 1024 * 1024 : 1;
  return std::min<std::int64_t>(whole_number(text), 1 << 30) * unit;
}

// "1,3-5,7-" as a test for one position.
class Positions {
 public:
  explicit Positions(const std::string& list) {
    for (auto part : split(list, ',')) {
      auto dash = part.find('-');
      std::int64_t from = std::max<std::int64_t>(whole_number(part.substr(0, dash)), 1), to = from;
      if (dash != std::string_view::npos)
        to = dash + 1 == part.size() ? INT64_MAX : whole_number(part.substr(dash + 1));
      ranges_.emplace_back(from, to);
    }
  }
  bool contains(std::size_t position) const {
    auto at = static_cast<std::int64_t>(position);
    return std::ranges::any_of(ranges_, [&](const auto& range) { return range.first <= at && at <= range.second; });
  }

 private:
  std::vector<std::pair<std::int64_t, std::int64_t>> ranges_;
};

// "a-z\n[:digit:]" with each of its signs.
std::string signs_of_set(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kClasses = {
      {{"[:upper:]", "A-Z"},
       {"[:lower:]", "a-z"},
       {"[:digit:]", "0-9"},
       {"[:alpha:]", "A-Za-z"},
       {"[:alnum:]", "0-9A-Za-z"},
       {"[:space:]", "\t-\r "},
       {"[:punct:]", "!-/:-@[-`{-~"}}};
  std::string plain, result;
  while (!text.empty()) {
    const auto* known = std::ranges::find_if(kClasses, [&](const auto& one) { return text.starts_with(one.first); });
    bool is_class = known != kClasses.end();
    plain += is_class ? known->second : text.substr(0, 1);
    text.remove_prefix(is_class ? known->first.size() : 1);
  }
  plain = with_escapes(plain, true).text;
  for (std::size_t i = 0; i < plain.size(); ++i) {
    bool is_range = i + 2 < plain.size() && plain[i + 1] == '-';
    auto from = static_cast<unsigned char>(plain[i]), to = is_range ? static_cast<unsigned char>(plain[i + 2]) : from;
    for (int c = from; c <= to; ++c) result += static_cast<char>(c);
    if (is_range) i += 2;
  }
  return result;
}

struct FollowedFile {
  std::string path;
  FilePointer file;  // null: it does not exist yet
  std::size_t printed = 0;
};

// Prints what is added to the files, forever. `by_name`: also those that take their place.
void follow_files(Shell& shell, std::vector<FollowedFile> all, bool by_name) {
  Process& process = shell.process();
  std::erase_if(all, [](const auto& one) { return one.file && one.file->kind != File::Kind::kRegular; });
  if (all.empty()) return process.linger();
  for (;;) {
    bool has_printed = false;
    for (auto& [path, file, printed] : all) {
      if (auto found = by_name ? shell.find_file(path) : nullptr; found && found != file) {
        file = found;
        printed = 0;
      }
      if (!file || file->text().size() == printed) continue;
      if (file->text().size() < printed) printed = 0;
      printed += print_stream(shell, *file_stream(file, printed));
      has_printed = true;
    }
    if (has_printed) continue;
    for (const auto& one : all) {
      if (one.file) one.file->changed.add(process.shared_from_this());
    }
    process.wait(by_name ? process.now() + 1s : Instant::max());
  }
}

}  // namespace

int play_cat(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  int number = 0;
  if (options.options.empty())
    return for_each_input(shell, line, options.operands, [&](Stream& stream) { print_stream(shell, stream); });
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool has_end) {
    for (auto at = text.find('\t'); options.has('A') && at != std::string::npos; at = text.find('\t', at)) {
      text.replace(at, 1, "^I");
    }
    if (options.has('n')) text = fmt::format("{:6}\t{}", ++number, text);
    if (has_end) text += options.has('A') || options.has('E') ? "$\n" : "\n";
    shell.print(text);
  });
}

int play_head(Shell& shell, const Words& given) {
  CommandLine options(with_line_option(given), "nc");
  std::string count = options.value('n', "10");
  std::int64_t wanted = whole_number(count);
  Words files = options.operands;
  if (files.empty()) files.emplace_back("-");
  int status = 0;
  for (const auto& file : files) {
    bool is_input = file == "-";
    if (!is_input && (!shell.has_file(file) || shell.has_folder(file))) {
      status = report_missing(shell, given, file);
      continue;
    }
    if (files.size() > 1) shell.print(fmt::format("{}==> {} <==\n", file == files[0] ? "" : "\n", file));
    if (options.has('c')) {
      auto size = static_cast<std::size_t>(std::max<std::int64_t>(byte_count(options.value('c')), 0));
      status |= for_each_input(shell, given, {file}, [&](Stream& stream) { print_stream(shell, stream, size); });
    } else if (is_input && wanted >= 0 && !count.starts_with('-')) {
      for (std::int64_t i = 0; i < wanted; ++i) {
        auto text = shell.read_line();
        if (!text) break;
        shell.print(*text);
      }
    } else {
      std::string text = is_input ? shell.read_all() : shell.text_of_file(file);
      std::int64_t lines = std::ranges::count(text, '\n') + (text.ends_with('\n') || text.empty() ? 0 : 1);
      std::int64_t left = wanted >= 0 && !count.starts_with('-') ? wanted : lines + wanted;
      std::size_t end = 0;
      for (; left > 0 && end < text.size(); --left) end = std::min(text.find('\n', end), text.size() - 1) + 1;
      shell.print(std::string_view(text).substr(0, end));
    }
  }
  return status;
}

int play_tail(Shell& shell, const Words& given) {
  CommandLine options(with_line_option(given), "nc");
  std::string count = options.has('c') ? options.value('c') : options.value('n', "10");
  bool is_from_start = count.starts_with('+'), follows = options.has('f') || options.has('F');
  auto wanted = static_cast<std::size_t>(std::abs(byte_count(count)));
  auto end_of = [&](const std::string& text) {
    if (options.has('c')) {
      return is_from_start ? text.substr(std::min(text.size(), wanted - std::min<std::size_t>(wanted, 1)))
                           : text.substr(text.size() - std::min(wanted, text.size()));
    }
    std::size_t at = is_from_start ? 0 : text.size();
    if (is_from_start) {
      for (std::size_t i = 1; i < wanted && at < text.size(); ++i)
        at = std::min(text.find('\n', at), text.size() - 1) + 1;
      return text.substr(at);
    }
    for (std::size_t i = 0; i < wanted && at > 0; ++i) at = at < 2 ? 0 : text.rfind('\n', at - 2) + 1;
    return text.substr(at);
  };
  int status = 0;
  std::vector<FollowedFile> followed;
  if (options.operands.empty()) shell.print(end_of(shell.read_all()));
  for (const auto& file : options.operands) {
    if (file == "-") {
      shell.print(end_of(shell.read_all()));
    } else if (shell.has_file(file) && !shell.has_folder(file)) {
      if (options.operands.size() > 1) {
        shell.print(fmt::format("{}==> {} <==\n", file == options.operands[0] ? "" : "\n", file));
      }
      const std::string text = shell.text_of_file(file);
      followed.push_back({file, shell.find_file(file), text.size()});
      shell.print(end_of(text));
    } else {
      status = report_missing(shell, given, file);
      if (options.has('F')) followed.push_back({file, nullptr, 0});
    }
  }
  if (follows && !followed.empty()) follow_files(shell, std::move(followed), options.has('F'));
  return status;
}

int play_tee(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  int status = 0;
  std::vector<StreamPointer> files;
  for (const auto& file : options.operands) {
    if (auto stream = shell.open(file, options.has('a') ? Process::Open::kAppend : Process::Open::kTruncate)) {
      files.push_back(*stream);
    } else {
      status = shell.fail(fmt::format("{}: {}: {}", line[0], file, stream.error()));
    }
  }
  for (;;) {
    const auto piece = shell.process().read(*shell.input());
    if (!piece || piece->empty()) return status;
    shell.print(*piece);
    for (const auto& file : files) shell.write(*file, *piece);
  }
}

int play_wc(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  struct Count {
    std::size_t lines = 0, words = 0, bytes = 0, longest = 0;
    std::string name;
  };
  std::vector<Count> counts;
  int status = 0;
  auto add = [&](const std::string& text, const std::string& name) {
    Count count;
    count.name = name;
    count.bytes = text.size();
    bool is_in_word = false;
    std::size_t length = 0;
    for (char c : text) {
      if (!is_space(c) && !is_in_word) ++count.words;
      is_in_word = !is_space(c);
      length = c == '\n' ? 0 : length + 1;
      count.longest = std::max(count.longest, length);
      if (c == '\n') ++count.lines;
    }
    counts.push_back(std::move(count));
  };
  if (options.operands.empty()) add(shell.read_all(), "");
  for (const auto& file : options.operands) {
    if (file == "-") {
      add(shell.read_all(), file);
    } else if (!shell.has_file(file) || shell.has_folder(file)) {
      status = report_missing(shell, line, file);
    } else {
      add(shell.text_of_file(file), file);
    }
  }
  if (options.operands.size() > 1) {
    Count total;
    total.name = "total";
    for (const auto& one : counts) {
      total.lines += one.lines;
      total.words += one.words;
      total.bytes += one.bytes;
      total.longest = std::max(total.longest, one.longest);
    }
    counts.push_back(std::move(total));
  }
  bool is_all = options.options.empty();
  bool is_single = options.options.size() == 1 && options.operands.size() < 2;
  std::size_t width = options.operands.empty() ? 7 : counts.empty() ? 1 : std::to_string(counts.back().bytes).size();
  if (is_single) width = 1;
  for (const auto& count : counts) {
    std::string row;
    auto show = [&](bool is_wanted, std::size_t number) {
      if (is_wanted) row += fmt::format("{}{:>{}}", row.empty() ? "" : " ", number, width);
    };
    show(is_all || options.has('l'), count.lines);
    show(is_all || options.has('w'), count.words);
    show(is_all || options.has('c') || options.has('m'), count.bytes);
    show(options.has('L'), count.longest);
    shell.print(row + (count.name.empty() ? "" : " " + count.name) + "\n");
  }
  return status;
}

int play_tac(Shell& shell, const Words& line) {
  Words rows;
  int status = for_each_line(shell, line, CommandLine(line, "").operands, [&](std::string&& text, bool has_end) {
    rows.push_back(std::move(text) + (has_end ? "\n" : ""));
  });
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) shell.print(*row);
  return status;
}

int play_rev(Shell& shell, const Words& line) {
  return for_each_line(shell, line, CommandLine(line, "").operands, [&](std::string&& text, bool has_end) {
    std::ranges::reverse(text);
    shell.print(text + (has_end ? "\n" : ""));
  });
}

int play_fold(Shell& shell, const Words& line) {
  CommandLine options(line, "w");
  auto width = static_cast<std::size_t>(std::max<std::int64_t>(whole_number(options.value('w', "80")), 1));
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool has_end) {
    std::string rows = text.substr(0, width);
    for (std::size_t at = width; at < text.size(); at += width) rows += "\n" + text.substr(at, width);
    shell.print(rows + (has_end ? "\n" : ""));
  });
}

int play_nl(Shell& shell, const Words& line) {
  CommandLine options(line, "bwsv");
  int number = 0;
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool /*has_end*/) {
    bool is_numbered = !text.empty() || options.value('b') == "a";
    shell.print(is_numbered ? fmt::format("{:>{}}{}{}\n", ++number, whole_number(options.value('w', "6")),
                                          options.value('s', "\t"), text)
                            : "       \n");
  });
}

int play_cut(Shell& shell, const Words& line) {
  CommandLine options(line, "dfcb");
  bool is_by_field = options.has('f');
  std::string list = options.value(is_by_field ? 'f' : options.has('c') ? 'c' : 'b');
  if (list.empty()) return shell.fail("cut: you must specify a list of bytes, characters, or fields");
  Positions positions(list);
  std::string delimiter = options.value('d', "\t").substr(0, 1);
  std::string joint = options.has('o') ? options.value('o') : delimiter;
  return for_each_line(shell, line, options.operands, [&](std::string&& text, bool /*has_end*/) {
    std::string result;
    if (!is_by_field) {
      for (std::size_t i = 0; i < text.size(); ++i) {
        if (positions.contains(i + 1)) result += text[i];
      }
    } else if (!text.contains(delimiter)) {
      if (options.has('s')) return;
      result = std::move(text);
    } else {
      auto parts = split(text, delimiter.empty() ? '\t' : delimiter[0]);
      bool is_first = true;
      for (std::size_t i = 0; i < parts.size(); ++i) {
        if (!positions.contains(i + 1)) continue;
        if (!std::exchange(is_first, false)) result += joint;
        result += parts[i];
      }
    }
    shell.print(result + "\n");
  });
}

int play_tr(Shell& shell, const Words& line) {
  CommandLine options(line, "");
  if (options.operands.empty()) return shell.fail(line[0] + ": missing operand");
  std::string from = signs_of_set(options.operands[0]);
  std::string to = options.operands.size() > 1 ? signs_of_set(options.operands[1]) : "";
  if (options.has('c') || options.has('C')) {
    std::string others;
    for (int c = 0; c < 256; ++c) {
      if (!from.contains(static_cast<char>(c))) others += static_cast<char>(c);
    }
    from = std::move(others);
  }
  bool deletes = options.has('d'), squeezes = options.has('s');
  std::string squeezed = to.empty() ? from : to;
  while (auto text = shell.read_line()) {
    std::string result;
    for (char c : *text) {
      auto at = from.find(c);
      bool is_in = at != std::string::npos;
      if (is_in && deletes) continue;
      if (is_in && !to.empty()) c = to[std::min(at, to.size() - 1)];
      if (squeezes && !result.empty() && result.back() == c && squeezed.contains(c)) continue;
      result += c;
    }
    shell.print(result);
  }
  return 0;
}

int play_paste(Shell& shell, const Words& line) {
  CommandLine options(line, "d");
  std::string delimiter = with_escapes(options.value('d', "\t"), true).text;
  Words files = options.operands;
  if (files.empty()) files.emplace_back("-");
  std::vector<std::deque<std::string>> columns(files.size());
  int status = 0;
  auto next = [&](std::size_t i) -> std::optional<std::string> {
    auto row = files[i] == "-" ? shell.read_line() : std::nullopt;
    if (files[i] != "-" && !columns[i].empty()) {
      row = std::move(columns[i].front());
      columns[i].pop_front();
    }
    if (row && row->ends_with('\n')) row->pop_back();
    return row;
  };
  auto joint = [&](std::size_t i) { return delimiter.empty() ? "" : delimiter.substr(i % delimiter.size(), 1); };
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (files[i] == "-") continue;
    status |= for_each_line(shell, line, {files[i]},
                            [&](std::string&& text, bool /*has_end*/) { columns[i].push_back(std::move(text)); });
  }
  if (options.has('s')) {
    for (std::size_t i = 0; i < files.size(); ++i) {
      std::string whole = next(i).value_or("");
      for (std::size_t count = 0; auto row = next(i); ++count) whole += joint(count) + *row;
      shell.print(whole + "\n");
    }
    return status;
  }
  while (shell.is_live()) {
    std::string whole;
    bool is_over = true;
    for (std::size_t i = 0; i < files.size(); ++i) {
      auto row = next(i);
      is_over &= !row;
      whole += (i > 0 ? joint(i - 1) : "") + row.value_or("");
    }
    if (is_over) break;
    shell.print(whole + "\n");
  }
  return status;
}

}  // namespace kubeloop::kubelet_sim
