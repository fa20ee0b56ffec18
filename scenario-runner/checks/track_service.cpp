// Evaluates the checks `noDowntime` (the number of ready endpoints of a service, or of ready pods) and `reachable`
// (whether a service leads to a ready pod, and if not, where the path is broken).
#include <fmt/format.h>

#include <map>
#include <set>

#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxLabelSetsShown = 3;

using Labels = std::map<std::string, std::string>;

Labels labels_in(const json* value) {
  Labels labels;
  if (!value || !value->is_object()) return labels;
  for (const auto& [key, text] : value->items()) {
    if (text.is_string()) labels[key] = text.get<std::string>();
  }
  return labels;
}

std::string labels_as_text(const Labels& labels) {
  std::string text;
  for (const auto& [key, value] : labels) text += (text.empty() ? "" : ",") + key + "=" + value;
  return text;
}

bool has_all(const Labels& labels, const Labels& wanted) {
  for (const auto& [key, value] : wanted) {
    auto it = labels.find(key);
    if (it == labels.end() || it->second != value) return false;
  }
  return true;
}

// The service selects no pods: say which labels the pods of the namespace have instead.
std::string explain_empty_selection(const ClusterView& view, const std::string& namespace_, const Labels& wanted) {
  std::set<std::string> near, others;
  bool is_any = false;
  for (const auto& [key, pod] : view.objects("pods")) {
    if (namespace_of(pod) != namespace_ || has_ended(pod)) continue;
    is_any = true;
    Labels labels = labels_in(at(pod, {"metadata", "labels"})), same_keys;
    for (const auto& [name, value] : labels) {
      if (wanted.contains(name)) same_keys[name] = value;
    }
    if (!same_keys.empty()) near.insert(labels_as_text(same_keys));
    if (!labels.empty()) others.insert(labels_as_text(labels));
  }
  std::string selector = "Service selector is " + labels_as_text(wanted);
  if (!is_any) return selector + ", there are no pods in namespace " + namespace_;
  const auto& shown = near.empty() ? others : near;
  if (shown.empty()) return selector + ", the pods have no labels";
  std::string list;
  std::size_t count = 0;
  for (const auto& one : shown) {
    if (++count > kMaxLabelSetsShown) break;
    list += (list.empty() ? "" : " or ") + one;
  }
  return selector + ", the pods are labelled " + list + (shown.size() > kMaxLabelSetsShown ? " or otherwise" : "");
}

bool has_port_named(const json& pod, const std::string& name, std::set<std::string>& names) {
  const json* containers = at(pod, {"spec", "containers"});
  if (!containers || !containers->is_array()) return false;
  bool is_found = false;
  for (const auto& container : *containers) {
    const json* ports = at(container, {"ports"});
    if (!ports || !ports->is_array()) continue;
    for (const auto& port : *ports) {
      std::string known = text_at(port, {"name"});
      if (!known.empty()) names.insert(known);
      is_found = is_found || known == name;
    }
  }
  return is_found;
}

// Finds a named targetPort that no container of the pods has.
std::string explain_target_ports(const json& service, const std::vector<const json*>& pods) {
  const json* ports = at(service, {"spec", "ports"});
  if (!ports || !ports->is_array()) return "";
  for (const auto& port : *ports) {
    std::string target = text_at(port, {"targetPort"});
    if (target.empty()) continue;
    std::set<std::string> names;
    bool is_found = false;
    for (const auto* pod : pods) is_found = has_port_named(*pod, target, names) || is_found;
    if (is_found) continue;
    std::string known;
    for (const auto& name : names) known += (known.empty() ? "" : ", ") + name;
    const json* number = at(port, {"port"});
    return fmt::format("targetPort {} of port {} is the name of no container port of the pods ({})", target,
                       number ? number->dump() : "?", known.empty() ? "they name none" : "they have " + known);
  }
  return "";
}

std::string explain_unready_pods(const std::vector<const json*>& pods) {
  const json* worst = nullptr;
  for (const auto* pod : pods) {
    if (is_ready_pod(*pod)) return "";
    if (!worst) worst = pod;
  }
  std::string why = find_status_reason(*worst);
  std::string condition = condition_problem(*worst, "Ready");
  if (why.empty()) why = condition;
  if (pods.size() == 1) return fmt::format("its only pod {} is not ready: {}", key_of(*worst), why);
  return fmt::format("none of its {} pods is ready: {}: {}", pods.size(), key_of(*worst), why);
}

// Whether the EndpointSlice belongs to the service.
bool is_slice_of(const json& slice, const std::string& namespace_, const std::string& service) {
  return namespace_of(slice) == namespace_ &&
         text_at(slice, {"metadata", "labels", "kubernetes.io/service-name"}) == service;
}

// An endpoint without the condition `ready` counts as ready, as in Kubernetes.
std::int64_t count_ready_endpoints(const json& slice) {
  const json* endpoints = at(slice, {"endpoints"});
  if (!endpoints || !endpoints->is_array()) return 0;
  std::int64_t count = 0;
  for (const auto& endpoint : *endpoints) {
    const json* ready = at(endpoint, {"conditions", "ready"});
    if (!ready || ready->is_null() || *ready == true) ++count;
  }
  return count;
}

bool has_ready_endpoint(const ClusterView& view, const std::string& namespace_, const std::string& service) {
  for (const auto& [key, slice] : view.objects("endpointslices")) {
    if (is_slice_of(slice, namespace_, service) && count_ready_endpoints(slice) > 0) return true;
  }
  return false;
}

