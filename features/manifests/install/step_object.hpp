// A manifest of an apply step, with what its origin says about how it is deployed. Pure.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "scenario-runner/language/deployer.hpp"

namespace kubeloop::simulator {

struct ApplyStep;

// Names the chart of an inline manifest, which has lost Helm's comment "# Source:".
inline constexpr const char* kChartAnnotation = "kubeloop.dev/chart";
// Likewise for one from crds/. The value is its file.
inline constexpr const char* kCrdsAnnotation = "kubeloop.dev/chart-crds";

// The step must outlive this.
struct StepObject {
  const ApplyStep* step = nullptr;
  std::size_t index = 0;

  [[nodiscard]] const nlohmann::json& manifest() const;
  [[nodiscard]] std::string kind() const;
  [[nodiscard]] std::string name() const;
  // The same for each version of an object.
  [[nodiscard]] std::string key() const;
  // "" unless Helm has rendered it from a template.
  [[nodiscard]] std::string chart() const;
  // "shop/crds/queue.yaml"; "" unless it is from a chart's crds/.
  [[nodiscard]] std::string crds_file() const;
  // That of the step, but kubectl for a plain file beside what Helm installs. Nothing if the step names none.
  [[nodiscard]] std::optional<DeployTool> tool() const;
  // Whether Helm installs it, on its own or within Flux.
  [[nodiscard]] bool is_in_release() const;
  [[nodiscard]] bool is_helm_hook() const;
  // Whether it has only generateName, to which the check has added digits in the place of the API server.
  [[nodiscard]] bool has_generated_name() const;
};

std::vector<StepObject> objects_of(const ApplyStep& step);
// The step's objects, with annotations that say where in a chart they come from.
std::vector<nlohmann::json> objects_to_save(const ApplyStep& step);

// The CRD in the same step that defines the object's kind.
std::optional<StepObject> crd_of(StepObject object);

// The words between the commas of an annotation.
std::vector<std::string> annotation_list(const nlohmann::json& manifest, const std::string& key);

}  // namespace kubeloop::simulator
