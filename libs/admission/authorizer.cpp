// Implements the functions of the authorizer library, and their costs.
#include "libs/admission/authorizer.hpp"

#include <algorithm>

#include "libs/api/names.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::admission {
namespace {

using cel::Call;
using cel::Value;

constexpr std::string_view kPathCheckType = "kubernetes.authorization.PathCheck";
constexpr std::string_view kGroupCheckType = "kubernetes.authorization.GroupCheck";
constexpr std::string_view kDecisionType = "kubernetes.authorization.Decision";
// So that one expression can ask twice.
constexpr std::uint64_t kCheckCost = 350'000;

// An authorizer or one of the checks: a question that is not complete yet.
struct OpenQuestion final : cel::Opaque {
  OpenQuestion(std::string_view of_type, const Ask* whom, Question so_far)
      : type(of_type), ask(whom), question(std::move(so_far)) {}
  std::string_view type_name() const override { return type; }

  std::string_view type;
  const Ask* ask;
  Question question;
};

struct DecisionValue final : cel::Opaque {
  explicit DecisionValue(Answer given) : answer(std::move(given)) {}
  std::string_view type_name() const override { return kDecisionType; }

  Answer answer;
};

// The receiver, with the argument as that part of its question.
Value with_part(const Call& call, std::string Question::* part, std::string_view type) {
  // More than any name or selector needs. The call's cost does not grow with what it copies.
  constexpr std::size_t kMaxPartBytes = 4096;
  if (call[1].as_string().size() > kMaxPartBytes) return Value::error("the argument is too long for an authorizer");
  const auto& open = *call[0].as<OpenQuestion>();
  Question question = open.question;
  question.*part = call[1].as_string();
  return Value::opaque<OpenQuestion>(type, open.ask, std::move(question));
}

template <std::string Question::* Part>
Value narrow_check(const Call& call) {
  return with_part(call, Part, kResourceCheckType);
}

Value check_of_path(const Call& call) {
  if (std::ranges::all_of(call[1].as_string(), is_space)) return Value::error("path must not be empty");
  return with_part(call, &Question::path, kPathCheckType);
}

Value check_of_group(const Call& call) {
  return with_part(call, &Question::group, kGroupCheckType);
}

Value check_of_resource(const Call& call) {
  if (std::ranges::all_of(call[1].as_string(), is_space)) return Value::error("resource must not be empty");
  return with_part(call, &Question::resource, kResourceCheckType);
}

Value authorizer_of_account(const Call& call) {
  if (!api::check_dns1123_subdomain(call[2].as_string()).empty()) return Value::error("Invalid service account name");
  if (!api::check_dns1123_label(call[1].as_string()).empty()) return Value::error("Invalid service account namespace");
  Question question;
  question.account_namespace = call[1].as_string();
  question.account = call[2].as_string();
  return Value::opaque<OpenQuestion>(kAuthorizerType, call[0].as<OpenQuestion>()->ask, std::move(question));
}

Value run_check(const Call& call) {
  Value complete = with_part(call, &Question::verb, kResourceCheckType);
  const auto* open = complete.as<OpenQuestion>();
  if (open == nullptr) return complete;
  const Answer* answer = (*open->ask)(open->question);
  return answer ? Value::opaque<DecisionValue>(*answer) : Value::error("the authorizer has not answered");
}

const Answer& answer_of(const Call& call) {
  return call[0].as<DecisionValue>()->answer;
}

// For parsing, and for a requirement in every two characters.
std::uint64_t selector_cost(const Call& call, const Value&) {
  constexpr std::uint64_t kBaseCost = 10;
  constexpr std::uint64_t kRequirementCost = 50;
  const std::uint64_t length = cel::cost_size(call[1]);
  return kBaseCost + cel::Range{length, length}.scaled(0.1).max + (length + 1) / 2 * kRequirementCost;
}

}  // namespace

std::vector<cel::Overload> authorizer_overloads() {
  const auto text = cel::string_type();
  const auto authorizer = cel::opaque_type(std::string(kAuthorizerType));
  const auto path = cel::opaque_type(std::string(kPathCheckType));
  const auto group = cel::opaque_type(std::string(kGroupCheckType));
  const auto resource = cel::opaque_type(std::string(kResourceCheckType));
  const auto decision = cel::opaque_type(std::string(kDecisionType));
  std::vector<cel::Overload> all;
  auto add = [&all](const char* function, std::vector<cel::TypePtr> parameters, const cel::TypePtr& result,
                    Value (*run)(const Call&)) -> cel::Overload& {
    all.push_back(
        {.function = function, .is_member = true, .parameters = std::move(parameters), .result = result, .run = run});
    return all.back();
  };
  add("path", {authorizer, text}, path, check_of_path);
  add("group", {authorizer, text}, group, check_of_group);
  add("serviceAccount", {authorizer, text, text}, authorizer, authorizer_of_account);
  add("resource", {group, text}, resource, check_of_resource);
  add("subresource", {resource, text}, resource, narrow_check<&Question::subresource>);
  add("namespace", {resource, text}, resource, narrow_check<&Question::namespace_>);
  add("name", {resource, text}, resource, narrow_check<&Question::name>);
  add("fieldSelector", {resource, text}, resource, narrow_check<&Question::field_selector>).count = selector_cost;
  add("labelSelector", {resource, text}, resource, narrow_check<&Question::label_selector>).count = selector_cost;
  add("check", {path, text}, decision, run_check).cost = kCheckCost;
  add("check", {resource, text}, decision, run_check).cost = kCheckCost;
  add("allowed", {decision}, cel::bool_type(), [](const Call& c) { return Value::boolean(answer_of(c).is_allowed); });
  add("errored", {decision}, cel::bool_type(),
      [](const Call& c) { return Value::boolean(!answer_of(c).error.empty()); });
  add("reason", {decision}, text, [](const Call& c) { return Value::string(answer_of(c).reason); });
  add("error", {decision}, text, [](const Call& c) { return Value::string(answer_of(c).error); });
  return all;
}

Value authorizer_value(const Ask& ask) {
  return Value::opaque<OpenQuestion>(kAuthorizerType, &ask, Question());
}

Value resource_check_value(const Ask& ask, Question resource) {
  return Value::opaque<OpenQuestion>(kResourceCheckType, &ask, std::move(resource));
}

}  // namespace kubeloop::admission
