// The templates of Go's text/template, on JSON values, with Go's functions and kubectl's `base64decode` and `exists`.
// parser.cpp builds the tree of syntax.hpp, execution.cpp walks it, and functions.cpp has the functions. A
// program with more functions or several templates uses engine.hpp. Pure.
#pragma once
#include <expected>
#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json.hpp>

namespace kubeloop::kubelet_sim::kubectl::go_template {

struct Template;

// The error is worded as Go's: `template: output:1: function "x" not defined`.
std::expected<std::shared_ptr<const Template>, std::string> parse(std::string source);

struct Options {
  bool allows_missing_keys = true;
  // Called for each step with the bytes that it has produced, so that the caller can account for time and memory.
  std::function<void(std::size_t bytes)> on_step = [](std::size_t) {};
};

struct Outcome {
  std::string output;  // up to the error
  std::string error;   // empty if there is none
};
Outcome execute(const Template& parsed, const nlohmann::json& data, const Options& options = {});

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
