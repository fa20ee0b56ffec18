// `kubeadm upgrade`: shows what can be upgraded, checks the version skew, and replaces the static pods one by one. Each
// component then behaves as the known release that is nearest to its image.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/objects.hpp"
#include "features/toolbox/kubeadm/repeated_run.hpp"
#include "features/toolbox/kubeadm/static_pods.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr Duration kComponentPatience = 2min;
constexpr std::pair<const char*, const char*> kAddonWorkloads[] = {
    {"kube-proxy", "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy"},
    {"coredns", "/apis/apps/v1/namespaces/kube-system/deployments/coredns"}};

std::string tag_of(const std::string& image) {
  return image.substr(image.rfind(':') + 1);
}

std::string first_image_of(const Json& pod) {
  const Json& containers = json_at(pod, "spec.containers");
  return containers.is_array() && !containers.empty() ? text_at(containers[0], "image") : "";
}

// That of the oldest API server.
Release running_release(const KubeadmRun& run, ApiSession& api) {
  std::optional<Release> oldest;
  for (const Json& pod : component_pods(api, "kube-apiserver")) {
    const auto release = Release::parse(tag_of(first_image_of(pod)));
    if (release && (!oldest || *release < *oldest)) oldest = release;
  }
  return oldest.value_or(Release::parse(run.configuration.version()).value_or(Release()));
}

void check_cluster_health(const KubeadmRun& run, ApiSession& api) {
  run.say("[upgrade] Running cluster health checks");
  const Json nodes = api.get(std::string("/api/v1/nodes?labelSelector=") + kControlPlaneRole);
  Words not_ready;
  for (const Json& node : json_at(nodes, "items")) {
    for (const Json& condition : json_at(node, "status.conditions")) {
      if (text_at(condition, "type") == "Ready" && text_at(condition, "status") != "True")
        not_ready.push_back(text_at(node, "metadata.name"));
    }
  }
  const std::string ignored = fmt::format("{}", fmt::join(run.flags.all("ignore-preflight-errors"), ","));
  if (not_ready.empty() || ignored == "all" || ignored.contains("ControlPlaneNodesReady")) return;
  give_up(
      fmt::format("[preflight] Some fatal errors occurred:\n\t[ERROR ControlPlaneNodesReady]: there are NotReady "
                  "control-planes in the cluster: [{}]",
                  fmt::join(not_ready, " ")));
}

void check_skew(const KubeadmRun& run, Release from, Release to) {
  const Release own = run.own_release;
  const std::string start = fmt::format("Specified version to upgrade to {:?} is ", to.text());
  Words fatal, skippable;
  if (to.minor_number > from.minor_number + 1)
    fatal.push_back(start + "too high; kubeadm can upgrade only 1 minor version at a time");
  if (to.minor_number < from.minor_number - 1)
    fatal.push_back(start + "too low; kubeadm can downgrade only 1 minor version at a time");
  if (to.minor_number > own.minor_number) {
    fatal.push_back(
        fmt::format("{}at least one minor release higher than the kubeadm minor release ({} > {}). Such an "
                    "upgrade is not supported",
                    start, to.minor_number, own.minor_number));
  } else if (to > own) {
    skippable.push_back(
        fmt::format("{}higher than the kubeadm version {:?}. Upgrade kubeadm first using the tool you "
                    "used to install kubeadm",
                    start, own.text()));
  } else if (to.minor_number < own.minor_number) {
    skippable.push_back(fmt::format("Kubeadm version {} can only be used to upgrade to Kubernetes version 1.{}",
                                    own.text(), own.minor_number));
  }
  const auto listed = [](const Words& errors) { return fmt::format("\n\n\t- {}\n\n", fmt::join(errors, "\n\t- ")); };
  if (!fatal.empty()) {
    give_up("the version argument is invalid due to these fatal errors:" + listed(fatal) +
            "Please fix the misalignments highlighted above and try upgrading again");
  }
  if (skippable.empty() || run.flags.is_on("force")) return;
  give_up("the version argument is invalid due to these errors:" + listed(skippable) +
          "Can be bypassed if you pass the --force flag");
}

