// kubectl config: shows the merged kubeconfigs, and changes the file that has the entry, or else the first.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

Json whole_config(Invocation& run) {
  return merged_kubeconfig(run.shell, kubeconfig_paths(run.shell, run.flags));
}

// As client-go writes it: entries are sorted, and some fields are there even if they are empty.
void normalize_config(Json& config) {
  for (const std::string kind : {"cluster", "context", "user"}) {
    Json& entries = config[kind + "s"];
    if (entries.empty()) {
      entries = nullptr;
      continue;
    }
    std::ranges::stable_sort(entries.get_ref<Json::array_t&>(), {},
                             [](const Json& one) { return text_at(one, "name"); });
    for (Json& entry : entries) {
      Json& body = entry[kind];
      if (body.is_null()) body = Json::object();
      std::erase_if(body.get_ref<Json::object_t&>(),
                    [](const auto& one) { return one.second == "" || one.second == false; });
      if (kind == "cluster") body.emplace("server", "");
      if (kind != "context") continue;
      body.emplace("cluster", "");
      body.emplace("user", "");
    }
  }
  config.emplace("current-context", "");
  if (json_at(config, "preferences").empty()) config.erase("preferences");
}

// The file that has the entry, or else the first.
std::string file_of_config_entry(Invocation& run, const std::string& kind, const std::string& name) {
  const Words paths = kubeconfig_paths(run.shell, run.flags);
  const auto owner = std::ranges::find_if(paths, [&](const auto& path) {
    return !kubeconfig_entry(merged_kubeconfig(run.shell, {path}), kind, name).is_null();
  });
  return run.shell.absolute(owner == paths.end() ? paths[0] : *owner);
}

// Applies `change` to that file as it is written.
void change_config(Invocation& run, const std::string& kind, const std::string& name,
                   const std::function<void(Json& config)>& change) {
  const std::string path = file_of_config_entry(run, kind, name);
  const auto documents = read_yaml(run.shell, run.shell.find_file(path) ? read_file(run.shell, path) : "", path);
  Json config = documents.empty() ? merged_kubeconfig(run.shell, {}) : documents[0];
  change(config);
  normalize_config(config);
  const auto folder = run.shell.make_folders(absolute_path(path, ".."));
  if (!folder || !run.shell.write_file(path, api::to_yaml(config))) give_up("cannot write " + path);
}

const std::string& only_name(const Words& words) {
  if (words.size() != 1) give_up("exactly one name is required");
  return words[0];
}

// Returns whether it is new.
bool patch_config_entry(Invocation& run, const std::string& kind, const std::string& name, const Json& patch) {
  bool is_new = false;
  change_config(run, kind, name, [&](Json& config) {
    is_new = kubeconfig_entry(config, kind, name).is_null();
    if (is_new) config[kind + "s"].push_back({{"name", name}, {kind, Json::object()}});
    for (Json& entry : config[kind + "s"]) {
      if (text_at(entry, "name") == name) entry[kind].merge_patch(patch);
    }
  });
  return is_new;
}

void remove_config_entry(Invocation& run, const std::string& kind, const std::string& name) {
  change_config(run, kind, name, [&](Json& config) {
    std::erase_if(config[kind + "s"].get_ref<Json::array_t&>(),
                  [&](const Json& entry) { return text_at(entry, "name") == name; });
  });
}

// `fields` are flags; the name of each is also that of its field. `file` is the kubeconfig that gets the patch.
Json config_patch_from_flags(Invocation& run, const std::string& file, const Words& fields) {
  Json patch = Json::object();
  for (const auto& field : fields) {
    if (!run.flags.has(field)) continue;
    const std::string value = run.flags.value(field);
    if (field == "insecure-skip-tls-verify") {
      patch[field] = run.flags.is_on(field);
    } else if ((!field.contains("certificate") && field != "client-key") || value.empty()) {
      patch[field] = value;
    } else if (run.flags.is_on("embed-certs")) {
      patch[field + "-data"] = crypto::base64_encode(read_file(run.shell, value));
      patch[field] = nullptr;
    } else {
      const std::string path = run.shell.absolute(value), folder = file.substr(0, file.rfind('/') + 1);
      patch[field + "-data"] = nullptr;
      patch[field] = path.starts_with(folder) ? path.substr(folder.size()) : path;
    }
  }
  return patch;
}

