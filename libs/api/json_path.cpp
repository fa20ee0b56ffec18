// Parses a JSONPath into steps, each of which maps a list of values to the next one.
#include "libs/api/json_path.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace json_path {

using nlohmann::json;

constexpr int kMaxNesting = 8;               // of filters and unions in each other
constexpr std::size_t kMaxVisits = 200'000;  // values, for one object: twice what the largest one has

struct Step;
using Steps = std::vector<Step>;

struct Step {
  enum class Kind { kField, kWildcard, kDescent, kSlice, kUnion, kFilter, kLiteral, kUnknownWord };
  Kind kind = Kind::kField;
  std::string text;  // the name of a field; the operator of a filter, "" if it asks whether something exists
  json literal;
  std::array<std::optional<std::int64_t>, 3> slice;  // start, end, stride
  bool is_index = false;                             // a slice without a colon
  std::vector<Steps> parts;                          // of a union; the two sides of a filter
};

bool is_word_character(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return c == '_' || byte >= 0x80 || std::isalnum(byte) != 0;
}

// Each function takes one step from the beginning of the text, and returns false if it is malformed.
class PathParser {
 public:
  PathParser(std::string_view text, int nesting, Steps& steps) : rest_(text), nesting_(nesting), steps_(steps) {}

  // A closing brace ends the path; columns ignore what follows it.
  bool run() {
    if (nesting_ > kMaxNesting) return false;
    while (!rest_.empty() && rest_.front() != '}') {
      if (!take_step()) return false;
    }
    return true;
  }

 private:
  bool take_step() {
    const char c = rest_.front();
    if (rest_.starts_with("[?(")) return take_filter();
    if (rest_.starts_with("..")) return take_descent();
    if (c == '[') return take_brackets();
    if (c == '"' || c == '\'') return take_quoted();
    if (c == '+' || c == '-' || is_digit(c)) return take_number();
    if (is_word_character(c)) return take_word();
    rest_.remove_prefix(1);
    if (c == '.') take_field();
    return c == '.' || c == ' ' || c == '@' || c == '$';
  }

  Step& add(Step::Kind kind) {
    steps_.emplace_back().kind = kind;
    return steps_.back();
  }

  std::string_view take(std::size_t size) {
    const auto text = rest_.substr(0, size);
    rest_.remove_prefix(text.size());
    return text;
  }

  // A backslash makes the next character part of the name.
  std::string_view take_name() {
    constexpr std::string_view kEnds = " \t\r\n.,[]$@{}";
    std::size_t size = 0;
    while (size < rest_.size() && !kEnds.contains(rest_[size])) size += rest_[size] == '\\' ? 2u : 1u;
    return take(size);
  }

  void take_field() {
    const auto name = take_name();
    Step& step = add(name == "*" ? Step::Kind::kWildcard : Step::Kind::kField);
    step.text = name;
    std::erase(step.text, '\\');
  }

  bool take_descent() {
    if (!steps_.empty() && steps_.back().kind == Step::Kind::kDescent) return false;
    rest_.remove_prefix(2);
    add(Step::Kind::kDescent);
    if (!rest_.empty() && is_word_character(rest_.front())) take_field();
    return true;
  }

  bool take_word() {
    const auto word = take_name();
    add(word == "true" || word == "false" ? Step::Kind::kLiteral : Step::Kind::kUnknownWord).literal = word == "true";
    return true;
  }

  bool take_number() {
    auto text = take(rest_.find_first_not_of("0123456789.", 1));
    if (text.starts_with('+')) text.remove_prefix(1);
    json& literal = add(Step::Kind::kLiteral).literal;
    if (const auto whole = parse_number<std::int64_t>(text)) {
      literal = *whole;
    } else if (const auto number = parse_number<double>(text)) {
      literal = *number;
    }
    return !literal.is_null();
  }

