// The feature gate StrictIPCIDRValidation: the older fields of the API refuse ambiguous addresses and networks, such as
// 010.0.0.1 and 10.0.0.1/8. Most fields may keep a value that is stored already. Pure. Source: the callers of
// IsValidIPForLegacyField and IsValidCIDRForLegacyField in Kubernetes.
#pragma once
#include <string>
#include <string_view>

#include "libs/api/names.hpp"
#include "libs/api/rules/validate.hpp"

namespace kubeloop::apiserver {

using AddressCheck = api::Messages (*)(std::string_view text);

// With the gate, adds the errors of `check` for the string `at`, which they call `path`. There are none if the stored
// object has this value in the same field, at any position of the lists on the way. Spaces around a value do not count.
void check_added_address(const api::FieldValue& at, const std::string& path, AddressCheck check,
                         api::Findings& findings);

// The functions that make the warnings of unusual forms, in the words that go with these gates.
AddressCheck ip_warner(const api::FeatureGates& gates);
AddressCheck cidr_warner(const api::FeatureGates& gates);

}  // namespace kubeloop::apiserver
