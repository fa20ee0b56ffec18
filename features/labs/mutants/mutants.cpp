// Leads the operators through the steps of each script, and makes a named mutant of each of their edits.
#include "features/labs/mutants/mutants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <tuple>

#include "features/labs/mutants/host_safety.hpp"
#include "features/labs/mutants/operators.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/syntax.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::size_t kMutantHashDigits = 6;

// Whether the loop at the front of `steps` changes anything. Its body is taken to be what is indented further.
bool has_loop_effect(std::string_view script, std::span<const ScriptStep> steps) {
  const auto column = [script](const ScriptStep& step) {
    return step.span.begin - script.rfind('\n', step.span.begin);
  };
  for (const ScriptStep& step : steps.subspan(1)) {
    if (column(step) <= column(steps.front())) break;
    if (has_effect(step)) return true;
  }
  return false;
}

void edit_step(const MutationContext& context, std::span<const ScriptStep> steps, bool is_only_step,
               ScriptEdits& edits) {
  const ScriptStep& step = steps.front();
  if (begins_with(step.stages.front(), "for") && has_loop_effect(context.script, steps)) drop_loop_values(step, edits);
  if (step.is_control || !has_effect(step)) return;
  drop_parts(context, step, is_only_step, edits);
  change_flags(context, step, edits);
  for (const ScriptStage& stage : step.stages) {
    change_values(context, stage, edits);
    const bool has_one_effect = std::ranges::count_if(stage.remote, has_effect) == 1;
    for (std::size_t i = 0; i < stage.remote.size(); ++i)
      edit_step(context, std::span(stage.remote).subspan(i), has_one_effect, edits);
  }
}

std::string_view line_around(std::string_view text, std::size_t at) {
  const std::size_t begin = at == 0 ? 0 : text.rfind('\n', at - 1) + 1;
  return trim(text.substr(begin, text.find('\n', at) - begin));
}

class MutantList {
 public:
  explicit MutantList(const MutationInput& input) : input_(input) {}

  void add_all_of(const Solution& solution) {
    const MutationContext context{solution.script, input_.task, input_.variables};
    const auto steps = find_steps(solution.script);
    const auto earlier = changes_;
    is_tolerant_ = tolerates_mistakes(solution.script, steps);
    for (std::size_t i = 0; i < steps.size(); ++i) {
      ScriptEdits edits;
      edit_step(context, std::span(steps).subspan(i), false, edits);
      for (const auto& edit : edits) add(solution, steps[i], edit, earlier);
    }
  }

  // After add_all_of() for the same solution.
  void add_damage(const Solution& solution) {
    const std::string script = with_values(solution.script, input_.variables);
    const int line = static_cast<int>(split(trim(script), '\n').size());
    mutants_.push_back(
        {new_id("damage", ""), solution.file, line, "", input_.damage, script + "\n" + input_.damage, is_tolerant_});
  }

  std::vector<Mutant> take() { return std::move(mutants_); }

 private:
  std::string new_id(std::string_view kind, std::string key) {
    for (;; key += '+') {
      std::string id = fmt::format("{}-{}", kind, crypto::sha256_hex(key).substr(0, kMutantHashDigits));
      if (ids_.insert(id).second) return id;
    }
  }

  void add(const Solution& solution, const ScriptStep& step, const ScriptEdit& edit,
           const std::set<std::string>& earlier) {
    const std::string_view script = solution.script, line = line_around(script, edit.span.begin);
    const std::string_view command = line_around(script, step.span.begin);
    const std::string change = fmt::format("{}\n{}\n{}\n{}", edit.kind, command, line, edit.span.in(script));
    if (earlier.contains(change)) return;
    changes_.insert(change);
    std::string edited = solution.script;
    for (auto part = edit.removed.rbegin(); part != edit.removed.rend(); ++part)
      edited.erase(part->begin, part->end - part->begin);
    edited.replace(edit.span.begin, edit.span.end - edit.span.begin, edit.replacement);
    if (edited == script) return;
    Mutant mutant{new_id(edit.kind, solution.file + change), solution.file};
    mutant.line = 1 + static_cast<int>(std::ranges::count(script.substr(0, edit.span.begin), '\n'));
    mutant.before = with_values(line, input_.variables);
    const bool is_gone = edit.replacement.empty() && edit.span.in(script).contains(line);
    if (!is_gone) mutant.after = with_values(line_around(edited, edit.span.begin), input_.variables);
    mutant.script = with_values(edited, input_.variables);
    mutant.may_run_on_host = is_tolerant_ && stays_in_cluster(script, step, edit);
    const auto parsed = kubelet_sim::parse_script(mutant.script, kubelet_sim::ShellKind::kBash);
    if (parsed.unexpected.empty()) mutants_.push_back(std::move(mutant));
  }

  const MutationInput& input_;
  std::vector<Mutant> mutants_;
  std::set<std::string> ids_, changes_;
  bool is_tolerant_ = false;  // the solution that has its turn
};

}  // namespace

std::vector<Mutant> derive_mutants(const MutationInput& input) {
  MutantList list(input);
  for (const Solution& solution : input.solutions) {
    if (solution.script.size() > kMaxMutatedScriptBytes) continue;
    list.add_all_of(solution);
    if (&solution == &input.solutions.front() && !input.damage.empty()) list.add_damage(solution);
  }
  return list.take();
}

std::vector<Mutant> choose_mutants(std::vector<Mutant> all, const std::set<std::string>& recorded, std::size_t limit) {
  // By their ids, so that an edit of a script displaces few of those that were chosen.
  std::map<std::string, std::set<std::string>> by_kind;
  for (const Mutant& mutant : all) by_kind[mutant.kind()].insert(mutant.id);
  std::vector<std::pair<std::size_t, std::string>> turns;
  for (const auto& [kind, ids] : by_kind) {
    std::size_t turn = 0;
    for (const auto& id : ids) turns.emplace_back(turn++, id);
  }
  std::ranges::sort(turns);
  std::set<std::string> chosen = recorded;
  for (std::size_t i = 0; i < std::min(limit, turns.size()); ++i) chosen.insert(turns[i].second);
  std::erase_if(all, [&chosen](const Mutant& mutant) { return !chosen.contains(mutant.id); });
  return all;
}

}  // namespace kubeloop::lab
