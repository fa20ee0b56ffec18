// Lets the director tell a whole flow log, adds what the scenario has done past the API server, and orders it by time.
#include "features/web/stage/recording.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "features/web/stage/director.hpp"
#include "features/web/stage/documents.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/questions/problems.hpp"

namespace kubeloop::simulator {
namespace {

// A recording is diagnosed when nothing has changed for a moment, and now and then if that never happens.
constexpr Duration kStillBeforeDiagnosis = 1s;
constexpr Duration kLongestWithoutDiagnosis = 20s;
constexpr std::size_t kDiagnosedBytes = 8U << 20;  // parsed for all diagnoses but the last

// Counts the event, and those before it that the record has omitted.
std::size_t logged_up_to(std::span<const FlowEvent> events, std::size_t index) {
  if (index == 0 || events[index].kind == FlowKind::kGap || events[index - 1].kind == FlowKind::kGap) return 1;
  return std::max(events[index].seq, events[index - 1].seq + 1) - events[index - 1].seq;
}

class StageRecorder {
 public:
  StageRecorder(const ObjectRecord& objects, const StoryFrame& frame, RecordingLimits limits)
      : objects_(objects),
        frame_(frame),
        limits_(limits),
        director_(objects, frame.first_step, [this](StageStep step) { take(std::move(step)); }),
        sequencer_(objects),
        next_change_(objects.changes().begin()),
        next_stored_(next_change_),
        diagnosed_at_(frame.first_step == WallTime::max() ? WallTime() : frame.first_step) {}

  StageRecording record(std::span<const FlowEvent> events, const std::vector<Moment>& faults,
                        const StoryToPlay& story) {
    std::size_t logged = 0;
    for (std::size_t i = 0; i < events.size(); ++i) logged += logged_up_to(events, i);
    for (std::size_t i = 0; i < events.size(); ++i) {
      if (events[i].kind != FlowKind::kGap) now_ = events[i].time;
      sequencer_.push(events[i], now_);
      allowed_cost_ += kDiagnosedBytes / logged * logged_up_to(events, i);
      direct(now_);
    }
    direct(WallTime::max());
    absorb_before(UINT64_MAX, now_);
    director_.flush(now_);
    director_.complete(rest_);
    add_remarks(faults);
    std::ranges::stable_sort(lines_, {}, place_of_line);
    if (is_cut()) {
      StageStep last = remark_step(now_, "To keep this page small, the recording ends here. This is the final state.");
      last.sets = std::move(rest_);
      lines_.push_back({now_, rank_, step_text(std::move(last))});
    }
    for (const LoopFinding& finding : sequencer_.new_loop_findings(std::max(now_, frame_.last_step))) {
      const auto remark = remark_step(now_, full_sentence(loop_subject(finding), loop_predicate(finding)));
      lines_.push_back({now_, rank_, step_text(remark)});
    }
    add_story(story);
    StageStep ending = diagnosis_step(now_, UINT64_MAX);
    ending.details["documents"] = recorded_documents(objects_, first_revision_);
    lines_.push_back({now_, rank_, step_text(std::move(ending))});
    recording_.steps = "[";
    for (const auto& line : lines_) recording_.steps.append(&line == lines_.data() ? "" : ",").append(line.text);
    recording_.steps += "]";
    recording_.store = frame_.store;
    choose_logs(false);
    choose_logs(true);
    return std::move(recording_);
  }

 private:
  struct Line {
    WallTime time;
    std::uint64_t rank;  // within one instant: twice the number of an event, less one for a remark before it
    std::string text;
  };

  static StepPlace place_of_line(const Line& line) { return {line.time, line.rank}; }

  // Beyond a cut, the picture could not show what the story tells.
  void add_story(const StoryToPlay& story) {
    if (is_cut()) return;
    std::vector<Line> told;
    for (const auto& [place, step] : story_steps(story, frame_, waits_))
      told.push_back({place.first, place.second, step_text(step)});
    std::vector<Line> all;
    auto line = lines_.begin();
    for (Line& next : told) {
      while (line != lines_.end() && place_of_line(*line) < place_of_line(next)) all.push_back(std::move(*line++));
      all.push_back(std::move(next));
    }
    std::move(line, lines_.end(), std::back_inserter(all));
    lines_ = std::move(all);
  }

  bool is_cut() const { return cut_at_ != WallTime::max(); }

  void direct(WallTime now) {
    while (const auto happening = sequencer_.pop(now)) {
      const FlowEvent& event = happening->event;
      if (happening->change) diagnose_before(event);
      decisions_.take(event);
      rank_ = std::max(rank_, 2 * event.seq);
      if (event.kind == FlowKind::kGap) take(remark_step(now_, "More events occurred than the API server could keep."));
      if (event.kind == FlowKind::kCommit) absorb_before(event.revision, event.time);
      for (const Moment& moment : director_.take(*happening)) waits_.take(moment);
    }
  }

  StageStep diagnosis_step(WallTime time, std::uint64_t before_revision) {
    for (; next_stored_ != objects_.changes().end() && next_stored_->first < before_revision; ++next_stored_) {
      const RecordedChange& change = next_stored_->second;
      stored_[change.key] = &change;
      if (change.type == "DELETED") stored_.erase(change.key);
    }
    diagnosed_at_ = time;
    return {.time = time, .details = {{"problems", recorded_problems(stored_, decisions_, time, cost_)}}};
  }

