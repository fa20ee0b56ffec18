// A command line as a list of flags, in the spellings that Kubernetes' programs take. Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::api {

struct GivenFlag {
  std::string name;                  // without dashes; "" for a word that belongs to no flag
  std::optional<std::string> value;  // none for a bare switch

  bool operator==(const GivenFlag&) const = default;
};
using GivenFlags = std::vector<GivenFlag>;

// Reads "--name=value", "--name value", "--name", "--with_underscores", "-v4" and "-h". `words` lacks the program.
GivenFlags split_flags(const std::vector<std::string>& words);
// One word for each flag: "--name=value".
std::vector<std::string> flag_words(const GivenFlags& flags);
// The value that was given last, "true" for a bare switch, or `otherwise`.
std::string last_value(const GivenFlags& flags, std::string_view name, std::string otherwise = "");
// Reads a switch as Go does: "true", "T", "1", and so on.
std::optional<bool> parse_go_bool(std::string_view text);

}  // namespace kubeloop::api
