// What `helm template` does not show of a release: its revision, its cluster, and the size of its Secret.
#pragma once
#include <optional>
#include <string>

#include "features/manifests/render/rendering.hpp"
#include "scenario-runner/language/manifest_file.hpp"

namespace kubeloop::simulator {

// Helm lists all API versions that it has ever known. Those that are served follow this one.
inline constexpr std::string_view kFirstServedVersion = "kubeloop.dev/v1";

// The chart at `path` as an archive, whose templates see `target` in .Release.Revision, .Capabilities and `lookup`.
// Fails if the archive cannot be read, or if `helm package` fails for a directory.
Result<std::string> chart_for_cluster(const std::string& path, const ChartTarget& target, const CheckRequest& request);
// False only if no file of the chart calls `lookup`.
bool chart_may_look_up(const std::string& path);

// An error at the chart's largest file, if the release would not fit into its Secret. `manifests` are the chart's.
std::optional<FileFinding> oversized_release(const std::string& path, const Manifests& manifests,
                                             const CheckRequest& request);

}  // namespace kubeloop::simulator
