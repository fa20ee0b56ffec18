// Flattens the tables that toml++ has parsed.
#include "features/toolbox/console/config_toml.hpp"

// Some invalid documents, such as "[\n", break an assertion of toml++ 3.3 just before it reports them. With NDEBUG it
// would let the compiler rely on the assertion.
#undef NDEBUG
#define TOML_ASSERT(condition) static_assert(true)
#include <toml++/toml.h>

#include <algorithm>

namespace kubeloop::kubelet_sim {
namespace {

// Each dot of a key is a level of recursion in toml++, which does not limit them. containerd's whole file has some 500.
constexpr std::ptrdiff_t kMaxTomlDots = 2000;

TomlValue toml_value_of(const toml::node& node) {
  if (node.is_boolean()) return node.as_boolean()->get();
  if (node.is_integer()) return node.as_integer()->get();
  if (node.is_string()) return node.as_string()->get();
  if (!node.is_array()) return {};
  std::vector<std::string> texts;
  for (const toml::node& element : *node.as_array()) {
    if (!element.is_string()) return {};
    texts.push_back(element.as_string()->get());
  }
  return texts;
}

void list_toml_settings(const toml::node& node, std::vector<std::string>& key, TomlSettings& settings) {
  if (node.is_table()) {
    for (const auto& [name, value] : *node.as_table()) {
      key.emplace_back(name.str());
      list_toml_settings(value, key, settings);
      key.pop_back();
    }
  } else if (node.is_array_of_tables()) {
    for (const toml::node& table : *node.as_array()) list_toml_settings(table, key, settings);
  } else {
    settings[key] = toml_value_of(node);
  }
}

}  // namespace

std::expected<TomlSettings, TomlError> read_toml(std::string_view text) {
  if (std::ranges::count(text, '.') > kMaxTomlDots)
    return std::unexpected(TomlError{.message = "kubeloop: the file has too many dots"});
  try {
    TomlSettings settings;
    std::vector<std::string> key;
    list_toml_settings(toml::parse(text), key, settings);
    return settings;
  } catch (const toml::parse_error& error) {
    const auto [row, column] = error.source().begin;
    return std::unexpected(TomlError{static_cast<int>(row), static_cast<int>(column), error.what()});
  }
}

}  // namespace kubeloop::kubelet_sim
