// Reads the dumps that `kubeloop import` and `kubeloop whatif` are given, and shows how far it is.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "clusters/import/import.hpp"
#include "kubeloop/command_runtime.hpp"

namespace kubeloop::cli {

// Leaves the dump settled, and with its gaps. `release` replaces that of the dump. An Interruption must be
// alive, and `terminal` must outlive the dump.
Result<void> read_dumps(const std::vector<std::string>& paths, bool follows_watch,
                        std::optional<KubernetesRelease> release, simulator::Dump& dump, Terminal& terminal);

Status interrupted_after(std::size_t objects);

// import.cpp. Writes state.json, and beside it the scenario and the cluster file unless they exist.
Result<void> write_imported(const std::filesystem::path& folder, const std::string& state);
Result<void> check_has_no_state(const std::filesystem::path& folder);

}  // namespace kubeloop::cli
