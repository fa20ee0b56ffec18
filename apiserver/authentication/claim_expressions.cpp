// Compiles and runs the expressions about claims and users.
#include "apiserver/authentication/claim_expressions.hpp"

#include <fmt/format.h>

#include <optional>

#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/admission/compiler.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

struct ClaimExpressions {
  struct Compiled {
    std::string text;
    cel::Program program;
    std::string note;  // the message of a rule, or the key of an extra
  };
  std::optional<Compiled> username, groups, uid;
  std::vector<Compiled> extra, claim_rules, user_rules;
};

namespace {

using ClaimExpression = ClaimExpressions::Compiled;

// For all expressions about one token together. They run on the event loop.
constexpr std::uint64_t kTokenCostLimit = 100'000;

// Remembers the first error.
class ClaimExpressionReader {
 public:
  const std::string& error() const { return error_; }

  ClaimExpressions read(const Json& jwt) {
    const Json& mappings = member(jwt, "claimMappings");
    ClaimExpressions all;
    all.claim_rules = read_rules(jwt, "claimValidationRules", of_claims_);
    all.username = read_mapping(mappings, "username");
    all.groups = read_mapping(mappings, "groups");
    all.uid = read_mapping(mappings, "uid");
    all.extra = read_extra(member(mappings, "extra"));
    all.user_rules = read_rules(jwt, "userValidationRules", of_user_);
    if (!all.username || !all.username->program.selects("claims", "email")) return all;
    auto verifies = [](const ClaimExpression& e) { return e.program.selects("claims", "email_verified"); };
    require(verifies(*all.username) || std::ranges::any_of(all.extra, verifies) ||
                std::ranges::any_of(all.claim_rules, verifies),
            "claimMappings.username.expression",
            "claims.email_verified must be used in claimMappings.username.expression or "
            "claimMappings.extra[*].valueExpression or claimValidationRules[*].expression when claims.email is used in "
            "claimMappings.username.expression");
    return all;
  }

 private:
  bool require(bool is_right, const std::string& path, std::string_view message) {
    if (!is_right && error_.empty()) error_ = concatenated({path, ": ", message});
    return is_right;
  }

  std::optional<ClaimExpression> compile(const cel::Environment& environment, const std::string& text,
                                         const std::string& path, const std::string& note) {
    if (!require(!text.empty(), path, "is required")) return std::nullopt;
    auto program = environment.compile(text);
    if (program) return ClaimExpression{text, std::move(*program), note};
    require(false, path, admission::describe(program.error()));
    return std::nullopt;
  }

  std::optional<ClaimExpression> read_mapping(const Json& mappings, const std::string& name) {
    const Json& mapping = member(mappings, name);
    const auto path = "claimMappings." + name;
    if (text_at(mapping, "expression").empty()) return std::nullopt;
    require(text_at(mapping, "claim").empty(), path, "claim and expression can't both be set");
    require(member(mapping, "prefix").is_null(), path + ".prefix", "may not be specified when expression is set");
    return compile(of_claims_, text_at(mapping, "expression"), path + ".expression", "");
  }

  std::vector<ClaimExpression> read_extra(const Json& list) {
    std::vector<ClaimExpression> all;
    for (std::size_t i = 0; i < list.size(); ++i) {
      const auto path = fmt::format("claimMappings.extra[{}]", i);
      const auto& key = text_at(list[i], "key");
      const Json key_value = key;
      api::Findings findings;
      check_domain_path(api::FieldValue(key_value), findings);
      if (!findings.errors.empty()) require(false, path + ".key", findings.errors[0].message);
      require(!key.empty(), path + ".key", "is required");
      require(key == to_lower(key), path + ".key", "must be lowercase");
      const auto domain = "." + key.substr(0, key.find('/'));
      require(!domain.ends_with(".k8s.io") && !domain.ends_with(".kubernetes.io"), path + ".key",
              "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes use");
      require(std::ranges::count(all, key, &ClaimExpression::note) == 0, path + ".key", "is listed twice");
      auto compiled = compile(of_claims_, text_at(list[i], "valueExpression"), path + ".valueExpression", key);
      if (compiled) all.push_back(std::move(*compiled));
    }
    return all;
  }

