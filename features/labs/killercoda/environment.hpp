// Makes a kubeadm cluster look like Killercoda's, and runs a scenario's scripts as Killercoda does: in bash, as root,
// on the first node. These functions only write the texts that the simulation then runs. Pure.
#pragma once
#include <optional>
#include <set>
#include <string>

#include "features/labs/killercoda/index.hpp"

namespace kubeloop::lab::killercoda {

struct Backend {
  bool has_second_node = false;
  bool has_cluster = true;  // on Killercoda; here there always is one
  std::string difference;   // from what runs here, as a sentence; may be empty
};
// Nothing for an image that cannot be imitated.
std::optional<Backend> find_backend(const std::string& image);

// As a lab's setup.yaml.
std::string setup_for(const Backend& backend);
// For each node: /etc/killercoda/host, the URL of a port with the word PORT in place of its number.
std::map<std::string, WorkFile> host_files(const std::string& node);
// For the first node: placeholders for the key with which root reaches the other node.
std::map<std::string, WorkFile> ssh_key_files();
// For the first node: gives the manifest of the API server Killercoda's CPU request, and waits for the restart.
std::string manifest_adjustment();

// Starts the background and the foreground script of a part together, and waits for both, at most kEntryWait. Prints
// the output of the foreground script, and on stderr a line for a script that has failed or still runs. Fails when a
// script meets something that is not simulated, apart from the programs that are `dispensable`. `name` is that of the
// logs.
std::string entry_script(const Part& part, const std::string& name, const std::set<std::string>& dispensable);
inline constexpr Duration kEntryWait = std::chrono::minutes(3);

// Ends with the code of the verify script, never 0 if that meets something that is not simulated, and prints the line
// of its output that most likely says what is wrong.
std::string verify_script(const NamedFile& verify);

}  // namespace kubeloop::lab::killercoda
