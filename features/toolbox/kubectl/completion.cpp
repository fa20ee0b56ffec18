// Finds the commands, flags, types, names, containers and ports that may follow the words of a kubectl command.
#include "features/toolbox/kubectl/completion.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/verbs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/prompt.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

enum class Completed {
  kObjects,    // "TYPE NAME..." or "TYPE/NAME...", of these types, else of all
  kOneObject,  // the same, with one name
  kName,       // of an object of this type
  kEntry,      // of this list in the kubeconfig
  kPod,        // "POD" or "TYPE/NAME", and then what this is: "container", "port" or nothing
  kContainer,
  kCopied,  // "POD:" or "NAMESPACE/POD:"
  kWords,
  kManifest  // a file with one of these extensions
};

struct CompletionRule {
  std::string_view places;  // commands and flags, separated by "|"
  Completed what;
  std::string_view detail;
};

constexpr std::string_view kTypesWithPods =
    "daemonsets deployments jobs pods replicasets replicationcontrollers services statefulsets";

// The first one that fits counts.
constexpr CompletionRule kCompletionRules[] = {
    {"annotate|apply view-last-applied|debug|delete|describe|edit|get|label|patch|wait", Completed::kObjects, ""},
    {"autoscale|scale", Completed::kObjects, "deployment replicaset replicationcontroller statefulset"},
    {"expose", Completed::kObjects, "deployment pod replicaset replicationcontroller service"},
    {"rollout history|rollout restart|rollout undo", Completed::kObjects, "daemonset deployment statefulset"},
    {"rollout status", Completed::kOneObject, "daemonset deployment statefulset"},
    {"rollout pause|rollout resume", Completed::kObjects, "deployment"},
    {"set image|set env|set resources|set serviceaccount", Completed::kOneObject,
     "cronjobs daemonsets deployments pods replicasets replicationcontrollers statefulsets"},
    {"taint", Completed::kObjects, "node"},
    {"cordon|drain|top node|uncordon", Completed::kName, "nodes"},
    {"top pod", Completed::kName, "pods"},
    {"create token", Completed::kName, "serviceaccounts"},
    {"certificate approve|certificate deny", Completed::kName, "certificatesigningrequests"},
    {"--namespace", Completed::kName, "namespaces"},
    {"--clusterrole", Completed::kName, "clusterroles"},
    {"config delete-context|config rename-context|config set-context|config use-context|--context", Completed::kEntry,
     "contexts"},
    {"config delete-cluster|--cluster", Completed::kEntry, "clusters"},
    {"config delete-user|--user", Completed::kEntry, "users"},
    {"attach|exec", Completed::kPod, ""},
    {"logs", Completed::kPod, "container"},
    {"port-forward", Completed::kPod, "port"},
    {"--container", Completed::kContainer, ""},
    {"cp", Completed::kCopied, ""},
    {"get --output", Completed::kWords,
     "custom-columns custom-columns-file go-template go-template-file json jsonpath jsonpath-as-json jsonpath-file "
     "name template templatefile wide yaml"},
    {"api-resources --output", Completed::kWords, "name wide"},
    {"completion", Completed::kWords, "bash fish powershell zsh"},
    {"--output", Completed::kWords, "json name yaml"},
    {"--subresource", Completed::kWords, "resize scale status"},
    {"--filename", Completed::kManifest, "json yaml yml"}};

// Until they are given, they are offered even before a "-" is typed.
constexpr std::pair<std::string_view, std::string_view> kRequiredFlags[] = {
    {"autoscale", "max"},
    {"create clusterrolebinding", "clusterrole"},
    {"create cronjob", "image"},
    {"create cronjob", "schedule"},
    {"create deployment", "image"},
    {"create service externalname", "external-name"},
    {"run", "image"},
    {"scale", "replicas"}};

const CompletionRule* find_completion_rule(std::string_view place) {
  const auto* rule = std::ranges::find_if(kCompletionRules, [&](const CompletionRule& candidate) {
    return std::ranges::count(split(candidate.places, '|'), place) > 0;
  });
  return rule == std::end(kCompletionRules) ? nullptr : rule;
}

