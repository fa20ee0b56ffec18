// Records the files that a control plane component reads at its start, for `kubeloop-next-start`: those that its flags
// name, and those that these files name in turn.
#include "features/toolbox/console/service_setup.hpp"
#include "features/toolbox/control-plane/programs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxNamedPathBytes = 200;  // longer words are embedded certificates

// A word is a path if there is such a file, relative to `folder`.
void add_named_files(FileSystem& files, std::string words, const std::string& folder, LoadedFiles& loaded) {
  std::ranges::replace_if(words, [](char c) { return std::string_view("\t\"',={}").contains(c); }, ' ');
  for (const auto row : split(words, '\n')) {
    for (const auto word : split(row.substr(0, row.find('#')), ' ')) {
      if (word.empty() || word.size() > kMaxNamedPathBytes || loaded.size() == kMaxNodeConfigFiles) continue;
      const std::string path = absolute_path(folder, word);
      if (loaded.contains(path)) continue;
      const auto text = read_node_config(files, path);
      if (!text) continue;
      loaded[path] = *text;
      if (!text->starts_with("-----BEGIN")) add_named_files(files, *text, absolute_path(path, ".."), loaded);
    }
  }
}

}  // namespace

void record_loaded_files(Shell& shell, const Words& line) {
  const Container& container = shell.container();
  LoadedFiles& loaded =
      container.kernel.control_plane->loaded_files[{container.network->node, std::string(base_name(line[0]))}];
  const std::string log = component_flag(line, "audit-log-path");
  loaded.clear();
  for (const std::string& word : line) {
    if (log.empty() || !word.ends_with(log)) add_named_files(*shell.process().files, word, "/", loaded);
  }
}

}  // namespace kubeloop::kubelet_sim