// The credential plugin of a user, changed by the flags --exec-*.
Json credential_plugin_from_flags(const Flags& flags, Json plugin) {
  for (const auto& [flag, field] : {std::pair("exec-command", "command"),
                                    {"exec-api-version", "apiVersion"},
                                    {"exec-interactive-mode", "interactiveMode"}}) {
    if (flags.has(flag)) plugin[field] = flags.value(flag);
  }
  if (flags.has("exec-arg")) plugin["args"] = list_in_flag(flags, "exec-arg");
  for (const auto& pair : flags.all("exec-env")) {
    if (!pair.contains('=')) give_up("kubeloop: --exec-env is simulated only as NAME=VALUE");
    Json variables = Json::array();
    const std::string name = pair.substr(0, pair.find('='));
    for (const Json& one : json_at(plugin, "env")) {
      if (text_at(one, "name") != name) variables.push_back(one);
    }
    variables.push_back({{"name", name}, {"value", pair.substr(name.size() + 1)}});
    plugin["env"] = std::move(variables);
  }
  return plugin;
}

// "contexts.NAME.namespace". A name may have dots. Without a kind, the field is one of the kubeconfig itself.
struct ConfigProperty {
  std::string kind, name, field;
};

ConfigProperty config_property_named(const std::string& text) {
  static const std::map<std::string, std::string_view> kFields = {
      {"cluster",
       "server tls-server-name insecure-skip-tls-verify certificate-authority certificate-authority-data proxy-url"},
      {"context", "cluster user namespace"},
      {"user",
       "client-certificate client-certificate-data client-key client-key-data token tokenFile as username password"}};
  if (text == "current-context") return {"", "", text};
  for (const auto& [kind, fields] : kFields) {
    if (!text.starts_with(kind + "s.")) continue;
    const std::string rest = text.substr(kind.size() + 2);
    const auto dot = rest.rfind('.');
    if (dot == rest.npos || std::ranges::count(split(fields, ' '), rest.substr(dot + 1)) == 0) return {kind, rest, ""};
    return {kind, rest.substr(0, dot), rest.substr(dot + 1)};
  }
  give_up(fmt::format("kubeloop: the property {} is unknown or not simulated; edit the kubeconfig with vi", text));
}

void keep_current_entries(Json& config, const std::string& name) {
  const Json context = kubeconfig_entry(config, "context", name);
  if (context.is_null()) give_up("current-context must exist in order to minify");
  for (const std::string kind : {"cluster", "context", "user"}) {
    const std::string kept = kind == "context" ? name : text_at(context, kind);
    const Json entry{{"name", kept}, {kind, kubeconfig_entry(config, kind, kept)}};
    config[kind + "s"] = Json::array({entry});
  }
  config["current-context"] = name;
}

void show_credentials_as_asked(Invocation& run, Json& body) {
  const bool is_flat = run.flags.is_on("flatten"), is_raw = is_flat || run.flags.is_on("raw");
  for (const std::string field : {"certificate-authority", "client-certificate", "client-key"}) {
    if (is_flat && body.contains(field)) {
      body[field + "-data"] = crypto::base64_encode(read_file(run.shell, text_at(body, field)));
      body.erase(field);
    }
    if (!is_raw && body.contains(field + "-data")) body[field + "-data"] = "DATA+OMITTED";
  }
  for (const char* field : {"token", "password"}) {
    if (!is_raw && body.contains(field)) body[field] = "REDACTED";
  }
}

}  // namespace

void view_config(Invocation& run, const Words& words) {
  if (!words.empty()) give_up("unexpected arguments: " + words[0]);
  Json config = merged_kubeconfig(run.shell, kubeconfig_paths(run.shell, run.flags), !run.flags.is_on("flatten"));
  if (run.flags.is_on("minify"))
    keep_current_entries(config, run.flags.value("context", text_at(config, "current-context")));
  for (const std::string kind : {"cluster", "context", "user"}) {
    for (Json& entry : config[kind + "s"]) show_credentials_as_asked(run, entry[kind]);
  }
  normalize_config(config);
  if (run.flags.has("output")) return run.print_object(std::move(config));
  run.shell.print(api::to_yaml(config));
}

