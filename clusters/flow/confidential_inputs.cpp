// Walks documents and commands. The tables at the top say where confidential values and names stand.
#include "clusters/flow/confidential_inputs.hpp"

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;
using KeyTable = std::span<const std::string_view>;

// The kinds of Flux, Argo CD, Kustomize and k3s that pass values to a chart or a template.
constexpr std::string_view kKindsWithValues[] = {"Application", "ApplicationSet", "HelmRelease",    "Kustomization",
                                                 "Component",   "HelmChart",      "HelmChartConfig"};
// Their members with a tree of values, or with the text of a values file.
constexpr std::string_view kKeysOfValues[] = {"values",       "valuesObject", "valuesContent",
                                              "valuesInline", "substitute",   "set"};
// Their members with a list of names and values.
constexpr std::string_view kKeysOfParameters[] = {"parameters", "env", "extVars", "tlas"};
// In a text that cannot be parsed, the blocks below these keys may be confidential.
constexpr std::string_view kConfidentialBlocks[] = {"values:",     "valuesobject:", "valuesinline:", "valuescontent:",
                                                    "substitute:", "parameters:",   "literals:"};
constexpr std::string_view kBlocksOfSecrets[] = {"stringdata:", "data:"};
// A flag takes a password if its name ends so.
constexpr std::string_view kPasswordFlagEndings[] = {"password", "passwd", "passphrase",   "pass",
                                                     "token",    "api-key", "client-secret"};

// The values below these keys name something, and so do those below "...Name". A diagnosis is of no use without them.
constexpr std::string_view kNamingKeys[] = {"name", "namespace", "kind", "apiVersion", "image", "object"};
// The same, but only in Kubernetes' own kinds: a custom resource may mean a password by "key".
constexpr std::string_view kBuiltInNamingKeys[] = {
    "key",          "host", "hosts",      "path",        "mountPath",   "subPath",  "selector",       "topologyKey",
    "nodeSelector", "port", "targetPort", "accessModes", "tolerations", "affinity", "securityContext"};
// The same in kKindsWithValues.
constexpr std::string_view kKeysOfSourcePaths[] = {"path",      "chart",   "valueFiles",     "valuesFiles",
                                                   "resources", "repoURL", "targetRevision", "server"};
// In these maps, the keys are the user's own, so that `name` may hold anything.
constexpr std::string_view kFreeMaps[] = {"data", "binaryData", "annotations", "parameters", "volumeAttributes"};
// The typed fields of built-in kinds that carry variables, arguments, headers, queries or prose.
constexpr std::string_view kFieldsOfFreeText[] = {"value",   "command",     "args",       "mountOptions", "path",
                                                  "message", "description", "expression", "status",       "token"};
constexpr std::string_view kMapsOfLabels[] = {"labels", "matchLabels", "selector", "nodeSelector"};

// Of texts within texts, such as a manifest in a script in a scenario. It keeps the cost linear.
constexpr int kDeepestEmbedding = 3;

// Where in a document a value stands.
struct InputPlace {
  bool is_in_secret = false;
  bool may_have_values = false;  // in one of kKindsWithValues
  bool is_custom = false;
  bool has_no_names = false;  // it may be a values file
  bool is_name = false;
  bool is_kubectl = false;  // in a kubectl step
  int embedding = 0;
};

void note_at(const json& value, InputPlace place);
void note_words(std::span<const std::string> words, InputPlace place);

bool is_listed_key(KeyTable table, std::string_view key) {
  return std::ranges::find(table, key) != table.end();
}

// A path, an image reference or the name of an object or a field. A URL with a password or a query is none.
bool has_shape_of_name(std::string_view text) {
  return std::ranges::all_of(text.substr(0, text.find("@sha256:")), [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view("._-/:*").contains(c);
  });
}

void note_if_name(std::string_view text) {
  if (has_shape_of_name(text)) note_public(text);
}

// Whether the member is a setting in Kubernetes' own terms: `effect: NoSchedule`, `memory: 1024Mi`.
bool is_kubernetes_setting(std::string_view key, const json& value) {
  constexpr std::string_view kChoices[] = {"type", "effect", "operator", "protocol", "whenUnsatisfiable"};
  constexpr std::string_view kAmounts[] = {"cpu", "memory", "storage", "ephemeral-storage"};
  if (!value.is_string()) return false;
  const auto& text = value.get_ref<const std::string&>();
  if (is_listed_key(kAmounts, key)) return api::parse_quantity(text).has_value();
  const bool is_word = std::ranges::all_of(text, [](unsigned char c) { return std::isalpha(c) != 0; });
  const bool is_choice = key.ends_with("Policy") || key.ends_with("Type") || key.ends_with("Mode");
  return is_word && (is_choice || is_listed_key(kChoices, key));
}

