// Lists the objects of a kubeconfig context, kind by kind and page by page. Each page is reduced to the imported fields
// before the next is requested. Declared in dump_reading.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/kubectl_proxy.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kPageSize = 500;
constexpr int kMaxListings = 4;  // of one kind, if its continue token keeps expiring
constexpr int kMaxThrottledRequests = 10;
constexpr int kCodeForbidden = 403, kCodeNotFound = 404, kCodeExpired = 410, kCodeThrottled = 429;

// clang-format off
constexpr std::array kListedKinds = {
    "Node", "Namespace", "Pod", "Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job",
    "CronJob", "Service", "PodDisruptionBudget", "HorizontalPodAutoscaler", "LimitRange", "ResourceQuota",
    "PriorityClass", "RuntimeClass", "PersistentVolume", "PersistentVolumeClaim", "StorageClass", "CSINode",
    "CSIDriver", "CSIStorageCapacity", "VolumeAttachment", "MutatingWebhookConfiguration",
    "ValidatingWebhookConfiguration", "DeviceClass", "ResourceSlice", "ResourceClaim", "ResourceClaimTemplate",
    "DeviceTaintRule"};
// clang-format on
constexpr api::Resource kKarpenterNodePools{"karpenter.sh", "v1", "nodepools", "NodePool", false};

std::vector<api::Resource> listed_resources() {
  std::vector<api::Resource> resources;
  for (const char* name : kListedKinds) {
    const api::KindInfo& kind = *simulator::kind_in_release(name, kNewestRelease);
    resources.push_back({kind.group, kind.version, kind.plural, kind.kind, kind.is_namespaced});
  }
  resources.push_back(kKarpenterNodePools);
  return resources;
}

// Most questions do not depend on these, so even an error of the server is only a gap.
bool is_dispensable(const api::Resource& resource) {
  return resource.group == "admissionregistration.k8s.io" || resource.group == "resource.k8s.io" ||
         resource.group == kKarpenterNodePools.group;
}

// Discarded if the text is not JSON, or is nested too deeply.
nlohmann::json parse_page(const std::string& text) {
  bool is_too_deep = false;
  const auto watch_depth = [&is_too_deep](int depth, nlohmann::json::parse_event_t, const nlohmann::json&) {
    is_too_deep = is_too_deep || depth > api::kMaxJsonDepth;
    return !is_too_deep;
  };
  auto page = nlohmann::json::parse(text, watch_depth, false);
  return is_too_deep ? nlohmann::json(nlohmann::json::value_t::discarded) : std::move(page);
}

class ContextReader {
 public:
  ContextReader(const Env& env, http::Transport& transport, simulator::Dump& dump, Terminal& terminal)
      : env_(env), client_(transport, {.actor = "kubeloop"}), dump_(dump), terminal_(terminal) {}

  awaitable<Result<void>> read(std::string context) {
    // The login comes first, so that no progress line overwrites its prompt.
    const auto version = co_await client_.raw("GET", "/version", "", "", client::Cause());
    if (!version && version.error().code() != kCodeForbidden && version.error().code() != kCodeNotFound)
      co_return failure(version.error());
    terminal_.begin_briefly("Listing the objects of " + context);
    std::vector<std::string_view> forbidden;
    for (const api::Resource& resource : listed_resources()) {
      const auto listed = co_await list_whole(resource);
      if (listed) continue;
      const int code = listed.error().code();
      const bool is_broken = code != kCodeForbidden && code != kCodeNotFound;
      if (resource.kind == "Node" || (is_broken && !is_dispensable(resource)))
        co_return failure(400, "BadRequest", fmt::format("listing {}: {}", resource.plural, listed.error().message()));
      if (is_broken) dump_.header.gaps.push_back(fmt::format("{}: listing them failed with {}", resource.plural, code));
      if (code != kCodeForbidden) continue;
      const bool exists = co_await is_served(resource);
      if (exists) forbidden.push_back(resource.plural);
    }
    if (!forbidden.empty())
      dump_.header.gaps.push_back(fmt::format("what the context may not list: {}", fmt::join(forbidden, ", ")));
    co_return Result<void>();
  }

