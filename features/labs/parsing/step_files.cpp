// Reads steps/ of a lab: 1.md, 2.md and so on, and scripts such as 2.node-1.sh. Declared in lab.hpp.
#include <fmt/format.h>

#include "features/labs/lab.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

std::unexpected<Status> step_error(const Lab& lab, const std::string& file, int line, const std::string& message) {
  return failure(400, "BadRequest", fmt::format("{}/{}:{}: {}", lab.folder, file, line, message));
}

// A first line "# TITLE" is the title.
void set_step_text(Step& step, std::string text) {
  if (text.starts_with("# ")) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    step.title = trim(std::string_view(text).substr(2, end - 2));
    text.erase(0, end);
  }
  step.text = std::move(text);
}

}  // namespace

Result<void> read_steps(Lab& lab, const std::function<Result<std::string>(const std::string& file)>& read) {
  const auto names = file_names_below(lab.folder + "/steps");
  if (!names) return failure(names.error());
  for (const auto& name : *names) {
    const std::string file = "steps/" + name;
    const auto parts = split(name, '.');
    const std::size_t number = parse_number<std::size_t>(parts[0]).value_or(0);
    const bool is_text = name == fmt::format("{}.md", number), is_script = parts.size() == 3 && parts[2] == "sh";
    if (number == 0 || number > kMaxSteps || (!is_text && !is_script))
      return step_error(lab, file, 1, "it is read only under a name like 2.md or 2.NODE.sh");
    auto text = read(file);
    if (!text) return failure(text.error());
    if (lab.steps.size() < number) lab.steps.resize(number);
    Step& step = lab.steps[number - 1];
    if (is_text) set_step_text(step, std::move(*text));
    if (is_script) step.scripts.push_back({std::string(parts[1]), lab.folder + "/" + file + ":1", "set -e; " + *text});
  }
  for (std::size_t i = 0; i < lab.steps.size(); ++i) {
    if (trim(lab.steps[i].text).empty())
      return step_error(lab, fmt::format("steps/{}.md", i + 1), 1, "the text of this step is missing");
  }
  if (!lab.steps.empty() && !lab.play.empty()) return step_error(lab, "play.yaml", 1, "it cannot be used with steps");
  for (const auto& check : lab.checks) {
    if (check.step > 0 && check.step >= lab.steps.size())
      return step_error(lab, "checks.yaml", check.line, fmt::format("there is no steps/{}.md", check.step + 1));
  }
  return {};
}

}  // namespace kubeloop::lab
