// Compares a JSON document with a partial pattern, checks patterns for errors, describes them in words, and hides
// values of Secrets in them.
#include "scenario-runner/language/match.hpp"

#include <algorithm>
#include <compare>
#include <functional>
#include <map>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/time_text.hpp"
#include "scenario-runner/language/effect_operators.hpp"
#include "scenario-runner/language/pattern.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

std::optional<api::Quantity> quantity_of(const json& value) {
  if (value.is_number()) {
    auto parsed = api::parse_quantity(value.dump());
    return parsed ? std::optional(*parsed) : std::nullopt;
  }
  if (!value.is_string()) return std::nullopt;
  auto parsed = api::parse_quantity(value.get_ref<const std::string&>());
  return parsed ? std::optional(*parsed) : std::nullopt;
}

// The seconds since 1970, and the nanoseconds.
std::optional<std::pair<std::int64_t, std::int32_t>> time_of(const json& value) {
  if (!value.is_string()) return std::nullopt;
  const auto time = parse_timestamp(value.get_ref<const std::string&>(), kRfc3339Layout);
  return time ? std::optional(std::pair(time->seconds, time->nanos)) : std::nullopt;
}

// Returns nullopt when the two cannot be compared.
std::optional<std::strong_ordering> compare_values(const json& found, const json& wanted) {
  if (found.is_number_integer() && wanted.is_number_integer()) {
    return found.get<std::int64_t>() <=> wanted.get<std::int64_t>();
  }
  auto found_time = time_of(found), wanted_time = time_of(wanted);
  if (found_time && wanted_time) return *found_time <=> *wanted_time;
  auto found_amount = quantity_of(found), wanted_amount = quantity_of(wanted);
  if (found_amount && wanted_amount) return *found_amount <=> *wanted_amount;
  return std::nullopt;
}

bool holds(const std::string& name, std::strong_ordering order) {
  if (name == "$gt") return order > 0;
  if (name == "$gte") return order >= 0;
  return name == "$lt" ? order < 0 : order <= 0;
}

std::string comparison_words(const std::string& name) {
  if (name == "$gt") return "more than ";
  if (name == "$gte") return "at least ";
  return name == "$lt" ? "less than " : "at most ";
}

// Whether `element` matches `operand`, which is a pattern or a list of alternatives.
bool matches_pattern(const json& element, const json& operand) {
  if (!operand.is_array()) return match_partially(element, operand).empty();
  return std::ranges::any_of(operand, [&](const json& one) { return match_partially(element, one).empty(); });
}

std::string mismatch_text(const std::string& path, const json& document, const std::string& expected) {
  return path + " is " + document.dump() + ", expected " + expected;
}

std::string match_size(const json& document, const json& operand, const std::string& path) {
  std::int64_t size = document.is_string() ? static_cast<std::int64_t>(document.get_ref<const std::string&>().size())
                                           : static_cast<std::int64_t>(document.size());
  if (document.is_number() || document.is_boolean()) return mismatch_text(path, document, "a value that has a size");
  if (passes(size, operand)) return "";
  const char* unit = document.is_string() ? "character" : document.is_object() ? "member" : "element";
  return path + " has " + std::to_string(size) + " " + unit + (size == 1 ? "" : "s") + ", expected " +
         describe_count(operand);
}

std::string match_elements(const std::string& name, const json& document, const json& operand,
                           const std::string& path) {
  if (!document.is_array()) return mismatch_text(path, document, "a list");
  bool is_any = false;
  for (std::size_t i = 0; i < document.size(); ++i) {
    std::string at = path + "[" + std::to_string(i) + "]";
    bool is_one = matches_pattern(document[i], operand);
    is_any = is_any || is_one;
    if (name == "$none" && is_one) return at + " is like " + operand.dump() + ", expected none";
    if (name != "$all" || is_one) continue;
    return operand.is_array() ? mismatch_text(at, document[i], "one like one of " + operand.dump())
                              : match_partially(document[i], operand, at);
  }
  if (name == "$any" && !is_any) return path + " has no element like " + operand.dump();
  return "";
}

std::string match_regex(const json& document, const json& operand, const std::string& path) {
  if (!document.is_string()) return mismatch_text(path, document, "a string");
  if (operand.is_string()) {
    const auto pattern = Pattern::parse(operand.get<std::string>());
    if (pattern && pattern->is_found_in(document.get_ref<const std::string&>())) return "";
  }
  return mismatch_text(path, document, describe_operator(json{{"$regex", operand}}));
}

