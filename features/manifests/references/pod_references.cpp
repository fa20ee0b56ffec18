// Checks what a pod names: objects, their keys, the paths in its volumes, and the ports of its probes. Declared in
// pass.hpp.
#include <filesystem>
#include <utility>

#include "features/manifests/references/pass.hpp"

namespace kubeloop::simulator::references {
namespace {

using diagnosis::container_parts;
using VolumePaths = std::optional<std::set<std::string>>;  // nothing if they are not known

constexpr std::pair<const char*, const char*> kDataKinds[] = {{"configMap", "configmaps"}, {"secret", "secrets"}};

Part name_of_source(const Part& reference) {
  return reference[reference["secretName"] ? "secretName" : "name"];
}

// The kubelet reads a container's variables only when it starts it, so an earlier init container can provide them.
bool may_come_from_init_container(Pass& pass, const Part& spec, const Part& container, const std::string& name) {
  for (const Part& earlier : spec["initContainers"].items()) {
    if (earlier["name"].text() == container["name"].text()) break;
    bool creates = false;
    bool names_it = false;
    for (const auto& setting : diagnosis::settings_of({pass.evidence, spec}, earlier)) {
      creates = creates || setting.value.text().contains("create") || setting.value.text().contains("apply");
      names_it = names_it || setting.value.text().contains(name);
    }
    if (creates && names_it) return true;
  }
  return false;
}

void check_data_reference(Pass& pass, const std::string& plural, const Part& reference) {
  if (!reference || *reference["optional"] == true) return;
  const Part name = name_of_source(reference);
  pass.check_name(plural, name);
  const auto keys = pass.known_keys(plural, name);
  if (!keys) return;
  for (RootCause& cause : diagnosis::missing_keys(reference, pass.lookup(plural, name))) {
    // An object without any key may be a placeholder that a controller or a hook of the real cluster fills.
    cause.is_warning = keys->empty() && pass.knowledge == Knowledge::kManifestsOnly;
    pass.found.push_back(std::move(cause));
  }
}

void check_environment_sources(Pass& pass, const Part& spec, const Part& container) {
  const auto check = [&](const Part& holder, const std::string& suffix) {
    for (const auto& [field, plural] : kDataKinds) {
      const Part reference = holder[field + suffix];
      if (reference && !may_come_from_init_container(pass, spec, container, reference["name"].text()))
        check_data_reference(pass, plural, reference);
    }
  };
  for (const Part& source : container["envFrom"].items()) check(source, "Ref");
  for (const Part& variable : container["env"].items()) check(variable["valueFrom"], "KeyRef");
}

// A volume itself, or the sources of a projected one.
std::vector<Part> sources_of_volume(const Part& volume) {
  return volume["projected"] ? volume["projected"]["sources"].items() : std::vector{volume};
}

VolumePaths paths_of_source(Pass& pass, const Part& source) {
  if (const Part token = source["serviceAccountToken"]) return std::set{token["path"].text()};
  Part items = source["downwardAPI"]["items"];
  for (const auto& [field, plural] : kDataKinds) {
    const Part reference = source[field];
    if (!reference) continue;
    if (*reference["optional"] == true) return std::nullopt;
    items = reference["items"];
    if (!(*items).empty()) continue;
    // An object without any key is probably filled later.
    auto keys = pass.known_keys(plural, name_of_source(reference));
    return keys && !keys->empty() ? keys : std::nullopt;
  }
  if (!items) return std::nullopt;
  std::set<std::string> paths;
  for (const Part& item : items.items()) paths.insert(item["path"].text());
  return paths;
}

// "./conf/" -> "conf"
std::string plain_volume_path(const std::string& path) {
  return std::string(trim(std::filesystem::path(path).lexically_normal().string(), "/"));
}

void check_sub_path(Pass& pass, const Part& mount, const Part& volume) {
  const Part field = mount[mount["subPath"].text().empty() ? "subPathExpr" : "subPath"];
  const std::string wanted = plain_volume_path(field.text());
  // ..data is the kubelet's link to the current version of the files.
  if (wanted.empty() || wanted == "." || wanted.starts_with("..") || wanted.contains("$(")) return;
  std::vector<std::string> paths;
  for (const Part& source : sources_of_volume(volume)) {
    const VolumePaths own = paths_of_source(pass, source);
    if (!own) return;
    std::ranges::transform(*own, std::back_inserter(paths), plain_volume_path);
  }
  const auto is_mounted = [&](const std::string& path) { return path == wanted || path.starts_with(wanted + "/"); };
  if (std::ranges::any_of(paths, is_mounted)) return;
  pass.warn({Rule::kMissingSubPath,
             fmt::format("the volume {} has no file {}, so {} is an empty directory", volume["name"].text(), wanted,
                         mount["mountPath"].text()),
             diagnosis::choice_remedy(wanted, paths, "add that file to the volume"),
             {field}});
}

// The runtime cannot make a mount point in a read-only volume. For volumes with data, the kubelet makes a directory
// beforehand, but it compares the paths as they are written, and does not know that /var/run is a link to /run.
void check_nested_mounts(Pass& pass, const Part& spec, const Part& container, const Part& outer) {
  const Part volume = spec["volumes"].find("name", outer["name"].text());
  const bool has_data = volume["secret"] || volume["configMap"] || volume["projected"] || volume["downwardAPI"];
  if (outer["subPath"] || (!has_data && !(volume["emptyDir"] && *outer["readOnly"] == true))) return;
  const auto resolved = [](const std::string& path) { return path.substr(path.starts_with("var/run/") ? 4 : 0); };
  const std::string above = plain_volume_path(outer["mountPath"].text()) + "/";
  std::vector<std::string> paths;
  for (const Part& mount : container["volumeMounts"].items())
    paths.push_back(plain_volume_path(mount["mountPath"].text()));
  const Part account = pass.lookup("serviceaccounts", spec["serviceAccountName"]);
  const Part automount = (spec["automountServiceAccountToken"] ? spec : account)["automountServiceAccountToken"];
  if (*automount != false) paths.emplace_back("var/run/secrets/kubernetes.io/serviceaccount");
  for (const std::string& path : paths) {
    if (!resolved(path).starts_with(resolved(above)) || (has_data && path.starts_with(above))) continue;
    return pass.found.push_back(
        {Rule::kPodSetup,
         fmt::format("the runtime cannot make the mount point /{} in the read-only volume at {}", path,
                     outer["mountPath"].text()),
         "mount this volume elsewhere",
         {outer["mountPath"]}});
  }
}

void check_claim_template(Pass& pass, const Part& spec) {
  const Part name = spec["storageClassName"];
  // A class needs no object if PVs carry its name.
  const auto has_class = [&](const Part& volume) { return volume["spec"]["storageClassName"].text() == name.text(); };
  if (!name.text().empty() && std::ranges::none_of(pass.evidence.list("persistentvolumes", ""), has_class))
    pass.check_name("storageclasses", name);
}

void check_pod_volumes(Pass& pass, const Part& spec) {
  std::vector<std::string> claimed;  // a volumeClaimTemplate replaces the volume of its name
  for (const Part& model : spec.object()["spec"]["volumeClaimTemplates"].items()) {
    claimed.push_back(model["metadata"]["name"].text());
    check_claim_template(pass, model["spec"]);
  }
  std::set<std::string> mounted;
  for (const Part& container : container_parts(spec)) {
    for (const Part& mount : container["volumeMounts"].items()) {
      const std::string& name = mount["name"].text();
      if (std::ranges::count(claimed, name) > 0) continue;
      mounted.insert(name);
      check_nested_mounts(pass, spec, container, mount);
      if (const Part volume = spec["volumes"].find("name", name)) check_sub_path(pass, mount, volume);
    }
  }
  for (const Part& volume : spec["volumes"].items()) {
    if (std::ranges::count(claimed, volume["name"].text()) > 0) continue;
    pass.check_name("persistentvolumeclaims", volume["persistentVolumeClaim"]["claimName"]);
    check_claim_template(pass, volume["ephemeral"]["volumeClaimTemplate"]["spec"]);
    if (!mounted.contains(volume["name"].text())) continue;  // the kubelet does not prepare it
    for (const Part& source : sources_of_volume(volume)) {
      for (const auto& [field, plural] : kDataKinds) check_data_reference(pass, plural, source[field]);
    }
  }
}

void check_probe_ports(Pass& pass, const Part& pod, const Part& container) {
  for (const std::string kind : {"startupProbe", "livenessProbe", "readinessProbe"}) {
    Finding cause = diagnosis::probe_port_cause({pass.evidence, pod["spec"], pod}, container, container[kind]);
    if (!cause) continue;
    // A readiness or startup probe that cannot run keeps the pod from becoming Ready.
    const bool is_named = !pod.object().below(cause->fields.front().pointer).text().empty();
    cause->is_warning = kind == "livenessProbe" || !is_named;
    pass.found.push_back(std::move(*cause));
  }
}

}  // namespace

void check_pod(Pass& pass, const Part& pod) {
  const Part spec = pod["spec"];
  pass.check_name("serviceaccounts", spec[spec["serviceAccountName"] ? "serviceAccountName" : "serviceAccount"]);
  pass.check_name("priorityclasses", spec["priorityClassName"]);
  pass.check_name("runtimeclasses", spec["runtimeClassName"]);
  for (const Part& claim : spec["resourceClaims"].items()) {
    pass.check_name("resourceclaims", claim["resourceClaimName"]);
    pass.check_name("resourceclaimtemplates", claim["resourceClaimTemplateName"]);
  }
  check_pod_volumes(pass, spec);
  for (const Part& container : container_parts(spec)) {
    check_environment_sources(pass, spec, container);
    check_variables(pass, container);
    check_probe_ports(pass, pod, container);
  }
  for (const Part& secret : spec["imagePullSecrets"].items())
    pass.check_name("secrets", secret["name"], Severity::kWarning);
  pass.check_name("services", pod.object()["spec"]["serviceName"], Severity::kWarning);
}

}  // namespace kubeloop::simulator::references
