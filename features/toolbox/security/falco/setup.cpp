// Merges Falco's settings, and applies those that choose rules or add to their output.
#include "features/toolbox/security/falco/setup.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::falco {
namespace {

constexpr std::string_view kSimulatedSettings =
    "append_output config_files file_output json_include_output_property json_include_tags_property json_output "
    "priority rule_matching rules rules_file rules_files stdout_output syslog_output time_format_iso_8601 "
    "watch_config_files";
// Settings that would send alerts or bring events are refused. Other settings that are not simulated are ignored.
constexpr std::array<std::string_view, 4> kRefusedSettings = {"program_output.enabled", "http_output.enabled",
                                                              "grpc_output.enabled", "load_plugins"};

Parsed<void> merge_settings(nlohmann::json& settings, const std::vector<RulesFile>& files) {
  for (const auto& [path, text] : files) {
    const auto documents = api::parse_yaml(text, path, api::RepeatedKeys::kUseLast);
    if (!documents) return std::unexpected(documents.error().message());
    for (const auto& document : *documents) {
      if (!document.value.is_object()) return std::unexpected(path + ": the configuration must be a map");
      for (const auto& [key, value] : document.value.items()) {
        nlohmann::json& known = settings[key];
        if (known.is_array() && value.is_array()) {
          known.insert(known.end(), value.begin(), value.end());
        } else {
          known = value;
        }
      }
    }
  }
  return {};
}

// "a.b=VALUE". In "a[].b=VALUE", the brackets add an item to a list.
Parsed<void> apply_option(nlohmann::json& settings, std::string_view option) {
  constexpr std::size_t kMaxKeys = 8;
  const auto keys = split(option.substr(0, option.find('=')), '.');
  if (!option.contains('=') || keys.size() > kMaxKeys) return std::unexpected("-o needs KEY=VALUE");
  nlohmann::json* at = &settings;
  for (const std::string_view key : keys) {
    if (!at->is_object()) *at = nlohmann::json::object();
    at = &(*at)[std::string(key.substr(0, key.find('[')))];
    if (!key.contains('[')) continue;
    if (!key.ends_with("[]")) return std::unexpected("an index in -o is not simulated; KEY[] adds an item");
    if (!at->is_array()) *at = nlohmann::json::array();
    at = &at->emplace_back();
  }
  const std::string_view value = option.substr(option.find('=') + 1);
  *at = api::resolve_plain_scalar(value).value_or(value);
  return {};
}

Parsed<void> read_settings(Shell& shell, const CommandLine& options, Setup& setup, Words& paths) {
  const auto merge = [&](const Words& given, bool may_be_missing) -> Parsed<void> {
    const auto files = read_yaml_files(shell, given, may_be_missing, paths);
    if (!files) return std::unexpected(files.error());
    return merge_settings(setup.configuration, *files);
  };
  if (auto merged = merge({options.value('c', "/etc/falco/falco.yaml")}, false); !merged) return merged;
  if (auto merged = merge(scalars_of(setup.setting("config_files")), true); !merged) return merged;
  for (const auto& option : options.values('o')) {
    if (auto applied = apply_option(setup.configuration, option); !applied) return applied;
  }
  for (const auto key : kRefusedSettings) {
    if (!setup.setting(key).empty() && setup.setting(key) != false)
      return std::unexpected(fmt::format("{} is not simulated; alerts can go to stdout, a file and syslog", key));
  }
  for (const auto& [key, value] : setup.configuration.items()) {
    if (std::ranges::count(split(kSimulatedSettings, ' '), key) == 0)
      setup.messages.push_back(fmt::format("Warning: the setting {} is unknown or not simulated", key));
  }
  return {};
}

// By the setting `rules`, in which later entries win.
void apply_rule_choices(Rule& rule, const Setup& setup, Process& payer) {
  for (const auto& entry : setup.setting("rules")) {
    for (const std::string_view verb : {"disable", "enable"}) {
      const auto& choice = api::member_of(entry, verb);
      if (matches_pattern(api::text_at(choice, "rule"), rule.name, &payer) ||
          std::ranges::count(rule.tags, api::text_at(choice, "tag")) > 0)
        rule.is_enabled = verb == "enable";
    }
  }
}

Parsed<void> append_output(Rule& rule, const Setup& setup, Words added) {
  for (const auto& entry : setup.setting("append_output")) {
    const auto& match = api::member_of(entry, "match");
    const auto fits = [&](const char* key, std::string_view own) {
      return !match.contains(key) || api::text_at(match, key) == own;
    };
    const auto has_tag = [&](const std::string& tag) { return std::ranges::count(rule.tags, tag) > 0; };
    if (!fits("source", "syscall") || !fits("rule", rule.name)) continue;
    if (!std::ranges::all_of(scalars_of(api::member_of(match, "tags")), has_tag)) continue;
    if (entry.contains("extra_fields")) return std::unexpected("extra_fields is not simulated; extra_output is");
    if (entry.contains("extra_output")) added.push_back(api::text_at(entry, "extra_output"));
    if (api::member_of(entry, "suggested_output") == true) added.emplace_back("k");
  }
  const std::string container = "container_id=%container.id container_name=%container.name";
  for (std::string& text : added) {
    if (text == "c" || text == "container") text = container;
    if (text == "k" || text == "kubernetes") text = container + " k8s_pod_name=%k8s.pod.name k8s_ns_name=%k8s.ns.name";
    const auto format = parse_output(text);
    if (!format) return std::unexpected("in the output to append, " + format.error());
    rule.output.parts.push_back({.text = " "});
    rule.output.parts.insert(rule.output.parts.end(), format->parts.begin(), format->parts.end());
  }
  return {};
}

}  // namespace

