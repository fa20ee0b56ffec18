// Runs the simulated storage drivers on claims, volumes and attachments, and gives a new cluster its default class.
#include <algorithm>
#include <map>

#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/controllers/storage-driver/plan.hpp"
#include "controller-manager/controllers/volume-binder/plan.hpp"
#include "controller-manager/framework/plan_controller.hpp"

namespace kubeloop::controller_manager {
namespace {

// Making a volume for a selected node takes longer than the scheduler's first back-off, as in a real cluster. So the
// other pods of the claim go to that node too.
constexpr Duration kProvisioningTime = 1500ms;

// The three kinds share a queue: keys of claims have a slash, and the names of attachments are hashes.
class StorageDriver final : public PlanController {
 public:
  explicit StorageDriver(const ControllerContext& context)
      : PlanController(context, {.queue = "storage_driver",
                                 .event_source = "kubeloop-storage-driver",
                                 .repeats = client::RetryDelays{1s, 5min}}) {
    read(informers_.nodes);
    control(informers_.claims);
    follow(control(informers_.volumes),
           [this](const auto& volume, auto cause) { queue_.add(api::claim_key_of(volume), cause); });
    follow(informers_.storage_classes, [this](const auto&, auto cause) {
      for (const auto& [key, claim] : informers_.claims.objects()) {
        if (claim->spec.volumeName.empty()) queue_.add(key, cause);
      }
    });
    follow(informers_.pods, [this](const auto& pod, auto cause) {
      if (pod.status.phase != "Running") return;
      for (const auto& key : api::claim_keys_of(pod)) queue_.add(key, cause);
    });
  }

 private:
  Effects plan(const std::string& key) override {
    using namespace storage_driver;
    if (auto attachment = attachments_.find(key)) return plan_attaching(*attachment);
    if (auto volume = informers_.volumes.find(key)) return plan_disposal(*volume);
    const auto claim = informers_.claims.find(key);
    const auto provisioning = provisioned_at_.extract(key);
    if (!claim) return {};
    if (auto volume = informers_.volumes.find(claim->spec.volumeName)) {
      const bool is_mounted = std::ranges::any_of(
          informers_.pods_by_claim.of(key), [](const auto& one) { return one.second->status.phase == "Running"; });
      return plan_resizing(*claim, *volume, is_mounted, wall());
    }
    const auto class_ = informers_.storage_classes.find(api::class_of(*claim));
    if (!class_ || !claim->spec.volumeName.empty() || informers_.volumes.find(volume_name_for(*claim))) return {};
    const auto node = informers_.nodes.find(entry_of(claim->metadata.annotations, api::kSelectedNode));
    const Instant now = context_.env.clock.now();
    const Instant due = provisioning ? provisioning.mapped() : now + kProvisioningTime;
    if (!node || now >= due) return plan_provisioning(*claim, *class_, node.get());
    provisioned_at_.emplace(key, due);
    return Effects().again_within(due - now);
  }

  std::map<std::string, Instant> provisioned_at_;  // by the key of the claim
  Informer<api::VolumeAttachment>& attachments_ =
      control(informers_.of<api::VolumeAttachment>(api::kVolumeAttachments));
};

// The CSIDriver shows that this has been done, so a class that the user has deleted does not come back.
class DefaultClassInstaller final : public PlanController {
 public:
  explicit DefaultClassInstaller(const ControllerContext& context)
      : PlanController(context, {.queue = "default_storage_class", .is_add_on = true}) {
    queue_.add(storage_driver::kFilesDriver, client::Cause());
  }

 private:
  Effects plan(const std::string& driver) override {
    if (drivers_.find(driver)) return {};
    return storage_driver::plan_installation(!classes_.find("standard") &&
                                             !binder::default_class_of(classes_.objects()));
  }

  Informer<api::StorageClass>& classes_ = read(informers_.storage_classes);
  Informer<api::CSIDriver>& drivers_ = read(informers_.of<api::CSIDriver>(api::kCSIDrivers));
};

}  // namespace

std::unique_ptr<Controller> make_storage_driver(const ControllerContext& context) {
  return std::make_unique<StorageDriver>(context);
}

std::unique_ptr<Controller> make_default_storage_class(const ControllerContext& context) {
  return std::make_unique<DefaultClassInstaller>(context);
}

}  // namespace kubeloop::controller_manager
