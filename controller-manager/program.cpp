// Parses the flags of the controller manager, which are named as in kube-controller-manager.
#include "controller-manager/program.hpp"

#include "controller-manager/controller_manager.hpp"
#include "controller-manager/framework/controller.hpp"
#include "libs/api/flags/real_flags.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr int kManagerSecurePort = 10257;

void add_option_flags(CommandLine& line, Options& options) {
  for (const auto& flag : option_flags()) {
    const auto set = [&](const std::string& value) { return flag.set(options, value); };
    auto option = line.add_reader("--" + flag.name, set, flag.help).checked(set);
    if (flag.is_switch) option.value_may_be_missing();
  }
  line.add("--cluster-cidr", options.cluster_cidr, "network of all pods");
  line.add("--service-cluster-ip-range", options.service_cluster_ip_range, "network of all services");
  line.add("--node-cidr-mask-size,--node-cidr-mask-size-ipv4", options.node_cidr_mask_size,
           "prefix length of each node's pod network (24)");
  line.add("--gc-discovery-period", options.gc_discovery_period,
           "how soon the garbage collector learns of a new kind (30s)");
  line.add("--namespace-deletion-delay", options.namespace_deletion_delay,
           "how long the content of a deleted namespace stays (5s)");
}

// Adds a flag that names a file, whose content goes to `pem`.
void add_pem_flag(CommandLine& line, const char* name, std::string& pem, const char* help) {
  const auto read = [&pem](const std::string& path) {
    const auto text = read_user_file(path);
    pem = text.value_or("");
    return text ? "" : text.error().message();
  };
  line.add_reader(name, read, help).checked(read);
}

client::Component manager_component(const std::shared_ptr<ControllerManager>& manager) {
  client::Component component;
  component.run = [manager] { return manager->run(); };
  component.stop = [manager] { return manager->stop(); };
  component.is_ready = [manager] { return manager->is_ready(); };
  component.metrics = [manager] { return manager->metrics(); };
  component.owner = manager;
  return component;
}

}  // namespace

client::ParsedProgram parse_program(int argc, char** argv, const std::string& identity) {
  client::ComponentOptions component;
  component.program = "controller-manager";
  Options options;
  options.uses_service_accounts = true;  // as in clusters made by kubeadm
  CommandLine line("kubeloop's controller manager: runs the controllers that bring the cluster to its desired state",
                   "controller-manager");
  client::add_component_flags(line, component);
  client::add_drop_in_flags(line, component);
  add_option_flags(line, options);
  auto election = default_election();
  bool is_elected = true;
  client::add_election_flags(line, election, is_elected, component);
  auto& signer = options.signing_ca;
  add_pem_flag(line, "--cluster-signing-cert-file", signer.certificate_pem,
               "PEM file of the CA that signs approved requests; default: one that nobody trusts");
  add_pem_flag(line, "--cluster-signing-key-file", signer.key_pem, "PEM file of its key");
  add_pem_flag(line, "--root-ca-file", options.root_ca_pem,
               "PEM file of the CA certificate that is published in every namespace; default: the kubeconfig's CA");
  if (auto code = api::parse_as(api::kRealControllerManager, line, argc, argv)) return std::unexpected(*code);
  client::choose_secure_port(line, component, kManagerSecurePort);
  if (signer.certificate_pem.empty() != signer.key_pem.empty())
    return std::unexpected(line.refuse("--cluster-signing-cert-file and --cluster-signing-key-file need each other"));
  auto problem = client::check_election(election, is_elected);
  if (!problem.empty()) return std::unexpected(line.refuse(problem));
  if (options.root_ca_pem.empty()) {
    // An unreadable kubeconfig is reported when the component starts.
    auto config = api::load_kubeconfig(component.kubeconfig);
    if (config) options.root_ca_pem = config->ca_pem;
  }
  election.identity = identity;
  if (is_elected) options.election = election;
  auto make = [options](Env env, http::Transport& hub) {
    return manager_component(std::make_shared<ControllerManager>(std::move(env), hub, options));
  };
  return client::ComponentProgram{std::move(component), std::move(make)};
}

}  // namespace kubeloop::controller_manager
