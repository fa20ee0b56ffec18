// Sets up the nodes of a kubeadm cluster.
#include "features/toolbox/kubeadm/kubeadm_cluster.hpp"

#include "features/toolbox/control-plane/etcd.hpp"
#include "features/toolbox/control-plane/local_daemons.hpp"
#include "features/toolbox/kubeadm/addons.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::kubelet_sim {
namespace {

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
                                             int kubelet_port, bool is_lab) {
  KubeadmOptions options;
  auto& plan = options.plan;
  for (auto [name, text] :
       {std::pair("ca.crt", &plan.ca.certificate_pem), {"ca.key", &plan.ca.key_pem}, {"sa.key", &plan.token_key}}) {
    auto read = read_file(folder + "/pki/" + name);
    if (!read) return failure(read.error());
    *text = std::move(*read);
  }
  options.host = make_local_daemons({folder, programs, api_port, kubelet_port, is_lab});
  return options;
}

void install_kubeadm_node(Machine& machine, const Env& env) {
  const ControlPlane& plane = *machine.system->kernel.control_plane;
  const NodeProfile& node = machine.node;
  FileSystem& files = *machine.system->files;
  const auto installed = kubeadm::install_node(files, node, plane.plan, env.clock.wall());
  if (!installed) env.log.error("node {}: {}", node.name, installed.error().message());
  File& root = *files.find("/");
  if (node.role == NodeProfile::Role::kControlPlane) {
    const std::string store = plane.host ? plane.host->newest_store() : "1";
    const std::string mark = concatenated({kStoreMark, store, "\n"});
    if (const auto data = root.add("/var/lib/etcd/member/snap/db", File::Kind::kRegular, mark)) data->mode = 0600;
  }
}

void add_kubeadm_images(Machine& machine) {
  const NodeProfile& node = machine.node;
  if (node.role == NodeProfile::Role::kControlPlane) add_manifest_images(machine);
  const KubernetesRelease release = machine.system->kernel.control_plane->plan.release;
  for (const auto& image : kubeadm::addon_images(release.version()))
    machine.runtime.add_image(node.name, std::string(image));
}

}  // namespace kubeloop::kubelet_sim
