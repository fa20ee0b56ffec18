// Prepares the cluster, and decides which plays answer the question: several for one change, since ties and timing can
// turn its outcome; and several changes for --each-node, --each-zone and --fewest-nodes.
#include "features/scheduling/whatif/whatif.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <memory>
#include <utility>

#include "features/scheduling/whatif/judge.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "features/scheduling/whatif/webhooks.hpp"
#include "features/web/report/html.hpp"
#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/sweep/worker_pool.hpp"
#include "scenario-runner/views/questions/explain.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMostPlays = 16;           // of one change, unless the user asks for more
constexpr std::size_t kObjectsInPlays = 10'000;  // of one change together; a larger cluster is played once
constexpr int kMostSpareTrials = 32;

// A ReplicaSet deletes its youngest pod first, and decides by UID among pods of about the same age. So each play has
// other UIDs, and in every second one the pods are a day older, as when the change comes long after the dump.
Result<StartState> start_of_play(Dump dump, int number) {
  WallTime latest{};
  const auto backdate = [&latest](json& part, const char* field) {
    const auto time = api::parse_time(diagnosis::Part(part)[field].text());
    if (!time) return;
    latest = std::max(latest, *time);
    part[field] = api::format_time(*time - std::chrono::days(1));
  };
  for (json& object : dump.objects) {
    const diagnosis::Part one(object);
    if (number % 2 != 0 || one.kind() != "Pod" || one["spec"]["activeDeadlineSeconds"]) continue;
    backdate(object["metadata"], "creationTimestamp");
    if (one["status"]) backdate(object["status"], "startTime");
  }
  auto start =
      make_start_state(std::move(dump), {.uid_seed = static_cast<std::uint64_t>(number), .has_webhooks = true});
  if (!start) return start;
  start->taken_at = std::max(start->taken_at, latest);
  start->timeline.clear();
  return start;
}

// Counts a play among those of one change, in the order of their numbers, and keeps the answer that is shown.
void add_play(WhatIfAnswer& shown, WhatIfAnswer played) {
  const auto harm = [](const WhatIfAnswer& answer) -> std::size_t {
    std::size_t count = 0;
    for (const auto& [name, one] : answer.workloads) count += (one.down ? 1 : 0) + (one.below_budget ? 1 : 0);
    if (!answer.is_fine()) return SIZE_MAX;
    return answer.passes() ? count : (SIZE_MAX / 2) + answer.unknowns.size();
  };
  const int plays = shown.plays + 1, good = shown.good_plays + (played.is_fine() ? 1 : 0);
  if (plays == 1 || harm(played) > harm(shown)) {
    if (plays > 1) std::tie(played.guess, played.needed) = std::tie(shown.guess, shown.needed);
    shown = std::move(played);
    shown.shown_play = plays;
  }
  shown.plays = plays;
  shown.good_plays = good;
}

// A note about workloads that the change leaves alone would only make the answer longer.
void add_notes_that_apply(const NoteScopes& scopes, WhatIfAnswer& answer) {
  const auto is_touched = [&answer](const std::string& workload) {
    const auto has_it = [&workload](const WhatIfAnswer& part) { return part.workloads.contains(workload); };
    return has_it(answer) || std::ranges::any_of(answer.failures, has_it);
  };
  for (const auto& [note, workloads] : scopes) {
    if (std::ranges::any_of(workloads, is_touched)) answer.notes.push_back(note);
  }
}

class Inquiry {
 public:
  Inquiry(const WhatIfQuestion& question, const Spectator& spectator)
      : question_(question), cluster_{question, spectator} {}

  [[nodiscard]] int plays() const { return plays_; }

  // One play, with its single failures, to which no limit is applied.
  Result<WhatIfAnswer> measure_play(int number) {
    PlayOptions options{.number = number};
    if (tries_each()) options.on_failure_played = [](std::size_t) {};
    return play(change_, options);
  }

