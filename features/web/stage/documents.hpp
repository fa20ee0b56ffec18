// The YAML and the Events of objects, as the web UI shows them. All objects must come from an ObjectRecord, which has
// masked the values of Secrets. Pure.
#pragma once
#include <string>

#include "clusters/flow/object_record.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxShownEvents = 30;  // of one object: the latest

// The object as YAML, without managedFields, as kubectl shows it. Long text is cut, with a comment that says so.
std::string shown_yaml(const RecordedChange& change);
// "Warning BackOff (3 times): Back-off restarting failed container"
std::string shown_event(const nlohmann::json& event);

// For a recording: {"yaml": {KEY: [[revision, text], ...]}, "events": {UID: [[revision, text], ...]}}, the oldest
// first. Where room is short, the last state of an object goes before its earlier ones. Those that were replaced
// before `first_revision`, while the cluster started, are left out. A recording that is cut has less room.
nlohmann::json recorded_documents(const ObjectRecord& objects, std::uint64_t first_revision, bool is_cut);

}  // namespace kubeloop::simulator