// $(PASSWORD), ${password} or $PASSWORD stands for a value, and is none.
bool is_variable_reference(std::string_view text) {
  if (!text.starts_with('$') || text.size() < 2) return false;
  if (text[1] == '(' || text[1] == '{') return text.find_first_of(")}") == text.size() - 1;
  return std::ranges::all_of(text.substr(1), [](unsigned char c) { return std::isupper(c) != 0 || c == '_'; });
}

void note_scalar(std::string_view text, NotedAs kind = NotedAs::kCredential) {
  text = trim(text);
  if (is_variable_reference(text) || api::parse_time(text)) return;  // an expiry would hide the report's own times
  note_text(kind, text);
  note_text(kind, trim(text, " \"'{}[]!*&,;"));  // where YAML takes these for syntax, its errors quote the rest
}

// Of scheme://user:password@host, and of scheme://token@host.
void note_passwords_of_urls(std::string_view text) {
  constexpr std::size_t kLongestCredentials = 4096;
  for (auto at = text.find("://"); at != std::string_view::npos; at = text.find("://")) {
    text.remove_prefix(at + std::string_view("://").size());
    const std::string_view start = text.substr(0, kLongestCredentials);
    const std::string_view url = start.substr(0, start.find_first_of(" \t\r\n"));
    const std::string_view authority = url.substr(0, url.find('/'));
    std::size_t end = authority.rfind('@');
    // What follows the colon is no port, so the slash is part of a password.
    const std::size_t colon = authority.rfind(':');
    const bool has_slash = colon != std::string_view::npos && !parse_number<int>(authority.substr(colon + 1));
    if (end == std::string_view::npos && has_slash) end = url.find('@');
    if (end == std::string_view::npos) continue;
    const std::string_view credentials = url.substr(0, end);
    note_scalar(credentials.substr(credentials.find(':') + 1));
  }
}

std::string_view after_yaml_key(std::string_view text) {
  const std::size_t colon = std::min(text.find(": "), text.find("\":"));
  return trim(colon == std::string_view::npos ? text : text.substr(colon + 2));
}

// All that might be a value in a line of YAML, or a tag or an alias that was meant as one.
void note_values_in_line(std::string_view line) {
  auto parts = split(after_yaml_key(line), ',');
  std::ranges::transform(parts, parts.begin(), after_yaml_key);
  parts.push_back(after_yaml_key(line));
  for (const auto part : parts) {
    if (part.ends_with(':')) continue;
    const std::string_view value = trim(part, " \"'{}[]");
    const std::string_view word = value.substr(0, value.find(' '));
    note_scalar(value);
    if (word.find_first_of("!*&") != 0) continue;
    note_scalar(word);
    note_scalar(value.substr(word.size()));
  }
}

// Where the first of these keys begins in a line in lower case; npos if it has none.
std::size_t find_block_key(std::string_view line, KeyTable keys) {
  for (const std::string_view key : keys) {
    for (auto at = line.find(key); at != std::string_view::npos; at = line.find(key, at + 1)) {
      if (at == 0 || line[at - 1] == ' ' || line[at - 1] == '{') return at;
    }
  }
  return std::string_view::npos;
}

// Without a parser, it is not known whose `data` a line is in, so that of a ConfigMap is hidden too.
void note_unparsed_text(std::string_view text, bool may_have_secret) {
  std::size_t block_column = std::string_view::npos;
  for (const auto line : split(text, '\n')) {
    const std::size_t column = line.find_first_not_of(" \t");
    if (column == std::string_view::npos) continue;
    const bool is_entry = column == block_column && line[column] == '-';
    if (column <= block_column && !is_entry) block_column = std::string_view::npos;
    if (block_column != std::string_view::npos) {
      note_values_in_line(line);
      continue;
    }
    const std::string lower = to_lower(line);
    std::size_t key = find_block_key(lower, kConfidentialBlocks);
    if (may_have_secret) key = std::min(key, find_block_key(lower, kBlocksOfSecrets));
    if (key == std::string::npos) continue;
    block_column = column;
    note_values_in_line(line.substr(key));
  }
}