  Result<void> prepare(Dump dump) {
    change_.notes = dump.header.gaps;
    const auto known_gaps = std::ssize(dump.header.gaps);
    const auto arrivals =
        std::erase_if(dump.objects, [](const json& one) { return !annotation_of(one, kArrivesAnnotation).empty(); });
    if (arrivals > 0)
      change_.notes.push_back(
          fmt::format("the arrivals of the watched period ({}): only its initial state is simulated", arrivals));
    if (std::ranges::all_of(dump.objects, [](const json& one) { return pod_like(one).is_null(); }))
      change_.notes.emplace_back("existing pods and workloads: the dump has none");
    zones_ = zones_by_node(dump);
    change_.nodes_before = zones_.size();
    if (zones_.empty())
      return failure(400, "BadRequest", "the dump has no node at the beginning of its watched period");
    auto removed = removed_nodes(zones_, question_);
    auto added = removed ? add_copied_nodes(dump, question_, change_) : failure(removed.error());
    auto manifests = added ? prepare_manifests(dump, question_, change_) : failure(added.error());
    if (!manifests) return failure(manifests.error());
    change_.notes.insert(change_.notes.end(), dump.header.gaps.begin() + known_gaps, dump.header.gaps.end());
    change_.removed = std::move(*removed);
    change_.has_limits = !question_.limits.empty();
    cluster_.manifests = std::move(*manifests);
    if (auto settled = settle_dump(dump); !settled) return settled;
    if (auto found = find_pools(dump); !found) return found;
    if (change_.nodes_after() == 0 && cluster_.pools.empty())
      return failure(400, "BadRequest", "no node would be left");
    note_scopes_ = restore_real_conditions(dump, cluster_.manifests.releases, change_.notes);
    prepare_webhooks(dump, cluster_.manifests.releases, change_.notes);
    auto managed = prepare_managed_cluster(dump, cluster_.manifests.releases, question_, change_);
    if (!managed) return failure(managed.error());
    cluster_.managed = std::move(*managed);
    note_scopes_.merge(NoteScopes(cluster_.managed.admission.scoped_notes()));
    const auto changes_serving = [](const Release& one) {
      return one.rolls_out || dump_kind(one.written) == "Service";
    };
    if (std::ranges::any_of(cluster_.manifests.releases, changes_serving)) {
      change_.notes.emplace_back(
          "the images and probes in --apply, and its references to objects outside it: `kubeloop run FILE` checks "
          "them");
    }
    zones_ = zones_by_node(dump);
    for (const json& object : dump.objects) {
      const diagnosis::Part one(object);
      if (one.kind() == "Node" && one["metadata"]["labels"]["node-role.kubernetes.io/control-plane"])
        control_plane_.insert(one.name());
      if (one.kind() == "Node" &&
          (one["spec"]["taints"].find("effect", "NoSchedule") || *one["spec"]["unschedulable"] == true ||
           annotation_of(object, kubelet_sim::kKubeletAnnotation) == "none"))
        closed_.insert(one.name());
    }
    dump_ = std::move(dump);
    const auto counted = count_failed_nodes();
    return counted ? count_plays() : counted;
  }

  Result<WhatIfAnswer> answer(Judge& judge_of_plays) {
    judge_ = &judge_of_plays;
    auto answer = tries_each() ? try_each() : judge(change_, question_.wants_fewest_nodes);
    if (answer && answer->is_fine() && question_.wants_fewest_nodes) answer = remove_spare(std::move(*answer));
    if (!answer) return answer;
    judge_->conclude(*answer);
    add_notes_that_apply(note_scopes_, *answer);
    settle_left_out(question_, *answer);
    answer->command = question_.command;
    answer->cluster = question_.cluster;
    const auto is_lost = [&](const std::string& node) {
      return change_.removed.contains(node) || !answer->failures.empty();
    };
    if (std::ranges::any_of(control_plane_, is_lost))
      answer->notes.emplace_back("the loss of control plane nodes: the API server and etcd stay up here");
    if (plays_ == 1)
      answer->notes.emplace_back(
          "whether tie-breaks or timing can change the outcome: it was simulated once; see --runs");
    if (!question_.wants_page) return answer;
    RunReport report;
    if (auto shown = play(change_, {.number = answer->shown_play, .report = &report}); !shown) return shown;
    report.verdict = answer->judgement().verdict();
    for (auto& step : report.steps) {
      if (step.verdict != Verdict::kPassed) step.verdict = Verdict::kAssertion;
    }
    answer->page = to_html({report}, what_if_lead(*answer));
    return answer;
  }

