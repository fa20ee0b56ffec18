// The claim controller. It has two sorts of keys, "pod:NAMESPACE/NAME" and "claim:NAMESPACE/NAME"; plan.hpp decides
// about both.
#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/controllers/resource-claim/plan.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "libs/api/device_rules.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr std::string_view kPodKeyPrefix = "pod:", kClaimKeyPrefix = "claim:";
constexpr int kClaimWorkers = 50;

// The keys of the claims and of the templates that a pod waits for.
std::vector<std::string> claims_and_templates_of(const api::Pod& pod) {
  auto keys = api::device_claim_keys(pod);
  for (const auto& entry : pod.spec.resourceClaims) {
    if (entry.resourceClaimTemplateName.empty()) continue;
    keys.push_back(pod.metadata.namespace_ + "/" + generated_claim_name(pod, entry));
    keys.push_back(pod.metadata.namespace_ + "/" + entry.resourceClaimTemplateName);
  }
  return keys;
}

class ResourceClaims final : public PlanController {
 public:
  explicit ResourceClaims(const ControllerContext& context)
      : PlanController(context, {.queue = "resource_claim",
                                 .event_source = "resource_claim",
                                 .workers = kClaimWorkers,
                                 .repeats = client::RetryDelays()}),
        claims_(informers_.of<api::ResourceClaim>(api::kResourceClaims)),
        templates_(informers_.of<api::ResourceClaimTemplate>(api::kResourceClaimTemplates)) {
    informers_.pods.add_handler([this](const auto& before, const auto& after, auto) { users_.apply(before, after); });
    follow(informers_.pods, [this](const api::Pod& pod, client::Cause cause) {
      if (const auto& extended = pod.status.extendedResourceClaimStatus) {
        queue_.add(std::string(kClaimKeyPrefix) + pod.metadata.namespace_ + "/" + extended->resourceClaimName, cause);
      }
      if (pod.spec.resourceClaims.empty()) return;
      queue_.add(std::string(kPodKeyPrefix) + client::key_of(pod), cause);
      for (const auto& key : api::device_claim_keys(pod)) queue_.add(std::string(kClaimKeyPrefix) + key, cause);
    });
    follow(claims_, [this](const api::ResourceClaim& claim, client::Cause cause) {
      queue_.add(std::string(kClaimKeyPrefix) + client::key_of(claim), cause);
      wake_users(client::key_of(claim), cause);
    });
    follow(templates_, [this](const auto& model, client::Cause cause) { wake_users(client::key_of(model), cause); });
  }

 private:
  template <class T>
  static FindByKey<T> finder_in(const Informer<T>& informer) {
    return [&informer](const std::string& key) { return informer.find(key); };
  }

  void wake_users(const std::string& key, client::Cause cause) {
    for (const auto& [pod_key, pod] : users_.of(key)) queue_.add(std::string(kPodKeyPrefix) + pod_key, cause);
  }

  Effects plan(const std::string& key) override {
    if (key.starts_with(kPodKeyPrefix)) {
      const auto pod = informers_.pods.find(key.substr(kPodKeyPrefix.size()));
      return pod ? plan_claims_of_pod(*pod, finder_in(claims_), finder_in(templates_)) : Effects();
    }
    const auto claim = claims_.find(key.substr(kClaimKeyPrefix.size()));
    return claim ? plan_release_of_claim(*claim, finder_in(informers_.pods)) : Effects();
  }

  Informer<api::ResourceClaim>& claims_;
  Informer<api::ResourceClaimTemplate>& templates_;
  WordIndex<api::Pod> users_{claims_and_templates_of};
};

}  // namespace

std::unique_ptr<Controller> make_resource_claims(const ControllerContext& context) {
  return std::make_unique<ResourceClaims>(context);
}

}  // namespace kubeloop::controller_manager
