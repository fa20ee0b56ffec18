// Notes the confidential values in the files that Helm, Kustomize or a kubectl step is about to read, so that their
// errors can be masked too (clusters/flow/confidential_inputs.hpp). The caller has decided that these files may be
// read. One that cannot be read is left to the program, which says why.
#pragma once
#include <map>
#include <span>
#include <string>

namespace kubeloop::simulator {

// The values.yaml of a chart and of its subcharts. `path` is a directory or an archive.
void note_chart(const std::string& path);
// The options of `helm template`, with the files of --values and --set-file.
void note_helm_options(std::span<const std::string> words);
// The generators, patches, Secrets and charts of the kustomization in this directory, and of all that it includes.
void note_kustomization(const std::string& directory);
// `files` are the texts that the command can read, by their paths.
void note_kubectl_files(std::span<const std::string> command, const std::map<std::string, std::string>& files,
                        const std::string& input);

}  // namespace kubeloop::simulator
