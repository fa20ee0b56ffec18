// Creates or updates the placeholder of a declared Secret, and marks a StorageClass as a stand-in.
#include "features/manifests/install/declared_secrets.hpp"

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/provided/stand_ins.hpp"
#include "libs/api/views/storage.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"

namespace kubeloop::simulator {
namespace {

awaitable<void> assume_provisioner(client::ApiClient& client, const nlohmann::json& storage_class) {
  const std::string assumed = assumption_for_class(storage_class);
  if (assumed.empty()) co_return;
  nlohmann::json patch;
  patch["metadata"]["annotations"][api::kAssumed] = assumed;
  const std::string name = http::url_encode(text_at(storage_class, {"metadata", "name"}));
  const std::string path = api::kStorageClasses.path("", name);
  [[maybe_unused]] const auto patched =
      co_await client.raw("PATCH", path, "application/merge-patch+json", patch.dump(), client::Cause());
}

}  // namespace

awaitable<void> provide_declared_secret(client::ApiClient& client, const nlohmann::json& manifest,
                                        const std::vector<nlohmann::json>& all) {
  if (text_at(manifest, {"kind"}) == "StorageClass") co_await assume_provisioner(client, manifest);
  const auto secret = declared_secret(manifest);
  if (!secret) co_return;
  const std::string body = placeholder_secret(*secret, all).dump();
  const std::string space = http::url_encode(secret->namespace_);
  const auto created = co_await client.create(api::kSecrets, space, body, client::Cause());
  if (created || created.error().code() != 409) co_return;
  const auto stored = co_await client.get(api::kSecrets, space, secret->name, client::Cause());
  if (!stored) co_return;
  const std::string mark =
      text_at(nlohmann::json::parse(*stored), {"metadata", "annotations", kAssumedSecretAnnotation});
  if (mark.empty()) co_return;
  [[maybe_unused]] const auto updated =
      co_await client.update(api::kSecrets, space, secret->name, body, client::Cause());
}

}  // namespace kubeloop::simulator