Release release_named(const KubeadmRun& run, const std::string& text) {
  const auto release = Release::parse(resolved_version(text, run.own_release));
  if (!release) give_up(fmt::format("unable to parse normalized version {:?} as a semantic version", text));
  return *release;
}

void print_plan(const KubeadmRun& run, ApiSession& api, Release from, Release to) {
  Configuration target = run.configuration;
  target.cluster["kubernetesVersion"] = to.text();
  const Words head = {"COMPONENT", "NODE", "CURRENT", "TARGET"};
  std::vector<Words> rows = {head};
  const Json nodes = api.get("/api/v1/nodes");
  for (const Json& node : json_at(nodes, "items"))
    rows.push_back(
        {"kubelet", text_at(node, "metadata.name"), text_at(node, "status.nodeInfo.kubeletVersion"), to.text()});
  run.say(
      "\nComponents that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade "
      "apply':\n" +
      aligned_rows(rows));
  rows = {head};
  const auto add_pods = [&](const char* component) {
    for (const Json& pod : component_pods(api, component))
      rows.push_back(
          {component, text_at(pod, "spec.nodeName"), tag_of(first_image_of(pod)), tag_of(target.image(component))});
  };
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) add_pods(component);
  for (const auto& [name, path] : kAddonWorkloads) {
    const std::string image = first_image_of(json_at(api.find(path), "spec.template"));
    const bool is_dns = std::string_view(name) == "coredns";
    if (!image.empty()) rows.push_back({is_dns ? "CoreDNS" : name, "", tag_of(image), tag_of(target.image(name))});
  }
  add_pods("etcd");
  run.say(to.minor_number == from.minor_number
              ? fmt::format("Upgrade to the latest version in the v1.{} series:\n", to.minor_number)
              : "Upgrade to the latest stable version:\n");
  run.say(aligned_rows(rows));
  run.say("You can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply " + to.text() +
          "\n");
  if (to > run.own_release)
    run.say(fmt::format("Note: Before you can perform this upgrade, you have to update kubeadm to {}.\n", to.text()));
}

void renew_for(KubeadmRun& run, std::string_view component) {
  if (!run.flags.is_on("certificate-renewal", true)) return;
  for (const auto& kind : certificate_kinds()) {
    const std::string_view user = kind.name.starts_with("etcd-")           ? "etcd"
                                  : kind.name == "controller-manager.conf" ? "kube-controller-manager"
                                  : kind.name == "scheduler.conf"          ? "kube-scheduler"
                                  : kind.is_kubeconfig()                   ? "admin"
                                                                           : "kube-apiserver";
    if (user != component || kind.is_authority() || !run.disk.has(run.pki.path(kind))) continue;
    run.say(fmt::format("[upgrade/staticpods] Renewing {} certificate", kind.name));
    run.pki.renew(kind);
  }
}

// Puts the old manifest back if the new pod does not come to run.
void replace_static_pod(KubeadmRun& run, ApiSession& api, const std::string& component) {
  const std::string path = manifest_path(component), image = run.configuration.image(component);
  const std::string before = run.disk.read(path), after = manifest_text(component, run.configuration);
  run.say(fmt::format("[upgrade/staticpods] Preparing for {:?} upgrade", component));
  renew_for(run, component);
  if (before == after || (component == "etcd" && before.contains("image: " + image + "\n")))
    return run.say(fmt::format("[upgrade/staticpods] The manifest of {} is up to date, skipping upgrade", component));
  const std::string pod_path =
      fmt::format("/api/v1/namespaces/kube-system/pods/{}-{}", component, run.configuration.node);
  std::string old_uid;
  run.retry(kComponentPatience, "the API server has not come back",
            [&] { old_uid = text_at(api.find(pod_path), "metadata.uid"); });
  const std::string backup = fmt::format("/etc/kubernetes/tmp/kubeadm-backup-manifests-{}/{}.yaml",
                                         node_time_text(run.disk.now, "%F-%H-%M-%S"), component);
  run.say(fmt::format("[upgrade/staticpods] Moving new manifest to {:?} and backing up old manifest to {:?}", path,
                      backup));
  run.disk.write(backup, before, 0600);
  run.disk.write(path, after, 0600);
  run.say("[upgrade/staticpods] Waiting for the kubelet to restart the component");
  // Only comments or blanks may differ, and then the kubelet keeps the pod.
  std::vector<Json> old_pods;
  kubectl::refusal_of([&] { old_pods = kubectl::read_yaml(run.shell, before, path); });
  const bool is_same_pod = old_pods == kubectl::read_yaml(run.shell, after, path);
  const auto refusal = kubectl::refusal_of([&] {
    run.retry(kComponentPatience, "couldn't upgrade " + component + "; its old manifest is back", [&] {
      const Json pod = api.get(pod_path);
      if (!is_same_pod && text_at(pod, "metadata.uid") == old_uid) give_up("the kubelet has not replaced the pod");
      if (first_image_of(pod) != image || text_at(pod, "status.phase") != "Running")
        give_up("the new pod does not run");
    });
  });
  if (refusal) {
    run.disk.write(path, before, 0600);
    give_up(refusal->message);
  }
  run.say(fmt::format("[upgrade/staticpods] Component {:?} upgraded successfully!", component));
}

