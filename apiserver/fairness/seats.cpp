// Implements SeatEstimator.
#include "apiserver/fairness/seats.hpp"

#include <algorithm>

#include "apiserver/kinds/endpoint.hpp"
#include "libs/base/text.hpp"
#include "libs/http/query_switch.hpp"

namespace kubeloop::apiserver {

SeatEstimator::Collection SeatEstimator::measure(const std::string& prefix, Instant now) {
  constexpr Duration kKeptFor = 1s;
  constexpr std::size_t kSamples = 16;
  if (now >= known_until_) {
    known_.clear();
    known_until_ = now + kKeptFor;
  }
  const auto [place, is_new] = known_.try_emplace(prefix);
  Collection& collection = place->second;
  if (!is_new) return collection;
  const auto all = objects_.list(prefix, prefix);
  if (all.empty()) return collection;
  std::size_t bytes = 0;
  for (std::size_t i = 0; i < kSamples; ++i) bytes += all[i * all.size() / kSamples]->object->weight();
  collection.objects = std::ssize(all);
  collection.bytes_each = static_cast<std::int64_t>(bytes / kSamples);
  return collection;
}

std::int64_t SeatEstimator::seats(const RequestContext& ctx) {
  using namespace std::string_view_literals;
  constexpr std::int64_t kBytesPerSeat = 100'000;
  constexpr std::int64_t kMostStreamedBytes = 1'000'000;
  const bool is_watch = ctx.info.verb == "watch"sv;
  if (!ctx.info.is_resource || (!is_watch && ctx.info.verb != "list"sv)) return 1;
  const auto revision = ctx.url.get("resourceVersion");
  const bool is_latest = revision.empty() || revision == "0";
  if (is_watch && !is_latest && !http::is_switched_on(ctx.url, "sendInitialEvents")) return 1;
  const auto endpoint = find_endpoint(*ctx.schema, ctx.info.group, ctx.info.version, ctx.info.resource);
  if (!endpoint) return 1;
  const Collection all = measure(endpoint->prefix(""), ctx.started);

  const auto limit = leading_number<std::int64_t>(ctx.url.get("limit"));
  const auto fields = ctx.url.get("fieldSelector");
  // kube-apiserver reads these from etcd, and streams the others from its cache.
  const bool is_of_past = !is_watch && (!ctx.url.get("continue").empty() || (limit > 0 && !is_latest) ||
                                        ctx.url.get("resourceVersionMatch") == "Exact");
  std::int64_t objects = limit > 0 ? std::min(limit, all.objects) : all.objects;
  if (is_of_past && (!fields.empty() || ctx.url.has("labelSelector"))) objects = std::max(objects, all.objects / 2);
  if (!ctx.info.name.empty() || fields.starts_with("metadata.name=")) objects = 1;
  const std::int64_t bytes = objects * all.bytes_each;
  const std::int64_t held = is_of_past ? bytes : std::min(bytes, kMostStreamedBytes);
  return std::max<std::int64_t>((held + kBytesPerSeat - 1) / kBytesPerSeat, 1);
}

}  // namespace kubeloop::apiserver
