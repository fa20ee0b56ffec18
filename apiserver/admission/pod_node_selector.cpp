// PodNodeSelector: a new pod gets the node selector of its namespace, and may select only what the configuration
// allows there. Source: plugin/pkg/admission/podnodeselector.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/optional_plugin.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

Result<NodeSelector> configured_node_selector(const AdmissionContext& context, std::string_view key) {
  const auto& all = context.options.admission->node_selectors;
  const auto found = all.find(key);
  return found == all.end() ? NodeSelector() : parse_node_selector(found->second);
}

// The selector of the namespace; 403 if the pod's own contradicts it.
Result<NodeSelector> namespace_node_selector(const AdmissionAttributes& a, const AdmissionContext& context) {
  const auto stored = context.objects.get("/registry/namespaces/" + a.namespace_);
  if (!stored) return failure(api::not_found("namespaces", a.namespace_));
  const Json& annotations = member(member(stored->object->document(), "metadata"), "annotations");
  const Json& annotation = member(annotations, "scheduler.alpha.kubernetes.io/node-selector");
  auto selector = annotation.is_string() ? parse_node_selector(annotation.get_ref<const std::string&>())
                                         : configured_node_selector(context, "clusterDefaultNodeSelector");
  if (!selector) return selector;
  for (const auto& [key, value] : *selector) {
    const Json& own = member(member(member(*a.object, "spec"), "nodeSelector"), key);
    if (own.is_null() || own == value) continue;
    return failure(api::forbidden("pods", text_at(member(*a.object, "metadata"), "name"),
                                  "pod node label selector conflicts with its namespace node label selector"));
  }
  return selector;
}

class PodNodeSelector final : public OptionalPlugin {
 public:
  std::string_view name() const override { return "PodNodeSelector"; }

  Result<void> mutate(AdmissionAttributes& a, AdmissionContext& context) const override {
    if (a.operation != Operation::kCreate || !a.is_for("pods")) return {};
    const auto selector = namespace_node_selector(a, context);
    if (!selector) return failure(selector.error());
    if (!selector->empty()) context.will_change(a, "namespace " + a.namespace_);
    for (const auto& [key, value] : *selector) (*a.object)["spec"]["nodeSelector"][key] = value;
    return validate(a, context);
  }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    if (a.operation != Operation::kCreate || !a.is_for("pods")) return {};
    if (const auto selector = namespace_node_selector(a, context); !selector) return failure(selector.error());
    const auto allowed = configured_node_selector(context, a.namespace_);
    if (!allowed) return failure(allowed.error());
    if (allowed->empty()) return {};
    for (const auto& label : member(member(*a.object, "spec"), "nodeSelector").items()) {
      const auto found = allowed->find(label.key());
      if (found != allowed->end() && label.value() == found->second) continue;
      return failure(api::forbidden("pods", text_at(member(*a.object, "metadata"), "name"),
                                    "pod node label selector labels conflict with its namespace whitelist"));
    }
    return {};
  }
};

}  // namespace

Result<NodeSelector> parse_node_selector(std::string_view text) {
  NodeSelector selector;
  if (text.empty()) return selector;
  auto refuse = [](const std::string& path, const std::string& value, const api::Messages& messages) {
    const auto detail = fmt::format("{}", fmt::join(messages, "; "));
    return failure(api::plain_error(path + ": " + api::field::invalid(path, value, detail).message));
  };
  for (const auto pair : split(text, ',')) {
    const auto sides = split(pair, '=');
    if (sides.size() != 2)
      return failure(api::plain_error(fmt::format("invalid selector: [{}]", fmt::join(sides, " "))));
    const std::string key(trim(sides[0]));
    const std::string value(trim(sides[1]));
    if (const auto wrong = api::check_qualified_name(key); !wrong.empty()) return refuse("<nil>", key, wrong);
    if (const auto wrong = api::check_label_value(value); !wrong.empty()) return refuse("[" + key + "]", value, wrong);
    selector[key] = value;
  }
  return selector;
}

std::unique_ptr<AdmissionPlugin> make_pod_node_selector() {
  return std::make_unique<PodNodeSelector>();
}

}  // namespace kubeloop::apiserver
