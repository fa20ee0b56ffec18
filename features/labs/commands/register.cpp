// Registers the commands of labs, their completion, and what `up` and `lint` do with labs.
#include "features/labs/commands/register.hpp"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/learner/lab_panel.hpp"
#include "features/labs/parsing/lint_files.hpp"
#include "kubeloop/built_in_files.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::cli {
namespace {

CommandRunner define_learning_commands(CommandLine& line) {
  const auto command = std::make_shared<LabCommand>();
  line.begin_group("Learn and teach");
  define_lab_commands(line, *command);
  return [command](const CommandLine& parsed, const std::vector<std::string>& /*arguments*/) {
    const bool is_ours = parsed.has_command("lab") || parsed.has_command("exam") || parsed.has_command("quiz");
    return is_ours ? std::optional(run_lab_command(parsed, *command)) : std::nullopt;
  };
}

// The domains or the objectives of the built-in exams that fit the options so far.
std::vector<std::string> exam_topics(const OpenValue& value) {
  const bool wants_objectives = value.option == "--objective";
  const std::string track = value.typed("--track");
  const std::string given_domain = value.typed("--domain");
  const auto file = std::ranges::find(built_in_files(), "labs/tracks.yaml", &BuiltInFile::path);
  const auto documents = api::parse_yaml(file->text, file->path).value();
  std::set<std::string> names;
  for (const auto& exam : api::member_of(documents.front().value, "exams").items()) {
    if (!track.empty() && exam.key() != track) continue;
    for (const auto& domain : api::member_of(exam.value(), "domains").items()) {
      if (!wants_objectives) {
        names.insert(domain.key());
      } else if (given_domain.empty() || given_domain == domain.key()) {
        for (const auto& entry : api::member_of(domain.value(), "objectives").items()) names.insert(entry.key());
      }
    }
  }
  return {names.begin(), names.end()};
}

std::vector<std::string> complete_lab_value(const OpenValue& value) {
  if (value.option == "ID") return lab_ids();
  if (value.option == "--domain" || value.option == "--objective") return exam_topics(value);
  if (value.option != "--track") return {};
  if (value.command.starts_with("kubeloop quiz")) return {"kcna", "kcsa"};
  if (value.command == "kubeloop exam standing") return {"cka", "ckad", "cks", "kcna", "kcsa"};
  return {"cka", "ckad", "cks", "kcna"};
}

bool is_exam_task(const std::string& cluster) {
  return cluster.starts_with(lab::kExamPrefix) && lab::is_attempt(cluster) && !lab::is_reopened_task(cluster);
}

bool is_any_lab_under_way() {
  return !lab::attempt_names().empty() || path_exists(exam_file());
}

// The cluster of a lab continues with its broken nodes. Its dead daemons start, which may be the solution.
awaitable<Result<void>> resume_lab(const Env& env, asio::io_context& context, std::string cluster,
                                   simulator::UpOptions& options, Terminal& terminal) {
  auto attempt = lab::load_attempt(cluster);
  if (!attempt) co_return Result<void>();
  const auto record = attempt->directory.read();
  const bool is_stopped = !attempt->has_begun() || (record && living_daemons(*record).empty());
  const lab::Host host{env, context, program_folder()};
  Result<void> done;
  if (!attempt->has_begun()) done = co_await lab::begin_attempt(host, *attempt);
  if (done) done = co_await lab::recover_attempt(host, *attempt);
  options.may_be_broken = is_stopped || !attempt->is_kubeadm();
  if (const std::string loss = lab::describe_loss(*attempt); !loss.empty()) terminal.line("warning: " + loss);
  co_return done;
}

awaitable<http::Response> serve_panel_of_lab(const Env& env, asio::io_context& context, std::string cluster,
                                             http::Request request) {
  const lab::Host host{env, context, program_folder()};
  co_return co_await lab::serve_lab_panel(host, std::move(cluster), std::move(request));
}

std::vector<std::string> lab_directories_at(const std::string& path) {
  auto labs = lab::lab_folders(path);
  std::erase_if(labs, [](const std::string& folder) { return !lab::looks_like_lab(folder); });
  return labs;
}

Result<std::vector<simulator::LintFinding>> lint_lab_directories(const std::set<std::string>& directories) {
  std::vector<simulator::LintFinding> found;
  std::map<std::string, lab::Tracks> tracks;  // by the folder above a lab, which may have a tracks.yaml
  for (const auto& folder : directories) {
    const std::string above = (std::filesystem::path(folder) / "..").lexically_normal();
    if (!tracks.contains(above)) {
      const auto read = tracks_for_lab(folder);
      if (!read) return failure(read.error());
      tracks[above] = *read;
    }
    std::ranges::move(lab::lint_lab_folder(folder, tracks[above]), std::back_inserter(found));
  }
  return found;
}

}  // namespace

void register_labs_commands(CommandFeatures& features) {
  features.commands.push_back({"export", define_learning_commands});
  features.output_rules.push_back({.command = "lab solution", .is_verbatim = true, .is_data = true});
  for (const char* command :
       {"lab list", "lab results", "lab play", "exam standing", "exam review", "quiz status", "quiz play"})
    features.output_rules.push_back({.command = command, .is_paged = true});
  features.completions.push_back(complete_lab_value);
  features.labs = LabSupport{.is_lab = lab::is_attempt,
                             .is_exam = is_exam_task,
                             .cluster_in_environment = lab::attempt_in_environment,
                             .is_any_under_way = is_any_lab_under_way,
                             .resume = resume_lab,
                             .serve_panel = serve_panel_of_lab,
                             .directories_at = lab_directories_at,
                             .directory_of_file = lab::lab_of_file,
                             .lint_labs = lint_lab_directories,
                             .lint_file_without_kind = lab::lint_file_without_kind};
}

}  // namespace kubeloop::cli
