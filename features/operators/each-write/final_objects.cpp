// Removes from the last states of objects what differs in every run, and compares the rest.
#include "features/operators/each-write/final_objects.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"
#include "scenario-runner/views/moments/field_changes.hpp"

namespace kubeloop::simulator {
namespace {

// In a shape, 9 is a digit, F a hexadecimal digit, and ? any character. Digits that follow belong to it.
constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kMaskedShapes{{
    {"FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF", "(UID)"},
    {"9999-99-99?99:99:99.9", "(time)"},
    {"9999-99-99?99:99:99", "(time)"},
    {"kube-api-access-?????", "kube-api-access-*"},
    {" bytes, value 9", " bytes"},  // of SecretMask
}};
constexpr std::array kControlPlaneFields{"status", "spec.nodeName", "spec.clusterIP", "spec.clusterIPs",
                                         "metadata.annotations[deployment.kubernetes.io/revision]"};
constexpr std::array kVaryingMembers{".generation", ".observedGeneration", ".resourceVersion", ".nodePort"};
// An annotation may hold any part of an object, so these are recognized at any depth.
constexpr std::array kAssignedMembers{".nodeName", ".clusterIP", ".clusterIPs", ".managedFields"};
constexpr std::string_view kCurrentGeneration = "current";
constexpr std::string_view kUnsetField = "not set";
constexpr std::string_view kJsonText = "JSON";  // the value of an annotation whose fields are compared

bool fits_shape(char shape, char character) {
  if (shape == '9') return is_digit(character);
  if (shape == 'F') return std::isxdigit(static_cast<unsigned char>(character)) != 0;
  return shape == '?' ? character != '"' && character != '\\' : shape == character;
}

std::string with_masked_shapes(std::string_view text) {
  std::string masked;
  for (std::string_view rest = text; !rest.empty();) {
    const auto* found = std::ranges::find_if(kMaskedShapes, [rest](const auto& row) {
      return std::ranges::equal(row.first, rest.substr(0, row.first.size()), fits_shape);
    });
    const bool is_masked = found != kMaskedShapes.end();
    masked += is_masked ? found->second : rest.substr(0, 1);
    rest.remove_prefix(is_masked ? found->first.size() : 1);
    while (is_masked && !rest.empty() && is_digit(rest.front())) rest.remove_prefix(1);
  }
  return masked;
}

// The number varies from run to run, but not whether the status has caught up with the spec.
bool is_observed_generation(const std::string& path) {
  return path == "status.observedGeneration" ||
         (path.starts_with("status.conditions[") && path.ends_with("].observedGeneration"));
}

bool is_of_built_in_kind(const std::string& key) {
  return key.find('.') > key.find('/');
}

bool is_compared_field(const std::string& key, const std::string& path) {
  const auto is_within = [&path](const char* outer) { return is_field_within(path, outer); };
  if (is_of_built_in_kind(key) && std::ranges::any_of(kControlPlaneFields, is_within)) return false;
  return is_observed_generation(path) ||
         std::ranges::none_of(kVaryingMembers, [&path](const char* end) { return path.ends_with(end); });
}

// `path` leads into the JSON of an annotation of the object `key`.
bool is_compared_in_annotation(const std::string& key, const std::string& path) {
  const auto has_member = [dotted = "." + path](const char* member) {
    const std::size_t at = dotted.rfind(member);
    return at != std::string::npos && is_field_within(std::string_view(dotted).substr(at), member);
  };
  return is_compared_field(key, path) && std::ranges::none_of(kAssignedMembers, has_member) &&
         std::ranges::none_of(kVaryingMembers, has_member);
}

// Null unless the field is an annotation with a JSON object in it, which is not too deep to follow.
nlohmann::json json_in_annotation(const std::string& path, const nlohmann::json& value) {
  constexpr int kDeepestJson = 64;
  if (!value.is_string() || !is_field_within(path, "metadata.annotations")) return nullptr;
  bool is_too_deep = false;
  const auto limit_depth = [&is_too_deep](int depth, nlohmann::json::parse_event_t, nlohmann::json&) {
    is_too_deep = is_too_deep || depth > kDeepestJson;
    return !is_too_deep;
  };
  auto parsed = nlohmann::json::parse(value.get_ref<const std::string&>(), limit_depth, false);
  return parsed.is_object() && !is_too_deep ? parsed : nullptr;
}

// Adds the fields of one object to those of its like.
struct FinalFieldReader {
  const RunObject& object;
  const RandomNames& names;
  AlikeObjects& alike;

  void add(const std::string& path, std::string value) const {
    alike.fields[with_masked_shapes(names.masked(path))].insert(std::move(value));
  }