  bool take_quoted() {
    constexpr std::string_view kEscapes = "abfnrtv\\'\"", kMeanings = "\a\b\f\n\r\t\v\\'\"";
    std::string text;
    std::size_t at = 1;
    for (; at < rest_.size() && rest_[at] != rest_.front(); ++at) {
      if (rest_[at] != '\\') {
        text += rest_[at];
        continue;
      }
      const auto escape = ++at < rest_.size() ? kEscapes.find(rest_[at]) : kEscapes.npos;
      if (escape == kEscapes.npos) return false;
      text += kMeanings[escape];
    }
    if (at == rest_.size()) return false;
    rest_.remove_prefix(at + 1);
    add(Step::Kind::kLiteral).literal = std::move(text);
    return true;
  }

  bool take_brackets() {
    const auto end = rest_.find(']');
    if (end == rest_.npos) return false;
    const auto inside = take(end + 1).substr(1, end - 1);
    if (inside.contains(',')) return add_union(inside);
    const bool is_name = inside.size() >= 2 && inside.starts_with('\'') && inside.find('\'', 1) == inside.size() - 1;
    if (!is_name) return add_slice(inside == "*" ? ":" : inside);
    // As in client-go, a dot in the name begins the next field unless it is escaped.
    return PathParser(concatenated({".", inside.substr(1, inside.size() - 2)}), nesting_ + 1, steps_).run();
  }

  bool add_union(std::string_view inside) {
    Step& step = add(Step::Kind::kUnion);
    for (auto part : split(inside, ',')) {
      part = trim(part, " ");
      if (!PathParser(concatenated({"[", part, "]"}), nesting_ + 1, step.parts.emplace_back()).run()) return false;
    }
    return true;
  }

  bool add_slice(std::string_view inside) {
    const auto parts = split(inside, ':');
    Step& step = add(Step::Kind::kSlice);
    if (parts.size() > step.slice.size()) return false;
    step.is_index = parts.size() <= 1;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      step.slice[i] = parse_number<std::int64_t>(parts[i]);
      if (!step.slice[i] && !parts[i].empty()) return false;
    }
    return true;
  }

  // The position of the first parenthesis that closes a filter; one in the filter's first quoted text does not.
  std::size_t end_of_filter() const {
    const auto close = rest_.find(')');
    const auto quote = rest_.find_first_of("'\"");
    if (quote >= close) return close;
    auto end = quote + 1;
    while (end < rest_.size() && (rest_[end] != rest_[quote] || rest_[end - 1] == '\\')) ++end;
    return rest_.find(')', end);
  }

  bool take_filter() {
    constexpr std::string_view kOperators = "!<>=";
    rest_.remove_prefix(3);
    const auto end = end_of_filter();
    if (end == rest_.npos || !rest_.substr(end).starts_with(")]")) return false;
    const auto inside = take(end + 2).substr(0, end);
    const auto first = inside.find_first_of(kOperators);
    const auto after = inside.find_first_not_of(kOperators, first);
    Step& step = add(Step::Kind::kFilter);
    step.parts.resize(2);
    if (first == 0 || after == inside.npos) return PathParser(inside, nesting_ + 1, step.parts[0]).run();
    step.text = inside.substr(first, after - first);
    return PathParser(inside.substr(0, first), nesting_ + 1, step.parts[0]).run() &&
           PathParser(inside.substr(after), nesting_ + 1, step.parts[1]).run();
  }

  std::string_view rest_;
  int nesting_;
  Steps& steps_;
};

// Nothing if the operator is unknown, or the values cannot be compared: even an integer and a fraction cannot.
std::optional<bool> compared(const json& left, std::string_view op, const json& right) {
  const bool are_integers = left.is_number_integer() && right.is_number_integer();
  if ((!are_integers && left.type() != right.type()) || left.is_null() || left.is_structured()) return std::nullopt;
  if (op == "==") return left == right;
  if (op == "!=") return left != right;
  if (left.is_boolean()) return std::nullopt;
  if (op == "<") return left < right;
  if (op == "<=") return left <= right;
  if (op == ">") return left > right;
  if (op == ">=") return left >= right;
  return std::nullopt;
}

using Values = std::vector<const json*>;

// Its functions return false when the path does not fit the object.
class Search {
 public:
  bool follow(const Steps& steps, Values& values) {
    for (const Step& step : steps) {
      Values next;
      if (!apply(step, values, next)) return false;
      values = std::move(next);
      if (values.empty()) break;
    }
    return true;
  }
  std::size_t visits() const { return visits_; }

