// Applies the JSON patch of a mutating webhook to the object that it was sent, and checks what comes out of that or of
// the mutation of a policy. Pure.
#pragma once
#include <string>

#include "apiserver/admission/review.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

struct PatchedObject {
  Json object;  // decoded, with the schema's defaults
  bool is_changed = false;
  std::string warning;                      // "": none
  std::vector<std::string> unknown_fields;  // of a built-in kind, which have been dropped: `unknown field "spec.a"`
};
// The object with its managers as JSON, not as text.
Json patchable_form(const Json& object);
// Decodes `changed`, which a patch has made of `sent`, the patchable_form() of `object`. Errors are as below.
Result<PatchedObject> settle_patched_object(const api::Schema& schema, const ObjectKind& kind, const Json& object,
                                            const Json& sent, Json changed);
// `kind` is that of `object`. The errors are Kubernetes', with the code 500: no failure policy ignores them.
Result<PatchedObject> apply_webhook_patch(const api::Schema& schema, const ObjectKind& kind, const Json& object,
                                          const Json& operations);

// What to add to the size of the work for run_aside(): a few operations `copy` can make megabytes.
std::size_t work_of_copies(const Json& operations);

// After policies and webhooks: restores or refuses what the request itself has settled, such as the namespace.
Result<void> check_patched_metadata(const AdmissionAttributes& attributes);

}  // namespace kubeloop::apiserver