// The kubelet may still be replacing the pod whose manifest an interrupted upgrade has written last.
void wait_for_interrupted_upgrade(const KubeadmRun& run, ApiSession& api) {
  if (!repeats_interrupted_run(run)) return;
  run.retry(kComponentPatience, "the control plane has not come back after the interrupted upgrade", [&] {
    for (const char* component : kComponents) {
      const auto manifest = run.disk.find(manifest_path(component));
      if (!manifest) continue;
      const Json pod =
          api.get(fmt::format("/api/v1/namespaces/kube-system/pods/{}-{}", component, run.configuration.node));
      if (!manifest->contains(first_image_of(pod))) give_up(fmt::format("the kubelet has not replaced {}", component));
    }
  });
}

void upgrade_static_pods(KubeadmRun& run, ApiSession& api) {
  const std::string version = run.configuration.version();
  run.say(
      fmt::format("[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version {:?}", version));
  for (const std::string component : kComponents) {
    if (component != "etcd" || run.flags.is_on("etcd-upgrade", true)) replace_static_pod(run, api, component);
  }
  renew_for(run, "admin");
  run.say("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!");
}

// Only its image changes, so that what the user has set stays.
void upgrade_addon(const KubeadmRun& run, ApiSession& api, std::string_view addon) {
  for (const Json& pod : component_pods(api, "kube-apiserver")) {
    if (first_image_of(pod) != run.configuration.image("kube-apiserver"))
      return run.say(
          "[upgrade/addon] Skipping upgrade of addons because other control plane instances have not been upgraded");
  }
  for (const auto& [name, path] : kAddonWorkloads) {
    if (name != addon || api.find(path).is_null()) continue;
    const Json change = {{"op", "replace"},
                         {"path", "/spec/template/spec/containers/0/image"},
                         {"value", run.configuration.image(name)}};
    api.patch(path, "json", Json::array({change}));
    run.say(fmt::format("[addons] Applied essential addon: {}", addon == "coredns" ? "CoreDNS" : name));
  }
}

void upgrade_kubelet_configuration(KubeadmRun& run) {
  if (const auto before = run.disk.find(kKubeletConfigFile))
    run.disk.write("/etc/kubernetes/tmp/kubeadm-kubelet-config/config.yaml", *before);
  run.say(fmt::format("[kubelet-start] Writing kubelet configuration to file \"{}\"", kKubeletConfigFile));
  run.disk.write(kKubeletConfigFile, api::to_yaml(run.configuration.kubelet));
  run.say("[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!");
}

}  // namespace

void plan_upgrade(KubeadmRun& run) {
  run.allow_operands(1);
  ApiSession api = run.session();
  run.say("[preflight] Running pre-flight checks.");
  run.fetch_configuration(api, "upgrade/config");
  check_cluster_health(run, api);
  const Release from = running_release(run, api);
  std::set<Release> targets;
  if (!run.flags.operands.empty()) {
    targets.insert(release_named(run, run.flags.operands[0]));
  } else {
    const int farthest = std::min(run.own_release.minor_number, from.minor_number + 1);
    for (const int minor_number : {from.minor_number, farthest})
      targets.insert(newest_release(minor_number).value_or(from));
  }
  run.say(
      fmt::format("[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: {}\n"
                  "[upgrade/versions] kubeadm version: {}\n[upgrade/versions] Target version: {}",
                  from.text(), run.own_release.text(), targets.rbegin()->text()));
  std::erase_if(targets, [&](Release target) { return target <= from; });
  if (targets.empty()) run.say("\nAwesome, you're up-to-date! Enjoy!");
  for (const Release target : targets) print_plan(run, api, from, target);
}

