// Checks the syntax of a TOML document, and lists its settings. Pure.
#pragma once
#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

// Each value as it is written, by the parts of its whole key. The settings of an array of tables replace each other.
using TomlSettings = std::map<std::vector<std::string>, std::string>;

struct TomlError {
  int row = 0, column = 0;  // 0: the error has no position
  std::string message;
};

// Of dates and numbers it checks only the characters.
std::expected<TomlSettings, TomlError> read_toml(std::string_view text);

}  // namespace kubeloop::kubelet_sim
