// Knows the commands that only reach the cluster. What it does not know is taken to reach the host.
#include "features/labs/mutants/host_safety.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::string_view kClusterCommands =
    "helm install,helm rollback,helm uninstall,helm upgrade,kubectl annotate,kubectl apply,kubectl autoscale,"
    "kubectl cordon,kubectl create,kubectl delete,kubectl drain,kubectl expose,kubectl kustomize,kubectl label,"
    "kubectl patch,kubectl replace,kubectl rollout,kubectl run,kubectl scale,kubectl set,kubectl taint,"
    "kubectl uncordon";
// With one of these, a step runs something else, or names a server or a directory of its own.
constexpr std::string_view kHostMarks = "$,`,<(,>(,://,--kube,--server=,--server , -s ,-dir,--post-renderer,--profile";

bool contains_one_of(std::string_view text, std::string_view parts) {
  return std::ranges::any_of(split(parts, ','), [text](std::string_view part) { return text.contains(part); });
}

bool begins_with_one_of(const ScriptStage& stage, std::string_view commands) {
  return std::ranges::any_of(split(commands, ','), [&stage](auto words) { return begins_with(stage, words); });
}

bool only_feeds_cluster(const ScriptStage& stage) {
  const std::string& file = stage.written_file;
  const bool is_manifest = file.ends_with(".yaml") || file.ends_with(".yml") || file.ends_with(".json");
  const bool is_in_work_folder = !file.starts_with('/') && !contains_one_of(file, "..,~");
  if (!file.empty() && !(is_manifest && is_in_work_folder)) return false;
  return begins_with_one_of(stage, kClusterCommands) || begins_with_one_of(stage, "cat,echo,printf");
}

// Beside the file to which its output goes.
bool acts_on_host(ScriptStage stage) {
  if (begins_with_one_of(stage, "cd,kubectl cp")) return true;
  if (is_assignment(stage) || begins_with_one_of(stage, "kubectl,helm,kubeloop,for,case")) return false;
  stage.written_file.clear();
  return has_effect({{}, {std::move(stage)}});
}

// $! is the script's own last job.
bool has_expansion(std::string_view text) {
  for (auto at = text.find('$'); at != std::string_view::npos; at = text.find('$', at + 1)) {
    if (!text.substr(at).starts_with("$!")) return true;
  }
  return text.contains('`');
}

}  // namespace

bool tolerates_mistakes(std::string_view script, const std::vector<ScriptStep>& steps) {
  if (contains_one_of(script, "KUBECONFIG,kubectl config")) return false;  // it may turn to another cluster
  const bool reads_output = contains_one_of(script, "$(,`,read ");
  for (const ScriptStep& step : steps) {
    const bool has_computed_words = reads_output && has_expansion(step.span.in(script));
    for (const ScriptStage& stage : step.stages) {
      if (reads_output && has_expansion(stage.written_file)) return false;
      const bool is_piped = &stage != &step.stages.front();
      if ((has_computed_words || is_piped) && acts_on_host(stage)) return false;
    }
  }
  return true;
}

bool stays_in_cluster(std::string_view script, const ScriptStep& step, const ScriptEdit& edit) {
  if (contains_one_of(step.span.in(script), kHostMarks)) return false;
  for (const ScriptStage& stage : step.stages) {
    if (!only_feeds_cluster(stage) || contains_one_of(stage.document.in(script), "$,`,://")) return false;
  }
  const std::string_view replaced = edit.span.in(script);
  const bool is_path = edit.kind == "value" && replaced.contains('/');
  // Without one of its quotes, text would become a command.
  return !is_path && std::ranges::count(replaced, '\'') % 2 == 0 && std::ranges::count(replaced, '"') % 2 == 0;
}

}  // namespace kubeloop::lab
