// One connection to the cluster after the other. Each joins the flow log, which has the order, with the watches, which
// have the objects, and lets the director tell them.
#include "features/web/ui/follower.hpp"

#include <fmt/format.h>

#include <boost/asio/this_coro.hpp>

#include "clusters/flow/object_recorder.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "features/web/stage/director.hpp"
#include "libs/base/cancellable.hpp"
#include "scenario-runner/views/questions/answers.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kReconnectPause = 250ms;
constexpr Duration kPauseAfterDefect = 10s;
constexpr Duration kFirstAnswerWithin = 3s;
constexpr Duration kWatchesSettle = 150ms, kLongestSettling = 30s;  // until their first lists have come
constexpr Duration kPatienceTick = 20ms;
constexpr std::uint64_t kLongestRetoldLog = 100'000;  // events; a cluster with more is not young
constexpr std::size_t kMaxBacklog = 100'000;          // happenings; with more, the picture skips to the present
constexpr int kHappeningsInOneTurn = 50;

enum class Break : std::uint8_t { kUnreachable, kEnded, kMissedSomething, kDefect };

std::uint64_t resource_version_of(const nlohmann::json& object) {
  return std::strtoull(text_at(object, {"metadata", "resourceVersion"}).c_str(), nullptr, 10);
}

class ClusterConnection {
 public:
  ClusterConnection(const Env& env, std::unique_ptr<http::Transport> admin, std::vector<NamedHub> hubs, Feed& feed)
      : env_(env),
        admin_(std::move(admin)),
        hubs_(std::move(hubs)),
        feed_(feed),
        recorder_(env, *admin_, objects_),
        sequencer_(objects_),
        director_(objects_, env.clock.wall(), [this](const StageStep& step) { show(step); }),
        tasks_(env) {}

  // `greeting` is the remark with which the picture begins; "" for the first, which may tell the past.
  awaitable<Break> run(std::string greeting) {
    const auto answered = co_await with_deadline(env_, kFirstAnswerWithin, find_present());
    if (!answered || !*answered) co_return Break::kUnreachable;
    const bool tells_past = greeting.empty() && hubs_.size() == 1 && next_event_ < kLongestRetoldLog;
    const WallTime began = env_.clock.wall();
    const std::uint64_t present = told_revision_;
    if (tells_past) {
      next_event_ = 1;
      told_revision_ = kFirstWatchedRevision - 1;
      record_first_namespaces();
    }
    objects_.set_listener([this, present](std::uint64_t revision) {
      if (revision <= present) last_change_ = env_.clock.now();
      woken_.notify();
    });
    if (hubs_.size() > 1) tasks_.spawn("outage", wait_for_outage());
    tasks_.spawn("flow log", read_flow());
    co_await recorder_.start(tasks_, tells_past);
    last_change_ = env_.clock.now();
    for (const Instant end = last_change_ + kLongestSettling;
         env_.clock.now() < std::min(end, last_change_ + kWatchesSettle);)
      co_await sleep_for(env_, kPatienceTick);
    if (objects_.has_gap()) co_return Break::kMissedSomething;
    const bool is_too_large = objects_.is_full();
    if (is_too_large && tells_past) co_return Break::kMissedSomething;
    if (!tells_past) {
      opening_ = remark_step(began, std::move(greeting));
      if (opening_->text.empty()) opening_->text = kAsItIsNow;
      if (is_too_large) opening_->text += " It is too large for the web UI, so objects are missing.";
      opening_->clears = true;
      absorb_told();
      director_.flush(began);
      if (opening_) show({});
    }
    co_return co_await direct();
  }
  awaitable<void> stop() { return tasks_.stop_and_join(); }

  static constexpr const char* kAsItIsNow = "This is the cluster as it is now.";

 private:
  // The revision first: a write in between is then shown without a step, instead of being waited for.
  awaitable<bool> find_present() {
    http::Request request("GET", "/api/v1/namespaces?limit=100");
    const auto list = co_await fetch_text(*admin_, std::move(request));
    if (!list) co_return false;
    namespaces_ = nlohmann::json::parse(*list, nullptr, false);
    told_revision_ = resource_version_of(namespaces_);
    if (hubs_.size() > 1) co_return true;
    const TakeFlowLine take_header = [this](std::string_view line) {
      next_event_ = flow_log_end(line).value_or(1);
      return false;
    };
    const auto read = co_await read_flow_lines(*hubs_.front().transport, "kinds=gap", take_header);
    co_return read.has_value();
  }

  // They are the first objects of a cluster, and older than what a watch can tell.
  void record_first_namespaces() {
    for (nlohmann::json& one : namespaces_["items"]) {
      if (resource_version_of(one) >= kFirstWatchedRevision) continue;
      one["kind"] = "Namespace";
      std::string unused;
      objects_.take_line("namespaces", nlohmann::json{{"type", "ADDED"}, {"object", one}}.dump(), unused);
    }
  }

  // The merged log of several hubs never ends by itself. One failure may be that of a single hub.
  awaitable<void> wait_for_outage() {
    for (int failures = 0; failures < 2;) {
      co_await sleep_for(env_, 2s);
      http::Request request("GET", "/livez");
      auto fetching = fetch_text(*admin_, std::move(request));
      const auto answer = co_await with_deadline(env_, kFirstAnswerWithin, std::move(fetching));
      failures = answer && *answer ? 0 : failures + 1;
    }
    has_ended_ = true;
    woken_.notify();
  }

