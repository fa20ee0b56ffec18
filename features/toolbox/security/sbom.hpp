// Software bills of materials (SBOMs), which `trivy` and `bom` share: makes one for an image, writes it, and reads it.
// What fails prints the cause and ends the process.
#pragma once
#include "features/toolbox/console/programs.hpp"
#include "libs/os/images/releases.hpp"

namespace kubeloop::kubelet_sim {

struct Sbom {
  std::string name;
  ImageRelease release;
  bool is_simulated = true;  // false for a file that another program has written
};

// For a known image, or one that was built from such an image on this node or pushed to the registry.
Sbom sbom_of_image(Machine& machine, Shell& shell, const std::string& image);
// For a file of `docker save`.
Sbom sbom_of_archive(Shell& shell, const std::string& path);
// SPDX as JSON or as tags and values, or CycloneDX as JSON.
Sbom read_sbom(Shell& shell, const std::string& path);

// `format` is "spdx", "spdx-json" or "cyclonedx". `tool` is named as its author.
std::string sbom_text(const Sbom& sbom, std::string_view format, const std::string& tool, WallTime now);
// Writes to the file of the option -o, or else prints. Returns false after an error.
bool write_result(Shell& shell, const CommandLine& options, const std::string& text);

}  // namespace kubeloop::kubelet_sim
