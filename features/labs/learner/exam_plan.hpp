// Chooses the tasks of an exam, and their weights in its score. Pure functions, except for those that read a lab.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "features/labs/lab.hpp"
#include "features/labs/learner/history.hpp"

namespace kubeloop::lab {

struct ExamSize {
  int tasks = 0, minutes = 0;
  bool may_have_fewer_tasks = false;
  int least_tasks = 0;  // even if they exceed the time
};
inline constexpr ExamSize kShortExam{.tasks = 8, .minutes = 60, .may_have_fewer_tasks = true};
inline constexpr ExamSize kFullExam{.tasks = 17, .minutes = 120, .may_have_fewer_tasks = true, .least_tasks = 15};

// A lab may train several domains of an exam, but as a task it counts for one.
struct PlannedTask {
  std::string id;
  std::string domain;  // its key; "" if the lab does not train this exam

  bool operator==(const PlannedTask&) const = default;
};

// Why the lab cannot be a task; "" if it can. Reads its directory.
std::string why_no_task(const LabInfo& one);
// Removes the labs that a draw for this exam must not use: those that cannot be tasks, and for the CKA, CKAD and CKS
// those with a multiple-choice question, or whose solution needs another kubeloop command than ssh. Reads their files.
void keep_drawable_labs(Catalogue& catalogue, const std::string& exam);

// Draws different labs, one at a time:
// 1. The domains take turns by their weights.
// 2. Within a domain, labs that are not in `seen` come first, then those that were used longest ago.
// 3. Among those, the objective with the fewest tasks so far comes first, then the one seen longest ago. Consecutive
//    seeds begin with consecutive objectives, so a series of exams reaches them all.
// The length of a lab does not affect its chances. If the size allows it, the draw ends before the first task that
// would exceed the time, once it has `least_tasks`. It also ends when no lab is left.
std::vector<PlannedTask> draw_tasks(const Catalogue& catalogue, const std::string& exam, ExamSize size,
                                    std::uint64_t seed, const History& seen = {});

// The first domain of that exam which the lab trains; "" if there is none.
std::string domain_in(const LabInfo& lab, const std::string& exam);
int minutes_of(const Catalogue& catalogue, const std::vector<PlannedTask>& tasks);
// For each of these tasks, which all have a domain, its percentage of the score. A domain counts by its weight,
// however many tasks it has, and its tasks share that by their points.
std::vector<double> task_weights(const Catalogue& catalogue, const std::string& exam,
                                 const std::vector<PlannedTask>& tasks);
// The page of documentation that helps with the lab: its own, or that of its first objective that has one; may be "".
std::string documentation_of(const LabInfo& lab, const Tracks& tracks);

}  // namespace kubeloop::lab
