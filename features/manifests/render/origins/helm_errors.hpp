// Finds the line to which an error of `helm template` refers.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "features/manifests/render/origins/chart_sources.hpp"

namespace kubeloop::simulator::origins {

// `input_files` are Chart.yaml and the files of values. `invalid_output` gives what Helm prints with --debug; it is
// called only if a template has rendered invalid YAML. The result always has a file.
SourceLine place_of_helm_error(ChartSources& chart, const std::string& error,
                               const std::vector<std::string>& input_files,
                               const std::function<std::string()>& invalid_output);

}  // namespace kubeloop::simulator::origins
