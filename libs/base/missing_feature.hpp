// The error for something that needs a directory of features/, in a build without it.
#pragma once
#include <string>

#include "libs/base/result.hpp"

namespace kubeloop {

// `what` is the subject of the sentence: "the step diagnose".
inline std::unexpected<Status> missing_feature(const std::string& what, const std::string& feature) {
  return failure(501, "NotImplemented", what + " needs the feature \"" + feature + "\", which this build lacks");
}

}  // namespace kubeloop
