// A recursive descent parser for conditions: `or` binds less than `and`, and that less than `not`.
#include "features/toolbox/security/falco/condition.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::falco {
namespace {

constexpr int kMaxConditionDepth = 40;     // of parentheses, `not` and macros
constexpr std::size_t kMaxTerms = 10'000;  // in one condition, with its macros and lists
constexpr std::string_view kTransformers = "tolower toupper basename len val";
constexpr std::string_view kListOperators = "in intersects pmatch";
constexpr std::string_view kSigns = "== != <= >= = < >";
constexpr std::string_view kWordOperators = "contains icontains startswith endswith glob iglob regex exists";
constexpr std::string_view kListModifiers = "oneof anyof allof";

struct SyntaxError {
  std::string message;
};

bool is_word_of(std::string_view word, std::string_view words) {
  return std::ranges::count(split(words, ' '), word) > 0;
}

bool is_name_character(char c) {
  return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '.';
}

// Reads a field from the beginning of `rest`.
Field take_field(std::string_view& rest) {
  Field field;
  for (;;) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(rest, is_name_character) - rest.begin());
    field.name = rest.substr(0, rest.substr(0, length).find_last_not_of('.') + 1);  // a full stop may follow
    rest.remove_prefix(field.name.size());
    if (!rest.starts_with('(') || field.name.contains('.')) break;
    if (!is_word_of(field.name, kTransformers))
      throw SyntaxError{fmt::format("the transformer {}() is unknown or not simulated", field.name)};
    field.transformers.insert(field.transformers.begin(), field.name);
    rest.remove_prefix(1);
  }
  const bool has_argument = rest.starts_with('[') && rest.contains(']') && is_word_of(field.name + "[]", kFields);
  if (!has_argument && !is_word_of(field.name, kFields)) {
    throw SyntaxError{
        fmt::format("the field '{}' is unknown or not simulated; `falco --list` has those that are", field.name)};
  }
  const std::string_view argument = has_argument ? rest.substr(0, rest.find(']') + 1) : "";
  field.name += argument;
  rest.remove_prefix(argument.size());
  if (!rest.starts_with(std::string(field.transformers.size(), ')')))
    throw SyntaxError{"expected ')' after " + field.name};
  rest.remove_prefix(field.transformers.size());
  return field;
}

class ConditionParser {
 public:
  ConditionParser(std::string_view text, const Vocabulary& names, std::size_t& terms)
      : rest_(text), names_(names), terms_(terms) {}

  Condition whole(int depth) {
    Condition condition = joined_by("or", depth);
    if (!trim(rest_).empty()) expected("'and' or 'or'");
    return condition;
  }

 private:
  [[noreturn]] void expected(std::string_view what) const {
    constexpr std::size_t kShown = 30;
    const auto rest = trim(rest_).substr(0, kShown);
    throw SyntaxError{fmt::format("expected {} {}", what, rest.empty() ? "at the end" : fmt::format("at '{}'", rest))};
  }
  void count_terms(std::size_t more) {
    terms_ += more;
    if (terms_ > kMaxTerms) throw SyntaxError{fmt::format("a condition may have at most {} terms", kMaxTerms)};
  }
  bool takes(std::string_view word) {
    rest_ = trim(rest_);
    const bool goes_on =
        is_name_character(word.back()) && rest_.size() > word.size() && is_name_character(rest_[word.size()]);
    if (!rest_.starts_with(word) || goes_on) return false;
    rest_.remove_prefix(word.size());
    return true;
  }

  Condition joined_by(const std::string& word, int depth) {
    Condition all{.operation = word};
    do {
      all.operands.push_back(word == "or" ? joined_by("and", depth) : term(depth));
    } while (takes(word));
    if (all.operands.size() == 1) return std::move(all.operands[0]);
    return all;
  }

