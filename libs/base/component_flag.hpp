// Reads one flag from the command line of a Kubernetes component. Pure.
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

// The last value of "--NAME=VALUE" or "--NAME VALUE". The first word of `line` is the program.
std::string component_flag(const std::vector<std::string>& line, std::string_view name, std::string otherwise = "");

}  // namespace kubeloop
