// Runs the simplest programs of Python, JavaScript, Perl and Ruby: those that print literals, sleep and exit, perhaps
// in an endless loop, and the Job of the Kubernetes documentation that computes pi.
#include <fmt/format.h>
#include <algorithm>
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

enum class PlainAction { kNothing, kImport, kPrint, kPrintLine, kPrintPi, kSleep, kExit, kRepeat };

// The second group of each expression is the argument. LITERAL stands for kPlainLiteral.
constexpr std::pair<PlainAction, const char*> kPlainStatements[] = {
    {PlainAction::kNothing, "#.*"},
    {PlainAction::kImport, "()((import|from|use) [^;]*)"},
    {PlainAction::kPrint, R"((print) *\(? *LITERAL(, *flush *= *True)? *\)?)"},
    {PlainAction::kPrintLine, R"((console\.log|puts|say) *\(? *LITERAL *\)?)"},
    {PlainAction::kPrintPi, R"((print) bpi\(([0-9]+)\))"},
    {PlainAction::kSleep, R"((time\.)?sleep[( ]([0-9.]+)\)?)"},
    {PlainAction::kExit, R"((sys\.|process\.)?exit[( ]([0-9]*)\)?)"},
    {PlainAction::kRepeat, "while (True|1):"}};
constexpr std::string_view kPlainLiteral = R"(("[^"$]*"|'[^']*'|[0-9]+))";
constexpr std::size_t kMaxPlainCodeBytes = 16 << 10;

using PlainProgram = std::vector<std::pair<PlainAction, std::string>>;

// Returns false if the line has another statement.
bool read_plain_line(Process& process, std::string row, PlainProgram& program) {
  while (!row.erase(0, row.find_first_not_of(" \t;")).empty()) {
    const bool is_known = std::ranges::any_of(kPlainStatements, [&](const auto& statement) {
      const auto expression =
          RegularExpression::parse(replace_all(statement.second, "LITERAL", kPlainLiteral), true, false, &process);
      const auto found = expression ? expression->find(row) : std::vector<RegularExpression::Range>();
      if (found.empty() || found[0].from != 0) return false;
      std::string value = found[2].from == row.npos ? "" : row.substr(found[2].from, found[2].to - found[2].from);
      if (value[0] == '"' || value[0] == '\'') value = with_escapes(value.substr(1, value.size() - 2), true).text;
      program.emplace_back(statement.first, value);
      row.erase(0, found[0].to);
      return true;
    });
    if (!is_known) return false;
  }
  return true;
}

}  // namespace

std::optional<int> run_plain_code(Shell& shell, std::string_view code, bool print_ends_line) {
  using enum PlainAction;
  constexpr Duration kPiTime = 6s;  // what perl needs for the 2000 digits of the documentation
  if (code.size() > kMaxPlainCodeBytes) return std::nullopt;
  PlainProgram program;
  for (auto row : split(code, '\n')) {
    if (!read_plain_line(shell.process(), std::string(row), program)) return std::nullopt;
  }
  for (std::size_t i = 0, loop = program.size(); i < program.size() && shell.take_step();
       i = i + 1 < program.size() ? i + 1 : loop) {
    const auto& [action, value] = program[i];
    const std::string end = print_ends_line || action == kPrintLine ? "\n" : "";
    if (action == kImport) shell.container().guess(fmt::format("`{}` is assumed to succeed", value));
    if (action == kPrint || action == kPrintLine) shell.print(value + end);
    if (action == kSleep) shell.process().sleep(sleep_length(value).value_or(kLongestRun));
    if (action == kExit) return static_cast<int>(whole_number(value) & 0xff);
    if (action == kRepeat) loop = i;
    if (action != kPrintPi) continue;
    shell.process().sleep(kPiTime);
    shell.print(digits_of_pi(shell, byte_count(value)) + end);
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
