// The program helm: its commands with their flags, their help, and how they print.
#include <algorithm>

#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/helm/commands.hpp"
#include "features/toolbox/kubectl/go_format.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"
#include "features/toolbox/node_support.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

struct HelmCommand {
  std::string_view name;      // its words, each with its aliases after commas
  std::string_view operands;  // "[X]" is optional, and "X..." may be repeated
  std::string_view summary;
  Verb* run;
  std::string_view groups{};  // letters of kHelmFlagGroups
  std::string_view flags{};
};

constexpr std::string_view kHelmGlobalFlags = "namespace,n= kubeconfig= kube-context= debug help,h";
constexpr std::pair<char, std::string_view> kHelmFlagGroups[] = {
    {'c', "version= repo= devel"},
    {'v', "values,f= set= set-string= set-json= set-file= set-literal= skip-schema-validation"},
    {'w', "dry-run no-hooks wait timeout="},
    {'a', "force-conflicts wait-for-jobs"},
    {'i',
     "create-namespace description= labels,l= skip-crds hide-notes render-subchart-notes take-ownership "
     "rollback-on-failure atomic disable-openapi-validation"},
    {'o', "output,o="}};

void print_helm_version(Run& run, const Words& /*words*/) {
  const std::string version = std::string(kHelmVersion) + "+kubeloop";
  run.shell.print(run.flags.is_on("short") ? version + "\n"
                                           : fmt::format("version.BuildInfo{{Version:\"{}\"}}\n", version));
}

constexpr HelmCommand kHelmCommands[] = {
    {"create", "NAME", "write a new chart into a directory", create_chart},
    {"dependency,dep,dependencies update,up,build", "[CHART]", "put the dependencies into charts/",
     update_dependencies},
    {"get all,hooks,manifest,notes", "RELEASE", "print that part of a release", get_part_of_release, "", "revision="},
    {"get metadata", "RELEASE", "print the chart and status of a release", get_part_of_release, "o", "revision="},
    {"get values", "RELEASE", "print the values of a release", get_part_of_release, "o", "revision= all,a"},
    {"history,hist", "RELEASE", "list the revisions of a release", show_history, "o", "max="},
    {"install", "[NAME] CHART", "install a chart as a new release", install_release, "cvwaio",
     "generate-name,g replace server-side"},
    {"lint", "[PATH...]", "check a chart for errors", lint_charts, "v", "kube-version="},
    {"list,ls", "", "list releases", list_releases, "o",
     "all-namespaces,A short,q filter,f= selector,l= date,d reverse,r max,m= no-headers deployed failed pending "
     "superseded uninstalled uninstalling"},
    {"package", "PATH...", "pack a chart into an archive", package_charts, "", "destination,d= version= app-version="},
    {"pull,fetch", "CHART...", "download a chart", pull_charts, "c", "destination,d= untar untardir="},
    {"repo add", "NAME URL", "add a chart repository", add_repository, "", "force-update"},
    {"repo index", "DIRECTORY", "write index.yaml for the archives in a directory", index_directory, "", "url="},
    {"repo list,ls", "", "list the chart repositories", list_repositories, "o", "no-headers"},
    {"repo remove,rm", "NAME...", "remove chart repositories", remove_repositories},
    {"repo update,up", "[NAME...]", "download the repositories' lists of charts again", update_repositories},
    {"rollback", "RELEASE [REVISION]", "return to an earlier revision", roll_back_release, "wa",
     "cleanup-on-fail history-max= server-side="},
    {"search repo", "[KEYWORD...]", "find charts in the repositories", search_repositories, "o",
     "versions,l version= devel"},
    {"show,inspect all,chart,crds,readme,values", "CHART", "print that part of a chart", show_chart, "c"},
    {"status", "RELEASE", "show the status and the objects of a release", show_status, "o", "revision="},
    {"template", "[NAME] CHART", "print the manifests of a chart", print_templates, "cv",
     "api-versions,a= kube-version= include-crds skip-crds is-upgrade no-hooks skip-tests show-only,s= output-dir= "
     "generate-name,g create-namespace dry-run"},
    {"uninstall,un,delete,del", "RELEASE...", "delete a release and its objects", uninstall_releases, "w",
     "keep-history ignore-not-found cascade= description="},
    {"upgrade", "RELEASE CHART", "give a release another chart or other values", upgrade_release, "cvwaio",
     "install,i reuse-values reset-values reset-then-reuse-values cleanup-on-fail history-max= server-side="},
    {"version", "", "print the version", print_helm_version, "", "short"}};