void note_value_at(std::string_view text, int embedding, NotedAs kind);

void note_tree(const json& value, bool may_be_base64, int embedding, NotedAs kind = NotedAs::kCredential) {
  if (value.is_structured()) {
    for (const json& inner : value) note_tree(inner, may_be_base64, embedding, kind);
    return;
  }
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  const std::string decoded = may_be_base64 ? crypto::base64_decode(text).value_or("") : "";
  if (api::parse_time(decoded)) return;
  note_value_at(text, embedding, kind);
  note_value_at(decoded, embedding, kind);
}

void note_value_at(std::string_view text, int embedding, NotedAs kind) {
  if (text.size() < kShortestMaskedValue) return;
  note_scalar(text, kind);
  note_passwords_of_urls(text);
  for (const auto line : split(text, '\n')) {
    note_scalar(line, kind);
    note_scalar(after_yaml_key(line), kind);
    note_scalar(line.substr(line.find('=') + 1), kind);
  }
  if (embedding >= kDeepestEmbedding || trim(text).find_first_of("{[") != 0) return;
  if (const auto parsed = api::parse_json(text)) note_tree(*parsed, false, embedding + 1, kind);
}

// The words of a script, without their quotes.
std::vector<std::string> words_of_script(std::string_view script) {
  std::vector<std::string> words(1);
  char quote = 0;
  for (std::size_t at = 0; at < script.size(); ++at) {
    const char c = script[at];
    if (c == '\\' && quote != '\'' && at + 1 < script.size()) {
      ++at;
      if (script[at] != '\n') words.back() += script.substr(at - 1, 2);
    } else if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else if (quote != 0 || !is_space(c)) {
      words.back() += c;
    } else if (!words.back().empty()) {
      words.emplace_back();
    }
  }
  return words;
}

std::string without_backslashes(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\\' && at + 1 < text.size()) ++at;
    plain += text[at];
  }
  return plain;
}

// Both as it is written, and as a shell or Helm reads it.
void note_escaped_value(std::string_view text, NotedAs kind = NotedAs::kCredential) {
  if (!is_noting_texts()) return;
  note_value_at(text, 0, kind);
  note_value_at(without_backslashes(text), 0, kind);
}

// A string of a document: it may be a command, a URL, a patch or a manifest.
void note_free_text(std::string_view text, InputPlace place) {
  note_passwords_of_urls(text);
  if (++place.embedding > kDeepestEmbedding) return;
  if (place.is_kubectl || text.contains(" -")) note_words(words_of_script(text), place);
  const bool has_secret = text.contains("kind: Secret") || text.contains("\"Secret\"");
  if (!has_secret && !(place.is_in_secret && (text.contains("data") || text.contains("stringData")))) return;
  const api::YamlReading reading = api::read_documents(text, api::YamlDialect::kGo);
  place.may_have_values = false;
  place.is_kubectl = false;
  for (const api::YamlDocument& document : reading.documents) {
    if (document.value.is_structured()) note_at(document.value, place);
  }
  if (reading.first_problem() != nullptr || has_secret) note_unparsed_text(text, true);
}

void note_flag(std::string_view flag, std::string_view value, const InputPlace& place) {
  const auto ends_flag = [flag](std::string_view ending) { return flag.ends_with(ending); };
  if (flag == "--set" || flag == "--set-string" || flag == "--set-json" || flag == "--set-literal") {
    note_parameter(value);
  } else if (flag == "--from-literal" && place.is_in_secret) {
    note_escaped_value(value.substr(value.find('=') + 1));
  } else if ((flag == "--user" || flag == "-u") && value.contains(':')) {
    note_escaped_value(value.substr(value.find(':') + 1));
  } else if (std::ranges::any_of(kPasswordFlagEndings, ends_flag)) {
    note_escaped_value(value);
  } else if (flag == "--image" || flag == "--namespace") {
    note_if_name(value);
  }
}