  // Diagnoses the state that this commit ends.
  void diagnose_before(const FlowEvent& commit) {
    const WallTime changed = std::exchange(changed_at_, commit.time);
    if (commit.time < frame_.first_step) first_revision_ = commit.revision + 1;
    const bool is_due =
        commit.time >= changed + kStillBeforeDiagnosis || changed >= diagnosed_at_ + kLongestWithoutDiagnosis;
    if (!is_due || changed < frame_.first_step || cost_ > allowed_cost_ || is_cut()) return;
    const StageStep step = diagnosis_step(changed, commit.revision);
    if (std::exchange(last_diagnosis_, step.details) == step.details) return;
    lines_.push_back({changed, rank_, step_text(step)});
    bytes_ += lines_.back().text.size();
  }

  void absorb_before(std::uint64_t revision, WallTime now) {
    for (; next_change_ != objects_.changes().end() && next_change_->first < revision; ++next_change_)
      director_.absorb(next_change_->first, next_change_->second, now);
  }

  void take(StageStep step) {
    note_stretches(step);
    if (!is_cut() && (lines_.size() >= limits_.steps || bytes_ >= limits_.bytes)) {
      cut_at_ = now_;
      director_.be_brief();
    }
    if (is_cut()) {
      for (auto& [key, card] : step.sets) rest_[key] = std::move(card);
      return;
    }
    if (step.is_quiet && quiet_bytes_ >= limits_.quiet_bytes) {
      if (step.sets.empty()) return;
      step = {.time = step.time, .sets = std::move(step.sets)};
    }
    const bool is_quiet = step.is_quiet;
    lines_.push_back({step.time, rank_, ""});
    bytes_ += (lines_.back().text = step_text(std::move(step))).size();
    if (is_quiet) quiet_bytes_ += lines_.back().text.size();
  }

  void note_stretches(const StageStep& step) {
    for (const auto& [key, card] : step.sets) {
      const std::string& phase = api::text_at(card, "phase");
      if (phase.empty()) continue;
      auto& stretches = recording_.stretches[api::text_at(card, "uid")];
      if (stretches.empty() || stretches.back().phase != phase) stretches.push_back({step.time, phase});
    }
  }

  void add_remarks(const std::vector<Moment>& faults) {
    auto add = [this](const StageStep& step, std::uint64_t next_event) {
      const std::uint64_t rank = 2 * std::clamp<std::uint64_t>(next_event, 1, UINT32_MAX) - 1;
      if (step.time <= cut_at_) lines_.push_back({step.time, rank, step_text(step)});
      if (is_cut()) std::ranges::for_each(step.sets, [this](const auto& set) { rest_[set.first] = set.second; });
    };
    for (const OutsideMoment& one : frame_.outside) {
      const bool is_remark = one.moment.is<fact::Step, fact::Check>();
      if (is_remark && !one.is_switch)
        add(remark_step(one.moment.begin, caption_of(one.moment)), one.moment.rank / 2 + 1);
    }
    for (const Moment& fault : faults) add(remark_step(fault.begin, caption_of(fault)), 0);
    for (const auto& one : frame_.switches) add(switch_step(one.time, one.name, one.is_on), one.next_event);
  }

  void choose_logs(bool of_ready_pods) {
    director_.visit_pods([this, of_ready_pods](const std::string& key, const nlohmann::json& pod) {
      if (recording_.logs.size() >= limits_.logs) return false;
      if (reads_secret(pod) || has_condition(pod, "Ready") != of_ready_pods) return true;
      const ObjectParts name = object_parts(key);
      for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
        for (const auto& container : api::member_of(api::member_of(pod, "status"), list))
          recording_.logs.push_back({name.namespace_, name.name, api::text_at(container, "name")});
      }
      return true;
    });
  }

  const ObjectRecord& objects_;
  const StoryFrame& frame_;
  RecordingLimits limits_;
  Director director_;
  Sequencer sequencer_;
  WaitLog waits_;
  ObjectRecord::Changes::const_iterator next_change_;  // the first that the director has not got
  ObjectRecord::Changes::const_iterator next_stored_;  // the first that `stored_` lacks
  ChangesByObject stored_;
  apiserver::PresentDecisions decisions_;
  WallTime diagnosed_at_;
  WallTime changed_at_{};
  std::uint64_t first_revision_ = 0;  // after the start of the cluster
  std::size_t cost_ = 0;
  std::size_t allowed_cost_ = kDiagnosedBytes / 8;  // grows with the events, so that it lasts to the end
  nlohmann::json last_diagnosis_;
  WallTime now_{}, cut_at_ = WallTime::max();
  std::uint64_t rank_ = 0;
  std::vector<Line> lines_;
  std::size_t bytes_ = 0, quiet_bytes_ = 0;
  std::map<std::string, nlohmann::json> rest_;  // what has changed after the cut
  StageRecording recording_;
};

}  // namespace

StageRecording record_stage(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame,
                            const std::vector<Moment>& faults, const StoryToPlay& story, RecordingLimits limits) {
  return StageRecorder(objects, frame, limits).record(events, faults, story);
}

}  // namespace kubeloop::simulator
