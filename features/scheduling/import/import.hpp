// Makes the start state of a simulated cluster from a dump of a real one (`kubectl get ... -o yaml` or `-o json`).
// The steps, one file each: read what matters for scheduling, make it consistent, redact it on request, and turn it
// into the first contents of the store. docs/guides/importing.md says what is kept.
#pragma once
#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "clusters/spec/definitions.hpp"
#include "clusters/spec/start_state.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxDumpBytes = 1u << 30;
inline constexpr std::size_t kMaxDumpObjects = 500'000;
// Of state.json, which `kubeloop import` writes. Format 2 has the nodes in the order in which they joined, format 3
// adds the release of Kubernetes, and format 4 the annotations of start_times.hpp.
inline constexpr int kStateFormat = 4;

// The node from which `reschedule` has taken the pod.
inline constexpr const char* kWasOnAnnotation = "kubeloop.dev/was-on";
// From a watch: when this version of the object appears, and when it is deleted.
inline constexpr const char* kArrivesAnnotation = "kubeloop.dev/arrives";
inline constexpr const char* kLeavesAnnotation = "kubeloop.dev/leaves";

// On a pod that had a node, but was not Ready.
inline constexpr const char* kWasUnreadyAnnotation = "kubeloop.dev/was-unready";
// On a workload: the digests of the pod templates that would start no rollout, and the imported fields of the manifest
// that was last applied.
inline constexpr const char* kDigestsAnnotation = "kubeloop.dev/template-digests";
inline constexpr const char* kAppliedAnnotation = "kubeloop.dev/applied";
// On a workload: the value of kDoNotDisruptAnnotation in its template, whose annotations are not kept.
inline constexpr const char* kProtectsPodsAnnotation = "kubeloop.dev/protects-pods";
inline constexpr const char* kDoNotDisruptAnnotation = "karpenter.sh/do-not-disrupt";

// What reading has found that some release lacks. fit_to_release() turns it into gaps.
struct NewerFindings {
  std::map<std::string, KubernetesRelease> fields;  // "Pod.status.resources", with the first release that has it
  std::set<std::string> unknown;                    // to every release: "the kind Widget"
  int minor = 0;                                    // the newest version that the dump comes from
};

// An event of `kubectl get --watch --output-watch-events`.
struct DumpEvent {
  std::string type;
  WallTime time{};  // of the change, as far as the object tells it
  bool is_time_sure = false;
};

class WatchHistory;  // watch_history.hpp

struct Dump {
  StateHeader header;
  WatchHistory* history = nullptr;              // takes the objects of watch events; null: they are refused
  std::vector<nlohmann::json> objects;          // their fields have the types that the schema wants
  std::map<std::string, std::size_t> left_out;  // how many, by kind or reason
  NewerFindings newer;
  bool is_imported = false;  // all of it comes from files that `kubeloop import` has written
  // Called before each object with the bytes of the text that are read, and by make_start_state() with the number of
  // objects that are checked. When it returns false, they fail. May be null.
  std::function<bool(std::size_t done, std::size_t all)> goes_on;
};

// read_dump.cpp. Adds the objects of a text to `dump`. The error is one line that begins with the path.
Result<void> parse_dump(std::string_view text, const std::string& path, Dump& dump);
// The same for a parsed array of objects. The error has no path.
Result<void> take_objects(nlohmann::json objects, Dump& dump);
// dump_files.cpp. The same for a file, which may be packed with gzip, or for all YAML and JSON below a folder.
Result<void> read_dump(const std::string& path, Dump& dump);
Result<std::string> read_dump_text(const std::string& path);

// dump_release.cpp. A dump is read with the fields of the newest release. This removes those that its own release
// lacks, and adds the gaps that say so. Returns the paths of the fields. A second call changes nothing.
std::vector<std::string> fit_to_release(Dump& dump);
// The served kind with exactly this name, or null.
const api::KindInfo* kind_in_release(std::string_view name, KubernetesRelease release);

// settle_dump.cpp. Fits the dump to its release. Removes and adds what is needed so that no controller begins by
// undoing the dump, and sorts it. A second call changes nothing. 400 when there is no node.
Result<void> settle_dump(Dump& dump);
// "Pod", or for a custom object "Widget.example.com". Also takes an owner reference.
std::string dump_kind(const nlohmann::json& object);
inline bool is_webhook_configuration(std::string_view kind) {
  return kind == "MutatingWebhookConfiguration" || kind == "ValidatingWebhookConfiguration";
}
// "Pod/shop/web", "Node//big-1"
std::string dump_key(const nlohmann::json& object);
std::string owner_key(const nlohmann::json& object, const nlohmann::json& reference, const Definitions& definitions);

