// Reads addresses and ranges, and runs s, d, a, i, c, m, t, p, g, v, w, q and x on the lines of one file.
#include "features/toolbox/console/ex_commands.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

void skip_signs(std::string_view& rest, std::string_view signs) {
  rest.remove_prefix(std::min(rest.find_first_not_of(signs), rest.size()));
}

std::string take_signs(std::string_view& rest, std::string_view signs) {
  std::string taken(rest.substr(0, rest.find_first_not_of(signs)));
  rest.remove_prefix(taken.size());
  return taken;
}

bool take_sign(std::string_view& rest, char sign) {
  if (!rest.starts_with(sign)) return false;
  rest.remove_prefix(1);
  return true;
}

// Up to the delimiter, which a backslash makes a plain character.
std::string take_delimited(std::string_view& rest, char delimiter) {
  std::string text;
  while (!rest.empty() && !take_sign(rest, delimiter)) {
    const std::size_t size = rest[0] == '\\' && rest.size() > 1 ? 2 : 1;
    text += size == 2 && rest[1] == delimiter ? rest.substr(1, 1) : rest.substr(0, size);
    rest.remove_prefix(size);
  }
  return text;
}

std::string filled_replacement(std::string_view pattern, const std::string& line,
                               const std::vector<RegularExpression::Range>& groups) {
  std::string text;
  const auto add_group = [&](std::size_t number) {
    if (number < groups.size() && groups[number].from != std::string::npos)
      text += line.substr(groups[number].from, groups[number].to - groups[number].from);
  };
  for (std::size_t at = 0; at < pattern.size() && text.size() < kMaxMemoryBytes; ++at) {
    if (pattern[at] == '&') {
      add_group(0);
    } else if (pattern[at] != '\\' || at + 1 == pattern.size()) {
      text += pattern[at];
    } else if (const char c = pattern[++at]; is_digit(c)) {
      add_group(static_cast<std::size_t>(c - '0'));
    } else {
      text += c == 'r' ? '\n' : c == 't' ? '\t' : c;
    }
  }
  return text;
}

// Nothing if the pattern does not match.
std::optional<std::string> substituted_line(Shell& shell, const std::string& line, const RegularExpression& pattern,
                                            std::string_view replacement, bool is_everywhere) {
  std::optional<std::string> result;
  std::size_t copied = 0;
  for (std::size_t from = 0; from <= line.size() && (is_everywhere || !result);) {
    const auto groups = pattern.find(line, from);
    if (groups.empty() || (result && groups[0].from == line.size())) break;
    const std::string added =
        line.substr(copied, groups[0].from - copied) + filled_replacement(replacement, line, groups);
    shell.use_memory(added.size());
    if (!result) result.emplace();
    *result += added;
    copied = groups[0].to;
    from = std::max(groups[0].to, groups[0].from + 1);
  }
  if (result) *result += line.substr(copied);
  return result;
}

}  // namespace

ExBuffer::ExBuffer(Shell& shell, std::string path, std::string_view text, bool begins_at_end,
                   std::function<std::optional<std::string>()> next_line)
    : shell_(shell), path_(std::move(path)), next_line_(std::move(next_line)) {
  if (!text.empty()) add_lines(0, text.substr(0, text.size() - (text.ends_with('\n') ? 1 : 0)));
  if (!begins_at_end) current_ = std::min<std::size_t>(1, lines_.size());
  is_changed_ = false;
}

std::string ExBuffer::text() const {
  std::string all;
  for (const auto& line : lines_) all += line.text + "\n";
  return all;
}

void ExBuffer::add_lines(std::size_t after, std::string_view text) {
  shell_.use_memory(text.size() + sizeof(Line) * static_cast<std::size_t>(1 + std::ranges::count(text, '\n')));
  shell_.scan(lines_.size() - after);
  std::vector<Line> added;
  for (auto line : split(text, '\n')) added.push_back({std::string(line)});
  lines_.insert(lines_.begin() + static_cast<std::ptrdiff_t>(after), added.begin(), added.end());
  current_ = after + added.size();
  is_changed_ = true;
}

void ExBuffer::add_typed_lines(std::size_t after) {
  for (auto line = next_line_(); line && *line != "."; line = next_line_()) add_lines(after++, *line);
}

void ExBuffer::remove(Range range) {
  if (range.last == 0) return;
  shell_.scan(lines_.size() - range.last);
  lines_.erase(lines_.begin() + static_cast<std::ptrdiff_t>(range.first - 1),
               lines_.begin() + static_cast<std::ptrdiff_t>(range.last));
  current_ = std::min(range.first, lines_.size());
  is_changed_ = true;
}

