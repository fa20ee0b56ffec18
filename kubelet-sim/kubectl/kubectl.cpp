// The simulated kubectl: the table of its commands with their flags. What is not in the table fails.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/kubectl/verbs.hpp"
#include "kubelet-sim/shell/commands/commands.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace kubectl {
namespace {

// The last two have no effect.
constexpr std::string_view kGlobalFlags = "namespace,n= help,h cache-dir= v=";

// Groups of flags, which the table names by a letter.
constexpr std::pair<char, std::string_view> kFlagGroups[] = {{'o', "output,o= show-managed-fields"},
                                                             {'f', "filename,f= recursive,R"},
                                                             {'l', "selector,l= field-selector= all all-namespaces,A"},
                                                             {'w', "dry-run field-manager="},
                                                             {'c', "validate save-config"},
                                                             {'d', "from-literal= from-file= from-env-file="}};

struct VerbEntry {
  std::string_view name;  // each word may have several spellings: "create configmap|cm"
  Verb* run;
  std::string_view groups, flags;
};

// The first one that fits counts.
constexpr VerbEntry kVerbs[] = {
    {"get", get_objects, "ofl", "no-headers ignore-not-found raw= show-labels sort-by="},
    {"describe", describe_objects, "fl", ""},
    {"logs", show_logs, "", "container,c= follow,f previous,p tail= since= timestamps all-containers selector,l="},
    {"create configmap|cm", create_config_map, "owcd", ""},
    {"create secret generic", create_generic_secret, "owcd", "type="},
    {"create secret tls", create_tls_secret, "owc", "cert= key="},
    {"create secret docker-registry", create_registry_secret, "owc",
     "docker-server= docker-username= docker-password= docker-email="},
    {"create namespace|ns", create_namespace, "owc", ""},
    {"create serviceaccount|sa", create_account, "owc", ""},
    {"create job", create_job, "owc", "from= image="},
    {"create deployment|deploy", create_deployment, "owc", "image= replicas,r= port="},
    {"create", create_from_files, "ofwc", ""},
    {"apply", apply_files, "ofw", "validate server-side force-conflicts"},
    {"replace", replace_from_files, "ofw", "validate"},
    {"delete", delete_objects, "ofl", "dry-run ignore-not-found wait timeout= grace-period= force now cascade"},
    {"patch", patch_objects, "ofw", "patch,p= patch-file= type= subresource="},
    {"label", label_objects, "oflw", "overwrite"},
    {"annotate", annotate_objects, "oflw", "overwrite"},
    {"scale", scale_objects, "flw", "replicas= current-replicas="},
    {"set image", set_images, "oflw", ""},
    {"rollout restart", restart_rollouts, "of", "selector,l="},
    {"rollout status", follow_rollouts, "f", "selector,l= timeout= watch,w"},
    {"wait", wait_for_objects, "ofl", "for= timeout="},
    {"cordon", cordon_nodes, "w", "selector,l="},
    {"uncordon", uncordon_nodes, "w", "selector,l="},
    {"taint", taint_nodes, "ow", "selector,l= all overwrite"},
    {"auth can-i", ask_can_i, "", "all-namespaces,A subresource= quiet,q"},
    {"auth whoami", ask_who_am_i, "o", ""},
    {"version", show_version, "o", "client"},
    {"api-resources", list_resources, "o", "namespaced api-group= no-headers"},
    {"api-versions", list_versions, "", ""}};

// How many of the operands are its name; 0 if it is another command.
std::size_t words_of_verb(const VerbEntry& verb, const Words& operands) {
  const auto words = split(verb.name, ' ');
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i >= operands.size() || std::ranges::count(split(words[i], '|'), operands[i]) == 0) return 0;
  }
  return words.size();
}

// Before anything is changed.
void check_output_format(const Flags& flags, const VerbEntry& verb) {
  const std::string output = flags.value("output");
  const bool is_table = output == "wide" || output.starts_with("custom-columns=");
  if (output.empty() || output == "json" || output == "yaml" || output == "name" || output.starts_with("jsonpath="))
    return;
  if (!is_table || verb.run != get_objects)
    give_up(fmt::format("kubeloop: the output format \"{}\" is unknown or not simulated", output));
}

int print_kubectl_help(Shell& shell) {
  shell.print("kubectl controls the Kubernetes cluster manager.\n\nkubeloop simulates these commands:\n");
  for (const auto& verb : kVerbs) shell.print(fmt::format("  {}\n", verb.name));
  return 0;
}

int run_kubectl(Shell& shell, const Words& line) {
  constexpr std::size_t kScansPerWord = 2000;
  shell.scan(line.size() * kScansPerWord);
  std::string known = fmt::format("{} {}", kGlobalFlags, ApiSession::kFlags);
  const Words operands = Flags::operands_of(line, known);
  const bool wants_help = std::ranges::any_of(line.begin(), std::ranges::find(line, "--"),
                                              [](const auto& word) { return word == "--help" || word == "-h"; });
  if (line.size() == 1 || wants_help || (!operands.empty() && operands[0] == "help")) return print_kubectl_help(shell);
  if (operands.empty()) give_up("kubeloop: kubectl needs a command; `kubectl help` lists those that are simulated");
  const auto* verb = std::ranges::find_if(kVerbs, [&](const auto& one) { return words_of_verb(one, operands) > 0; });
  const bool has_file = std::ranges::any_of(
      line, [](const auto& word) { return word.starts_with("-f") || word.starts_with("--filename"); });
  if (verb == std::end(kVerbs) || (verb->run == create_from_files && operands.size() > 1 && !has_file)) {
    const bool has_parts =
        std::ranges::any_of(kVerbs, [&](const auto& one) { return one.name.starts_with(operands[0] + " "); });
    give_up(fmt::format("kubeloop: kubectl {}{} is unknown or not simulated; `kubectl help` lists what is", operands[0],
                        has_parts && operands.size() > 1 ? " " + operands[1] : ""));
  }
  known += fmt::format(" {}", verb->flags);
  for (const auto& [letter, flags] : kFlagGroups)
    known += verb->groups.contains(letter) ? fmt::format(" {}", flags) : "";
  Invocation run(shell, Flags(line, known));
  check_output_format(run.flags, *verb);
  const auto& all = run.flags.operands;
  const auto taken = words_of_verb(*verb, all);
  if (taken == 0) give_up("flags cannot be placed before the command");
  verb->run(run, Words(all.begin() + static_cast<std::ptrdiff_t>(taken), all.end()));
  return run.exit_code;
}

}  // namespace
}  // namespace kubectl

int play_kubectl(Shell& shell, const Words& line) {
  int code = 0;
  const auto refusal = kubectl::refusal_of([&] { code = kubectl::run_kubectl(shell, line); });
  return refusal ? shell.fail(refusal->text) : code;
}

}  // namespace kubeloop::kubelet_sim
