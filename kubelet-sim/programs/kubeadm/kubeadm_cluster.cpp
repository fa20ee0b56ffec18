// Sets up the nodes of a kubeadm cluster, and saves their files and those of claims soon after each change.
#include "kubelet-sim/programs/kubeadm/kubeadm_cluster.hpp"

#include "kubelet-sim/programs/control-plane/etcd.hpp"
#include "kubelet-sim/programs/control-plane/local_daemons.hpp"
#include "kubelet-sim/programs/kubeadm/addons.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr Duration kSavePeriod = 250ms;
constexpr Duration kSavePauseForByte = 200ns;  // so that large files take only a small part of the time
constexpr std::string_view kClaimDisk = "claim-", kNodeDisk = "node-";

// Those that its manifests name when kubeadm has written them.
void add_manifest_images(Machine& machine) {
  constexpr std::string_view kImageKey = "    image: ";
  const auto folder = machine.system->files->find(KubeletSetup().static_pod_path);
  for (const auto& [name, file] : folder ? folder->entries() : File::Entries()) {
    for (const auto line : split(file->text(), '\n')) {
      if (line.starts_with(kImageKey))
        machine.runtime.add_image(machine.node.name, std::string(line.substr(kImageKey.size())));
    }
  }
}

}  // namespace

Result<KubeadmOptions> local_kubeadm_options(const std::string& folder, const std::string& programs, int api_port,
                                             int kubelet_port) {
  KubeadmOptions options;
  auto& plan = options.plan;
  for (auto [name, text] :
       {std::pair("ca.crt", &plan.ca.certificate_pem), {"ca.key", &plan.ca.key_pem}, {"sa.key", &plan.token_key}}) {
    auto read = read_file(folder + "/pki/" + name);
    if (!read) return failure(read.error());
    *text = std::move(*read);
  }
  options.host = make_local_daemons({folder, programs, api_port, kubelet_port});
  options.disks_folder = folder + "/data/disks";
  return options;
}

KubeadmCluster::KubeadmCluster(const Env& env, http::Transport& hub, KubeadmOptions options)
    : transport(hub, plane), env_(env) {
  plane.plan = std::move(options.plan);
  plane.host = std::move(options.host);
  plane.is_serving = !plane.host;
  if (!options.disks_folder.empty()) disks_.emplace(options.disks_folder);
}

bool KubeadmCluster::restore(const std::string& name, File& root) {
  const auto restored = disks_ ? disks_->restore(name, root) : false;
  if (restored) return *restored;
  env_.log.error("{}", restored.error().message);
  damaged_.insert(name);
  return false;
}

void KubeadmCluster::install(Machine& machine) {
  const NodeProfile& node = machine.node;
  FileSystem& files = *machine.system->files;
  const auto installed = kubeadm::install_node(files, node, plane.plan, env_.clock.wall());
  if (!installed) env_.log.error("node {}: {}", node.name, installed.error().message);
  File& root = *files.find("/");
  if (node.role == NodeProfile::Role::kControlPlane) {
    const std::string store = plane.host ? plane.host->newest_store() : "1";
    root.add("/var/lib/etcd/member/snap/db", File::Kind::kRegular, concatenated({kStoreMark, store, "\n"}));
    add_manifest_images(machine);
  }
  for (const auto& image : kubeadm::addon_images()) machine.runtime.add_image(node.name, std::string(image));
  restore(concatenated({kNodeDisk, node.name}), root);
  nodes_.push_back(node.name);
}

void KubeadmCluster::restore_claims(Runtime& runtime, const ReferencedObjects& objects) {
  has_claims_ = true;
  if (!disks_ || runtime.has_snapshot()) return;
  for (const auto& [name, volume] : objects.volumes) {
    if (volume->spec.hostPath || volume->spec.local) continue;  // their files are the node's
    restore(concatenated({kClaimDisk, volume->metadata.uid}), *runtime.volumes().persistent(name, ""));
  }
}

awaitable<void> KubeadmCluster::keep_saving(Runtime* runtime) {
  while (disks_) {
    const auto bytes = static_cast<std::int64_t>(save(*runtime));
    co_await sleep_for(env_, kSavePeriod + kSavePauseForByte * bytes);
  }
}

std::size_t KubeadmCluster::save(Runtime& runtime) {
  if (!disks_) return 0;
  std::map<std::string, FilePointer> roots;
  for (const auto& node : nodes_) roots[concatenated({kNodeDisk, node})] = runtime.machine(node);
  for (const auto& [name, content] : runtime.volumes().contents()) {
    if (has_claims_ && content.node.empty()) roots[concatenated({kClaimDisk, content.volume_uid})] = content.root;
  }
  std::size_t bytes = 0;
  std::vector<std::string> names;
  for (const auto& [name, root] : roots) {
    names.push_back(name);
    const auto saved = damaged_.contains(name) ? 0 : disks_->save(name, *root);
    if (!saved) env_.log.warning("{}", saved.error().message);
    bytes += saved.value_or(kMaxDiskBytes);  // after an error, wait long
  }
  if (has_claims_) disks_->keep_only(kClaimDisk, names);
  return bytes;
}

}  // namespace kubeloop::kubelet_sim
