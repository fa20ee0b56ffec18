// The program kubeadm: the list of its commands and their flags, its help, and the commands that only print.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/kubeadm/commands.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

void print_kubeadm_version(KubeadmRun& run) {
  const Release own = run.own_release;
  const std::string format = run.flags.value("output");
  Json version;
  version["clientVersion"] = {{"major", "1"},
                              {"minor", std::to_string(own.minor_number)},
                              {"gitVersion", own.text()},
                              {"platform", "linux/amd64"}};
  if (format == "short") return run.say(own.text());
  if (format == "json") return run.say(kubectl::json_text(version, 2));
  if (format == "yaml") return run.say(api::to_yaml(version));
  if (!format.empty()) give_up("invalid output format: " + format);
  run.say(
      fmt::format(R"(kubeadm version: &version.Info{{Major:"1", Minor:"{}", GitVersion:{:?}, Platform:"linux/amd64"}})",
                  own.minor_number, own.text()));
}

Words needed_images(KubeadmRun& run) {
  Json& cluster = run.configuration.cluster;
  cluster["imageRepository"] = run.flags.value("image-repository", text_at(cluster, "imageRepository"));
  cluster["kubernetesVersion"] =
      resolved_version(run.flags.value("kubernetes-version", run.configuration.version()), run.own_release);
  validate_configuration(run.configuration);
  Words images;
  for (const char* name :
       {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", "coredns", "pause", "etcd"})
    images.push_back(run.configuration.image(name));
  return images;
}

void list_needed_images(KubeadmRun& run) {
  for (const auto& image : needed_images(run)) run.say(image);
}

// The kubelet pulls each when it needs it.
void pull_needed_images(KubeadmRun& run) {
  if (!run.machine.containerd().is_active()) give_up(runtime_dial_error(kContainerdSocket));
  for (const auto& image : needed_images(run)) run.say("[config/images] Pulled " + image);
}

Json default_document(const KubeadmRun& run, const char* kind) {
  Json document = {{"apiVersion", kConfigApiVersion}, {"kind", kind}};
  document["nodeRegistration"] = {{"criSocket", fmt::format("unix://{}", kContainerdSocket)},
                                  {"name", run.configuration.node},
                                  {"taints", nullptr}};
  return document;
}

constexpr const char* kExampleToken = "abcdef.0123456789abcdef";

void print_init_defaults(KubeadmRun& run) {
  const BootstrapToken token(kExampleToken);
  Json init = default_document(run, "InitConfiguration");
  init["bootstrapTokens"][0] = {
      {"token", kExampleToken}, {"ttl", "24h0m0s"}, {"groups", token.groups}, {"usages", token.usages}};
  init["localAPIEndpoint"] = {{"advertiseAddress", run.configuration.address}, {"bindPort", run.configuration.port}};
  run.shell.print(api::to_yaml(init) + "---\n" + api::to_yaml(run.configuration.cluster));
  if (run.flags.value("component-configs").contains("KubeletConfiguration"))
    run.shell.print("---\n" + api::to_yaml(run.configuration.kubelet));
}

void print_join_defaults(KubeadmRun& run) {
  Json join = default_document(run, "JoinConfiguration");
  join["discovery"]["bootstrapToken"] = {
      {"apiServerEndpoint", run.plan.address + ":6443"}, {"token", kExampleToken}, {"unsafeSkipCAVerification", true}};
  run.shell.print(api::to_yaml(join));
}

void validate_config_file(KubeadmRun& run) {
  run.flags.required("config");
  if (!run.strict_error.empty()) give_up(run.strict_error);
  run.configuration.cluster["kubernetesVersion"] = resolved_version(run.configuration.version(), run.own_release);
  validate_configuration(run.configuration);
  run.say("ok");
}

struct KubeadmVerb {
  std::string_view name;
  KubeadmCommand* run;
  std::string_view summary;
  std::string_view flags;  // as kubectl::Flags takes them
};

constexpr std::string_view kFlagsOfAllVerbs = "help,h v= kubeconfig= ";
constexpr KubeadmVerb kKubeadmVerbs[] = {
    {"certs certificate-key", print_certificate_key, "Generate a key for --certificate-key", ""},
    {"certs check-expiration", check_expiration, "Show when the certificates expire", "config= cert-dir="},
    {"certs generate-csr", generate_requests, "Generate keys and certificate signing requests",
     "config= cert-dir= kubeconfig-dir="},
    {"certs renew", renew_certificates, "Renew one certificate, or all", "config= cert-dir="},
    {"config images list", list_needed_images, "List the images of a cluster",
     "config= kubernetes-version= image-repository="},
    {"config images pull", pull_needed_images, "Pull the images of a cluster",
     "config= kubernetes-version= image-repository= cri-socket="},
    {"config print init-defaults", print_init_defaults, "Print a configuration for init", "component-configs="},
    {"config print join-defaults", print_join_defaults, "Print a configuration for join", ""},
    {"config validate", validate_config_file, "Check a configuration file", "config="},
    {"init", init_cluster, "Set up a control plane; `init phase NAME` takes one step",
     "apiserver-advertise-address= apiserver-bind-port= apiserver-cert-extra-sans= cert-dir= certificate-key= config= "
     "control-plane-endpoint= cri-socket= ignore-preflight-errors= image-repository= kubernetes-version= node-name= "
     "pod-network-cidr= service-cidr= service-dns-domain= skip-certificate-key-print skip-phases= skip-token-print "
     "token= token-ttl= upload-certs"},
    {"join", join_cluster, "Join this machine to the cluster at HOST:PORT",
     "apiserver-advertise-address= apiserver-bind-port= certificate-key= config= control-plane cri-socket= "
     "discovery-file= discovery-token= discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification "
     "ignore-preflight-errors= node-name= skip-phases= tls-bootstrap-token= token="},
    {"kubeconfig user", print_user_kubeconfig, "Print a kubeconfig for a further user",
     "client-name= org= config= validity-period="},
    {"reset", reset_node, "Undo what init or join have done on this machine",
     "force,f cert-dir= config= cri-socket= ignore-preflight-errors= skip-phases="},
    {"token create", create_token, "Create a bootstrap token",
     "certificate-key= description= groups= print-join-command ttl= usages="},
    {"token delete", delete_tokens, "Delete bootstrap tokens", ""},
    {"token generate", generate_token, "Print a token, but do not create it", ""},
    {"token list", list_tokens, "List the bootstrap tokens", "output,o="},
    {"upgrade apply", apply_upgrade, "Upgrade the first control-plane node to VERSION",
     "yes,y force,f dry-run certificate-renewal etcd-upgrade ignore-preflight-errors= skip-phases="},
    {"upgrade node", upgrade_node, "Upgrade any other node",
     "certificate-renewal etcd-upgrade ignore-preflight-errors= skip-phases="},
    {"upgrade plan", plan_upgrade, "Show to which versions the cluster can be upgraded", "ignore-preflight-errors="},
    {"version", print_kubeadm_version, "Print the version of kubeadm", "output,o="},
};

std::string verb_help(const KubeadmVerb& verb) {
  std::string text = fmt::format("{}.\n\nUsage:\n  kubeadm {} [flags]\n\nFlags:\n", verb.summary, verb.name);
  const std::string flags = fmt::format("{} help,h kubeconfig=", verb.flags);
  for (const auto flag : split(flags, ' ')) {
    if (flag.empty()) continue;
    const auto names = split(flag.substr(0, flag.find('=')), ',');
    text += fmt::format("  {:4}--{}{}\n", names.size() > 1 ? fmt::format("-{},", names[1]) : "", names[0],
                        flag.ends_with('=') ? " VALUE" : "");
  }
  return text;
}

// Lists the commands that begin with `typed`.
void print_kubeadm_verbs(Shell& shell, const std::string& typed) {
  std::vector<Words> rows;
  for (const auto& verb : kKubeadmVerbs) {
    if ((std::string(verb.name) + " ").starts_with(typed))
      rows.push_back({fmt::format("  {}", verb.name), std::string(verb.summary)});
  }
  if (rows.empty())
    give_up(fmt::format(R"(unknown command {:?} for "kubeadm", or one that is not simulated)",
                        typed.substr(0, typed.size() - 1)));
  shell.print("Usage:\n  kubeadm COMMAND [flags]\n\nAvailable Commands:\n" + aligned_rows(rows));
}

void run_kubeadm_verb(Machine& machine, Shell& shell, Words line) {
  if (line.size() > 1 && line[1] == "help") line[1] = "--help";
  std::string all_flags(kFlagsOfAllVerbs), typed;
  for (const auto& verb : kKubeadmVerbs) all_flags += fmt::format("{} ", verb.flags);
  for (const auto& word : kubectl::Flags::operands_of(line, all_flags)) typed += word + " ";
  for (const auto& verb : kKubeadmVerbs) {
    if (!typed.starts_with(std::string(verb.name) + " ")) continue;
    kubectl::Flags flags(line, concatenated({kFlagsOfAllVerbs, verb.flags}));
    if (flags.has("help")) return shell.print(verb_help(verb));
    flags.operands.erase(flags.operands.begin(), flags.operands.begin() + std::ssize(split(verb.name, ' ')));
    KubeadmRun run(machine, shell, std::move(flags));
    return verb.run(run);
  }
  const kubectl::Flags checked(line, all_flags);
  print_kubeadm_verbs(shell, typed);
}

}  // namespace

int run_kubeadm(Machine& machine, Shell& shell, const Words& line) {
  const auto refusal = kubectl::refusal_of([&] { run_kubeadm_verb(machine, shell, line); });
  return refusal ? shell.fail("error: " + refusal->message) : 0;
}

}  // namespace kubeloop::kubelet_sim::kubeadm