void show_current_context(Invocation& run, const Words& /*words*/) {
  const std::string name = text_at(whole_config(run), "current-context");
  if (name.empty()) give_up("current-context is not set");
  run.shell.print(name + "\n");
}

void list_config_entries(Invocation& run, const Words& words) {
  const std::string plural = run.flags.operands.at(1).substr(std::string_view("get-").size());
  const bool has_only_names = run.flags.value("output") == "name", is_table = plural == "contexts" && !has_only_names;
  const Json config = whole_config(run);
  std::map<std::string, Words> by_name;
  for (const Json& entry : json_at(config, plural)) {
    const std::string name = text_at(entry, "name");
    if (!words.empty() && std::ranges::count(words, name) == 0) continue;
    by_name[name] = !is_table ? Words{name}
                              : Words{name == text_at(config, "current-context") ? "*" : "", name,
                                      text_at(entry, "context.cluster"), text_at(entry, "context.user"),
                                      text_at(entry, "context.namespace")};
  }
  std::vector<Words> rows;
  if (!has_only_names && !run.flags.is_on("no-headers"))
    rows.push_back(is_table ? Words{"CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"} : Words{"NAME"});
  for (const auto& entry : by_name) rows.push_back(entry.second);
  run.print_rows(rows);
  for (const auto& name : words) {
    if (!by_name.contains(name)) give_up(fmt::format("context {} not found", name));
  }
}

void use_context(Invocation& run, const Words& words) {
  const std::string& name = only_name(words);
  if (kubeconfig_entry(whole_config(run), "context", name).is_null())
    give_up(fmt::format("no context exists with the name: \"{}\"", name));
  change_config(run, "", "", [&](Json& config) { config["current-context"] = name; });
  run.shell.print(fmt::format("Switched to context \"{}\".\n", name));
}

void rename_context(Invocation& run, const Words& words) {
  if (words.size() != 2) give_up("the old and the new name of a context are required");
  const Json whole = whole_config(run);
  const std::string file = file_of_config_entry(run, "context", words[0]);
  if (kubeconfig_entry(whole, "context", words[0]).is_null())
    give_up(fmt::format("cannot rename the context \"{}\", it's not in {}", words[0], file));
  if (!kubeconfig_entry(whole, "context", words[1]).is_null()) {
    give_up(fmt::format(R"(cannot rename the context "{}", the context "{}" already exists in {})", words[0], words[1],
                        file));
  }
  change_config(run, "context", words[0], [&](Json& config) {
    for (Json& entry : config["contexts"]) {
      if (text_at(entry, "name") == words[0]) entry["name"] = words[1];
    }
  });
  if (text_at(whole, "current-context") == words[0])
    change_config(run, "", "", [&](Json& config) { config["current-context"] = words[1]; });
  run.shell.print(fmt::format("Context \"{}\" renamed to \"{}\".\n", words[0], words[1]));
}

void set_context(Invocation& run, const Words& words) {
  if (words.empty() != run.flags.is_on("current"))
    give_up(words.empty() ? "you must specify a non-empty context name or --current"
                          : "you cannot specify both a context name and --current");
  const std::string name = words.empty() ? text_at(whole_config(run), "current-context") : only_name(words);
  if (name.empty()) give_up("no current context is set");
  const bool is_new =
      patch_config_entry(run, "context", name, config_patch_from_flags(run, "", {"cluster", "user", "namespace"}));
  run.shell.print(fmt::format("Context \"{}\" {}.\n", name, is_new ? "created" : "modified"));
}

void set_cluster(Invocation& run, const Words& words) {
  const bool has_authority = !run.flags.value("certificate-authority").empty();
  const bool is_insecure = run.flags.is_on("insecure-skip-tls-verify");
  if (has_authority && is_insecure)
    give_up("you cannot specify a certificate authority and insecure mode at the same time");
  if (run.flags.is_on("embed-certs") && !has_authority) give_up("you must specify a --certificate-authority to embed");
  Json patch = config_patch_from_flags(
      run, file_of_config_entry(run, "cluster", only_name(words)),
      {"server", "certificate-authority", "insecure-skip-tls-verify", "proxy-url", "tls-server-name"});
  if (is_insecure) patch["certificate-authority"] = patch["certificate-authority-data"] = nullptr;
  if (has_authority) patch["insecure-skip-tls-verify"] = nullptr;
  patch_config_entry(run, "cluster", words[0], patch);
  run.shell.print(fmt::format("Cluster \"{}\" set.\n", words[0]));
}