 private:
  [[nodiscard]] bool tries_each() const { return question_.tries_each_node || question_.tries_each_zone; }

  // A limit that nothing could exceed would pass by mistake.
  Result<void> find_pools(const Dump& dump) {
    auto pools = find_scaling_pools(dump, question_, change_);
    if (!pools) return failure(pools.error());
    cluster_.pools = std::move(*pools);
    for (const auto& limit : question_.limits) {
      if (limit.is_about_nodes() && cluster_.pools.empty())
        return failure(400, "BadRequest", "--fail-if " + limit.text + " needs --autoscale or --node-pools");
      for (const auto& pool : cluster_.pools) {
        if (limit.metric() == "cost" && !pool.price)
          return failure(400, "BadRequest",
                         "--fail-if " + limit.text + ": give the pool " + pool.name + " a price in --node-pools");
      }
    }
    return {};
  }

  Result<void> count_failed_nodes() {
    std::map<std::string, std::size_t> sizes;
    cluster_.most_failed_nodes = change_.removed.size();
    for (const auto& [node, zone] : zones_) {
      if (question_.tries_each_zone && !zone.empty() && !change_.removed.contains(node))
        cluster_.most_failed_nodes = std::max(cluster_.most_failed_nodes, ++sizes[zone]);
    }
    if (!question_.tries_each_zone || !sizes.empty()) return {};
    return failure(400, "BadRequest", "--each-zone: no node has the label topology.kubernetes.io/zone");
  }

  Result<void> count_plays() {
    std::int64_t pods = 0;
    for (const auto& release : cluster_.manifests.releases) {
      const auto spec = diagnosis::Part(release.reduced)["spec"];
      pods += std::max<std::int64_t>(
          {spec["replicas"].number(), spec["parallelism"].number(), spec["minReplicas"].number()});
    }
    if (pods > kMaxRunPods)
      return failure(400, "BadRequest",
                     fmt::format("--apply: the manifests ask for {} pods; the limit is {}", pods, kMaxRunPods));
    const std::size_t affordable = kObjectsInPlays / (dump_.objects.size() + static_cast<std::size_t>(pods));
    plays_ =
        question_.plays > 0 ? question_.plays : static_cast<int>(std::clamp<std::size_t>(affordable, 1, kMostPlays));
    return {};
  }

  Result<WhatIfAnswer> play(const WhatIfAnswer& change, const PlayOptions& options) {
    if (std::exchange(started_play_, options.number) != options.number) {
      auto start = start_of_play(plays_ == 1 ? std::move(dump_) : dump_, options.number);
      if (!start) return failure(start.error());
      cluster_.start = std::move(*start);
    }
    auto answer = play_change(cluster_, change, options);
    if (!answer) return answer;
    check_control_plane(*answer);
    for (auto& failure : answer->failures) check_control_plane(failure);
    return answer;
  }

  // Without the control plane, the other pods keep running, but no lost one is replaced.
  void check_control_plane(WhatIfAnswer& answer) const {
    std::size_t left = 0;
    std::size_t failed = 0;
    for (const auto& node : control_plane_) {
      const auto removed = answer.removed.find(node);
      left += removed == answer.removed.end() ? 1 : 0;
      failed += removed != answer.removed.end() && removed->second == Removal::kOutage ? 1 : 0;
    }
    const auto is_replaced = [](const auto& one) {
      return one.second.origin == PodFate::Origin::kRemovedNode && !one.second.to.empty();
    };
    if (control_plane_.empty() || left > failed || std::ranges::none_of(answer.pods, is_replaced)) return;
    answer.unknowns.push_back(
        fmt::format("the control plane keeps {} of {} nodes: without a majority of etcd, no pod is replaced", left,
                    control_plane_.size()));
  }

