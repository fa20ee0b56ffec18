// Reads the dumps that a command is given, and shows how far it is.
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/import/import.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/results/result_file.hpp"

namespace kubeloop::cli {

// context_dump.cpp. Fills in `source.listed`, if there is a context. No Interruption may be alive.
Result<void> fetch_context(DumpSource& source, Terminal& terminal,
                           const std::vector<std::string>& kept_annotations = {});

// Leaves the dump settled, and with its gaps. `release` replaces that of the dump. An Interruption must be
// alive, and `terminal` must outlive the dump.
Result<void> read_dumps(DumpSource source, bool follows_watch, std::optional<KubernetesRelease> release,
                        simulator::Dump& dump, Terminal& terminal);
// For a dump that will be written: drop_unlisted_content(), with its warnings. It cannot fail without `whole_kinds`.
Result<void> keep_listed_content(simulator::Dump& dump, const std::vector<std::string>& whole_kinds,
                                 Terminal& terminal);

// Returns the exit code.
int refuse_missing_dump(const char* command, Terminal& terminal);
Status interrupted_after(std::size_t objects);

// import.cpp. Writes state.json, and beside it the scenario and the cluster file unless they exist.
Result<void> write_imported(const std::filesystem::path& folder, const std::string& state,
                            std::vector<DirectoryFile> others = {});
std::string replay_scenario_text(const std::filesystem::path& folder, const std::string& state_file);
// The last part of its path, also for "." and for a directory that does not exist yet.
std::string own_name_of_directory(const std::filesystem::path& folder);
Result<void> check_has_no_state(const std::filesystem::path& folder);

}  // namespace kubeloop::cli
