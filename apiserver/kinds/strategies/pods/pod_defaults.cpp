// Sets the defaults of a pod's spec, such as an imagePullPolicy that depends on the image's tag.
#include "apiserver/kinds/strategies/pods/pods.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Whether the text consists of lower-case letters and digits, with single separators between them: '.', '_', "__" or
// dashes.
bool is_repository_part(std::string_view text) {
  auto is_word = [](char c) { return (c >= 'a' && c <= 'z') || is_digit(c); };
  if (text.empty() || !is_word(text.front()) || !is_word(text.back())) return false;
  for (std::size_t i = 0; i < text.size();) {
    std::size_t end = i;
    while (end < text.size() && !is_word(text[end])) ++end;
    const auto separator = text.substr(i, end - i);
    const bool is_dashes = separator.find_first_not_of('-') == std::string_view::npos;
    if (!is_dashes && separator != "." && separator != "_" && separator != "__") return false;
    i = std::max(end, i + 1);
  }
  return true;
}

// host.example:5000
bool is_registry(std::string_view text) {
  for (auto part : split(text.substr(0, text.find(':')), '.')) {
    auto is_word = [](unsigned char c) { return std::isalnum(c) != 0; };
    if (part.empty() || !is_word(part.front()) || !is_word(part.back())) return false;
    if (!std::ranges::all_of(part, [&](char c) { return is_word(c) || c == '-'; })) return false;
  }
  return true;
}

// Returns Always for an image with the tag `latest` or without a tag, and IfNotPresent for another tag, for a digest
// without a tag, and for an invalid image name.
const char* pull_policy_for(const std::string& image) {
  constexpr std::size_t kMaxName = 255, kImplied = std::string_view("library/").size();
  std::string_view name = image;
  name = name.substr(0, name.find('@'));
  const auto slash = name.rfind('/'), colon = name.rfind(':');
  const bool has_tag = colon != name.npos && (slash == name.npos || colon > slash);
  const auto tag = has_tag ? name.substr(colon + 1) : image.contains('@') ? "" : "latest";
  name = name.substr(0, has_tag ? colon : name.size());
  if (tag != "latest" || name.size() + (slash == name.npos ? kImplied : 0) > kMaxName) return "IfNotPresent";
  auto parts = split(name, '/');
  const bool has_registry = parts.size() > 1 && (parts[0].find_first_of(".:") != name.npos || parts[0] == "localhost" ||
                                                 to_lower(parts[0]) != parts[0]);
  if (has_registry && !is_registry(parts[0])) return "IfNotPresent";
  if (has_registry) parts.erase(parts.begin());
  return std::ranges::all_of(parts, is_repository_part) ? "Always" : "IfNotPresent";
}

}  // namespace

void set_pod_spec_defaults(Json& spec) {
  for (const char* list : {"containers", "initContainers", "ephemeralContainers"}) {
    auto containers = spec.find(list);
    if (containers == spec.end() || !containers->is_array()) continue;
    for (auto& container : *containers) {
      if (!container.is_object() || !text_at(container, "imagePullPolicy").empty()) continue;
      container["imagePullPolicy"] = pull_policy_for(text_at(container, "image"));
    }
  }
  if (const auto volumes = spec.find("volumes"); volumes != spec.end() && volumes->is_array()) {
    for (auto& volume : *volumes) {
      const Json& image = member(volume, "image");
      if (image.is_null() || image.contains("pullPolicy")) continue;
      volume["image"]["pullPolicy"] = pull_policy_for(text_at(image, "reference"));
    }
  }
  if (!spec.contains("securityContext")) spec["securityContext"] = Json::object();
  // `serviceAccount` is the old name of serviceAccountName. Both always have the same value.
  auto account = text_at(spec, "serviceAccountName");
  if (account.empty()) account = text_at(spec, "serviceAccount");
  if (!account.empty()) spec["serviceAccountName"] = spec["serviceAccount"] = account;
}

}  // namespace kubeloop::apiserver
