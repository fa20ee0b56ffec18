// Parses one rule line of the schema tables (their README.md explains the notation), and marks the types and fields
// that have rules, so that validation visits only these.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <utility>

#include "libs/api/ip_address.hpp"
#include "libs/api/rules/ip_forms.hpp"
#include "libs/api/schema/rule.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

// The name of a storage driver: a subdomain that may have capital letters.
Messages check_driver_name(std::string_view name) {
  std::string lower(name);
  std::ranges::transform(lower, lower.begin(), [](unsigned char c) { return std::tolower(c); });
  return check_dns1123_subdomain(lower);
}

// The older fields of the API accept numbers with leading zeros in addresses.
template <Messages (*check)(std::string_view)>
Messages allowing_zeros(std::string_view text) {
  return check(without_leading_zeros(text));
}

// A subdomain that may end with a dash, as the beginning of a generated name may. An empty one passes.
Messages check_name_prefix(std::string_view name) {
  return name.empty() ? Messages() : check_dns1123_subdomain(mask_trailing_dash(name));
}

constexpr std::array<std::pair<std::string_view, Messages (*)(std::string_view)>, 27> kFormats{{
    {"name-prefix", check_name_prefix},
    {"dns-label", check_dns1123_label},
    {"dns-subdomain", check_dns1123_subdomain},
    {"any-case-qualified-name", check_annotation_key},
    {"driver-name", check_driver_name},
    {"dns-1035-label", check_dns1035_label},
    {"qualified-name", check_qualified_name},
    {"label-value", check_label_value},
    {"port-name", check_port_name},
    {"config-key", check_config_key},
    {"ip", allowing_zeros<check_ip>},
    {"endpoint-ip", allowing_zeros<check_endpoint_ip>},
    {"reachable-ip", allowing_zeros<check_reachable_ip>},
    {"sysctl-name", check_sysctl_name},
    {"cidr", allowing_zeros<check_cidr>},
    {"unambiguous-ip", check_unambiguous_ip},
    {"unambiguous-cidr", check_unambiguous_cidr},
    {"env-name", check_env_name},
    {"host-pattern", check_host_pattern},
    {"http-header", check_http_header},
    {"absolute-path", check_absolute_path},
    {"descending-path", check_descending_path},
    {"no-backsteps", check_no_backsteps},
    {"non-reserved-path", check_non_reserved_path},
    {"path-segment", [](std::string_view text) { return check_path_segment(text); }},
    {"condition-reason", check_condition_reason},
    {"at-most-100%", check_at_most_100_percent},
}};

// All rules except formats, and how many arguments each has; -1: any number.
struct RuleWord {
  std::string_view name;
  Rule::Kind kind;
  int arguments;
};
constexpr std::array<RuleWord, 27> kRuleWords{{
    {"required", Rule::Kind::kRequired, 0},
    {"required-among-several", Rule::Kind::kRequiredAmongSeveral, 0},
    {"unchecked", Rule::Kind::kGuard, 0},
    {"exactly-one", Rule::Kind::kExactlyOne, 0},
    {"any-of", Rule::Kind::kAnyOf, -1},
    {"single", Rule::Kind::kSingle, 0},
    {"count-or-percent", Rule::Kind::kRange, 0},
    {"forbidden", Rule::Kind::kForbidden, 0},
    {"invalid", Rule::Kind::kInvalid, 0},
    {"one-of", Rule::Kind::kOneOf, -1},
    {"above", Rule::Kind::kRange, 1},
    {"least", Rule::Kind::kRange, 1},
    {"most", Rule::Kind::kRange, 1},
    {"within", Rule::Kind::kRange, 2},
    {"port", Rule::Kind::kRange, 0},
    {"not-above", Rule::Kind::kNotAbove, 1},
    {"labels", Rule::Kind::kLabels, 0},
    {"keys", Rule::Kind::kKeys, 1},
    {"max-items", Rule::Kind::kMaxItems, 1},
    {"max-bytes", Rule::Kind::kMaxBytes, 1},
    {"alone", Rule::Kind::kAlone, 1},
    {"unique", Rule::Kind::kUnique, 0},
    {"immutable", Rule::Kind::kImmutable, 0},
    {"set-once", Rule::Kind::kSetOnce, 0},
    {"warn", Rule::Kind::kWarn, 0},
    {"call", Rule::Kind::kCall, 1},
    {"guard", Rule::Kind::kGuard, 1},
}};

std::unexpected<Status> rule_error(const std::string& what) {
  return failure(500, "InternalError", what);
}

auto find_format(std::string_view name) -> Messages (*)(std::string_view) {
  auto found = std::ranges::find(kFormats, name, [](const auto& one) { return one.first; });
  return found == kFormats.end() ? nullptr : found->second;
}

std::string unquoted(std::string_view word) {
  return word == "\"\"" ? "" : std::string(word);
}

// Reads `when FIELD`, `when FIELD=A,B`, `unless ...` or `was ...`.
void read_condition(Rule& rule, std::string_view kind, std::string_view word) {
  auto equals = word.find('=');
  rule.is_unless = kind == "unless";
  rule.is_about_old = kind == "was";
  rule.other_name = word.substr(0, equals);
  if (equals == std::string_view::npos) return;
  for (auto value : split(word.substr(equals + 1), ',')) rule.other_values.push_back(unquoted(value));
}