void set_credentials(Invocation& run, const Words& words) {
  const bool has_token = run.flags.has("token"), has_password = run.flags.has("username") || run.flags.has("password");
  if (has_token && has_password)
    give_up("you cannot specify more than one authentication method at the same time: --token, --username/--password");
  if (run.flags.is_on("embed-certs") && !run.flags.has("client-certificate") && !run.flags.has("client-key"))
    give_up("you must specify a --client-certificate or --client-key to embed");
  Json patch = config_patch_from_flags(run, file_of_config_entry(run, "user", only_name(words)),
                                       {"token", "client-certificate", "client-key", "username", "password"});
  if (has_token) patch["username"] = patch["password"] = nullptr;
  if (has_password) patch["token"] = nullptr;
  const Json config = whole_config(run);
  const Json& before = json_at(kubeconfig_entry(config, "user", words[0]), "exec");
  if (const Json plugin = credential_plugin_from_flags(run.flags, before); plugin != before) patch["exec"] = plugin;
  patch_config_entry(run, "user", words[0], patch);
  run.shell.print(fmt::format("User \"{}\" set.\n", words[0]));
}

void delete_config_entry(Invocation& run, const Words& words) {
  const std::string kind = run.flags.operands.at(1).substr(std::string_view("delete-").size());
  const std::string& name = only_name(words);
  const std::string file = file_of_config_entry(run, kind, name);
  const Json config = whole_config(run);
  if (kubeconfig_entry(config, kind, name).is_null())
    give_up(fmt::format("cannot delete {} {}, not in {}", kind, name, file));
  if (kind == "context" && text_at(config, "current-context") == name)
    run.shell.fail(
        R"(warning: this removed your active context, use "kubectl config use-context" to select a different one)");
  remove_config_entry(run, kind, name);
  run.shell.print(fmt::format("deleted {} {} from {}\n", kind, name, run.flags.value("kubeconfig", file)));
}

void set_config_property(Invocation& run, const Words& words) {
  if (words.size() != 2) give_up("a property and its value are required");
  const auto property = config_property_named(words[0]);
  if (property.field.empty()) give_up("can't set a map to a value: " + words[0]);
  Json value = words[1];
  if (property.field == "insecure-skip-tls-verify") value = words[1] == "true";
  if (property.field.ends_with("-data")) {
    if (run.flags.is_on("set-raw-bytes")) value = crypto::base64_encode(words[1]);
    if (!crypto::base64_decode(value.get<std::string>())) give_up("error decoding input value: illegal base64 data");
  }
  if (property.kind.empty()) {
    change_config(run, "", "", [&](Json& config) { config[property.field] = value; });
  } else {
    patch_config_entry(run, property.kind, property.name, {{property.field, value}});
  }
  run.shell.print(fmt::format("Property \"{}\" set.\n", words[0]));
}

void unset_config_property(Invocation& run, const Words& words) {
  const std::string& name = only_name(words);
  if (name == "clusters" || name == "contexts" || name == "users") {
    const std::string kind = name.substr(0, name.size() - 1);
    const Json config = whole_config(run);
    for (const Json& entry : json_at(config, name)) remove_config_entry(run, kind, text_at(entry, "name"));
    return run.shell.print(fmt::format("Property \"{}\" unset.\n", name));
  }
  const auto property = config_property_named(name);
  if (property.kind.empty()) {
    change_config(run, "", "", [&](Json& config) { config.erase(property.field); });
  } else if (kubeconfig_entry(whole_config(run), property.kind, property.name).is_null()) {
    if (!property.field.empty()) give_up(fmt::format("current map key `{}` is invalid", property.name));
  } else if (property.field.empty()) {
    remove_config_entry(run, property.kind, property.name);
  } else {
    patch_config_entry(run, property.kind, property.name, {{property.field, nullptr}});
  }
  run.shell.print(fmt::format("Property \"{}\" unset.\n", words[0]));
}

}  // namespace kubeloop::kubelet_sim::kubectl
