// Collects the logs of a cluster's daemons, its status and its tables, and writes them to a new directory.
#include "kubeloop/inspect/export_logs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>

#include "clusters/flow/flow_record.hpp"
#include "clusters/flow/flow_text.hpp"
#include "clusters/launcher/credentials.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/status.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/time.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/text_table.hpp"
#include "libs/base/version.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::cli {
namespace {

using ExportedFiles = std::map<std::string, std::string>;  // by relative path

constexpr std::streamoff kMostExportedLogBytes = std::streamoff{16} * 1024 * 1024;  // the end of each log
constexpr int kMostExportedRows = 5000;                                             // of each table
constexpr Duration kExportTimeout = std::chrono::seconds(10);                       // an API server may be frozen
constexpr std::size_t kShortestKey = 32;                                            // 128 bits in hexadecimal
constexpr std::string_view kRedacted = "REDACTED";

struct ExportedTable {
  const char *file, *path;
};
constexpr ExportedTable kExportedTables[] = {
    {"nodes.txt", "/api/v1/nodes"},
    {"pods.txt", "/api/v1/pods"},
    {"services.txt", "/api/v1/services"},
    {"events.txt", "/api/v1/events"},
    {"persistentvolumeclaims.txt", "/api/v1/persistentvolumeclaims"},
    {"deployments.txt", "/apis/apps/v1/deployments"},
    {"statefulsets.txt", "/apis/apps/v1/statefulsets"},
    {"daemonsets.txt", "/apis/apps/v1/daemonsets"},
    {"jobs.txt", "/apis/batch/v1/jobs"},
};

// A password may contain "@" and "/", so everything up to the last "@" of a URL goes.
std::string without_url_credentials(std::string line) {
  constexpr std::string_view kMark = "://";
  for (auto at = line.find(kMark); at != std::string::npos;) {
    at += kMark.size();
    const auto length = std::string_view(line).substr(at, line.find_first_of(" \"", at) - at).rfind('@');
    if (length != std::string_view::npos) line.replace(at, length, kRedacted);
    at = line.find(kMark, line.find_first_of(" \"", at));
  }
  return line;
}

bool is_key_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '+' || c == '_';
}

// Long names such as those of feature gates have no digit.
std::string without_keys(std::string_view line) {
  std::string out;
  while (!line.empty()) {
    const auto length = std::ranges::find_if_not(line, is_key_character) - line.begin();
    const std::string_view word = line.substr(0, std::max<std::size_t>(length, 1));
    out += word.size() >= kShortestKey && std::ranges::any_of(word, is_digit) ? kRedacted : word;
    line.remove_prefix(word.size());
  }
  return out;
}

std::string end_of_log(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  if (!file) return "not available: the file cannot be read\n";
  const std::streamoff skipped = std::max<std::streamoff>(0, std::streamoff(file.tellg()) - kMostExportedLogBytes);
  file.seekg(skipped);
  // A part of an audit event would not be recognized.
  if (std::string partial_line; skipped > 0) std::getline(file, partial_line);
  const std::string text{std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
  return skipped > 0 ? "(earlier lines are left out)\n" + text : text;
}

// The message of an event can quote what a probe has printed, so that column is left out.
std::string exported_table_text(const nlohmann::json& table) {
  using api::member_of;
  TextTable lines = {{"Namespace"}};
  std::vector<std::size_t> shown;
  const auto& columns = member_of(table, "columnDefinitions");
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::string& name = api::text_at(columns[i], "name");
    if (name == "Message") continue;
    shown.push_back(i);
    lines.front().push_back(name);
  }
  for (const auto& row : member_of(table, "rows")) {
    auto& line = lines.emplace_back(1, api::text_at(member_of(member_of(row, "object"), "metadata"), "namespace"));
    const auto& cells = member_of(row, "cells");
    for (const std::size_t i : shown) {
      if (i < cells.size()) line.push_back(cells[i].is_string() ? cells[i].get<std::string>() : cells[i].dump());
    }
  }
  const bool has_more = !api::text_at(member_of(table, "metadata"), "continue").empty();
  return table_text(lines) + (has_more ? "(further rows are left out)\n" : "");
}

// Who wrote which object when, without any content.
awaitable<std::string> exported_writes(http::Transport& hub) {
  std::string text;
  const simulator::TakeFlowLine take = [&text](std::string_view line) {
    const auto event = simulator::parse_flow_event(line);
    if (event && event->kind == simulator::FlowKind::kCommit) {
      text += fmt::format("{} rev {} {} {} {}\n", api::format_micro_time(event->time), event->revision, event->actor(),
                          event->verb(), event->object_name());
    }
    return true;
  };
  const auto read = co_await simulator::read_flow_lines(hub, "from=1", take);
  co_return read ? text : text + "not available: " + read.error().message() + "\n";
}

