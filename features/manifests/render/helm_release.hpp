// What `helm template` does not show of a release: its revision, and the size of the Secret in which Helm stores it.
#pragma once
#include <optional>
#include <string>

#include "features/manifests/request.hpp"
#include "scenario-runner/language/manifest_file.hpp"

namespace kubeloop::simulator {

// The chart at `path` as an archive, in which all templates see `revision` as .Release.Revision. Fails if the archive
// cannot be read, or if `helm package` fails for a directory.
Result<std::string> chart_at_revision(const std::string& path, int revision, const CheckRequest& request);

// An error at the chart's largest file, if the release would not fit into its Secret. `manifests` are the chart's.
std::optional<FileFinding> oversized_release(const std::string& path, const Manifests& manifests,
                                             const CheckRequest& request);

}  // namespace kubeloop::simulator