// Whether its name begins with those words, or they begin with its name.
bool fits_command(const HelmCommand& command, const Words& words) {
  const auto names = split(command.name, ' ');
  for (std::size_t i = 0; i < std::min(names.size(), words.size()); ++i) {
    if (std::ranges::count(split(names[i], ','), words[i]) == 0) return false;
  }
  return true;
}

// Null if the words name none, or only a group such as "repo".
const HelmCommand* find_helm_command(const Words& words) {
  const auto* found = std::ranges::find_if(kHelmCommands, [&](const HelmCommand& command) {
    return fits_command(command, words) && words.size() >= split(command.name, ' ').size();
  });
  return found == std::end(kHelmCommands) ? nullptr : found;
}

std::string flags_of_command(const HelmCommand& command) {
  std::string flags(command.flags);
  for (const auto& [letter, group] : kHelmFlagGroups) {
    if (command.groups.contains(letter)) flags.append(" ").append(group);
  }
  return flags.append(" ").append(kHelmGlobalFlags);
}

std::string usage_of_command(const HelmCommand& command) {
  std::string name(command.name);
  std::ranges::replace(name, ',', '|');
  return fmt::format("helm {}{}{}", name, before_any(" ", command.operands), command.operands);
}

void print_helm_help(Shell& shell, const Words& words) {
  std::vector<Words> rows;
  for (const HelmCommand& command : kHelmCommands) {
    if (fits_command(command, words)) rows.push_back({"  " + usage_of_command(command), std::string(command.summary)});
  }
  if (rows.empty())
    give_up(fmt::format("kubeloop: \"helm {}\" is unknown or not simulated; see helm --help", fmt::join(words, " ")));
  shell.print("Usage:\n" + aligned_rows(rows));
  const HelmCommand* command = find_helm_command(words);
  if (!command)
    return shell.print(fmt::format("\nThe built-in charts: helm repo add demo {}\n{}\n", kBuiltInRepository,
                                   stand_ins::list_of_charts()));
  shell.print("\nFlags:\n");
  const std::string flags = flags_of_command(*command);
  for (const auto flag : split(trim(flags), ' ')) {
    const auto names = split(trim(flag, "="), ',');
    shell.print(fmt::format("  {:4}--{}{}\n", names.size() > 1 ? fmt::format("-{},", names[1]) : "", names[0],
                            flag.ends_with('=') ? " VALUE" : ""));
  }
}

void run_helm_line(Shell& shell, const Words& line) {
  Words words = Flags::operands_of(line, kHelmGlobalFlags);
  const bool wants_help = std::ranges::count(line, "--help") + std::ranges::count(line, "-h") > 0;
  if (!words.empty() && words[0] == "help") return print_helm_help(shell, Words(words.begin() + 1, words.end()));
  const HelmCommand* command = find_helm_command(words);
  if (!command || wants_help) return print_helm_help(shell, words);
  if (const auto driver = shell.variable("HELM_DRIVER"); !driver.empty() && !driver.starts_with("secret"))
    give_up("kubeloop: of the values of HELM_DRIVER, only secret is simulated");
  Run run(shell, Flags(line, flags_of_command(*command)));
  if (find_helm_command(run.flags.operands) != command) give_up("flags cannot be placed before the command");
  const std::string format = run.flags.value("output", "table");
  if (format != "table" && format != "json" && format != "yaml")
    give_up(fmt::format("invalid argument \"{}\" for \"-o, --output\" flag: invalid format type", format));
  words.assign(run.flags.operands.begin() + std::ssize(split(command->name, ' ')), run.flags.operands.end());
  const auto most = command->operands.empty() ? 0 : std::ssize(split(command->operands, ' '));
  if (std::ssize(words) < most - std::ranges::count(command->operands, '[') || std::ranges::count(words, "") > 0 ||
      (std::ssize(words) > most && !command->operands.contains("...")))
    give_up("wrong number of arguments\n\nUsage:  " + usage_of_command(*command) + " [flags]");
  command->run(run, words);
}

}  // namespace