  Condition term(int depth) {
    if (depth > kMaxConditionDepth)
      throw SyntaxError{"the condition is nested too deeply, or a macro refers to itself"};
    count_terms(1);
    if (takes("not")) {
      Condition negation{.operation = "not"};
      negation.operands.push_back(term(depth + 1));
      return negation;
    }
    if (takes("(")) {
      Condition inner = joined_by("or", depth + 1);
      if (!takes(")")) expected("')'");
      return inner;
    }
    const std::string name(rest_.begin(), std::ranges::find_if_not(rest_, is_name_character));
    if (name.empty() || name == "and" || name == "or") expected("a field or a macro");
    if (name.contains('.') || rest_.substr(name.size()).starts_with('(')) return comparison();
    rest_.remove_prefix(name.size());
    const auto text = names_.macro(name);
    if (!text) throw SyntaxError{text.error()};
    Condition macro = ConditionParser(*text, names_, terms_).whole(depth + 1);
    names_.leave_macro();
    return macro;
  }

  Condition comparison() {
    Condition test{.field = take_field(rest_)};
    for (const auto operators : {kSigns, kWordOperators, kListOperators}) {
      for (const auto word : split(operators, ' ')) {
        if (test.operation.empty() && takes(word)) test.operation = word == "==" ? "=" : word;
      }
    }
    if (test.operation.empty()) expected(fmt::format("a simulated operator after {}", test.field.name));
    rest_ = trim(rest_);
    const auto word = trim(rest_.substr(0, rest_.find('(')));
    if (rest_.contains('(') && is_word_of(word, kListModifiers))
      throw SyntaxError{fmt::format("the modifier {} is not simulated; join comparisons with 'and' or 'or'", word)};
    if (is_word_of(test.operation, kListOperators)) {
      test.values = list();
    } else if (rest_.contains('(') && is_word_of(rest_.substr(0, rest_.find('(')), kTransformers)) {
      test.other_field = take_field(rest_);
    } else if (test.operation != "exists") {
      test.values = {value()};
    }
    check_values(test);
    return test;
  }

  Words list() {
    if (!takes("(")) expected("'('");
    Words values;
    if (takes(")")) return values;
    do {
      const Words items = names_.items(value());
      count_terms(items.size());
      values.insert(values.end(), items.begin(), items.end());
    } while (takes(","));
    if (!takes(")")) expected("',' or ')'");
    return values;
  }

  std::string value() {
    rest_ = trim(rest_);
    std::string text;
    if (!rest_.starts_with('"') && !rest_.starts_with('\'')) {
      text = rest_.substr(0, rest_.find_first_of(" \t\r\n(),="));
      if (text.empty()) expected("a value");
      rest_.remove_prefix(text.size());
      return text;
    }
    for (std::size_t at = 1; at < rest_.size(); ++at) {
      if (rest_[at] == rest_[0]) {
        rest_.remove_prefix(at + 1);
        return text;
      }
      const bool is_escape = rest_[at] == '\\' && at + 1 < rest_.size();
      if (is_escape && (rest_[at + 1] == rest_[0] || rest_[at + 1] == '\\')) ++at;
      text += rest_[at];
    }
    expected("a closing quote");
  }

  void check_values(const Condition& test) const {
    if (test.operation == "regex" && (test.other_field || !RegularExpression::parse(test.values[0], true, false)))
      throw SyntaxError{"regex needs a valid regular expression"};
    if (test.field.name == "evt.dir" && test.values == Words{">"})
      names_.warn("evt.dir = > matches nothing, since a call is seen only when it returns");
    if (test.field.name != "evt.type" && test.field.name != "syscall.type") return;
    if (test.operation != "=" && test.operation != "in") return;
    Words missing = test.values;
    std::erase_if(missing, [](const std::string& type) { return is_word_of(type, kEventTypes); });
    for (const auto& type : missing) {
      const auto text =
          fmt::format("the event type '{}' is unknown or not simulated; these are: {}", type, kEventTypes);
      if (missing.size() == test.values.size()) throw SyntaxError{text};
      names_.warn(text);
    }
  }

  std::string_view rest_;
  const Vocabulary& names_;
  std::size_t& terms_;
};

// A wildcard does not match a slash, and the path may go on below the pattern.
bool matches_path_prefix(std::string_view pattern, std::string_view path, Process& payer) {
  if (pattern.ends_with('/')) pattern.remove_suffix(1);
  const auto wanted = split(pattern, '/');
  const auto parts = split(path, '/');
  if (parts.size() < wanted.size()) return false;
  return std::equal(wanted.begin(), wanted.end(), parts.begin(),
                    [&](auto one, auto part) { return matches_pattern(one, part, &payer); });
}

