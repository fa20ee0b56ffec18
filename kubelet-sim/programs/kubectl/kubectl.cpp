// The simulated kubectl: the table of its commands with their flags. What is not in the table fails.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/console/tools.hpp"
#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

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
    {"get", get_objects, "ofl", "no-headers ignore-not-found raw= show-labels sort-by= watch,w"},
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
    {"create role|clusterrole", create_role, "owc", "verb= resource= resource-name= non-resource-url="},
    {"create rolebinding|clusterrolebinding", create_binding, "owc", "role= clusterrole= group= serviceaccount="},
    {"create cronjob|cj", create_cron_job, "owc", "image= schedule= restart="},
    {"create service|svc clusterip|nodeport|loadbalancer", create_service, "owc", "tcp= clusterip= node-port="},
    {"create ingress|ing", create_ingress, "owc", "rule= class= annotation="},
    {"create quota|resourcequota", create_quota, "owc", "hard="},
    {"create priorityclass|pc", create_priority_class, "owc", "value= global-default description= preemption-policy="},
    {"create poddisruptionbudget|pdb", create_budget, "owc", "selector= min-available= max-unavailable="},
    {"create token", create_token, "", "audience= duration="},
    {"create", create_from_files, "ofwc", ""},
    {"run", run_pod, "owc",
     "image= labels,l= annotations= env= port= restart= command image-pull-policy= privileged overrides= expose "
     "stdin,i tty,t attach rm quiet,q"},
    {"expose", expose_objects, "ofwc",
     "name= port= target-port= protocol= type= cluster-ip= labels,l= service-selector,selector="},
    {"autoscale", autoscale_objects, "ofwc", "name= min= max= cpu= cpu-percent="},
    {"exec", exec_in_pod, "", "container,c= stdin,i tty,t quiet,q"},
    {"edit", edit_objects, "f", ""},
    {"apply", apply_files, "ofw", "validate server-side force-conflicts"},
    {"replace", replace_from_files, "ofw", "validate force grace-period="},
    {"delete", delete_objects, "ofl", "dry-run ignore-not-found wait timeout= grace-period= force now cascade"},
    {"patch", patch_objects, "ofw", "patch,p= patch-file= type= subresource="},
    {"label", label_objects, "oflw", "overwrite"},
    {"annotate", annotate_objects, "oflw", "overwrite"},
    {"scale", scale_objects, "flw", "replicas= current-replicas="},
    {"set image", set_images, "oflw", ""},
    {"set env", set_variables, "oflw", "containers,c="},
    {"set resources", set_resources, "oflw", "containers,c= limits= requests="},
    {"set serviceaccount|sa", set_account, "oflw", ""},
    {"rollout history", show_rollout_history, "f", "revision="},
    {"rollout undo", undo_rollouts, "ofw", "to-revision="},
    {"rollout pause", pause_rollouts, "of", ""},
    {"rollout resume", resume_rollouts, "of", ""},
    {"rollout restart", restart_rollouts, "of", "selector,l="},
    {"rollout status", follow_rollouts, "f", "selector,l= timeout= watch,w"},
    {"wait", wait_for_objects, "ofl", "for= timeout="},
    {"cordon", cordon_nodes, "w", "selector,l="},
    {"uncordon", uncordon_nodes, "w", "selector,l="},
    {"drain", drain_nodes, "",
     "selector,l= ignore-daemonsets force delete-emptydir-data disable-eviction grace-period= timeout= pod-selector="},
    {"top nodes|node|no", show_node_usage, "", "selector,l= sort-by= no-headers"},
    {"top pods|pod|po", show_pod_usage, "", "selector,l= all-namespaces,A sort-by= no-headers containers"},
    {"certificate approve", approve_certificates, "o", ""},
    {"certificate deny", deny_certificates, "o", ""},
    {"config view", view_config, "o", "raw minify flatten"},
    {"config current-context", show_current_context, "", ""},
    {"config get-contexts|get-clusters|get-users", list_config_entries, "o", "no-headers"},
    {"config use-context|use", use_context, "", ""},
    {"config set-context", set_context, "", "current"},
    {"config set-cluster", set_cluster, "", "embed-certs"},
    {"config set-credentials", set_credentials, "", "embed-certs"},
    {"config delete-context|delete-cluster|delete-user", delete_config_entry, "", ""},
    {"cluster-info", show_cluster_info, "", ""},
    {"taint", taint_nodes, "ow", "selector,l= all overwrite"},
    {"auth can-i", ask_can_i, "", "all-namespaces,A subresource= quiet,q list"},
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

