// Builds the paths of the OpenAPI documents, with the operations, parameters and responses of each kind.
#include <algorithm>

#include "libs/api/openapi/openapi_parts.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

struct Parameter {
  const char* name;
  const char* type;
  const char* description;
};

constexpr Parameter kListParameters[] = {
    {"allowWatchBookmarks", "boolean", "Whether a watch may send bookmarks: events with only a revision."},
    {"continue", "string", "The value of metadata.continue in the previous page of this list."},
    {"fieldSelector", "string", "Only objects whose fields match: path=value or path!=value, joined by commas."},
    {"labelSelector", "string", "Only objects whose labels match this selector."},
    {"limit", "integer", "The largest number of objects in one response."},
    {"resourceVersion", "string", "The revision to read at or to watch from."},
    {"resourceVersionMatch", "string", "How resourceVersion is interpreted: Exact or NotOlderThan."},
    {"sendInitialEvents", "boolean", "Whether a watch begins with the existing objects, followed by a bookmark."},
    {"timeoutSeconds", "integer", "After how many seconds the server ends a watch."},
    {"watch", "boolean", "Whether to return a stream of changes instead of a list."},
};

constexpr Parameter kWriteParameters[] = {
    {"dryRun", "string", "All: process the request completely, but do not store the result."},
    {"fieldManager", "string", "The name under which the changed fields are recorded."},
    {"fieldValidation", "string", "What happens with unknown or duplicate fields: Ignore, Warn (default) or Strict."},
};

constexpr Parameter kGetParameters[] = {
    {"resourceVersion", "string", "The object must be at least as new as this revision."},
};

constexpr Parameter kForce[] = {
    {"force", "boolean", "Whether an apply takes over fields that other managers have set. Only for apply patches."},
};

constexpr Parameter kDeleteParameters[] = {
    {"dryRun", "string", "All: process the request completely, but do not store the result."},
    {"gracePeriodSeconds", "integer", "How long the object may take to shut down; 0 removes it immediately."},
    {"orphanDependents", "boolean", "Deprecated: true means the same as the propagationPolicy Orphan."},
    {"propagationPolicy", "string", "What happens to dependents: Orphan, Background or Foreground."},
};

constexpr Parameter kPretty[] = {
    {"pretty", "string", "true: the JSON of the response is indented."},
};

constexpr Parameter kLogParameters[] = {
    {"container", "string", "Whose log it is; needed if the pod has several."},
    {"follow", "boolean", "Whether the response goes on until the container ends."},
    {"limitBytes", "integer", "After how many bytes the response ends."},
    {"previous", "boolean", "Whether to read the log from before the container's last restart."},
    {"sinceSeconds", "integer", "Only lines that are at most this old."},
    {"tailLines", "integer", "Only this many lines from the end."},
    {"timestamps", "boolean", "Whether each line begins with its time."},
};

constexpr Parameter kStreamParameters[] = {
    {"container", "string", "In which container; needed if the pod has several."},
    {"stderr", "boolean", "Whether the client gets the standard error."},
    {"stdin", "boolean", "Whether the client sends the standard input."},
    {"stdout", "boolean", "Whether the client gets the standard output."},
    {"tty", "boolean", "Whether the process has a terminal."},
};

constexpr Parameter kCommand[] = {
    {"command", "string", "The program; given again, each of its arguments. No shell is involved."},
};

constexpr Parameter kPorts[] = {
    {"ports", "integer", "The ports to forward; needed for a WebSocket with channels."},
};

template <std::size_t N>
void add_parameters(json& operation, const Parameter (&parameters)[N]) {
  for (const Parameter& parameter : parameters) {
    json entry;
    entry["name"] = parameter.name;
    entry["in"] = "query";
    entry["description"] = parameter.description;
    entry["schema"]["type"] = parameter.type;
    entry["schema"]["uniqueItems"] = true;
    operation["parameters"].push_back(std::move(entry));
  }
}

json path_parameter(const char* name, const char* description) {
  json entry;
  entry["name"] = name;
  entry["in"] = "path";
  entry["required"] = true;
  entry["description"] = description;
  entry["schema"]["type"] = "string";
  entry["schema"]["uniqueItems"] = true;
  return entry;
}

json content(const char* media_type, json reference) {
  json entry;
  entry[media_type]["schema"] = std::move(reference);
  return entry;
}

bool has_verb(const std::vector<std::string>& verbs, std::string_view verb) {
  return std::ranges::find(verbs, verb) != verbs.end();
}

// Writes the operations of one path.
class PathWriter {
 public:
  PathWriter(const KindInfo& kind, OpenApiComponents& components, json& paths)
      : kind_(kind), components_(components), paths_(paths) {
    root_ = (kind.group.empty() ? "/api/" : "/apis/") + kind.api_version() + "/";
    collection_ = root_ + (kind.is_namespaced ? "namespaces/{namespace}/" : "") + kind.plural;
  }

