// The schema of one version of a CustomResourceDefinition (its openAPIV3Schema), compiled once: it prunes, completes
// and validates custom objects. Immutable and pure, so that any thread may use it. Source: apiextensions-apiserver.
#pragma once
#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "libs/api/flags/feature_gates.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::apiserver {

class Structural {
 public:
  // Takes any JSON. What a valid definition cannot contain is ignored; a rule that does not compile fails when it runs.
  explicit Structural(const nlohmann::json& schema, const api::FeatureGates& gates = api::FeatureGates());
  ~Structural();

  // Drops the members of a whole object that the schema does not know, and the nulls that it does not allow and has no
  // default for. Decodes the metadata of embedded resources. Leaves apiVersion, kind and metadata of the object itself
  // alone. `unknown` receives the paths of the unknown members ("spec.a[0].b"), sorted. With `unknown` null the object
  // comes from the store: nothing fails then, and malformed metadata is dropped. The error has only a message.
  Result<void> prune(nlohmann::json& object, std::vector<std::string>* unknown) const;
  // Stops once it has added more than any object that is stored can have (limits.hpp).
  void apply_defaults(nlohmann::json& object) const;

  enum class Part { kWhole, kStatus };  // kStatus: a write to the subresource `status`
  // Checks a whole object but for its own metadata: keywords, embedded resources, list types, and then the rules of
  // x-kubernetes-validations, unless `errors` has one that blocks them. `old` is null on creation; what is unchanged
  // from it is ratcheted, for rules with a warning.
  void validate(const nlohmann::json& object, const nlohmann::json* old, Part part, std::vector<StatusCause>& errors,
                std::vector<std::string>& warnings) const;
  // Whether validate() can take long even for a small object: it runs rules or many alternatives, or has yet to
  // compile the patterns.
  bool has_rules() const;

 private:
  struct Compiled;
  std::unique_ptr<Compiled> compiled_;
};

// The next two are for the validation of a definition, whose `schema` at `path` is known to be structural.

// Every default must be pruned and valid.
void check_schema_defaults(const nlohmann::json& schema, const std::string& path, std::vector<StatusCause>& errors);
// Every rule of x-kubernetes-validations must compile, and its estimated cost be within the limits. `old_spec` is the
// spec of the stored definition on an update, else null. The rules of a schema in which `errors` already has
// one are not looked at.
void check_schema_rules(const nlohmann::json& schema, const nlohmann::json* old_spec, const std::string& path,
                        std::vector<StatusCause>& errors);

}  // namespace kubeloop::apiserver