std::string match_one(const std::string& name, const json& document, const json& operand, const std::string& path) {
  if (name == "$ne") {
    bool is_equal = match_partially(document, operand).empty();
    return is_equal ? mismatch_text(path, document, "anything else") : "";
  }
  if (name == "$in") {
    if (operand.is_array() && matches_pattern(document, operand)) return "";
    return mismatch_text(path, document, describe_operator(json{{"$in", operand}}));
  }
  if (name == "$regex") return match_regex(document, operand, path);
  if (name == "$exists") return operand == true ? "" : mismatch_text(path, document, "no value");
  if (name == "$size") return match_size(document, operand, path);
  if (name == "$all" || name == "$any" || name == "$none") return match_elements(name, document, operand, path);
  if (is_effect_operator(name)) {
    if (has_effect(name, document, operand)) return "";
    const std::string expected = describe_effect(name, operand);
    return document.is_object() ? path + " is not " + expected : mismatch_text(path, document, expected);
  }
  auto order = compare_values(document, operand);
  if (!order) return path + " is " + document.dump() + ", which cannot be compared with " + operand.dump();
  return holds(name, *order) ? "" : mismatch_text(path, document, comparison_words(name) + operand.dump());
}

bool holds_for_missing_value(const std::string& name, const json& operand) {
  if (name == "$exists") return operand == false;
  if (name == "$ne") return !operand.is_null();
  if (name == "$in") return std::count(operand.begin(), operand.end(), json()) > 0;
  return name == "$none" || (name == "$size" && passes(0, operand));
}

std::string describe_one(const std::string& name, const json& operand) {
  auto pattern_words = [&] { return operand.is_string() ? operand.dump() : describe_pattern(operand); };
  if (name == "$ne") return "other than " + operand.dump();
  if (name == "$in") {
    std::string list;
    for (const auto& one : operand) list += (list.empty() ? "" : ", ") + one.dump();
    return "one of " + list;
  }
  if (name == "$regex") return "matching /" + (operand.is_string() ? operand.get<std::string>() : "") + "/";
  if (name == "$exists") return operand == true ? "set" : "unset";
  if (name == "$size") return "of size " + describe_count(operand);
  if (name == "$all") return "with every element like " + pattern_words();
  if (name == "$any") return "with an element like " + pattern_words();
  if (name == "$none") return "with no element like " + pattern_words();
  if (is_effect_operator(name)) return describe_effect(name, operand);
  return comparison_words(name) + operand.dump();
}

std::string check_operand(const std::string& name, const json& operand) {
  if (is_effect_operator(name)) return check_effect_operand(name, operand);
  if (name == "$exists") return operand.is_boolean() ? "" : "$exists takes true or false, it is " + operand.dump();
  if (name == "$in") return operand.is_array() && !operand.empty() ? "" : "$in takes a list that is not empty";
  if (name == "$size") return check_count(operand).empty() ? "" : "$size takes a whole number or operators on it";
  if (name == "$regex") {
    bool is_good = operand.is_string() && Pattern::parse(operand.get<std::string>());
    return is_good ? "" : operand.dump() + " is not a valid regular expression (ECMAScript)";
  }
  static const std::string kComparisons = " $gt $gte $lt $lte ";
  if (kComparisons.find(" " + name + " ") == std::string::npos) return "";
  bool is_comparable = quantity_of(operand) || time_of(operand);
  return is_comparable ? "" : name + " takes a number, a quantity or a time, it is " + operand.dump();
}

const std::string kNames =
    "$all, $allowsNode, $any, $exists, $gt, $gte, $in, $lt, $lte, $ne, $none, $refusesNode, $regex, $schedule, $size";

bool is_known(const std::string& name) {
  return (", " + kNames + ",").find(", " + name + ",") != std::string::npos;
}

std::optional<PatternProblem> check_member(const std::string& key, const json& value, bool is_operator_map) {
  std::string message;
  if (key.starts_with('$')) {
    if (!is_known(key)) {
      message = "unknown operator \"" + key + "\" (known: " + kNames + ")";
    } else if (!is_operator_map) {
      message = "\"" + key + "\" cannot be combined with plain keys";
    } else {
      message = check_operand(key, value);
    }
  }
  std::string part;
  for (char c : key) part += c == '~' ? std::string("~0") : c == '/' ? std::string("~1") : std::string(1, c);
  if (!message.empty()) return PatternProblem{"/" + part, message};
  auto inner = check_pattern(value);
  if (inner) inner->pointer = "/" + part + inner->pointer;
  return inner;
}

std::string match_list(const json& document, const json& pattern, const std::string& path) {
  std::size_t at = 0;
  for (const auto& wanted : pattern) {
    std::string problem;
    bool is_found = false;
    while (at < document.size() && !is_found) {
      problem = match_partially(document[at], wanted, path + "[" + std::to_string(at) + "]");
      is_found = problem.empty();
      ++at;
    }
    if (is_found) continue;
    std::string text = path + " has no element like " + wanted.dump();
    return document.size() == 1 ? text + " (" + problem + ")" : text;
  }
  return "";
}

void add_term(std::string& text, const std::string& term) {
  if (!text.empty()) text += ", ";
  text += term;
}

