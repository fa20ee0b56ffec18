// `kubeloop ui`, and the serving of the page of `kubeloop run --ui`.
#pragma once
#include <string>

#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct UiCommand {
  std::string name;
  PageOptions page;
};

void define_ui(CommandLine& line, UiCommand& command);
void add_page_options(CommandLine& command, PageOptions& options);

// Both serve until Ctrl-C, and then return 0.
int run_ui(const UiCommand& command);
int serve_recording(const std::string& page, const PageOptions& options);

// Serves the live page of the cluster `name` until it is cancelled.
awaitable<void> serve_running_scenario(const Env& env, asio::io_context& context, PageOptions options,
                                       std::string name);

}  // namespace kubeloop::cli