RegularExpression ExBuffer::pattern_of(const std::string& text, bool ignores_case) {
  if (!text.empty()) last_pattern_ = text;
  if (last_pattern_.empty()) throw Mistake{"E35: No previous regular expression"};
  const bool is_extended = last_pattern_.starts_with("\\v");
  auto pattern =
      RegularExpression::parse(last_pattern_.substr(is_extended ? 2 : 0), is_extended, ignores_case, &shell_.process());
  if (!pattern) throw Mistake{"E383: Invalid search string: " + last_pattern_};
  return std::move(*pattern);
}

std::optional<std::size_t> ExBuffer::take_address(std::string_view& rest) {
  constexpr std::string_view kDigits = "0123456789";
  std::optional<std::size_t> line;
  skip_signs(rest, " ");
  if (const auto number = take_signs(rest, kDigits); !number.empty()) {
    line = byte_count(number);
  } else if (take_sign(rest, '.')) {
    line = current_;
  } else if (take_sign(rest, '$')) {
    line = lines_.size();
  } else if (rest.starts_with('/') || rest.starts_with('?')) {
    const char way = rest[0];
    rest.remove_prefix(1);
    const auto pattern = pattern_of(take_delimited(rest, way));
    const std::size_t count = lines_.size();
    for (std::size_t step = 1; step <= count && !line; ++step) {
      const std::size_t index = (way == '/' ? current_ + step - 1 : current_ + 2 * count - step - 1) % count;
      if (pattern.matches(lines_[index].text)) line = index + 1;
    }
    if (!line) throw Mistake{"E486: Pattern not found: " + last_pattern_};
  }
  while (rest.starts_with('+') || rest.starts_with('-')) {
    const bool is_forward = take_sign(rest, '+') || !take_sign(rest, '-');
    const auto number = take_signs(rest, kDigits);
    const std::size_t steps = number.empty() ? 1 : byte_count(number), from = line.value_or(current_);
    if (!is_forward && steps > from) throw Mistake{"E16: Invalid range"};
    line = is_forward ? from + steps : from - steps;
  }
  return line;
}

ExBuffer::Range ExBuffer::take_range(std::string_view& rest) {
  if (take_sign(rest, '%')) return {1, lines_.size(), true};
  const auto first = take_address(rest);
  Range range{first.value_or(current_), first.value_or(current_), first.has_value()};
  if (rest.starts_with(';')) current_ = std::min(range.first, lines_.size());
  if (take_sign(rest, ',') || take_sign(rest, ';')) {
    range.last = take_address(rest).value_or(current_);
    range.is_given = true;
  }
  if (range.first > range.last) throw Mistake{"E493: Backwards range given"};
  return range;
}

void ExBuffer::substitute(Range range, std::string_view& rest) {
  if (rest.empty()) throw Mistake{"E35: No previous regular expression"};
  const char delimiter = rest[0];
  rest.remove_prefix(1);
  const std::string searched = take_delimited(rest, delimiter);
  const std::string replacement = take_delimited(rest, delimiter);
  const std::string flags = take_signs(rest, "giIe");
  const auto pattern = pattern_of(searched, flags.contains('i'));
  bool is_found = false;
  for (std::size_t number = range.first; number <= range.last && shell_.take_step(); ++number) {
    const auto changed = substituted_line(shell_, lines_[number - 1].text, pattern, replacement, flags.contains('g'));
    if (!changed) continue;
    is_found = true;
    remove({number, number});
    add_lines(number - 1, *changed);
    range.last += current_ - number;
    number = current_;
  }
  if (!is_found && !flags.contains('e') && !is_global_) throw Mistake{"E486: Pattern not found: " + last_pattern_};
}

void ExBuffer::run_on_matches(Range range, std::string_view& rest, bool is_inverted) {
  if (is_global_) throw Mistake{"E147: Cannot do :global recursive"};
  if (rest.empty()) throw Mistake{"E148: Regular expression missing from :global"};
  if (!range.is_given) range = {1, lines_.size()};
  const char delimiter = rest[0];
  rest.remove_prefix(1);
  const auto pattern = pattern_of(take_delimited(rest, delimiter));
  const std::string_view command = rest.empty() ? "p" : rest;
  rest = {};
  for (std::size_t i = 0; i < lines_.size(); ++i)
    lines_[i].is_marked = i + 1 >= range.first && i < range.last && pattern.matches(lines_[i].text) != is_inverted;
  is_global_ = true;
  for (auto next = std::ranges::find_if(lines_, &Line::is_marked); next != lines_.end() && !has_quit_;
       next = std::ranges::find_if(lines_, &Line::is_marked)) {
    next->is_marked = false;
    current_ = static_cast<std::size_t>(next - lines_.begin()) + 1;
    shell_.scan(current_);
    for (std::string_view left = command; !left.empty() && !has_quit_;) run_one(left);
  }
  is_global_ = false;
}

