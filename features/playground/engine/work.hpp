// One cluster with the learner's machine: the free cluster, a lab, or a task of an exam. Its clock moves only when
// run() is called. All that the page does to it is an event with a time, so the same events give the same work again,
// however the calls divide them. That is how work is saved (docs/decisions/0020-the-playground.md).
#pragma once
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>

#include "clusters/sim_loop.hpp"
#include "features/playground/engine/cluster_picture.hpp"
#include "features/playground/engine/live_diagnosis.hpp"
#include "features/playground/engine/live_grades.hpp"
#include "features/playground/engine/terminal.hpp"

namespace kubeloop::playground {

// It is never destroyed: the page ends the whole Worker.
class Work {
 public:
  explicit Work(lab::LabStart start);

  // Starts the cluster and the shell. Errors: those of VirtualLab::begin().
  Result<void> begin();
  // Applies the events, each [milliseconds since begin(), kind, value], and lets the clock run until `until`. Returns
  // the news since the last call; features/playground/page/types.js describes both. 500 when a component has failed.
  Result<nlohmann::json> run(const nlohmann::json& events, std::chrono::milliseconds until);
  // See Feed::answer().
  std::string steps_after(std::optional<std::uint64_t> after) const { return picture_.feed().answer(after); }

 private:
  bool is_lab() const { return !start_.lab.checks.empty(); }
  awaitable<void> start_parts(std::optional<Result<void>>& result);
  // Starts its shell at the first call.
  LearnerTerminal& terminal(int number);
  void note_prompt(int number);
  // The page has one editor, so the request of a second terminal is refused.
  void claim_editor(int number);
  void finish_edit(std::optional<std::string> text);
  void apply(const std::string& kind, const nlohmann::json& value);
  awaitable<void> answer(int id, std::string target);
  awaitable<Result<std::string>> serve(http::Url url);
  Result<std::string> take_prediction(const http::Url& url);
  nlohmann::json lab_news();
  nlohmann::json news();

  lab::LabStart start_;
  simulator::SimLoop loop_;
  NoFaults no_faults_;
  Env env_;
  lab::VirtualLab lab_;
  TaskGroup tasks_;
  ClusterPicture picture_;
  LiveGrades grades_;
  LiveDiagnosis diagnosis_;
  std::map<int, LearnerTerminal> terminals_;
  int selected_ = 0;            // the terminal that gets the events
  std::optional<int> editing_;  // the terminal that has the editor
  std::string story_;           // of a prediction lab, once the page has played it
  Instant begun_{};
  nlohmann::json answers_ = nlohmann::json::array();
  std::pair<int, std::map<std::string, std::string>> told_lab_{-1, {}};  // the count of grades, and the answers
  bool has_told_edit_ = false;
  bool has_started_diagnosis_ = false;
};

}  // namespace kubeloop::playground
