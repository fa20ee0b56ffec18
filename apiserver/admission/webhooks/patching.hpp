// Applies the JSON patch of a mutating webhook to the object that it was sent, and checks what comes out. Pure.
#pragma once
#include <string>

#include "apiserver/admission/review.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

struct PatchedObject {
  Json object;  // decoded, with the schema's defaults
  bool is_changed = false;
  std::string warning;  // "": none
};
// `kind` is that of `object`. The errors are Kubernetes', with the code 500: no failure policy ignores them.
Result<PatchedObject> apply_webhook_patch(const api::Schema& schema, const ObjectKind& kind, const Json& object,
                                          const Json& operations);

// After the webhooks: restores or refuses what the request itself has settled, such as the namespace.
Result<void> check_patched_metadata(const AdmissionAttributes& attributes);

}  // namespace kubeloop::apiserver
