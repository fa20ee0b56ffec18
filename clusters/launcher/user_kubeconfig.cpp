// Adds and removes our context in the user's kubeconfig files, with the same lock files as client-go.
#include "clusters/launcher/user_kubeconfig.hpp"

#include <csignal>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <functional>
#include <nlohmann/json.hpp>
#include <set>

#include "clusters/launcher/cluster_directory.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr const char* kLists[] = {"clusters", "users", "contexts"};

// Locks kubeconfig files as client-go does: FILE.lock exists while a program changes FILE. Locks are taken in the order
// of the file names, so that two programs cannot deadlock.
class KubeconfigLocks {
 public:
  KubeconfigLocks() = default;
  KubeconfigLocks(const KubeconfigLocks&) = delete;
  ~KubeconfigLocks() {
    for (const auto& path : held_) unlink(path.c_str());
  }
  Result<void> take(const std::vector<std::string>& files) {
    std::set<std::string> sorted(files.begin(), files.end());
    for (const auto& file : sorted) {
      std::error_code ec;
      auto folder = fs::path(file).parent_path();
      if (!folder.empty()) fs::create_directories(folder, ec);
      std::string path = file + ".lock";
      if (!create(path)) return refusal(file, errno);
      held_.push_back(path);
    }
    return {};
  }

 private:
  // Ours is a link that names our process, so that the lock of a kubeloop that was killed can be taken over.
  static bool create(const std::string& path) {
    std::array<char, 256> host{};
    gethostname(host.data(), host.size() - 1);
    const std::string prefix = std::string("kubeloop@") + host.data() + ":";
    std::error_code no_link;
    const std::string holder = fs::read_symlink(path, no_link);
    const int pid = holder.starts_with(prefix) ? leading_number(holder.substr(prefix.size()), 0) : 0;
    if (pid > 0 && kill(pid, 0) != 0 && errno == ESRCH && fs::read_symlink(path, no_link) == holder)
      unlink(path.c_str());
    if (symlink((prefix + std::to_string(getpid())).c_str(), path.c_str()) == 0) return true;
    const int file = errno == EEXIST ? -1 : open(path.c_str(), O_CREAT | O_EXCL | O_CLOEXEC, 0600);  // no links here
    return file >= 0 && close(file) == 0;
  }

  static Result<void> refusal(const std::string& file, int error) {
    if (error != EEXIST) return failure(500, "InternalError", file + ": " + std::strerror(error));
    return failure(
        409, "AddressInUse",
        file + ".lock exists: another program is changing " + file + "; if none is running, remove the lock file");
  }

  std::vector<std::string> held_;
};

Result<json> parse(const std::string& text, const std::string& name) {
  auto documents = api::parse_yaml(text, name);
  if (!documents) return std::unexpected(documents.error());
  if (documents->empty() || (*documents)[0].value.is_null()) return json::object();
  if (!(*documents)[0].value.is_object()) return failure(400, "BadRequest", name + ": is not a kubeconfig");
  return (*documents)[0].value;
}

Result<json> read_config(const std::string& path) {
  if (!fs::exists(path)) return json::object();
  if (!fs::is_regular_file(path)) return failure(400, "BadRequest", path + ": is not a regular file");
  auto text = read_user_file(path);
  if (!text) return std::unexpected(text.error());
  auto config = parse(*text, path);
  if (!config || config->empty()) return config;
  // Any other file would lose its comments and its meaning.
  const auto is_there = [&config](const char* key) { return config->contains(key); };
  const bool has_entries =
      std::ranges::any_of(std::array{"apiVersion", "clusters", "contexts", "users", "current-context", "preferences"},
                          is_there);
  if (is_there("kind") ? config->at("kind") == "Config" : has_entries) return config;
  return failure(400, "BadRequest", path + ": is not a kubeconfig");
}

// The entry of the list that has this name; null if there is none. `Json` is const or not.
template <class Json>
Json* find_named(Json& config, const char* list, const std::string& name) {
  auto entries = config.find(list);
  if (entries == config.end() || !entries->is_array()) return nullptr;
  for (auto& entry : *entries) {
    if (api::member_of(entry, "name") == name) return &entry;
  }
  return nullptr;
}

bool has_named(const json& config, const char* list, const std::string& name) {
  return find_named(config, list, name) != nullptr;
}

