// The text is first rewritten where the syntax of yq differs from that of jq, and then the parsed filter where the
// meaning differs. Functions that are in neither table are refused, even if jq has them.
#include "features/toolbox/console/yq/expression.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "features/toolbox/console/yq/documents.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::yq {
namespace {

using jq::Filter;
using FilterForm = jq::Filter::Form;

constexpr std::string_view kEndsOfKey = " \t\r\n.[](){}|,=!;:\"?";

// Words of yq that jq writes otherwise.
constexpr std::pair<std::string_view, std::string_view> kYqSpellings[] = {
    {"di", kDocumentIndex},    {"documentIndex", kDocumentIndex}, {"document_index", kDocumentIndex},
    {"fi", kFileIndex},        {"fileIndex", kFileIndex},         {"file_index", kFileIndex},
    {"tag", "type"},           {"upcase", "ascii_upcase"},        {"downcase", "ascii_downcase"},
    {"to_string", "tostring"}, {"to_number", "tonumber"},         {"any_c", "any"},
    {"all_c", "all"},          {"from_json", "fromjson"}};

constexpr std::string_view kFunctionsAsInJq =
    "null/0 true/0 false/0 {}/0 {:}/3 [:]/3 not/0 and/2 or/2 has/1 contains/1 join/1 split/1 test/1 del/1 map/1 "
    "map_values/1 recurse/0 reverse/0 sort/0 sort_by/1 min/0 max/0 flatten/0 any/0 all/0 any/1 all/1 to_entries/0 "
    "from_entries/0 with_entries/1 ascii_upcase/0 ascii_downcase/0 tostring/0 tonumber/0 fromjson/0 @base64/0 "
    "@base64d/0 empty/0";

// Functions and signs whose meaning differs, written in jq. Each may use its operands f and g once.
constexpr std::pair<std::string_view, std::string_view> kYqMeanings[] = {
    {"keys/0", "keys_unsorted"},
    {"length/0", R"(if type == "number" or type == "boolean" then tostring else . end | length)"},
    {"type/0", R"(if type == "number" then (if floor == . then "!!int" else "!!float" end) else )"
               R"({string: "!!str", boolean: "!!bool", null: "!!null", array: "!!seq", object: "!!map"}[type] end)"},
    {"unique/0", "reduce .[] as $x ([]; if any(. == $x) then . else . + [$x] end)"},
    {"select/1", "if [f] | any then . else empty end"},
    {"=/2", "[g] as $new | if $new == [] then . else f = $new[-1] end"},
    {"|=/2", "f |= ([g] as $new | if $new == [] then . else $new[0] end)"},
    {"==", "([f][0] | tostring) == ([g][0] | tostring)"},
    {"!=", "([f][0] | tostring) != ([g][0] | tostring)"},
    {"+", R"(f as $a | g as $b | if ($a | type) == "array" and ($b | type) != "array" and $b != null then $a + [$b] )"
          R"(elif ($a | type) == "string" and $b != null then $a + ($b | tostring) else $a + $b end)"}};
// For "==" and "!=" with a string that has wildcards; g is a regular expression.
constexpr std::string_view kYqWildcardMatch = "[f][0] | tostring | test(g)";
// A scalar has no members, and null no items.
constexpr std::string_view kYqIndexable = R"(f | select(type == "object" or type == "array" or type == "null"))";
constexpr std::string_view kYqIterable = R"(f | select(type == "object" or type == "array"))";

bool is_yq_letter(char c) {
  return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0;
}

class SyntaxRewriter {
 public:
  SyntaxRewriter(jq::Values& values, std::string_view text) : values_(values), rest_(text) {}

  std::string rewritten() {
    while (!rest_.empty()) {
      values_.shell.scan(out_.size());
      if (out_.size() > jq::kMaxFilterBytes) values_.fail("the expression is too long");
      if (rest_[0] == '"') {
        copy_string();
      } else if (rest_[0] == '.') {
        rewrite_key();
      } else if (is_digit(rest_[0])) {
        out_ += take(rest_.find_first_not_of("0123456789.e"));
      } else if (is_yq_letter(rest_[0]) || rest_[0] == '$') {
        rewrite_word();
      } else {
        rewrite_sign();
      }
    }
    if (levels_.back().has_comma) close_operand();
    return out_;
  }

 private:
  struct Level {
    char bracket = '(';
    std::size_t operand = 0;  // where in out_ the present operand of a comma begins
    bool has_comma = false;
  };

  std::string take(std::size_t count) {
    return std::string(std::exchange(rest_, rest_.substr(std::min(count, rest_.size()))).substr(0, count));
  }

  void copy_string() {
    std::size_t size = 1;
    while (size < rest_.size() && rest_[size] != '"') size += rest_[size] == '\\' ? 2 : 1;
    out_ += take(size + 1);
  }

  // In yq, a key may have dashes and slashes, and a number is an index.
  void rewrite_key() {
    const std::string key = take(rest_.find_first_of(kEndsOfKey, 1)).substr(1);
    if (key.contains('*')) values_.fail("kubeloop: wildcards in keys are not simulated");
    out_ += '.';
    if (!key.empty()) out_ += std::ranges::all_of(key, is_digit) ? "[" + key + "]" : values_.json(values_.string(key));
  }

  // env() reads the value as YAML, strenv() as a string.
  std::string variable_as_literal(const std::string& name, bool is_yaml) {
    const std::string text = values_.shell.variable(name);
    if (!is_yaml) return values_.json(values_.string(text));
    const auto documents = read_documents(values_, text, name);
    if (documents.roots.empty()) values_.fail(fmt::format("value for env variable '{}' not provided in env()", name));
    return "(" + values_.json(documents.roots[0].value) + ")";
  }