Result<void> read_range(Rule& rule, std::string_view name, const std::vector<std::string>& arguments) {
  constexpr auto kLowest = std::numeric_limits<std::int64_t>::min();
  rule.low = kLowest;
  rule.high = std::numeric_limits<std::int64_t>::max();
  if (name == "port") {
    rule.low = 1, rule.high = 65535;
    rule.format = check_port_name;
  }
  if (name == "count-or-percent") rule.format = check_percent;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    auto number = parse_number<std::int64_t>(arguments[i]);
    if (!number) return rule_error(fmt::format("\"{}\" is not a number", arguments[i]));
    (i == 0 ? rule.low : rule.high) = *number;
  }
  std::string text;
  if (name == "above") {
    text = fmt::format("must be greater than {}", rule.low++);
  } else if (name == "most") {
    text = fmt::format("must be less than or equal to {}", rule.high = std::exchange(rule.low, kLowest));
  } else if (name == "least" || name == "count-or-percent") {
    rule.low = std::max<std::int64_t>(rule.low, name == "least" ? rule.low : 0);
    text = fmt::format("must be greater than or equal to {}", rule.low);
  } else {
    text = fmt::format("must be between {} and {}, inclusive", rule.low, rule.high);
  }
  if (rule.text.empty()) rule.text = std::move(text);
  return {};
}

Result<void> read_arguments(Rule& rule, std::string_view name, const std::vector<std::string>& arguments,
                            std::vector<std::string>& functions) {
  switch (rule.kind) {
    case Rule::Kind::kRange:
      return read_range(rule, name, arguments);
    case Rule::Kind::kMaxItems:
    case Rule::Kind::kMaxBytes: {
      auto limit = parse_number<std::int64_t>(arguments[0]);
      if (!limit) return rule_error(fmt::format("\"{}\" is not a number", arguments[0]));
      rule.high = *limit;
      return {};
    }
    case Rule::Kind::kKeys:
      rule.format = find_format(arguments[0]);
      if (rule.format == nullptr) return rule_error(fmt::format("unknown format \"{}\"", arguments[0]));
      return {};
    case Rule::Kind::kCall:
    case Rule::Kind::kGuard: {
      if (arguments.empty()) {  // `unchecked`
        rule.function = std::numeric_limits<std::size_t>::max();
        return {};
      }
      auto known = std::ranges::find(functions, arguments[0]);
      rule.function = static_cast<std::size_t>(known - functions.begin());
      if (known == functions.end()) functions.push_back(arguments[0]);
      return {};
    }
    default:
      for (const auto& one : arguments) rule.values.push_back(unquoted(one));
      return {};
  }
}

}  // namespace

Result<Rule> parse_rule(std::string_view line, std::vector<std::string>& functions) {
  Rule rule;
  auto colon = line.find(": ");
  if (colon != std::string_view::npos) rule.text = line.substr(colon + 2);
  std::vector<std::string> words;
  for (auto word : split(line.substr(0, colon), ' ')) {
    if (!word.empty()) words.emplace_back(word);
  }
  if (!words.empty() && words[0] == "then") {
    rule.is_last = true;
    words.erase(words.begin());
  }
  if (words.empty()) return rule_error("a rule is missing");
  std::vector<std::string> arguments;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const bool has_next = i + 1 < words.size();
    if (has_next && (words[i] == "when" || words[i] == "unless" || words[i] == "was")) {
      read_condition(rule, words[i], words[i + 1]);
      ++i;
    } else if (has_next && words[i] == "on" && (words[i + 1] == "create" || words[i + 1] == "update")) {
      rule.when = words[++i] == "create" ? Rule::When::kCreate : Rule::When::kUpdate;
    } else if (has_next && words[i] == "of") {
      rule.member = words[++i];
    } else if (has_next && words[i] == "in") {
      rule.list = words[++i];
    } else if (words[i] == "unnumbered") {
      rule.is_unnumbered = true;
    } else if (words[i] == "always") {
      rule.is_always = true;
    } else {
      arguments.push_back(words[i]);
    }
  }
  auto known = std::ranges::find(kRuleWords, words[0], &RuleWord::name);
  if (known == kRuleWords.end()) {
    rule.kind = Rule::Kind::kFormat;
    rule.format = find_format(words[0]);
    if (rule.format == nullptr) return rule_error(fmt::format("unknown rule \"{}\"", words[0]));
    if (!arguments.empty()) return rule_error(fmt::format("unknown word \"{}\" in a rule", arguments[0]));
    return rule;
  }
  rule.kind = known->kind;
  if (known->arguments >= 0 && arguments.size() != static_cast<std::size_t>(known->arguments)) {
    return rule_error(fmt::format("the rule {} has {} arguments", known->name, known->arguments));
  }
  if (auto done = read_arguments(rule, known->name, arguments, functions); !done) return std::unexpected(done.error());
  return rule;
}

void mark_checked_types(std::map<std::string, std::unique_ptr<Type>, std::less<>>& types) {
  auto is_checked = [](const Type& type, const Field& field) {
    return !type.union_of.empty() || !field.rules.empty() || (field.type != nullptr && field.type->has_checks);
  };
  for (bool is_changed = true; is_changed;) {
    is_changed = false;
    for (auto& [name, type] : types) {
      if (type->has_checks) continue;
      type->has_checks = !type->rules.empty() || std::ranges::any_of(type->fields, [&](const Field& field) {
        return is_checked(*type, field);
      });
      is_changed |= type->has_checks;
    }
  }
  for (auto& [name, type] : types) {
    std::vector<std::size_t> order = std::move(type->checked_fields);
    for (std::size_t i = 0; i < type->fields.size(); ++i) {
      if (std::ranges::find(order, i) == order.end()) order.push_back(i);
    }
    for (std::size_t i : order) {
      if (is_checked(*type, type->fields[i])) type->checked_fields.push_back(i);
    }
  }
}

}  // namespace kubeloop::api
