// Lets the director tell a whole flow log, adds what the scenario has done past the API server, and orders it by time.
#include "features/web/stage/recording.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "clusters/spec/cluster_view.hpp"
#include "clusters/spec/control_plane.hpp"
#include "features/web/stage/director.hpp"
#include "features/web/stage/documents.hpp"
#include "features/web/stage/pod_tally.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/questions/problems.hpp"

namespace kubeloop::simulator {
namespace {

// A recording is diagnosed when nothing has changed for a moment, and now and then if that never happens.
constexpr Duration kStillBeforeDiagnosis = 1s;
constexpr Duration kLongestWithoutDiagnosis = 20s;
constexpr std::size_t kDiagnosedBytes = 8U << 20;  // parsed for all diagnoses but the last
constexpr std::size_t kDiagnosisBytesIfCut = 128U << 10;

// Counts the event, and those before it that the record has omitted.
std::size_t logged_up_to(std::span<const FlowEvent> events, std::size_t index) {
  if (index == 0 || events[index].kind == FlowKind::kGap || events[index - 1].kind == FlowKind::kGap) return 1;
  return std::max(events[index].seq, events[index - 1].seq + 1) - events[index - 1].seq;
}

class StageRecorder {
 public:
  StageRecorder(const ObjectRecord& objects, const StoryFrame& frame, const StoryToPlay& story, RecordingLimits limits,
                bool is_cut)
      : objects_(objects),
        frame_(frame),
        plane_{.etcd_members = frame.etcd_members, .apiservers = frame.apiservers},
        limits_(limits),
        is_cut_(is_cut),
        story_(story_steps(story, frame, is_cut)),
        director_(objects, frame.first_step, [this](StageStep step) { take(std::move(step)); }),
        sequencer_(objects),
        next_change_(objects.changes().begin()),
        next_stored_(next_change_),
        diagnosed_at_(frame.first_step == WallTime::max() ? WallTime() : frame.first_step) {
    const bool has_sentences = story_.size() > 2;
    if (!is_cut || !has_sentences) return;
    limits_.bytes = std::min(limits.bytes, limits.bytes_if_cut);
    limits_.quiet_bytes = 0;
    kept_from_ = story_.front().step.time;
    set_skipping(true);
  }

  // Nothing if the run is too large, and was not to be cut.
  std::optional<StageRecording> record(std::span<const FlowEvent> events, const std::vector<Moment>& faults) {
    std::size_t logged = 0;
    for (std::size_t i = 0; i < events.size(); ++i) logged += logged_up_to(events, i);
    for (std::size_t i = 0; i < events.size() && (is_cut_ || !is_skipping_); ++i) {
      if (events[i].kind != FlowKind::kGap) now_ = events[i].time;
      sequencer_.push(events[i], now_);
      allowed_cost_ += kDiagnosedBytes / logged * logged_up_to(events, i);
      direct(now_);
    }
    direct(WallTime::max());
    if (is_skipping_ && !is_cut_) return std::nullopt;
    add_skipped_state();
    taken_at_ = std::max(taken_at_, now_);
    absorb_before(UINT64_MAX, now_);
    add_skipped_state();
    add_remarks(faults);
    std::ranges::stable_sort(lines_, {}, place_of_line);
    if (is_cut_) add_remark("To keep this page small, the recording ends here. This is the final state.");
    for (const LoopFinding& finding : sequencer_.new_loop_findings(std::max(now_, frame_.last_step)))
      add_remark(full_sentence(loop_subject(finding), loop_predicate(finding)));
    add_story();
    StageStep ending = diagnosis_step(now_, UINT64_MAX);
    ending.details["documents"] = recorded_documents(objects_, first_revision_, is_cut_);
    lines_.push_back({now_, rank_, step_text(std::move(ending))});
    recording_.steps = "[";
    for (const auto& line : lines_) recording_.steps.append(&line == lines_.data() ? "" : ",").append(line.text);
    recording_.steps += "]";
    recording_.store = frame_.store;
    recording_.daemons = apiserver_names(plane_);
    std::ranges::move(etcd_member_names(plane_), std::back_inserter(recording_.daemons));
    if (is_cut_) recording_.cut = "the page has the whole short story, but only a part of all steps and of the raw log";
    choose_logs(false);
    choose_logs(true);
    return std::move(recording_);
  }

 private:
  struct Line {
    WallTime time;
    std::uint64_t rank;  // within one instant: twice the number of an event, less one for a remark before it
    std::string text;
    std::size_t moment = 0;  // the ID of the one that tells this switch
  };

  static StepPlace place_of_line(const Line& line) { return {line.time, line.rank}; }

  void add_remark(std::string text) { lines_.push_back({now_, rank_, step_text(remark_step(now_, std::move(text)))}); }

  void add_story() {
    if (story_.empty()) return;
    story_.front().step.details["waits"] = waits_.waits();
    // Switches of one instant have the same place, but none may show before its sentence.
    std::set<std::size_t> untold;
    for (const PlacedStep& told : story_) untold.insert(told.moment);
    untold.erase(0);
    std::vector<Line> all;
    auto line = lines_.begin();
    for (PlacedStep& told : story_) {
      untold.erase(told.moment);
      while (line != lines_.end() && place_of_line(*line) < told.place && !untold.contains(line->moment))
        all.push_back(std::move(*line++));
      all.push_back({told.place.first, told.place.second, step_text(std::move(told.step))});
    }
    std::move(line, lines_.end(), std::back_inserter(all));
    lines_ = std::move(all);
  }

