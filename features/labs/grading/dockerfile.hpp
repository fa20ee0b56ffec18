// Reads a Dockerfile for a lab's checks. Nothing is built, and variables are not replaced. Pure.
#pragma once
#include <nlohmann/json.hpp>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop::lab {

// The list of stages, as docs/reference/lab-checks.md describes it. 422 with the line for what Docker cannot parse.
Result<nlohmann::json> read_dockerfile(std::string_view text);

}  // namespace kubeloop::lab