  void rewrite_word() {
    const char* end = std::find_if_not(rest_.data() + 1, rest_.data() + rest_.size(), is_yq_letter);
    const std::string word = take(static_cast<std::size_t>(end - rest_.data()));
    if ((word == "env" || word == "strenv") && rest_.starts_with('(') && rest_.contains(')')) {
      const std::string name(trim(take(rest_.find(')') + 1), "() "));
      out_ += variable_as_literal(name, word == "env");
      return;
    }
    const auto* known = std::ranges::find_if(kYqSpellings, [&](const auto& one) { return one.first == word; });
    out_ += known == std::end(kYqSpellings) ? std::string_view(word) : known->second;
  }

  void close_operand() {
    out_.insert(levels_.back().operand, "(");
    out_ += ')';
  }

  // In yq, a comma binds less tightly than a pipe.
  void rewrite_sign() {
    const char sign = take(1)[0];
    const bool closes = std::string_view(")]}").contains(sign) && levels_.size() > 1;
    const bool separates = sign == ',' && levels_.back().bracket != '{';
    if (separates || (closes && levels_.back().has_comma)) close_operand();
    out_ += sign;
    if (separates) levels_.back() = {levels_.back().bracket, out_.size(), true};
    if (closes) levels_.pop_back();
    if (std::string_view("([{").contains(sign)) levels_.push_back({sign, out_.size()});
  }

  jq::Values& values_;
  std::string_view rest_;
  std::string out_;
  std::vector<Level> levels_ = {Level()};
};

void put_in_operands(Filter& filter, std::vector<Filter>& operands) {
  if (filter.form == FilterForm::kVariable && (filter.text == "f" || filter.text == "g")) {
    filter = std::move(operands.at(filter.text == "f" ? 0 : 1));
    return;
  }
  // The operands must not see the variables of the definition.
  if (filter.form != FilterForm::kString && filter.text.starts_with('$')) filter.text += " of yq";
  for (Filter& part : filter.parts) put_in_operands(part, operands);
}

Filter defined_as(std::string_view definition, std::vector<Filter> operands) {
  Filter filter = jq::parse_filter(definition, {"f", "g"}).value();
  put_in_operands(filter, operands);
  return filter;
}

std::string wildcards_as_expression(std::string_view pattern) {
  std::string expression = "^";
  for (const char c : pattern) {
    if (c == '*' || c == '?') expression += '.';
    if (std::string_view(".[]()+{}^$|\\").contains(c)) expression += '\\';
    if (c != '?') expression += c;
  }
  return expression + "$";
}

Filter with_meaning_of_yq(jq::Values& values, Filter filter) {
  values.shell.process().work(kCommandCost);
  auto& parts = filter.parts;
  if (filter.form == FilterForm::kIf || filter.form == FilterForm::kReduce)
    values.fail("yq has neither `if` nor `reduce`");
  // In yq, "//" binds more tightly than "=".
  if (filter.form == FilterForm::kOtherwise && parts[0].form == FilterForm::kCall && parts[0].text.ends_with("=/2")) {
    Filter assignment = std::move(parts[0]);
    parts[0] = std::move(assignment.parts[1]);
    assignment.parts[1] = std::move(filter);
    return with_meaning_of_yq(values, std::move(assignment));
  }
  for (Filter& part : parts) part = with_meaning_of_yq(values, std::move(part));
  if (filter.form == FilterForm::kIndex || filter.form == FilterForm::kEach) {
    std::vector<Filter> owner(1);
    owner[0] = std::move(parts[0]);
    parts[0] = defined_as(filter.form == FilterForm::kEach ? kYqIterable : kYqIndexable, std::move(owner));
  }
  if (filter.form != FilterForm::kCall && filter.form != FilterForm::kBinary) return filter;
  const bool compares = filter.text == "==" || filter.text == "!=";
  if (compares && parts[1].form == FilterForm::kString && parts[1].text.find_first_of("*?") != std::string::npos) {
    parts[1].text = wildcards_as_expression(parts[1].text);
    return defined_as(concatenated({kYqWildcardMatch, filter.text == "!=" ? " | not" : ""}), std::move(parts));
  }
  for (const auto& [name, definition] : kYqMeanings) {
    if (name == filter.text) return defined_as(definition, std::move(parts));
  }
  if (filter.form == FilterForm::kCall && std::ranges::count(split(kFunctionsAsInJq, ' '), filter.text) == 0)
    values.fail(fmt::format("kubeloop: the function {} is unknown or not simulated", filter.text));
  return filter;
}

}  // namespace

Filter parse_expression(jq::Values& values, std::string_view text) {
  constexpr std::size_t kFiltersPerByte = 16;
  const std::string rewritten = SyntaxRewriter(values, text).rewritten();
  values.shell.use_memory(rewritten.size() * kFiltersPerByte * sizeof(Filter));
  auto filter = jq::parse_filter(rewritten, {std::string(kDocumentIndex), std::string(kFileIndex)});
  if (!filter) values.fail("bad expression: " + filter.error());
  return with_meaning_of_yq(values, std::move(*filter));
}

bool makes_values_of_no_document(const Filter& filter) {
  if (filter.form == FilterForm::kPipe) return makes_values_of_no_document(filter.parts[1]);
  return filter.form == FilterForm::kArray || filter.form == FilterForm::kString ||
         (filter.form == FilterForm::kCall && (filter.text == "keys_unsorted/0" || filter.text == "has/1"));
}

}  // namespace kubeloop::kubelet_sim::yq
