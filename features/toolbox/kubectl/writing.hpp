// What the commands of kubectl that write have in common: how they read flags, make objects, send changes and report.
// All functions give up (flags.hpp) if they cannot do their work.
#pragma once
#include "features/toolbox/kubectl/verbs.hpp"

namespace kubeloop::kubelet_sim::kubectl {

inline constexpr const char* kChangeCause = "kubernetes.io/change-cause";

// creating.cpp
// The suffix of a generated name: ten characters of the SHA-256 of the content as Go writes it in JSON, without vowels.
std::string content_hash(const Json& content);

// writing.cpp
// Of flags such as --verb=get,list and --labels=a=b,c=d, which may be repeated.
Words list_in_flag(const Flags& flags, const std::string& name);
Json pairs_in_flag(const Flags& flags, const std::string& name);
// Of a flag such as --limits=cpu=1,memory=1Gi, in their canonical form.
Json quantities_in_flag(const Flags& flags, const std::string& name);
// "80" is a number, "http" and "50%" are strings.
Json number_or_name(std::string_view text);
// A LabelSelector for "app=web,tier in (a,b)".
Json selector_from_text(const std::string& text);
// The words that name objects, and those after them that have one of the `marks` or end with "-".
std::pair<Words, Words> split_off_changes(const Words& words, std::string_view marks, std::string_view noun);
// Where the objects of a kind have the spec of their pods. Nothing if they have none.
std::optional<Json::json_pointer> pod_spec_pointer(const Kind& kind);
// The merge patch that turns `before` into `after`.
Json merge_difference(const Json& before, const Json& after);
// `type` is "json", "merge" or "strategic".
Json patched_locally(const Target& target, const std::string& type, const Json& patch);
// By --overrides and --override-type.
void apply_overrides(Invocation& run, Target& target);
// With --record, notes the command line as the cause of the change.
void record_command(const Invocation& run, Json& object);

// Whether --local or --dry-run=client keeps a change from the server.
bool stays_on_client(const Invocation& run);
// Like Invocation::write_query(), with the field validation of --validate.
std::string validated_query(const Invocation& run, const std::string& manager);
// Sends what differs between `target.manifest` and `changed`, unless it stays on the client. Returns the result.
Json send_change(Invocation& run, const Target& target, Json changed, const std::string& manager);
// Creates `target.manifest`, unless this is a dry run on the client. Returns the result.
Json send_creation(Invocation& run, Target target, const std::string& manager);
// Puts `error when WHAT "FILE": ` before the message of the server.
void while_doing(const Target& target, std::string_view what, const std::function<void()>& work);

// Version 1 of a built-in kind, with the only word as its name.
Target new_object(Invocation& run, const Words& words, const std::string& group, const std::string& name);
// Five characters, as after a generateName.
std::string random_name_suffix(Shell& shell);
Json new_container(const Invocation& run, const std::string& name, const std::string& image);
// Creates an object that was made from flags, and reports it.
void create_object(Invocation& run, Target target, const std::string& manager, const std::string& done = "created");
// The same, with "failed to create WHAT " before the message of the server.
void create_from_flags(Invocation& run, const Target& target, const std::string& what);

// typed_objects.cpp. The real kubectl holds many objects in Go structs, which shows in what it prints.
// The object of a built-in kind without unknown fields, and with the empty ones that Go never omits.
Json as_typed(const Target& target);
// The same, and with --save-config it has the annotation from which kubectl apply starts.
Json as_generated(const Invocation& run, Target target);
// Like Invocation::report(), but separates YAML documents.
void report_object(Invocation& run, const Target& target, const Json& object, const std::string& what);
// The same, and JSON has its fields in the order of the struct.
void report_typed(Invocation& run, const Target& target, const Json& object, const std::string& what);

// roles.cpp: of --user, --group and --serviceaccount.
Json subjects_in_flags(const Flags& flags);
// manifests.cpp: those of -f, for a command that takes no other operands.
std::vector<Target> required_manifests(Invocation& run, const Words& words, std::string_view verb);
// applying.cpp: the object after `target.manifest` has been applied to `live`, which exists.
Json send_client_apply(Invocation& run, const Target& target, const Json& live, const std::string& query);
// waiting.cpp
// By --cascade, --grace-period and --dry-run. Only `is_forced` allows a grace period of 0.
Json delete_options_of(const Invocation& run, bool is_forced);
// Deletes those that exist, by --cascade, --grace-period and --timeout, and waits until they are gone.
void delete_for_replacement(Invocation& run, const std::vector<Target>& targets, bool reports);

// running.cpp
void require_node(const Invocation& run);
// "POD" or "TYPE/NAME", as the server has it.
Target pod_named(Invocation& run, const std::string& word);
// Gives up unless the API server allows the request: "exec?...", "attach?..." or "portforward". That passes
// authorization, admission and the audit log.
void ask_for_stream(Invocation& run, const Target& pod, const std::string& request);
// The pod's node, after that.
const Machine& node_for_stream(Invocation& run, const Target& pod, const std::string& request);
// The running container, if the API server lets the user run that command in it.
std::shared_ptr<Container> enter_for_command(Invocation& run, const Target& pod, const Words& command);
// Waits until the container has started, and prints all that it prints until it ends.
void attach_from_start(Invocation& run, Target pod, const std::string& container);

}  // namespace kubeloop::kubelet_sim::kubectl
