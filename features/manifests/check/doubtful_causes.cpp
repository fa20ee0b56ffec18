// An object that was rejected for a made-up value is missing for all others, so their findings about it go too.
#include "features/manifests/check/doubtful_causes.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator {
namespace {

bool rests_on_made_up_value(const RenderedApplication& rendered, const ObjectDiagnosis& object,
                            const RootCause& cause) {
  if (cause.text.contains(kMadeUpValue)) return true;
  if (cause.fields.empty()) return rendered.made_up.contains(object.kind + " " + object.name);
  return std::ranges::any_of(cause.fields, [&rendered](const FaultyField& field) {
    const auto found = rendered.made_up.find(field.kind + " " + field.name);
    return found != rendered.made_up.end() && std::ranges::any_of(found->second, [&field](const std::string& pointer) {
             return is_at_or_below(pointer, field.pointer);
           });
  });
}

// Charts name their objects after the release.
bool misses_object_of(const std::vector<std::string>& names, const RootCause& cause) {
  return std::ranges::any_of(names, [&cause](const std::string& name) { return cause.missing_name.contains(name); });
}

// Whether a workload has ports, but no Service. An empty selector beside it is probably meant for it.
bool has_unselected_server(const RenderedApplication& rendered, const std::string& space) {
  std::vector<diagnosis::Part> objects;
  for (const auto& manifest : rendered.manifests) {
    const diagnosis::Part object(manifest->document.value);
    if (object.space().empty() || object.space() == space) objects.push_back(object);
  }
  return std::ranges::any_of(objects, [&objects](const diagnosis::Part& object) {
    const diagnosis::Part pod = diagnosis::template_of(object);
    const auto has_ports = [](const diagnosis::Part& container) { return static_cast<bool>(container["ports"]); };
    const auto selects_it = [&pod](const diagnosis::Part& other) {
      return other.kind() == "Service" && other["spec"]["selector"] &&
             diagnosis::has_labels(pod, other["spec"]["selector"]);
    };
    return std::ranges::any_of(pod["spec"]["containers"].items(), has_ports) &&
           std::ranges::none_of(objects, selects_it);
  });
}

// Whether a Service was rejected only because it asks for IPv6.
bool is_rejected_for_ipv6(const RenderedApplication& rendered, const ObjectDiagnosis& object, const RootCause& cause) {
  const auto is_family = [](const FaultyField& field) { return field.pointer.starts_with("/spec/ipFamil"); };
  if (cause.rule != FindingRule::kRejectedObject || cause.fields.empty() ||
      !std::ranges::all_of(cause.fields, is_family))
    return false;
  return std::ranges::any_of(rendered.manifests, [&object](const auto& manifest) {
    const diagnosis::Part service(manifest->document.value);
    const auto is_ipv6 = [](const diagnosis::Part& family) { return family.text() == "IPv6"; };
    return service.kind() == "Service" && service.name() == object.name &&
           (service["spec"]["ipFamilyPolicy"].text() == "RequireDualStack" ||
            std::ranges::any_of(service["spec"]["ipFamilies"].items(), is_ipv6));
  });
}

using CauseTest = std::function<bool(const ObjectDiagnosis&, const RootCause&)>;

// Returns the objects that had such a cause as an error.
std::vector<const ObjectDiagnosis*> excuse_causes(Diagnosis& diagnosis, const std::string& why, const CauseTest& test) {
  std::vector<const ObjectDiagnosis*> excused;
  for (ObjectDiagnosis& object : diagnosis.objects) {
    for (RootCause& cause : std::exchange(object.causes, {})) {
      if (cause.is_note() || !test(object, cause)) {
        object.causes.push_back(std::move(cause));
        continue;
      }
      (cause.is_warning ? object.guesses : object.unchecked).push_back(why + ": " + cause.text);
      if (!cause.is_warning) excused.push_back(&object);
    }
  }
  return excused;
}

}  // namespace

bool excuse_doubtful_causes(const Application& application, const RenderedApplication& rendered,
                            const std::set<std::string>& unseen_namespaces, Diagnosis& diagnosis) {
  const auto count_causes = [&diagnosis] {
    std::size_t count = 0;
    for (const auto& object : diagnosis.objects) count += object.causes.size();
    return count;
  };
  const std::size_t before = count_causes();
  const std::string made_up = "this may be due to a made-up value";
  const auto rests_on_it = [&rendered](const ObjectDiagnosis& object, const RootCause& cause) {
    return !cause.is_repetition && rests_on_made_up_value(rendered, object, cause);
  };
  const auto may_come_with = [&rendered](const std::vector<std::string>& names, const std::set<std::string>& spaces) {
    return [&rendered, &names, &spaces](const ObjectDiagnosis& object, const RootCause& cause) {
      if (cause.rule != FindingRule::kEmptySelector) return misses_object_of(names, cause);
      return spaces.contains(object.namespace_) &&
             (object.kind != "Service" || !has_unselected_server(rendered, object.namespace_));
    };
  };
  std::vector<std::string> absent;
  std::set<std::string> absent_namespaces;
  for (const ObjectDiagnosis* object : excuse_causes(diagnosis, made_up, rests_on_it)) {
    if (object->has_run) continue;
    absent.push_back(object->name);
    absent_namespaces.insert(object->namespace_);
  }
  excuse_causes(diagnosis, made_up, may_come_with(absent, absent_namespaces));
  const std::string ipv4 = "the simulated cluster has no IPv6";
  const auto needs_ipv6 = [&rendered](const ObjectDiagnosis& object, const RootCause& cause) {
    return is_rejected_for_ipv6(rendered, object, cause);
  };
  for (const ObjectDiagnosis* service : excuse_causes(diagnosis, ipv4, needs_ipv6)) {
    excuse_causes(diagnosis, ipv4,
                  [service](const auto&, const auto& cause) { return cause.missing_name == service->name; });
  }
  excuse_causes(diagnosis, "a chart that is not checked with it may bring this",
                may_come_with(application.unseen_releases, unseen_namespaces));
  if (count_causes() == before) return false;
  const bool has_own_error = std::ranges::any_of(diagnosis.objects, [](const ObjectDiagnosis& object) {
    return std::ranges::any_of(object.causes,
                               [](const RootCause& cause) { return !cause.is_warning && !cause.is_repetition; });
  });
  if (!has_own_error)
    excuse_causes(diagnosis, made_up, [](const auto&, const auto& cause) { return cause.is_repetition; });
  return true;
}

}  // namespace kubeloop::simulator
