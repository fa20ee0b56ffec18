// Hides the names in a dump. Each word gets a code, the same everywhere: "shop-db-0" becomes "kq-c-0". So selectors
// still match, and so do names that are made from others. The codes are counted, not computed from the words, so
// nobody can test a guess. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <functional>

#include "features/scheduling/import/import.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kLongestKeptNumber = 6;  // ordinals, and the values of Gt and Lt; not the ids of accounts
constexpr std::size_t kDigestLength = 64;

std::set<std::string_view> set_of_words(std::string_view words) {
  const auto all = split(words, ' ');
  return {all.begin(), all.end()};
}

// The words of the names that have a meaning to Kubernetes.
const auto kPublicWords = set_of_words(
    "0 1Gi 2Mi 32Mi 64Ki amd64 app apps arch arm64 attachable aws beta cluster com control controller cpu critical csi "
    "default disk docker domain ebs ephemeral failure false gce generation gke gpu hash hostname hugepages index "
    "instance io "
    "k8s kube kubernetes latest lease library linux memory metadata name network no node none not nvidia os pd pid "
    "plane pod "
    "pods pressure provisioner public ready region revision role scheduler sha256 statefulset storage system template "
    "topology true type unavailable unreachable unschedulable volumes windows yes zone "
    // Of quotas, of disks, and of the expressions that select devices.
    "configmaps count deviceclass devices limits loadbalancers nodeports persistentvolumeclaims replicationcontrollers "
    "requests resource resourceclaims resourcequotas secrets services storageclass "
    "eui https iqn naa subscriptions DaemonSet Job ReplicaSet ReplicationController StatefulSet "
    "allowMultipleAllocations attributes capacity cel device driver in");
// Fields whose values are times, quantities or words of the API. The strings in all other fields are redacted.
const auto kPublicFields = set_of_words(
    "accessModes allocatable apiVersion capacity creationTimestamp effect kind limits maxSurge maxUnavailable "
    "maximumVolumeSize minAvailable nodeAffinityPolicy nodeTaintsPolicy operator overhead phase podFixed "
    "podManagementPolicy preemptionPolicy protocol requests restartPolicy startTime status timeAdded type "
    "unhealthyPodEvictionPolicy volumeBindingMode volumeMode whenUnsatisfiable "
    "allocatedResources allocationMode default defaultRequest disruptedPods hard kubeloop.dev/arrives "
    "kubeloop.dev/leaves max maxLimitRequestRatio min reason resource resourceVersion scopeName scopes used version "
    "action consumedCapacity declaredFeatures shareID");
// Fields whose keys are names too.
const auto kNamedMaps = set_of_words(
    "allocatable allocatedResources capacity consumedCapacity default defaultRequest disruptedPods hard labels limits "
    "matchLabels max maxLimitRequestRatio min nodeSelector overhead podFixed requests selector used");

const json::json_pointer kApprovalPointer("/annotations/api-approved.kubernetes.io");

using Rewrite = std::function<std::string(const std::string&)>;

bool is_all_digits(const std::string& word) {
  return std::ranges::all_of(word, is_digit);
}

std::string rewrite_words(const std::string& text, const Rewrite& rewrite, bool hides_addresses = true) {
  auto is_letter = [](unsigned char c) { return c >= 0x80 || std::isalnum(c); };
  std::vector<std::string> parts;  // words, and what is between them
  for (const char c : text) {
    if (parts.empty() || is_letter(c) != is_letter(parts.back()[0])) parts.emplace_back();
    parts.back() += c;
  }
  const bool may_be_address = hides_addresses && std::ranges::count_if(parts, is_all_digits) >= 4;
  std::string out;
  for (const auto& part : parts) {
    const bool is_kept_number = !may_be_address && part.size() <= kLongestKeptNumber && is_all_digits(part);
    out += !is_letter(part[0]) || is_kept_number || kPublicWords.contains(part) ? part : rewrite(part);
  }
  return out;
}

// The place of the first "(" outside of string literals; npos if there is none.
std::size_t first_parenthesis(std::string_view text) {
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (quote == 0 && c == '(') return at;
    if (c == '\\') {
      ++at;
    } else if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    }
  }
  return std::string_view::npos;
}

// The names of functions stay, and so do the arguments of quantity() and semver().
std::string rewrite_expression(std::string_view text, const Rewrite& rewrite) {
  auto is_of_name = [](unsigned char c) { return c == '_' || std::isalnum(c) != 0; };
  std::string out;
  for (auto open = first_parenthesis(text); open != std::string_view::npos; open = first_parenthesis(text)) {
    std::size_t begin = open;
    while (begin > 0 && is_of_name(text[begin - 1])) --begin;
    const auto function = text.substr(begin, open - begin);
    const auto close = function == "quantity" || function == "semver" ? text.find(')', open) : open;
    const auto end = (close == std::string_view::npos ? open : close) + 1;
    out += rewrite_words(std::string(text.substr(0, begin)), rewrite, false);
    out += text.substr(begin, end - begin);
    text.remove_prefix(end);
  }
  return out + rewrite_words(std::string(text), rewrite, false);
}

void rewrite_names(json& value, std::string_view field, const Rewrite& rewrite) {
  if (value.is_string()) {
    auto& text = value.get_ref<std::string&>();
    if (field == "expression") text = rewrite_expression(text, rewrite);
    if (field != "expression" && !kPublicFields.contains(field)) text = rewrite_words(text, rewrite);
  } else if (value.is_array()) {
    // A list in `requests` has requests for devices or their names, not quantities.
    for (json& entry : value) rewrite_names(entry, field == "requests" ? "name" : field, rewrite);
  } else if (value.is_object()) {
    json::object_t members;
    for (auto& [key, inner] : value.get_ref<json::object_t&>()) {
      const bool is_amount = (field == "capacity" || field == "counters") && inner.contains("value");
      const bool is_of_device = is_amount || (inner.is_object() && field == "attributes");
      const bool is_name = inner.is_string() && kNamedMaps.contains(field);
      if (!is_of_device || field == "attributes") rewrite_names(inner, is_name ? field : key, rewrite);
      members[is_name || is_of_device ? rewrite_words(key, rewrite) : key] = std::move(inner);
    }
    value = std::move(members);
  }
}

