// Passes the step `kubectl` on to the toolbox, or rejects it.
#include "scenario-runner/language/kubectl_step.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/base/missing_feature.hpp"
#include "libs/base/utf8.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {

using nlohmann::json;

KubectlSteps& kubectl_steps() {
  static KubectlSteps steps;
  return steps;
}

Step parse_kubectl(Source& source, const json& value, const std::string& pointer) {
  if (kubectl_steps().parse) return kubectl_steps().parse(source, value, pointer);
  source.fail("KL108", pointer, missing_feature("the step kubectl", "toolbox").error().message());
  return {.action = KubectlStep()};
}

std::vector<KubectlPath> paths_of_written_kubectl(const json& value) {
  return kubectl_steps().paths_of ? kubectl_steps().paths_of(value) : std::vector<KubectlPath>();
}

Result<Step> kubectl_step_of(const std::vector<std::string>& command, json& written) {
  if (!kubectl_steps().step_of) return missing_feature("kubectl", "toolbox");
  return kubectl_steps().step_of(command, written);
}

json with_own_files(const json& written, const KubectlStep& step) {
  const auto is_text = [](const auto& file) { return is_valid_utf8(file.first) && is_valid_utf8(file.second); };
  if (step.files.empty() || !std::ranges::all_of(step.files, is_text)) return written;
  json changed = written.is_object() ? written : json{{"command", written}};
  changed["files"] = step.files;
  return changed;
}

}  // namespace kubeloop::simulator
