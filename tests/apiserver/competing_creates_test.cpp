// Tests creations that depend on another request under way: a pod that comes before its service account, and a
// generated name that somebody else takes first.
#include "apiserver/admission/plugins.hpp"
#include "tests/apiserver/hub_fixture.hpp"

namespace kubeloop::apiserver {
namespace {

awaitable<void> create_named(HubFixture* hub, std::string collection, std::string name, Duration delay) {
  co_await sleep_for(hub->env, delay);
  Json object;
  object["metadata"]["name"] = name;
  auto request = hub->make_request("POST", collection, object.dump(), HubFixture::no_headers());
  const auto response = co_await hub->hub->handle(std::move(request));
  CHECK(response.code == 201);
}

// Creates a ConfigMap with the first name that it sees, before the request that has drawn this name can.
class NameThief final : public WaitingAdmission {
 public:
  awaitable<Result<void>> validate(const AdmissionAttributes* attributes) override {
    if (!attributes->is_for("configmaps") || hub == nullptr || !taken.empty()) co_return Result<void>();
    taken = attributes->name;
    co_await create_named(hub, kMaps, taken, Duration::zero());
    co_return Result<void>();
  }

  HubFixture* hub = nullptr;
  std::string taken;
};

TEST_CASE("a pod waits a moment for the service account default") {
  HubFixture hub;
  const Instant start = hub.loop.now();
  CHECK(hub.post(kPods, HubFixture::pod("alone")).code == 403);
  CHECK(hub.loop.now() - start < std::chrono::seconds(2));

  TaskGroup controller(hub.env);
  controller.spawn("account", create_named(&hub, "/api/v1/namespaces/default/serviceaccounts", "default",
                                           std::chrono::milliseconds(500)));
  CHECK(hub.post(kPods, HubFixture::pod("early")).code == 201);
}

TEST_CASE("a creation whose generated name is taken meanwhile draws another one") {
  auto thief = std::make_shared<NameThief>();
  auto options = HubFixture::default_options();
  options.waiting_admission.push_back(thief);
  HubFixture hub(1, options);
  thief->hub = &hub;
  const auto made = hub.post(kMaps, Json::parse(R"({"metadata":{"generateName":"g-"}})"));
  REQUIRE(made.code == 201);
  CHECK(thief->taken.starts_with("g-"));
  CHECK(made.json()["metadata"]["name"] != thief->taken);
}

}  // namespace
}  // namespace kubeloop::apiserver