// Of a KubeSchedulerConfiguration, only these fields name things of the cluster.
void rewrite_configuration(json& value, std::string_view field, const Rewrite& rewrite) {
  static const auto kNames =
      set_of_words("ignoredResourceGroups ignoredResources key schedulerName topologyKey values");
  if (value.is_string() && kNames.contains(field)) value = rewrite_words(value.get_ref<std::string&>(), rewrite);
  if (!value.is_structured()) return;
  const bool is_resource = field == "resources" || field == "managedResources";
  for (const auto& [key, inner] : value.items()) {
    const std::string_view inner_field = value.is_array() ? field : std::string_view(key);
    rewrite_configuration(inner, is_resource && key == "name" ? "key" : inner_field, rewrite);
  }
}

constexpr std::string_view kCodeLetters = "bcdfghjklmpqrstvwxz";

// "b", "c", ..., "bb", ...: without vowels, so that no code looks like a real name.
std::string next_code(std::size_t& count) {
  std::string code;
  for (auto rest = ++count; rest > 0; rest = (rest - 1) / kCodeLetters.size())
    code += kCodeLetters[(rest - 1) % kCodeLetters.size()];
  return kPublicWords.contains(code) ? next_code(count) : code;
}

// Whether it is like "v1" or "v2beta1", which tell nothing.
bool is_usual_version(std::string version) {
  std::erase_if(version, is_digit);
  return version == "v" || version == "vbeta" || version == "valpha";
}

std::string rewrite_version(const std::string& version, const Rewrite& rewrite) {
  return is_usual_version(version) ? version : rewrite_words(version, rewrite);
}

// The apiVersion and kind of a custom object, or of a reference to one, are somebody's own words.
void rewrite_custom_type(json& typed, const Rewrite& rewrite) {
  if (!is_custom_object(typed)) return;
  const std::string api_version = typed["apiVersion"];
  const auto slash = api_version.find('/');
  typed["apiVersion"] = rewrite_words(api_version.substr(0, slash), rewrite) + "/" +
                        rewrite_version(api_version.substr(slash + 1), rewrite);
  typed["kind"] = rewrite_words(typed.value("kind", ""), rewrite);
}

// For a stripped definition.
void rewrite_definition(json& definition, const Rewrite& rewrite) {
  json& spec = definition["spec"];
  for (json* word : {&spec["group"], &spec["names"]["plural"], &spec["names"]["kind"]}) {
    if (word->is_string()) *word = rewrite_words(word->get<std::string>(), rewrite);
  }
  for (json& version : spec["versions"]) {
    if (version["name"].is_string()) version["name"] = rewrite_version(version["name"].get<std::string>(), rewrite);
  }
  rewrite_names(definition["metadata"], "metadata", rewrite);
}

void rewrite_object(json& object, const Rewrite& rewrite) {
  if (is_definition(object)) {
    rewrite_definition(object, rewrite);
  } else {
    rewrite_names(object, "", rewrite);
  }
  rewrite_custom_type(object, rewrite);
  json& metadata = object["metadata"];
  if (!metadata.contains("ownerReferences")) return;
  for (json& owner : metadata["ownerReferences"]) rewrite_custom_type(owner, rewrite);
}

}  // namespace

std::string find_unredacted_name(json configuration) {
  std::string found;
  rewrite_configuration(configuration, "", [&found](const std::string& word) {
    if (found.empty() && word.find_first_not_of(kCodeLetters) != std::string::npos) found = word;
    return word;
  });
  return found;
}

void redact(Dump& dump, std::span<json> configurations) {
  dump.header.is_redacted = true;
  strip_custom_objects(dump);
  if (std::erase_if(dump.objects, [](const json& one) { return is_webhook_configuration(dump_kind(one)); }) > 0)
    dump.header.gaps.emplace_back("admission webhooks: a redacted import has none");
  std::erase_if(dump.objects, [](const json& object) { return dump_kind(object) == "Job"; });
  std::ranges::for_each(dump.objects, forget_applied_version);
  std::map<std::string, std::string> codes;
  std::vector<std::string> words;
  const Rewrite collect = [&](const std::string& word) {
    if (codes.try_emplace(word).second) words.push_back(word);
    return word;
  };
  for (json& object : dump.objects) rewrite_object(object, collect);
  for (json& configuration : configurations) rewrite_configuration(configuration, "", collect);
  // Short words get the short codes, because names have a limited length.
  std::ranges::stable_sort(words, {}, [](const std::string& word) { return word.size(); });
  std::size_t count = 0;
  for (const auto& word : words) {
    codes[word] = word.size() == kDigestLength ? fmt::format("{:064x}", ++count) : next_code(count);
  }
  const Rewrite replace = [&](const std::string& word) { return codes.at(word); };
  for (json& configuration : configurations) rewrite_configuration(configuration, "", replace);
  for (json& object : dump.objects) {
    rewrite_object(object, replace);
    // The server wants this annotation in the groups of Kubernetes, with a link or a text that begins like this.
    if (object["metadata"].contains(kApprovalPointer)) object["metadata"][kApprovalPointer] = "unapproved, imported";
  }
}

}  // namespace kubeloop::simulator
