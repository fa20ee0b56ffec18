// What the checks of references share: they look objects up in the same way, and collect their findings in one list.
#pragma once
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "features/manifests/references/references.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator::references {

using diagnosis::Evidence;
using diagnosis::Finding;
using diagnosis::Part;
using diagnosis::Rule;

enum class Severity { kError, kWarning };

struct Pass {
  Evidence& evidence;
  Knowledge knowledge;
  std::vector<RootCause> found{};

  // The object that `name` names, in the namespace of the object that has this field. A manifest that the API server
  // has rejected counts as it is written: its rejection is reported anyway.
  Part lookup(const std::string& plural, const Part& name);
  // The keys of a ConfigMap or Secret; nothing if it is missing, or if they are not known.
  std::optional<std::set<std::string>> known_keys(const std::string& plural, const Part& name);
  // Reports `name` unless it is empty or there is such an object.
  void check_name(const std::string& plural, const Part& name, Severity severity = Severity::kError,
                  Rule rule = Rule::kMissingObject);
  void warn(RootCause cause) { found.push_back(diagnosis::as_warning(std::move(cause))); }
};

// A custom resource or a rejected manifest may have no namespace.
std::string namespace_of(const Part& part);

// --- pod_references.cpp. `pod` is a Pod or a pod template.
void check_pod(Pass& pass, const Part& pod);

// --- variable_references.cpp
void check_variables(Pass& pass, const Part& container);

// --- port_references.cpp
void check_service(Pass& pass, const Part& service);
// For an Ingress or a route of the Gateway API. Ignores other objects.
void check_backends(Pass& pass, const Part& object);
// For a ServiceMonitor or a PodMonitor of the Prometheus operator.
void check_monitor(Pass& pass, const Part& monitor);

}  // namespace kubeloop::simulator::references
