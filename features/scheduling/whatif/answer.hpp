// What `kubeloop whatif` has found, and its formats. Times are in seconds since the change began.
#pragma once
#include <nlohmann/json.hpp>

#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/whatif/weakness.hpp"
#include "libs/base/result.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::simulator {

struct PageLead;

enum class Removal : std::uint8_t { kDrain, kDelete, kOutage };
inline constexpr std::array kRemovalNames = {"drain", "delete", "outage"};

struct PodFate {
  enum class Origin : std::uint8_t { kRemovedNode, kNew, kPending, kEvicted };
  Origin origin = Origin::kPending;
  std::string from, to;  // nodes; `to` is that of its replacement, and "" if none runs
  std::string why;       // none runs
  std::set<std::string> victims;
  bool has_controller = true;
};

struct BudgetObjection {
  std::string budget;  // "namespace/name"
  std::int64_t leaving = 0, allowed = 0;
  bool blocks = false;  // otherwise the pods only leave a few at a time
};

// From each second on, there are this many.
using ReadyTimeline = std::vector<std::pair<double, std::int64_t>>;

// The times in which there were too few Ready pods.
struct Shortage {
  std::vector<std::pair<double, double>> spans;
  bool lasts = false;  // the last one ends only because the simulation does

  explicit operator bool() const { return !spans.empty(); }
  [[nodiscard]] double seconds() const;
  // Infinite if it lasts.
  [[nodiscard]] double weight() const;
};

// The Ready pods of a workload, or the endpoints of a Service.
struct Availability {
  std::int64_t before = 0, lowest = 0, after = 0, wanted = 0;
  std::int64_t pending = 0, missing = 0;  // more than before: pods without a node, and pods that do not run
  Shortage down, below_budget;
  std::string budget;  // the PDB that was violated longest
  ReadyTimeline timeline;
  LossStory story;
};

// A node that the autoscaler has added.
struct ScaledNode {
  std::string name, pool, zone;  // one that an errand would get has a name like "for CronJob shop/backup"
  double second = 0;
  double price = -1;  // for an hour; negative if its pool has none
};

// The nodes that are worth a drain.
struct SpareNodes {
  std::vector<std::string> likely, others;
};

struct WhatIfAnswer {
  std::string autoscaler;           // what the dump shows of one, unless that was simulated
  std::vector<std::string> played;  // in words
  std::size_t nodes_before = 0;
  std::vector<std::string> added, spare;      // nodes; --fewest-nodes has found the latter
  std::map<std::string, std::string> models;  // of the added nodes
  std::vector<std::string> needed;            // why --fewest-nodes has not even tried a node
  SpareNodes guess;
  std::map<std::string, Removal> removed;
  std::vector<ScaledNode> scaled;       // of a single failure: also those of the change before it
  double longest_wait = 0;              // of a pod for one of those
  double length = 0;                    // of the simulation
  std::map<std::string, PodFate> pods;  // by "namespace/name"
  // The workloads and Services that the change touches, by "Deployment shop/web" and "Service shop/web".
  std::map<std::string, Availability> workloads, services;
  std::vector<BudgetObjection> budgets;
  std::vector<std::string> refusals;  // of pods that controllers want
  std::vector<std::string> problems;  // why it does not work
  std::vector<std::string> accepted;  // what would be a problem without --fail-if
  std::vector<std::string> unknowns;  // what may fail the change, but cannot be simulated
  std::vector<std::string> notes;
  std::map<std::string, std::string> problem_subjects;  // by problem: the workload or Service that it is about
  std::string blocked_drain;                            // the problem that says so
  bool has_limits = false;
  int plays = 0, good_plays = 0;         // the rest is of the first play that has failed, or else of the worst
  int shown_play = 1;                    // its number
  std::vector<WhatIfAnswer> failures;    // one for each of --each-node and --each-zone
  std::size_t all_failures = 0;          // in all shards
  std::string failed_kind, failed_name;  // in those: "node" or "zone", and its name
  std::string failed_key;                // see SingleFailure
  std::string page;
  // From the Judge. The weaknesses of single failures are in their own answers.
  std::vector<Weakness> weaknesses;
  std::vector<AcceptedWeakness> needed_entries, obsolete_entries;  // of the file of accepted weaknesses
  std::vector<LeftOut> left_out;  // of the whole answer; `unknowns` has the texts of those that are not accepted
  std::string command, cluster;                                    // for the page

  [[nodiscard]] std::size_t nodes_after() const {
    return nodes_before + added.size() + scaled.size() - removed.size() - spare.size();
  }
  [[nodiscard]] bool is_fine() const { return problems.empty(); }
  [[nodiscard]] bool passes() const { return problems.empty() && unknowns.empty(); }
  [[nodiscard]] bool depends_on_chance() const { return good_plays > 0 && good_plays < plays; }
  [[nodiscard]] Judgement judgement() const {
    return {.name = "whatif", .found = is_fine() ? Verdict::kPassed : Verdict::kAssertion, .left_out = left_out};
  }
  // Of the scaled nodes for an hour; negative if one has no price.
  [[nodiscard]] double cost() const;
};

// answer.cpp. One line, in which the answer of a play leaves its worker.
std::string answer_line(const Result<WhatIfAnswer>& answer);
Result<WhatIfAnswer> answer_in_line(const Result<std::string>& line);

// answer_groups.cpp. The weaknesses of the change and of its single failures that have the same cause and standing.
struct CauseGroup {
  struct Member {
    const Weakness* worst = nullptr;
    std::string text;  // with the failures in which it happens
  };
  Standing standing = Standing::kFails;
  NamedCause cause;
  std::vector<Member> members;  // one for each workload, the worst first
};
// In the order of Standing. They point into `answer`. A Service that only repeats its workload is left out.
std::vector<CauseGroup> cause_groups(const WhatIfAnswer& answer);
// The rows below the members of a group, each with its label: "cause", "field", "remedy" and others.
std::vector<std::pair<std::string, std::string>> cause_rows(const CauseGroup& group);

// answer_text.cpp.
struct AnswerSection {
  std::string heading;
  std::vector<std::string> lines;
  bool is_whole = false;  // never cut
};
struct AnswerSections {
  AnswerSection unknowns;
  std::vector<AnswerSection> done;   // what was simulated
  std::vector<AnswerSection> brief;  // may have no lines
  std::vector<AnswerSection> lists;  // of pods and workloads, for --all; may have no lines
};
AnswerSections what_if_sections(const WhatIfAnswer& answer, std::size_t limit);
// "PASS", "FAIL", "FLAKY" or "CANNOT TELL", and a sentence.
std::pair<std::string, std::string> what_if_verdict(const WhatIfAnswer& answer);
// Unless it `lists_all`, it shortens long lists, and only counts the weaknesses that are known.
std::string what_if_text(const WhatIfAnswer& answer, bool lists_all);
// "as before the change: one replica (7), no room (2)"; "" if no group has this standing.
std::string known_weaknesses_text(const std::vector<CauseGroup>& groups, Standing standing);
// "5m52s"
std::string seconds_text(double seconds);
// "for 5m52s"
std::string shortage_text(const Shortage& shortage);

// answer_formats.cpp.
nlohmann::ordered_json what_if_json(const WhatIfAnswer& answer);
std::string what_if_junit(const WhatIfAnswer& answer);

// answer_page.cpp.
PageLead what_if_lead(const WhatIfAnswer& answer);

}  // namespace kubeloop::simulator
