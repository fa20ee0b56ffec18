// Writes and reads the leases of the API servers.
#include "apiserver/system/server_leases.hpp"

#include "apiserver/registry/commit.hpp"
#include "apiserver/storage/shared_store.hpp"
#include "apiserver/system/background.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr Duration kServerLeaseTime = std::chrono::seconds(15);

std::string own_lease_key(const HubState& hub) {
  return concatenated({kServerLeasePrefix, hub.options.advertise_address});
}

// A conflict means that a hub with the same address has just written the lease, or that it has just expired.
awaitable<Result<void>> commit_server_lease(HubPtr hub, Write write) {
  auto ctx = make_internal_request("update", std::string(kServerLeases), "", "apiserver/kubernetes-service");
  const auto written = co_await commit_write(hub, ctx, std::move(write));
  if (!written && !is_conflict(written.error())) co_return failure(written.error());
  co_return Result<void>();
}

}  // namespace

awaitable<Result<void>> renew_server_lease(HubPtr hub) {
  Write write;
  write.key = own_lease_key(*hub);
  const auto current = hub->objects.get(write.key);
  const Json before = current ? current->object->copy_document() : Json();
  Json lease{{"apiVersion", "v1"}, {"kind", "Endpoints"}};
  lease["metadata"]["generation"] = number_at(member(before, "metadata"), "generation") + 1;
  lease["subsets"][0]["addresses"][0]["ip"] = hub->options.advertise_address;
  auto header = std::make_shared<Header>();
  header->resource = kServerLeases;
  header->name = hub->options.advertise_address;
  write.expected = current ? current->revision : 0;
  write.header = std::move(header);
  write.object = std::make_shared<api::Object>(std::move(lease));
  write.expires_at_ms = (hub->env.clock.wall() + kServerLeaseTime).time_since_epoch() / 1ms;
  co_return co_await commit_server_lease(hub, std::move(write));
}

awaitable<Result<void>> remove_server_lease(HubPtr hub) {
  const auto current = hub->objects.get(own_lease_key(*hub));
  if (!current) co_return Result<void>();
  auto write = make_delete(*current);
  co_return co_await commit_server_lease(hub, std::move(write));
}

std::vector<std::string> leased_addresses(const HubState& hub) {
  std::vector<std::string> addresses;
  for (const auto& lease : hub.objects.list(kServerLeasePrefix, "")) {
    if (parse_ipv4(lease->header->name)) addresses.push_back(lease->header->name);
  }
  return addresses;
}

}  // namespace kubeloop::apiserver