  // `outer` is the path of the annotation that holds `document`, or "".
  void read(const nlohmann::json& document, const std::string& outer) const {
    for (const auto& [path, value] : flat_fields(document)) {
      const bool is_empty = value.is_null() || (value.is_structured() && value.empty());
      if (is_empty || !(outer.empty() ? is_compared_field : is_compared_in_annotation)(object.key, path)) continue;
      const std::string whole = outer.empty() || path.starts_with('[') ? outer + path : outer + "." + path;
      if (is_observed_generation(whole)) {
        const bool is_current = value == api::member_of(api::member_of(document, "metadata"), "generation");
        add(whole, std::string(is_current ? kCurrentGeneration : "outdated"));
      } else if (const nlohmann::json inner = json_in_annotation(path, value); inner.is_object()) {
        add(whole, std::string(kJsonText));
        read(inner, whole);
      } else if (value.is_string()) {
        add(whole, with_masked_shapes(nlohmann::json(names.masked(value.get_ref<const std::string&>())).dump()));
      } else {
        add(whole, value.dump());
      }
    }
  }
};

std::string owners_and_labels(const nlohmann::json& object) {
  const auto& metadata = api::member_of(object, "metadata");
  std::vector<std::string> parts;
  for (const auto& owner : api::member_of(metadata, "ownerReferences"))
    parts.push_back(api::text_at(owner, "kind") + "/" + api::text_at(owner, "name"));
  const auto& labels = api::member_of(metadata, "labels");
  for (const auto& label : labels.items()) parts.push_back(label.key() + "=" + api::text_at(labels, label.key()));
  return fmt::format("{}", fmt::join(parts, ", "));
}

AlikeObjects all_together(const AlikeByIdentity& parts) {
  AlikeObjects all;
  for (const auto& [identity, part] : parts) {
    all.count += part.count;
    for (const auto& [path, values] : part.fields) all.fields[path].insert(values.begin(), values.end());
  }
  return all;
}

// The values of a field that `objects` have and `others` lack.
std::string values_only_of(const AlikeObjects& objects, const AlikeObjects& others, const std::string& path) {
  static const std::multiset<std::string> kNone;
  std::vector<std::string> own;
  std::ranges::set_difference(objects.fields.contains(path) ? objects.fields.at(path) : kNone,
                              others.fields.contains(path) ? others.fields.at(path) : kNone, std::back_inserter(own));
  return own.empty() ? std::string(kUnsetField) : fmt::format("{}", fmt::join(own, " and "));
}

// A long text is cut to the place where it begins to differ from `other`.
std::string where_it_differs(std::string_view text, std::string_view other) {
  constexpr std::size_t kMaxShownBytes = 80;
  constexpr std::size_t kBytesBefore = 24;
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(text, other).in1 - text.begin());
  const bool is_cut = std::max(text.size(), other.size()) > kMaxShownBytes && same > kBytesBefore;
  const std::string_view rest = text.substr(is_cut ? utf8_prefix(text, same - kBytesBefore).size() : 0);
  const std::string_view shown = utf8_prefix(rest, kMaxShownBytes);
  return concatenated({is_cut ? "..." : "", shown, shown.size() < rest.size() ? "..." : ""});
}

// `place` has the object and the identity of the differences.
void add_field_differences(const AlikeObjects& before, const AlikeObjects& after, FinalDifference place,
                           std::vector<FinalDifference>& differences) {
  auto all = before.fields;
  all.insert(after.fields.begin(), after.fields.end());
  std::string reported;  // the fields in an annotation that is missing are not reported one by one
  for (const auto& [path, values] : all) {
    if (before.fields.contains(path) && after.fields.contains(path) && after.fields.at(path) == values) continue;
    if (!reported.empty() && is_field_within(path, reported)) continue;
    const std::string expected = values_only_of(before, after, path);
    const std::string found = values_only_of(after, before, path);
    // A fault delays the program, which may then see a later generation.
    if (is_observed_generation(path) && found == kCurrentGeneration) continue;
    const bool is_secret = place.object.starts_with("secrets/") && is_field_within(path, "data");
    place.field = reported = path;
    place.expected = is_secret ? "the same" : where_it_differs(expected, found);
    place.found = is_secret ? "different" : where_it_differs(found, expected);
    differences.push_back(place);
  }
}

}  // namespace

bool is_field_within(std::string_view path, std::string_view outer) {
  return path == outer || (path.starts_with(outer) && (path[outer.size()] == '.' || path[outer.size()] == '['));
}

FinalObjects final_objects(const RunObjects& objects, const RandomNames& names) {
  FinalObjects left;
  for (const RunObject& object : objects) {
    if (!object.is_written || object.is_deleted) continue;
    const std::string identity = with_masked_shapes(names.masked(owners_and_labels(object.object)));
    AlikeObjects& alike = left[names.masked_key(object.key)][identity];
    ++alike.count;
    FinalFieldReader{object, names, alike}.read(object.object, "");
  }
  return left;
}

std::vector<FinalDifference> final_differences(const FinalObjects& expected, const FinalObjects& found) {
  std::map<std::string, std::pair<AlikeByIdentity, AlikeByIdentity>> sides;
  for (const auto& [key, parts] : expected) sides[key].first = parts;
  for (const auto& [key, parts] : found) sides[key].second = parts;
  const auto is_counterpart = [](const auto& left, const auto& right) {
    return left.first == right.first && left.second.count == right.second.count;
  };
  std::vector<FinalDifference> differences;
  for (const auto& [key, pair] : sides) {
    const auto& [before, after] = pair;
    if (std::ranges::equal(before, after, is_counterpart)) {
      for (const auto& [identity, alike] : before) {
        const FinalDifference place{.object = key, .identity = before.size() > 1 ? identity : ""};
        add_field_differences(alike, after.at(identity), place, differences);
      }
      continue;
    }
    // An owner or a label that differs is reported as a field, so that it can be ignored like any other.
    const AlikeObjects all_before = all_together(before);
    const AlikeObjects all_after = all_together(after);
    if (all_before.count == all_after.count) {
      add_field_differences(all_before, all_after, {.object = key}, differences);
    } else {
      differences.push_back({key, "", std::to_string(all_before.count), std::to_string(all_after.count)});
    }
  }
  return differences;
}

std::string FinalDifference::text() const {
  const std::string which = identity.empty() ? "" : " (" + identity + ")";
  if (!field.empty()) return fmt::format("{}{}: {} is {} instead of {}", object, which, field, found, expected);
  if (found == "0") return object + " is missing";
  if (expected == "0") return object + " is left over";
  return fmt::format("{}: there are {} instead of {}", object, found, expected);
}

}  // namespace kubeloop::simulator