const nlohmann::json& Setup::setting(std::string_view key) const {
  return api::json_at(configuration, key);
}

Parsed<std::vector<RulesFile>> read_yaml_files(Shell& shell, const Words& given, bool may_be_missing, Words& paths) {
  Words names;
  for (const auto& path : given) {
    paths.push_back(shell.absolute(path));
    if (!shell.has_folder(path) && (shell.find_file(path) || !may_be_missing)) names.push_back(shell.absolute(path));
    for (const auto& name : shell.names_in(path)) {
      if (name.ends_with(".yaml") || name.ends_with(".yml")) names.push_back(absolute_path(paths.back(), name));
    }
  }
  if (names.size() > kMaxNodeConfigFiles)
    return std::unexpected(fmt::format("more than {} files", kMaxNodeConfigFiles));
  std::vector<RulesFile> files;
  for (const auto& path : names) {
    paths.push_back(path);
    auto text = read_node_config(*shell.process().files, path);
    if (!text) return std::unexpected(text.error());
    shell.scan(text->size());
    files.push_back({path, std::move(*text)});
  }
  return files;
}

Parsed<Setup> read_setup(Shell& shell, const CommandLine& options, Words& paths) {
  Setup setup{.configuration = nlohmann::json::object()};
  if (const auto read = read_settings(shell, options, setup, paths); !read) return std::unexpected(read.error());
  const std::string& least = api::text_at(setup.configuration, "priority");
  const auto least_priority = priority_named(least.empty() ? "debug" : least);
  if (!least_priority) return std::unexpected("the setting priority has the unknown value " + least);
  const auto& configured = setup.setting(setup.configuration.contains("rules_file") ? "rules_file" : "rules_files");
  const bool is_given = options.has('r');
  const auto files = read_yaml_files(shell, is_given ? options.values('r') : scalars_of(configured), !is_given, paths);
  if (!files) return std::unexpected(files.error());
  if (files->empty()) return std::unexpected("no rules file is given, by -r or by rules_files in the configuration");
  auto loaded = read_rules(*files);
  if (!loaded) return std::unexpected(loaded.error());
  for (const RulesFile& file : *files) setup.messages.push_back("Loading rules from " + file.path);
  for (const auto& warning : loaded->warnings) setup.messages.push_back("Warning: " + warning);
  for (Rule& rule : loaded->rules) {
    apply_rule_choices(rule, setup, shell.process());
    if (!rule.is_enabled || rule.priority > *least_priority) continue;
    if (const auto added = append_output(rule, setup, options.values('p')); !added)
      return std::unexpected(added.error());
    setup.rules.push_back(std::move(rule));
  }
  return setup;
}

}  // namespace kubeloop::kubelet_sim::falco
