// The key `expr` of a check: an expression of CEL about one object (`self`, or `object`), about all selected ones
// (`objects`), or about named values. Compiled once, immutable and pure. Messages never contain values of Secrets.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <memory>
#include <string>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/cel/program.hpp"

namespace kubeloop::simulator {

class CheckExpression {
 public:
  enum class Subject { kOneObject, kAllObjects, kNamedValues };

  // 400 with the reason and its place in the text. `hides_values`: messages show neither the text nor any field.
  // `names`: the variables of kNamedValues.
  static Result<std::shared_ptr<const CheckExpression>> compile(const std::string& text, Subject subject,
                                                                bool hides_values,
                                                                const std::vector<std::string>& names = {});

  // These return "" when the expression is true, else why not, with the values of the fields that it names. They throw
  // CheckGivenUp when it costs too much.
  std::string problem(const nlohmann::json& object) const;
  std::string problem(const std::vector<const nlohmann::json*>& objects) const;
  // In the order of `names`.
  std::string problem_of_named(const std::vector<nlohmann::json>& values) const;

  // The expression in one line, for descriptions.
  std::string shown() const;
  const std::string& text() const { return text_; }
  bool is_about_all() const { return subject_ == Subject::kAllObjects; }
  // What it selects from the object with plain dots: {"spec", "replicas"} for self.spec.replicas.
  const std::vector<std::vector<std::string>>& fields() const { return fields_; }

 private:
  std::string run(const std::vector<cel::Value>& variables) const;

  std::string text_;
  Subject subject_ = Subject::kOneObject;
  bool hides_values_ = false;
  cel::Program program_;
  std::vector<std::vector<std::string>> fields_;
};

}  // namespace kubeloop::simulator