void ExBuffer::copy_or_move(Range range, std::string_view& rest, bool moves) {
  auto after = take_address(rest);
  if (!after || *after > lines_.size() || range.last == 0) throw Mistake{"E16: Invalid range"};
  if (moves && *after >= range.first && *after < range.last) throw Mistake{"E134: Cannot move lines into themselves"};
  std::string text = lines_[range.first - 1].text;
  for (std::size_t i = range.first; i < range.last; ++i) text += "\n" + lines_[i].text;
  if (moves) remove(range);
  if (moves && *after >= range.last) *after -= range.last - range.first + 1;
  add_lines(*after, text);
}

void ExBuffer::write_or_quit(const std::string& verb, bool is_forced, std::string_view& rest) {
  skip_signs(rest, " ");
  std::string path(rest.substr(0, rest.find_first_of(" |")));
  rest.remove_prefix(path.size());
  if (path.starts_with('>')) throw Mistake{"kubeloop: appending with :w is not simulated"};
  if (path.empty()) path = path_;
  if (verb[0] == 'w' || (verb[0] == 'x' && is_changed_)) {
    if (path.empty()) throw Mistake{"E32: No file name"};
    if (!shell_.write_file(path, text())) throw Mistake{"E212: Can't open file for writing"};
    if (path == path_ || path_.empty()) is_changed_ = false;
  }
  if (verb[0] == 'q' && is_changed_ && !is_forced) throw Mistake{"E37: No write since last change (add ! to override)"};
  has_quit_ = verb != "w" && verb != "write";
}

void ExBuffer::run_one(std::string_view& rest) {
  shell_.take_step();
  skip_signs(rest, ": \t\x1b");
  const std::string whole(rest.substr(0, kMaxPathBytes));
  Range range = take_range(rest);
  skip_signs(rest, " ");
  const std::string verb = take_signs(rest, "abcdefghijklmnopqrstuvwxyzZ");
  const bool is_forced = !verb.starts_with('s') && take_sign(rest, '!');
  const auto is = [&](std::string_view name) { return !verb.empty() && name.starts_with(verb); };
  if (verb.empty()) range.last = std::min(range.last, lines_.size());
  if (range.last > lines_.size()) throw Mistake{"E16: Invalid range"};
  const std::size_t after = range.last;
  range.first = std::max<std::size_t>(range.first, 1);
  if (verb.empty()) {
    current_ = range.last;
  } else if (is("substitute")) {
    substitute(range, rest);
  } else if (is("delete")) {
    remove(range);
  } else if (is("append") || is("insert")) {
    add_typed_lines(is("append") ? after : range.first - 1);
  } else if (is("change")) {
    remove(range);
    add_typed_lines(range.first - 1);
  } else if (is("move") || is("copy") || verb == "t") {
    copy_or_move(range, rest, is("move"));
  } else if (is("global") || is("vglobal")) {
    run_on_matches(range, rest, is_forced || is("vglobal"));
  } else if (is("print")) {
    for (auto number = range.first; number <= range.last; ++number) shell_.print(lines_[number - 1].text + "\n");
  } else if (is("write") || is("wqall") || is("quit") || is("qall") || is("xit") || verb == "ZZ") {
    write_or_quit(verb == "ZZ" ? "x" : is("write") ? "w" : verb, is_forced, rest);
  } else if (verb == "set" || verb == "syntax") {
    rest.remove_prefix(std::min(rest.find('|'), rest.size()));  // they change only what a terminal shows
  } else {
    throw Mistake{"kubeloop: without a terminal, this command of vi is unknown or not simulated: " + whole};
  }
  skip_signs(rest, " \r");
  if (!rest.empty() && !take_sign(rest, '|')) throw Mistake{"E488: Trailing characters: " + whole};
}

bool ExBuffer::run(std::string_view command) {
  std::string mistake;
  try {
    while (!command.empty() && !has_quit_) run_one(command);
  } catch (const Mistake& caught) {
    mistake = caught.text;  // a fiber must not pause within a catch block
  }
  is_global_ = false;
  if (!mistake.empty()) shell_.fail(mistake);
  return mistake.empty();
}

}  // namespace kubeloop::kubelet_sim
