// Fills in the uids of owners, which the author of a manifest cannot know. Declared in step_actions.hpp.
#include "clusters/spec/cluster_view.hpp"
#include "scenario-runner/language/served_kinds.hpp"
#include "scenario-runner/steps/step_actions.hpp"

namespace kubeloop::simulator {

awaitable<Result<nlohmann::json>> with_owner_uids(const Env& env, client::ApiClient& client, nlohmann::json manifest) {
  const nlohmann::json* listed = at(manifest, {"metadata", "ownerReferences"});
  if (!listed || !listed->is_array()) co_return manifest;
  const std::string namespace_ = namespace_of(manifest);
  for (nlohmann::json& owner : manifest["metadata"]["ownerReferences"]) {
    const std::string uid = text_at(owner, {"uid"});
    const std::string name = text_at(owner, {"name"});
    if (uid != "$uid" || name.empty()) continue;
    const auto custom = co_await await_kind_of(env, client, owner);
    const auto target = custom ? target_of(owner, *custom) : failure(custom.error());
    if (!target) co_return failure(target.error());
    const std::string within = namespace_or_default(target->resource, namespace_);
    const auto text = co_await client.get(target->resource, within, name, client::Cause());
    if (!text) co_return failure(text.error().code(), text.error().reason(), "its owner: " + text.error().message());
    owner["uid"] = text_at(nlohmann::json::parse(*text, nullptr, false), {"metadata", "uid"});
  }
  co_return manifest;
}

}  // namespace kubeloop::simulator
