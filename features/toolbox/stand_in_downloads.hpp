// What kubectl, curl, wget and apt get from the catalogue in place of a download. Each function warns on the shell's
// stderr of the stand-in that it gives.
#pragma once
#include <expected>

#include "features/toolbox/catalogue/catalogue.hpp"

namespace kubeloop::kubelet_sim {
class Shell;
}

namespace kubeloop::kubelet_sim::stand_ins {

// `address` is one of the entry's.
std::string manifest_of(Shell& shell, const Entry& entry, const std::string& address);
// These two are for ToolboxPrograms, which explains them.
std::expected<std::string, std::string> download_file(Shell& shell, const std::string& url);
bool provides_package(Shell& shell, const std::string& name);

}  // namespace kubeloop::kubelet_sim::stand_ins
