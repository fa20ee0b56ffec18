// Follows a Service to the ports of its pods, and an Ingress to its Services. Declared in causes.hpp.
#include "clusters/spec/object_reference.hpp"
#include "libs/os/images/catalogue.hpp"
#include "scenario-runner/diagnosis/causes.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator::diagnosis {
namespace {

std::set<std::string> declared_protocols(const Part& pod, std::int64_t number) {
  std::set<std::string> protocols;
  for (const Part& container : container_parts(pod["spec"])) {
    for (const Part& one : container["ports"].items()) {
      if (one["containerPort"].number() == number) protocols.insert(one["protocol"].text());
    }
  }
  return protocols;
}

// For a Service whose selector matches a pod template, but no pod.
RootCause idle_selection_cause(Evidence& evidence, const Part& spec) {
  const auto is_server = [&](const Part& one) {
    return !one.kind().ends_with("Job") && has_labels(one, spec["selector"]);
  };
  const auto templates = templates_in(evidence, spec.space());
  if (spec["clusterIP"].text() == "None" || std::ranges::any_of(templates, is_server))
    return as_warning({Rule::kEmptySelector, "the matching workload has no pods", ""});
  return {Rule::kEmptySelector,
          "it selects only pods that run to completion, such as those of a Job",
          "select the pods of a workload that keeps running",
          {spec["selector"]}};
}

bool allows_labelling_pods(const Part& role) {
  return std::ranges::any_of(role["rules"].items(), [](const Part& rule) {
    const auto lists = [&](const char* key, const char* word) {
      return std::ranges::count(*rule[key], nlohmann::json(word)) > 0;
    };
    return lists("resources", "pods") && (lists("verbs", "patch") || lists("verbs", "update") || lists("verbs", "*"));
  });
}

// A program may label its leader, and an operator or the cluster itself may create the pods.
Finding later_selection_note(Evidence& evidence, const Part& selector) {
  const auto wanted = selector.items();
  const std::string component = selector[selector["component"] ? "component" : "k8s-app"].text();
  const auto components =
      split("etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy kube-dns coredns", ' ');
  if (selector.space() == "kube-system" && std::ranges::count(components, component) > 0)
    return as_warning({Rule::kNotChecked, "this cluster does not run " + component + " in pods", ""});
  const auto is_used_here = [&](const Part& label) {
    return std::ranges::any_of(evidence.list("pods", selector.space()),
                               [&label](const Part& pod) { return bool(pod["metadata"]["labels"][label.key()]); });
  };
  for (const Part& manifest : evidence.inert()) {
    const auto names_it = [&](const Part& label) {
      return label.text() == manifest.name() || label.text().starts_with(manifest.name() + "-");
    };
    const auto is_of_its_group = [&](const Part& label) {
      return label.key().contains(api::group_of(manifest["apiVersion"].text())) ||
             label.key() == to_lower(manifest.kind());
    };
    if (find_served_kind(manifest.kind()) != nullptr) continue;
    const bool makes_pods = may_make_pods(*manifest);
    const bool is_named = std::ranges::any_of(wanted, names_it);
    const bool is_beside = manifest.space().empty() || manifest.space() == selector.space();
    // Labels that no pod of the namespace has can only be those of an operator.
    const bool may_be_its = is_named ? makes_pods || std::ranges::any_of(wanted, is_of_its_group)
                                     : makes_pods && is_beside && std::ranges::none_of(wanted, is_used_here);
    if (!may_be_its) continue;
    return as_warning({Rule::kNotChecked,
                       fmt::format("the operator of the {} {} may create its pods", manifest.kind(), manifest.name()),
                       ""});
  }
  if (std::ranges::none_of(evidence.manifests(), allows_labelling_pods)) return std::nullopt;
  for (const Part& pod : evidence.list("pods", selector.space())) {
    const Part labels = pod["metadata"]["labels"];
    const auto is_missing = [&](const Part& label) { return !labels[label.key()]; };
    const auto fits = [&](const Part& label) { return is_missing(label) || *labels[label.key()] == *label; };
    if (has_ended(*pod) || !std::ranges::all_of(wanted, fits) || std::ranges::all_of(wanted, is_missing)) continue;
    return as_warning({Rule::kNotChecked,
                       fmt::format("no pod has its label {}, but the manifests allow a program to label pods",
                                   std::ranges::find_if(wanted, is_missing)->key()),
                       ""});
  }
  return std::nullopt;
}

// Nothing if the pod answers on the target of this port of a Service.
Finding port_cause(Evidence& evidence, const Part& port, const Part& pod) {
  const Part target = port["targetPort"];
  Part declared;
  std::string holder = pod["spec"]["containers"]["0"]["name"].text();
  const std::string key = target.text().empty() ? "containerPort" : "name";
  for (const Part& container : container_parts(pod["spec"])) {
    for (const Part& one : container["ports"].items()) {
      if (*one[key] != *target) continue;
      declared = one;
      holder = container["name"].text();
    }
  }
  const auto written_ports = [&] { return case_of(evidence, pod).spec["containers"].find("name", holder)["ports"]; };
  if (auto unnamed = key == "name" ? port_name_cause(target, pod) : std::nullopt) {
    unnamed->fields.push_back(written_ports());
    return unnamed;
  }
  const auto number = declared["containerPort"].number(target.number());
  const std::string& protocol = port["protocol"].text();
  const auto protocols = declared_protocols(pod, number);
  if (protocol != "TCP" && protocols.contains(protocol)) return std::nullopt;
  // A DNS server often declares only its UDP port, and has both in its Service.
  const auto is_served = [&](const Part& other) {
    return *other["targetPort"] == *target && protocols.contains(other["protocol"].text());
  };
  const bool has_twin = protocol == "TCP" && std::ranges::any_of(port.object()["spec"]["ports"].items(), is_served);
  if (!protocols.empty() && !protocols.contains(protocol) && !has_twin)
    return RootCause{Rule::kTargetPort,
                     "the pod declares this port only for " + *protocols.begin(),
                     "make the protocols match",
                     {port["protocol"]}};
  const auto obstacle =
      obstacle_to(evidence, pod, fmt::format("{}:{}/{}", pod["status"]["podIP"].text(), number, protocol));
  const bool is_known =
      kubelet_sim::find_known_image(pod["spec"]["containers"].find("name", holder)["image"].text()) != nullptr;
  if (is_known && obstacle.kind == ObstacleKind::kClosedOnNode)  // a pod with hostNetwork
    return RootCause{Rule::kTargetPort,
                     fmt::format("nothing listens on port {} on the node of the pod {}", number, pod.name()),
                     "set targetPort to a port on which the container listens",
                     {target}};
  if (obstacle.kind == ObstacleKind::kNoListener || obstacle.kind == ObstacleKind::kLoopbackOnly) {
    RootCause cause{
        Rule::kTargetPort, obstacle.text, "set targetPort to a port on which the container listens", {target}};
    if (obstacle.kind == ObstacleKind::kLoopbackOnly) cause.remedy = "let the program listen on 0.0.0.0";
    if (!is_known) cause.text += "; an unknown image is assumed to listen only on the ports that it declares";
    if (declared)
      cause.fields.insert(key == "name" ? cause.fields.begin() : cause.fields.end(),
                          written_ports().find(key, target.shown())["containerPort"]);
    return cause;
  }
  return std::nullopt;
}

Finding backend_cause(Evidence& evidence, const Part& backend) {
  if (!backend || backend["port"]["name"].text() == "use-annotation") return std::nullopt;  // an action of an AWS ALB
  if (auto missing = missing_object(evidence, "services", backend["name"])) {
    missing->rule = Rule::kMissingBackend;
    missing->is_warning = may_come_from_operator(evidence, backend["name"].text());
    return missing;
  }
  const Part spec = evidence.find("services", backend.space(), backend["name"].text())["spec"];
  const bool is_named = static_cast<bool>(backend["port"]["name"]);
  const Part wanted = backend["port"][is_named ? "name" : "number"];
  const char* key = is_named ? "name" : "port";
  if (spec["externalName"]) return std::nullopt;
  if (const Part port = spec["ports"].find(key, wanted.shown())) {
    const auto pods = evidence.list("pods", backend.space());
    const auto pod = std::ranges::find_if(
        pods, [&](const Part& one) { return has_labels(one, spec["selector"]) && is_ready_pod(*one); });
    // Otherwise the Service fails itself.
    const bool only_warns = (*spec["ports"]).size() > 1 || spec["clusterIP"].text() == "None";
    return spec["selector"] && only_warns && pod != pods.end() ? port_cause(evidence, port, *pod) : std::nullopt;
  }
  std::vector<std::string> choices;
  for (const Part& port : spec["ports"].items()) choices.push_back(port[key] ? port[key].shown() : "");
  return RootCause{Rule::kMissingBackend,
                   fmt::format("the Service {} has no port {}", spec.name(), wanted.shown()),
                   choice_remedy(wanted.shown(), choices, "add that port to the Service"),
                   {wanted, spec["ports"]["0"][key]}};
}

// Whether the selector may be meant for this pod template, by their names or their labels.
bool resembles_selector(const Part& model, const Part& selector) {
  if (model.name().contains(selector.name()) || selector.name().contains(model.name())) return true;
  const Part labels = model["metadata"]["labels"];
  std::vector<std::string> words = {model.name()};
  for (const Part& label : labels.items()) words.push_back(label.text());
  const auto is_near = [&words](const Part& wanted) {
    return std::ranges::count(words, wanted.text()) > 0 || !did_you_mean(wanted.text(), words).empty();
  };
  const auto may_fit = [&](const Part& wanted) { return is_near(wanted) || !labels[wanted.key()]; };
  return std::ranges::any_of(selector.items(), is_near) && std::ranges::all_of(selector.items(), may_fit);
}

// Those that resemble the selector, or stand in the same manifests. None if the right one is there, and was deleted.
std::vector<Part> templates_to_blame(const Evidence& evidence, std::vector<Part> templates, const Part& selector) {
  std::set<std::string> written;
  for (const Part& manifest : evidence.manifests()) {
    const Part model = template_of(manifest);
    if (!model["spec"] || (!manifest.space().empty() && manifest.space() != selector.space())) continue;
    if (!manifest.space().empty() && has_labels(model, selector)) return {};
    written.insert(manifest.name());
  }
  std::erase_if(templates, [&](const Part& model) {
    return !written.contains(model.name()) && !resembles_selector(model, selector);
  });
  return templates;
}

}  // namespace

