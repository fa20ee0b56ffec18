// The simulated kubectl: the table of its commands with their flags. What is not in the table fails. The
// help (help.hpp) lists what the table has.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/kubectl/command_line.hpp"
#include "features/toolbox/kubectl/completion.hpp"
#include "features/toolbox/kubectl/help.hpp"
#include "features/toolbox/kubectl/printing.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "features/toolbox/node_support.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace kubectl {
namespace {

// The last two have no effect.
constexpr std::string_view kGlobalFlags = "namespace,n= help,h cache-dir= v=";

constexpr int kVerbosityOfRequests = 6;

// Groups of flags, which the table names by a letter.
constexpr std::pair<char, std::string_view> kFlagGroups[] = {
    {'o', "output,o= show-managed-fields template= allow-missing-template-keys"},
    {'f', "filename,f= recursive,R"},
    {'l', "selector,l= field-selector= all all-namespaces,A"},
    {'s', "selector,l="},
    {'r', "record"},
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
    {"get", get_objects, "ofl",
     "no-headers ignore-not-found raw= show-labels sort-by= watch,w watch-only output-watch-events label-columns,L= "
     "show-kind subresource= chunk-size= server-print"},
    {"describe", describe_objects, "fl", "show-events chunk-size="},
    {"events", show_events, "o", "all-namespaces,A for= types= no-headers watch,w chunk-size="},
    {"explain", explain_kind, "", "recursive api-version= output,o="},
    {"logs", show_logs, "s",
     "container,c= follow,f previous,p tail= since= since-time= limit-bytes= timestamps prefix all-containers"},
    {"create configmap|cm", create_config_map, "owcd", "append-hash"},
    {"create secret generic", create_generic_secret, "owcd", "type= append-hash"},
    {"create secret tls", create_tls_secret, "owc", "cert= key= append-hash"},
    {"create secret docker-registry", create_registry_secret, "owc",
     "docker-server= docker-username= docker-password= docker-email= from-file= append-hash"},
    {"create namespace|ns", create_namespace, "owc", ""},
    {"create serviceaccount|sa", create_account, "owc", ""},
    {"create job", create_job, "owc", "from= image="},
    {"create deployment|deploy", create_deployment, "owc", "image= replicas,r= port="},
    {"create role", create_role, "owc", "verb= resource= resource-name="},
    {"create clusterrole", create_role, "owc", "verb= resource= resource-name= non-resource-url= aggregation-rule="},
    {"create rolebinding", create_binding, "owc", "role= clusterrole= user= group= serviceaccount="},
    {"create clusterrolebinding", create_binding, "owc", "clusterrole= user= group= serviceaccount="},
    {"create cronjob|cj", create_cron_job, "owc", "image= schedule= restart="},
    {"create service|svc clusterip", create_service, "owc", "tcp= clusterip="},
    {"create service|svc nodeport", create_service, "owc", "tcp= node-port="},
    {"create service|svc loadbalancer", create_service, "owc", "tcp="},
    {"create service|svc externalname", create_service, "owc", "tcp= external-name="},
    {"create ingress|ing", create_ingress, "owc", "rule= class= annotation= default-backend="},
    {"create quota|resourcequota", create_quota, "owc", "hard= scopes="},
    {"create priorityclass|pc", create_priority_class, "owc", "value= global-default description= preemption-policy="},
    {"create poddisruptionbudget|pdb", create_budget, "owc", "selector= min-available= max-unavailable="},
    {"create token", create_token, "o", "audience= duration= bound-object-kind= bound-object-name= bound-object-uid="},
    {"create", create_from_files, "ofwcsr", "raw="},
    {"run", run_pod, "owr",
     "image= labels,l= annotations= env= port= restart= command image-pull-policy= privileged overrides= "
     "override-type= expose stdin,i tty,t attach rm quiet,q leave-stdin-open pod-running-timeout= save-config"},
    {"expose", expose_objects, "ofwr",
     "name= port= target-port= protocol= type= cluster-ip= external-ip= load-balancer-ip= session-affinity= labels,l= "
     "selector= overrides= override-type= save-config"},
    {"autoscale", autoscale_objects, "ofwr", "name= min= max= cpu= memory= cpu-percent= save-config"},
    {"exec", exec_in_pod, "", "container,c= stdin,i tty,t quiet,q"},
    {"attach", attach_to_pod, "", "container,c= stdin,i tty,t quiet,q"},
    {"port-forward", forward_ports, "", "address= pod-running-timeout="},
    {"cp", copy_files, "", "container,c="},
    {"debug", debug_objects, "",
     "filename,f= image= image-pull-policy= container,c= target= env= arguments-only profile= custom= stdin,i tty,t "
     "attach quiet,q copy-to= replace same-node set-image= share-processes keep-labels keep-annotations keep-liveness "
     "keep-readiness keep-startup keep-init-containers"},
    {"edit", edit_objects, "fcr", "output,o= field-manager="},
    {"apply view-last-applied", view_last_applied, "fs", "output,o= all"},
    {"apply set-last-applied", set_last_applied, "o", "filename,f= dry-run create-annotation"},
    {"apply", apply_files, "ofwsr",
     "validate server-side force-conflicts subresource= prune prune-allowlist= all force cascade grace-period= "
     "timeout="},
    {"diff", diff_files, "fs", "server-side force-conflicts field-manager= show-managed-fields"},
    {"replace", replace_from_files, "ofwcr", "force cascade grace-period= timeout= subresource= raw="},
    {"kustomize", print_kustomization, "", "output,o= load-restrictor="},
    {"delete", delete_objects, "fl",
     "output,o= dry-run ignore-not-found wait timeout= grace-period= force now cascade raw="},
    {"patch", patch_objects, "ofw", "patch,p= patch-file= type= subresource= local"},
    {"label", label_objects, "oflwr", "overwrite list local resource-version="},
    {"annotate", annotate_objects, "oflwr", "overwrite list local resource-version="},
    {"scale", scale_objects, "ofsr", "replicas= current-replicas= resource-version= all dry-run"},
    {"set image", set_images, "ofswr", "all local"},
    {"set env", set_variables, "ofsw", "containers,c= env,e= from= keys= prefix= list resolve overwrite all local"},
    {"set resources", set_resources, "ofswr", "containers,c= limits= requests= all local"},
    {"set serviceaccount|sa", set_account, "ofwr", "all local"},
    {"set selector", set_selector, "ofwr", "resource-version= all local"},
    {"set subject", set_subjects, "ofsw", "user= group= serviceaccount= all local"},
    {"rollout history", show_rollout_history, "ofs", "revision="},
    {"rollout undo", undo_rollouts, "ofs", "to-revision= dry-run"},
    {"rollout pause", pause_rollouts, "ofs", "field-manager="},
    {"rollout resume", resume_rollouts, "ofs", "field-manager="},
    {"rollout restart", restart_rollouts, "ofs", "field-manager="},
    {"rollout status", follow_rollouts, "fs", "timeout= watch,w revision="},
    {"wait", wait_for_objects, "ofl", "for= timeout="},
    {"cordon", cordon_nodes, "s", "dry-run"},
    {"uncordon", uncordon_nodes, "s", "dry-run"},
    {"drain", drain_nodes, "s",
     "ignore-daemonsets force delete-emptydir-data disable-eviction grace-period= timeout= pod-selector= dry-run"},
    {"top node|nodes|no", show_node_usage, "s", "sort-by= no-headers show-capacity"},
    {"top pod|pods|po", show_pod_usage, "s", "all-namespaces,A sort-by= no-headers containers sum"},
    {"certificate approve", approve_certificates, "of", ""},
    {"certificate deny", deny_certificates, "of", ""},
    {"config view", view_config, "o", "raw minify flatten"},
    {"config current-context", show_current_context, "", ""},
    {"config get-contexts", list_config_entries, "", "output,o= no-headers"},
    {"config get-clusters", list_config_entries, "", ""},
    {"config get-users", list_config_entries, "", ""},
    {"config use-context|use", use_context, "", ""},
    {"config rename-context", rename_context, "", ""},
    {"config set-context", set_context, "", "current cluster= user= namespace,n="},
    {"config set-cluster", set_cluster, "",
     "server,s= certificate-authority= embed-certs insecure-skip-tls-verify proxy-url= tls-server-name="},
    {"config set-credentials", set_credentials, "",
     "client-certificate= client-key= embed-certs token= username= password= exec-command= exec-api-version= exec-arg= "
     "exec-env= exec-interactive-mode="},
    {"config set", set_config_property, "", "set-raw-bytes"},
    {"config unset", unset_config_property, "", ""},
    {"config delete-context", delete_config_entry, "", ""},
    {"config delete-cluster", delete_config_entry, "", ""},
    {"config delete-user", delete_config_entry, "", ""},
    {"cluster-info", show_cluster_info, "", ""},
    {"taint", taint_nodes, "ows", "all overwrite validate"},
    {"auth can-i", ask_can_i, "", "all-namespaces,A subresource= quiet,q list no-headers"},
    {"auth whoami", ask_who_am_i, "o", ""},
    {"version", show_version, "o", "client"},
    {"api-resources", list_resources, "", "output,o= namespaced api-group= verbs= categories= sort-by= no-headers"},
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
  if (verb.groups.contains('f') && verb.run != wait_for_objects && verb.run != set_selector) known += " kustomize,k=";
  return known;
}

// The first spelling of each word that the operands begin with: "create service" for "create svc foo".
Words command_path_in(const Words& operands) {
  Words longest;
  for (const auto& verb : kVerbs) {
    Words path;
    for (auto word : split(verb.name, ' ')) {
      const auto spellings = split(word, '|');
      if (path.size() == operands.size() || std::ranges::count(spellings, operands[path.size()]) == 0) break;
      path.emplace_back(spellings[0]);
    }
    if (path.size() > longest.size()) longest = std::move(path);
  }
  return longest;
}

// Null for a group of commands, such as "set".
const VerbEntry* verb_at_path(const Words& path) {
  const auto* verb =
      std::ranges::find_if(kVerbs, [&](const auto& one) { return words_of_verb(one, path) == path.size(); });
  return path.empty() || verb == std::end(kVerbs) ? nullptr : verb;
}

CommandHelp declared_help(const Words& path) {
  CommandHelp help{fmt::format("{}", fmt::join(path, " "))};
  if (const auto* verb = verb_at_path(path)) help.flags = flags_of_verb(*verb);
  for (const auto& verb : kVerbs) {
    const auto words = split(verb.name, ' ');
    if (words.size() <= path.size()) continue;
    Words own;
    for (auto word : words) own.emplace_back(word.substr(0, word.find('|')));
    if (std::equal(path.begin(), path.end(), own.begin())) help.subcommands.insert(own[path.size()]);
  }
  return help;
}

[[noreturn]] void refuse_command(const Words& path, const std::string& word) {
  const std::string parent = fmt::format("{}", fmt::join(path, " ")), whole = path.empty() ? word : parent + " " + word;
  if (is_only_in_real_kubectl(parent, word)) {
    give_up(fmt::format("kubeloop: kubectl {} is not simulated; {}", whole, way_around(parent, word)));
  }
  if (path.empty()) give_up(fmt::format(R"(unknown command "{}" for "kubectl")", word));
  give_up(fmt::format("unknown command \"{}\"\nSee 'kubectl {} -h' for help and examples", word, parent));
}

void refuse_undeclared_flags(const Words& line, const std::string& known, const std::string& command) {
  const std::string flag = Flags::first_unknown(line, known);
  if (flag.empty()) return;
  if (is_only_in_real_kubectl(command, flag))
    give_up(fmt::format("kubeloop: the flag {} is not simulated; {}", flag, way_around(command, flag)));
  const std::string problem =
      flag.size() > 2 ? "unknown flag: " + flag : fmt::format("unknown shorthand flag: '{}' in {}", flag[1], flag);
  give_up(fmt::format("{}\nSee 'kubectl{}{} --help' for usage.", problem, before_any(" ", command), command));
}

// `line` begins with "__complete", and ends with the word that is being typed.
void complete_last_word(Shell& shell, const Words& line, const std::string& global_flags) {
  Words operands = Flags::operands_of({line.begin(), line.end() - 1}, global_flags);
  const bool is_for_help = !operands.empty() && operands[0] == "help";
  if (is_for_help) operands.erase(operands.begin());
  CommandHelp command = declared_help(command_path_in(operands));
  command.flags = global_flags + command.flags;
  if (operands == Words{"completion"}) command = {"completion", global_flags};
  if (command.command.empty()) command.subcommands.insert({"completion", "help", "options"});
  Words typed = line;
  if (is_for_help) typed.erase(std::ranges::find(typed, "help"));
  print_completions(shell, typed, command);
}

int run_kubectl(Shell& shell, const Words& line, Machine* machine) {
  constexpr std::size_t kScansPerWord = 2000;
  shell.scan(line.size() * kScansPerWord);
  std::string known = fmt::format("{} {}", kGlobalFlags, ApiSession::kFlags);
  if (line.size() > 2 && line[1] == "__complete") {
    complete_last_word(shell, Words(line.begin() + 1, line.end()), known);
    return 0;
  }
  if (line.size() > 2 && line[1] == "completion") return shell.print("# On a node, Tab works without a script.\n"), 0;
  Words operands = Flags::operands_of(line, known);
  bool wants_help = std::ranges::any_of(line.begin(), std::ranges::find(line, "--"),
                                        [](const auto& word) { return word == "--help" || word == "-h"; });
  if (!operands.empty() && operands[0] == "help") {
    wants_help = true;
    operands.erase(operands.begin());
  }
  if (operands == Words{"options"}) {
    shell.print(global_flags_help(known));
    return 0;
  }
  const Words path = command_path_in(operands);
  const auto* verb = verb_at_path(path);
  const bool has_more = operands.size() > path.size();
  const CommandHelp declared = declared_help(path);
  if (has_more && (!verb || is_only_in_real_kubectl(declared.command, operands[path.size()])))
    refuse_command(path, operands[path.size()]);
  if (!verb && !wants_help) refuse_undeclared_flags(line, known, declared.command);
  if (wants_help || !verb) {
    shell.write(wants_help || path.empty() ? 1 : 2, help_text(declared));
    return wants_help || path.empty() ? 0 : 1;
  }
  refuse_undeclared_flags(line, known + declared.flags, declared.command);
  const Flags flags(line, known + declared.flags);
  if (flags.number("v", 0) >= kVerbosityOfRequests)
    shell.fail("kubeloop: the log of requests (-v) is not simulated; `kubectl get --raw PATH` sends one by hand");
  if (flags.is_on("record")) shell.fail("Flag --record has been deprecated, --record will be removed in the future");
  if (flags.value("dry-run") == "true")
    shell.fail("--dry-run is deprecated and can be replaced with --dry-run=client.");
  // `config` must work on a kubeconfig that is broken, and for a binding --user names a subject.
  const bool needs_server = !verb->name.starts_with("config") && verb->run != print_kustomization;
  const Flags for_session = verb->flags.contains("user=") ? flags.without("user") : flags;
  Invocation run(shell, flags, needs_server ? ApiSession(shell, for_session) : ApiSession(shell, ApiAccess()), machine);
  if (verb->groups.contains('o')) check_printer_flags(shell, run.flags, verb->run == get_objects);
  const auto& all = run.flags.operands;
  const auto taken = words_of_verb(*verb, all);
  if (taken == 0) give_up("flags cannot be placed before the command");
  verb->run(run, Words(all.begin() + static_cast<std::ptrdiff_t>(taken), all.end()));
  return run.exit_code;
}

}  // namespace

