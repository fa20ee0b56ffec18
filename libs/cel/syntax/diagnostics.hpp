// Collects the errors of a compilation, and prints them as cel-go does: with position, source line and a caret.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "libs/cel/program.hpp"

namespace kubeloop::cel {

// A byte of the source.
using Position = std::size_t;
inline constexpr Position kNoPosition = std::string_view::npos;

class Diagnostics {
 public:
  explicit Diagnostics(std::string_view source) : source_(source) {}

  void report(Position position, std::string message);
  bool has_errors() const { return count_ > 0; }
  // Expects errors.
  CompileError error(CompileError::Stage stage) const;

 private:
  struct Entry {
    Position position = kNoPosition;
    std::string message;
  };

  CompileError described(const Entry& entry) const;

  std::string_view source_;
  std::vector<Entry> entries_;
  std::size_t count_ = 0;  // also of those that were not kept
};

}  // namespace kubeloop::cel
