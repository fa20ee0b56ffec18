// The strategy of PriorityClasses: names that begin with "system-" are reserved for the two system classes, and the
// value of other classes is limited. Source: k8s.io/kubernetes/pkg/apis/scheduling/validation.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/system_priority_classes.hpp"

namespace kubeloop::apiserver {
namespace {

std::int64_t value_of(const Json& object) {
  const auto& value = member(object, "value");
  return value.is_number_integer() ? value.get<std::int64_t>() : 0;
}

// Why a class may not have a name that begins with "system-"; "" when it may.
std::string reserved_name_error(const std::string& name, const Json& object) {
  const auto* known = find_system_priority_class(name);
  if (!known) return name + " is not a known system priority class";
  if (value_of(object) != known->value) return fmt::format("value of {} PriorityClass must be {}", name, known->value);
  if (member(object, "globalDefault") == true) return "globalDefault of " + name + " PriorityClass must be false";
  return "";
}

void validate_priority_class(const Json& object, FieldErrors& errors) {
  auto name = text_at(member(object, "metadata"), "name");
  if (name.starts_with("system-")) {
    auto why = reserved_name_error(name, object);
    if (!why.empty()) {
      errors.push_back(api::field::forbidden(
          "metadata.name",
          "priority class names with 'system-' prefix are reserved for system use only. error: " + why));
    }
  } else if (value_of(object) > kHighestUserPriority) {
    errors.push_back(api::field::forbidden(
        "value", fmt::format("maximum allowed value of a user defined priority is {}", kHighestUserPriority)));
  }
}

}  // namespace

const Strategy& priority_class_strategy() {
  static const Strategy kStrategy{
      .resource = "priorityclasses.scheduling.k8s.io",
      .validate = validate_priority_class,
      .validate_update = [](const Json&, const Json&, FieldErrors&) {},
      // The generation always stays 1, because a PriorityClass has no spec.
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
