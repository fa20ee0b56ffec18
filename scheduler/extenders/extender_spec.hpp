// An extender is a web service that the scheduler asks after its own plugins: to filter nodes, to score them, to review
// a preemption, or to bind the pod. This is its entry in the configuration, with the field names that it has there.
#pragma once
#include <boost/describe.hpp>

#include <algorithm>
#include <string>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::scheduler {

inline constexpr Duration kDefaultExtenderTimeout = std::chrono::seconds(5);
inline constexpr Duration kMaxExtenderTimeout = std::chrono::hours(1);

struct ManagedResource {
  std::string name;
  bool ignoredByScheduler = false;  // NodeResourcesFit does not check it
};
BOOST_DESCRIBE_STRUCT(ManagedResource, (), (name, ignoredByScheduler))

struct ExtenderTls {
  bool insecure = false;
  std::string serverName, certFile, keyFile, caFile;
  std::string certData, keyData, caData;  // PEM in base64; these take precedence over the files
};
BOOST_DESCRIBE_STRUCT(ExtenderTls, (), (insecure, serverName, certFile, keyFile, caFile, certData, keyData, caData))

struct ExtenderSpec {
  std::string urlPrefix;
  std::string filterVerb, prioritizeVerb, preemptVerb, bindVerb;  // the last part of the URL; "" = not asked
  std::int64_t weight = 0;
  bool enableHTTPS = false;
  ExtenderTls tlsConfig;
  std::string httpTimeout;
  bool nodeCacheCapable = false;                  // it gets names and uids instead of whole nodes and victims
  std::vector<ManagedResource> managedResources;  // if there are any, it is asked only about pods that use one
  bool ignorable = false;                         // when it fails, the decision goes on without it

  Duration timeout() const {
    const Duration given = parse_go_duration(httpTimeout).value_or(Duration::zero());
    return given > Duration::zero() ? std::min(given, kMaxExtenderTimeout) : kDefaultExtenderTimeout;
  }
};
BOOST_DESCRIBE_STRUCT(ExtenderSpec, (),
                      (urlPrefix, filterVerb, prioritizeVerb, preemptVerb, bindVerb, weight, enableHTTPS, tlsConfig,
                       httpTimeout, nodeCacheCapable, managedResources, ignorable))

}  // namespace kubeloop::scheduler