void note_words(std::span<const std::string> words, InputPlace place) {
  std::string_view open_flag;  // the word before, if it is a flag without a value
  for (const std::string_view word : words) {
    const bool is_flag = word.starts_with('-');
    const std::size_t equals = word.find('=');
    if (!open_flag.empty() && !word.starts_with("--")) note_flag(open_flag, word, place);
    const std::string_view value = is_flag ? word.substr(equals + 1) : word;
    if (is_flag && equals != std::string_view::npos) note_flag(word.substr(0, equals), value, place);
    if (place.is_kubectl && !is_flag && open_flag.empty()) note_if_name(word);
    note_free_text(value, {.is_in_secret = place.is_in_secret, .embedding = place.embedding});
    open_flag = is_flag && equals == std::string_view::npos ? word : "";
    place.is_kubectl = word == "kubectl" || (place.is_kubectl && word != "--");
    place.is_in_secret = place.is_in_secret || word.starts_with("secret");
  }
}

// A manifest, a step that patches or checks a Secret, or a patch of Kustomize.
bool is_about_secret(const json& object) {
  const std::string target = to_lower(api::text_at(object, "object"));
  const std::string kind = to_lower(api::text_at(object, "kind"));
  return kind == "secret" || kind == "secretlist" || kind == "secretgenerator" || target.starts_with("secret/") ||
         target.starts_with("secrets/") || api::text_at(api::member_of(object, "target"), "kind") == "Secret";
}

// Notes the member if all of it is confidential, and tells whether it is.
bool note_confidential_member(const json& object, const std::string& key, const json& member, const InputPlace& place) {
  const std::string lower = place.is_in_secret ? to_lower(key) : "";
  if (lower == "data" || lower == "stringdata") {
    note_tree(member, lower == "data", place.embedding);
    if (!member.is_object()) return true;
    for (const auto& entry : member.items()) note_if_name(entry.key());
  } else if (lower == "value" && object.contains("op")) {  // of a JSON patch
    const std::string& path = api::text_at(object, "path");
    if (path.starts_with("/data") || path.starts_with("/stringData")) note_tree(member, true, place.embedding);
  } else if (lower == "literals") {
    note_tree(member, false, 0);
  } else if (place.may_have_values && is_listed_key(kKeysOfValues, key) && !member.is_array()) {
    member.is_string() ? note_values_file(member.get_ref<const std::string&>()) : note_values(member);
  } else if (place.may_have_values && is_listed_key(kKeysOfParameters, key) && member.is_array()) {
    for (const json& parameter : member) {
      for (const char* part : {"value", "string", "array", "map"}) note_values(api::member_of(parameter, part));
    }
  } else {
    return false;
  }
  return true;
}

// A schedule, a CIDR, a label. A URL, or a text with quotes or braces, may have a password in it.
bool has_shape_of_setting(std::string_view text) {
  constexpr std::size_t kLongest = 512;
  return text.size() <= kLongest && text.find_first_of("\"'{}\n") == std::string_view::npos && !text.contains("://");
}

// Notes the values in the typed fields of a built-in kind as settings, so that a message can quote a wrong one.
void note_typed_fields(const json& object, const api::Type& type) {
  if (!object.is_object()) return;
  for (const auto& [key, member] : object.get_ref<const json::object_t&>()) {
    const api::Field* field = type.find(key);
    if (field == nullptr || field->scalar == api::Scalar::kBytes || field->scalar == api::Scalar::kRaw) continue;
    const bool is_map = field->shape == api::Shape::kMap;
    const bool is_typed_map = field->scalar == api::Scalar::kQuantity || is_listed_key(kMapsOfLabels, key);
    if (is_listed_key(kFieldsOfFreeText, key) || (is_map && !is_typed_map)) continue;
    const auto note = [field](const json& value) {
      if (field->type != nullptr) return note_typed_fields(value, *field->type);
      const std::string text = value.is_string() ? value.get<std::string>() : value.is_number() ? value.dump() : "";
      if (text.size() >= kShortestMaskedValue && has_shape_of_setting(text)) note_text(NotedAs::kSetting, text);
    };
    if (field->shape == api::Shape::kOne) {
      note(member);
    } else {
      std::for_each(member.begin(), member.end(), note);
    }
  }
}

void note_built_in_object(const json& object, std::string_view version, std::string_view kind) {
  const auto* known =
      api::Schema::newest().find_kind(api::group_of(version), version.substr(version.find('/') + 1), kind);
  if (known != nullptr && known->type != nullptr) note_typed_fields(object, *known->type);
}