void keep_chosen_namespace(const json& config, json& context) {
  const json* present = find_named(config, "contexts", context.value("name", ""));
  if (!present) return;
  const json& chosen = api::member_of(api::member_of(*present, "context"), "namespace");
  if (chosen.is_string()) context["context"]["namespace"] = chosen;
}

void remove_named(json& config, const char* list, const std::string& name) {
  if (!has_named(config, list, name)) return;
  json kept = json::array();
  for (auto& entry : config[list]) {
    if (api::member_of(entry, "name") != name) kept.push_back(std::move(entry));
  }
  config[list] = std::move(kept);
}

// Follows links, so that a change replaces the target and not the link.
std::string resolved(const std::string& path) {
  std::error_code ec;
  auto target = fs::weakly_canonical(path, ec);
  return ec ? path : target.string();
}

std::vector<std::string> all_resolved(const std::vector<std::string>& files) {
  std::vector<std::string> result;
  for (const auto& file : files) result.push_back(resolved(file));
  return result;
}

// The file to which new entries go. Source: clientcmd's PathOptions.GetDefaultFilename.
std::size_t default_file(const std::vector<std::string>& files) {
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (fs::exists(files[i])) return i;
  }
  return files.size() - 1;
}

// Writes the file atomically and keeps its mode.
Result<void> save_kubeconfig(const std::string& path, json config) {
  if (!config.contains("apiVersion")) config["apiVersion"] = "v1";
  if (!config.contains("kind")) config["kind"] = "Config";
  return write_file(path, api::to_yaml(config));
}

Result<std::vector<json>> read_all(const std::vector<std::string>& files) {
  std::vector<json> configs;
  for (const auto& file : files) {
    auto config = read_config(file);
    if (!config) return std::unexpected(config.error());
    configs.push_back(std::move(*config));
  }
  return configs;
}

// Writes only the files that have changed.
Result<void> save_changed(const std::vector<std::string>& files, const std::vector<json>& configs,
                          const std::vector<json>& before) {
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (configs[i] == before[i]) continue;
    auto saved = save_kubeconfig(files[i], configs[i]);
    if (!saved) return saved;
  }
  return {};
}

// For a directory that does not exist yet, checks the nearest ancestor that does.
bool can_be_written(const std::string& path) {
  if (fs::exists(path) && access(path.c_str(), W_OK) != 0) return false;
  fs::path folder = fs::absolute(path).parent_path();
  while (!fs::exists(folder) && folder.has_relative_path()) folder = folder.parent_path();
  return access(folder.c_str(), W_OK) == 0;
}

std::optional<std::string> variable_of(const char* name) {
  const char* value = std::getenv(name);
  return value && *value ? std::optional<std::string>(value) : std::nullopt;
}

// Applies `change` to each of the files that exists, under their locks.
Result<void> change_each_kubeconfig(const std::vector<std::string>& given, const std::function<void(json&)>& change) {
  std::vector<std::string> files;
  for (auto& file : all_resolved(given)) {
    if (fs::exists(file)) files.push_back(file);
  }
  KubeconfigLocks locks;
  if (auto taken = locks.take(files); !taken) return taken;
  auto before = read_all(files);
  if (!before) return std::unexpected(before.error());
  auto configs = *before;
  std::ranges::for_each(configs, change);
  return save_changed(files, configs, *before);
}

constexpr std::string_view kContextPrefix = "kubeloop-";

}  // namespace

std::string context_of(const std::string& cluster) {
  return std::string(kContextPrefix) + cluster;
}

std::string cluster_of_context(const std::string& context) {
  return context.starts_with(kContextPrefix) ? context.substr(kContextPrefix.size()) : "";
}

Result<std::vector<std::string>> kubeconfig_files(const std::string& flag, const std::optional<std::string>& variable,
                                                  const std::optional<std::string>& home) {
  std::vector<std::string> files;
  if (!flag.empty()) {
    files.push_back(flag);
    return files;
  }
  std::string list = variable.value_or("");
  std::size_t start = 0;
  while (start < list.size()) {
    std::size_t end = std::min(list.find(':', start), list.size());
    std::string part = list.substr(start, end - start);
    if (!part.empty() && std::ranges::find(files, part) == files.end()) files.push_back(part);
    start = end + 1;
  }
  if (files.empty() && home && !home->empty()) files.push_back(*home + "/.kube/config");
  if (files.empty()) {
    return failure(400, "BadRequest",
                   "cannot locate your kubeconfig: pass --kubeconfig FILE, or set KUBECONFIG or HOME");
  }
  return files;
}