  void write() {
    // The list across all namespaces.
    if (kind_.is_namespaced && has_verb(kind_.verbs, "list")) {
      add_list(paths_[root_ + kind_.plural], "ForAllNamespaces");
      add_parameters(paths_[root_ + kind_.plural], kPretty);
    }
    write_collection(paths_[collection_]);
    write_item(collection_ + "/{name}", "", kind_.verbs, components_.refer(kind_), own_kind());
    for (const SubresourceInfo& subresource : kind_.subresources) write_subresource(subresource);
  }

 private:
  json own_kind() const { return openapi_kind(kind_.group, kind_.version, kind_.kind); }

  json body_content(const json& reference) const {
    if (kind_.custom == nullptr) return content("*/*", reference);
    json both = content("application/json", reference);
    both.update(content("application/yaml", reference));
    return both;
  }

  // readCoreV1NamespacedPodStatus: verb, group-version, scope and kind, part. The ids deleteCoreV1CollectionNode and
  // connectCoreV1GetNodeProxy have a further word, the `manner`.
  std::string operation_id(std::string_view verb, std::string_view manner, std::string_view part) const {
    const bool is_scoped = kind_.is_namespaced && part != "ForAllNamespaces";
    return concatenated({verb, capitalized(openapi_group_name(kind_.group)), capitalized(kind_.version), manner,
                         is_scoped ? "Namespaced" : "", kind_.kind, part});
  }

  json operation(std::string_view verb, std::string_view action, std::string_view part, json answer, const json& kind) {
    const char* manner = action == "deletecollection" ? "Collection" : "";
    json entry = openapi_operation(operation_id(verb, manner, part), openapi_tag(kind_), std::move(answer));
    entry["x-kubernetes-action"] = action;
    entry["x-kubernetes-group-version-kind"] = kind;
    if (kind_.custom != nullptr) describe_custom(entry, verb, action, part);
    const auto add_response = [&entry](const char* code, const char* description) {
      entry["responses"][code] = entry["responses"]["200"];
      entry["responses"][code]["description"] = description;
    };
    if (action == "post" || action == "put" || (action == "patch" && kind_.custom == nullptr))
      add_response("201", "Created");
    if (action == "post" || action == "delete") add_response("202", "Accepted");
    return entry;
  }

  // The operations of a custom kind name that kind, also those of `scale`.
  void describe_custom(json& entry, std::string_view verb, std::string_view action, std::string_view part) const {
    json& answer = entry["responses"]["200"]["content"];
    answer["application/yaml"] = answer["application/json"];
    entry["x-kubernetes-group-version-kind"] = own_kind();
    if (action == "get") add_parameters(entry, kGetParameters);
    std::string object = part.empty() ? "the specified" : to_lower(part) + " of the specified";
    if (action == "list") object = "objects of kind";
    if (action == "deletecollection") object = "collection of";
    if (action == "post" || action == "delete") object = kind_.kind.find_first_of("AEIOUaeiou") == 0 ? "an" : "a";
    entry["description"] = concatenated({verb == "patch" ? "partially update" : verb, " ", object, " ", kind_.kind});
  }

  void add_list(json& path, std::string_view part) {
    json list = operation("list", "list", part, components_.refer_list(kind_), own_kind());
    add_parameters(list, kListParameters);
    path["get"] = std::move(list);
  }

  void add_path_parameters(json& path, bool with_name) {
    json parameters = json::array();
    if (with_name) parameters.push_back(path_parameter("name", "The object's name."));
    if (kind_.is_namespaced) parameters.push_back(path_parameter("namespace", "The object's namespace."));
    path["parameters"] = std::move(parameters);
  }

  void write_collection(json& path) {
    if (has_verb(kind_.verbs, "list")) add_list(path, "");
    if (has_verb(kind_.verbs, "create")) {
      json create = operation("create", "post", "", components_.refer(kind_), own_kind());
      create["requestBody"]["content"] = body_content(components_.refer(kind_));
      create["requestBody"]["required"] = true;
      add_parameters(create, kWriteParameters);
      path["post"] = std::move(create);
    }
    if (has_verb(kind_.verbs, "deletecollection")) {
      json remove = operation("delete", "deletecollection", "", components_.refer_named("meta/v1.Status"), own_kind());
      remove["requestBody"]["content"] = body_content(components_.refer_named("meta/v1.DeleteOptions"));
      add_parameters(remove, kListParameters);
      add_parameters(remove, kDeleteParameters);
      path["delete"] = std::move(remove);
    }
    add_path_parameters(path, /*with_name=*/false);
    add_parameters(path, kPretty);
  }

