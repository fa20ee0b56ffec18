// Lets the director tell a whole flow log, adds what the scenario has done past the API server, and orders it by time.
#include "scenario-runner/views/stage/recording.hpp"

#include <algorithm>

#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/views/stage/director.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

class StageRecorder {
 public:
  StageRecorder(const ObjectRecord& objects, const StoryFrame& frame, RecordingLimits limits)
      : objects_(objects),
        frame_(frame),
        limits_(limits),
        director_(objects, frame.first_step, [this](StageStep step) { take(std::move(step)); }),
        sequencer_(objects),
        next_change_(objects.changes().begin()) {}

  StageRecording record(std::span<const FlowEvent> events, const std::vector<Sentence>& faults) {
    for (const auto& event : events) {
      if (event.kind != FlowKind::kGap) now_ = event.time;
      sequencer_.push(event, now_);
      direct(now_);
    }
    direct(WallTime::max());
    absorb_before(UINT64_MAX, now_);
    director_.flush(now_);
    add_remarks(faults);
    std::ranges::stable_sort(lines_, {}, [](const Line& line) { return std::pair(line.time, line.rank); });
    if (is_cut()) {
      StageStep last = remark_step(now_, "To keep this page small, the recording ends here. This is the final state.");
      last.sets = std::move(rest_);
      lines_.push_back({now_, rank_, step_text(last)});
    }
    recording_.steps = "[";
    for (const auto& line : lines_) recording_.steps += (&line == lines_.data() ? "" : ",") + line.text;
    recording_.steps += "]";
    recording_.store = frame_.store;
    choose_logs();
    return std::move(recording_);
  }

 private:
  struct Line {
    WallTime time;
    std::uint64_t rank;  // within one instant: twice the number of an event, less one for a remark before it
    std::string text;
  };

  bool is_cut() const { return cut_at_ != WallTime::max(); }

  void direct(WallTime now) {
    while (const auto happening = sequencer_.pop(now)) {
      const FlowEvent& event = happening->event;
      rank_ = std::max(rank_, 2 * event.seq);
      if (event.kind == FlowKind::kGap) take(remark_step(now_, "More events occurred than the API server could keep."));
      if (event.kind == FlowKind::kCommit) absorb_before(event.revision, event.time);
      director_.take(*happening);
    }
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
    lines_.push_back({step.time, rank_, step_text(step)});
    bytes_ += lines_.back().text.size();
    if (step.is_quiet) quiet_bytes_ += lines_.back().text.size();
  }

  void note_stretches(const StageStep& step) {
    for (const auto& [key, card] : step.sets) {
      const std::string& phase = api::text_at(card, "phase");
      if (phase.empty()) continue;
      auto& stretches = recording_.stretches[api::text_at(card, "uid")];
      if (stretches.empty() || stretches.back().phase != phase) stretches.push_back({step.time, phase});
    }
  }

  void add_remarks(const std::vector<Sentence>& faults) {
    auto add = [this](const StageStep& step, std::uint64_t next_event) {
      const std::uint64_t rank = 2 * std::clamp<std::uint64_t>(next_event, 1, UINT32_MAX) - 1;
      if (step.time <= cut_at_) lines_.push_back({step.time, rank, step_text(step)});
      if (is_cut()) std::ranges::for_each(step.sets, [this](const auto& set) { rest_[set.first] = set.second; });
    };
    for (const auto* sentences : {&frame_.outside, &faults}) {
      for (const auto& sentence : *sentences) {
        if (std::ranges::count(frame_.switches, sentence.predicate, &ToldSwitch::predicate) > 0) continue;
        add(remark_step(sentence.time, full_sentence(sentence.subject, sentence.predicate)), sentence.next_event);
      }
    }
    for (const auto& one : frame_.switches) add(switch_step(one.time, one.name, one.is_on), one.next_event);
  }

  void choose_logs() {
    director_.visit_pods([this](const std::string& key, const nlohmann::json& pod) {
      if (reads_secret(pod)) return true;
      const ObjectParts name = object_parts(key);
      for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
        for (const auto& container : api::member_of(api::member_of(pod, "status"), list))
          recording_.logs.push_back({name.namespace_, name.name, api::text_at(container, "name")});
      }
      return recording_.logs.size() < limits_.logs;
    });
  }

  const ObjectRecord& objects_;
  const StoryFrame& frame_;
  RecordingLimits limits_;
  Director director_;
  Sequencer sequencer_;
  ObjectRecord::Changes::const_iterator next_change_;  // the first that the director has not got
  WallTime now_{}, cut_at_ = WallTime::max();
  std::uint64_t rank_ = 0;
  std::vector<Line> lines_;
  std::size_t bytes_ = 0, quiet_bytes_ = 0;
  std::map<std::string, nlohmann::json> rest_;  // what has changed after the cut
  StageRecording recording_;
};

}  // namespace

StageRecording record_stage(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame,
                            const std::vector<Sentence>& faults, RecordingLimits limits) {
  return StageRecorder(objects, frame, limits).record(events, faults);
}

}  // namespace kubeloop::simulator
