// Implements the class Structural: runs the walks of this folder in the order of Kubernetes' strategy for custom
// resources.
#include "apiserver/kinds/custom/schema/structural.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>

#include "apiserver/kinds/custom/schema/embedded.hpp"
#include "apiserver/kinds/custom/schema/keywords.hpp"
#include "apiserver/kinds/custom/schema/limits.hpp"
#include "apiserver/kinds/custom/schema/list_types.hpp"
#include "apiserver/kinds/custom/schema/pruning.hpp"
#include "apiserver/kinds/custom/schema/rules.hpp"
#include "libs/api/field_error.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace structural {
namespace {

// The schemas inside allOf, anyOf, oneOf and not that one value can be compared with, at most.
std::size_t count_alternatives(const Node& node) {
  std::size_t below = 0;
  for (const Node& property : node.properties) below = std::max(below, count_alternatives(property));
  if (node.values) below = std::max(below, count_alternatives(*node.values));
  if (node.items) below = std::max(below, count_alternatives(*node.items));
  std::size_t here = node.negated ? 1 + count_alternatives(*node.negated) : 0;
  for (const auto* alternatives : {&node.all_of, &node.any_of, &node.one_of}) {
    for (const Node& alternative : *alternatives) here += 1 + count_alternatives(alternative);
  }
  return here + below;
}

void check_status_keywords(const Node& root, const Json& object, KeywordCheck check, std::vector<StatusCause>& errors) {
  const Node* node = root.property("status");
  const Json* status = find_member(object, "status");
  if (node == nullptr || status == nullptr) return;
  std::int64_t steps_left = kMaxKeywordSteps;
  check.path = "status";
  if (check.old != nullptr) check.old = find_member(*check.old, "status");
  check_keywords(*node, *status, check, steps_left, errors);
}

// If the stored object has a duplicate in any list, the new one may have duplicates in all of them.
void check_new_duplicates(const Node& root, const Json& object, const Json* old, std::vector<StatusCause>& errors) {
  Findings findings(errors);
  check_list_types(root, object, Place(), findings);
  const std::size_t found = findings.size();
  if (found == 0 || old == nullptr) return;
  std::vector<StatusCause> old_errors;
  Findings old_findings(old_errors);
  check_list_types(root, *old, Place(), old_findings);
  if (!old_errors.empty()) findings.keep_first(0);
}

// The types and the estimated costs of rules rely on what these errors are about.
bool blocks_rules(const StatusCause& error) {
  return error.reason == "FieldValueNotSupported" || error.reason == "FieldValueRequired" ||
         error.reason == "FieldValueTooLong" || error.reason == "FieldValueTooMany" ||
         error.reason == "FieldValueTypeInvalid";
}

}  // namespace
}  // namespace structural

struct Structural::Compiled {
  structural::Node root;
  bool has_many_alternatives = false;
  bool has_number_formats = false;
  // Patterns and rules are compiled for the first object that is validated. Reading objects needs neither.
  std::once_flag once;
  std::atomic<bool> is_prepared = false;
  std::unique_ptr<structural::RuleTree> rules;  // null: it has none

  void prepare() {
    std::call_once(once, [this] {
      structural::compile_patterns(root);
      rules = structural::compile_rules(root, true);
      is_prepared = true;
    });
  }
};

Structural::Structural(const nlohmann::json& schema, const api::FeatureGates& gates)
    : compiled_(std::make_unique<Compiled>()) {
  compiled_->root = structural::read_schema(schema);
  compiled_->has_number_formats = gates.is_on("CRDNumberFormats");
  structural::decode_embedded_defaults(compiled_->root);
  compiled_->has_many_alternatives = structural::count_alternatives(compiled_->root) > structural::kFewAlternatives;
}

Structural::~Structural() = default;

Result<void> Structural::prune(nlohmann::json& object, std::vector<std::string>* unknown) const {
  using structural::Malformed;
  structural::Notes members(unknown);
  structural::prune_object(compiled_->root, object, members);
  members.sort();
  structural::Notes of_metadata(unknown);
  const Malformed malformed = unknown == nullptr ? Malformed::kIsDropped : Malformed::kFails;
  const auto error = structural::decode_embedded(compiled_->root, object, {}, malformed, of_metadata);
  if (error) return failure(api::bad_request(error->field + ": " + error->message));
  of_metadata.sort();
  return {};
}

void Structural::apply_defaults(nlohmann::json& object) const {
  structural::add_defaults(compiled_->root, object);
}

void Structural::validate(const nlohmann::json& object, const nlohmann::json* old, Part part,
                          std::vector<StatusCause>& errors, std::vector<std::string>& warnings) const {
  compiled_->prepare();
  const structural::Node& root = compiled_->root;
  const structural::KeywordCheck check{.old = old, .has_number_formats = compiled_->has_number_formats};
  if (part == Part::kStatus) {
    structural::check_status_keywords(root, object, check, errors);
  } else {
    std::int64_t steps_left = structural::kMaxKeywordSteps;
    structural::check_keywords(root, object, check, steps_left, errors);
    structural::Findings findings(errors);
    structural::check_embedded(root, object, {}, findings);
  }
  structural::check_new_duplicates(root, object, old, errors);
  if (!compiled_->rules) return;
  if (std::ranges::any_of(errors, structural::blocks_rules)) {
    errors.push_back(api::field::invalid_text("<nil>", "null",
                                              "some validation rules were not checked because the object was invalid; "
                                              "correct the existing errors to complete validation"));
    return;
  }
  structural::RuleBudget budget;
  structural::run_rules(*compiled_->rules, object, {.old = old, .warnings = &warnings}, budget, errors);
}

bool Structural::has_rules() const {
  const bool compiles_patterns = compiled_->root.has_patterns && !compiled_->is_prepared;
  return compiled_->root.has_rules || compiled_->has_many_alternatives || compiles_patterns;
}

}  // namespace kubeloop::apiserver
