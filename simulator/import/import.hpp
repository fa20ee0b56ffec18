// Makes the start state of a simulated cluster from a dump of a real one (`kubectl get ... -o yaml` or `-o json`).
// The steps, one file each: read what matters for scheduling, make it consistent, redact it on request, and turn it
// into the first contents of the store. docs/regression-testing.md says what is kept.
#pragma once
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/base/result.hpp"
#include "simulator/scenario/cluster_spec.hpp"
#include "simulator/scenario/definitions.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxDumpBytes = 1u << 30;
inline constexpr std::size_t kMaxDumpObjects = 500'000;
inline constexpr int kStateFormat = 1;  // of state.json, which `kubeloop import` writes

// Marks the pods of DaemonSets and static pods, which are never scheduled again.
inline constexpr const char* kPinnedAnnotation = "kubeloop.dev/pinned";

struct Dump {
  std::vector<nlohmann::json> objects;          // their fields have the types that the schema wants
  std::map<std::string, std::size_t> left_out;  // how many, by kind or reason
  // Called before each object with the bytes of the text that are read, and by make_start_state() with the number of
  // objects that are checked. When it returns false, they fail. May be null.
  std::function<bool(std::size_t done, std::size_t all)> goes_on;
};

// read_dump.cpp. Add the objects of a text or a file to `dump`. The error is one line that begins with the path.
Result<void> parse_dump(std::string_view text, const std::string& path, Dump& dump);
Result<void> read_dump(const std::string& path, Dump& dump);

// settle_dump.cpp. Removes and adds what is needed so that no controller begins by undoing the dump, and sorts it.
// A second call changes nothing. 400 when there is no node.
Result<void> settle_dump(Dump& dump);
// "Pod", or for a custom object "Widget.example.com". Also takes an owner reference.
std::string dump_kind(const nlohmann::json& object);
// "Pod/shop/web", "Node//big-1"
std::string dump_key(const nlohmann::json& object);
std::string owner_key(const nlohmann::json& object, const nlohmann::json& reference, const Definitions& definitions);

// custom_objects.cpp.
bool is_custom_object(const nlohmann::json& object);
// Of a custom object or a reference to one. Null when the dump has no definition that serves it.
CustomKindPtr kind_in_dump(const nlohmann::json& object, const Definitions& definitions);
// Removes the conversion webhook, which nobody runs here, and with it all versions but the preferred one.
void settle_definition(nlohmann::json& definition);
std::string storage_version_of(const nlohmann::json& definition);
// Nobody knows which parts of a custom object or its schema are secret. So this leaves of the objects only their
// metadata and replicas, and of the definitions only their names, versions and subresources.
void strip_custom_objects(Dump& dump);

// redact.cpp. Replaces the words in all names, labels and selectors, so that the same things match as before.
// Also strips the custom objects.
void redact(Dump& dump);

// start_state.cpp.
struct StartState {
  std::vector<apiserver::Change> objects;
  WallTime taken_at{};  // no time in the objects is later
};
// `dump` must be settled. 400 for an object that the API server would refuse.
Result<StartState> make_start_state(Dump dump, const std::set<std::string>& rescheduled);
// All steps but redaction.
Result<StartState> load_start_state(const StateFile& file);
// Writes the database with which a new API server starts. 409 when the folder has data already.
Result<void> write_database(const std::vector<apiserver::Change>& objects, const std::string& folder);

}  // namespace kubeloop::simulator
