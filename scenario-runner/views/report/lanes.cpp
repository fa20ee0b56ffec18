// Assigns the actors of a story to the columns of a sequence diagram, and connects them.
#include "scenario-runner/views/report/lanes.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::string_view kScheduler = "scheduler", kControllers = "controller-manager", kKubelets = "kubelet-sim",
                           kHub = "apiserver";

// What no controller does is told of all of them.
std::string lane_actor_of(const Sentence& sentence) {
  if (sentence.actor == kScenarioActor) return "user";
  return sentence.actor == kControllers ? sentence.actor + "/all" : sentence.actor;
}

// Orders node-2 before node-10.
bool comes_before(const std::string& a, const std::string& b) {
  return a.size() != b.size() ? a.size() < b.size() : a < b;
}

// The actors of one component in the order of their first line, and how many lines each has.
struct Actors {
  std::vector<std::string> names;
  std::map<std::string, std::size_t> lines;

  void add(const std::string& actor) {
    if (++lines[actor] == 1) names.push_back(actor);
  }
};

class LaneBuilder {
 public:
  explicit LaneBuilder(LaneLimits limits) : limits_(limits) {}

  SequenceLayout build(std::span<const RunReport> runs) {
    bool has_etcd = false;
    for (const RunReport& run : runs) {
      const bool is_on_etcd = std::ranges::any_of(run.story, &StoryLine::reaches_etcd);
      for (const Sentence& sentence : run.plain_story.sentences) {
        if (out_.rows.size() == limits_.rows) break;
        SequenceRow& row = out_.rows.emplace_back(SequenceRow{&run, &sentence, {}});
        row.marks.resize(is_on_etcd && sentence.revision != 0 ? 2 : 1);
        has_etcd = has_etcd || row.marks.size() > 1;
        actors_[lane_family_of(sentence.actor)].add(lane_actor_of(sentence));
        if (!sentence.server.empty()) lane_of_server_[sentence.server] = 0;
      }
    }
    add_lanes(actors_["user"], "user", limits_.users, "others");
    add_server_lanes(has_etcd);
    add_lanes(actors_["scheduler"], "scheduler", 1, std::string(kScheduler));
    add_lanes(actors_["controller"], "controller", limits_.controllers, "others");
    add_kubelet_lanes();
    for (SequenceRow& row : out_.rows) connect(*row.sentence, row.marks);
    return std::move(out_);
  }

 private:
  void connect(const Sentence& sentence, std::vector<LaneMark>& marks) const {
    using enum LaneMark::Kind;
    const std::size_t server = lane_of_server_.at(sentence.server);
    const bool is_server = lane_family_of(sentence.actor) == "hub";
    const std::size_t own = is_server ? server : lane_of_actor_.at(lane_actor_of(sentence));
    if (sentence.arrow == Arrow::kFromServer) {
      marks[0] = {kEvent, server, own};
    } else if (sentence.arrow == Arrow::kNone || own == server) {
      marks[0] = {kWork, own, own};
    } else {
      marks[0] = {sentence.arrow == Arrow::kRefused ? kRejected : kRequest, own, server};
    }
    if (marks.size() > 1) marks[1] = {kStore, server, lane_of_etcd_};
  }

  void add_server_lanes(bool has_etcd) {
    const std::size_t first = out_.lanes.size();
    for (auto& [name, lane] : lane_of_server_) {
      lane = out_.lanes.size();
      out_.lanes.push_back({"hub", "", name});
    }
    if (lane_of_server_.empty()) out_.lanes.push_back({"hub", "", std::string(kHub)});
    lane_of_server_[""] = first;
    lane_of_etcd_ = out_.lanes.size();
    if (has_etcd) out_.lanes.push_back({"hub", "", "etcd"});
  }

  void add_lane(const std::string& actor, const std::string& family) {
    auto slash = actor.find('/');
    bool has_part = slash != std::string::npos;
    bool has_parts = family == "controller" || family == "kubelet";  // these actors can be parts of a process
    lane_of_actor_[actor] = out_.lanes.size();
    out_.lanes.push_back({family, has_part || has_parts ? actor.substr(0, slash) : "",
                          has_part    ? actor.substr(slash + 1)
                          : has_parts ? "process"
                                      : actor});
  }

  // Gives each actor a lane. If there are more than `limit`, the least active ones share the last lane.
  void add_lanes(Actors actors, const std::string& family, std::size_t limit, const std::string& shared) {
    // The process itself comes before its parts.
    std::ranges::stable_partition(actors.names, [](const std::string& actor) { return actor.find('/') == actor.npos; });
    auto by_lines = actors.names;
    std::ranges::stable_sort(by_lines, std::ranges::greater(),
                             [&](const std::string& actor) { return actors.lines.at(actor); });
    bool is_shared = by_lines.size() > limit;
    if (is_shared) by_lines.resize(limit - 1);
    std::set<std::string> own(by_lines.begin(), by_lines.end());
    for (const auto& actor : actors.names) {
      if (own.contains(actor)) add_lane(actor, family);
    }
    if (!is_shared) return;
    for (const auto& actor : actors.names) {
      if (!own.contains(actor)) lane_of_actor_[actor] = out_.lanes.size();
    }
    std::string group = family == "controller" ? std::string(kControllers) : "";
    out_.lanes.push_back({family, group, shared});
  }

  void add_kubelet_lanes() {
    auto names = actors_["kubelet"].names;
    std::ranges::sort(names, comes_before);
    if (names.size() <= limits_.kubelets) {
      for (const auto& actor : names) add_lane(actor, "kubelet");
      return;
    }
    for (const auto& actor : names) lane_of_actor_[actor] = out_.lanes.size();
    out_.lanes.push_back({"kubelet", std::string(kKubelets), "all nodes"});
  }

  LaneLimits limits_;
  SequenceLayout out_;
  std::map<std::string_view, Actors> actors_;  // by family
  std::map<std::string, std::size_t> lane_of_actor_, lane_of_server_;
  std::size_t lane_of_etcd_ = 0;
};

}  // namespace

SequenceLayout lay_out_sequence(std::span<const RunReport> runs, LaneLimits limits) {
  return LaneBuilder(limits).build(runs);
}

std::string_view lane_family_of(std::string_view actor) {
  const std::string_view component = actor.substr(0, actor.find('/'));
  if (actor.empty() || component == kHub) return "hub";
  if (component == kScheduler) return "scheduler";
  if (component == kControllers) return "controller";
  return component == kKubelets ? "kubelet" : "user";
}

std::string drawn_text(const Sentence& sentence) {
  return sentence_text(sentence) + (sentence.is_unsimulated ? " (Not simulated.)" : "");
}

}  // namespace kubeloop::simulator
