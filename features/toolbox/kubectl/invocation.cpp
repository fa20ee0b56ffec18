// Finds the objects that a command line names, by words or in files, and fetches them.
#include "features/toolbox/kubectl/invocation.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/kustomize/kustomize.hpp"
#include "features/toolbox/kubectl/record_sizes.hpp"
#include "features/toolbox/stand_in_downloads.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/alternatives.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

void check_manifest_head(const Json& manifest, const std::string& file) {
  for (const char* field : {"apiVersion", "kind"}) {
    if (!text_at(manifest, field).empty()) continue;
    give_up(
        fmt::format("error validating \"{}\": error validating data: {} not set; if you choose to ignore these "
                    "errors, turn validation off with --validate=false",
                    file, field));
  }
}

// For --local, which asks no server.
Target local_target(Json manifest, const std::string& file) {
  const std::string version = text_at(manifest, "apiVersion"), name = text_at(manifest, "kind");
  const auto slash = version.find('/');
  Kind kind{slash == version.npos ? "" : version.substr(0, slash), version.substr(slash + 1), "", to_lower(name), name};
  Target target{std::move(kind), text_at(manifest, "metadata.namespace"), text_at(manifest, "metadata.name")};
  target.manifest = std::move(manifest);
  target.file = file;
  return target;
}

void check_choice_of_objects(const Flags& flags) {
  for (const char* flag : {"selector", "field-selector"}) {
    if (flags.is_on("all") && flags.has(flag)) give_up(fmt::format("cannot set --all and --{} at the same time", flag));
  }
}

}  // namespace

std::string Target::collection_path() const {
  return fmt::format("/{}/{}/{}{}", kind.group.empty() ? "api" : "apis", kind.api_version(),
                     namespace_.empty() ? "" : "namespaces/" + http::url_encode(namespace_) + "/", kind.plural);
}

std::string Target::path() const {
  if (name.empty()) give_up("resource name may not be empty");
  return collection_path() + "/" + http::url_encode(name);
}

std::string Target::label() const {
  return kind.with_group(to_lower(kind.name)) + "/" + name;
}

std::string Invocation::namespace_() const {
  if (flags.is_on("all-namespaces")) return "";
  return flags.value("namespace").empty() ? api.own_namespace : flags.value("namespace");
}

Target Invocation::target_in_namespace(Kind kind, std::string name) const {
  shell.use_memory(kBytesOfTarget);
  std::string where = kind.is_namespaced ? namespace_() : "";
  return {std::move(kind), std::move(where), std::move(name)};
}

void Invocation::add_manifests(const std::string& path, int depth, std::vector<Target>& found) {
  constexpr int kMaxDepth = 20;
  if (const auto* entry = stand_ins::find_address(&stand_ins::Entry::urls, path))
    return add_manifest_text(stand_ins::manifest_of(shell, *entry, path), path, found);
  if (path.contains("://"))
    give_up(fmt::format("kubeloop: manifests from this URL are not simulated\n{}\n{}", advice_to_paste(path),
                        stand_ins::list_of_manifests()));
  if (path != "-" && !shell.has_file(path)) give_up(fmt::format("the path \"{}\" does not exist", path));
  if (const auto folder = shell.find_file(path); path != "-" && folder && folder->is_folder()) {
    for (const auto& name : shell.names_in(path)) {
      shell.take_step();
      const auto below = path_below(path, name);
      const auto entry = shell.find_file(below, false);
      const bool is_wanted = entry && entry->is_folder()
                                 ? flags.is_on("recursive") && depth < kMaxDepth
                                 : name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json");
      if (is_wanted) add_manifests(below, depth + 1, found);
    }
    return;
  }
  add_manifest_text(read_file(shell, path), path == "-" ? "STDIN" : path, found);
}

void Invocation::add_manifest_text(const std::string& text, const std::string& file, std::vector<Target>& found) {
  for (Json& manifest : read_manifests(shell, text, file)) {
    check_manifest_head(manifest, file);
    if (flags.is_on("local")) {
      found.push_back(local_target(std::move(manifest), file));
      continue;
    }
    const std::string name = text_at(manifest, "metadata.name"), own = text_at(manifest, "metadata.namespace");
    Kind kind;
    all_kinds();
    if (const auto unknown = refusal_of([&] { kind = kind_of(manifest); })) {
      exit_code =
          shell.fail(fmt::format(R"(error: resource mapping not found for name: "{}" namespace: "{}" from "{}": {})",
                                 name, own, file, unknown->message));
      continue;
    }
    Target target = target_in_namespace(std::move(kind), name);
    if (target.kind.is_namespaced && !own.empty()) {
      if (!flags.value("namespace").empty() && own != namespace_()) {
        give_up(
            fmt::format("the namespace from the provided object \"{0}\" does not match the namespace \"{1}\". You "
                        "must pass '--namespace={0}' to perform this operation.",
                        own, namespace_()));
      }
      target.namespace_ = own;
    }
    if (!target.namespace_.empty()) manifest["metadata"]["namespace"] = target.namespace_;
    target.manifest = std::move(manifest);
    target.file = file;
    found.push_back(std::move(target));
  }
}

