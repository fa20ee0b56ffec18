// One reader for each hub feeds a FlowMerge; the caller's task empties it.
#include "clusters/flow/merged_flow.hpp"

#include <boost/asio/this_coro.hpp>

#include "clusters/flow/flow_merge.hpp"
#include "libs/base/task_group.hpp"

namespace kubeloop::simulator {
namespace {

std::vector<std::string> names_of_hubs(const std::vector<NamedHub>& hubs) {
  std::vector<std::string> names;
  names.reserve(hubs.size());
  for (const auto& hub : hubs) names.push_back(hub.name);
  return names;
}

awaitable<void> feed_merge(const Env& env, http::Transport& hub, TakeFlowEvent push) {
  std::uint64_t next = 1;
  const TakeFlowLine take = [&](std::string_view line) {
    if (const auto end = flow_log_end(line); end && *end < next) {
      next = 1;  // the hub was restarted
      return false;
    }
    auto event = parse_flow_event(line);
    if (!event) return true;
    next = event->seq + 1;
    return push(*event);
  };
  for (;;) {
    std::ignore = co_await read_flow_lines(hub, "follow=true&from=" + std::to_string(next), take);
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
  FlowMerge merge(names_of_hubs(hubs), env.clock.now());
  std::vector<std::string> problems;
  for (std::size_t i = 0; i < hubs.size(); ++i) {
    const TakeFlowLine push = [&](std::string_view line) {
      if (auto event = parse_flow_event(line)) merge.push(i, std::move(*event), env.clock.now());
      return true;
    };
    const auto read = co_await read_flow_lines(*hubs[i].transport, "from=1", push);
    if (!read) problems.push_back(hubs[i].name + ": " + read.error().message());
  }
  while (const auto event = merge.pop(Instant::max())) {
    if (!take(*event)) break;
  }
  co_return problems;
}

awaitable<void> merge_flows(const Env& env, std::vector<std::string> names, FeedFlow feed, TakeFlowEvent take) {
  FlowMerge merge(names, env.clock.now());
  Signal fed;
  TaskGroup readers(env);
  for (std::size_t i = 0; i < names.size(); ++i) {
    readers.spawn("flow log of " + names[i], feed(i, [&, i](const FlowEvent& event) {
                    merge.push(i, event, env.clock.now());
                    fed.notify();
                    return true;
                  }));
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

awaitable<void> follow_merged_flow(const Env& env, std::vector<NamedHub> hubs, TakeFlowEvent take) {
  FeedFlow feed = [&](std::size_t hub, TakeFlowEvent push) {
    return feed_merge(env, *hubs[hub].transport, std::move(push));
  };
  co_await merge_flows(env, names_of_hubs(hubs), std::move(feed), std::move(take));
}

TakeFlowEvent into(FlowRecord& record) {
  return [&record](const FlowEvent& event) {
    record.take(event);
    return !record.is_full();
  };
}

awaitable<void> record_flow_of(const Env& env, std::vector<NamedHub> hubs, FlowRecord& record) {
  if (hubs.size() == 1) co_return co_await follow_flow(env, *hubs.front().transport, record);
  co_await follow_merged_flow(env, std::move(hubs), into(record));
}

}  // namespace kubeloop::simulator
