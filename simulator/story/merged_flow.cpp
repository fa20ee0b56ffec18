// One reader for each hub feeds a FlowMerge; the caller's task empties it.
#include "simulator/story/merged_flow.hpp"

#include <boost/asio/this_coro.hpp>

#include "libs/base/task_group.hpp"
#include "simulator/story/flow_merge.hpp"

namespace kubeloop::simulator {
namespace {

FlowMerge merge_of(const Env& env, const std::vector<NamedHub>& hubs) {
  std::vector<std::string> names;
  names.reserve(hubs.size());
  for (const auto& hub : hubs) names.push_back(hub.name);
  return {names, env.clock.now()};
}

awaitable<void> feed_merge(const Env& env, http::Transport& hub, std::size_t index, FlowMerge& merge, Signal& fed) {
  std::uint64_t next = 1;
  const TakeFlowLine take = [&](std::string_view line) {
    if (const auto end = flow_log_end(line); end && *end < next) {
      next = 1;  // the hub was restarted
      return false;
    }
    auto event = parse_flow_event(line);
    if (!event) return true;
    next = event->seq + 1;
    merge.push(index, std::move(*event), env.clock.now());
    fed.notify();
    return true;
  };
  for (;;) {
    co_await read_flow_lines(hub, "follow=true&from=" + std::to_string(next), take);
    co_await sleep_for(env, kFlowRetry);
  }
}

awaitable<void> drain_merge(const Env& env, FlowMerge& merge, Signal& fed, const TakeFlowEvent& take) {
  for (;;) {
    while (const auto event = merge.pop(env.clock.now())) {
      if (!take(*event)) co_return;
    }
    if (merge.is_empty()) {
      co_await fed.wait();
    } else {
      co_await fed.wait_until(env, env.clock.now() + FlowMerge::kQuiet / 2);
    }
  }
}

}  // namespace

awaitable<std::vector<std::string>> read_merged_flow(const Env& env, std::vector<NamedHub> hubs, TakeFlowEvent take) {
  FlowMerge merge = merge_of(env, hubs);
  std::vector<std::string> problems;
  for (std::size_t i = 0; i < hubs.size(); ++i) {
    const TakeFlowLine push = [&](std::string_view line) {
      if (auto event = parse_flow_event(line)) merge.push(i, std::move(*event), env.clock.now());
      return true;
    };
    const auto read = co_await read_flow_lines(*hubs[i].transport, "from=1", push);
    if (!read) problems.push_back(hubs[i].name + ": " + read.error().message);
  }
  while (const auto event = merge.pop(Instant::max())) {
    if (!take(*event)) break;
  }
  co_return problems;
}

awaitable<void> follow_merged_flow(const Env& env, std::vector<NamedHub> hubs, TakeFlowEvent take) {
  FlowMerge merge = merge_of(env, hubs);
  Signal fed;
  TaskGroup readers(env);
  for (std::size_t i = 0; i < hubs.size(); ++i) {
    readers.spawn("flow log of " + hubs[i].name, feed_merge(env, *hubs[i].transport, i, merge, fed));
  }
  std::exception_ptr error;
  try {
    co_await drain_merge(env, merge, fed, take);
  } catch (...) {
    error = std::current_exception();
  }
  co_await asio::this_coro::throw_if_cancelled(false);
  co_await readers.stop_and_join();
  if (error) std::rethrow_exception(error);
}

awaitable<void> record_flow_of(const Env& env, std::vector<NamedHub> hubs, FlowRecord& record) {
  if (hubs.size() == 1) co_return co_await follow_flow(env, *hubs.front().transport, record);
  TakeFlowEvent take = [&record](const FlowEvent& event) {
    record.take(event);
    return !record.is_full();
  };
  co_await follow_merged_flow(env, std::move(hubs), std::move(take));
}

}  // namespace kubeloop::simulator