bool compares(const std::string& operation, const std::string& left, const std::string& right, Process& payer) {
  if (operation == "=" || operation == "in" || operation == "intersects") return left == right;
  if (operation == "!=") return left != right;
  if (operation == "contains") return left.contains(right);
  if (operation == "icontains") return to_lower(left).contains(to_lower(right));
  if (operation == "startswith") return left.starts_with(right);
  if (operation == "endswith") return left.ends_with(right);
  if (operation == "glob") return matches_pattern(right, left, &payer);
  if (operation == "iglob") return matches_pattern(to_lower(right), to_lower(left), &payer);
  if (operation == "pmatch") return matches_path_prefix(right, left, payer);
  if (operation == "regex") {
    const auto whole = RegularExpression::parse("^(" + right + ")$", true, false, &payer);
    return whole && whole->matches(left);
  }
  const auto first = parse_number<std::int64_t>(left);
  const auto second = parse_number<std::int64_t>(right);
  if (!first || !second) return false;
  return *first == *second ? operation.ends_with('=') : (*first < *second) == operation.starts_with('<');
}

}  // namespace

std::optional<std::string> Field::value_in(const Event& event) const {
  const auto found = event.find(name);
  if (found == event.end()) return std::nullopt;
  std::string value = found->second;
  for (const auto& transformer : transformers) {
    if (transformer == "tolower") value = to_lower(value);
    if (transformer == "basename") value.erase(0, value.rfind('/') + 1);
    if (transformer == "len") value = std::to_string(value.size());
    if (transformer != "toupper") continue;
    for (char& c : value) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return value;
}

bool Condition::matches(const Event& event, Process& payer) const {
  const auto holds = [&](const Condition& operand) { return operand.matches(event, payer); };
  if (operation == "and") return std::ranges::all_of(operands, holds);
  if (operation == "or") return std::ranges::any_of(operands, holds);
  if (operation == "not") return !holds(operands[0]);
  const Words others = other_field ? Words{other_field->value_in(event).value_or("<NA>")} : Words();
  const auto is_true_of = [&](const Field& own) {
    const auto left = own.value_in(event);
    if (!left || operation == "exists") return left.has_value();
    payer.work(kNameCost * std::ssize(values) + kScanCost * std::ssize(*left));
    return std::ranges::any_of(other_field ? others : values,
                               [&](const std::string& right) { return compares(operation, *left, right, payer); });
  };
  if (field.name != "proc.aname") return is_true_of(field);
  // Without an argument, it means any ancestor.
  for (int level = 1;; ++level) {
    const Field ancestor{fmt::format("proc.aname[{}]", level), field.transformers};
    if (!event.contains(ancestor.name)) return false;
    if (is_true_of(ancestor)) return true;
  }
}

Parsed<Condition> parse_condition(std::string_view text, const Vocabulary& names) {
  try {
    std::size_t terms = 0;
    return ConditionParser(text, names, terms).whole(0);
  } catch (const SyntaxError& error) {
    return std::unexpected(error.message);
  }
}

std::string AlertFormat::text_for(const Event& event) const {
  constexpr std::size_t kMaxAlertBytes = 64 << 10;
  std::string text;
  for (const auto& [literal, field] : parts) {
    if (text.size() > kMaxAlertBytes) break;
    text += literal;
    if (!field.name.empty()) text += field.value_in(event).value_or("<NA>");
  }
  return text;
}

Parsed<AlertFormat> parse_output(std::string_view text) {
  const std::string whole = replace_all(std::string(trim(text)), "%container.info", "");
  AlertFormat format;
  try {
    for (std::string_view rest = whole; !rest.empty();) {
      auto& part = format.parts.emplace_back();
      part.text = rest.substr(0, rest.find('%'));
      rest.remove_prefix(part.text.size());
      if (rest.empty()) break;
      rest.remove_prefix(1);
      part.field = take_field(rest);
    }
  } catch (const SyntaxError& error) {
    return std::unexpected(error.message);
  }
  return format;
}

}  // namespace kubeloop::kubelet_sim::falco