// Returns the reason if the API server does not answer at all, otherwise "".
awaitable<std::string> collect_from_api(const Env& env, asio::io_context& context, std::string cluster,
                                        ExportedFiles& files) {
  const auto hub = simulator::connect_to_cluster(env, context, cluster);
  if (!hub) co_return hub.error().message();
  client::ApiClient client(**hub, {.actor = "kubeloop"});
  const auto version = co_await client.raw("GET", "/version", "", "", client::Cause());
  if (!version) co_return version.error().message();
  for (const auto& table : kExportedTables) {
    const std::string target = fmt::format("{}?limit={}", table.path, kMostExportedRows);
    const auto answer =
        co_await client.raw("GET", target, "", "", client::Cause(), "application/json;as=Table;v=v1;g=meta.k8s.io");
    files[table.file] = answer ? exported_table_text(api::parse_document(*answer))
                               : "not available: " + answer.error().message() + "\n";
  }
  files["writes.txt"] = co_await exported_writes(**hub);
  co_return "";
}

Result<void> write_exported(const std::filesystem::path& directory, const ExportedFiles& files) {
  std::vector<DirectoryFile> shown;
  shown.reserve(files.size());
  for (const auto& [name, text] : files) shown.push_back({name, without_credentials(text)});
  return write_result_directory(directory, shown, 0600);
}

awaitable<int> export_logs(const Env& env, asio::io_context& context, ExportLogsCommand command, Terminal& terminal) {
  namespace fs = std::filesystem;
  const auto record = simulator::read_cluster(command.name);
  if (!record) co_return terminal.fail(record.error());
  std::error_code ignored;
  if (fs::exists(command.directory, ignored) && !fs::is_empty(command.directory, ignored))
    co_return terminal.fail(Status(409, "AlreadyExists", command.directory + " is not empty; name another directory"));
  if (const auto checked = check_result_directory(command.directory); !checked)
    co_return terminal.fail(checked.error());
  ExportedFiles files;
  files["version.txt"] = version_line() + "\n";
  files["status.json"] = co_await status_as_json(env, context, command.name, *record);
  for (const auto& [daemon, flags] : record->flags) {
    for (const auto& flag : flags) files["flags.txt"] += fmt::format("{} {}\n", daemon, flag);
  }
  const auto logs = simulator::ClusterDirectory::of(command.name)->file("logs");
  for (const auto& entry : fs::directory_iterator(logs, ignored)) {
    if (entry.path().extension() == ".log")
      files["logs/" + entry.path().filename().string()] = end_of_log(entry.path());
  }
  const auto asked = co_await with_deadline(env, kExportTimeout, collect_from_api(env, context, command.name, files));
  if (const std::string problem = asked.value_or("the request timed out"); !problem.empty()) {
    files["api-server.txt"] = "not available: " + problem + "\n";
    terminal.line("note: the API server does not respond, so the lists of objects are missing: " + problem);
  }
  if (const auto written = write_exported(command.directory, files); !written) co_return terminal.fail(written.error());
  terminal.line(
      "The files contain names, paths and error messages, but no keys or Secrets. Read them before you share them.");
  print_text(command.directory + "\n");
  co_return 0;
}

}  // namespace

std::string without_credentials(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    const bool is_audit_event = line.contains("\"auditID\"");
    out += is_audit_event ? "(an audit event is left out)\n" : without_keys(without_url_credentials(std::string(line)));
    text.remove_prefix(line.size());
  }
  return out;
}

void define_export(CommandLine& line, ExportLogsCommand& command) {
  auto parent = line.add_command("export", "collect the logs of a cluster for a bug report");
  parent.set_examples("kubeloop export logs");
  auto logs = parent.add_command("logs", "write logs, status and lists of objects, without keys or Secrets");
  logs.set_examples("kubeloop export logs\nkubeloop export logs /tmp/report --name two");
  const auto check_directory = [](const std::string& name) { return name.empty() ? "the name is empty" : ""; };
  logs.add("DIR", command.directory, "a new or empty directory").checked(check_directory).shows_default();
  add_asked_cluster(logs, command.name);
}

int run_export_logs(const ExportLogsCommand& command) {
  Terminal terminal;
  return run_real(
      [&](const Env& env, asio::io_context& context) { return export_logs(env, context, command, terminal); });
}

}  // namespace kubeloop::cli