void describe_into(std::string& text, const json& pattern, const std::string& path) {
  if (is_operator(pattern)) {
    add_term(text, path + (path.empty() ? "" : " ") + describe_operator(pattern));
  } else if (pattern.is_object() && !pattern.empty()) {
    for (const auto& [key, value] : pattern.items()) {
      // Keys that contain dots, as in labels and annotations, are quoted.
      std::string part = key.find('.') == std::string::npos ? key : "\"" + key + "\"";
      describe_into(text, value, path.empty() ? part : path + "." + part);
    }
  } else if (pattern.is_array() && !pattern.empty()) {
    for (const auto& element : pattern) {
      std::string inner;
      describe_into(inner, element, "");
      add_term(text, path + "[" + (inner.starts_with('=') ? inner.substr(1) : inner) + "]");
    }
  } else if (pattern.is_null()) {
    add_term(text, path + " unset");
  } else {
    bool is_text = pattern.is_string() && !pattern.get_ref<const std::string&>().empty();
    add_term(text, path + "=" + (is_text ? pattern.get<std::string>() : pattern.dump()));
  }
}

std::string match_members(const json& document, const json& pattern, const std::string& path) {
  for (const auto& [key, value] : pattern.items()) {
    std::string inner = path.empty() ? key : path + "." + key;
    auto it = document.find(key);
    std::string problem;
    if (it != document.end()) {
      problem = match_partially(*it, value, inner);
    } else if (is_operator(value)) {
      problem = match_operator(nullptr, value, inner);
    } else if (!value.is_null()) {  // null requires the field to be absent
      problem = inner + " is not set, expected " + value.dump();
    }
    if (!problem.empty()) return problem;
  }
  return "";
}

constexpr const char* kHidden = "(hidden)";

bool is_secret(const std::string& kind) {
  auto resource = find_resource(kind);
  return resource && resource->group.empty() && resource->plural == "secrets";
}

}  // namespace

bool is_operator(const json& pattern) {
  if (!pattern.is_object() || pattern.empty()) return false;
  for (const auto& [key, value] : pattern.items()) {
    if (!key.starts_with('$')) return false;
  }
  return true;
}

std::string match_operator(const json* document, const json& pattern, const std::string& path) {
  bool is_there = document != nullptr && !document->is_null();
  for (const auto& [name, operand] : pattern.items()) {
    std::string problem;
    if (is_there) {
      problem = match_one(name, *document, operand, path);
    } else if (!holds_for_missing_value(name, operand)) {
      problem = path + " is not set, expected " + describe_one(name, operand);
    }
    if (!problem.empty()) return problem;
  }
  return "";
}

std::string describe_operator(const json& pattern) {
  std::string text;
  for (const auto& [name, operand] : pattern.items()) {
    text += (text.empty() ? "" : " and ") + describe_one(name, operand);
  }
  return text;
}

std::optional<PatternProblem> check_pattern(const json& pattern) {
  if (pattern.is_array()) {
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      auto problem = check_pattern(pattern[i]);
      if (!problem) continue;
      problem->pointer = "/" + std::to_string(i) + problem->pointer;
      return problem;
    }
  }
  if (!pattern.is_object()) return std::nullopt;
  bool is_operator_map = is_operator(pattern);
  for (const auto& [key, value] : pattern.items()) {
    if (auto problem = check_member(key, value, is_operator_map)) return problem;
  }
  return std::nullopt;
}

bool passes(std::int64_t number, const json& test) {
  return match_partially(json(number), test).empty();
}

std::string describe_count(const json& test) {
  return is_operator(test) ? describe_operator(test) : test.dump();
}

std::string check_count(const json& test) {
  if (test.is_number_integer()) return test.get<std::int64_t>() < 0 ? "must not be negative" : "";
  if (!is_operator(test)) return "must be a whole number or operators like {$gte: 3}, it is " + test.dump();
  auto problem = check_pattern(test);
  return problem ? problem->message : "";
}

std::string describe_pattern(const json& pattern) {
  std::string text;
  describe_into(text, pattern, "");
  return text;
}

std::string match_partially(const json& document, const json& pattern, const std::string& path) {
  if (is_operator(pattern)) return match_operator(&document, pattern, path);
  if (pattern.is_object()) {
    if (!document.is_object()) return path + " is " + document.dump() + ", expected an object";
    return match_members(document, pattern, path);
  }
  if (pattern.is_array()) {
    if (!document.is_array()) return path + " is " + document.dump() + ", expected a list";
    return match_list(document, pattern, path);
  }
  if (document == pattern) return "";
  return path + " is " + document.dump() + ", expected " + pattern.dump();
}

nlohmann::json without_secret_values(const std::string& kind, nlohmann::json pattern) {
  if (!pattern.is_object() || !is_secret(kind)) return pattern;
  for (const char* part : {"data", "stringData"}) {
    auto found = pattern.find(part);
    if (found == pattern.end() || found->is_null()) continue;
    if (!found->is_object()) {
      *found = kHidden;
      continue;
    }
    for (auto& [name, value] : found->items()) {
      if (!value.is_null()) value = kHidden;
    }
  }
  return pattern;
}

std::string without_secret_values(const std::string& kind, const std::string& problem) {
  std::string path = problem.substr(0, problem.find(' '));
  std::string part = path.substr(0, path.find_first_of(".["));
  const bool has_values = part == "data" || part == "stringData" || problem.contains(api::kLastApplied);
  if (!has_values || !is_secret(kind)) return problem;
  return path + " is not as expected (the values of Secrets are not shown)";
}

}  // namespace kubeloop::simulator
