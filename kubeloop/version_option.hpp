// The option --kubernetes-version, which several commands have.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "libs/base/command_line.hpp"
#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::cli {

// "1.35 (default), 1.36"
inline std::string known_versions_text(std::string_view default_mark = " (default)") {
  std::string text;
  for (const auto release : kReleases) {
    text += (text.empty() ? "" : ", ") + release.text();
    if (release == KubernetesRelease()) text += default_mark;
  }
  return text;
}

// The help goes on with the known versions. It names no default, which depends on the cluster, scenario or dump.
// `release` must outlive `command`.
inline CommandOption add_version_option(CommandLine& command, std::optional<KubernetesRelease>& release,
                                        const std::string& help) {
  const auto take = [&release](const std::string& text) {
    release = parse_release(text).value_or(KubernetesRelease());
  };
  return command.add_reader("--kubernetes-version", take, help + ": " + known_versions_text(""))
      .checked(release_problem)
      .named("VERSION");
}

}  // namespace kubeloop::cli
