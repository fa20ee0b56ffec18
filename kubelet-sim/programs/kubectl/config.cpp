// kubectl config: shows the merged kubeconfigs, and changes the file that has the entry, or else the first.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

Json whole_config(Invocation& run) {
  return merged_kubeconfig(run.shell, kubeconfig_paths(run.shell, run.flags));
}

// Applies `change` to one file as it is written. Without a `kind`, that is the first.
void change_config(Invocation& run, const std::string& kind, const std::string& name,
                   const std::function<void(Json& config)>& change) {
  const Words paths = kubeconfig_paths(run.shell, run.flags);
  const auto owner = std::ranges::find_if(paths, [&](const auto& path) {
    return !kubeconfig_entry(merged_kubeconfig(run.shell, {path}), kind, name).is_null();
  });
  const std::string path = run.shell.absolute(owner == paths.end() ? paths[0] : *owner);
  const auto documents = read_yaml(run.shell, run.shell.find_file(path) ? read_file(run.shell, path) : "", path);
  Json config = documents.empty() ? merged_kubeconfig(run.shell, {}) : documents[0];
  change(config);
  const auto folder = run.shell.make_folders(absolute_path(path, ".."));
  if (!folder || !run.shell.write_file(path, api::to_yaml(config))) give_up("cannot write " + path);
}

const std::string& only_name(const Words& words) {
  if (words.size() != 1) give_up("exactly one name is required");
  return words[0];
}

// Returns whether it is new. `fields` are flags; the name of each is also that of its field.
bool set_config_entry(Invocation& run, const std::string& kind, const std::string& name, const Words& fields) {
  Json patch = Json::object();
  for (const auto& field : fields) {
    if (!run.flags.has(field)) continue;
    const std::string value = run.flags.value(field);
    if (field == "insecure-skip-tls-verify") {
      patch[field] = run.flags.is_on(field);
    } else if (!field.contains("certificate") && field != "client-key") {
      patch[field] = value;
    } else if (run.flags.is_on("embed-certs")) {
      patch[field + "-data"] = crypto::base64_encode(read_file(run.shell, value));
      patch[field] = nullptr;
    } else {
      patch[field + "-data"] = nullptr;
      patch[field] = run.shell.absolute(value);
    }
  }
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
  if (!is_raw && body.contains("token")) body["token"] = "REDACTED";
}

}  // namespace

void view_config(Invocation& run, const Words& /*words*/) {
  Json config = whole_config(run);
  if (run.flags.is_on("minify"))
    keep_current_entries(config, run.flags.value("context", text_at(config, "current-context")));
  for (const std::string kind : {"cluster", "context", "user"}) {
    for (Json& entry : config[kind + "s"]) show_credentials_as_asked(run, entry[kind]);
  }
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
}

void use_context(Invocation& run, const Words& words) {
  const std::string& name = only_name(words);
  if (kubeconfig_entry(whole_config(run), "context", name).is_null())
    give_up(fmt::format("no context exists with the name: \"{}\"", name));
  change_config(run, "", "", [&](Json& config) { config["current-context"] = name; });
  run.shell.print(fmt::format("Switched to context \"{}\".\n", name));
}

void set_context(Invocation& run, const Words& words) {
  const std::string name =
      run.flags.is_on("current") ? text_at(whole_config(run), "current-context") : only_name(words);
  if (name.empty()) give_up("no current context is set");
  const bool is_new = set_config_entry(run, "context", name, {"cluster", "user", "namespace"});
  run.shell.print(fmt::format("Context \"{}\" {}.\n", name, is_new ? "created" : "modified"));
}

void set_cluster(Invocation& run, const Words& words) {
  set_config_entry(run, "cluster", only_name(words), {"server", "certificate-authority", "insecure-skip-tls-verify"});
  run.shell.print(fmt::format("Cluster \"{}\" set.\n", words[0]));
}

void set_credentials(Invocation& run, const Words& words) {
  set_config_entry(run, "user", only_name(words), {"token", "client-certificate", "client-key"});
  run.shell.print(fmt::format("User \"{}\" set.\n", words[0]));
}

void delete_config_entry(Invocation& run, const Words& words) {
  const std::string kind = run.flags.operands.at(1).substr(std::string_view("delete-").size());
  const std::string& name = only_name(words);
  change_config(run, kind, name, [&](Json& config) {
    if (kubeconfig_entry(config, kind, name).is_null())
      give_up(fmt::format("cannot delete {} {}, not in the kubeconfig", kind, name));
    std::erase_if(config[kind + "s"].get_ref<Json::array_t&>(),
                  [&](const Json& entry) { return text_at(entry, "name") == name; });
  });
  run.shell.print(fmt::format("deleted {} {}\n", kind, name));
}

}  // namespace kubeloop::kubelet_sim::kubectl