  void write_item(const std::string& url, std::string_view part, const std::vector<std::string>& verbs, json reference,
                  const json& kind) {
    json path = json::object();
    if (has_verb(verbs, "get")) path["get"] = operation("read", "get", part, reference, kind);
    if (has_verb(verbs, "update")) {
      json update = operation("replace", "put", part, reference, kind);
      update["requestBody"]["content"] = body_content(reference);
      update["requestBody"]["required"] = true;
      add_parameters(update, kWriteParameters);
      path["put"] = std::move(update);
    }
    if (has_verb(verbs, "create") && !part.empty()) {
      json create = operation("create", "post", part, reference, kind);
      create["requestBody"]["content"] = body_content(reference);
      create["requestBody"]["required"] = true;
      add_parameters(create, kWriteParameters);
      path["post"] = std::move(create);
    }
    if (has_verb(verbs, "patch")) path["patch"] = patch_operation(part, reference, kind);
    if (has_verb(verbs, "delete")) {
      json remove = operation("delete", "delete", part, components_.refer_named("meta/v1.Status"), kind);
      remove["requestBody"]["content"] = body_content(components_.refer_named("meta/v1.DeleteOptions"));
      add_parameters(remove, kDeleteParameters);
      path["delete"] = std::move(remove);
    }
    if (path.empty()) return;
    add_path_parameters(path, /*with_name=*/true);
    add_parameters(path, kPretty);
    paths_[url] = std::move(path);
  }

  json patch_operation(std::string_view part, const json& reference, const json& kind) {
    json patch = operation("patch", "patch", part, reference, kind);
    json& body = patch["requestBody"];
    body["required"] = true;
    for (const char* format : {"application/apply-patch+yaml", "application/json-patch+json",
                               "application/merge-patch+json", "application/strategic-merge-patch+json"}) {
      body["content"].update(content(format, components_.refer_patch()));
    }
    // From this, kubectl learns that it must send a merge patch.
    if (kind_.custom != nullptr) body["content"].erase("application/strategic-merge-patch+json");
    add_parameters(patch, kWriteParameters);
    add_parameters(patch, kForce);
    return patch;
  }

  // exec, attach, portforward and proxy: their options are in the query, and their answer is no object.
  void write_connection(json& path, const SubresourceInfo& subresource, const json& kind) {
    constexpr std::pair<const char*, const char*> kMethods[] = {
        {"get", "get"}, {"create", "post"}, {"update", "put"}, {"patch", "patch"}, {"delete", "delete"}};
    const auto& name = subresource.name;
    for (const auto& [verb, method] : kMethods) {
      if (!has_verb(subresource.verbs, verb)) continue;
      path[method] = operation("connect", "connect", "", {{"type", "string"}}, kind);
      path[method]["operationId"] = operation_id("connect", capitalized(method), capitalized(name));
    }
    add_path_parameters(path, /*with_name=*/true);
    if (name == "exec") add_parameters(path, kCommand);
    if (name == "exec" || name == "attach") add_parameters(path, kStreamParameters);
    if (name == "portforward") add_parameters(path, kPorts);
  }

  void write_subresource(const SubresourceInfo& subresource) {
    const std::string url = collection_ + "/{name}/" + subresource.name;
    const json kind = openapi_kind(subresource.group, subresource.version, subresource.kind);
    if (subresource.kind.ends_with("Options")) return write_connection(paths_[url], subresource, kind);
    const bool is_log = subresource.name == "log";
    json answer = components_.refer_kind(subresource.group, subresource.version, subresource.kind);
    if (is_log) answer = {{"type", "string"}};
    write_item(url, capitalized(subresource.name), subresource.verbs, std::move(answer), kind);
    if (is_log) add_parameters(paths_[url], kLogParameters);
  }

  const KindInfo& kind_;
  OpenApiComponents& components_;
  json& paths_;
  std::string root_;
  std::string collection_;
};

}  // namespace

std::string capitalized(std::string_view word) {
  std::string out(word);
  if (!out.empty()) out[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(out[0])));
  return out;
}

std::string openapi_group_name(std::string_view group) {
  constexpr std::string_view kOwnDomain = ".k8s.io";
  if (group.empty()) return "core";
  if (group.ends_with(kOwnDomain)) group.remove_suffix(kOwnDomain.size());
  std::string name;
  for (const auto label : split(group, '.')) {
    for (const auto word : split(label, '-')) name += name.empty() ? std::string(word) : capitalized(word);
  }
  return name;
}

std::string openapi_tag(const KindInfo& kind) {
  return openapi_group_name(kind.group) + "_" + kind.version;
}

json openapi_operation(const std::string& id, const std::string& tag, json answer) {
  json entry;
  entry["operationId"] = id;
  entry["tags"].push_back(tag);
  entry["responses"]["200"]["description"] = "OK";
  entry["responses"]["200"]["content"] = content("application/json", std::move(answer));
  entry["responses"]["401"]["description"] = "Unauthorized";
  return entry;
}

void add_openapi_paths(const KindInfo& kind, OpenApiComponents& components, json& paths) {
  PathWriter writer(kind, components, paths);
  writer.write();
}

}  // namespace kubeloop::api
