// Takes back the findings that may be due to what kubeloop does not know about an application. Pure.
#pragma once
#include <set>
#include <string>

#include "features/manifests/find/application.hpp"
#include "features/manifests/render/application_rendering.hpp"
#include "scenario-runner/diagnosis/diagnosis.hpp"

namespace kubeloop::simulator {

// An error that rests on a made-up value, or on a chart that was not rendered, moves to its object's `unchecked`, and
// such a warning to its `guesses`. Returns whether there was one. `unseen_namespaces` are those into which the
// repository installs something that is not checked.
bool excuse_doubtful_causes(const Application& application, const RenderedApplication& rendered,
                            const std::set<std::string>& unseen_namespaces, Diagnosis& diagnosis);

}  // namespace kubeloop::simulator