Finding port_name_cause(const Part& target, const Part& pod) {
  std::vector<std::string> names;
  for (const Part& container : container_parts(pod["spec"])) {
    for (const Part& port : container["ports"].items()) names.push_back(port["name"].text());
  }
  if (std::ranges::count(names, target.text()) > 0) return std::nullopt;
  return RootCause{Rule::kTargetPort,
                   fmt::format("{} has no port named {}", pod_in_words(pod), target.text()),
                   choice_remedy(target.text(), names, "give a container port that name"),
                   {target}};
}

Finding selector_cause(Evidence& evidence, const Part& labels) {
  const auto is_selected = [&](const Part& one) { return has_labels(one, labels); };
  if ((*labels).empty() || std::ranges::any_of(evidence.list("pods", labels.space()), is_selected)) return std::nullopt;
  auto templates = templates_in(evidence, labels.space());
  if (std::ranges::any_of(templates, is_selected)) return std::nullopt;
  templates = templates_to_blame(evidence, std::move(templates), labels);
  RootCause cause{Rule::kEmptySelector,
                  fmt::format("no pod in the namespace {} has the labels {}", labels.space(), labels_in_words(labels)),
                  "add the workload to this namespace, or correct the selector",
                  {labels}};
  if (templates.empty()) return cause;
  const auto distance = [&](const Part& model) {
    int sum = 0;
    for (const Part& label : labels.items())
      sum += edit_distance(label.text(), model["metadata"]["labels"][label.key()].text());
    return std::pair(sum, edit_distance(model.name(), labels.name()));
  };
  const Part nearest = std::ranges::min(templates, {}, distance)["metadata"]["labels"];
  cause.remedy = fmt::format("make the selector and the labels match; the pod template of the {} {} has {}",
                             nearest.kind(), nearest.name(), nearest ? labels_in_words(nearest) : "none");
  cause.fields.clear();
  for (const Part& label : labels.items()) {
    if (*nearest[label.key()] != *label) cause.fields.insert(cause.fields.end(), {label, nearest[label.key()]});
  }
  return cause;
}

