// The base of the admission plugins that run only if --enable-admission-plugins names them.
#pragma once
#include "apiserver/admission/options.hpp"
#include "apiserver/admission/plugins.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {

class OptionalPlugin : public AdmissionPlugin {
 public:
  bool is_enabled(const HubOptions& options) const final {
    return options.admission && options.admission->enabled.contains(name());
  }

 protected:
  static bool creates_or_updates(const AdmissionAttributes& a) {
    return a.operation == Operation::kCreate || a.operation == Operation::kUpdate;
  }
};

}  // namespace kubeloop::apiserver
