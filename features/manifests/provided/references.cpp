// Reads the references of pods, PVCs, Ingresses, routes and bindings.
#include "features/manifests/provided/references.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "features/manifests/provided/service_addresses.hpp"
#include "libs/os/images/contents.hpp"
#include "libs/os/kernel/files.hpp"
#include "libs/os/shell/text_format.hpp"
#include "scenario-runner/diagnosis/causes.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

class NamedThings {
 public:
  NamedThings(const Part& manifest, std::vector<NamedByManifest>& out) : manifest_(manifest), out_(out) {}

  // An empty `detail` means any key or port.
  void add(const std::string& kind, const std::string& name, const std::string& detail = "", std::string space = "") {
    if (name.empty()) return;
    if (space.empty() && find_declarable_kind(kind)->is_namespaced)
      space = manifest_.space().empty() ? "default" : manifest_.space();
    Declaration named{.kind = kind, .namespace_ = std::move(space), .name = name, .is_open = detail.empty()};
    if (!detail.empty()) named.details = {detail};
    out_.push_back({std::move(named), manifest_user_name(manifest_)});
  }

  void add_pod(const Part& spec) {
    add("ServiceAccount", spec[spec["serviceAccountName"] ? "serviceAccountName" : "serviceAccount"].text());
    add("PriorityClass", spec["priorityClassName"].text());
    add("RuntimeClass", spec["runtimeClassName"].text());
    add("Node", spec["nodeName"].text());
    for (const Part& secret : spec["imagePullSecrets"].items()) add("Secret", secret["name"].text());
    for (const Part& sysctl : spec["securityContext"]["sysctls"].items())
      add(kDeclaredSysctl, kubelet_sim::replace_all(sysctl["name"].text(), "/", "."));
    for (const Part& container : diagnosis::container_parts(spec)) {
      add(kDeclaredImage, container["image"].text());
      for (const Part& source : container["envFrom"].items()) add_data(source, "Ref");
      for (const Part& variable : container["env"].items()) add_data(variable["valueFrom"], "KeyRef");
      const std::string script = (*container["command"]).dump() + (*container["args"]).dump();
      for (const Part& mount : container["volumeMounts"].items()) {
        const Part volume = spec["volumes"].find("name", mount["name"].text());
        add_mounted(volume, mount["subPath"].text());
        // A script may look for the node's own files there.
        if (volume["hostPath"] && script.contains(mount["mountPath"].text() + "/"))
          add(kDeclaredHostPath, volume["hostPath"]["path"].text());
      }
    }
    const auto templates = manifest_["spec"]["volumeClaimTemplates"].items();
    for (const Part& volume : spec["volumes"].items()) {
      const auto replaces_it = [&](const Part& claim) { return *claim["metadata"]["name"] == *volume["name"]; };
      if (std::ranges::none_of(templates, replaces_it))
        add("PersistentVolumeClaim", volume["persistentVolumeClaim"]["claimName"].text());
    }
  }

  // The kubelet looks only for a path with a type, and every node has the usual directories.
  void add_host_path(const Part& source) {
    const std::string& type = source["type"].text();
    const std::string path = kubelet_sim::absolute_path("/", source["path"].text());
    const bool is_usual = std::ranges::count(split(kubelet_sim::kUsualFolders, ' '), path.substr(1)) > 0 ||
                          std::ranges::count(split("/ /dev /tmp /usr /var", ' '), path) > 0 ||
                          kubelet_sim::is_within(path, "/sys") || kubelet_sim::is_within(path, "/proc");
    if (!type.empty() && !type.ends_with("OrCreate") && !is_usual) add(kDeclaredHostPath, path);
  }

  void add_ingress(const Part& spec) {
    add("IngressClass", spec["ingressClassName"].text());
    for (const Part& tls : spec["tls"].items()) add("Secret", tls["secretName"].text());
    std::vector<Part> backends = {spec["defaultBackend"]["service"]};
    for (const Part& rule : spec["rules"].items()) {
      for (const Part& path : rule["http"]["paths"].items()) backends.push_back(path["backend"]["service"]);
    }
    for (const Part& backend : backends) {
      if (backend["port"]["name"].text() != "use-annotation") add_backend(backend, backend["port"]["number"]);
    }
  }

  void add_route(const Part& spec) {
    for (const Part& rule : spec["rules"].items()) {
      for (const Part& backend : rule["backendRefs"].items()) {
        if (!backend["kind"] || backend["kind"].text() == "Service") add_backend(backend, backend["port"]);
      }
    }
  }