// "" when it has none.
const std::string& annotation_of(const nlohmann::json& object, const char* name);
using DumpIndex = std::map<std::string, nlohmann::json>;  // by dump_key(), with "@TIME" for what arrives later
// Does nothing if the index has such an object, or `name` is empty.
void add_missing(DumpIndex& index, const char* version, const char* kind, const std::string& name,
                 nlohmann::json object);

// settle_pods.cpp. Adds to the pod and to the index what its owner, classes and claims need.
void settle_pod(nlohmann::json& pod, DumpIndex& index);
// What decides about the pods but is not in the settled dump.
std::vector<std::string> find_gaps(const Dump& dump);

// For a pod or a template. Removes the volumes and restart rules that do not matter for scheduling.
void drop_plain_parts(nlohmann::json& pod);
// dump_release.cpp. The only restart rules that matter are those that restart all containers.
bool is_restart_of_all(const nlohmann::json& rule);
// state_maker.cpp. Replaces what was not imported but is required.
void complete_spec(nlohmann::json& object);

// applied_version.cpp.
bool has_rollouts(std::string_view kind);
// Six hex digits.
std::string short_digest(const nlohmann::json& value);
// The same for the whole pod template, with its defaults.
std::string template_digest(nlohmann::json workload);
// The same for the parts of a StatefulSet's claim templates that are not imported; "" if it has no such template.
inline constexpr const char* kClaimsDigestPrefix = "claims-";
std::string claim_templates_digest(const nlohmann::json& workload);
// Sets kDigestsAnnotation and kAppliedAnnotation. The workload must still have all its fields.
struct KeptFields;
void note_applied_version(nlohmann::json& workload, const KeptFields& kept);
void forget_applied_version(nlohmann::json& object);

// custom_objects.cpp.
bool is_custom_object(const nlohmann::json& object);
// Of a custom object or a reference to one. Null when the dump has no definition that serves it.
CustomKindPtr kind_in_dump(const nlohmann::json& object, const Definitions& definitions);
// A NodePool of Karpenter, which is imported even without its definition, because it has the limits of its nodes.
bool is_karpenter_pool(const nlohmann::json& object);
void add_karpenter_definition(Dump& dump);
// Removes the conversion webhook, which nobody runs here, and with it all versions but the preferred one.
void settle_definition(nlohmann::json& definition);
std::string storage_version_of(const nlohmann::json& definition);
// Nobody knows which parts of a custom object or its schema are secret. So this leaves of the objects only their
// metadata and replicas, and of the definitions only their names, versions and subresources.
void strip_custom_objects(Dump& dump);

// redact.cpp. Replaces the words in all names, labels and selectors, so that the same things match as before.
// Also strips the custom objects.
// `configurations` are KubeSchedulerConfigurations, whose names get the same codes.
void redact(Dump& dump, std::span<nlohmann::json> configurations = {});
// A name in the configuration that redaction would have replaced; "" if there is none.
std::string find_unredacted_name(nlohmann::json configuration);

// start_state.cpp.
// `dump` must be settled. 400 for an object that the API server would refuse.
Result<StartState> make_start_state(Dump dump, const StateOptions& options);
apiserver::Change make_change(const api::KindInfo& kind, std::string key, nlohmann::json object,
                              apiserver::Revision revision = 1);

// state_file.cpp. `dump` must be settled.
std::string state_text(const Dump& dump);
// Reads only the first line; a header without a format if that is not as state_text() writes it.
StateHeader peek_state_header(const StateFile& file);
// The file as a state of an earlier Kubernetes, whose gaps name the fields that it has lost.
Result<StateFile> lowered_state(StateFile file, KubernetesRelease release);
// All steps but redaction.
Result<StartState> load_start_state(const StateFile& file, const StateOptions& options);
// The same, several times faster and without holding all objects at once, for a file that is as state_text() wrote it.
// It checks only the types of the fields. Nothing for any other file; `options.take` may have been called then.
std::optional<StartState> load_written_state(const StateFile& file, const StateOptions& options);

}  // namespace kubeloop::simulator
