// Checks the expressions that select devices. Source: k8s.io/dynamic-resource-allocation/cel.
#include "apiserver/kinds/strategies/device_expressions.hpp"

#include <fmt/format.h>

#include "apiserver/kinds/strategies/expression_rules.hpp"
#include "libs/admission/compiler.hpp"
#include "libs/cel/device_selector.hpp"

namespace kubeloop::apiserver {
namespace {

void check_device_expression(const std::string& text, const std::string& path, bool has_shares, FieldErrors& errors) {
  constexpr std::size_t kMaxBytes = 10 * 1024;
  if (text.size() > kMaxBytes) {
    errors.push_back(api::field::too_long(path, kMaxBytes));
    return;
  }
  const auto program = cel::compile_device_selector(text, has_shares);
  if (!program) {
    errors.push_back(expression_error(path, text, admission::describe(program.error())));
  } else if (const auto& type = *program->result_type();
             type.kind != cel::Kind::kBool && type.kind != cel::Kind::kDyn) {
    errors.push_back(api::field::invalid(path, text, "must evaluate to bool or the unknown type, not " + type.text()));
  } else if (program->estimated_cost().max > cel::kPerCallCostLimit) {
    errors.push_back(api::field::forbidden(path, "too complex, exceeds cost limit"));
  }
}

void check_device_selectors(const Json& owner, const std::string& path, bool has_shares, FieldErrors& errors) {
  const Json& selectors = member(owner, "selectors");
  for (std::size_t i = 0; i < selectors.size() && errors.size() < api::field::kEnoughErrors; ++i) {
    const Json& selector = member(selectors[i], "cel");
    if (selector.is_null()) continue;
    check_device_expression(text_at(selector, "expression"), fmt::format("{}.selectors[{}].cel.expression", path, i),
                            has_shares, errors);
  }
}

void check_requested_selectors(const Json& spec, const char* spec_path, bool has_shares, FieldErrors& errors) {
  const Json& requests = member(member(spec, "devices"), "requests");
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const auto path = fmt::format("{}.devices.requests[{}]", spec_path, i);
    check_device_selectors(member(requests[i], "exactly"), path + ".exactly", has_shares, errors);
    const Json& choices = member(requests[i], "firstAvailable");
    for (std::size_t j = 0; j < choices.size(); ++j) {
      check_device_selectors(choices[j], fmt::format("{}.firstAvailable[{}]", path, j), has_shares, errors);
    }
  }
}

}  // namespace

void validate_device_expressions(const ObjectWrite& write, FieldErrors& errors) {
  if (write.stored.group != api::kDeviceClasses.group || write.stored.kind == api::kResourceSlices.kind) return;
  const bool has_shares = write.kind.gates.is_on("DRAConsumableCapacity");
  const Json& spec = member(write.object, "spec");
  if (write.old == nullptr || member(spec, "selectors") != member(member(*write.old, "spec"), "selectors")) {
    check_device_selectors(spec, "spec", has_shares, errors);
  }
  if (write.old != nullptr) return;  // apart from the selectors of a class, none can change
  check_requested_selectors(spec, "spec", has_shares, errors);
  check_requested_selectors(member(spec, "spec"), "spec.spec", has_shares, errors);
}

}  // namespace kubeloop::apiserver
