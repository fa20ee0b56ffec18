// Sets and restores the system fields in the metadata of objects of every kind, and generates names.
#include "apiserver/kinds/metadata.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "libs/api/status.hpp"
#include "libs/api/time.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kMaxBaseLength = 58;

// An absent map is the same as an empty one.
bool is_same_map(const Json& a, const Json& b) {
  return a == b || (a.empty() && b.empty());
}

}  // namespace

std::string deletion_timestamp(const Json& object) {
  return text_at(member(object, "metadata"), "deletionTimestamp");
}

void wipe_system_fields(Json& object) {
  auto& metadata = object["metadata"];
  if (!metadata.is_object()) metadata = Json::object();
  for (const char* name : {"uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink"}) {
    metadata.erase(name);
  }
}

void fill_system_fields(Json& object, const Strategy& strategy, WallTime now, Rng& uids) {
  auto& metadata = object["metadata"];
  metadata["uid"] = uids.uuid();
  metadata["creationTimestamp"] = api::format_time(now);
  if (strategy.has_generation) metadata["generation"] = 1;
}

std::string generate_name(const std::string& base, Rng& names) {
  return base.substr(0, kMaxBaseLength) + names.word(5, api::kSuffixAlphabet);
}

void keep_system_fields(Json& object, const Json& old) {
  auto& metadata = object["metadata"];
  const auto& before = member(old, "metadata");
  if (metadata == before) {  // the usual case of an object that was read, changed and sent back
    metadata.erase("resourceVersion");
    return;
  }
  bool is_deleting = !deletion_timestamp(old).empty();
  auto keep = [&](const char* name, bool is_always) {
    const auto& value = member(before, name);
    if (!is_always && metadata.contains(name)) return;
    if (value.is_null()) {
      metadata.erase(name);
    } else {
      metadata[name] = value;
    }
  };
  keep("uid", false);
  keep("creationTimestamp", true);
  keep("generation", true);
  keep("deletionTimestamp", is_deleting);
  keep("deletionGracePeriodSeconds", false);
  metadata.erase("selfLink");
  metadata.erase("resourceVersion");
}

void bump_generation(Json& object, const Json& old, const Strategy& strategy) {
  if (!strategy.has_generation) return;
  auto annotations = [](const Json& one) -> const Json& { return member(member(one, "metadata"), "annotations"); };
  bool is_changed = member(object, "spec") != member(old, "spec");
  if (strategy.annotations_raise_generation) is_changed |= !is_same_map(annotations(object), annotations(old));
  if (!is_changed || is_planted("generation-stands-still")) return;
  const auto& before = member(member(old, "metadata"), "generation");
  object["metadata"]["generation"] = (before.is_number_integer() ? before.get<std::int64_t>() : 0) + 1;
}

void drop_repeated_owners(Json& object, OwnersFrom from, std::vector<std::string>& warnings) {
  const Json& owners = member(member(object, "metadata"), "ownerReferences");
  if (owners.size() < 2) return;
  Json kept = Json::array();
  std::set<std::string> seen;
  std::vector<std::string> repeated;
  for (const Json& owner : owners) {
    if (seen.insert(owner.dump()).second) {
      kept.push_back(owner);
    } else {
      repeated.push_back(text_at(owner, "uid"));
    }
  }
  if (repeated.empty()) return;
  object["metadata"]["ownerReferences"] = std::move(kept);
  warnings.push_back(fmt::format(
      ".metadata.ownerReferences contains duplicate entries{}; API server dedups owner references in 1.20+, and may "
      "reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: {}",
      from == OwnersFrom::kAdmission ? " after mutating admission happens" : "", fmt::join(repeated, ", ")));
}

Result<void> take_namespace(const RequestContext& ctx, const api::KindInfo& kind, Json& object) {
  auto& metadata = object["metadata"];
  if (!metadata.is_object()) metadata = Json::object();
  if (!kind.is_namespaced) {
    metadata.erase("namespace");
    return {};
  }
  const auto& given = text_at(metadata, "namespace");
  if (!given.empty() && given != ctx.info.namespace_) {
    return failure(
        api::bad_request("the namespace of the provided object does not match the namespace sent on the request"));
  }
  metadata["namespace"] = ctx.info.namespace_;
  return {};
}

}  // namespace kubeloop::apiserver
