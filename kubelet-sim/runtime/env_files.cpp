// Reads the strict form of an environment file, in which every value stands in single quotes.
#include "kubelet-sim/runtime/env_files.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// Removes the first line from `text`, and returns it.
std::string_view take_env_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

bool is_blank_or_comment(std::string_view line) {
  return trim(line).empty() || trim(line).starts_with('#');
}

bool comes_from_file(const api::EnvVar& variable) {
  const auto& source = variable.valueFrom;
  return source && !source->configMapKeyRef && !source->secretKeyRef && !source->fieldRef && !source->resourceFieldRef;
}

}  // namespace

std::optional<std::string> env_file_value(std::string_view text, std::string_view key) {
  while (!text.empty()) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    const std::string_view rest = text, line = take_env_line(text);
    if (is_blank_or_comment(line)) continue;
    const auto equals = line.find('=');
    if (equals == line.npos || equals == 0 || is_space(line[equals - 1])) return std::nullopt;
    const bool is_wanted = line.substr(0, equals) == key;
    const std::string_view value = line.substr(equals + 1);
    if (value.starts_with(' ') || value.starts_with('\t')) {  // empty, as in a shell
      if (is_wanted) return "";
      continue;
    }
    const auto first = equals + 2, end = rest.find('\'', first);
    if (!value.starts_with('\'') || end == rest.npos) return std::nullopt;
    text = rest.substr(end + 1);
    if (!is_blank_or_comment(take_env_line(text))) return std::nullopt;
    if (is_wanted) return std::string(rest.substr(first, end - first));
  }
  return "";
}

bool has_file_variables(const api::Pod& pod) {
  for (const auto* list : {&pod.spec.containers, &pod.spec.initContainers, &pod.spec.ephemeralContainers}) {
    for (const auto& container : *list) {
      if (std::ranges::any_of(container.env, comes_from_file)) return true;
    }
  }
  return false;
}

std::expected<std::optional<std::string>, std::string> file_variable(const PodRuntime& pod,
                                                                     const api::Container& container,
                                                                     std::size_t index) {
  if (!comes_from_file(container.env.at(index))) return std::nullopt;
  if (!pod.extras || !pod.extras->file_keys.contains({container.name, index}))
    return std::unexpected("kubeloop: fileKeyRef needs the pod from the API server, which has not answered yet");
  const FileKeyRef& source = pod.extras->file_keys.at({container.name, index});
  const std::string path = absolute_path("/", source.path);
  const auto volume = pod.volumes.find(source.volume);
  const auto file = volume == pod.volumes.end() ? nullptr : FileSystem(volume->second).find(path);
  auto value = file && !file->is_folder() ? env_file_value(file->text(), source.key) : std::nullopt;
  if (!value) return std::unexpected("couldn't parse env file");
  if (!value->empty()) return value;
  if (source.is_optional) return std::nullopt;
  return std::unexpected(
      fmt::format("environment variable key \"{}\" not found in file "
                  "\"/var/lib/kubelet/pods/{}/volumes/kubernetes.io~empty-dir/{}{}\"",
                  source.key, pod.uid, source.volume, path));
}

std::string file_variables_error(const PodRuntime& pod, const api::Container& container) {
  for (std::size_t i = 0; i < container.env.size(); ++i) {
    if (const auto value = file_variable(pod, container, i); !value) return value.error();
  }
  return "";
}

}  // namespace kubeloop::kubelet_sim
