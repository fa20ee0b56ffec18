// Decodes JSON in two steps: text to a tree (json_tree.cpp), then the tree to an object of the expected kind
// (struct_decoder.cpp). Here are the checks of apiVersion and kind, and the error messages around both steps.
#include "libs/api/codec/json.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;

// `path` is extended in place: a copy for each value would be slow below a long key.
void note_duplicates(const JsonNode& node, std::string& path, std::vector<std::string>& out) {
  const std::size_t size = path.size();
  std::map<std::string_view, bool> seen;
  for (std::size_t i = 0; i < node.children.size() && out.size() < kMaxWarnings; ++i) {
    const JsonNode& child = node.children[i];
    if (node.kind == JsonNode::Kind::kList) {
      path += fmt::format("[{}]", i);
    } else {
      path.append(path.empty() ? "" : ".").append(child.key);
      if (!seen.emplace(child.key, true).second) out.push_back(fmt::format("duplicate field \"{}\"", path));
    }
    note_duplicates(child, path, out);
    path.resize(size);
  }
}

// The beginning of a malformed body, as Kubernetes quotes it. Source: apimachinery's summarizeData.
std::string summary(std::string_view body) {
  constexpr std::size_t kShown = 30;
  if (body.empty()) return "<empty>";
  const std::string_view shown = body.substr(0, kShown);
  const char* const dots = body.size() > kShown ? " ..." : "";
  if (body[0] == '{') return fmt::format("{}{}", shown, dots);
  std::string hex;
  for (unsigned char byte : shown) hex += fmt::format("{:02x}", byte);
  return hex + dots;
}

// The member apiVersion or kind; empty when absent or null.
Result<std::string> type_meta(JsonNode& document, std::string_view name) {
  JsonNode* member = document.member(name);
  if (member == nullptr || member->kind == JsonNode::Kind::kNull) return std::string();
  if (member->kind == JsonNode::Kind::kString) return member->text;
  return failure(400, "BadRequest",
                 fmt::format("couldn't get version/kind; json parse error: json: cannot unmarshal {} into Go struct "
                             "field .{} of type string",
                             json_kind_name(*member), name));
}

// Clients send options such as DeleteOptions with the apiVersion of any group, and older ones an older Eviction.
bool takes_version(const KindInfo& kind, std::string_view api_version) {
  return kind.type->name.starts_with("meta/v1.") || (kind.kind == "Eviction" && api_version == "policy/v1beta1");
}

// Whether Kubernetes knows the kind in this version, which can be one that it no longer serves.
bool is_known_kind(const Schema& schema, const KindInfo& expected, std::string_view group, std::string_view version,
                   std::string_view kind) {
  if (schema.find_kind(group, version, kind) != nullptr) return true;
  if (kind == "List" && group.empty() && version == "v1") return true;
  if (kind.ends_with("List") && schema.find_kind(group, version, kind.substr(0, kind.size() - 4))) return true;
  if (kind != expected.kind || group.empty()) return false;
  constexpr std::array kInExtensions{"DaemonSet", "Deployment", "Ingress", "NetworkPolicy", "ReplicaSet", "Scale"};
  if (group == "extensions")
    return version == "v1beta1" && std::ranges::find(kInExtensions, kind) != kInExtensions.end();
  return group == expected.group && (version.contains("beta") || version.contains("alpha"));
}

// Checks the body's apiVersion and kind against what the path expects, and sets them if absent. Kubernetes only notices
// a difference when it converts the body, which explains the wording. It converts a patched document from any version,
// and ignores both members in the result of a strategic merge.
Result<void> check_kind(const Schema& schema, const KindInfo& expected, Wording wording, std::string& api_version,
                        std::string& kind) {
  if (api_version.empty() || wording == Wording::kStrategicMerge) api_version = expected.api_version();
  if (kind.empty() || wording == Wording::kStrategicMerge) kind = expected.kind;
  const bool is_options = takes_version(expected, api_version);
  if (kind == expected.kind && (is_options || api_version == expected.api_version())) return {};
  const auto slash = api_version.find('/');
  const std::string group = slash == std::string::npos ? "" : api_version.substr(0, slash);
  const std::string version = slash == std::string::npos ? api_version : api_version.substr(slash + 1);
  auto refuse = [&](const std::string& why) {
    const bool is_plain = is_options || wording != Wording::kRequest;
    return failure(is_plain ? bad_request(why) : cannot_be_handled(kind, version, expected, why));
  };
  if (is_options || !is_known_kind(schema, expected, group, version, kind)) {
    return refuse(fmt::format("no kind \"{}\" is registered for version \"{}\" in scheme \"{}\"", kind, api_version,
                              is_options ? "k8s.io/apimachinery/pkg/apis/meta/internalversion/scheme/register.go:27"
                                         : "pkg/api/legacyscheme/scheme.go:30"));
  }
  if (kind != expected.kind) {
    return refuse(fmt::format("converting ({}.{}) to ({}.{}): unknown conversion", version, kind,
                              expected.group.empty() ? "core" : expected.group, expected.kind));
  }
  if (wording == Wording::kRequest) {
    return failure(
        bad_request(fmt::format("the API version in the data ({}) does not match the expected API version ({})",
                                api_version, expected.api_version())));
  }
  api_version = expected.api_version();
  return {};
}

}  // namespace