void apply_upgrade(KubeadmRun& run) {
  run.allow_operands(1);
  if (run.flags.operands.empty()) give_up("missing one or more required arguments. Required arguments: [version]");
  const Release to = release_named(run, run.flags.operands[0]);
  ApiSession api = run.session();
  wait_for_interrupted_upgrade(run, api);
  run.fetch_configuration(api, "upgrade");
  run.configuration.cluster["kubernetesVersion"] = to.text();
  const auto check = [&] {
    check_cluster_health(run, api);
    const Release from = running_release(run, api);
    run.say(
        fmt::format("[upgrade/preflight] You have chosen to upgrade the cluster version to {:?}\n[upgrade/versions] "
                    "Cluster version: {}\n[upgrade/versions] kubeadm version: {}",
                    to.text(), from.text(), run.own_release.text()));
    check_skew(run, from, to);
    validate_configuration(run.configuration);
    if (!run.flags.is_on("yes") && !run.flags.is_on("force") && !run.flags.is_on("dry-run"))
      run.confirm("[upgrade] Are you sure you want to proceed?",
                  "won't proceed; the user didn't answer (Y|y) in order to continue");
  };
  if (run.flags.is_on("dry-run")) {
    check();
    for (const char* component : kComponents)
      run.say(fmt::format("[dryrun] Would write file {:?} with content:\n{}", manifest_path(component),
                          manifest_text(component, run.configuration)));
    return run.say("[upgrade/successful] Finished dryrunning successfully!");
  }
  const auto upload = [&] {
    run.say(R"([upload-config] Storing the configuration used in ConfigMap "kubeadm-config")");
    create_or_update(api, kubeadm_config_objects(run.configuration));
  };
  run_repeatable_phases(run, {{"preflight", check},
                              {"control-plane", [&] { upgrade_static_pods(run, api); }},
                              {"upload-config", upload},
                              {"kubelet-config", [&] { upgrade_kubelet_configuration(run); }},
                              {"addon/coredns", [&] { upgrade_addon(run, api, "coredns"); }},
                              {"addon/kube-proxy", [&] { upgrade_addon(run, api, "kube-proxy"); }}});
  run.say(
      fmt::format("\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to {:?}.\n\n[upgrade] Now "
                  "please proceed with upgrading the rest of the nodes by following the right order.",
                  to.text()));
}

void upgrade_node(KubeadmRun& run) {
  run.allow_operands(run.runs_one_phase() ? 3 : 0);
  const bool is_control_plane = run.disk.has(manifest_path("kube-apiserver"));
  ApiSession api = run.session(is_control_plane ? kAdminKubeconfig : kKubeletKubeconfig);
  wait_for_interrupted_upgrade(run, api);
  run.fetch_configuration(api, "upgrade");
  const auto on_control_plane = [&](const std::string& name, const std::function<void()>& step) {
    const auto skip = [&run, name] {
      run.say(fmt::format("[upgrade/{}] Skipping phase. Not a control plane node.", name.substr(0, name.find('/'))));
    };
    return is_control_plane ? Phase{name, step} : Phase{name, skip};
  };
  run_repeatable_phases(run, {{"preflight", [&] { run.say("[upgrade/preflight] Running pre-flight checks"); }},
                              on_control_plane("control-plane", [&] { upgrade_static_pods(run, api); }),
                              {"kubelet-config", [&] { upgrade_kubelet_configuration(run); }},
                              on_control_plane("addon/coredns", [&] { upgrade_addon(run, api, "coredns"); }),
                              on_control_plane("addon/kube-proxy", [&] { upgrade_addon(run, api, "kube-proxy"); })});
}

}  // namespace kubeloop::kubelet_sim::kubeadm
