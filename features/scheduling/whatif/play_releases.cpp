// Applies the manifests of a question to the played cluster, whose quotas must first be made to count as the real ones.
// Declared in play.hpp.
#include <fmt/format.h>

#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/whatif/hidden_usage.hpp"
#include "features/scheduling/whatif/play.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/steps/apply.hpp"

namespace kubeloop::simulator {

using diagnosis::Part;

awaitable<HiddenUsage> lower_quotas(const Env& env, const StartState& start, Census& census, client::ApiClient& client,
                                    WhatIfAnswer& answer) {
  HiddenUsage all;
  for (const auto& imported : start.objects) {
    if (imported.header->resource != "resourcequotas") continue;
    const std::string key = imported.header->namespace_ + "/" + imported.header->name;
    const api::ObjectPtr quota = census.objects("resourcequotas").at(key);
    const auto hidden = hidden_usage(imported.object->document(), quota->document());
    if (hidden.empty()) continue;
    all[key] = hidden;
    for (const auto& [name, amount] : hidden)
      answer.notes.push_back(
          fmt::format("whether objects go that the ResourceQuota {} counts, and that are not "
                      "imported: its limit of {} is lowered by {}",
                      key, name, amount.text()));
    nlohmann::json patch;
    patch["spec"]["hard"] = lowered_limits(quota->document(), hidden);
    const std::string path = api::kResourceQuotas.path(imported.header->namespace_, imported.header->name);
    std::ignore = co_await client.raw("PATCH", path, "application/merge-patch+json", patch.dump(), client::Cause());
  }
  if (!all.empty()) co_await sleep_for(env, 1s);  // until their statuses have the limits
  co_return all;
}

awaitable<Result<void>> apply_releases(const Env& env, const std::vector<Release>& releases, HiddenUsage& hidden_usage,
                                       Census& census, client::ApiClient& client, WhatIfAnswer& answer) {
  Applier applier(env, client);
  const ApplyOptions lenient;  // the real cluster may know more fields
  for (const Release& release : releases) {
    const Part one(release.written);
    const auto target = target_of(release.written);
    if (!target) co_return failure(target.error());
    const std::string path = target->resource.path(one.space(), "") + "?dryRun=All";
    const auto checked =
        co_await client.raw("POST", path, "application/json", release.written.dump(), client::Cause());
    // The real cluster has other address and port ranges.
    const std::string error = checked ? "" : checked.error().message();
    const bool is_ours = one.kind() == "Service" &&
                         (error.contains("allocate") || error.contains("range") || error.contains("ipFamil"));
    if (!is_ours && !checked && checked.error().code() == 422)
      co_return failure(400, "BadRequest", "--apply: " + checked.error().message());
    if (release.is_dry) {
      if (!checked && checked.error().code() == 500)
        answer.problems.push_back("the API server rejects the manifests: " + error);
      if (one.kind() != "PersistentVolumeClaim") continue;
      const nlohmann::json patch = {{"spec", release.reduced.at("spec")}};
      const auto tried =
          co_await client.raw("PATCH", target->resource.path(one.space(), one.name()) + "?dryRun=All",
                                "application/merge-patch+json", patch.dump(), client::Cause());
      if (!tried && tried.error().code() == 422)
        co_return failure(400, "BadRequest", "--apply: " + tried.error().message());
      continue;
    }
    census.note_release(release);
    nlohmann::json manifest = release.reduced;
    if (one.kind() == "ResourceQuota")
      manifest["spec"]["hard"] = lowered_limits(manifest, hidden_usage[names_in_dump(manifest)]);
    const auto applied = co_await applier.deploy(manifest, lenient);
    if (!applied && (applied.error().message().contains("exceeded quota") || applied.error().code() == 500)) {
      answer.problems.push_back("the API server rejects the manifests: " + applied.error().message());
      continue;
    }
    if (!applied) co_return failure(400, "BadRequest", "--apply: " + applied.error().message());
    if (one.kind() == "ResourceQuota") co_await sleep_for(env, 1s);  // until it has a status
  }
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
