// The route at which an administrator sets, lists and removes the faults of clients.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "apiserver/faults/client_fault.hpp"
#include "apiserver/filters/client_faults.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

nlohmann::json fault_entry_json(std::uint64_t id, const ClientFaults::Entry& entry) {
  constexpr std::array kPhaseNames{"waiting", "active", "ended"};
  nlohmann::json out = {{"id", id},
                        {"fault", client_fault_json(entry.fault)},
                        {"description", describe(entry.fault)},
                        {"phase", kPhaseNames.at(static_cast<std::size_t>(entry.phase))},
                        {"requests", entry.requests},
                        {"hits", entry.hits}};
  if (entry.phase != ClientFaults::Phase::kWaiting) out["began"] = api::format_micro_time(entry.began);
  for (const auto& write : entry.first_writes) {
    out["writes"].push_back({{"request", write.text},
                             {"resource", write.resource},
                             {"mayConflict", write.may_conflict},
                             {"change", write.change}});
  }
  return out;
}

// Otherwise the fault would hit nothing. One that waits for a write may be set before its CRD exists.
bool names_served_resource(const simulator::Fault& fault, const api::Schema& schema) {
  const auto is_named = [&fault](const auto& kind) { return kind->plural == fault.resource; };
  return fault.resource.empty() || fault.at_write > 0 || std::ranges::any_of(schema.kinds(), is_named) ||
         std::ranges::any_of(schema.custom_kinds(), is_named);
}

Result<std::uint64_t> add_client_fault(const HubPtr& hub, const RequestContext& ctx) {
  const auto document = api::parse_json(ctx.request.body);
  const auto fault = document ? simulator::parse_client_fault(*document) : failure(document.error());
  if (!fault) return failure(fault.error());
  if (!names_served_resource(*fault, *ctx.schema)) {
    return failure(api::bad_request("\"resource\" must be the plural of a kind that is served, such as pods, and not " +
                                    api::go_quoted(fault->resource)));
  }
  ClientFaults& faults = *hub->client_faults;
  if (faults.entries.size() >= simulator::kMaxClientFaults)
    std::erase_if(faults.entries, [](const auto& pair) { return pair.second.phase == ClientFaults::Phase::kEnded; });
  if (faults.entries.size() >= simulator::kMaxClientFaults)
    return failure(
        api::bad_request(fmt::format("{} faults are set already, which is the limit", faults.entries.size())));
  const std::uint64_t id = ++faults.last_id;
  faults.entries[id].fault = *fault;
  if (fault->at_write == 0) begin_client_fault(hub, id);
  return id;
}

}  // namespace

http::Response serve_client_faults(const HubPtr& hub, const RequestContext& ctx) {
  const std::string& method = ctx.request.method;
  std::string selected(ctx.url.get("id"));
  if (method == "POST") {
    const auto id = add_client_fault(hub, ctx);
    if (!id) return status_response(ctx, id.error());
    selected = std::to_string(*id);
  } else if (method != "GET" && method != "DELETE") {
    return status_response(ctx, api::method_not_allowed());
  }
  const auto is_selected = [&](const auto& pair) { return selected.empty() || std::to_string(pair.first) == selected; };
  nlohmann::json list = {{"format", 1}, {"items", nlohmann::json::array()}};
  for (const auto& pair : hub->client_faults->entries) {
    if (!is_selected(pair)) continue;
    if (method == "DELETE") end_client_fault(*hub, pair.first);
    list["items"].push_back(fault_entry_json(pair.first, pair.second));
  }
  if (method == "DELETE") std::erase_if(hub->client_faults->entries, is_selected);
  return json_response(ctx, method == "POST" ? 201 : 200,
                       list.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

}  // namespace kubeloop::apiserver
