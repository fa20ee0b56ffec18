// Reads the behaviour and the script of each container.
#include "features/manifests/install/late_exits.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;

// The sum of the sleeps that another command follows. A last one, or one in a loop, only keeps the container running.
Duration sleep_before_end(std::string script) {
  std::ranges::replace_if(script, [](char c) { return c == '\n' || c == '&'; }, ';');
  Duration total{};
  Duration pending{};
  for (const auto written : split(script, ';')) {
    const std::string_view command = trim(written);
    if (command == "done" || command.starts_with("wait")) return {};
    if (!command.empty()) total += std::exchange(pending, {});
    if (!command.starts_with("sleep ")) continue;
    const int unit = command.ends_with('m') ? 60 : command.ends_with('h') ? 3600 : 1;
    pending = std::chrono::seconds(std::clamp(leading_number<int>(trim(command.substr(6))), 0, 86'400) * unit);
  }
  return total;
}

}  // namespace

Duration latest_exit(const nlohmann::json& manifest, const kubelet_sim::ImageRules& rules) {
  const Part root(manifest);
  if (root.kind().ends_with("Job")) return {};
  const Part pod_template = template_of(root);
  api::Pod pod;
  for (const Part& note : pod_template["metadata"]["annotations"].items())
    pod.metadata.annotations[note.key()] = note.text();
  Duration latest{};
  const auto note_exit = [&latest](Duration time) { latest = time <= 1h ? std::max(latest, time) : latest; };
  for (const Part& written : pod_template["spec"]["containers"].items()) {
    api::Container container;
    container.name = written["name"].text();
    container.image = written["image"].text();
    for (const auto& run : kubelet_sim::behaviour_of(pod, container, rules).runs) {
      if (run.exit_code != 0 || run.is_oom) note_exit(run.exit_after.value_or(Duration()));
    }
    for (const char* key : {"command", "args"}) {
      for (const Part& word : written[key].items()) note_exit(sleep_before_end(word.text()));
    }
  }
  return latest;
}

}  // namespace kubeloop::simulator
