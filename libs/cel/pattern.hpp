// Regular expressions in the syntax of RE2, which is that of Go's regexp: searched in time linear in the text. The only
// wrapper of the RE2 library. docs/decisions/0009-re2.md gives the reasons.
#pragma once
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace kubeloop::cel {

// Immutable and cheap to copy; any thread may search with it.
class Pattern {
 public:
  enum class Encoding : std::uint8_t { kUtf8, kBytes };

  // The error is worded as Go's: "error parsing regexp: missing closing ): `(a`".
  static std::expected<Pattern, std::string> compile(std::string_view expression, Encoding encoding = Encoding::kUtf8);

  // Searches anywhere in the text.
  bool is_found_in(std::string_view text) const;
  // The leftmost match that begins at byte `from` or later, as a part of `text`.
  std::optional<std::string_view> find(std::string_view text, std::size_t from = 0) const;
  // The number of instructions: at worst, a search takes so many steps for each byte.
  std::size_t program_size() const;

 private:
  struct Compiled;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace kubeloop::cel
