// Joins the terminal, the picture and the grades with a VirtualLab, and hands the page's events to them.
#include "features/playground/engine/work.hpp"

#include <fmt/format.h>

#include <utility>

#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/learner/lab_panel.hpp"
#include "features/labs/learner/predictions.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::playground {
namespace {

using nlohmann::json;

constexpr Duration kLongestBeginning = 1h, kRouteTimeout = 1min;
constexpr int kMaxTerminals = 4;
constexpr std::string_view kPrompt = "learner$ ";
// What the machine of an exam has, and a learner's own computer may lack.
constexpr std::pair<const char*, const char*> kLearnerScripts[] = {
    {"/usr/bin/ssh", "#!/bin/bash\nnode=${1#root@}\nshift\n[[ $1 != -- ]] || shift\nkubeloop ssh $node -- \"$@\"\n"},
    {"/usr/bin/ll", "#!/bin/bash\nls -al \"$@\"\n"},
};

}  // namespace

Work::Work(lab::LabStart start)
    : start_(std::move(start)),
      env_(lab::begin_lab_time(loop_, start_, no_faults_)),
      lab_(loop_, env_.child("lab"), start_),
      tasks_(env_),
      picture_(lab_, !is_lab()),
      grades_(lab_, picture_.feed()),
      diagnosis_(lab_) {}

Result<void> Work::begin() {
  std::optional<Result<void>> result;
  tasks_.spawn("begin", start_parts(result));
  if (!loop_.run_until(loop_.now() + kLongestBeginning, [&result] { return result.has_value(); }))
    return failure(500, "InternalError", "the cluster does not start");
  begun_ = loop_.now();
  return *result;
}

awaitable<void> Work::start_parts(std::optional<Result<void>>& result) {
  result = co_await lab_.begin();
  if (!*result) co_return;
  kubelet_sim::Container& system = *lab_.machine().system();
  auto variables = system.variables.unpacked();
  variables["PS1"] = kPrompt;
  system.variables = kubelet_sim::PackedVariables(variables);
  for (const auto& [path, text] : kLearnerScripts) lab_.machine().write_file(path, {text, true});
  terminal(0);
  if (start_.is_in_exam) co_return;
  picture_.start(tasks_);
  if (is_lab()) tasks_.spawn("grades", grades_.run());
}

LearnerTerminal& Work::terminal(int number) {
  const LearnerTerminal::Listener listener{[this, number] { note_prompt(number); },
                                           [this, number] { claim_editor(number); }};
  const auto [place, is_new] = terminals_.try_emplace(number, env_, lab_.machine().system(), listener);
  if (is_new) tasks_.spawn("terminal", place->second.run());
  return place->second;
}

void Work::note_prompt(int number) {
  grades_.note_activity();
  diagnosis_.note_activity();
  if (editing_ == number && !terminal(number).edit_request()) editing_.reset();
}

void Work::claim_editor(int number) {
  editing_ = editing_.value_or(number);
  if (editing_ == number) return;
  terminal(number).show(fmt::format("[The editor is open in terminal {}. Close it first.]\r\n", *editing_ + 1));
  terminal(number).finish_edit(std::nullopt);
}

void Work::finish_edit(std::optional<std::string> text) {
  // An answer that begins with a zero byte is a command for vi, which then repeats its request.
  const bool stays_open = text && text->starts_with('\0');
  terminal(editing_.value_or(0)).finish_edit(std::move(text));
  if (!stays_open) editing_.reset();
  has_told_edit_ = false;
  grades_.note_activity();
}

Result<json> Work::run(const json& events, std::chrono::milliseconds until) {
  for (const json& event : events) {
    loop_.run_until(std::max(loop_.now(), begun_ + std::chrono::milliseconds(event.at(0).get<std::int64_t>())));
    apply(event.at(1), event.at(2));
  }
  loop_.run_until(std::max(loop_.now(), begun_ + until));
  if (const std::string& defect = lab_.cluster().defect(); !defect.empty())
    return failure(500, "InternalError", defect);
  if (tasks_.failures() > 0) return failure(500, "InternalError", "a task of the playground has failed");
  return news();
}

void Work::apply(const std::string& kind, const json& value) {
  if (kind == "keys") {
    terminal(selected_).type(value.get_ref<const std::string&>());
  } else if (kind == "size") {
    terminal(selected_).resize(value.at(0), value.at(1));
  } else if (kind == "terminal") {
    selected_ = std::clamp(value.get<int>(), 0, kMaxTerminals - 1);
    terminal(selected_);
  } else if (kind == "edited") {
    finish_edit(value.is_null() ? std::nullopt : std::optional(value.get<std::string>()));
  } else if (kind == "file") {
    const std::string path = lab_.work_folder() + "/" + value.at(0).get<std::string>();
    lab_.machine().write_file(path, {value.at(1).get<std::string>()});
  } else if (kind == "request") {
    tasks_.spawn("request", answer(value.at(0), value.at(1)));
  }
}

