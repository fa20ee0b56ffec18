// Compiles the expressions of admission policies and webhooks: which variables they have, of which types, and what they
// must evaluate to. Pure; any thread may use it. Source: k8s.io/apiserver/pkg/admission/plugin/cel.
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "libs/cel/program.hpp"

namespace kubeloop::admission {

// The places of the variables in what Program::run() gets, whether or not an expression may name them.
enum Slot : std::uint8_t {
  kObject,
  kOldObject,
  kRequest,
  kNamespaceObject,
  kParams,
  kVariables,
  kAuthorizer,
  kRequestResource,
  kSlotCount,
};

enum class Purpose : std::uint8_t {
  kCondition,   // a match condition or a validation: a bool
  kMessage,     // a string; without the authorizer
  kAnnotation,  // a string or null
  kVariable,    // anything
  // Only these two have the types Object and JSONPatch.
  kApplyConfiguration,  // an Object
  kJsonPatch,           // a list of JSONPatch
};

struct Expression {
  std::string text;
  // The error is Kubernetes' text: "compilation failed: ...", "must evaluate to bool but got dyn".
  std::expected<cel::Program, std::string> program;
};

struct NamedExpression {
  std::string name;
  Expression expression;
};

// The type of request.userInfo.
const cel::TypePtr& user_info_type();
// "compilation failed: ..." or "program instantiation failed: ...".
std::string describe(const cel::CompileError& error);

class Compiler {
 public:
  // `params` is null if there are none. In admission all objects are dyn; the types of their kinds serve to find
  // mistakes earlier.
  explicit Compiler(cel::TypePtr params = nullptr, cel::TypePtr object = cel::dyn_type());

  Expression compile(std::string_view text, Purpose purpose) const;
  // Later expressions have it as variables.NAME, even if it does not compile.
  Expression add_variable(const std::string& name, std::string_view text);
  // What the parser or the type checker finds wrong; "" if nothing.
  std::string type_errors(std::string_view text) const;

 private:
  cel::Environment environment(Purpose purpose) const;

  cel::TypePtr params_, object_;
  cel::TypePtr variables_;  // null if there are none
};

}  // namespace kubeloop::admission
