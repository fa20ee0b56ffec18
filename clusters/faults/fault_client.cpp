// Sends the requests for the faults of clients, and reads the responses.
#include "clusters/faults/fault_client.hpp"

#include "libs/api/codec/json_member.hpp"
#include "libs/api/status.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::simulator {
namespace {

FaultStatus read_fault_status(const nlohmann::json& item) {
  FaultStatus status;
  status.id = api::number_at(item, "id");
  status.description = api::text_at(item, "description");
  status.phase = api::text_at(item, "phase");
  status.requests = api::number_at(item, "requests");
  status.has_hit = api::member_of(item, "hits") != 0;  // an older API server does not count them
  if (const auto began = api::parse_time(api::text_at(item, "began"))) status.began = *began;
  for (const auto& write : api::member_of(item, "writes")) {
    status.writes.push_back({api::text_at(write, "request"), api::text_at(write, "resource"),
                             api::member_of(write, "mayConflict") == true, api::text_at(write, "change")});
  }
  return status;
}

awaitable<Result<std::vector<FaultStatus>>> call_fault_route(http::Transport& server, const char* method,
                                                             std::uint64_t id, std::string body) {
  http::Request request(method, kFaultsPath + (id == 0 ? "" : "?id=" + std::to_string(id)));
  request.body = std::move(body);
  const auto response = co_await server.send(std::move(request));
  if (!response) co_return failure(response.error());
  if (response->code == 404)
    co_return failure(404, "NotFound", "this API server is not one of this version of kubeloop");
  if (response->code >= 300) co_return failure(api::parse_status(response->code, response->text()));
  const auto list = nlohmann::json::parse(response->text(), nullptr, false);
  std::vector<FaultStatus> faults;
  for (const auto& item : api::member_of(list, "items")) faults.push_back(read_fault_status(item));
  co_return faults;
}

}  // namespace

awaitable<Result<FaultStatus>> set_client_fault(http::Transport& server, Fault fault) {
  std::string body = client_fault_json(fault).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  const auto set = co_await call_fault_route(server, "POST", 0, std::move(body));
  if (!set) co_return failure(set.error());
  if (set->empty()) co_return failure(500, "InternalError", "the API server has not returned the fault");
  co_return set->front();
}

awaitable<Result<std::vector<FaultStatus>>> list_client_faults(http::Transport& server, std::uint64_t id) {
  return call_fault_route(server, "GET", id, "");
}

awaitable<Result<std::vector<FaultStatus>>> remove_client_faults(http::Transport& server, std::uint64_t id) {
  return call_fault_route(server, "DELETE", id, "");
}

Result<void> check_fault_servers(const Fault& fault, std::size_t servers) {
  if (fault.at_write == 0 || servers == 1) return {};
  return failure(api::bad_request("a fault at a certain write needs a cluster with a single API server"));
}

}  // namespace kubeloop::simulator