awaitable<void> Work::answer(int id, std::string target) {
  auto serving = serve(http::parse_url(target));
  const auto served = co_await with_deadline(env_, kRouteTimeout, std::move(serving));
  const auto text = served.value_or(failure(504, "Timeout", "the cluster is not responding"));
  answers_.push_back({{"id", id}, {text ? "text" : "problem", text ? *text : text.error().message()}});
}

awaitable<Result<std::string>> Work::serve(http::Url url) {
  if (url.path == "/result" && is_lab()) {
    co_await grades_.grade_now();
    const auto& task = grades_.latest();
    if (!task) co_return failure(task.error());
    lab::Outcome outcome{.id = task->id, .title = task->title, .seed = start_.seed, .tasks = {*task}};
    outcome.tasks[0].digest = lab::digest_of_lab(start_.lab.folder);
    co_return lab::to_json_text(outcome);
  }
  if (url.path == "/answer" || (url.path == "/play" && !start_.is_in_exam)) {
    const auto taken = take_prediction(url);
    if (taken && !start_.is_in_exam) co_await grades_.grade_now();
    co_return taken;
  }
  if (start_.is_in_exam) co_return failure(403, "Forbidden", "this is disabled during an exam");
  if (url.path == "/diagnose" && !is_lab()) {
    // It starts only now, so that saved work which has never asked for it replays without it.
    if (!std::exchange(has_started_diagnosis_, true)) tasks_.spawn("diagnosis", diagnosis_.run());
    diagnosis_.watch(std::string(url.get("file")));
    co_return std::string();
  }
  if (url.path != "/help") co_return co_await picture_.serve(std::move(url));
  // The help that the learner has had so far, also in an earlier attempt. A double click buys only one hint.
  lab::Progress& progress = lab_.own_progress();
  const int hints = std::min(leading_number<int>(url.get("hints")), static_cast<int>(start_.lab.hints.size()));
  progress.hints = std::max(progress.hints, hints);
  progress.saw_solution |= url.get("solution") == "true";
  co_await grades_.grade_now();
  co_return std::string();
}

Result<std::string> Work::take_prediction(const http::Url& url) {
  if (url.path == "/answer") {
    return lab::give_answer(start_.lab, lab_.own_progress(), leading_number<int>(url.get("number")),
                            std::string(url.get("choice")), start_.is_in_exam);
  }
  const auto play = lab::show_play(start_.lab, lab_.own_progress(), lab_.work_folder(), lab::PlayDiagram::kNone);
  if (!play) return failure(play.error());
  for (const auto& [path, text] : play->files) lab_.machine().write_file(path, {text});
  story_ = play->message;
  return std::string();
}

json Work::lab_news() {
  const lab::Progress& progress = lab_.own_progress();
  json out = lab::panel_json(start_.lab, progress, start_.is_in_exam, grades_.latest());
  out["sawPlay"] = progress.saw_play;
  out["hasPlay"] = !start_.lab.play.empty() && !start_.is_in_exam;
  out["story"] = story_;
  if (progress.saw_solution) out["solution"] = start_.lab.solution;  // the page asks for its transcript
  for (std::size_t i = 0; out.contains("checks") && i < out["checks"].size(); ++i)
    out["checks"][i]["isConstraint"] = grades_.latest()->checks[i].is_constraint;
  return out;
}

json Work::news() {
  json out = {{"screens", json::object()},
              {"answers", std::exchange(answers_, json::array())},
              {"lastStep", picture_.feed().last()},
              {"date", loop_.wall().time_since_epoch() / 1ms}};
  std::string fingerprint = std::to_string(loop_.steps());
  for (auto& [number, screen] : terminals_) {
    out["screens"][std::to_string(number)] = crypto::base64_encode(screen.take_output());
    fingerprint += fmt::format("-{:x}", screen.output_hash());
  }
  out["fingerprint"] = fingerprint;
  const auto& edit = terminal(editing_.value_or(0)).edit_request();
  if (!std::exchange(has_told_edit_, edit.has_value()) && edit) {
    out["edit"] = {{"program", edit->editor}, {"name", edit->name}, {"text", edit->text}};
    out["edit"]["terminal"] = editing_.value_or(0);
  }
  const std::pair state(grades_.count(), lab_.own_progress().answers);
  if (is_lab() && std::exchange(told_lab_, state) != state) out["lab"] = lab_news();
  if (auto diagnosis = diagnosis_.take_news()) out["diagnosis"] = std::move(*diagnosis);
  return out;
}

}  // namespace kubeloop::playground
