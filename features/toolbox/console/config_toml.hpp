// Parses a TOML document, and lists its settings. Pure.
#pragma once
#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace kubeloop::kubelet_sim {

// std::monostate stands for all other values: fractions, dates, and arrays of anything but strings.
using TomlValue = std::variant<std::monostate, bool, std::int64_t, std::string, std::vector<std::string>>;
// By the parts of the whole key. The settings of an array of tables replace each other.
using TomlSettings = std::map<std::vector<std::string>, TomlValue>;

struct TomlError {
  int row = 0, column = 0;  // 0: the error has no position
  std::string message;
};

std::expected<TomlSettings, TomlError> read_toml(std::string_view text);

}  // namespace kubeloop::kubelet_sim
