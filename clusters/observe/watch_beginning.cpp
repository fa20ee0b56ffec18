// Checks the beginning of a watch without a resourceVersion: the hub must send all existing objects, then a bookmark
// with their revision. A part of the checker "watch-guarantees" (watch_guarantees.hpp).
#include <fmt/core.h>

#include "clusters/observe/watch_guarantees.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::string_view kEnd = R"("k8s.io/initial-events-end":"true")";

}  // namespace

void WatchGuarantees::take_initial(Stream& stream, const WatchLine& line, Instant at) {
  bool is_end = line.type == "BOOKMARK" && line.object->text().find(kEnd) != std::string::npos;
  if (is_end) {
    check_initial(stream, line.revision, at);
    return;
  }
  if (line.type != "ADDED") {  // no bookmark follows, so the revision of this state is unknown
    stream.phase = Phase::kUnchecked;
    stream.initial.clear();
    return;
  }
  std::string text = line.object->text();
  auto metadata = client::find_member(text, "metadata");
  auto namespace_ = unquoted(client::find_member(metadata, "namespace"));
  auto name = unquoted(client::find_member(metadata, "name"));
  apiserver::Header header;
  header.resource = stream.resource;
  header.namespace_ = namespace_;
  header.name = name;
  auto title = object_name(header);
  if (!stream.initial.emplace(title, line.revision).second) {
    fail(stream, fmt::format("begins with {} twice", title), line.revision, at);
    return;
  }
  auto* stored = ledger().find(stream.resource, namespace_, name);
  if (!stored || stored->revision != line.revision) return;
  if (is_state_at(*line.object, LoggedState{stored->header, stored->object}, line.revision)) return;
  fail(stream,
       fmt::format("begins with {} in a different state than was committed at revision {}", title, line.revision),
       line.revision, at);
}

// What the stream must have shown at that revision: the current state with all later commits undone.
std::map<std::string, apiserver::Revision> WatchGuarantees::state_at(const Stream& stream,
                                                                     apiserver::Revision revision) const {
  std::map<std::string, apiserver::Revision> out;
  for (const auto* change : ledger().list(stream.resource, stream.selection.namespace_)) {
    if (stream.selection.matches(*change->header)) out[object_name(*change->header)] = change->revision;
  }
  const WatchLog& log = *stream.log;
  auto begin = std::max(log.index_after(revision), log.first());
  for (auto index = log.end(); index > begin; --index) {
    const auto& entry = log.at(index - 1);
    if (entry.before.header && stream.selection.matches(*entry.before.header)) {
      out[entry.name()] = entry.previous;
    } else {
      out.erase(entry.name());
    }
  }
  return out;
}

void WatchGuarantees::check_initial(Stream& stream, apiserver::Revision revision, Instant at) {
  if (revision > head_) {
    fail(stream, fmt::format("begins as of revision {}, but {} is the last that is durable", revision, head_), revision,
         at);
    return;
  }
  auto delivered = std::move(stream.initial);
  stream.initial.clear();
  begin_following(stream, revision);
  if (revision < stream.log->forgotten()) return;
  auto expected = state_at(stream, revision);
  if (delivered == expected) return;
  for (const auto& [object, at_revision] : expected) {
    auto it = delivered.find(object);
    if (it == delivered.end()) {
      fail(stream, fmt::format("begins as of revision {} without {}, which was at {}", revision, object, at_revision),
           at_revision, at);
      return;
    }
    if (it->second != at_revision) {
      fail(stream,
           fmt::format("begins as of revision {} with {} at {}, it was at {}", revision, object, it->second,
                       at_revision),
           at_revision, at);
      return;
    }
  }
  for (const auto& [object, at_revision] : delivered) {
    if (expected.contains(object)) continue;
    fail(stream,
         fmt::format("begins as of revision {} with {} at {}, which does not exist or is not selected", revision,
                     object, at_revision),
         at_revision, at);
    return;
  }
}

}  // namespace kubeloop::simulator
