// `sched diff --shrink`: compares the sides on ever smaller clusters, and writes the last that fails as YAML. Declared
// in sched_comparison.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/cases/cases.hpp"
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/sched_comparison.hpp"
#include "features/scheduling/replay/direct_replay.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;
using nlohmann::json;

constexpr const char* kBaselineFile = "baseline.yaml";

// A recording has no decisions for a smaller cluster. The built-in scheduler stands in for it, with the recorded
// configuration, if it decides as recorded on the whole cluster.
Result<Side> stand_in_for(const Side& recording, const SelectedRun& run, Terminal& terminal) {
  const auto loaded = load_recording(recording.recording);
  if (!loaded) return failure(loaded.error());
  const RecordedRun& recorded = *find_run(*loaded, run.scenario.name);
  Side side{.configuration = recorded.configuration, .release = recorded.release, .is_ours = true};
  SchedCommand command;
  command.is_lockstep = true;
  Comparison comparison(command, {recording, side}, {run}, terminal);
  const auto differences = comparison.run();
  if (!differences) return failure(differences.error());
  if (differences->front().changed.empty()) return side;
  return failure(400, "BadRequest",
                 fmt::format("--shrink must run A again, and the built-in scheduler does not decide as in {}; in its "
                             "place, give what made it as a first --scheduler or --scheduler-config",
                             recording.recording));
}

Result<Dump> dump_to_shrink(const Side& side, const Scenario& scenario, Terminal& terminal) {
  Dump dump;
  if (auto read = read_dump(scenario.state.path, dump); !read) return failure(read.error());
  if (dump.header.format == 0) keep_listed_content(dump, {}, terminal).value();
  dump.header.gaps.clear();
  const auto served = served_names(setup_of_side(side, scenario).value()).value();
  for (auto& object : dump.objects) {  // or a pod would go with the node that it had
    const bool is_free =
        dump_kind(object) == "Pod" && annotation_of(object, kPinnedAnnotation).empty() && object.contains("spec");
    if (is_free && served.contains(object["spec"].value("schedulerName", "default-scheduler")))
      object["spec"].erase("nodeName");
  }
  return dump;
}

// Leaves out the objects that reading adds by itself, such as namespaces.
std::string readable_state(const Dump& dump) {
  json state = json::parse(state_text(dump));
  json& items = state["items"];
  for (std::size_t i = items.size(); i-- > 0;) {
    json fewer = items;
    fewer.erase(i);
    Dump read{.header = dump.header};
    if (take_objects(fewer, read) && settle_dump(read) && read.objects == dump.objects) items = std::move(fewer);
  }
  return api::to_yaml(state);
}

}  // namespace

bool can_shrink(const std::array<Side, 2>& sides, const std::vector<SelectedRun>& runs) {
  if (!sides[0].build.empty() || !sides[1].build.empty() || runs.size() != 1) return false;
  const Scenario& scenario = runs.front().scenario;
  const ComponentSetup own = scheduler_setup(scenario.components);
  return is_direct_replay(scenario) && scenario.state.reschedules_all && own.config.empty() && own.program.line.empty();
}

Result<void> shrink_difference(SchedCommand command, std::array<Side, 2> sides, SelectedRun run,
                               const RunDifference& found, Terminal& terminal) {
  if (command.limits.empty() && command.is_lockstep) command.runs = 1;
  if (!sides[0].recording.empty()) {
    if (!run.scenario.release) run.scenario.release = found.releases[1];
    auto stand_in = stand_in_for(sides[0], run, terminal);
    if (!stand_in) return failure(stand_in.error());
    sides[0] = std::move(*stand_in);
  }
  auto dump = dump_to_shrink(sides[0], run.scenario, terminal);
  if (!dump) return failure(dump.error());
  if (!found.changed.empty()) sides[0].own_queue = sides[1].own_queue = 0;
  const auto still_fails = [&](const Dump& trial) -> Result<bool> {
    run.scenario.state.text = std::make_shared<const std::string>(state_text(trial));
    run.scenario.name = fmt::format("shrinking: {} objects", trial.objects.size());
    Comparison comparison(command, sides, {run}, terminal);
    const auto runs = comparison.run();
    // The smaller cluster may lack what a limit measures.
    if (!runs) return runs.error().reason() == "BadRequest" ? Result<bool>(false) : failure(runs.error());
    const RunDifference& one = runs->front();
    return one.verdict() == Verdict::kAssertion && one.problem.empty() && one.illegal.empty() == found.illegal.empty();
  };
  auto is_minimal = shrink_dump(*dump, still_fails);
  for (const auto step : {shrink_fields, shrink_dump}) {
    if (is_minimal.value_or(false)) is_minimal = step(*dump, still_fails);
  }
  if (!is_minimal) return failure(is_minimal.error());
  std::vector<DirectoryFile> files = {{"replay.yaml", replay_scenario_text(command.shrunk, "state.yaml")},
                                      {"state.yaml", readable_state(*dump)}};
  const bool has_baseline = !sides[0].configuration.empty();
  if (has_baseline) files.push_back({kBaselineFile, api::to_yaml(json::parse(sides[0].configuration))});
  if (auto written = write_result_directory(command.shrunk, files); !written) return written;
  terminal.line(fmt::format("shrunk to {} nodes and {} pods{}: {}/replay.yaml",
                            std::ranges::count(dump->objects, "Node", dump_kind),
                            std::ranges::count(dump->objects, "Pod", dump_kind),
                            *is_minimal ? "" : ", and --shrink may get further on that", command.shrunk));
  if (has_baseline) terminal.line(fmt::format("A's configuration: {}/{}", command.shrunk, kBaselineFile));
  return {};
}

}  // namespace kubeloop::cli
