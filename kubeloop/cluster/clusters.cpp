// `kubeloop list` and `kubeloop kubeconfig`: what the folders of the user's clusters say, without asking a daemon.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/user_kubeconfig.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text_table.hpp"

namespace kubeloop::cli {

std::string cluster_state(const simulator::ClusterRecord& record) {
  const std::size_t living = simulator::living_daemons(record).size();
  if (living == 0) return "stopped";
  return living + record.off.size() >= simulator::daemon_names(record).size() ? "running" : "degraded";
}

nlohmann::ordered_json cluster_json(const simulator::ClusterRecord& record) {
  nlohmann::ordered_json cluster = {{"name", record.name},
                                    {"state", cluster_state(record)},
                                    {"nodes", all_nodes(record)},
                                    {"server", simulator::server_url(record)},
                                    {"context", simulator::context_of(record.name)},
                                    {"store", record.store},
                                    {"data", record.data_dir},
                                    {"kubernetesVersion", release_of(record).text()}};
  if (record.is_kubeadm) cluster["kubeadm"] = true;
  if (!record.plane.has_etcd) return cluster;
  for (const auto& name : simulator::apiserver_names(record.plane)) {
    cluster["apiservers"].push_back(simulator::apiserver_url(record, name));
  }
  cluster["etcdServers"] = record.etcd.servers;
  return cluster;
}

int run_list(const ListCommand& command) {
  Terminal terminal;
  const std::string current = simulator::cluster_of_context(current_kubectl_context());
  TextTable table = {{"CURRENT", "NAME", "STATE", "NODES", "VERSION", "SERVER"}};
  auto clusters = nlohmann::ordered_json::array();
  int code = 0;
  for (const auto& name : simulator::cluster_names()) {
    const auto record = simulator::read_cluster(name);
    if (!record) {
      code = terminal.fail(record.error());
      continue;
    }
    clusters.push_back(cluster_json(*record));
    clusters.back()["current"] = name == current;
    table.push_back({name == current ? "*" : "", name, cluster_state(*record), std::to_string(all_nodes(*record)),
                     release_of(*record).text(), simulator::server_url(*record)});
  }
  if (command.output == "json") {
    print_json({{"clusters", clusters}});
  } else if (!clusters.empty()) {
    print_text(table_text(table));
  } else if (code == 0) {
    terminal.line("There is no cluster; `kubeloop up` starts one.");
  }
  return code;
}

int run_kubeconfig(const KubeconfigCommand& command) {
  Terminal terminal;
  const auto record = simulator::read_cluster(command.name);
  if (!record) return terminal.fail(record.error());
  const auto config = simulator::admin_kubeconfig(*simulator::ClusterDirectory::of(command.name),
                                                  simulator::server_url(*record), record->is_insecure);
  const auto documents = config ? api::parse_yaml(*config, "the kubeconfig") : failure(config.error());
  if (!documents) return terminal.fail(documents.error());
  const nlohmann::json& document = documents->front().value;
  fmt::print("{}", command.output == "json" ? document.dump(2) + "\n" : api::to_yaml(document));
  return 0;
}

}  // namespace kubeloop::cli