// The spellings of a declared flag: "output,o=" -> "--output", "-o".
Words flag_spellings(std::string_view declared) {
  Words spellings;
  for (const auto name : split(trim(declared, "="), ','))
    spellings.push_back(concatenated({spellings.empty() ? "--" : "-", name}));
  return spellings;
}

// Its functions add to `found` whether or not the word fits, and give up if the server does not answer.
struct KubectlCompleter {
  Shell& shell;
  Flags flags;
  Words operands;  // after the command
  std::string word;
  Words found;

  Invocation invocation() const {
    const Flags plain = flags.without("all-namespaces").without("selector").without("field-selector");
    return {shell, plain, ApiSession(shell, plain), nullptr};
  }

  void add_names(const std::string& type, const std::string& before = "", const std::string& after = "") {
    Invocation run = invocation();
    std::vector<Kind> kinds;
    for (const auto part : split(type, ','))
      std::ranges::copy(run.kinds_named(std::string(part)), std::back_inserter(kinds));
    for (const auto& kind : kinds) {
      Target all = run.target_in_namespace(kind, "");
      if (after == ":" && !before.empty()) all.namespace_ = trim(before, "/");
      for (const auto& object : run.fetch(all)) found.push_back(concatenated({before, object.name, after}));
    }
  }

  void add_types(std::string_view types, std::string_view after) {
    const std::string listed = word.substr(0, word.rfind(',') + 1);  // as in "pods,services"
    for (const auto type : split(types, ' ')) {
      if (!type.empty()) found.push_back(concatenated({type, after}));
    }
    if (!types.empty()) return;
    Invocation run = invocation();
    for (const auto& kind : run.all_kinds()) {
      const std::string type = kind.with_group(kind.plural);
      if (kind.is_preferred && std::ranges::count(kind.verbs, "get") > 0 && !("," + listed).contains("," + type + ","))
        found.push_back(concatenated({listed, type, after}));
    }
  }

  void add_objects(std::string_view types, bool takes_several) {
    const bool has_type = !operands.empty() && !operands[0].contains('/');
    if (!takes_several && operands.size() > (has_type ? 1 : 0)) return;
    const auto slash = word.find('/');
    if (has_type) {
      add_names(operands[0]);
    } else if (slash != std::string::npos) {
      add_names(word.substr(0, slash), word.substr(0, slash + 1));
    } else {
      add_types(types, operands.empty() ? "" : "/");
    }
    std::erase_if(found, [&](const auto& name) {
      return std::find(operands.begin() + (has_type ? 1 : 0), operands.end(), name) != operands.end();
    });
  }

  // Offers the containers or the ports of the first operand. `what` is "container" or "port".
  void add_parts(std::string_view what) {
    if (operands.empty() || what.empty()) return;
    Invocation run = invocation();
    const std::string name = operands[0].contains('/') ? operands[0] : "pods/" + operands[0];
    const Target owner = run.fetch(run.targets({name}).at(0)).at(0);
    if (what == "container") {
      const Target pod = pod_of(run, owner);
      for (const char* list : {"spec.initContainers", "spec.containers"}) {
        for (const Json& container : json_at(pod.manifest, list)) found.push_back(text_at(container, "name"));
      }
      return;
    }
    for (const Json& port : declared_port_list(owner.manifest)) {
      const auto remote = std::to_string(integer_at(port, port.contains("port") ? "port" : "containerPort"));
      const std::string local = word.empty() ? remote : word.substr(0, word.find(':'));
      found.push_back(concatenated({local, ":", remote}));
    }
  }

  void add_pod(std::string_view then) {
    if (operands.size() == 1) add_parts(then);
    if (!operands.empty()) return;
    if (word.contains('/')) return add_objects("", false);
    add_types(kTypesWithPods, "/");
    add_names("pods");
  }

