// Where the manifests of an `apply` step are written, for its messages. Pure.
#pragma once
#include <fmt/format.h>

#include <set>
#include <string>

#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/scenario.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator {

// "shop.yaml", or "a.yaml and 2 more" for several files.
inline std::string files_of(const ApplyStep& step) {
  std::set<std::string> paths;
  for (const auto& origin : step.origins) {
    if (origin) paths.insert(origin->path);
  }
  if (paths.empty()) return "the inline manifests";
  return *paths.begin() + (paths.size() > 1 ? fmt::format(" and {} more", paths.size() - 1) : "");
}

// The line of the first value that the server names, or of the nearest one around it; 0 if the step does not have it.
inline int line_of_rejected_value(const ApplyStep& step, const Status& refusal) {
  if (refusal.causes().empty()) return 0;
  std::string key = refusal.kind() + "/" + refusal.name() + pointer_of_field(refusal.causes().front().field);
  while (!step.lines.contains(key) && key.contains('/')) key.erase(key.rfind('/'));
  return step.lines.contains(key) ? step.lines.at(key) : 0;
}

}  // namespace kubeloop::simulator
