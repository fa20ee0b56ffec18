// The options of the core's commands, and the shell completion that is derived from the options of all. The script that
// `kubeloop completion SHELL` prints calls the program with the hidden first word `__complete` and gets the candidates
// for the word at the cursor.
// `--help` shows the options that a command adds before its first begin_group(), and `--help-all` the others.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "kubeloop/cluster/balance.hpp"
#include "kubeloop/cluster/snapshot.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/inspect/export_logs.hpp"
#include "libs/base/command_line.hpp"

namespace kubeloop::cli {

struct Commands {
  UpCommand up;
  DownCommand down;
  StopCommand stop;
  ListCommand list;
  StatusCommand status;
  KubeconfigCommand kubeconfig;
  SnapshotCommand snapshot;
  RepairCommand repair;
  BalanceCommand balance;
  RunCommand run;
  CopyCommand copy;
  LintCommand lint;
  CheckCommand check;
  FlowCommand flow;
  ImageCommand image;
  ReachCommand reach;
  WhyCommand why;
  ExplainCommand explain;
  LogsCommand logs;
  ExportLogsCommand export_logs;
  CompletionCommand completion;
  HelpCommand help;
  VersionCommand version;
  std::vector<CommandRunner> of_features;
};

// The result writes the parsed values into `commands`, which must outlive it.
CommandLine define_commands(Commands& commands);
// Adds -o, --output text|json.
void add_output_option(CommandLine& command, std::string& output);

// manual.cpp
std::vector<std::string> command_names(const CommandHelp& parent);
int run_help(const CommandHelp& program, const HelpCommand& command);
std::string man_page(const CommandHelp& program);
std::string markdown_page(const CommandHelp& program);

// Adds SCENARIO..., which it returns, and as rare options those that choose among scenarios.
CommandOption define_selection(CommandLine& command, RunCommand& run, const std::string& help_prefix = "");

// question_options.cpp: explain, why, reach and capacity.
void define_questions(CommandLine& line, Commands& commands);

void add_workers_option(CommandLine& command, int& workers);
// Adds --shard. `items` is what it divides: "seeds".
void add_shard_option(CommandLine& command, std::string& shard, const std::string& items);

inline constexpr const char* kCompleteWord = "__complete";

struct Candidates {
  std::vector<std::string> words;  // all begin with the word at the cursor
  bool are_files = false;          // the shell should offer file names as well
};

struct ObjectQuery {
  std::string cluster;   // "": the user has named none
  std::string resource;  // "pods"
  std::string namespace_;
};
// Returns the names of those objects; none if the cluster cannot be asked.
using ObjectLookup = std::function<std::vector<std::string>(const ObjectQuery&)>;

// Finds what can replace the last of `words`, the words after the program's name. `clusters` are the names of the
// existing clusters.
Candidates find_candidates(const std::vector<std::string>& words, const std::vector<std::string>& clusters,
                           const ObjectLookup& lookup = {});

// Prints the candidates, one per line; a last line ":files" asks the shell for file names. Always returns 0, because
// shells do not show errors here.
int print_candidates(const std::vector<std::string>& words);

}  // namespace kubeloop::cli
