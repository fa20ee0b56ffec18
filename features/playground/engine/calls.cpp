// One function for each call, and the state of the engine.
#include "features/playground/engine/calls.hpp"

#include <fmt/format.h>

#include "features/labs/learner/lab_panel.hpp"
#include "features/labs/transcripts/typed_commands.hpp"
#include "features/playground/engine/course.hpp"
#include "features/playground/engine/record.hpp"
#include "features/playground/engine/results.hpp"
#include "features/playground/engine/scenario_runs.hpp"
#include "features/playground/engine/work.hpp"
#include "features/web/report/html.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

// The free cluster is a lab without a task.
constexpr const char* kFreeSetup = R"({apiVersion: kubeloop.dev/v1, kind: Scenario, metadata: {name: playground},
  spec: {cluster: {nodes: 3}, steps: [{wait: {object: serviceaccount/default/default, within: 1m}}]}})";

struct Engine {
  Library library;
  Work* work = nullptr;
};

Result<json> call_add_archive(Engine& engine, const json& call) {
  const auto bytes = crypto::base64_decode(call.at("bytes").get_ref<const std::string&>());
  const auto added = bytes ? engine.library.add_archive(call.at("name"), *bytes) : failure(bytes.error());
  if (!added) return failure(added.error());
  return json();
}

Result<json> call_replay_lab(Engine& engine, const json& call) {
  const auto lab = engine.library.load_lab(call.at("lab"), call.at("seed"));
  const auto report = lab ? lab::replay_of(*lab, call.at("seed")) : failure(lab.error());
  if (!report) return failure(report.error());
  return json(simulator::to_html({*report}));
}

Result<json> call_open(Engine& engine, const json& call) {
  const std::string id = call.at("lab");
  const int task = call.value("task", 0);
  Result<lab::Lab> lab = lab::Lab{{.id = "playground", .folder = "playground"}, kFreeSetup};
  if (!id.empty()) lab = engine.library.load_lab(id, call.at("seed"));
  if (!lab) return failure(lab.error());
  if (task > 0) {  // the id and the title are hints
    lab->id = fmt::format("task-{}", task);
    lab->title = fmt::format("Task {}", task);
    lab->task = lab::with_plain_ssh(lab->task);
  }
  auto start = lab::prepare_lab(std::move(*lab), call.at("seed"));
  if (!start) return failure(start.error());
  start->is_in_exam = task > 0;
  engine.work = new Work(std::move(*start));
  if (const auto begun = engine.work->begin(); !begun) return failure(begun.error());
  return json();
}

Result<json> call_run(Engine& engine, const json& call) {
  return engine.work->run(call.at("events"), std::chrono::milliseconds(call.at("until").get<std::int64_t>()));
}

Result<json> call_steps(Engine& engine, const json& call) {
  const json& after = call.at("after");
  return json(engine.work->steps_after(after.is_null() ? std::nullopt : std::optional(after.get<std::uint64_t>())));
}

struct EngineCall {
  std::string_view name;
  Result<json> (*answer)(Engine& engine, const json& call);
  bool is_about_work = false;
};
constexpr EngineCall kEngineCalls[] = {
    {"addArchive", call_add_archive},
    {"course", [](Engine& engine, const json& call) { return describe_course(engine.library, call); }},
    {"nextLab", [](Engine& engine, const json& call) { return propose_next_lab(engine.library, call); }},
    {"standing", [](Engine& engine, const json& call) { return describe_standing(engine.library, call); }},
    {"drawRound", [](Engine&, const json& call) { return draw_practice_round(call); }},
    {"recordAnswer", [](Engine&, const json& call) { return record_quiz_answer(call); }},
    {"beginMockExam", [](Engine&, const json& call) { return begin_mock_exam(call); }},
    {"recordLab", [](Engine&, const json& call) { return record_lab(call); }},
    {"recordExam", [](Engine&, const json& call) { return record_exam(call); }},
    {"mergeRecords", [](Engine&, const json& call) { return merge_records(call); }},
    {"review", [](Engine&, const json& call) { return describe_review(call); }},
    {"solution", [](Engine& engine, const json& call) { return transcribe_solution(engine.library, call); }},
    {"scenarios", [](Engine&, const json&) { return Result<json>(std::in_place, describe_scenarios()); }},
    {"runScenarios", [](Engine&, const json& call) { return run_scenarios(call); }},
    {"tryScenario", [](Engine&, const json& call) { return try_scenario(call); }},
    {"replayLab", call_replay_lab},
    {"planExam", [](Engine& engine, const json& call) { return plan_exam(engine.library, call); }},
    {"writeResult", [](Engine& engine, const json& call) { return write_result(engine.library, call); }},
    {"open", call_open},
    {"run", call_run, true},
    {"steps", call_steps, true},
};

Result<json> dispatch(Engine& engine, const json& call) {
  const std::string name = call.at("call");
  for (const EngineCall& known : kEngineCalls) {
    // Other calls would draw from the random numbers of the work, and no replay would repeat them.
    if (known.name == name && known.is_about_work == (engine.work != nullptr)) return known.answer(engine, call);
  }
  return failure(400, "BadRequest", fmt::format("the engine does not take the call \"{}\" now", name));
}

}  // namespace

std::string answer_call(std::string_view call) {
  static Engine engine;
  json answer;
  try {
    auto value = dispatch(engine, json::parse(call));
    answer[value ? "value" : "problem"] = value ? std::move(*value) : json(value.error().message());
  } catch (const std::bad_alloc&) {
    answer["problem"] = "the cluster needs more memory than the browser gives it";
  } catch (const std::exception& error) {
    answer["problem"] = error.what();
  }
  return answer.dump(-1, ' ', false, json::error_handler_t::replace);
}

}  // namespace kubeloop::playground
