// `kubeloop export logs`: collects what a bug report needs. It reads no key, kubeconfig or database, and of objects
// only the columns of `kubectl get`, because specs and event messages can contain passwords.
#pragma once
#include <string>
#include <string_view>

#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct ExportLogsCommand {
  std::string name;
  std::string directory = "kubeloop-logs";
};

void define_export(CommandLine& line, ExportLogsCommand& command);
// Also works on a stopped or broken cluster: a file then says why its content is missing.
int run_export_logs(const ExportLogsCommand& command);

// The text without audit events, which can contain Secrets, and with "REDACTED" in place of the credentials in URLs
// and of whatever looks like a key or a token. Pure.
std::string without_credentials(std::string_view text);

}  // namespace kubeloop::cli
