// Compares the names of API versions.
#include "libs/api/version_order.hpp"

#include <charconv>
#include <cstdint>
#include <optional>
#include <tuple>

namespace kubeloop::api {
namespace {

bool take_version_number(std::string_view& text, std::uint64_t& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return error == std::errc();
}

// Stability, major and minor number of "v2beta1"; nothing for a name of another form.
std::optional<std::tuple<int, std::uint64_t, std::uint64_t>> rank_of_version(std::string_view name) {
  constexpr int kAlpha = 0, kBeta = 1, kStable = 2;
  std::uint64_t major = 0, minor = 0;
  if (!name.starts_with('v')) return std::nullopt;
  name.remove_prefix(1);
  if (!take_version_number(name, major)) return std::nullopt;
  if (name.empty()) return std::tuple(kStable, major, minor);
  const bool is_beta = name.starts_with("beta");
  if (!is_beta && !name.starts_with("alpha")) return std::nullopt;
  name.remove_prefix(is_beta ? 4 : 5);
  if (!take_version_number(name, minor) || !name.empty()) return std::nullopt;
  return std::tuple(is_beta ? kBeta : kAlpha, major, minor);
}

}  // namespace

bool is_preferred_version(std::string_view a, std::string_view b) {
  const auto first = rank_of_version(a), second = rank_of_version(b);
  return first == second ? a < b : first > second;
}

}  // namespace kubeloop::api
