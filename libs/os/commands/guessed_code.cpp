// Judges a program by the words in its text.
#include "libs/os/commands/guessed_code.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace {

bool is_code_letter(char c) {
  return is_digit(c) || c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

// Without its comments and the content of its quotes.
std::string bare_code(std::string_view code, bool is_python) {
  std::string bare;
  for (std::size_t at = 0; at < code.size(); ++at) {
    const char c = code[at];
    const bool begins_word = at == 0 || is_space(code[at - 1]);
    const auto two = code.substr(at, 2);
    if ((c == '#' && (is_python || begins_word)) || (!is_python && begins_word && two == "//")) {
      at = std::min(code.find('\n', at), code.size()) - 1;
    } else if (!is_python && begins_word && two == "/*") {
      at = std::min(code.find("*/", at), code.size()) + 1;
    } else if (c == '"' || c == '\'' || c == '`') {
      const std::string quote(is_python && code.substr(at, 3) == std::string(3, c) ? 3 : 1, c);
      for (at += quote.size(); at < code.size() && !code.substr(at).starts_with(quote);) at += code[at] == '\\' ? 2 : 1;
      at += quote.size() - 1;
      bare += "''";
    } else {
      bare += c;
    }
  }
  return bare;
}

// How many of the words in the text are among the keywords.
int count_keywords(std::string_view text, std::initializer_list<std::string_view> keywords) {
  int count = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t from = at;
    while (at < text.size() && is_code_letter(text[at])) ++at;
    count += static_cast<int>(std::ranges::count(keywords, text.substr(from, at - from)));
  }
  return count;
}

// The exit code, if the statement does nothing but end the program with a known one.
std::optional<int> code_of_ending(std::string_view statement) {
  if (count_keywords(statement, {"unless", "if", "or", "and"}) > 0) return std::nullopt;
  for (const std::string_view word : {"raise ", "throw ", "die ", "die("}) {
    if (statement.starts_with(word) && !statement.starts_with("raise SystemExit")) return 1;
  }
  for (const std::string_view word : {"exit", "sys.exit", "os._exit", "process.exit", "raise SystemExit"}) {
    if (!statement.starts_with(word)) continue;
    const auto rest = statement.substr(word.size());
    if (rest.find_first_not_of("0123456789() \r") == std::string_view::npos)
      return static_cast<int>(first_number(rest) & 0xff);
  }
  return std::nullopt;
}

// Looks at the statements outside brackets, in lines that are not indented, and before any keyword in their line.
int unconditional_exit_code(std::string_view code, bool is_python) {
  int brackets = 0, blocks = 0;  // the latter are Ruby's, which "end" closes
  const bool has_ends = !is_python && count_keywords(code, {"end"}) > 0;
  bool is_continued = false;  // the line before has left its statement open: "if (x)"
  for (const auto row : split(code, '\n')) {
    bool is_nested = std::exchange(is_continued, false) || row.empty() || is_space(row[0]);
    for (auto statement : split(row, ';')) {
      statement.remove_prefix(std::min(statement.find_first_not_of(" \t"), statement.size()));
      const auto ending = code_of_ending(statement);
      if (ending && !is_nested && brackets == 0 && blocks <= 0) return *ending;
      for (const char c : statement)
        brackets += int{std::string_view("([{").contains(c)} - int{std::string_view(")]}").contains(c)};
      const int opened = count_keywords(statement, {"if", "elif", "else", "unless", "while", "until", "for", "def",
                                                    "do", "begin", "case", "class", "try", "except"});
      if (has_ends) blocks += std::min(opened, 1) - count_keywords(statement, {"end", "else"});
      is_nested = is_nested || (is_python && opened > 0);
      is_continued = !is_python && !has_ends && opened > 0 && (statement.ends_with(')') || statement == "else");
    }
  }
  return 0;
}

}  // namespace

std::string CodeGuess::description() const {
  if (serves) return "answer requests on any port";
  if (takes >= kLongestRun) return "run forever";
  const std::string end = exit_code == 0 ? "succeed" : fmt::format("exit with code {}", exit_code);
  return takes < 1s ? end : fmt::format("{} after {}s", end, takes / 1s);
}

CodeGuess guess_at_code(std::string_view code, bool is_python) {
  const std::string bare = bare_code(code, is_python);
  auto has_any = [&](std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words, [&](auto word) { return bare.contains(word); });
  };
  CodeGuess guess{has_any({"listen(", "serve_forever", "app.run(", "uvicorn.run("}), 100ms,
                  unconditional_exit_code(bare, is_python)};
  if (has_any({"while True", "while true", "while(true)", "while (true)", "while 1", "while(1)", "while (1)",
               "setInterval", "loop do"}))
    guess.takes = kLongestRun;
  for (auto at = bare.find("sleep("); at != std::string::npos; at = bare.find("sleep(", at + 1)) {
    const auto call = std::string_view(bare).substr(at, 30);
    const auto seconds = std::min(first_number(call.substr(0, call.find(')'))), kLongestRun / 1s);
    guess.takes = std::min<Duration>(guess.takes + std::chrono::seconds(seconds), kLongestRun);
  }
  return guess;
}

}  // namespace kubeloop::kubelet_sim
