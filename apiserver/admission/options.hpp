// Which of the admission plugins that are off by default are enabled, and how plugins are configured: what
// --enable-admission-plugins and --admission-control-config-file say. HubOptions::admission holds it.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "apiserver/admission/pod-security/standards.hpp"
#include "apiserver/request/expiring_cache.hpp"
#include "libs/base/env.hpp"

namespace kubeloop::apiserver {

struct HubOptions;
class OutsideServer;

using NameSet = std::set<std::string, std::less<>>;

struct PodSecurityOptions {
  pod_security::Modes defaults;
  NameSet exempt_users, exempt_namespaces, exempt_runtime_classes;
};

// The server of ImagePolicyWebhook, and what it has answered.
struct ImagePolicy {
  static constexpr std::size_t kMaxCachedAnswers = 1024;
  struct Answer {
    bool is_allowed = false;
    std::string reason;
    std::map<std::string, std::string> audit_annotations;
  };

  std::string kubeconfig_path;
  std::shared_ptr<OutsideServer> server;
  Duration allowed_ttl = std::chrono::minutes(5);
  Duration refused_ttl = std::chrono::seconds(30);
  Duration retry_backoff = std::chrono::milliseconds(500);
  bool allows_on_failure = false;
  ExpiringCache<Answer> answers{kMaxCachedAnswers};
};

// One limit of EventRateLimit, with a token bucket for each key of its type.
struct EventLimit {
  struct Bucket {
    double tokens = 0;
    Instant counted_at;
  };

  explicit EventLimit(std::size_t max_buckets) : buckets(max_buckets) {}

  std::string type;  // Server, Namespace, User or SourceAndObject
  double per_second = 0;
  double burst = 0;
  ExpiringCache<Bucket> buckets;
};

struct AdmissionOptions {
  NameSet enabled;
  PodSecurityOptions pod_security;
  // For PodNodeSelector: by namespace, all that its pods may select; and clusterDefaultNodeSelector.
  std::map<std::string, std::string, std::less<>> node_selectors;
  // These change while the hub runs. They are set if their plugins are enabled.
  std::shared_ptr<ImagePolicy> image_policy;
  std::vector<std::shared_ptr<EventLimit>> event_limits;
};

// The defaults if the hub has none.
const AdmissionOptions& admission_options(const HubOptions& options);

// Takes the value of --enable-admission-plugins: "NodeRestriction,AlwaysPullImages". Returns why it is invalid, or "".
std::string enable_admission_plugins(HubOptions& options, const std::string& names);
// The same where there can be no configuration file: plugins that need one are refused.
std::string enable_unconfigured_plugins(HubOptions& options, const std::string& names);

// Reads an AdmissionConfiguration, and the files that it names, into `options`, for the plugins that run. `path` may be
// "". It is an error (400, with file and line) if a plugin lacks a configuration that it needs. ImagePolicy::server is
// left to the caller.
Result<void> read_admission_configuration(const std::string& path, HubOptions& options);

using NodeSelector = std::map<std::string, std::string>;
// Parses "zone=a,disk=ssd". The error is a 500 with Kubernetes' message (pod_node_selector.cpp).
Result<NodeSelector> parse_node_selector(std::string_view text);

}  // namespace kubeloop::apiserver