 private:
  void add_backend(const Part& backend, const Part& port) {
    add("Service", backend["name"].text(), port ? port.shown() : "", backend["namespace"].text());
  }

  // `holder` may have a member "secret" or "configMap", followed by `suffix`.
  void add_data(const Part& holder, const std::string& suffix, const std::string& sub_path = "") {
    for (const auto& [kind, member] : {std::pair("Secret", "secret"), std::pair("ConfigMap", "configMap")}) {
      const Part reference = holder[member + suffix];
      if (!reference || *reference["optional"] == true) continue;
      const std::string& name = reference[reference["secretName"] ? "secretName" : "name"].text();
      const auto items = reference["items"].items();
      for (const Part& item : items) add(kind, name, item["key"].text());
      if (items.empty()) add(kind, name, reference["key"] ? reference["key"].text() : sub_path);
    }
  }

  void add_mounted(const Part& volume, const std::string& sub_path) {
    add_data(volume, "", sub_path);
    for (const Part& source : volume["projected"]["sources"].items()) add_data(source, "");
    add_host_path(volume["hostPath"]);
  }

  Part manifest_;
  std::vector<NamedByManifest>& out_;
};

}  // namespace

std::vector<json> with_namespaces(std::vector<json> manifests) {
  for (json& manifest : manifests) {
    const auto target = target_of(manifest);
    if (!target || !manifest["metadata"].is_object()) continue;
    manifest["metadata"].erase("namespace");
    if (!target->namespace_.empty()) manifest["metadata"]["namespace"] = target->namespace_;
  }
  return manifests;
}

std::string manifest_user_name(const Part& manifest) {
  return diagnosed_object_name({manifest.kind(), manifest.space(), manifest.name()});
}

std::vector<WrittenClaim> claims_of_manifest(const Part& manifest) {
  constexpr std::int64_t kMaxReplicas = 100;  // for which PVCs are listed
  if (manifest.kind() == "PersistentVolumeClaim") return {{manifest.name(), manifest["spec"]}};
  std::vector<WrittenClaim> claims;
  const Part spec = manifest["spec"];
  for (const Part& model : spec["volumeClaimTemplates"].items()) {
    for (std::int64_t i = 0; i < std::min(spec["replicas"].number(1), kMaxReplicas); ++i)
      claims.push_back({fmt::format("{}-{}-{}", model["metadata"]["name"].text(), manifest.name(), i), model["spec"]});
  }
  for (const Part& volume : diagnosis::template_of(manifest)["spec"]["volumes"].items()) {
    if (const Part model = volume["ephemeral"]["volumeClaimTemplate"]) claims.push_back({"", model["spec"]});
  }
  return claims;
}

std::vector<NamedByManifest> references_of(const std::vector<json>& manifests) {
  std::vector<NamedByManifest> out;
  ServiceAddresses addresses(manifests);
  for (const json& value : manifests) {
    const Part manifest(value);
    NamedThings named(manifest, out);
    if (manifest["apiVersion"].text().starts_with("gateway.networking.k8s.io/")) named.add_route(manifest["spec"]);
    named.add("Namespace", manifest.space());
    if (!target_of(value)) continue;  // kubeloop runs nothing for a custom resource
    if (const Part pod = diagnosis::template_of(manifest)) {
      named.add_pod(pod["spec"]);
      for (const ServiceAddress& called : addresses.in_pod(pod["spec"]))
        named.add("Service", called.name, called.port == 0 ? "" : std::to_string(called.port), called.namespace_);
    }
    for (const WrittenClaim& claim : claims_of_manifest(manifest))
      named.add("PersistentVolume", claim.spec["volumeName"].text());
    if (manifest.kind() == "PersistentVolume") named.add_host_path(manifest["spec"]["hostPath"]);
    if (manifest.kind() == "RuntimeClass" && manifest["handler"].text() != "runc")
      named.add(kDeclaredHandler, manifest["handler"].text());
    if (manifest.kind() == "Ingress") named.add_ingress(manifest["spec"]);
    for (const Part& subject : manifest["subjects"].items()) {
      if (subject["kind"].text() == "ServiceAccount")
        named.add("ServiceAccount", subject["name"].text(), "", subject["namespace"].text());
    }
  }
  return out;
}

}  // namespace kubeloop::simulator
