// `python3 -m json.tool`: checks a JSON text, and prints it with indentation.
#include <fmt/format.h>

#include "features/toolbox/programs/programs.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

int run_json_tool(Shell& shell, const Words& line) {
  constexpr int kMaxIndent = 16;
  const CommandLine options(shell, line);
  const Words& files = options.operands;
  if (files.size() > 2) return shell.fail("json.tool: error: unrecognized arguments: " + files[2], 2);
  const auto input = files.empty() || files[0] == "-" ? shell.input() : shell.open(files[0]);
  if (!input) return shell.fail(fmt::format("json.tool: error: can't open '{}': {}", files[0], input.error()), 2);
  const std::string text = shell.read_all(**input);
  if ((*input)->is_unknown()) return not_simulated(shell);
  shell.scan(text.size());
  // This parser limits the size and the depth, and sorts the keys.
  const auto sorted = api::parse_json(text);
  if (!sorted) return shell.fail(sorted.error().message());
  const int indent =
      options.has("compact") ? -1 : std::clamp(leading_number(options.value("indent"), 4), 0, kMaxIndent);
  const bool is_ascii = !options.has("no-ensure-ascii");
  const std::string result = options.has("sort-keys") ? sorted->dump(indent, ' ', is_ascii)
                                                      : nlohmann::ordered_json::parse(text).dump(indent, ' ', is_ascii);
  shell.use_memory(result.size());
  if (files.size() == 2) return shell.write_file(files[1], result + "\n") ? 0 : 1;
  shell.print(result + "\n");
  return 0;
}

}  // namespace kubeloop::kubelet_sim