std::expected<CommandLineParts, Refusal> read_command_line(const Words& line) {
  std::optional<CommandLineParts> parts;
  const auto refusal = refusal_of([&] {
    const std::string known = fmt::format("{} {}", kGlobalFlags, ApiSession::kFlags);
    const Words operands = Flags::operands_of(line, known);
    const Words path = command_path_in(operands);
    const CommandHelp declared = declared_help(path);
    const std::string next = operands.size() > path.size() ? operands[path.size()] : "";
    const bool is_own_word = path.empty() && (next == "help" || next == "options" || next == "completion");
    if (!next.empty() && !is_own_word && (!verb_at_path(path) || is_only_in_real_kubectl(declared.command, next)))
      refuse_command(path, next);
    refuse_undeclared_flags(line, known + declared.flags, declared.command);
    parts = CommandLineParts{declared.command, Flags(line, known + declared.flags)};
  });
  if (refusal) return std::unexpected(*refusal);
  return std::move(*parts);
}

}  // namespace kubectl

namespace {

int kubectl_on(Machine* machine, Shell& shell, const Words& line) {
  int code = 0;
  const auto refusal = kubectl::refusal_of([&] { code = kubectl::run_kubectl(shell, line, machine); });
  return refusal ? shell.fail(refusal->text) : code;
}

}  // namespace

std::string unsimulated_part_of_kubectl(const std::vector<std::string>& line) {
  using namespace kubectl;
  std::string part;
  refusal_of([&] {
    const std::string known = fmt::format("{} {}", kGlobalFlags, ApiSession::kFlags);
    const Words operands = Flags::operands_of(line, known);
    const Words path = command_path_in(operands);
    const CommandHelp declared = declared_help(path);
    const std::string subcommand = operands.size() > path.size() ? operands[path.size()] : "";
    for (const std::string& word : {Flags::first_unknown(line, known + declared.flags), subcommand}) {
      if (!word.empty() && is_only_in_real_kubectl(declared.command, word))
        part = fmt::format("kubectl{}{} {}", before_any(" ", declared.command), declared.command, word);
    }
  });
  return part;
}

int play_kubectl(Shell& shell, const Words& line) {
  return kubectl_on(nullptr, shell, line);
}

int run_node_kubectl(Machine& machine, Shell& shell, const Words& line) {
  return kubectl_on(&machine, shell, line);
}

}  // namespace kubeloop::kubelet_sim