void note_members(const json& object, InputPlace place) {
  const std::string& kind = api::text_at(object, "kind");
  const std::string& version = api::text_at(object, "apiVersion");
  if (!version.empty()) place.is_custom = api::is_custom_group(api::group_of(version)) && kind != "Scenario";
  place.is_in_secret = place.is_in_secret || is_about_secret(object);
  place.may_have_values = place.may_have_values || is_listed_key(kKindsWithValues, kind);
  if (!version.empty() && !place.is_custom && !place.has_no_names) note_built_in_object(object, version, kind);
  for (const auto& [key, member] : object.get_ref<const json::object_t&>()) {
    note_if_name(key);
    if (key == "openAPIV3Schema" || note_confidential_member(object, key, member, place)) continue;
    InputPlace inner = place;
    inner.is_in_secret = place.is_in_secret || key == "secretGenerator";
    inner.is_kubectl = key == "kubectl" || (place.is_kubectl && key == "command");
    const bool is_naming = key.ends_with("Name") || is_listed_key(kNamingKeys, key) ||
                           (!place.is_custom && is_listed_key(kBuiltInNamingKeys, key)) ||
                           (place.may_have_values && is_listed_key(kKeysOfSourcePaths, key));
    const bool is_whole_object = member.contains("kind") || member.contains("spec");  // as a step's `object` may be
    inner.is_name = place.is_name || (is_naming && !is_whole_object) || is_kubernetes_setting(key, member);
    inner.is_name = inner.is_name && !place.has_no_names;
    if (!is_listed_key(kFreeMaps, key) || !member.is_object()) {
      note_at(member, inner);
      continue;
    }
    for (const auto& entry : member.items()) {
      note_if_name(entry.key());
      note_at(entry.value(), {.embedding = place.embedding});
    }
  }
}

void note_at(const json& value, InputPlace place) {
  if (value.is_object()) {
    note_members(value, place);
  } else if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    if (place.is_name) note_if_name(text);
    note_free_text(text, place);
  } else if (value.is_number() && place.is_name) {
    note_public(value.dump());
  } else if (value.is_array() && !place.is_name && std::ranges::all_of(value, &json::is_string)) {
    note_words(value.get<std::vector<std::string>>(), place);
  } else if (value.is_array()) {
    for (const json& item : value) note_at(item, place);
  }
}

}  // namespace

void note_document(const json& document) {
  if (is_noting_texts()) note_at(document, {});
}

void note_secret(const json& secret) {
  if (is_noting_texts()) note_at(secret, {.is_in_secret = true});
}

void note_documents(std::string_view text, const api::YamlReading& reading) {
  if (!is_noting_texts()) return;
  for (const api::YamlDocument& document : reading.documents) {
    const json& value = document.value;
    const bool has_header = value.contains("apiVersion") && value.contains("kind");
    // A kustomization needs no header.
    note_at(value, {.may_have_values = value.contains("helmCharts"), .has_no_names = value.is_object() && !has_header});
  }
  if (reading.first_problem() != nullptr) note_unparsed_text(text, to_lower(text).contains("secret"));
}

void note_values(const json& values) {
  if (is_noting_texts()) note_tree(values, false, 0, NotedAs::kValue);
}

void note_values_file(std::string_view text) {
  if (!is_noting_texts()) return;
  const api::YamlReading reading = api::read_documents(text, api::YamlDialect::kGo);
  for (const api::YamlDocument& document : reading.documents) note_values(document.value);
  if (reading.first_problem() == nullptr) return;
  for (const auto line : split(text, '\n')) note_values_in_line(line);
}

void note_value(std::string_view text) {
  if (is_noting_texts()) note_value_at(text, 0, NotedAs::kCredential);
}

// "a=1,b={x,y},c=p\,q". A comma that was meant as a part of a password begins a key, which Helm's error quotes.
void note_parameter(std::string_view setting) {
  const std::string_view values = setting.substr(setting.find('=') + 1);
  note_escaped_value(values, NotedAs::kValue);
  std::size_t start = 0;
  for (std::size_t at = 0; at <= values.size(); ++at) {
    if (at < values.size() && (values[at] != ',' || (at > 0 && values[at - 1] == '\\'))) continue;
    note_escaped_value(values.substr(start, at - start), NotedAs::kValue);
    start = at + 1;
  }
}

void note_command(std::span<const std::string> words) {
  if (is_noting_texts()) note_words(words, {});
}

}  // namespace kubeloop::simulator
