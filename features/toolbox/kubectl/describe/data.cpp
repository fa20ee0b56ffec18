// Describes ConfigMaps and Secrets, and any object as the tree of its fields.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "features/toolbox/kubectl/go_format.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

std::string decoded_bytes(const Json& base64) {
  return crypto::base64_decode(go_text(base64)).value_or("");
}

// "podIPAddress" has the words "pod", "IP" and "Address". A dash is a word too.
Words camel_case_words(const std::string& name) {
  const auto is_upper = [&](std::size_t i) { return name[i] >= 'A' && name[i] <= 'Z'; };
  const auto is_lower = [&](std::size_t i) { return name[i] >= 'a' && name[i] <= 'z'; };
  Words words;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const bool begins_word =
        i == 0 || (name[i] == '-') != (name[i - 1] == '-') || (is_upper(i) && (!is_upper(i - 1) || is_lower(i + 1)));
    if (begins_word) words.emplace_back();
    words.back() += name[i];
  }
  return words;
}

std::string field_title(const std::string& name) {
  constexpr std::string_view kAcronyms[] = {"API", "URL", "UID", "OSB", "GUID"};
  if (!std::ranges::all_of(name, [](unsigned char c) { return std::isalpha(c) || c == '-'; })) return name;
  Words words = camel_case_words(name);
  for (auto& word : words) {
    const std::string upper = with_case(word, true);
    if (std::ranges::count(kAcronyms, upper) > 0) word = upper;
    word[0] = upper[0];
  }
  return joined(words, " ");
}

void add_fields(Page& page, const Json& object, const std::string& indent) {
  const std::string deeper = indent + "  ";
  for (const auto& [name, value] : object.items()) {
    page.add_text(
        fmt::format("{}{}:{}\n", indent, field_title(name), value.is_structured() ? "" : "\t" + go_text(value)));
    if (value.is_object()) add_fields(page, value, deeper);
    if (!value.is_array()) continue;
    for (const Json& element : value) {
      if (element.is_object()) {
        add_fields(page, element, deeper);
      } else {
        page.add_text(fmt::format("{}{}\n", deeper, go_text(element)));
      }
    }
  }
}

}  // namespace

void add_config_map(Page& page, const Json& map) {
  page.add_name_and_labels(map);
  page.add_text("\nData\n====\n");
  for (const auto& [key, value] : json_at(map, "data").items())
    page.add_text(fmt::format("{}:\n----\n{}\n\n", key, go_text(value)));
  page.add_text("\nBinaryData\n====\n");
  for (const auto& [key, value] : json_at(map, "binaryData").items())
    page.add_text(fmt::format("{}: {} bytes\n", key, decoded_bytes(value).size()));
  page.add_text("\n");
}

void add_secret(Page& page, const Json& secret) {
  page.add_name_and_labels(secret);
  page.add("\nType:\t{type}\n\nData\n====\n", secret);
  for (const auto& [key, value] : json_at(secret, "data").items()) {
    const std::string bytes = decoded_bytes(value);
    const bool is_shown = key == "token" && text_at(secret, "type") == "kubernetes.io/service-account-token";
    page.add_text(fmt::format("{}:\t{}\n", key, is_shown ? bytes : fmt::format("{} bytes", bytes.size())));
  }
}

void add_any_object(Page& page, const Json& object) {
  page.add("Name:\t{metadata.name}\nNamespace:\t{metadata.namespace}\n", object);
  page.add(kLabelLines, object);
  Json rest = object;
  if (json_at(rest, "metadata").is_object()) {
    for (const char* field : {"name", "namespace", "labels", "annotations", "managedFields"})
      rest["metadata"].erase(field);
  }
  add_fields(page, rest, "");
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
