// The three tables below /debug/api_priority_and_fairness/, with the columns that kube-apiserver has.
#include <fmt/format.h>

#include <algorithm>

#include "apiserver/fairness/flow_control.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/time.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::apiserver {
namespace {

using DumpRow = std::vector<std::string>;

// Of each level, dump_queues shows this many queues, and dump_requests this many requests.
constexpr int kMostDumped = 1000;

std::string dump_text(const std::vector<DumpRow>& rows) {
  constexpr std::size_t kLeastWidth = 8;
  std::vector<std::size_t> widths(rows.front().size(), kLeastWidth);
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size() + 2);
  }
  std::string text;
  for (const auto& row : rows) {
    for (std::size_t i = 0; i + 1 < row.size(); ++i)
      text.append(row[i]).append(",").append(widths[i] - row[i].size() - 1, ' ');
    text.append(row.back()).append("\n");
  }
  return text;
}

std::vector<DumpRow> dump_levels(FlowControl& control) {
  std::vector<DumpRow> rows{{"PriorityLevelName", "ActiveQueues", "IsIdle", "IsQuiescing", "WaitingRequests",
                             "ExecutingRequests", "DispatchedRequests", "RejectedRequests", "TimedoutRequests",
                             "CancelledRequests"}};
  for (const auto& [name, level] : control.levels()) {
    std::size_t active = 0;
    std::size_t waiting = 0;
    for (const auto& [index, queue] : level->queues()) {
      active += queue.waiting.empty() ? 0 : 1;
      waiting += queue.waiting.size();
    }
    const auto& counts = level->counts;
    const std::size_t executing = level->executing().size();
    rows.push_back({name, std::to_string(active), waiting + executing == 0 ? "true" : "false", "false",
                    std::to_string(waiting), std::to_string(executing), std::to_string(counts.dispatched),
                    std::to_string(counts.rejected), std::to_string(counts.timed_out),
                    std::to_string(counts.cancelled)});
  }
  return rows;
}

std::vector<DumpRow> dump_queues(FlowControl& control) {
  std::vector<DumpRow> rows{{"PriorityLevelName", "Index", "PendingRequests", "ExecutingRequests", "SeatsInUse",
                             "NextDispatchR", "InitialSeatsSum", "MaxSeatsSum", "TotalWorkSum"}};
  const LevelSeats::Queue idle;
  for (const auto& [name, level] : control.levels()) {
    for (int index = 0; index < std::min(level->spec().queues, kMostDumped); ++index) {
      const auto used = level->queues().find(index);
      const auto& queue = used == level->queues().end() ? idle : used->second;
      const std::string seats = std::to_string(queue.waiting_seats);
      rows.push_back({name, std::to_string(index), std::to_string(queue.waiting.size()),
                      std::to_string(queue.executing), std::to_string(queue.executing_seats),
                      fmt::format("{:.8f}ss", queue.next_start), seats, seats,
                      fmt::format("{:.8f}ss", queue.waiting_seats * LevelSeats::kGuessedSeconds)});
    }
  }
  return rows;
}

std::string dumped_cell(std::string_view text) {
  constexpr std::size_t kLongestCell = 128;
  return printable_line(text.substr(0, kLongestCell));
}

// `place`: in its queue; -1 if it executes.
DumpRow dump_request(const Seated& seated, int place, const Clock& clock) {
  const auto& ticket = static_cast<const Ticket&>(seated);
  const auto& info = ticket.request.info;
  const auto& user = ticket.request.user;
  const auto date = [&clock](Instant at) { return api::format_micro_time(clock.wall() - (clock.now() - at)); };
  return {ticket.schema->spec.level,
          ticket.schema->name,
          std::to_string(ticket.queue),
          std::to_string(place),
          dumped_cell(ticket.schema->spec.distinguisher(user, info)),
          date(ticket.request.started),
          std::to_string(ticket.seats),
          "0",
          "0s",
          place < 0 ? date(ticket.started) : "0001-01-01T00:00:00Z",
          dumped_cell(user.name),
          dumped_cell(info.verb),
          dumped_cell(info.path),
          dumped_cell(info.namespace_),
          dumped_cell(info.name),
          dumped_cell(info.group.empty() ? info.version : info.group + "/" + info.version),
          dumped_cell(info.resource),
          dumped_cell(info.subresource)};
}

std::vector<DumpRow> dump_requests(FlowControl& control, const Clock& clock, bool has_details) {
  constexpr std::size_t kColumnsWithoutDetails = 10;
  std::vector<DumpRow> rows{{"PriorityLevelName", "FlowSchemaName", "QueueIndex", "RequestIndexInQueue",
                             "FlowDistingsher", "ArriveTime", "InitialSeats", "FinalSeats", "AdditionalLatency",
                             "StartTime", "UserName", "Verb", "APIPath", "Namespace", "Name", "APIVersion", "Resource",
                             "SubResource"}};
  for (const auto& [name, level] : control.levels()) {
    const std::size_t most = rows.size() + kMostDumped;
    for (const Seated* request : level->executing()) {
      if (rows.size() < most) rows.push_back(dump_request(*request, -1, clock));
    }
    for (const auto& [index, queue] : level->queues()) {
      for (std::size_t i = 0; i < queue.waiting.size() && rows.size() < most; ++i) {
        rows.push_back(dump_request(*queue.waiting[i], static_cast<int>(i), clock));
      }
    }
  }
  for (auto& row : rows) row.resize(has_details ? row.size() : kColumnsWithoutDetails);
  return rows;
}

}  // namespace

std::optional<http::Response> serve_fairness_page(FlowControl& control, const Clock& clock, const RequestContext& ctx) {
  constexpr std::string_view kFolder = "/debug/api_priority_and_fairness/";
  if (!control.options().is_enabled || !ctx.info.path.starts_with(kFolder)) return std::nullopt;
  const auto page = std::string_view(ctx.info.path).substr(kFolder.size());
  if (page == "dump_priority_levels") return text_response(200, dump_text(dump_levels(control)));
  if (page == "dump_queues") return text_response(200, dump_text(dump_queues(control)));
  if (page != "dump_requests") return std::nullopt;
  return text_response(200, dump_text(dump_requests(control, clock, !ctx.url.get("includeRequestDetails").empty())));
}

}  // namespace kubeloop::apiserver