// Returns "" when the service has a ready endpoint, else the first thing that is wrong on the way to its pods, such as
// "Service selector is app=web, the pods are labelled app=webs". `view` has services, pods and endpointslices.
std::string explain_unreachable(const ClusterView& view, const std::string& namespace_, const std::string& service) {
  std::string name = "Service " + namespace_ + "/" + service;
  const json* object = view.find("services", namespace_ + "/" + service);
  if (!object) return name + " does not exist";
  if (text_at(*object, {"spec", "type"}) == "ExternalName") {
    return name + " is of type ExternalName: it leads to " + text_at(*object, {"spec", "externalName"}) +
           ", not to pods";
  }
  Labels wanted = labels_in(at(*object, {"spec", "selector"}));
  bool is_reached = has_ready_endpoint(view, namespace_, service);
  if (wanted.empty()) return is_reached ? "" : name + " has no selector, and no ready endpoint was added manually";
  std::vector<const json*> pods;
  for (const auto& [key, pod] : view.objects("pods")) {
    bool counts = namespace_of(pod) == namespace_ && !has_ended(pod);
    if (counts && has_all(labels_in(at(pod, {"metadata", "labels"})), wanted)) pods.push_back(&pod);
  }
  if (pods.empty()) return explain_empty_selection(view, namespace_, wanted);
  if (auto why = explain_target_ports(*object, pods); !why.empty()) return name + ": " + why;
  if (auto why = explain_unready_pods(pods); !why.empty()) return name + ": " + why;
  return is_reached ? "" : name + ": its pods are ready, but no EndpointSlice lists one as ready yet";
}

// Evaluated lazily, and only after a change to a service, pod or EndpointSlice of the namespace.
class ReachableTracker final : public CheckTracker {
 public:
  explicit ReachableTracker(const ReachableCheck& check) : check_(check) {}

  void apply(const ClusterView& view, const ViewChange& change) override {
    bool concerns = change.plural == "services" || change.plural == "pods" || change.plural == "endpointslices";
    if (concerns && namespace_of(change.object()) == check_.namespace_) is_known_ = false;
  }
  std::string problem(const ClusterView& view) const override {
    if (!is_known_) problem_ = explain_unreachable(view, check_.namespace_, check_.service);
    is_known_ = true;
    return problem_;
  }

 private:
  const ReachableCheck& check_;
  mutable bool is_known_ = false;
  mutable std::string problem_;
};

// The controller lists pods without a port if they have none of the names in `targetPort`. They get no traffic.
bool lacks_target_ports(const json& slice) {
  const Labels labels = labels_in(at(slice, {"metadata", "labels"}));
  const json* ports = at(slice, {"ports"});
  return has_all(labels, {{"endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io"}}) &&
         !labels.contains("service.kubernetes.io/headless") && (!ports || ports->empty());
}

class ServiceDowntimeTracker final : public CheckTracker {
 public:
  explicit ServiceDowntimeTracker(const NoDowntimeCheck& check) : check_(check) {}

  void begin(const ClusterView& view) override {
    for (const auto& [key, slice] : view.objects("endpointslices")) update(key, &slice);
  }
  void apply(const ClusterView& view, const ViewChange& change) override {
    if (change.plural == "endpointslices") update(change.key, change.after);
  }
  std::string problem(const ClusterView& view) const override {
    if (ready_ >= check_.min_ready) return "";
    return fmt::format("Service {}/{} has {} ready endpoint{}, expected at least {}", check_.namespace_, check_.service,
                       ready_, ready_ == 1 ? "" : "s", check_.min_ready);
  }

 private:
  void update(const std::string& key, const json* slice) {
    auto it = slices_.find(key);
    if (it != slices_.end()) {
      ready_ -= it->second;
      slices_.erase(it);
    }
    if (!slice || !is_slice_of(*slice, check_.namespace_, check_.service)) return;
    std::int64_t count = lacks_target_ports(*slice) ? 0 : count_ready_endpoints(*slice);
    slices_[key] = count;
    ready_ += count;
  }

  const NoDowntimeCheck& check_;
  std::map<std::string, std::int64_t> slices_;
  std::int64_t ready_ = 0;
};

class PodDowntimeTracker final : public CheckTracker {
 public:
  explicit PodDowntimeTracker(const NoDowntimeCheck& check) : check_(check), selector_(selector_of(check.selector)) {}

  void begin(const ClusterView& view) override {
    for (const auto& [key, pod] : view.objects("pods")) update(key, &pod);
  }
  void apply(const ClusterView& view, const ViewChange& change) override {
    if (change.plural == "pods") update(change.key, change.after);
  }
  std::string problem(const ClusterView& view) const override {
    if (static_cast<std::int64_t>(ready_.size()) >= check_.min_ready) return "";
    std::string why;
    if (!others_.empty()) {
      const json* pod = view.find("pods", *others_.begin());
      why = "; " + *others_.begin() + ": " + (pod ? find_status_reason(*pod) : "");
    }
    return fmt::format("{} of {} pods with {} are ready, expected at least {}{}", ready_.size(),
                       ready_.size() + others_.size(), check_.selector, check_.min_ready, why);
  }

 private:
  void update(const std::string& key, const json* pod) {
    ready_.erase(key);
    others_.erase(key);
    if (!pod || !is_selected(*pod, check_.namespace_, selector_)) return;
    (is_ready_pod(*pod) ? ready_ : others_).insert(key);
  }

  const NoDowntimeCheck& check_;
  api::LabelSelector selector_;
  std::set<std::string> ready_, others_;
};

}  // namespace

std::unique_ptr<CheckTracker> track_reachable(const ReachableCheck& check) {
  return std::make_unique<ReachableTracker>(check);
}

std::unique_ptr<CheckTracker> track_no_downtime(const NoDowntimeCheck& check) {
  if (check.service.empty()) return std::make_unique<PodDowntimeTracker>(check);
  return std::make_unique<ServiceDowntimeTracker>(check);
}

}  // namespace kubeloop::simulator