  std::vector<ClaimExpression> read_rules(const Json& jwt, const char* name, const cel::Environment& environment) {
    std::vector<ClaimExpression> all;
    const Json& list = member(jwt, name);
    for (std::size_t i = 0; i < list.size(); ++i) {
      const auto path = fmt::format("{}[{}]", name, i);
      const auto &text = text_at(list[i], "expression"), &message = text_at(list[i], "message");
      if (!text_at(list[i], "claim").empty()) {
        require(text.empty(), path, "claim and expression can't both be set");
        require(message.empty(), path + ".message", "may not be specified when claim is set");
        continue;
      }
      require(std::ranges::count(all, text, &ClaimExpression::text) == 0, path + ".expression", "is listed twice");
      auto rule = compile(environment, text, path + ".expression", message);
      if (!rule) continue;
      require(text_at(list[i], "requiredValue").empty(), path + ".requiredValue",
              "may not be specified when expression is set");
      require(rule->program.result_type()->kind == cel::Kind::kBool, path + ".expression", "must evaluate to bool");
      all.push_back(std::move(*rule));
    }
    return all;
  }

  cel::Environment of_claims_ =
      cel::Environment::standard().with_variable("claims", cel::map_type(cel::string_type(), cel::dyn_type()));
  cel::Environment of_user_ = cel::Environment::standard().with_variable("user", admission::user_info_type());
  std::string error_;
};

// Runs expressions about one token. Remembers the first error, and then runs no more.
class ClaimEvaluation {
 public:
  const std::string& error() const { return error_; }

  std::string text(const ClaimExpression& expression, const Json& input) {
    const auto value = run(expression, input);
    if (value.is(cel::Kind::kString)) return std::string(value.as_string());
    fail(expression, "must return a string");
    return "";
  }

  // Without empty ones.
  std::vector<std::string> texts(const ClaimExpression& expression, const Json& input) {
    const auto value = run(expression, input);
    std::vector<std::string> all;
    auto add = [&](const cel::Value& item) {
      if (!item.is(cel::Kind::kString)) return fail(expression, "must return a string or a list of strings");
      if (!item.as_string().empty()) all.emplace_back(item.as_string());
    };
    if (value.is(cel::Kind::kList)) {
      for (std::size_t i = 0; i < value.size(); ++i) add(value.at(i));
    } else if (!value.is(cel::Kind::kNull)) {
      add(value);
    }
    return all;
  }

  void check(const std::vector<ClaimExpression>& rules, const Json& input) {
    for (const auto& rule : rules) {
      if (!run(rule, input).is_true()) fail(rule, "failed: " + rule.note);
    }
  }

 private:
  void fail(const ClaimExpression& expression, std::string_view what) {
    if (error_.empty()) error_ = fmt::format("expression '{}' {}", expression.text, what);
  }

  cel::Value run(const ClaimExpression& expression, const Json& input) {
    if (!error_.empty()) return {};
    const std::array variables{cel::Value::from_json(input)};
    auto outcome = expression.program.run(variables, budget_);
    budget_ -= std::min(budget_, outcome.cost);
    if (outcome.value.is_error()) fail(expression, concatenated({"resulted in error: ", outcome.value.as_string()}));
    return std::move(outcome.value);
  }

  std::uint64_t budget_ = kTokenCostLimit;
  std::string error_;
};

// Go reads every number of a token as a double. The depth is limited by the parser of tokens.
void make_numbers_doubles(Json& value) {
  if (value.is_number()) value = value.get<double>();
  if (!value.is_structured()) return;
  for (auto& part : value) make_numbers_doubles(part);
}

}  // namespace

Result<std::shared_ptr<const ClaimExpressions>> read_claim_expressions(const Json& jwt) {
  ClaimExpressionReader reader;
  auto expressions = std::make_shared<const ClaimExpressions>(reader.read(jwt));
  if (!reader.error().empty()) return failure(400, "BadRequest", reader.error());
  return expressions;
}

std::string apply_claim_expressions(const ClaimExpressions& expressions, const Json& claims, User& user) {
  Json input = claims;
  make_numbers_doubles(input);
  ClaimEvaluation evaluation;
  if (expressions.username) user.name = evaluation.text(*expressions.username, input);
  if (evaluation.error().empty() && user.name.empty()) return "empty username via CEL expression is not allowed";
  if (expressions.groups) user.groups = evaluation.texts(*expressions.groups, input);
  if (expressions.uid) user.uid = evaluation.text(*expressions.uid, input);
  for (const auto& extra : expressions.extra) {
    if (auto values = evaluation.texts(extra, input); !values.empty()) user.extra[extra.note] = std::move(values);
  }
  evaluation.check(expressions.claim_rules, input);
  const Json mapped{{"username", user.name}, {"uid", user.uid}, {"groups", user.groups}, {"extra", user.extra}};
  evaluation.check(expressions.user_rules, mapped);
  return evaluation.error();
}

}  // namespace kubeloop::apiserver
