// How a tool writes one object, by its settings and the object's annotations. Pure.
// Sources: Helm's pkg/kube, Flux's pkg/ssa, and Argo CD's gitops-engine/pkg/sync.
#pragma once
#include <cstdint>

#include "features/manifests/install/step_object.hpp"
#include "scenario-runner/steps/apply.hpp"

namespace kubeloop::simulator {

struct ApplyMethod {
  enum class Recreation : std::uint8_t { kNever, kIfRejected, kAlways };

  ApplyOptions options{.is_strict = true};
  Recreation recreation = Recreation::kNever;  // when an object that exists is deleted, and created again
  bool skips_existing = false;
  bool drops_unknown_fields = false;  // where other tools fail
};

// `earlier` is the version of the object that is installed, or null.
ApplyMethod apply_method_of(StepObject object, const nlohmann::json& earlier);

// Whether the object stays in the cluster when the next version no longer has it.
bool is_kept_when_dropped(StepObject object);

}  // namespace kubeloop::simulator
