// Splits the text of a Python program into tokens, and f-strings and formats into their fields.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "features/toolbox/python/syntax.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

bool is_name_part(char c) {
  return is_digit(c) || c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

class Tokenizer {
 public:
  Tokenizer(std::string_view code, int line) : rest_(code), line_(line) {}

  std::vector<Token> all() {
    read_indent();
    while (!rest_.empty()) read_token();
    end_line();
    for (; indents_.size() > 1; indents_.pop_back()) add(kDedent);
    add(kEnd);
    return std::move(tokens_);
  }

 private:
  using enum Token::Kind;

  void add(Token::Kind kind, std::string_view text = "") { tokens_.push_back({kind, std::string(text), line_}); }
  char peek(std::size_t ahead = 0) const { return ahead < rest_.size() ? rest_[ahead] : '\0'; }
  std::string_view take(std::size_t count) {
    const auto taken = rest_.substr(0, count);
    rest_.remove_prefix(taken.size());
    line_ += static_cast<int>(std::ranges::count(taken, '\n'));
    return taken;
  }
  void end_line() {
    if (!tokens_.empty() && tokens_.back().kind != kLineEnd) add(kLineEnd);
  }

  void read_indent() {
    const std::size_t width = take(rest_.find_first_not_of(" \t")).size();
    if (rest_.empty() || is_space(peek()) || peek() == '#') return;
    if (width > indents_.back()) {
      indents_.push_back(width);
      add(kIndent);
    }
    for (; width < indents_.back(); indents_.pop_back()) add(kDedent);
    if (width != indents_.back()) refuse_syntax(line_);
  }

  void read_token() {
    const char c = peek();
    if (c == '\n' && brackets_ == 0) {
      end_line();
      take(1);
      read_indent();
    } else if (is_space(c) || rest_.starts_with("\\\n")) {
      take(c == '\\' ? 2 : 1);
    } else if (c == '#') {
      take(rest_.find('\n'));
    } else if (is_digit(c) || (c == '.' && is_digit(peek(1)))) {
      read_number();
    } else if (is_name_part(c) || c == '"' || c == '\'') {
      const auto name = take(static_cast<std::size_t>(std::ranges::find_if_not(rest_, is_name_part) - rest_.begin()));
      const bool is_prefix = name.empty() || is_among(to_lower(name), "r u b f rb br rf fr");
      is_prefix && (peek() == '"' || peek() == '\'') ? read_text(to_lower(name)) : add(kWord, name);
    } else {
      std::size_t size = 3;
      while (size > 1 &&
             !is_among(rest_.substr(0, size), "**= //= <<= >>= ** // << >> <= >= == != += -= *= /= %= &= |= ^= ->"))
        --size;
      brackets_ += int{std::string_view("([{").contains(c)} - int{std::string_view(")]}").contains(c)};
      add(kWord, take(size));
    }
  }

  void read_number() {
    std::string text;
    auto is_exponent_sign = [&] {
      return (peek() == '-' || peek() == '+') && text.ends_with('e') && !text.starts_with("0x");
    };
    while (is_name_part(peek()) || peek() == '.' || is_exponent_sign()) text += to_lower(take(1));
    std::erase(text, '_');
    add(kNumber, text);
  }

  void read_text(const std::string& prefix) {
    const std::string quote(peek(1) == peek() && peek(2) == peek() ? 3 : 1, peek());
    take(quote.size());
    std::string text;
    while (!rest_.starts_with(quote)) {
      if (rest_.empty() || (peek() == '\n' && quote.size() == 1)) refuse_syntax(line_);
      if (peek() == '\\' && !prefix.contains('r')) {
        read_escape(text, prefix.contains('b'));
      } else {
        text += take(peek() == '\\' ? 2 : 1);
      }
    }
    take(quote.size());
    add(prefix.contains('f') ? kTemplate : prefix.contains('b') ? kBytes : kText, text);
  }

  void read_escape(std::string& text, bool is_bytes) {
    constexpr std::string_view kLetters = "ntrabfv\\'\"", kMeanings = "\n\t\r\a\b\f\v\\'\"";
    take(1);
    const char c = peek();
    const bool is_octal = c >= '0' && c <= '7';
    if (c == 'N') refuse_syntax(line_);
    if (is_octal || c == 'x' || (!is_bytes && (c == 'u' || c == 'U'))) {
      if (!is_octal) take(1);
      const auto digits = rest_.substr(0, is_octal ? 3 : c == 'x' ? 2 : c == 'u' ? 4 : 8);
      unsigned code = 0;
      const char* end = std::from_chars(digits.begin(), digits.end(), code, is_octal ? 8 : 16).ptr;
      take(static_cast<std::size_t>(end - digits.begin()));
      is_bytes ? text.push_back(static_cast<char>(code)) : append_utf8(text, code);
    } else if (kLetters.contains(c) || c == '\n') {
      if (take(1) != "\n") text += kMeanings[kLetters.find(c)];
    } else {
      text += '\\';
    }
  }

  std::string_view rest_;
  int line_, brackets_ = 0;
  std::vector<std::size_t> indents_{0};
  std::vector<Token> tokens_;
};

// The first of the signs at or after `at` that stands outside brackets, and outside quotes if those count.
std::size_t end_of_field_part(std::string_view text, std::size_t at, std::string_view signs, bool has_quotes) {
  for (int depth = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (depth == 0 && signs.contains(c) && text.substr(at, 2) != "!=") return at;
    depth += int{std::string_view("([{").contains(c)} - int{std::string_view(")]}").contains(c)};
    if (has_quotes && (c == '"' || c == '\'')) at = std::min(text.find(c, at + 1), text.size());
  }
  throw Obstacle{"it has a format with an open brace"};
}

}  // namespace

void refuse_syntax(int line) {
  throw Obstacle{fmt::format("the syntax of line {} is not known", line)};
}

bool is_among(std::string_view word, std::string_view list) {
  if (word.empty() || word.contains(' ')) return false;
  for (auto at = list.find(word); at != std::string_view::npos; at = list.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' ')) return true;
  }
  return false;
}

std::vector<Token> tokens_of(std::string_view code, int first_line) {
  return Tokenizer(code, first_line).all();
}

std::vector<Field> fields_of(std::string_view text) {
  std::vector<Field> fields(1);
  for (std::size_t at = 0; at < text.size(); ++at) {
    Field& field = fields.back();
    const bool is_doubled = text.substr(at, 2) == "{{" || text.substr(at, 2) == "}}";
    if (is_doubled || text[at] != '{') {
      field.before += text[at];
      at += is_doubled ? 1 : 0;
      continue;
    }
    auto read = [&](std::string_view signs, bool has_quotes) {
      const std::size_t from = at + 1;
      at = end_of_field_part(text, from, signs, has_quotes);
      return text.substr(from, at - from);
    };
    field.source = read("!:}", true);
    if (text[at] == '!') field.conversion = read(":}", false);
    if (text[at] == ':') field.layout = read("}", false);
    field.is_present = true;
    fields.emplace_back();
  }
  return fields;
}

}  // namespace kubeloop::kubelet_sim::python
