// Reads a KubeSchedulerConfiguration in kube-scheduler's order: decodes it strictly, adds the defaults, validates it,
// and builds each profile once to see whether its plugins fit together. Also turns it into the scheduler's options.
#include "scheduler/config/configuration.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/field_error.hpp"
#include "scheduler/scheduler.hpp"

namespace kubeloop::scheduler {
namespace {

using nlohmann::json;

constexpr const char* kConfigurationVersion = "kubescheduler.config.k8s.io/v1";
constexpr const char* kConfigurationKind = "KubeSchedulerConfiguration";
constexpr std::size_t kMaxErrorsShown = 10;

std::unexpected<Status> misconfigured(std::string message) {
  return failure(400, "BadRequest", std::move(message));
}

Result<json> decode_strictly(const api::Type& type, json value) {
  auto tree = api::to_tree(value.is_null() ? json::object() : std::move(value));
  if (!tree) return failure(tree.error());
  auto decoded = api::decode_struct(type, std::move(*tree), api::Wording::kPatchedDocument);
  if (!decoded) return failure(decoded.error());
  if (!decoded->warnings.empty()) {
    return misconfigured(fmt::format("strict decoding error: {}", fmt::join(decoded->warnings, ", ")));
  }
  api::apply_defaults(type, decoded->object);
  return Result<json>(std::in_place, std::move(decoded->object));
}

// Returns {"PLUGIN": ARGS, ...} for the pluginConfig of profile `number`, and adds the broken rules to `errors`.
Result<json> decode_plugin_args(const json& list, std::size_t number, std::vector<std::string>& errors) {
  json all = json::object();
  for (std::size_t i = 0; i < list.size(); ++i) {
    const std::string name = list[i].value("name", ""), kind = name + "Args";
    const auto path = fmt::format("profiles[{}].pluginConfig[{}]", number, i);
    const auto* own = find_configuration_type(kind);
    const auto& type = own ? *own : *find_configuration_type("NoArgs");
    auto args = decode_strictly(type, api::member_of(list[i], "args"));
    if (!args) {
      return misconfigured(
          fmt::format("decoding .{}: decoding args for plugin {}: {}", path, name, args.error().message()));
    }
    if (const auto given = args->value("kind", kind); given != kind) {
      return misconfigured(
          fmt::format("decoding .{}: args for plugin {} were not of type {}, got {}", path, name, kind, given));
    }
    for (const auto& error : broken_rules(type, *args)) errors.push_back(path + ".args." + error);
    all[name] = std::move(*args);
  }
  return Result<json>(std::in_place, std::move(all));
}

// The valid document with its defaults; its profiles have the form of ProfileSpec.
Result<json> complete_document(json given) {
  const json &version = api::member_of(given, "apiVersion"), &kind = api::member_of(given, "kind");
  const auto wanted = fmt::format("expected {} of {}", kConfigurationKind, kConfigurationVersion);
  if (kind.is_null()) return misconfigured("Object 'Kind' is missing; " + wanted);
  if (version.is_null()) return misconfigured("Object 'apiVersion' is missing; " + wanted);
  if (version != kConfigurationVersion || kind != kConfigurationKind) {
    return misconfigured(fmt::format("no kind {} is registered for version {}; {}", api::printed_value(kind),
                                     api::printed_value(version), wanted));
  }
  const auto& type = *find_configuration_type(kConfigurationKind);
  auto document = decode_strictly(type, std::move(given));
  if (!document) return document;
  json& profiles = (*document)["profiles"];
  if (profiles.size() < 2) profiles[0].emplace("schedulerName", "default-scheduler");
  auto errors = broken_rules(type, *document);
  for (std::size_t i = 0; i < profiles.size() && errors.empty(); ++i) {
    auto args = decode_plugin_args(profiles[i]["pluginConfig"], i, errors);
    if (!args) return args;
    profiles[i]["args"] = std::move(*args);
    profiles[i].emplace("percentageOfNodesToScore", document->at("percentageOfNodesToScore"));
  }
  if (errors.empty()) return document;
  errors.resize(std::min(errors.size(), kMaxErrorsShown));
  return misconfigured(errors.size() == 1 ? errors[0] : fmt::format("[{}]", fmt::join(errors, ", ")));
}

client::LeaderElectionOptions election_in(const json& given) {
  auto election = default_election();
  election.lease_name = given.value("resourceName", election.lease_name);
  election.lease_namespace = given.value("resourceNamespace", election.lease_namespace);
  auto read = [&](const char* key, Duration& target) {
    const Duration value = parse_go_duration(given.value(key, "")).value_or(Duration::zero());
    if (value != Duration::zero()) target = value;
  };
  read("leaseDuration", election.timing.lease_duration);
  read("renewDeadline", election.timing.renew_deadline);
  read("retryPeriod", election.timing.retry_period);
  return election;
}

Result<Configuration> configuration_in(const json& document) {
  Configuration read;
  read.queue.initial_backoff = std::chrono::seconds(document.at("podInitialBackoffSeconds").get<int>());
  read.queue.max_backoff = std::chrono::seconds(document.at("podMaxBackoffSeconds").get<int>());
  const json connection = document.value("clientConnection", json::object());
  read.kubeconfig = connection.value("kubeconfig", "");
  if (const double qps = connection.value("qps", 0.0); qps != 0) read.pace.qps = qps;
  if (const int burst = connection.value("burst", 0); burst != 0) read.pace.burst = burst;
  const json election = document.value("leaderElection", json::object());
  read.is_elected = election.value("leaderElect", true);
  read.election = election_in(election);
  if (auto error = client::timing_error(read.election.timing); read.is_elected && !error.empty()) {
    return misconfigured("leaderElection: " + error);
  }
  std::vector<std::string> ignored;
  for (const auto& extender : api::member_of(document, "extenders")) {
    for (const auto& resource : read.extenders.emplace_back(api::view_of<ExtenderSpec>(extender)).managedResources) {
      if (resource.ignoredByScheduler) ignored.push_back(resource.name);
    }
  }
  std::ranges::stable_sort(read.extenders, {}, &ExtenderSpec::ignorable);
  read.profiles.clear();
  for (const auto& profile : document.at("profiles")) {
    auto& spec = read.profiles.emplace_back(api::view_of<ProfileSpec>(profile));
    if (!ignored.empty()) spec.args.NodeResourcesFit.ignoredResources = ignored;  // kube-scheduler replaces them too
    if (auto made = make_profile(spec); !made) {
      return misconfigured(fmt::format("initializing profiles: creating profile for scheduler name {}: {}",
                                       spec.schedulerName, made.error().message()));
    }
  }
  return read;
}

// Why a scheduler with these gates refuses profile `number`, or "".
std::string problem_with_gates(const ProfileSpec& profile, std::size_t number, const api::FeatureGates& gates) {
  for (const char* point : {"placementGenerate", "placementScore"}) {
    if (!profile.plugins.contains(point) || gates.exists("TopologyAwareWorkloadScheduling")) continue;
    return fmt::format("strict decoding error: unknown field \"profiles[{}].plugins.{}\"", number, point);
  }
  if (!profile.args.VolumeBinding.shape.empty() && !gates.is_on("StorageCapacityScoring")) {
    return fmt::format(
        "profiles[{}]: VolumeBinding: shape: Invalid value: unexpected field `shape`, remove it or turn on the "
        "feature gate StorageCapacityScoring",
        number);
  }
  const ScoringStrategy& strategy = profile.args.NodeResourcesFit.scoringStrategy;
  const bool has_idle_shape =
      strategy.type != "RequestedToCapacityRatio" && !strategy.requestedToCapacityRatio.shape.empty();
  if (!has_idle_shape || !gates.is_on("ScoringStrategyStrictShape")) return "";
  return fmt::format(
      "profiles[{}]: NodeResourcesFit: scoringStrategy.requestedToCapacityRatio: Forbidden: must be nil "
      "when type is not RequestedToCapacityRatio",
      number);
}

}  // namespace

Result<Configuration> parse_configuration(std::string_view text, std::string_view name) {
  auto documents = api::parse_yaml(text, name);
  if (!documents) return failure(documents.error());
  if (documents->size() != 1) {
    return misconfigured(
        fmt::format("{}: has {} documents; expected one {}", name, documents->size(), kConfigurationKind));
  }
  auto document = complete_document(std::move(documents->front().value));
  auto read = document ? configuration_in(*document) : failure(document.error());
  return read ? read : misconfigured(fmt::format("{}: {}", name, read.error().message()));
}

Result<void> check_configuration(std::string_view text, KubernetesRelease release, std::string_view name) {
  if (text.empty()) return {};
  const auto read = parse_configuration(text, name);
  if (!read) return failure(read.error());
  for (std::size_t i = 0; i < read->profiles.size(); ++i) {
    const std::string problem = problem_with_gates(read->profiles[i], i, api::FeatureGates(release));
    if (!problem.empty()) return misconfigured(fmt::format("{}: {} (Kubernetes {})", name, problem, release.text()));
  }
  return {};
}

client::Pace pace_of(client::Pace by_flags, std::optional<client::Pace> by_file) {
  client::Pace pace = by_file.value_or(by_flags);
  pace.is_unlimited = by_flags.is_unlimited;
  return pace;
}

SchedulerOptions options_of(const Configuration& configuration, KubernetesRelease release) {
  SchedulerOptions options;
  options.profiles.clear();
  for (ProfileSpec spec : configuration.profiles) {
    spec.args.gates = api::FeatureGates(release);
    options.profiles.push_back(make_profile(spec).value());
  }
  options.extenders = configuration.extenders;
  options.queue = configuration.queue;
  options.pace = configuration.pace;
  if (configuration.is_elected) options.election = configuration.election;
  return options;
}

SchedulerOptions options_of(std::string_view text, KubernetesRelease release) {
  if (text.empty()) return options_of(Configuration{.election = default_election()}, release);
  return options_of(parse_configuration(text).value(), release);
}

}  // namespace kubeloop::scheduler
