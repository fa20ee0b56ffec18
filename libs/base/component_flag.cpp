// A flag without a value is "true", as in Go.
#include "libs/base/component_flag.hpp"

namespace kubeloop {

std::string component_flag(const std::vector<std::string>& line, std::string_view name, std::string otherwise) {
  const std::string flag = "--" + std::string(name);
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (line[i].starts_with(flag + "=")) otherwise = line[i].substr(flag.size() + 1);
    if (line[i] == flag) otherwise = i + 1 < line.size() && !line[i + 1].starts_with('-') ? line[i + 1] : "true";
  }
  return otherwise;
}

}  // namespace kubeloop
