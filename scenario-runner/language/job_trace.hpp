// The batch jobs of a `jobs` step, and the CSV file from which they are read. scheduling/batch/ replays them. Pure.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/base/time.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxTraceJobs = 20'000;
inline constexpr std::int64_t kMaxJobSize = 5000;  // pods

struct BatchJob {
  std::string name;
  Duration arrival{};     // since the replay began
  Duration duration{};    // for which all of its pods must be on nodes
  std::int64_t size = 1;  // pods
  std::int64_t gpus = 0;  // of each pod
  std::string queue;
  std::int64_t priority = 0;

  bool operator==(const BatchJob&) const = default;
};

// Whose PodGroup each job gets.
enum class GroupKind : std::uint8_t { kNone, kCoscheduling, kVolcano };

struct JobTrace {
  std::vector<BatchJob> jobs;                // in order of arrival
  std::vector<std::string> ignored_columns;  // of the file
  GroupKind groups = GroupKind::kNone;
  bool is_for_kueue = false;  // Jobs are created suspended, with Kueue's labels
  // See Pace in features/scheduling/schedulers/paced_programs.hpp. Absent: what suits the programs.
  std::optional<Duration> quiet;
  std::optional<Duration> requeue_delay;
};

// Fills `jobs` and `ignored_columns`. It takes the separators, title rows, numbers and times that spreadsheets write.
// The error is a 400 that begins with `path`, and has the line and column of a wrong cell.
Result<JobTrace> parse_jobs_csv(std::string_view text, const std::string& path);
std::string jobs_csv(const std::vector<BatchJob>& jobs);

// The trace of the scenario's first `jobs` step; null if it has none.
const JobTrace* job_trace_of(const Scenario& scenario);

}  // namespace kubeloop::simulator