// Each after a space.
std::string flags_of_verb(const VerbEntry& verb) {
  std::string known = fmt::format(" {}", verb.flags);
  for (const auto& [letter, flags] : kFlagGroups)
    known += verb.groups.contains(letter) ? fmt::format(" {}", flags) : "";
  return known;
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

// The words of commands that may follow those that were typed.
Words next_verb_words(const Words& typed) {
  Words found;
  for (const auto& verb : kVerbs) {
    const auto words = split(verb.name, ' ');
    bool fits = typed.size() < words.size();
    for (std::size_t i = 0; fits && i < typed.size(); ++i)
      fits = std::ranges::count(split(words[i], '|'), typed[i]) > 0;
    for (auto spelling : split(fits ? words[typed.size()] : "", '|')) found.emplace_back(spelling);
  }
  std::erase(found, "");
  return found;
}

// The type of the objects that the next word names; "" if it is a type itself, and nothing if it is neither.
std::optional<std::string> type_being_named(const VerbEntry& verb, const Words& rest) {
  if (verb.run == show_logs || verb.run == exec_in_pod || verb.run == show_pod_usage) return "pods";
  if (verb.run == drain_nodes || verb.run == cordon_nodes || verb.run == uncordon_nodes || verb.run == show_node_usage)
    return "nodes";
  if (verb.name.starts_with("certificate")) return "csr";
  const bool makes_objects =
      verb.name.starts_with("create") || verb.run == apply_files || verb.run == replace_from_files;
  if (makes_objects || (!verb.groups.contains('f') && verb.run != taint_nodes)) return std::nullopt;
  return rest.empty() ? "" : rest[0];
}

// For Tab: the words that may stand in the place of the last one. None means that a path may follow.
Words words_to_complete(Shell& shell, Words line, std::string known) {
  const bool is_flag = line.back().starts_with('-');
  line.pop_back();
  if (line.back() == "-f" || line.back() == "--filename" || line.back() == "--kubeconfig") return {};
  if (line.back() == "-o") return {"json", "name", "wide", "yaml"};
  if (line.back() == "-n" || line.back() == "--namespace") line = {line[0], "get", "namespaces"};
  const Words typed = Flags::operands_of(line, known + " all-namespaces,A stdin,i tty,t follow,f");
  if (Words next = next_verb_words(typed); !next.empty() && !is_flag) return next;
  const auto* verb = std::ranges::find_if(kVerbs, [&](const auto& one) { return words_of_verb(one, typed) > 0; });
  if (verb == std::end(kVerbs)) return {};
  known += flags_of_verb(*verb);
  Words found;
  for (auto flag : split(known, ' ')) {
    if (is_flag && !flag.empty()) found.push_back(concatenated({"--", flag.substr(0, flag.find_first_of(",="))}));
  }
  const auto type = type_being_named(
      *verb, Words(typed.begin() + static_cast<std::ptrdiff_t>(words_of_verb(*verb, typed)), typed.end()));
  if (is_flag || !type) return found;
  line.emplace_back("--request-timeout=2s");
  const Flags flags(line, known);
  Invocation run(shell, flags, ApiSession(shell, flags), nullptr);
  if (type->empty()) {
    for (const auto& kind : run.all_kinds()) found.push_back(kind.plural);
  } else {
    for (const auto& one : run.fetch(run.target_in_namespace(run.kinds_named(*type).at(0), "")))
      found.push_back(one.name);
  }
  return found;
}

int run_kubectl(Shell& shell, const Words& line, Machine* machine) {
  constexpr std::size_t kScansPerWord = 2000;
  shell.scan(line.size() * kScansPerWord);
  std::string known = fmt::format("{} {}", kGlobalFlags, ApiSession::kFlags);
  if (line.size() > 2 && line[1] == "__complete") {
    for (const auto& word : words_to_complete(shell, Words(line.begin() + 1, line.end()), known))
      shell.print(word + "\n");
    return 0;
  }
  if (line.size() > 2 && line[1] == "completion") return shell.print("# On a node, Tab works without a script.\n"), 0;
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
    give_up(fmt::format("kubeloop: kubectl {}{} is unknown or not simulated; `kubectl help` lists what is{}",
                        operands[0], has_parts && operands.size() > 1 ? " " + operands[1] : "",
                        machine ? ". The kubectl on your own machine can do the rest" : ""));
  }
  const Flags flags(line, known + flags_of_verb(*verb));
  // `config` must work on a kubeconfig that is broken, and for `create rolebinding` --user names a subject.
  const bool needs_server = !verb->name.starts_with("config");
  const Flags for_session = verb->run == create_binding ? flags.without("user") : flags;
  Invocation run(shell, flags, needs_server ? ApiSession(shell, for_session) : ApiSession(shell, ApiAccess()), machine);
  check_output_format(run.flags, *verb);
  const auto& all = run.flags.operands;
  const auto taken = words_of_verb(*verb, all);
  if (taken == 0) give_up("flags cannot be placed before the command");
  verb->run(run, Words(all.begin() + static_cast<std::ptrdiff_t>(taken), all.end()));
  return run.exit_code;
}

}  // namespace
}  // namespace kubectl

namespace {

int kubectl_on(Machine* machine, Shell& shell, const Words& line) {
  int code = 0;
  const auto refusal = kubectl::refusal_of([&] { code = kubectl::run_kubectl(shell, line, machine); });
  return refusal ? shell.fail(refusal->text) : code;
}

}  // namespace

int play_kubectl(Shell& shell, const Words& line) {
  return kubectl_on(nullptr, shell, line);
}

int run_node_kubectl(Machine& machine, Shell& shell, const Words& line) {
  return kubectl_on(&machine, shell, line);
}

}  // namespace kubeloop::kubelet_sim
