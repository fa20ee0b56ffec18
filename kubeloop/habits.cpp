// The commands and names of other tools, and the ways to name a pod.
#include "kubeloop/habits.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <span>

#include "clusters/spec/object_reference.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/path_contents.hpp"

namespace kubeloop::cli {
namespace {

struct ForeignCommand {
  std::string_view words, advice;
};

// The first row that matches applies.
constexpr ForeignCommand kForeignCommands[] = {
    {"create", "`kubeloop up` creates a cluster; create objects with kubectl"},
    {"delete clusters --all", "`kubeloop down --all` deletes all clusters"},
    {"delete clusters -A", "`kubeloop down --all` deletes all clusters"},
    {"delete", "`kubeloop down --name NAME` deletes a cluster; delete objects with kubectl"},
    {"get kubeconfig", "`kubeloop kubeconfig` prints the kubeconfig of a cluster"},
    {"get components", "`kubeloop status` lists the components of a cluster"},
    {"get nodes", "`kubectl get nodes` lists the nodes of a cluster"},
    {"get", "`kubeloop list` lists the clusters; get objects with kubectl"},
    {"start", "`kubeloop up` starts a new or a stopped cluster"},
    {"stop cluster", "`kubeloop stop` stops a cluster; select one with --name"},
    {"load", "`kubeloop image load IMAGE` makes an image available on the nodes"},
    {"export kubeconfig",
     "`kubeloop kubeconfig` prints the kubeconfig of a cluster, and `kubeloop up` adds it to yours"},
    {"scale", "`kubeloop up --nodes N` adds nodes; scale workloads with kubectl"},
    {"apply", "`kubeloop run FILE` tries manifests on a new cluster; for a running cluster, use `kubectl apply`"},
    {"lab finish", "`kubeloop lab check` grades your work, and `kubeloop lab stop` ends the lab"},
    {"exam check", "an exam is graded at its end, by `kubeloop exam finish`"},
};

}  // namespace

std::string pointer_for_foreign_command(const std::vector<std::string>& arguments) {
  const std::string typed = fmt::format("{} ", fmt::join(arguments, " "));
  for (const auto& [words, advice] : kForeignCommands) {
    if (typed.starts_with(fmt::format("{} ", words))) return fmt::format("unknown command \"{}\"; {}", words, advice);
  }
  if (typed.starts_with("-n") || typed.starts_with("--name"))
    return "options go after the command, as in `kubeloop explain web -n shop --name two`";
  if (arguments.size() == 2 && arguments[0] == "up" && !arguments[1].starts_with('-') &&
      arguments[1].find_first_of("./") != std::string::npos) {
    return fmt::format("`up` takes no argument; did you mean `kubeloop up --cluster-config {}`?", arguments[1]);
  }
  if (arguments.size() == 2 && arguments[0] == "why" && !arguments[1].starts_with('-')) {
    return "`why` explains RBAC decisions: kubeloop why USER VERB TARGET. To see why an object is not ready, use "
           "`kubeloop explain " +
           arguments[1] + "`";
  }
  return "";
}

const OptionHelp* option_wanting_value(const CommandHelp& command, const std::string& word) {
  const auto found = std::ranges::find_if(command.options, [&](const OptionHelp& option) {
    return !option.value.empty() && std::ranges::count(option.words, word) > 0;
  });
  return found == command.options.end() ? nullptr : &*found;
}

bool takes_next_word(const CommandHelp& command, const std::string& word) {
  const OptionHelp* option = option_wanting_value(command, word);
  return option != nullptr && !option->value.starts_with('[');  // such a value is optional
}

std::vector<std::string> without_kubectl_command(std::vector<std::string> arguments,
                                                 std::vector<std::string>& command) {
  std::error_code ignored;
  const bool lacks_dashes = arguments.size() > 2 && arguments[0] == "run" && arguments[1] == "kubectl" &&
                            !std::filesystem::exists("kubectl", ignored);
  if (lacks_dashes) arguments.insert(arguments.begin() + 1, "--");
  const auto dashes = std::ranges::find(arguments, "--");
  if (arguments.end() - dashes < 2 || arguments[0] != "run" || dashes[1] != "kubectl") return arguments;
  command.assign(dashes + 1, arguments.end());
  arguments.erase(dashes, arguments.end());
  return arguments;
}

std::vector<std::string> with_own_spellings(const CommandHelp& program, const std::vector<std::string>& arguments) {
  const CommandHelp* command = &program;
  const auto dashes = std::ranges::find(arguments, "--");
  std::vector<std::string> out;
  std::optional<std::size_t> first_positional;  // its index in `out`
  for (const auto& word : std::span(arguments.begin(), dashes)) {
    const bool is_value = !out.empty() && option_wanting_value(*command, out.back()) != nullptr;
    if (word.find('=') == 2 && option_wanting_value(*command, word.substr(0, 2)) != nullptr) {
      out.insert(out.end(), {word.substr(0, 2), word.substr(3)});
    } else if (word.starts_with("-f=") && command == program.find("run")) {
      out.push_back(word.substr(3));
    } else if (is_value || word.starts_with('-')) {
      out.push_back(word);
    } else if (const auto* below = command->find(word)) {
      command = below;
      out.push_back(word);
    } else if (command == program.find("explain") && first_positional && !out[*first_positional].contains('/')) {
      out[*first_positional] += "/" + word;
    } else {
      if (!first_positional) first_positional = out.size();
      out.push_back(word);
    }
  }
  out.insert(out.end(), dashes, arguments.end());
  if (command != program.find("run")) return out;
  // -f names values, as for Helm, beside a chart, or beside another path if the file has no object. Otherwise it names
  // manifests, as for kubectl.
  const bool has_chart = std::ranges::any_of(out, simulator::is_chart);
  const auto has_values = [&](const std::string& path) {
    if (has_chart) return !simulator::is_chart(path);
    return first_positional && simulator::contents_of(path).kind == simulator::PathKind::kOtherYaml;
  };
  for (auto word = out.begin(); (word = std::find(word, out.end(), "-f")) != out.end();)
    word = word + 1 != out.end() && has_values(word[1]) ? word + 1 : out.erase(word);
  return out;
}

Result<NamedObject> parse_named_object(const std::string& word, const std::optional<std::string>& given_namespace,
                                       bool allows_kinds) {
  constexpr std::size_t kMostParts = 3;
  std::vector<std::string> parts;
  for (const auto part : split(word, '/')) parts.emplace_back(part);
  const auto resource = simulator::find_resource(parts.size() > 1 ? parts.front() : "pods");
  const bool is_pod = resource && resource->plural == "pods";
  const bool is_kind_allowed = is_pod || allows_kinds;
  const bool has_kind = parts.size() == kMostParts || (parts.size() == 2 && resource && is_kind_allowed);
  if (parts.empty() || parts.size() > kMostParts || std::ranges::count(parts, "") > 0 ||
      (has_kind && !is_kind_allowed)) {
    const char* forms = allows_kinds ? "NAME, NAMESPACE/NAME or KIND/NAME" : "NAME or NAMESPACE/NAME";
    return failure(400, "BadRequest", fmt::format("\"{}\" is not of the form {}", word, forms));
  }
  NamedObject object{.namespace_ = given_namespace.value_or("default"), .name = parts.back()};
  if (has_kind && !is_pod) object.kind = parts.front();
  if (has_kind) parts.erase(parts.begin());
  if (parts.size() == 1) return object;
  if (given_namespace && *given_namespace != parts.front()) {
    return failure(400, "BadRequest",
                   fmt::format("\"{}\" and -n {} name different namespaces", word, *given_namespace));
  }
  object.namespace_ = parts.front();
  return object;
}

std::string own_component_name(const std::string& word) {
  constexpr std::string_view kPrefix = "kube-";
  if (word == "kubelet") return "kubelet-sim";
  return word.starts_with(kPrefix) ? word.substr(kPrefix.size()) : word;
}

}  // namespace kubeloop::cli