  void set_skipping(bool is_skipping) {
    is_skipping_ = is_skipping;
    director_.set_brief(is_skipping);
  }

  // One step with all that the skipped ones have changed.
  void add_skipped_state() {
    director_.flush(taken_at_);
    director_.complete(skipped_);
    if (!skipped_.empty())
      lines_.push_back({taken_at_, rank_, step_text({.time = taken_at_, .sets = std::exchange(skipped_, {})})});
  }

  // Whatever is skipped, each sentence of the story gets the state of its place.
  void catch_up_before(const FlowEvent& event) {
    const StepPlace place{event.time, std::max(rank_, 2 * event.seq)};
    const std::size_t passed = next_told_;
    while (next_told_ < story_.size() && story_[next_told_].place <= place) ++next_told_;
    const bool begins = is_skipping_ && kept_until_ == WallTime::max() && event.time >= kept_from_;
    if (is_skipping_ && (begins || next_told_ > passed)) add_skipped_state();
    if (begins) set_skipping(false);
    if (nlohmann::json counts = is_skipping_ ? tally_.sample(event.time) : nullptr; !counts.is_null())
      lines_.push_back({taken_at_, rank_, step_text({.time = taken_at_, .details = {{"tally", std::move(counts)}}})});
    taken_at_ = std::max(taken_at_, event.time);
  }

  void direct(WallTime now) {
    while (const auto happening = sequencer_.pop(now)) {
      const FlowEvent& event = happening->event;
      if (event.kind != FlowKind::kGap) catch_up_before(event);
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
    const bool has_room = !is_cut_ || (changed >= kept_from_ && diagnosis_bytes_ < kDiagnosisBytesIfCut);
    if (!is_due || changed < frame_.first_step || cost_ > allowed_cost_ || !has_room) return;
    const StageStep step = diagnosis_step(changed, commit.revision);
    if (std::exchange(last_diagnosis_, step.details) == step.details) return;
    lines_.push_back({changed, rank_, step_text(step)});
    (is_cut_ ? diagnosis_bytes_ : bytes_) += lines_.back().text.size();
  }

  void absorb_before(std::uint64_t revision, WallTime now) {
    for (; next_change_ != objects_.changes().end() && next_change_->first < revision; ++next_change_)
      director_.absorb(next_change_->first, next_change_->second, now);
  }

  void take(StageStep step) {
    note_stretches(step);
    if (is_cut_) tally_.take(step);
    if (!is_skipping_ && (lines_.size() >= limits_.steps || bytes_ >= limits_.bytes)) {
      kept_until_ = taken_at_;
      set_skipping(true);
    }
    if (is_skipping_) {
      for (auto& [key, card] : step.sets) skipped_[key] = std::move(card);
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
    auto add = [this](StageStep step, std::uint64_t next_event, std::size_t moment = 0) {
      const std::uint64_t rank = 2 * std::clamp<std::uint64_t>(next_event, 1, UINT32_MAX) - 1;
      const WallTime time = step.time;
      if (time < kept_from_ || time > kept_until_) step = {.time = time, .sets = std::move(step.sets)};
      lines_.push_back({time, rank, step_text(std::move(step)), moment});
    };
    std::vector<std::size_t> tellers;  // of the switches
    for (const OutsideMoment& one : frame_.outside) {
      if (one.is_switch) tellers.push_back(one.moment.id);
      if (one.moment.is<fact::Step, fact::Check>() && !one.is_switch)
        add(remark_step(one.moment.begin, caption_of(one.moment)), one.moment.rank / 2 + 1);
    }
    for (const Moment& fault : faults) add(remark_step(fault.begin, caption_of(fault)), 0);
    for (std::size_t i = 0; i < frame_.switches.size(); ++i) {
      const ToldSwitch& one = frame_.switches[i];
      StageStep step = switch_step(one.time, one.name, one.is_on);
      // "etcd" means all its members.
      if (const auto processes = processes_of(plane_, one.name); !processes.empty()) {
        step.sets.clear();
        for (const std::string& name : processes) step.sets.merge(switch_step(one.time, name, one.is_on).sets);
      }
      add(std::move(step), one.next_event, i < tellers.size() ? tellers[i] : 0);
    }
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
  ControlPlane plane_;
  RecordingLimits limits_;
  bool is_cut_;
  bool is_skipping_ = false;
  std::vector<PlacedStep> story_;
  std::size_t next_told_ = 0;  // the first of `story_` whose place is still to come
  PodTally tally_;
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
  WallTime now_{};
  WallTime taken_at_{};                                  // of the director's latest happening
  WallTime kept_from_{}, kept_until_ = WallTime::max();  // all steps outside are skipped
  std::uint64_t rank_ = 0;
  std::vector<Line> lines_;
  std::size_t bytes_ = 0, quiet_bytes_ = 0, diagnosis_bytes_ = 0;
  std::map<std::string, nlohmann::json> skipped_;  // cards that no line has yet
  StageRecording recording_;
};

}  // namespace

StageRecording record_stage(std::span<const FlowEvent> events, const ObjectRecord& objects, const StoryFrame& frame,
                            const std::vector<Moment>& faults, const StoryToPlay& story, RecordingLimits limits) {
  if (auto whole = StageRecorder(objects, frame, story, limits, false).record(events, faults)) return std::move(*whole);
  return StageRecorder(objects, frame, story, limits, true).record(events, faults).value_or(StageRecording());
}

}  // namespace kubeloop::simulator