  awaitable<void> read_flow() {
    const WallTime since = hubs_.size() > 1 ? env_.clock.wall() : WallTime{};
    const TakeFlowEvent take = [this, since](const FlowEvent& event) {
      if (event.time >= since) sequencer_.push(event, env_.clock.wall());
      woken_.notify();
      return sequencer_.size() < kMaxBacklog;
    };
    const TakeFlowLine take_line = [&take](std::string_view line) {
      const auto event = parse_flow_event(line);
      return !event || take(*event);
    };
    if (hubs_.size() > 1) {
      co_await follow_merged_flow(env_, std::move(hubs_), take);
    } else {
      const std::string query = fmt::format("follow=true&from={}", next_event_);
      std::ignore = co_await read_flow_lines(*hubs_.front().transport, query, take_line);
    }
    has_ended_ = true;
    woken_.notify();
  }

  awaitable<Break> direct() {
    for (;;) {
      if (objects_.has_gap() || objects_.is_full() || sequencer_.size() >= kMaxBacklog)
        co_return Break::kMissedSomething;
      int taken = 0;
      for (; taken < kHappeningsInOneTurn; ++taken) {
        const auto happening = sequencer_.pop(has_ended_ ? WallTime::max() : env_.clock.wall());
        if (!happening) break;
        if (happening->event.kind == FlowKind::kGap) co_return Break::kMissedSomething;
        tell(*happening);
      }
      absorb_told();
      director_.flush(env_.clock.wall());
      for (const LoopFinding& finding : sequencer_.new_loop_findings(env_.clock.wall())) {
        const WallTime now = std::min(env_.clock.wall(), sequencer_.next_time());
        show(remark_step(now, full_sentence(loop_subject(finding), loop_predicate(finding))));
      }
      if (taken == kHappeningsInOneTurn) {
        co_await yield(env_);
      } else if (has_ended_) {
        co_return Break::kEnded;
      } else if (sequencer_.size() > 0) {
        co_await woken_.wait_until(env_, env_.clock.now() + kPatienceTick);
      } else {
        co_await woken_.wait();
      }
    }
  }

  void tell(const Happening& happening) {
    const FlowEvent& event = happening.event;
    if (event.kind == FlowKind::kCommit) {
      if (event.revision <= told_revision_) return;
      told_revision_ = event.revision - 1;  // another commit may have the same revision
      absorb_told(event.time);
    }
    director_.take(happening);
  }

  // The states whose commits have passed without them, or lie before the flow log.
  void absorb_told(std::optional<WallTime> time = std::nullopt) {
    for (const auto& [revision, change] : objects_.changes()) {
      if (revision > told_revision_) break;
      director_.absorb(revision, change, time.value_or(env_.clock.wall()));
    }
    objects_.forget_up_to(told_revision_);
  }

  // The first state goes into the opening remark, so that the page never shows an empty cluster.
  void show(const StageStep& step) {
    if (!opening_ || !step.text.empty()) return feed_.add(step);
    opening_->sets = step.sets;
    feed_.add(*opening_);
    opening_.reset();
  }

  const Env& env_;
  std::unique_ptr<http::Transport> admin_;
  std::vector<NamedHub> hubs_;
  Feed& feed_;
  ObjectRecord objects_;
  ObjectRecorder recorder_;
  Sequencer sequencer_;
  Director director_;
  nlohmann::json namespaces_;  // a list
  std::optional<StageStep> opening_;
  std::uint64_t next_event_ = 0, told_revision_ = 0;
  Instant last_change_{};
  bool has_ended_ = false;  // the flow log
  Signal woken_;
  TaskGroup tasks_;
};

awaitable<Break> follow_once(const Env& env, const ConnectToFollow& connect, Feed& feed, std::string greeting) {
  auto cluster = connect();
  if (!cluster) co_return Break::kUnreachable;
  ClusterConnection connection(env, std::move(cluster->admin), std::move(cluster->hubs), feed);
  Break end = Break::kDefect;
  std::exception_ptr error;
  try {
    end = co_await connection.run(std::move(greeting));
  } catch (const std::logic_error& defect) {
    env.log.warning("the web UI restarts: {}", defect.what());
  } catch (const nlohmann::json::exception& defect) {
    env.log.warning("the web UI restarts: {}", defect.what());
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await connection.stop();
  co_await asio::this_coro::throw_if_cancelled(true);
  if (error) std::rethrow_exception(error);
  co_return end;
}

}  // namespace

awaitable<void> follow_cluster(const Env& env, ConnectToFollow connect, Feed& feed) {
  std::string greeting;
  for (bool has_told_silence = false;;) {
    const std::uint64_t before = feed.last();
    const Break end = co_await follow_once(env, connect, feed, greeting);
    if (end == Break::kDefect) {
      feed.add(remark_step(env.clock.wall(), "The web UI failed and will restart; see the terminal for the reason."));
      greeting = ClusterConnection::kAsItIsNow;
      co_await sleep_for(env, kPauseAfterDefect);
      continue;
    }
    if (end == Break::kMissedSomething) {
      const bool has_shown_nothing = greeting.empty() && feed.last() == before;
      greeting = has_shown_nothing
                     ? ClusterConnection::kAsItIsNow
                     : "More events occurred than the web UI could follow. This is the cluster as it is now.";
      has_told_silence = false;
      continue;
    }
    if (end == Break::kEnded || !has_told_silence)
      feed.add(
          remark_step(env.clock.wall(), "The API server is not responding. The web UI continues when it is back."));
    has_told_silence = true;
    greeting = "The API server is responding again. This is the cluster as it is now.";
    co_await sleep_for(env, kReconnectPause);
  }
}

}  // namespace kubeloop::simulator
