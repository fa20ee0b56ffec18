// Stands in for the owners of imported pods that nobody runs here, such as operators and Jobs. For each PodTemplate
// with the label kStandInLabel it keeps one pod of the same name, so that an evicted pod comes back and needs a node
// again.
#include "controller-manager/controllers/factories.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "controller-manager/framework/references.hpp"

namespace kubeloop::controller_manager {

struct StandInTemplate {
  api::ObjectMeta metadata;
  api::RawJson template_;
};
BOOST_DESCRIBE_STRUCT(StandInTemplate, (), (metadata, template_))

namespace {

constexpr api::Resource kPodTemplates{"", "v1", "podtemplates", "PodTemplate", true};

// `pod` has the template's name, or is null.
Effects plan_stand_in(const StandInTemplate& model, const api::Pod* pod) {
  const auto& meta = model.metadata;
  if (!meta.labels.contains(kStandInLabel) || !meta.deletionTimestamp.empty()) return {};
  // A pod that its kubelet has evicted makes way for a new one.
  if (pod != nullptr)
    return pod->status.phase == "Failed"
               ? Effects().remove(api::kPods, pod->metadata).because(Reason("pod-ended").with("phase", "Failed"))
               : Effects();
  auto wanted = nlohmann::json::parse(model.template_.text.str(), nullptr, false);
  if (!wanted.is_object()) return {};
  return Effects()
      .create(api::kPods, meta.namespace_, meta.name, {{"metadata", wanted["metadata"]}, {"spec", wanted["spec"]}})
      .because(Reason("stands-in"))
      .or_warn(reference_to(kPodTemplates, meta), "FailedCreate", "Error creating: ");
}

class StandIns final : public PlanController {
 public:
  explicit StandIns(const ControllerContext& context)
      : PlanController(context, {"stand_in", "stand-in"}),
        templates_(control(informers_.of<StandInTemplate>(kPodTemplates))) {
    follow(informers_.pods, [this](const api::Pod& pod, client::Cause cause) {
      if (templates_.objects().empty()) return;
      if (const auto key = client::key_of(pod); templates_.find(key)) queue_.add(key, cause);
    });
  }

 private:
  Effects plan(const std::string& key) override {
    const auto model = templates_.find(key);
    return model ? plan_stand_in(*model, informers_.pods.find(key).get()) : Effects();
  }

  Informer<StandInTemplate>& templates_;
};

}  // namespace

std::unique_ptr<Controller> make_stand_ins(const ControllerContext& context) {
  return std::make_unique<StandIns>(context);
}

}  // namespace kubeloop::controller_manager
