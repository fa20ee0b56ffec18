// The operators of `matches` that judge what a field brings about, however it is written: $schedule, $allowsNode and
// $refusesNode. Pure functions.
#pragma once
#include <nlohmann/json.hpp>

#include <string>

namespace kubeloop::simulator {

bool is_effect_operator(const std::string& name);

// For all three functions, `name` is such an operator.
bool has_effect(const std::string& name, const nlohmann::json& value, const nlohmann::json& operand);
// Fits after "expected".
std::string describe_effect(const std::string& name, const nlohmann::json& operand);
// What is wrong with the operand; "" if nothing.
std::string check_effect_operand(const std::string& name, const nlohmann::json& operand);

}  // namespace kubeloop::simulator
