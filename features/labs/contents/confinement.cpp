// Lists the flags that a lab may give the API server, and looks for paths and addresses in its scenarios.
#include "features/labs/contents/confinement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>

#include "clusters/spec/cluster_view.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/matrix.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using simulator::Source;

// A flag that is in neither list is refused, so a new flag of the API server opens no hole.
bool is_work_file_flag(const std::string& name) {
  static const std::set<std::string> kNames = {"admission-control-config-file",
                                               "audit-log-path",
                                               "audit-policy-file",
                                               "authentication-config",
                                               "client-ca-file",
                                               "encryption-provider-config",
                                               "log-file",
                                               "requestheader-client-ca-file",
                                               "service-account-key-file",
                                               "service-account-signing-key-file",
                                               "tls-cert-file",
                                               "tls-private-key-file",
                                               "token-auth-file"};
  return kNames.contains(name);
}

bool is_inward_flag(const std::string& name) {
  static const std::set<std::string> kNames = {"advertise-address",
                                               "allow-privileged",
                                               "anonymous-auth",
                                               "api-audiences",
                                               "audit-log-format",
                                               "audit-log-maxage",
                                               "audit-log-maxbackup",
                                               "audit-log-maxsize",
                                               "audit-log-mode",
                                               "audit-log-version",
                                               "authorization-mode",
                                               "default-not-ready-toleration-seconds",
                                               "default-unreachable-toleration-seconds",
                                               "disable-admission-plugins",
                                               "enable-admission-plugins",
                                               "enable-bootstrap-token-auth",
                                               "enable-priority-and-fairness",
                                               "etcd-compaction-interval",
                                               "event-ttl",
                                               "feature-gates",
                                               "longest-turn",
                                               "max-mutating-requests-inflight",
                                               "max-requests-inflight",
                                               "request-timeout",
                                               "requestheader-allowed-names",
                                               "requestheader-extra-headers-prefix",
                                               "requestheader-group-headers",
                                               "requestheader-uid-headers",
                                               "requestheader-username-headers",
                                               "runtime-config",
                                               "seed",
                                               "service-account-extend-token-expiration",
                                               "service-account-issuer",
                                               "service-account-jwks-uri",
                                               "service-account-max-token-expiration",
                                               "service-cluster-ip-range",
                                               "service-node-port-range",
                                               "tls-cipher-suites",
                                               "tls-min-version",
                                               "v",
                                               "without-metrics-api"};
  return kNames.contains(name);
}

// Whether a document of the YAML text has entries in the list `key`.
bool has_entries(const std::string& text, const char* key) {
  const auto documents = api::parse_yaml(text, "");
  return documents && std::ranges::any_of(*documents, [key](const api::YamlDocument& document) {
           return document.value.contains(key) && !document.value[key].empty();
         });
}

// Whether an AdmissionConfiguration names another file, or a server.
bool leads_elsewhere(const std::string& text) {
  auto leads = [](const json& entry) {
    return entry.contains("path") || simulator::at(entry, {"configuration", "imagePolicy"}) != nullptr;
  };
  const auto documents = api::parse_yaml(text, "");
  return documents && std::ranges::any_of(*documents, [&leads](const api::YamlDocument& document) {
           const json* plugins = simulator::at(document.value, {"plugins"});
           return document.value.contains("imagePolicy") || (plugins && std::ranges::any_of(*plugins, leads));
         });
}

// "" when the flag is allowed.
std::string flag_breach(const Lab& lab, std::string flag) {
  flag.erase(0, flag.find_first_not_of('-'));
  const std::size_t equals = std::min(flag.find('='), flag.size());
  const std::string name = flag.substr(0, equals);
  const std::string value = flag.substr(std::min(equals + 1, flag.size()));
  if (name == "bind-address") return value == "127.0.0.1" ? "" : "a lab listens only on 127.0.0.1";
  if (name.contains("webhook") || name.starts_with("oidc-")) return "a lab calls no server";
  if (!is_work_file_flag(name)) return is_inward_flag(name) ? "" : "a lab cannot set this flag";
  if (flag.ends_with('=') && value.empty()) return "";  // removes the flag
  if (value == "-" && name == "audit-log-path") return "";
  if (value == "-" || !std::ranges::all_of(split(value, ','), stays_in_folder)) {
    return "the file must be in the working directory";
  }
  const auto file = lab.files.find(fs::path(value).lexically_normal().string());
  if (file == lab.files.end()) return "";
  const std::string text = decode_user_text(file->second.bytes, "").value_or("");
  if (name == "admission-control-config-file" && leads_elsewhere(text)) {
    return "the file has a `path` or an `imagePolicy`; a lab configures plugins in place, and calls no server";
  }
  if (name != "authentication-config") return "";
  return has_entries(text, "jwt") ? "the file names an OpenID provider, and a lab calls no server" : "";
}

std::string breach_text(const simulator::HostAccess& access) {
  using enum simulator::HostAccess::Kind;
  if (access.kind == kServer) return "the scheduler has extenders, and a lab calls no server";
  if (access.kind == kOutsidePath) return "the file " + json(access.path).dump() + " must be in the lab's directory";
  const std::string text = "a lab runs no program on the learner's machine";
  const bool is_step = access.pointer.starts_with("/spec/steps/") || access.pointer.starts_with("/spec/setup/");
  return is_step ? text + "; use exec-in" : text;
}