 private:
  // Authorization comes first, so a kind that does not exist is forbidden too.
  awaitable<bool> is_served(api::Resource resource) {
    const auto found = co_await client_.raw("GET", resource.root(), "", "", client::Cause());
    if (!found) co_return found.error().code() != kCodeNotFound;
    const nlohmann::json group = parse_page(*found);
    const auto is_it = [&resource](const nlohmann::json& one) { return api::text_at(one, "name") == resource.plural; };
    co_return std::ranges::any_of(api::member_of(group, "resources"), is_it);
  }

  // All pages are of one revision. After an error, the dump has nothing of this kind.
  awaitable<Result<void>> list_whole(api::Resource resource) {
    const std::size_t known = dump_.objects.size();
    const auto left_out = dump_.left_out;
    for (int listing = 1;; ++listing) {
      const auto listed = co_await list_pages(resource);
      if (listed) co_return listed;
      dump_.objects.resize(known);
      dump_.left_out = left_out;
      if (listed.error().code() != kCodeExpired || listing == kMaxListings) co_return listed;
    }
  }

  awaitable<Result<void>> list_pages(api::Resource resource) {
    client::ListOptions options;
    options.limit = kPageSize;
    for (int throttled = 0;;) {
      const auto text = co_await client_.list(resource, options);
      if (!text && text.error().code() == kCodeThrottled && ++throttled <= kMaxThrottledRequests) {
        const Duration pause = std::chrono::seconds(std::clamp(text.error().retry_after_seconds(), 1, 60));
        co_await sleep_for(env_, pause);
        continue;
      }
      if (!text) co_return failure(text.error());
      throttled = 0;
      auto next = take_page(resource, *text);
      if (!next) co_return failure(next.error());
      if (next->empty()) co_return Result<void>();
      if (*next == options.continue_token) co_return failure(500, "InternalError", "the server repeats a page");
      options.continue_token = std::move(*next);
    }
  }

  // Returns the continue token.
  Result<std::string> take_page(const api::Resource& resource, const std::string& text) {
    nlohmann::json page = parse_page(text);
    if (!page.is_object() || !page.contains("items")) return failure(500, "InternalError", "the response is no list");
    for (nlohmann::json& item : page["items"]) {
      if (!item.is_object() || !item["metadata"].is_object())
        return failure(500, "InternalError", "an item of the list is no object");
      item["apiVersion"] = resource.api_version();
      item["kind"] = resource.kind;
      item["metadata"].erase("managedFields");
    }
    if (page["items"].is_array()) {
      if (auto taken = simulator::take_objects(std::move(page["items"]), dump_); !taken) return failure(taken.error());
    }
    terminal_.progress(fmt::format("{} objects", dump_.objects.size()));
    return api::text_at(api::member_of(page, "metadata"), "continue");
  }

  const Env& env_;
  client::ApiClient client_;
  simulator::Dump& dump_;
  Terminal& terminal_;
};

awaitable<int> list_context(const Env* env, DumpSource* source, Terminal* terminal, Result<void>* result) {
  KubectlProxy proxy;
  auto done = co_await proxy.start(*env, source->context);
  if (done) {
    ContextReader reader(*env, proxy.transport(), *source->listed, *terminal);
    done = co_await reader.read(source->context);
  }
  if (!done)
    done = failure(400, "BadRequest", fmt::format("--context {}: {}", source->context, done.error().message()));
  *result = std::move(done);
  co_return 0;
}

}  // namespace

Result<void> fetch_context(DumpSource& source, Terminal& terminal, const std::vector<std::string>& kept_annotations) {
  if (source.context.empty()) return {};
  source.listed = std::make_shared<simulator::Dump>();
  source.listed->header.kept_annotations.insert(kept_annotations.begin(), kept_annotations.end());
  Result<void> result = failure(500, kInterruptedReason, "interrupted");
  run_real([&](const Env& env, boost::asio::io_context&) { return list_context(&env, &source, &terminal, &result); });
  return result;
}

}  // namespace kubeloop::cli
