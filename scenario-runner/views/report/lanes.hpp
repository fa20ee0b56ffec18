// Lays out the story as a sequence diagram: which actor has a lane (a column), in which order, which actors share one
// when there are too many, and from which lane to which the arrow of each sentence goes. The SVG file, Mermaid and the
// HTML report only draw this layout. Pure.
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::simulator {

struct Lane {
  std::string family;  // user, hub, scheduler, controller, kubelet
  std::string group;   // the process that it is a part of: "controller-manager"; "" = none
  std::string name;    // "node-lifecycle"; "process" for the process itself
};

// An arrow between two lanes, given by their indexes. An actor's own work stays in one lane.
struct LaneMark {
  enum class Kind : std::uint8_t { kRequest, kRejected, kEvent, kWork, kStore };
  Kind kind = Kind::kWork;
  std::size_t from = 0;
  std::size_t to = 0;
};

struct SequenceRow {
  const RunReport* run = nullptr;
  const Sentence* sentence = nullptr;
  std::vector<LaneMark> marks;  // that of the actor, and then kStore if the write goes on to etcd
};

struct SequenceLayout {
  std::vector<Lane> lanes;  // from left to right: users, API servers, etcd, the scheduler, controllers, kubelets
  std::vector<SequenceRow> rows;
};

struct LaneLimits {
  std::size_t rows = SIZE_MAX;  // later sentences are left out
  std::size_t kubelets = 4;     // if there are more, all kubelets share one lane
  std::size_t controllers = 7;  // if there are more, those with the fewest lines share one lane
  std::size_t users = 3;
};

// One row for each sentence, run after run. The rows point into `runs`.
SequenceLayout lay_out_sequence(std::span<const RunReport> runs, LaneLimits limits = {});

// The family of the lane that the actor has, or would have.
std::string_view lane_family_of(std::string_view actor);
// The whole sentence, for a diagram that has room for it.
std::string drawn_text(const Sentence& sentence);

}  // namespace kubeloop::simulator