  Result<WhatIfAnswer> judge(const WhatIfAnswer& change, bool guesses_spare_nodes = false) {
    const auto play_one = [&](std::size_t job) {
      return play(change,
                  {.number = static_cast<int>(job) + 1, .guesses_spare_nodes = guesses_spare_nodes && job == 0});
    };
    std::map<std::size_t, Result<WhatIfAnswer>> answers;
    bool is_settled = false;  // more plays would not change the result
    WorkerJobs jobs{.count = static_cast<std::size_t>(plays_), .workers = question_.workers, .forks_each = true};
    jobs.has_quit = cluster_.spectator.has_quit;
    jobs.work = [&](std::size_t job) { return answer_line(play_one(job)); };
    jobs.on_result = [&](std::size_t job, const Result<std::string>& line) {
      const auto& answer = answers.emplace(job, answer_in_line(line)).first->second;
      is_settled = is_settled || !answer || (!answer->is_fine() && !change.spare.empty());
      if (change.spare.empty()) report_progress(std::ssize(answers), plays_);
    };
    jobs.skips = [&is_settled](std::size_t) { return is_settled; };
    if (plays_ == 1) {
      answers.emplace(0, play_one(0));
    } else if (const auto done = run_in_workers(jobs); !done) {
      return failure(done.error());
    }
    if (has_quit()) return failure(500, "InternalError", kInterruptedMessage);
    WhatIfAnswer shown;
    for (auto& [job, answer] : answers) {
      if (!answer) return std::move(answer);
      if (const auto judged = judge_->judge(*answer); !judged) return failure(judged.error());
      add_play(shown, std::move(*answer));
    }
    return shown;
  }

  [[nodiscard]] bool keeps_every_zone(const WhatIfAnswer& change) const {
    const std::set<std::string> spare(change.spare.begin(), change.spare.end());
    std::set<std::string> before, after;
    for (const auto& [node, zone] : zones_) {
      if (change.removed.contains(node) || control_plane_.contains(node) || closed_.contains(node)) continue;
      before.insert(zone);
      if (!spare.contains(node)) after.insert(zone);
    }
    return before == after;
  }

  // Plays the drain of the likely nodes together. A group that fails is tried again in halves.
  Result<WhatIfAnswer> remove_spare(WhatIfAnswer best) {
    const SpareNodes guess = best.guess;
    change_.needed = best.needed;
    std::deque<std::span<const std::string>> groups = {guess.likely};
    bool has_failed = false;
    for (int trials = 0; !groups.empty() && trials < kMostSpareTrials; groups.pop_front()) {
      const auto group = groups.front();
      WhatIfAnswer change = change_;
      change.spare.insert(change.spare.end(), group.begin(), group.end());
      std::ranges::sort(change.spare);
      if (group.empty()) continue;
      if (keeps_every_zone(change)) {
        report_progress(++trials, kMostSpareTrials);
        auto played = judge(change);
        if (!played) return played;
        if (played->is_fine() && played->unknowns.size() <= best.unknowns.size()) {
          best = std::move(*played);
          change_ = std::move(change);
          continue;
        }
      }
      if (group.size() > 1)
        groups.insert(groups.begin() + 1, {group.first(group.size() / 2), group.subspan(group.size() / 2)});
      if (std::exchange(has_failed, true)) continue;
      for (const auto& other : guess.others) groups.emplace_back(&other, 1);
    }
    if (!groups.empty())
      best.notes.push_back(
          fmt::format("whether more nodes can be removed: the search stops after {} trials", kMostSpareTrials));
    return best;
  }

