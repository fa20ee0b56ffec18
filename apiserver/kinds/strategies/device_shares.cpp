// Functions that the schema's rules call (see rule_functions.hpp) for devices that several claims share: which amounts
// of a capacity can be requested, and the id of a share. Source: pkg/apis/resource/validation.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

std::optional<api::Quantity> optional_amount(const Json& value) {
  if (!value.is_string()) return std::nullopt;
  return api::parse_quantity(value.get_ref<const std::string&>()).value_or(api::Quantity());
}

// The checks of validValues or validRange, which is `at`.
struct RequestPolicyCheck {
  const api::FieldValue& at;
  api::Quantity capacity, usual;
  FieldErrors& errors;

  void refuse(const std::string& path, const api::Quantity& shown, const std::string& why) const {
    errors.push_back(api::field::invalid(path, shown.text(), why));
  }
  void check_fits(const std::string& path, std::string_view what, const api::Quantity& amount) const {
    if (amount > capacity)
      refuse(path, amount, fmt::format("{} is larger than capacity value: {}", what, capacity.text()));
  }

  void check_values() const {
    constexpr std::int64_t kMostValues = 10;
    const std::string path = at.path();
    std::vector<api::Quantity> values;
    for (const Json& value : *at.value) values.push_back(optional_amount(value).value_or(api::Quantity()));
    for (std::size_t i = 1; i < values.size() && errors.size() < api::field::kEnoughErrors; ++i) {
      if (values[i - 1] > values[i]) refuse(indexed(path, i), values[i], "values must be sorted in ascending order");
    }
    if (std::ssize(values) > kMostValues) {
      errors.push_back(api::field::too_many(path, std::ssize(values), kMostValues));
      values.clear();  // Kubernetes then does not find the default either
    }
    for (std::size_t i = 0; i < values.size(); ++i) check_fits(indexed(path, i), "option", values[i]);
    std::set<std::int64_t> seen;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::int64_t whole = values[i].value();
      if (!seen.insert(whole).second) errors.push_back(api::field::duplicate(indexed(path, i), std::to_string(whole)));
    }
    if (std::ranges::count(values, usual) == 0) {
      refuse(path, usual, "default value is not valid according to the requestPolicy");
    }
  }

  void check_range() const {
    const auto min = optional_amount(member(*at.value, "min"));
    const auto max = optional_amount(member(*at.value, "max"));
    const auto step = optional_amount(member(*at.value, "step"));
    if (!min) return errors.push_back(api::field::required(at.path("min"), "required when validRange is defined"));
    check_fits(at.path("min"), "min", *min);
    if (usual < *min) refuse(at.path("min"), usual, "default is less than min: " + min->text());
    if (max) {
      if (*min > *max) refuse(at.path("max"), *min, "min is larger than max: " + max->text());
      check_fits(at.path("max"), "max", *max);
      if (usual > *max) refuse(at.path("max"), usual, "default is more than max: " + max->text());
    }
    if (!step) return;
    // Kubernetes divides by it, and fails without a message.
    if (step->is_zero()) return refuse(at.path("step"), *step, "must not be zero");
    if (const api::Quantity next = *min + *step; next > capacity) {
      refuse(at.path("step"), *step,
             fmt::format("one step {} is larger than capacity value: {}", next.text(), capacity.text()));
    }
    check_on_step(usual, *min, *step);
    if (max) check_on_step(*max, *min, *step);
  }

  void check_on_step(const api::Quantity& amount, const api::Quantity& min, const api::Quantity& step) const {
    if ((static_cast<__int128>(amount.value()) - min.value()) % step.value() == 0) return;
    refuse(at.path("step"), amount,
           fmt::format("value is not a multiple of a given step ({}) from ({})", step.text(), min.text()));
  }
};

// Why the text is not a UUID in any of the usual forms, as github.com/google/uuid words it; "" if it is one.
std::string uuid_problem(std::string_view text) {
  constexpr std::string_view kDashed = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  constexpr std::string_view kPlain = "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx";
  constexpr std::string_view kUrn = "urn:uuid:";
  if (text.size() == kUrn.size() + kDashed.size()) {
    const auto prefix = text.substr(0, kUrn.size());
    if (to_lower(prefix) != kUrn) return "invalid urn prefix: " + api::go_quoted(prefix);
    text.remove_prefix(kUrn.size());
  } else if (text.size() == kDashed.size() + 2) {
    if (!text.starts_with('{') || !text.ends_with('}')) return "invalid bracketed UUID format";
    text = text.substr(1, kDashed.size());
  }
  const std::string_view form = text.size() == kPlain.size() ? kPlain : kDashed;
  if (text.size() != form.size()) return fmt::format("invalid UUID length: {}", text.size());
  const auto fits = [](unsigned char c, char wanted) { return wanted == '-' ? c == '-' : std::isxdigit(c) != 0; };
  return std::ranges::equal(text, form, fits) ? "" : "invalid UUID format";
}

}  // namespace

void check_request_policy(const api::FieldValue& policy, api::Findings& findings) {
  if (policy.value->is_null()) return;
  auto& errors = findings.errors;
  const api::FieldValue& capacity = *policy.up;
  const Json& device = *capacity.up->up->value;
  if (member(device, "allowMultipleAllocations") != true) {
    return errors.push_back(api::field::forbidden(policy.path(), "allowMultipleAllocations must be true"));
  }
  const bool has_values = policy.value->contains("validValues");
  const bool has_range = policy.value->contains("validRange");
  if (!has_values && !has_range) return;
  if (has_values && has_range) {
    return errors.push_back(api::field::forbidden(
        policy.path(),
        R"(exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time)"));
  }
  const api::FieldValue valid(policy, has_values ? "validValues" : "validRange");
  const auto usual = optional_amount(member(*policy.value, "default"));
  if (!usual) {
    return errors.push_back(
        api::field::required(policy.path("default"), fmt::format("required when {} is defined", valid.name)));
  }
  const auto whole = optional_amount(member(*capacity.value, "value")).value_or(api::Quantity());
  const RequestPolicyCheck check{.at = valid, .capacity = whole, .usual = *usual, .errors = errors};
  if (has_values) return check.check_values();
  check.check_range();
}

void check_share_id(const api::FieldValue& id, api::Findings& findings) {
  constexpr std::size_t kNormalLength = 36;
  if (id.value->is_null()) return;
  const auto& text = id.value->get_ref<const std::string&>();
  if (const std::string problem = uuid_problem(text); !problem.empty()) {
    findings.errors.push_back(api::field::invalid(id.path(), text, "error validating uid: " + problem));
  } else if (text.size() != kNormalLength || text != to_lower(text)) {
    findings.errors.push_back(api::field::invalid(id.path(), text,
                                                  "uid must be in RFC 4122 normalized form, "
                                                  "`xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal "
                                                  "characters"));
  }
}

}  // namespace kubeloop::apiserver
