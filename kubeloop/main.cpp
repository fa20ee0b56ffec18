// The program `kubeloop`: parses the options (options.cpp) and runs a command (commands.hpp).
#include <algorithm>
#include <cstdio>
#include <string_view>

#include "kubeloop/about/help_screens.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/habits.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/output_rules.hpp"
#include "kubeloop/results/confidential_values.hpp"
#include "kubeloop/results/named_paths.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/questions/workload.hpp"

#ifdef KUBELOOP_FEATURES
#include "features/register.hpp"
#endif

namespace kubeloop::cli {
namespace {

// Gives the commands that need only an API server theirs.
Result<void> resolve_server(const CommandLine& line, Commands& commands) {
  for (const auto& [word, name] : {std::pair("flow", &commands.flow.name), std::pair("why", &commands.why.name),
                                   std::pair("explain", &commands.explain.name)}) {
    if (!line.has_command(word)) continue;
    const auto server = server_to_ask(line, *name);
    if (!server) return failure(server.error());
    *name = *server;
  }
  return {};
}

// Returns the problem, or "".
std::string split_flow_object(FlowCommand& flow) {
  const std::string word = flow.object;
  const auto parts = split(word, '/');
  if (parts.empty() || parts.size() > 3 || std::ranges::count(parts, "") > 0)
    return "\"" + word + "\" is not of the form NAME, KIND/NAME or KIND/NAMESPACE/NAME";
  if (!flow.pod.empty()) return "--object cannot be combined with --pod";
  if (parts.size() > 1 && !flow.kind.empty()) return "with --kind, --object takes only a name";
  if (parts.size() > 1) flow.kind = parts[0];
  if (parts.size() > 2) flow.namespace_ = parts[1];
  flow.object = parts.back();
  return "";
}

// Gives the chosen command its pod or object in the one form that it takes. Returns the problem, or "".
std::string resolve_named_object(const CommandLine& line, Commands& commands) {
  const auto parse = [&line](const std::string& word, const std::string& namespace_, bool allows_kinds) {
    const auto given = line.has_option("--namespace") && !namespace_.empty() ? std::optional(namespace_) : std::nullopt;
    return parse_named_object(word, given, allows_kinds);
  };
  auto& question = commands.explain.question;
  if (line.has_command("explain") && !line.has_option("OBJECT")) {
    if (line.has_option("--node") || question.wants_all_filters || question.wants_changes)
      return "--node, --all-filters and --would-fit need a pod";
    if (!line.has_option("--namespace")) question.namespace_.clear();
  } else if (line.has_command("explain")) {
    if (names_custom_resource(commands.explain.name, question.pod)) return "";
    const auto object = parse(question.pod, question.namespace_, true);
    if (!object) return object.error().message();
    question.pod = object->kind.empty() ? object->name : object->kind + "/" + object->name;
    question.namespace_ = object->namespace_;
  } else if (line.has_command("capacity") && commands.explain.file.empty()) {
    return "FILE: the name is empty";
  } else if (line.has_command("reach")) {
    const bool is_workload = simulator::names_workload(commands.reach.pod);
    const auto pod = parse(commands.reach.pod, commands.reach.namespace_, is_workload);
    if (!pod) return pod.error().message();
    commands.reach.pod = pod->kind.empty() ? pod->name : pod->kind + "/" + pod->name;
    commands.reach.namespace_ = pod->namespace_;
  } else if (line.has_command("flow") && !commands.flow.subject.empty()) {
    if (line.has_option("--object") || line.has_option("--pod"))
      return "name the object once, without --object or --pod";
    commands.flow.object = commands.flow.subject;
    if (!commands.flow.subject.contains('/') && commands.flow.kind.empty()) commands.flow.kind = "pod";
    return split_flow_object(commands.flow);
  } else if (line.has_command("flow") && line.has_option("--object")) {
    return split_flow_object(commands.flow);
  } else if (line.has_command("flow") && line.has_option("--pod")) {
    const auto pod = parse(commands.flow.pod, commands.flow.namespace_, false);
    if (!pod) return pod.error().message();
    commands.flow.pod = pod->namespace_ + "/" + pod->name;
  } else if (line.has_command("flow") && line.has_option("--namespace")) {
    return "--namespace needs an object, --pod or --object";
  }
  return "";
}

// A misspelled kind looks like a namespace, so a failure says how the word was read.
int explain_typed_object(const ExplainCommand& command, const std::string& typed) {
  if (refuses_in_exam(command.name)) return 1;
  const int code = run_explain(command);
  const std::string& namespace_ = command.question.namespace_;
  if (code == 1 && typed == namespace_ + "/" + command.question.pod)
    Terminal().line("note: \"" + namespace_ + "\" is not a kind in this cluster, so it was read as a namespace");
  if (code == 1 && command.question.pod.starts_with(namespace_ + "/"))
    Terminal().line("note: \"" + namespace_ + "\" was read as a kind; for a pod, write pod/" + command.question.pod);
  return code;
}

int run_chosen_command(const CommandLine& line, Commands& commands) {
  const std::string typed_object = commands.explain.question.pod;
  if (const auto server = resolve_server(line, commands); !server) return Terminal().fail(server.error());
  if (const auto problem = resolve_named_object(line, commands); !problem.empty()) return line.refuse(problem);
  // These give a command its cluster, unless the user has named one.
  auto changing = [&line](auto command) {
    if (!line.has_option("--name")) command.name = default_cluster();
    return command;
  };
  auto asking = [&line](auto command) {
    if (!line.has_option("--name")) command.name = cluster_to_ask();
    return command;
  };
  if (line.has_command("up")) return run_up(changing(commands.up));
  if (line.has_command("stop")) return run_stop(changing(commands.stop));
  if (line.has_command("down") && !line.has_option("--name") && !commands.down.is_for_all) {
    const auto problem = doubt_about_deleting(default_cluster(), commands.down.kubeconfig);
    if (!problem.empty()) return line.refuse(problem);
  }
  if (line.has_command("down")) return run_down(changing(commands.down));
  if (line.has_command("snapshot save")) return run_snapshot_save(changing(commands.snapshot));
  if (line.has_command("snapshot restore")) return run_snapshot_restore(changing(commands.snapshot));
  if (line.has_command("image load")) return run_image_load(asking(commands.image));
  if (line.has_command("repair")) return run_repair(changing(commands.repair));
  if (line.has_command("list")) return run_list(commands.list);
  if (line.has_command("status")) return run_status(asking(commands.status));
  if (line.has_command("kubeconfig")) return run_kubeconfig(asking(commands.kubeconfig));
  if (line.has_command("check")) return unless_in_exam(run_check, asking(commands.check));
  if (line.has_command("reach")) return unless_in_exam(run_reach, asking(commands.reach));
  if (line.has_command("why")) return unless_in_exam(run_why, commands.why);
  if (line.has_command("explain")) return explain_typed_object(commands.explain, typed_object);
  if (commands.explain.source.is_given()) return command_features().dump_capacity.value().run(commands.explain);
  if (line.has_command("capacity")) return unless_in_exam(run_explain, asking(commands.explain));
  if (line.has_command("logs")) return run_logs(asking(commands.logs));
  if (line.has_command("export logs")) return unless_in_exam(run_export_logs, asking(commands.export_logs));
  if (line.has_command("flow")) return unless_in_exam(run_flow, commands.flow);
  if (line.has_command("balance")) return run_balance(commands.balance);
  if (line.has_command("run")) return refuses_in_exam(commands.run.on) ? 1 : run_run(commands.run);
  if (line.has_command("copy")) return run_copy(commands.copy);
  if (line.has_command("lint")) return run_lint(commands.lint);
  if (line.has_command("completion")) return run_completion(commands.completion);
  if (line.has_command("version")) return run_version(commands.version);
  return run_help(line.describe(), commands.help);
}

int print_help_screen(const HelpScreen& screen) {
  constexpr int kWrongUsage = 2;
  fit_stdout_from_now_on();
  page_stdout_from_now_on();
  std::fputs(screen.text.c_str(), screen.is_asked_for ? stdout : stderr);
  return screen.is_asked_for ? 0 : kWrongUsage;
}

int parse_and_run(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == kCompleteWord) {
    return print_candidates(std::vector<std::string>(argv + 2, argv + argc));
  }
  note_confidential_arguments({argv + std::min(argc, 1), argv + argc});
  Commands commands;
  CommandLine line = define_commands(commands);
  const auto own = without_kubectl_command({argv + std::min(argc, 1), argv + argc}, commands.run.manifests.kubectl);
  const CommandHelp program = line.describe();
  auto arguments = with_own_spellings(program, own);
  if (const auto pointer = pointer_for_foreign_command(arguments); !pointer.empty()) return line.refuse(pointer);
  if (const auto screen = help_screen_for(program, arguments)) return print_help_screen(*screen);
  // The parser must not see the command of `ssh`: it would read "[ -f x ]" as a list.
  const auto end = arguments.end();
  const auto dashes = !arguments.empty() && arguments[0] == "ssh" ? std::ranges::find(arguments, "--") : end;
  std::vector<char*> words(argv, argv + std::min(argc, 1));
  for (auto word = arguments.begin(); word != dashes; ++word) words.push_back(word->data());
  const int count = static_cast<int>(words.size());
  words.push_back(nullptr);
  if (const auto code = line.parse(count, words.data())) return *code;
  note_named_paths(program, arguments);
  note_public_arguments(arguments);
  choose_output_rules(line, arguments);
  for (const CommandRunner& run : commands.of_features) {
    if (const auto code = run(line, arguments)) return *code;
  }
  return run_chosen_command(line, commands);
}

}  // namespace
}  // namespace kubeloop::cli

int main(int argc, char** argv) {
  using namespace kubeloop::cli;
#ifdef KUBELOOP_FEATURES
  kubeloop::register_features_and_commands();
#endif
  if (const auto run = command_features().run_under_other_name) {
    if (const auto code = run(argc, argv)) return *code;
  }
  guard_standard_streams();
  return exit_code_after_output(parse_and_run(argc, argv));
}
