// What a check leaves out: objects that cannot run here, and findings that may be due to what kubeloop does not know.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "features/manifests/render/application_rendering.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

// The warning `no-workload`, if there is no built-in workload, but a custom resource, which may stand for one.
std::optional<FileFinding> no_workload_finding(const Manifests& manifests);

// The workloads of one cluster so far, by their kinds, namespaces and names.
using SeenWorkloads = std::map<std::string, std::shared_ptr<const Manifest>>;

// The custom resources that make pods, and the workloads that one of `manifests` replaces. `space` is the namespace for
// objects without one.
std::vector<LeftOut> objects_left_out(const Manifests& manifests, const std::string& space, SeenWorkloads& seen);

// The Jobs and pods that the step's tool runs only for a deletion, a rollback or a failed sync.
std::vector<LeftOut> hooks_left_out(const ApplyStep& step);

// For a chart that renders no object, and for one whose values are not validated.
LeftOut empty_chart_left_out(const std::string& chart);
LeftOut schema_left_out(const std::string& chart);

// What kubeloop does not see of a cluster.
struct UnseenParts {
  std::vector<std::string> names;  // of what is deployed there, but was not rendered
  std::set<std::string> namespaces;
  bool has_unknown_nodes = false;  // nobody has described them
};

// An error that rests on a made-up value moves to its object's `unchecked`, and a doubtful warning to its `guesses`.
// Returns the other doubtful errors, which leave their objects unjudged.
std::vector<LeftOut> excuse_doubtful_causes(const RenderedApplication& rendered, const UnseenParts& unseen,
                                            Diagnosis& diagnosis);

}  // namespace kubeloop::simulator