 private:
  bool visit(std::size_t count) {
    visits_ += count;
    return visits_ <= kMaxVisits;
  }

  bool apply(const Step& step, const Values& values, Values& out) {
    if (step.kind != Step::Kind::kUnion) {
      return std::ranges::all_of(values, [&](const json* value) { return visit(1) && apply(step, *value, out); });
    }
    for (const Steps& part : step.parts) {
      Values found = values;
      if (!follow(part, found)) return false;
      out.insert(out.end(), found.begin(), found.end());
    }
    return true;
  }

  bool apply(const Step& step, const json& value, Values& out) {
    switch (step.kind) {
      case Step::Kind::kField:
        if (const auto found = value.find(step.text); found != value.end()) out.push_back(&*found);
        return true;
      case Step::Kind::kWildcard:
        if (!value.is_structured()) return true;
        for (const json& part : value) out.push_back(&part);
        return visit(value.size());
      case Step::Kind::kDescent:
        return descend(value, out);
      case Step::Kind::kSlice:
        return value.is_null() || (value.is_array() && slice(step, value, out));
      case Step::Kind::kFilter:
        return value.is_array() && filter(step, value, out);
      case Step::Kind::kLiteral:
        out.push_back(&step.literal);
        return true;
      default:
        return false;
    }
  }

  // The depth of a stored object is limited.
  bool descend(const json& value, Values& out) {
    if (!value.is_structured() || value.empty()) return true;
    out.push_back(&value);
    auto descend_into = [&](const json& part) { return descend(part, out); };
    return visit(value.size()) && std::all_of(value.begin(), value.end(), descend_into);
  }

  bool slice(const Step& step, const json& list, Values& out) {
    const auto size = static_cast<std::int64_t>(list.size());
    std::int64_t start = step.slice[0].value_or(0);
    if (start < 0) start += size;
    std::int64_t end = step.is_index ? std::min(start, size) + 1 : step.slice[1].value_or(size);
    if (end < 0) end += size;
    if (start == end && !step.is_index) return true;
    const std::int64_t stride = std::min(step.slice[2].value_or(1), size);
    if (start < 0 || start >= size || end > size || start > end || stride <= 0) return false;
    for (std::int64_t i = start; i < end; i += stride) out.push_back(&list[static_cast<std::size_t>(i)]);
    return visit(static_cast<std::size_t>(end - start));
  }

  bool filter(const Step& step, const json& list, Values& out) {
    for (const json& item : list) {
      Values left{&item}, right{&item};
      const bool fits = follow(step.parts[0], left);
      if (step.text.empty()) {
        if (fits && !left.empty()) out.push_back(&item);
        continue;
      }
      if (!fits || left.size() > 1 || !follow(step.parts[1], right) || right.size() > 1) return false;
      if (left.empty() || right.empty()) continue;
      const auto holds = compared(*left[0], step.text, *right[0]);
      if (!holds) return false;
      if (*holds) out.push_back(&item);
    }
    return visit(list.size());
  }

  std::size_t visits_ = 0;
};

}  // namespace json_path

struct JsonPath::Parsed {
  json_path::Steps steps;
};

std::optional<JsonPath> JsonPath::parse(std::string_view text) {
  auto parsed = std::make_shared<Parsed>();
  if (!json_path::PathParser(text, 0, parsed->steps).run()) return std::nullopt;
  JsonPath path;
  path.parsed_ = std::move(parsed);
  return path;
}

const nlohmann::json* JsonPath::find_first(const nlohmann::json& object) const {
  json_path::Values values{&object};
  return json_path::Search().follow(parsed_->steps, values) && !values.empty() ? values.front() : nullptr;
}

std::optional<json_path::Values> JsonPath::find_all(const nlohmann::json& object, std::size_t& visits) const {
  json_path::Values values{&object};
  json_path::Search search;
  const bool fits = search.follow(parsed_->steps, values);
  visits += search.visits();
  return fits ? std::optional(std::move(values)) : std::nullopt;
}

}  // namespace kubeloop::api