namespace {

// Decodes a document with decode_clean(). Returns nothing when that fails, or when apiVersion or kind is another one.
std::optional<Decoded> decode_quickly(const KindInfo& kind, json& document) {
  bool is_complete = true;
  auto fits = [&](std::string_view name, const std::string& wanted) {
    const json& given = member_of(document, name);
    is_complete &= given.is_string();
    return given.is_null() || (given.is_string() && given.get_ref<const std::string&>() == wanted);
  };
  const std::string api_version = kind.api_version();
  if (!document.is_object() || !fits("apiVersion", api_version) || !fits("kind", kind.kind)) return std::nullopt;
  if (!decode_clean(*kind.type, document)) return std::nullopt;
  Decoded decoded;
  decoded.object = std::move(document);
  if (is_complete) return decoded;
  decoded.object["apiVersion"] = api_version;
  decoded.object["kind"] = kind.kind;
  return decoded;
}

// metadata.managedFields of a stored object is no JSON that can be decoded (kept_text); takes it out. Null when there
// is none.
json take_kept_managers(json& document) {
  json managers;
  if (!document.is_object()) return managers;
  auto metadata = document.find("metadata");
  if (metadata == document.end() || !metadata->is_object()) return managers;
  auto kept = metadata->find("managedFields");
  if (kept == metadata->end() || !kept->is_binary()) return managers;
  managers = std::move(*kept);
  metadata->erase(kept);
  return managers;
}

// Whether parse_plain_document(), which does not count, may be used: every value but the first follows a comma or opens
// a list or object.
bool is_within_values(std::string_view text) {
  if (text.size() <= kMaxJsonValues) return true;
  auto is_mark = [](char c) { return c == ',' || c == '[' || c == '{'; };
  return static_cast<std::size_t>(std::ranges::count_if(text, is_mark)) < kMaxJsonValues;
}

}  // namespace

Status cannot_be_handled(std::string_view kind, std::string_view version, const KindInfo& expected,
                         std::string_view why) {
  return bad_request(
      fmt::format("{} in version \"{}\" cannot be handled as a {}: {}", kind, version, expected.kind, why));
}

Status unrecognized(const KindInfo& expected, std::string_view why, std::string_view body) {
  return bad_request(fmt::format("the object provided is unrecognized (must be of type {}): {} ({})", expected.kind,
                                 why, summary(body)));
}

Result<json> parse_json(std::string_view text, std::vector<std::string>* duplicates) {
  json plain;
  if (is_within_values(text) && parse_plain_document(text, plain)) return plain;
  auto tree = parse_json_tree(text);
  if (!tree) return std::unexpected(std::move(tree.error()));
  if (std::string path; duplicates != nullptr) note_duplicates(*tree, path, *duplicates);
  return from_tree(std::move(*tree));
}

Result<Decoded> decode_object(const Schema& schema, const KindInfo& kind, std::string_view text) {
  json plain;
  if (is_within_values(text) && parse_plain_document(text, plain)) {
    if (auto quick = decode_quickly(kind, plain)) return std::move(*quick);
  }
  auto tree = parse_json_tree(text);
  if (tree && tree->kind == JsonNode::Kind::kNull) tree = JsonNode::make_object();
  if (tree && tree->kind != JsonNode::Kind::kObject) {
    constexpr const char* kTypeMeta =
        R"(struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" })";
    tree = failure(400, "BadRequest",
                   fmt::format("json: cannot unmarshal {} into Go value of type {}", json_kind_name(*tree), kTypeMeta));
  }
  if (!tree) {
    if (tree.error().code() != 400) return std::unexpected(std::move(tree.error()));
    const std::string why = "couldn't get version/kind; json parse error: " + tree.error().message();
    const bool is_options = kind.type->name.starts_with("meta/v1.");
    return failure(is_options ? bad_request(why) : unrecognized(kind, why, text));
  }
  const JsonNode* version = tree->member("apiVersion");
  if (version != nullptr && std::ranges::count(version->text, '/') > 1) {
    return failure(unrecognized(kind, "unexpected GroupVersion string: " + version->text, text));
  }
  return decode_tree(schema, kind, std::move(*tree));
}

Result<Decoded> decode_document(const Schema& schema, const KindInfo& kind, json document, Wording wording) {
  if (json managers = take_kept_managers(document); !managers.is_null()) {
    auto decoded = decode_document(schema, kind, std::move(document), wording);
    if (decoded) decoded->object["metadata"]["managedFields"] = std::move(managers);
    return decoded;
  }
  if (auto quick = decode_quickly(kind, document)) return std::move(*quick);
  auto tree = to_tree(std::move(document));
  if (!tree) return std::unexpected(cannot_be_handled(kind.kind, kind.version, kind, tree.error().message()));
  return decode_tree(schema, kind, std::move(*tree), wording);
}

Result<Decoded> decode_tree(const Schema& schema, const KindInfo& kind, JsonNode document, Wording wording) {
  auto api_version = type_meta(document, "apiVersion");
  auto name = type_meta(document, "kind");
  if (!api_version) return std::unexpected(std::move(api_version.error()));
  if (!name) return std::unexpected(std::move(name.error()));
  if (auto checked = check_kind(schema, kind, wording, *api_version, *name); !checked) {
    return std::unexpected(std::move(checked.error()));
  }
  auto decoded = decode_struct(*kind.type, std::move(document), wording);
  if (!decoded && wording != Wording::kRequest) return decoded;
  if (!decoded) return failure(cannot_be_handled(*name, kind.version, kind, decoded.error().message()));
  decoded->object["apiVersion"] = std::move(*api_version);
  decoded->object["kind"] = std::move(*name);
  return decoded;
}

}  // namespace kubeloop::api