void diagnose_service(Evidence& evidence, const Part& service, ObjectDiagnosis& out) {
  const Part spec = service["spec"], selector = spec["selector"];
  out.state = "has no selector, and is not checked";
  if ((*selector).empty() || spec["externalName"]) return;
  std::vector<Part> pods = evidence.list("pods", service.space()), ready;
  std::erase_if(pods, [&](const Part& pod) { return !has_labels(pod, selector) || has_ended(*pod); });
  std::ranges::copy_if(pods, std::back_inserter(ready), [](const Part& pod) { return is_ready_pod(*pod); });
  out.state = fmt::format("selects {} ready pod{}", ready.size(), ready.size() == 1 ? "" : "s");
  if (pods.empty()) {
    out.state = "selects no pod";
    if (evidence.is_complete())
      out.causes = {selector_cause(evidence, selector).value_or(idle_selection_cause(evidence, spec))};
    if (auto note = out.is_ready() ? Finding() : later_selection_note(evidence, selector)) out.causes = {*note};
    return;
  }
  if (ready.empty()) {
    const PodCase first = case_of(evidence, pods.front());
    const auto cause = pod_cause(first);
    out.causes = {reached_by("the pod " + pods.front().name() + " is not Ready",
                             cause.value_or(RootCause{Rule::kContainerExits, "one of its containers has exited"}))};
    out.causes.front().workload = FaultyField(first.spec);
    return;
  }
  std::map<std::string, Part> samples;  // one of each owner and image
  for (const Part& pod : ready)
    samples.emplace(
        pod["metadata"]["ownerReferences"]["0"]["uid"].text() + pod["spec"]["containers"]["0"]["image"].text(), pod);
  std::vector<RootCause> doubts;
  for (const Part& port : spec["ports"].items()) {
    std::vector<RootCause> closed;
    for (const auto& [owner, pod] : samples) {
      if (auto cause = port_cause(evidence, port, pod)) closed.push_back(*cause);
    }
    if (closed.empty() && evidence.is_thorough()) {
      if (auto doubt = target_port_warning(evidence, port["targetPort"], ready.front())) doubts.push_back(*doubt);
    }
    if (!closed.empty() && closed.size() < samples.size())
      closed = {{Rule::kTargetPort,
                 closed.front().text,
                 "the selector also matches pods of another workload: narrow it",
                 {selector}}};
    // A pod without a port of that name is no endpoint.
    if (closed.size() == samples.size() || (!closed.empty() && port["targetPort"].text().empty()))
      out.causes.push_back(closed.front());
  }
  // Services often list a port that is switched off, and a headless one may be there only for its DNS names.
  const bool is_usable = out.causes.size() < (*spec["ports"]).size() || spec["clusterIP"].text() == "None";
  for (auto& cause : out.causes) cause.is_warning = is_usable;
  out.causes.insert(out.causes.end(), doubts.begin(), doubts.end());
}

void diagnose_ingress(Evidence& evidence, const Part& ingress, ObjectDiagnosis& out) {
  const Part spec = ingress["spec"];
  std::vector<Part> backends = {spec["defaultBackend"]};
  for (const Part& rule : spec["rules"].items()) {
    for (const Part& path : rule["http"]["paths"].items()) backends.push_back(path["backend"]);
  }
  for (const Part& backend : backends) {
    if (auto cause = backend_cause(evidence, backend["service"])) out.causes.push_back(*cause);
  }
  out.state = out.causes.empty() ? "finds its Services" : "has a broken backend";
  // Both often come from elsewhere.
  if (auto missing = missing_object(evidence, "ingressclasses", spec["ingressClassName"]))
    out.causes.push_back(as_warning(*missing));
  for (const Part& tls : spec["tls"].items()) {
    if (auto missing = missing_object(evidence, "secrets", tls["secretName"]))
      out.causes.push_back(as_warning(*missing));
  }
}

}  // namespace kubeloop::simulator::diagnosis