void check_scenario_document(Source& source) {
  // Workloads name files in other ways.
  if (source.document.value.is_array()) return source.fail("", "this must be a Scenario");
  for (const auto& access : simulator::host_access_of_scenario(source, stays_in_folder))
    source.fail(access.pointer, breach_text(access));
}

void add_scenario_breaches(const std::string& path, const std::string& text, std::vector<std::string>& breaches) {
  const auto document = simulator::read_scenario_document(path, text);
  if (!document) return;
  Source as_written(path, *document);
  for (const auto& combination : simulator::expand_matrix(as_written, {})) {
    Source source(path, combination.document);
    check_scenario_document(source);
    for (const auto& finding : source.findings()) {
      std::string line = fmt::format("{}:{}: {}", path, finding.line, finding.message);
      if (std::ranges::count(breaches, line) == 0) breaches.push_back(std::move(line));
    }
  }
}

// Kustomize downloads what a file names by an address. Escapes and tags of YAML could hide one.
bool may_lead_kustomize_outside(const std::string& path, const std::string& bytes) {
  const std::string text = to_lower(bytes);
  const auto is_in_text = [&text](std::string_view part) { return text.contains(part); };
  const std::array<std::string_view, 5> marks{":/", "@", "github.com", "\\", "!"};
  if (text.contains('\0') || std::ranges::any_of(marks, is_in_text)) return true;
  return std::ranges::any_of(split(text, '\n'), [&path](std::string_view line) {
    std::ptrdiff_t steps_up = 0;
    for (const auto part : split(line, '/')) steps_up += part.contains("..") ? 1 : 0;
    return steps_up > std::ranges::count(path, '/');
  });
}

// Of a path that a check reads, or builds with Kustomize; "" if it is allowed.
std::string path_breach(const Lab& lab, const std::string& path, bool is_built) {
  if (!stays_in_folder(path)) return "the file must be in the working directory";
  if (!is_built) return "";
  if (path.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-/") != std::string::npos)
    return "the directory for Kustomize may have only lower-case letters, digits and ._-/";
  for (const auto& [name, file] : lab.files) {
    if (may_lead_kustomize_outside(name, file.bytes))
      return fmt::format("files/{} could lead Kustomize to a server, or out of the working directory", name);
  }
  return "";
}

void add_check_breaches(const Lab& lab, const std::string& text, std::vector<std::string>& breaches) {
  const std::string path = lab.folder + "/checks.yaml";
  const auto document = simulator::read_scenario_document(path, text);
  if (!document) return;
  const Source source(path, *document);
  const auto check_path = [&](const std::string& pointer, const json& value, bool is_built) {
    const std::string breach = value.is_string() ? path_breach(lab, value.get<std::string>(), is_built) : "";
    if (!breach.empty()) breaches.push_back(fmt::format("{}:{}: {}", path, source.line(pointer), breach));
  };
  simulator::visit(document->value, "", [&](const std::string& pointer, const json& value) {
    const bool is_path = pointer.ends_with("/answer/file") || pointer.ends_with("/signsIn/kubeconfig");
    if (is_path) check_path(pointer, value, false);
    if (!pointer.ends_with("/compare")) return true;
    for (const json& variable : api::member_of(value, "with")) {
      for (const char* key : {"file", "dockerfile"}) check_path(pointer, api::member_of(variable, key), false);
      check_path(pointer, api::member_of(variable, "kustomize"), true);
    }
    return false;
  });
}

}  // namespace

bool stays_in_folder(std::string_view path) {
  const auto parts = split(path, '/');
  const bool is_folder_itself = fs::path(path).lexically_normal() == ".";
  return !path.empty() && !path.starts_with('/') && !path.contains('\0') && !is_folder_itself &&
         std::ranges::count(parts, "..") == 0;
}

std::vector<std::string> find_outward_links(const std::string& folder) {
  std::vector<std::string> breaches;
  std::error_code error, ignored;
  const fs::path root = fs::canonical(folder, ignored);
  for (fs::recursive_directory_iterator entry(folder, error); !error && entry != fs::recursive_directory_iterator();
       entry.increment(error)) {
    if (!entry->is_symlink(ignored)) continue;
    const fs::path target = fs::canonical(entry->path(), ignored);
    if (target.empty() && is_folder_clutter(entry->path().filename().string())) continue;  // the lock of an editor
    if (target.empty() || !stays_in_folder(target.lexically_relative(root).string())) {
      breaches.push_back(entry->path().string() + ":1: a link must lead to a file in the lab's directory");
    }
  }
  if (error && !root.empty()) breaches.push_back(folder + ": a subdirectory cannot be read: " + error.message());
  std::ranges::sort(breaches);
  return breaches;
}

std::vector<std::string> find_breaches(const Lab& lab, const std::string& checks) {
  std::vector<std::string> breaches;
  for (const auto& [flag, line] : lab.apiserver_flags) {
    const std::string breach = flag_breach(lab, flag);
    if (!breach.empty())
      breaches.push_back(fmt::format("{}/lab.yaml:{}: {}: {}", lab.folder, line, json(flag).dump(), breach));
  }
  add_scenario_breaches(lab.folder + "/setup.yaml", lab.setup, breaches);
  add_scenario_breaches(lab.folder + "/play.yaml", lab.play, breaches);
  add_check_breaches(lab, checks, breaches);
  return breaches;
}

}  // namespace kubeloop::lab