std::vector<Target> Invocation::manifests() {
  std::vector<Target> found;
  if (flags.has("kustomize")) {
    if (flags.has("filename")) give_up("only one of -f or -k can be specified");
    if (flags.is_on("recursive")) give_up("the -k flag can't be used with -f or -R");
    add_manifest_text(kustomize::build_directory(shell, flags.value("kustomize")), flags.value("kustomize"), found);
  }
  for (const auto& list : flags.all("filename")) {
    for (auto path : split(list, ',')) add_manifests(std::string(path), 0, found);
  }
  check_choice_of_objects(flags);
  const auto selector = api::parse_label_selector(flags.value("selector"));
  if (!selector) give_up(selector.error().message());
  if (selector->is_everything()) return found;
  std::erase_if(found, [&](const Target& one) {
    const Json& labels = json_at(one.manifest, "metadata.labels");
    using Labels = std::map<std::string, std::string>;
    return !selector->matches(labels.is_null() ? Labels() : labels.get<Labels>());
  });
  return found;
}

std::vector<Target> Invocation::targets(const Words& words, bool may_list) {
  const bool has_selector = flags.has("selector") || flags.has("field-selector");
  check_choice_of_objects(flags);
  if (flags.is_on("local") && is_dry_run("server"))
    give_up("cannot specify --local and --dry-run=server - did you mean --dry-run=client?");
  if (flags.is_on("local") && (!words.empty() || !flags.names_manifests()))
    give_up("you must specify resources by --filename when --local is set.");
  if (flags.names_manifests() && !words.empty())
    give_up("when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well");
  if (flags.names_manifests() && flags.has("field-selector"))
    give_up("kubeloop: -f together with --field-selector is not simulated; name the type instead of -f");
  if (flags.names_manifests()) return manifests();
  if (words.empty()) give_up("You must provide one or more resources by argument or filename.");
  std::vector<Target> found;
  const auto add = [&](const std::string& type, const std::string& name) {
    if (name.empty()) give_up("resource name may not be empty");
    if (has_selector) give_up("name cannot be provided when a selector is specified");
    for (auto& kind : kinds_named(type)) {
      if (kind.is_namespaced && namespace_().empty())
        give_up("a resource cannot be retrieved by name across all namespaces");
      found.push_back(target_in_namespace(std::move(kind), name));
    }
  };
  if (words[0].contains('/')) {
    for (const auto& word : words) {
      const auto slash = word.find('/');
      if (slash == word.npos) give_up("arguments in resource/name form must have a single resource and name");
      add(word.substr(0, slash), word.substr(slash + 1));
    }
    return found;
  }
  for (auto type : split(words[0], ',')) {
    for (std::size_t i = 1; i < words.size(); ++i) add(std::string(type), words[i]);
    if (words.size() > 1) continue;
    for (auto& kind : kinds_named(std::string(type))) found.push_back(target_in_namespace(std::move(kind), ""));
    if (!may_list && !has_selector && !flags.is_on("all"))
      give_up("resource(s) were provided, but no name was specified");
  }
  return found;
}

std::string Invocation::list_query(const std::string& more) const {
  std::string query = more;
  if (flags.has("selector")) query += "&labelSelector=" + http::url_encode(flags.value("selector"));
  if (flags.has("field-selector")) query += "&fieldSelector=" + http::url_encode(flags.value("field-selector"));
  return query.empty() ? "" : "?" + query.substr(query[0] == '&' ? 1 : 0);
}

std::vector<Target> Invocation::fetch(const Target& target) {
  if (flags.is_on("local")) return {target};
  if (!target.name.empty() || !target.file.empty()) {
    Json object = flags.is_on("ignore-not-found") ? api.find(target.path()) : api.get(target.path());
    if (object.is_null()) return {};
    return {Target{target.kind, target.namespace_, target.name, std::move(object)}};
  }
  std::vector<Target> found;
  Json list = api.get(target.collection_path() + list_query());
  for (Json& item : list["items"]) {
    shell.use_memory(kBytesOfTarget);
    item["apiVersion"] = target.kind.api_version();
    item["kind"] = target.kind.name;
    found.push_back(
        {target.kind, text_at(item, "metadata.namespace"), text_at(item, "metadata.name"), std::move(item)});
  }
  return found;
}

std::size_t Invocation::for_each_object(const Words& words, const std::function<void(const Target&)>& use) {
  std::size_t count = 0;
  for (const auto& target : targets(words)) {
    attempt([&] {
      for (const auto& one : fetch(target)) {
        ++count;
        attempt([&] { use(one); });
      }
    });
  }
  return count;
}

void Invocation::attempt(const std::function<void()>& work) {
  shell.take_step();
  if (const auto refusal = refusal_of(work)) exit_code = shell.fail(refusal->text);
}

bool Invocation::is_dry_run(const std::string& where) const {
  const std::string value = flags.value("dry-run", "none");
  if (value != "none" && value != "client" && value != "server" && value != "true" && value != "false")
    give_up(fmt::format(R"(Invalid dry-run value ({}). Must be "none", "server", or "client".)", value));
  return (value == "true" ? "client" : value) == where;
}

std::string Invocation::write_query(const std::string& manager) const {
  if (is_dry_run("client"))
    give_up("kubeloop: --dry-run=client is not simulated for this command; use --dry-run=server");
  std::string query = "?fieldManager=" + http::url_encode(flags.value("field-manager", manager));
  return is_dry_run("server") ? query + "&dryRun=All" : query;
}

}  // namespace kubeloop::kubelet_sim::kubectl