  void add(const CompletionRule& rule, bool is_for_flag) {
    const std::string detail(rule.detail);
    const bool is_first = is_for_flag || operands.empty();
    switch (rule.what) {
      case Completed::kObjects:
      case Completed::kOneObject:
        return add_objects(detail, rule.what == Completed::kObjects);
      case Completed::kName:
        return is_first ? add_names(detail) : void();
      case Completed::kPod:
        return add_pod(detail);
      case Completed::kContainer:
        return add_parts("container");
      case Completed::kWords:
      case Completed::kManifest:
        return add_words(found, detail, ' ');
      case Completed::kCopied:
        if (word.find_first_of("/.~") == 0) return;  // a local path
        if (!word.contains('/')) add_names("namespaces", "", "/");
        return add_names("pods", word.substr(0, word.find('/') + 1), ":");
      case Completed::kEntry:
        const Json config = is_first ? merged_kubeconfig(shell, kubeconfig_paths(shell, flags)) : Json();
        for (const Json& entry : json_at(config, detail)) found.push_back(text_at(entry, "name"));
    }
  }

  void add_flags(const CommandHelp& command) {
    for (const auto& [name, flag] : kRequiredFlags) {
      const std::string spelling = concatenated({"--", flag});
      if (name == command.command && !flags.has(std::string(flag)) && spelling.starts_with(word))
        found.push_back(spelling);
    }
    if (!found.empty() || !word.starts_with('-')) return;
    for (const auto flag : split(command.flags, ' ')) {
      if (!flag.empty()) std::ranges::copy(flag_spellings(flag), std::back_inserter(found));
    }
  }
};

// The long spelling of the flag, if it needs a value; else empty.
std::string flag_with_value(std::string_view known, const std::string& spelling) {
  for (const auto flag : split(known, ' ')) {
    const Words spellings = flag_spellings(flag);
    if (flag.ends_with('=') && std::ranges::count(spellings, spelling) > 0) return spellings[0];
  }
  return "";
}

}  // namespace

void print_completions(Shell& shell, Words line, const CommandHelp& command) {
  std::string word = line.back();
  line.pop_back();
  if (std::ranges::count(line, "--") > 0) return shell.print(command.command == "exec" ? ":4\n" : ":0\n");
  std::string flag = flag_with_value(command.flags, line.back());
  if (!flag.empty()) {
    line.pop_back();
  } else if (const auto equals = word.find('='); word.starts_with('-') && equals != std::string::npos) {
    flag = flag_with_value(command.flags, word.substr(0, equals));
    if (flag.empty()) return shell.print(":0\n");
    word.erase(0, equals + 1);
  }
  line.insert(line.begin() + 1, "--request-timeout=2s");
  const Flags flags(line, command.flags);
  const auto named = command.command.empty() ? 0 : std::ssize(split(command.command, ' '));
  const Words operands(flags.operands.begin() + std::min(named, std::ssize(flags.operands)), flags.operands.end());
  KubectlCompleter completer{shell, flags, operands, word};
  const auto* rule = find_completion_rule(flag.empty() ? command.command : command.command + " " + flag);
  if (!rule) rule = find_completion_rule(flag);
  const bool is_flag = flag.empty() && word.starts_with('-');
  const bool is_command = flag.empty() && !is_flag && operands.empty() && !command.subcommands.empty();
  if (rule && !is_flag) refusal_of([&] { completer.add(*rule, !flag.empty()); });
  KubectlCompleter of_flags{shell, flags, operands, word};
  if (flag.empty()) of_flags.add_flags(command);
  std::set<std::string> found(completer.found.begin(), completer.found.end());
  found.insert(of_flags.found.begin(), of_flags.found.end());
  if (is_command) found.insert(command.subcommands.begin(), command.subcommands.end());
  auto directive = CompletionDirective::kAlsoPaths;
  if (is_flag || is_command || (rule && rule->what != Completed::kCopied)) directive = CompletionDirective::kNoPaths;
  if (rule && rule->what == Completed::kManifest) directive = CompletionDirective::kPathsWithExtensions;
  for (const auto& candidate : found) {
    if (candidate.starts_with(word) || directive == CompletionDirective::kPathsWithExtensions)
      shell.print(candidate + "\n");
  }
  shell.print(fmt::format(":{}\n", std::to_underlying(directive)));
}

}  // namespace kubeloop::kubelet_sim::kubectl
