// Why a component acts or waits: the name of a rule, and the values that decided it. It travels with a write to the API
// server, which records it in the flow log. clusters/flow/reason_table.hpp has the sentence of each rule.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

namespace kubeloop::api {

inline constexpr const char* kReasonHeader = "Kubeloop-Reason";
inline constexpr std::size_t kMaxReasonBytes = 4096;  // the API server ignores a longer one

class Reason {
 public:
  Reason() = default;  // no reason
  explicit Reason(std::string_view rule) { with("rule", rule); }

  // A long text is cut, and an empty value is left out.
  Reason& with(std::string_view name, std::string_view value);
  Reason& with(std::string_view name, std::int64_t value);
  Reason& with(std::string_view name, const Reason& value);

  explicit operator bool() const { return !text_.empty(); }
  // A JSON object in ASCII: {"rule":"too-few-pods","has":1,"wants":3}
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  Reason& add(std::string_view name, std::string_view json);

  std::string text_;
};

}  // namespace kubeloop::api
