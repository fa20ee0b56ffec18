// Reads the environment of a daemon in node mode, and maps the node's paths to the host's.
#include "libs/base/node_mode.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>
#include <vector>

#include "libs/base/invariant.hpp"
#include "libs/base/text.hpp"

namespace kubeloop {
namespace {

// Written once, before the process has a second thread.
std::optional<NodeMode>& entered_node_mode() {
  static std::optional<NodeMode> mode;
  return mode;
}

thread_local const NodeMode* scoped_node_mode = nullptr;

std::string node_variable(const char* name) {
  const char* value = std::getenv(name);
  return value ? value : "";
}

bool is_plain_version(std::string_view text) {
  return std::ranges::all_of(to_lower(text), [](char c) {
    return is_digit(c) || (c >= 'a' && c <= 'z') || std::string_view(".+-_").contains(c);
  });
}

bool refuse_node_variable(const char* name, std::string_view wanted) {
  fmt::print(stderr, "Error: {} must be {}\n", name, wanted);
  return false;
}

}  // namespace

bool NodeMemory::has_directory(const std::string& path) const {
  const std::string prefix = path == "/" ? path : path + "/";
  const auto first = files.lower_bound(prefix);
  return first != files.end() && first->first.starts_with(prefix);
}

NodeModeScope::NodeModeScope(const NodeMode* mode) : outer_(std::exchange(scoped_node_mode, mode)) {}

NodeModeScope::~NodeModeScope() {
  scoped_node_mode = outer_;
}

bool enter_node_mode_if_asked() {
  if (!std::getenv(kNodeRootVariable)) return true;
  NodeMode mode;
  mode.root = node_variable(kNodeRootVariable);
  if (!mode.root.starts_with('/')) return refuse_node_variable(kNodeRootVariable, "an absolute path");
  mode.store = node_variable(kNodeStoreVariable);
  mode.key_file = node_variable(kNodeKeyVariable);
  mode.is_lab = std::getenv(kNodeLabVariable) != nullptr;
  mode.version = node_variable(kNodeVersionVariable);
  if (!is_plain_version(mode.version)) return refuse_node_variable(kNodeVersionVariable, "a version such as v1.35.1");
  const auto port = parse_number<std::uint16_t>("0" + node_variable(kNodePortVariable));
  if (!port) return refuse_node_variable(kNodePortVariable, "a port");
  mode.port = *port;
  auto routes = parse_node_routes(node_variable(kNodeRoutesVariable));
  if (!routes) return refuse_node_variable(kNodeRoutesVariable, "HOST:PORT=LOCALPORT,...");
  mode.routes = std::move(*routes);
  entered_node_mode() = std::move(mode);
  return true;
}

const NodeMode* node_mode() {
  if (scoped_node_mode) return scoped_node_mode;
  const auto& mode = entered_node_mode();
  return mode ? &*mode : nullptr;
}

NodeMemory* node_memory() {
  return scoped_node_mode ? scoped_node_mode->memory : nullptr;
}

void write_daemon_error(std::string_view text) {
  constexpr std::size_t kMaxUnreadBytes = 4 << 20;  // then further lines are lost
  NodeMemory* memory = node_memory();
  if (!memory) return fmt::print(stderr, "{}", text);
  if (memory->errors.size() < kMaxUnreadBytes) memory->errors += text;
}

std::string path_on_host(const std::string& path) {
  must_hold(node_memory() == nullptr, "a daemon within another process opens no file of the host");
  const NodeMode* mode = node_mode();
  return mode ? mode->root + path_on_node(path) : path;
}

std::string path_on_node(std::string_view path) {
  std::vector<std::string_view> names;
  for (const auto name : split(path, '/')) {
    if (name == "..") {
      if (!names.empty()) names.pop_back();
    } else if (!name.empty() && name != ".") {
      names.push_back(name);
    }
  }
  std::string clean = fmt::format("/{}", fmt::join(names, "/"));
  std::ranges::replace(clean, '\0', '?');  // the system would end the path there, perhaps after ".."
  return clean;
}

Result<NodeRoutes> parse_node_routes(std::string_view text) {
  NodeRoutes routes;
  for (const auto entry : split(text, ',')) {
    if (entry.empty()) continue;
    const auto sides = split(entry, '=');
    const auto port = parse_number<std::uint16_t>(sides.back()).value_or(0);
    if (sides.size() != 2 || !sides.front().contains(':') || port == 0)
      return failure(400, "BadRequest", fmt::format("{} is not HOST:PORT=LOCALPORT", entry));
    routes[std::string(sides.front())] = port;
  }
  return routes;
}

}  // namespace kubeloop
