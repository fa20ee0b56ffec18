// Prepares the cluster, and decides which plays answer the question: several for one change, since ties and timing can
// turn its outcome; and several changes for --each-node, --each-zone and --fewest-nodes.
#include "scenario-runner/scheduling/whatif/whatif.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>

#include "kubelet-sim/kubelet/node/node_status.hpp"
#include "libs/api/time.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/language/run_size.hpp"
#include "scenario-runner/run/run_scenario.hpp"
#include "scenario-runner/scheduling/whatif/play.hpp"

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
  auto start = make_start_state(std::move(dump), {.uid_seed = static_cast<std::uint64_t>(number)});
  if (!start) return start;
  start->taken_at = std::max(start->taken_at, latest);
  start->timeline.clear();
  return start;
}

class Inquiry {
 public:
  Inquiry(const WhatIfQuestion& question, const Spectator& spectator)
      : question_(question), cluster_{question, spectator} {}

  Result<void> prepare(Dump dump) {
    change_.notes = dump.header.gaps;
    const auto known_gaps = std::ssize(dump.header.gaps);
    const auto arrivals =
        std::erase_if(dump.objects, [](const json& one) { return !annotation_of(one, kArrivesAnnotation).empty(); });
    if (arrivals > 0)
      change_.notes.push_back(
          fmt::format("the arrivals of the watched period ({}): only its initial state is simulated", arrivals));
    zones_ = zones_by_node(dump);
    change_.nodes_before = zones_.size();
    if (zones_.empty())
      return failure(400, "BadRequest", "the dump has no node at the beginning of its watched period");
    auto removed = removed_nodes(zones_, question_);
    auto added = removed ? add_copied_nodes(dump, question_) : failure(removed.error());
    auto releases = added ? prepare_releases(dump, question_, change_.notes) : failure(added.error());
    if (!releases) return failure(releases.error());
    change_.notes.insert(change_.notes.end(), dump.header.gaps.begin() + known_gaps, dump.header.gaps.end());
    change_.removed = std::move(*removed);
    change_.added = std::move(*added);
    cluster_.releases = std::move(*releases);
    if (change_.nodes_after() == 0) return failure(400, "BadRequest", "no node would be left");
    if (auto settled = settle_dump(dump); !settled) return settled;
    restore_real_conditions(dump, cluster_.releases, change_.notes);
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
    return count_plays();
  }

  Result<WhatIfAnswer> answer() {
    SpareNodes spare;
    auto answer = judge(change_, question_.wants_fewest_nodes ? &spare : nullptr);
    if (answer && answer->is_fine() && question_.wants_fewest_nodes) answer = remove_spare(std::move(*answer), spare);
    if (answer && answer->is_fine() && (question_.tries_each_node || question_.tries_each_zone))
      answer = try_each(std::move(*answer));
    if (!answer) return answer;
    const auto is_lost = [&](const std::string& node) {
      return change_.removed.contains(node) || !answer->failures.empty();
    };
    if (std::ranges::any_of(control_plane_, is_lost))
      answer->notes.emplace_back("the loss of control plane nodes: the API server and etcd stay up here");
    if (plays_ == 1)
      answer->notes.emplace_back(
          "whether tie-breaks or timing can change the outcome: it was simulated once; see --runs");
    if (!question_.wants_page) return answer;
    auto shown = play(change_, {.number = answer->is_fine() ? 1 : failed_play_, .makes_page = true});
    if (!shown) return shown;
    answer->page = std::move(shown->page);
    return answer;
  }

 private:
  Result<void> count_plays() {
    std::int64_t pods = 0;
    for (const auto& release : cluster_.releases) {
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
    return play_change(cluster_, change, options);
  }

  Result<WhatIfAnswer> judge(const WhatIfAnswer& change, SpareNodes* spare = nullptr) {
    WhatIfAnswer shown;
    int good = 0;
    for (int number = 1; number <= plays_; ++number) {
      auto played = play(change, {.number = number, .spare = number == 1 ? spare : nullptr});
      if (!played || (!played->is_fine() && !change.spare.empty())) return played;
      good += played->is_fine() ? 1 : 0;
      if (number > 1 && (played->is_fine() || !shown.is_fine())) continue;
      shown = std::move(*played);
      failed_play_ = number;
    }
    shown.plays = plays_;
    shown.good_plays = good;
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
  Result<WhatIfAnswer> remove_spare(WhatIfAnswer best, const SpareNodes& guess) {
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
        if (played->is_fine()) {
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

  Result<WhatIfAnswer> try_each(WhatIfAnswer all) {
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> failures;  // their nodes, by kind and name
    for (const auto& [node, zone] : zones_) {
      if (change_.removed.contains(node)) continue;
      if (question_.tries_each_node) failures[{"node", node}].push_back(node);
      if (question_.tries_each_zone && !zone.empty()) failures[{"zone", zone}].push_back(node);
    }
    if (question_.tries_each_zone && (failures.empty() || failures.rbegin()->first.first != "zone"))
      return failure(400, "BadRequest", "--each-zone: no node has the label topology.kubernetes.io/zone");
    const Removal removal = question_.removal.value_or(Removal::kOutage);
    all.played.push_back(fmt::format("{} single failures, one at a time ({})", failures.size(),
                                     kRemovalNames.at(std::to_underlying(removal))));
    for (const auto& [which, nodes] : failures) {
      report_progress(std::ssize(all.failures), std::ssize(failures));
      WhatIfAnswer change = change_;
      change.notes.clear();
      std::tie(change.failed_kind, change.failed_name) = which;
      for (const auto& node : nodes) change.removed[node] = removal;
      auto played = judge(change);
      if (!played) return played;
      all.good_plays = std::min(all.good_plays, played->good_plays);
      if (const auto& problems = played->problems; !problems.empty()) {
        all.problems.push_back(fmt::format(
            "without the {} {}{}: {}{}", which.first, which.second, played->depends_on_chance() ? ", by chance" : "",
            problems.front(), problems.size() > 1 ? fmt::format(" (and {} more)", problems.size() - 1) : ""));
      }
      all.failures.push_back(std::move(*played));
    }
    return all;
  }

  void report_progress(std::int64_t done, std::int64_t all) const {
    if (cluster_.spectator.on_progress) cluster_.spectator.on_progress(done, all);
  }

  const WhatIfQuestion& question_;
  Dump dump_;  // with a single play, only until that begins
  PlayedCluster cluster_;
  WhatIfAnswer change_;                           // what is known before a play
  api::StringMap zones_;                          // by node
  std::set<std::string> control_plane_, closed_;  // nodes; the latter take no ordinary pods
  int plays_ = 1, failed_play_ = 1;
  int started_play_ = 0;  // the one whose start state cluster_ has
};

}  // namespace

std::string names_in_dump(const json& object) {
  return diagnosis::Part(object).space() + "/" + diagnosis::Part(object).name();
}

Result<WhatIfAnswer> answer_what_if(Dump dump, const WhatIfQuestion& question, const Spectator& spectator) {
  Inquiry inquiry(question, spectator);
  const auto prepared = inquiry.prepare(std::move(dump));
  return prepared ? inquiry.answer() : failure(prepared.error());
}

}  // namespace kubeloop::simulator