  Result<WhatIfAnswer> try_each() {
    WhatIfAnswer all;
    std::map<std::string, WhatIfAnswer> each;  // by key
    std::int64_t done = 0;
    int good_plays = 0;
    PlayOptions options;
    options.on_failure_played = [&](std::size_t count) {
      report_progress(++done, static_cast<std::int64_t>(count) * plays_);
    };
    for (; options.number <= plays_; ++options.number) {
      auto played = play(change_, options);
      if (has_quit()) return failure(500, "InternalError", kInterruptedMessage);
      if (!played) return played;
      if (const auto judged = judge_->judge(*played); !judged) return failure(judged.error());
      good_plays += std::ranges::all_of(played->failures, &WhatIfAnswer::is_fine) ? 1 : 0;
      for (auto& one : played->failures) {
        WhatIfAnswer& shown = each[one.failed_key];
        add_play(shown, std::move(one));
      }
      played->failures.clear();
      add_play(all, std::move(*played));
      if (!all.is_fine()) options.on_failure_played = nullptr;
    }
    if (!all.is_fine()) {
      all.notes.emplace_back("the single failures: the change before them fails");
      return all;
    }
    const std::string part = question_.shard.count > 1 ? fmt::format("{} of ", each.size()) : "";
    all.played.push_back(
        fmt::format("{}{} single failures, one at a time ({})", part, part.empty() ? each.size() : all.all_failures,
                    kRemovalNames.at(std::to_underlying(question_.removal.value_or(Removal::kOutage)))));
    for (auto& [key, played] : each) {
      const WhatIfAnswer& one = all.failures.emplace_back(std::move(played));
      for (const auto& note : one.notes) {
        if (std::ranges::count(all.notes, note) == 0) all.notes.push_back(note);
      }
      for (const auto& unknown : one.unknowns)
        all.unknowns.push_back(fmt::format("without the {} {}: {}", one.failed_kind, one.failed_name, unknown));
      if (one.is_fine()) continue;
      all.problems.push_back(fmt::format(
          "without the {} {}{}: {}{}", one.failed_kind, one.failed_name, one.depends_on_chance() ? ", by chance" : "",
          one.problems.front(), one.problems.size() > 1 ? fmt::format(" (and {} more)", one.problems.size() - 1) : ""));
    }
    all.good_plays = good_plays;
    return all;
  }

  [[nodiscard]] bool has_quit() const { return cluster_.spectator.has_quit && cluster_.spectator.has_quit(); }

  void report_progress(std::int64_t done, std::int64_t all) const {
    if (cluster_.spectator.on_progress) cluster_.spectator.on_progress(done, all);
  }

  const WhatIfQuestion& question_;
  Dump dump_;  // with a single play, only until that begins
  PlayedCluster cluster_;
  WhatIfAnswer change_;                           // what is known before a play
  api::StringMap zones_;                          // by node
  std::set<std::string> control_plane_, closed_;  // nodes; the latter take no ordinary pods
  NoteScopes note_scopes_;
  Judge* judge_ = nullptr;
  int plays_ = 1;
  int started_play_ = 0;  // the one whose start state cluster_ has
};

// Plays the question without its change, one play at a time, for as long as the Judge asks.
class BaselinePlays {
 public:
  BaselinePlays(Dump dump, WhatIfQuestion question, const Spectator& spectator)
      : dump_(std::move(dump)), question_(std::move(question)), inquiry_(question_, spectator) {}

  Result<std::optional<WhatIfAnswer>> next(int plays) {
    if (dump_) {
      question_.plays = plays;
      if (const auto prepared = inquiry_.prepare(*std::exchange(dump_, std::nullopt)); !prepared)
        return failure(prepared.error());
    } else if (question_.shard.count > 1) {  // the change may have moved a weakness here from another shard
      question_.shard = {};
      done_ = 0;
    }
    if (done_ == plays) return std::nullopt;
    return inquiry_.measure_play(++done_);
  }

 private:
  std::optional<Dump> dump_;  // until the first play
  WhatIfQuestion question_;
  Inquiry inquiry_;
  int done_ = 0;
};

}  // namespace

std::string names_in_dump(const json& object) {
  return diagnosis::Part(object).space() + "/" + diagnosis::Part(object).name();
}

Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator) {
  std::unique_ptr<BaselinePlays> baseline;
  if (auto before = question_before_change(question))
    baseline = std::make_unique<BaselinePlays>(dump, std::move(*before), spectator);
  Inquiry inquiry(question, spectator);
  if (const auto prepared = inquiry.prepare(std::move(dump)); !prepared) return failure(prepared.error());
  Judge judge(question, [&]() -> Result<std::optional<WhatIfAnswer>> {
    if (!baseline) return std::nullopt;
    return baseline->next(inquiry.plays());
  });
  return inquiry.answer(judge);
}

}  // namespace kubeloop::simulator