Result<std::vector<std::string>> kubeconfig_files(const std::string& flag) {
  return kubeconfig_files(flag, variable_of("KUBECONFIG"), variable_of("HOME"));
}

Result<std::string> check_kubeconfig(const std::vector<std::string>& given) {
  auto files = all_resolved(given);
  auto configs = read_all(files);
  if (!configs) return std::unexpected(configs.error());
  const auto& changed = files[default_file(files)];
  if (!can_be_written(changed)) {
    return failure(500, "InternalError", changed + ": cannot be written; name another file with --kubeconfig");
  }
  return current_context_in(files);
}

std::string current_context_in(const std::vector<std::string>& files) {
  for (const auto& file : files) {
    const json config = read_config(file).value_or(json());
    const json& current = api::member_of(config, "current-context");
    if (current.is_string() && current != "") return current.get<std::string>();
  }
  return "";
}

Result<std::vector<std::string>> add_to_kubeconfig(const std::vector<std::string>& given,
                                                   const std::string& config_text, bool switches_context) {
  auto files = all_resolved(given);
  auto ours = parse(config_text, "our own kubeconfig");
  if (!ours) return std::unexpected(ours.error());
  KubeconfigLocks locks;
  if (auto taken = locks.take(files); !taken) return std::unexpected(taken.error());
  auto before = read_all(files);
  if (!before) return std::unexpected(before.error());
  auto configs = *before;
  std::size_t default_index = default_file(files);
  std::set<std::size_t> used;
  for (const char* list : kLists) {
    for (auto& entry : (*ours)[list]) {
      auto name = entry.value("name", "");
      std::size_t index = 0;
      while (index < files.size() && !has_named(configs[index], list, name)) ++index;
      if (index == files.size()) index = default_index;
      auto& config = configs[index];
      if (std::string_view(list) == "contexts") keep_chosen_namespace(config, entry);
      remove_named(config, list, name);
      if (!config.contains(list) || !config[list].is_array()) config[list] = json::array();
      config[list].push_back(std::move(entry));
      used.insert(index);
    }
  }
  if (switches_context) {
    configs[default_index]["current-context"] = (*ours)["current-context"];
    used.insert(default_index);
  }
  if (auto saved = save_changed(files, configs, *before); !saved) return std::unexpected(saved.error());
  std::vector<std::string> result;
  for (auto index : used) result.push_back(fs::absolute(files[index]).string());
  return result;
}

Result<void> change_server(const std::vector<std::string>& files, const std::string& name, const std::string& server) {
  return change_each_kubeconfig(files, [&](json& config) {
    json* entry = find_named(config, "clusters", name);
    if (entry && api::member_of(*entry, "cluster").is_object()) (*entry)["cluster"]["server"] = server;
  });
}

Result<api::KubeConfig> load_context(const std::vector<std::string>& files, const std::string& context) {
  for (const auto& file : files) {
    auto config = read_config(file);
    if (!config) return failure(config.error());
    if (!has_named(*config, "contexts", context)) continue;
    (*config)["current-context"] = context;
    const std::string text = config->dump(-1, ' ', false, json::error_handler_t::replace);
    return api::parse_kubeconfig(text, file, fs::absolute(file).parent_path());
  }
  return failure(404, "NotFound", "the kubeconfig has no context \"" + context + "\"");
}

std::string first_defined_context(const std::vector<std::string>& files, const std::vector<std::string>& contexts) {
  std::vector<json> configs;
  for (const auto& file : files) configs.push_back(read_config(file).value_or(json()));
  for (const auto& context : contexts) {
    auto defines = [&](const json& config) { return has_named(config, "contexts", context); };
    if (std::ranges::any_of(configs, defines)) return context;
  }
  return "";
}

Result<void> remove_from_kubeconfig(const std::vector<std::string>& files, const std::string& name,
                                    const std::string& next_context) {
  return change_each_kubeconfig(files, [&](json& config) {
    for (const char* list : kLists) remove_named(config, list, name);
    if (api::member_of(config, "current-context") == name) config["current-context"] = next_context;
  });
}

}  // namespace kubeloop::simulator