kubectl::Invocation& Run::cluster() {
  if (cluster_) return *cluster_;
  Words line = {"helm"};
  if (flags.has("kubeconfig")) line.push_back("--kubeconfig=" + flags.value("kubeconfig"));
  const std::string context = flags.value("kube-context", shell.variable("HELM_KUBECONTEXT"));
  if (!context.empty()) line.push_back("--context=" + context);
  const Flags access(line, kubectl::ApiSession::kFlags);
  return cluster_.emplace(shell, access, kubectl::ApiSession(shell, access), nullptr);
}

std::string Run::namespace_() {
  const std::string given = flags.value("namespace", shell.variable("HELM_NAMESPACE"));
  return given.empty() ? cluster().api.own_namespace : given;
}

void Run::catch_signals(const std::string& release_name) {
  cancellable_release_ = release_name;
  Process& process = shell.process();
  process.handled |= Signals().set(SIGINT).set(SIGTERM) & ~process.ignored;  // Ctrl-C is not for a background job
}

void Run::give_up_if_cancelled() {
  if (cancellable_release_.empty() || shell.process().pending.none()) return;
  shell.process().pending.reset();
  shell.print(fmt::format("Release {} has been cancelled.\n", cancellable_release_));
  give_up("context canceled");
}

bool Run::print_as_data(const Json& data) {
  const std::string format = flags.value("output", "table");
  if (format == "json") shell.print(json_text(with_whole_numbers(data)) + "\n");
  if (format == "yaml") shell.print(api::to_yaml(with_whole_numbers(data)));
  return format != "table";
}

void Run::print_table(const std::vector<std::pair<std::string, std::string>>& columns, const Json& rows) {
  if (print_as_data(rows)) return;
  std::vector<Words> lines(rows.size() + 1);
  for (const auto& [heading, member] : columns) {
    Words cells = {heading};
    for (const Json& row : rows)
      cells.push_back(kubectl::without_terminal_controls(kubectl::go_text(member_of(row, member))));
    const std::size_t width =
        &member == &columns.back().second ? 0 : std::ranges::max(cells, {}, &std::string::size).size();
    for (std::size_t i = 0; i < cells.size(); ++i) lines[i].push_back(fmt::format("{:{}}", cells[i], width));
  }
  for (std::size_t i = flags.is_on("no-headers") ? 1 : 0; i < lines.size(); ++i)
    shell.print(fmt::format("{}\n", fmt::join(lines[i], "\t")));
}

}  // namespace kubeloop::kubelet_sim::helm

namespace kubeloop::kubelet_sim {

int run_helm(Machine& /*machine*/, Shell& shell, const Words& line) {
  const auto refusal = kubectl::refusal_of([&] { helm::run_helm_line(shell, line); });
  return refusal ? shell.fail("Error: " + refusal->message) : 0;
}

std::string unsimulated_part_of_helm(const std::vector<std::string>& line) {
  std::string part;
  kubectl::refusal_of([&] {
    const Words words = kubectl::Flags::operands_of(line, helm::kHelmGlobalFlags);
    if (const auto* command = helm::find_helm_command(words)) {
      part = kubectl::Flags::first_unknown(line, helm::flags_of_command(*command));
      if (!part.empty()) part = fmt::format("helm {} {}", words[0], part);
    } else if (!words.empty() && words[0] != "help" && !words[0].contains('$')) {
      const auto fits = [&](const auto& other) { return helm::fits_command(other, words); };
      if (std::ranges::none_of(helm::kHelmCommands, fits)) part = "helm " + words[0];
    }
  });
  return part;
}

}  // namespace kubeloop::kubelet_sim
