// Writes objects as YAML and Events as lines, and chooses those that a recording has room for.
#include "features/web/stage/documents.hpp"

#include <fmt/format.h>

#include <ranges>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxShownYamlBytes = 64U << 10;
constexpr std::size_t kMaxShownEventBytes = 1000;
constexpr std::size_t kMaxRecordedYamlBytes = 1U << 20;
constexpr std::size_t kMaxRecordedEventBytes = 512U << 10;
constexpr std::size_t kShareIfCut = 4;  // of both, one part in so many

json recorded_yaml(const ObjectRecord& objects, std::uint64_t first_revision, std::size_t room) {
  std::map<std::string, std::map<std::uint64_t, std::string>> states;
  std::size_t bytes = 0;
  // Last states go before earlier ones, and within each, pods go last: there may be thousands.
  std::multimap<std::pair<bool, bool>, const ObjectRecord::Changes::value_type*> ranked;
  std::map<std::string_view, std::uint64_t> later;  // the revision of the next state
  for (const auto& entry : std::views::reverse(objects.changes())) {
    const RecordedChange& change = entry.second;
    if (change.key.starts_with("events/") || change.type == "DELETED") continue;
    const std::uint64_t next = std::exchange(later[change.key], entry.first);
    if (next == 0 || next >= first_revision)
      ranked.emplace(std::pair(next != 0, change.key.starts_with("pods/")), &entry);
  }
  for (const auto& [rank, entry] : ranked) {
    if (bytes >= room) break;
    bytes += (states[entry->second.key][entry->first] = shown_yaml(entry->second)).size();
  }
  return states;
}

json recorded_events(const ObjectRecord& objects, std::size_t room) {
  std::map<std::string, std::map<std::uint64_t, std::string>> lines;
  std::size_t bytes = 0;
  for (const auto& [revision, change] : std::views::reverse(objects.changes())) {
    if (bytes >= room) break;
    if (!change.key.starts_with("events/") || change.type != "ADDED") continue;
    const json event = change.parsed();
    auto& own = lines[api::text_at(api::member_of(event, "involvedObject"), "uid")];
    if (own.size() < kMaxShownEvents) bytes += (own[revision] = shown_event(event)).size();
  }
  return lines;
}

}  // namespace

std::string shown_yaml(const RecordedChange& change) {
  json object = change.parsed();
  if (api::member_of(object, "metadata").is_object()) object["metadata"].erase("managedFields");
  std::string yaml = api::to_yaml(object);
  if (yaml.size() <= kMaxShownYamlBytes) return yaml;
  return fmt::format("{}\n# The rest is left out.\n", utf8_prefix(yaml, kMaxShownYamlBytes));
}

std::string shown_event(const json& event) {
  const auto count = api::number_at(event, "count");
  return fmt::format("{} {}{}: {}", api::text_at(event, "type"), api::text_at(event, "reason"),
                     count > 1 ? fmt::format(" ({} times)", count) : "",
                     utf8_prefix(api::text_at(event, "message"), kMaxShownEventBytes));
}

json recorded_documents(const ObjectRecord& objects, std::uint64_t first_revision, bool is_cut) {
  const std::size_t share = is_cut ? kShareIfCut : 1;
  return {{"yaml", recorded_yaml(objects, first_revision, kMaxRecordedYamlBytes / share)},
          {"events", recorded_events(objects, kMaxRecordedEventBytes / share)}};
}

}  // namespace kubeloop::simulator
