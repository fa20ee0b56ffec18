// Works on parsed objects, so that each value keeps its line.
#include "features/manifests/render/unknown_values.hpp"

#include <array>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/application.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

bool is_sops_value(const json& value) {
  return value.is_string() && value.get_ref<const std::string&>().starts_with("ENC[");
}

void make_up_encrypted(json& value) {
  if (is_sops_value(value)) value = kMadeUpValue;
  if (!value.is_structured()) return;
  for (json& inner : value) make_up_encrypted(inner);
}

class FluxSubstitution {
 public:
  FluxSubstitution(const std::map<std::string, std::string>& variables, std::set<std::string>& unknown)
      : variables_(variables), unknown_(unknown) {}

  void apply(json& value) {
    if (value.is_object()) {
      for (auto& [key, member] : std::exchange(value.get_ref<json::object_t&>(), {})) {
        apply(member);
        value[expanded(key, 0)] = std::move(member);
      }
    } else if (value.is_array()) {
      for (json& item : value) apply(item);
    } else if (value.is_string() && value.get_ref<const std::string&>().contains('$')) {
      value = retyped(value.get<std::string>());
    }
  }

 private:
  // Flux substitutes in YAML text from which Kustomize has dropped needless quotes, so "${PORT}" can become a number.
  json retyped(const std::string& written) {
    std::string text = expanded(written, 0);
    if (!written.starts_with("${") || written.contains('\n') || written.contains(": ")) return text;
    if (text.find_first_of("\"'[{") != 0) return api::resolve_plain_scalar(text).value_or(json(text));
    const auto documents = api::parse_yaml(text, "");
    return documents && documents->size() == 1 ? documents->front().value : json(text);
  }

  std::string expanded(std::string_view text, int depth) {
    constexpr int kMaxNesting = 10;
    std::string result;
    for (std::size_t i = 0; i < text.size(); ++i) {
      const std::string_view rest = text.substr(i);
      const std::size_t end = rest.starts_with("${") && depth < kMaxNesting ? closing_brace(rest) : 0;
      result += end > 0 ? value_of(rest.substr(2, end - 2), depth) : std::string(1, text[i]);
      i += rest.starts_with("$$") ? 1 : end;
    }
    return result;
  }

  // 0 if there is none.
  static std::size_t closing_brace(std::string_view text) {
    int open = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text.substr(i).starts_with("${")) ++open;
      if (text[i] == '}' && --open == 0) return i;
    }
    return 0;
  }

  std::string value_of(std::string_view expression, int depth) {
    const std::string name(expression.substr(0, expression.find_first_of(":=-/#%^,+?")));
    const std::string_view operation = expression.substr(name.size());
    const auto found = variables_.find(name);
    const bool is_known = found != variables_.end();
    for (const std::string_view sign : {":=", ":-", "=", "-"}) {
      if (!operation.starts_with(sign)) continue;
      return is_known && !found->second.empty() ? found->second : expanded(operation.substr(sign.size()), depth + 1);
    }
    if (is_known && operation.empty()) return found->second;
    unknown_.insert(std::string(is_known ? expression : name));  // functions of strings are not simulated
    return kMadeUpValue;
  }

  const std::map<std::string, std::string>& variables_;
  std::set<std::string>& unknown_;
};

// By the end of the field's name, in lower case. The values are YAML.
constexpr auto kMadeUpForms = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"replicas", "1"},
    {"port", "8080"},
    {"number", "8080"},
    {"seconds", "30"},
    {"runasuser", "1000"},
    {"runasgroup", "1000"},
    {"fsgroup", "1000"},
    {"cpu", "10m"},
    {"memory", "1Gi"},
    {"storage", "1Gi"},
    {"sizelimit", "1Gi"},
    {"ip", "192.0.2.1"},
    {"ips", "192.0.2.1"},
    {"cidr", "192.0.2.0/24"},
    {"ranges", "192.0.2.0/24"},
    {"timezone", "Etc/UTC"},
    {"schedule", "0 0 * * *"},
    {"path", "/kubeloop-placeholder"},
    {"storageclassname", "standard"},
});

void fit_value(json& value, const json::json_pointer& pointer, const std::string& field,
               std::vector<std::string>& pointers) {
  if (value.is_structured()) {
    for (const auto& item : value.items())
      fit_value(item.value(), pointer / item.key(), value.is_object() ? to_lower(item.key()) : field, pointers);
  }
  if (!value.is_string() || !value.get_ref<const std::string&>().contains(kMadeUpValue)) return;
  const std::string place = pointers.emplace_back(pointer.to_string());
  const bool is_free_text = !place.starts_with("/spec/") || place.contains("/metadata/");
  if (is_free_text || !value.get_ref<const std::string&>().starts_with(kMadeUpValue)) return;
  for (const auto& [ending, form] : kMadeUpForms) {
    if (field.ends_with(ending)) value = *api::resolve_plain_scalar(form);
  }
}

}  // namespace

void replace_encrypted_values(json& object) {
  // The operators of such kinds as SopsSecret decrypt them in the cluster.
  if (api::text_at(object, "kind").starts_with("Sops")) return;
  object.erase("sops");
  const bool is_secret = api::text_at(object, "kind") == "Secret" && api::member_of(object, "metadata").is_object();
  for (const std::string field : {"data", "stringData"}) {
    if (!is_secret || !api::member_of(object, field).is_object()) continue;
    for (const auto& entry : object[field].items()) {
      if (!is_sops_value(entry.value())) continue;
      // The API server parses these two.
      const bool is_json = entry.key() == ".dockerconfigjson" || entry.key() == ".dockercfg";
      const std::string value = is_json ? "{}" : kAssumedSecretValue;
      entry.value() = field == "data" ? crypto::base64_encode(value) : value;
    }
  }
  if (is_secret && is_sops_value(api::member_of(object, "type"))) object.erase("type");
  if (is_secret) object["metadata"].merge_patch({{"annotations", {{kAssumedSecretAnnotation, "values"}}}});
  make_up_encrypted(object);
}

void substitute_variables(json& object, const std::map<std::string, std::string>& variables,
                          std::set<std::string>& unknown) {
  for (const char* field : {"annotations", "labels"}) {
    if (text_at(object, {"metadata", field, "kustomize.toolkit.fluxcd.io/substitute"}) == "disabled") return;
  }
  FluxSubstitution(variables, unknown).apply(object);
}

std::vector<std::string> fit_made_up_values(json& object) {
  std::vector<std::string> pointers;
  if (is_deployer(object)) return pointers;  // its values are fitted where they end up
  fit_value(object, json::json_pointer(), "", pointers);
  if (api::text_at(object, "kind") != "Secret" || !api::member_of(object, "data").is_object()) return pointers;
  for (json& value : object["data"]) {
    if (value == kMadeUpValue) value = crypto::base64_encode(kAssumedSecretValue);
  }
  return pointers;
}

}  // namespace kubeloop::simulator
