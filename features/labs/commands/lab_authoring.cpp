// `kubeloop lab` for teachers: new and lint.
#include <fmt/format.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "features/labs/commands/lab_commands.hpp"
#include "features/labs/killercoda/scenario.hpp"
#include "features/labs/killercoda/trial.hpp"
#include "features/labs/mutants/lab_mutants.hpp"
#include "features/labs/virtual-time/mutant_trials.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "features/labs/virtual-time/virtual_trials.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/editor_schemas.hpp"

namespace kubeloop::cli {
namespace {

// What `lab lint` has found out about a lab whose files and solutions have no mistakes.
struct Linted {
  std::string proven;  // in words
  bool is_skipped = false;
  std::string problem = "";                  // with its mutants
  nlohmann::ordered_json mutants = nullptr;  // with --mutate
};

std::string proven_by(const std::vector<lab::Solution>& tried) {
  if (tried.front().file != lab::kOwnSolution) return "100 % after " + tried.front().file;
  const auto right = std::ranges::count_if(tried, &lab::Solution::is_right) - 1;
  const std::string others =
      fmt::format("; the others are graded fairly: {} right, {} wrong", right, std::ssize(tried) - right - 1);
  return "0 % before its solution, 100 % after it" + (tried.size() > 1 ? others : "");
}

Linted with_mutants(const lab::Lab& read, const std::string& proven, const lab::MutantResults& results) {
  const std::string counts = fmt::format(
      "{} of {} mutants tried: {} lose points, {} recorded, {} survive", results.tried, results.derived,
      results.tried - results.recorded - results.survivors.size(), results.recorded, results.survivors.size());
  Linted linted{proven.empty() ? counts : proven + "; " + counts};
  linted.mutants = {{"derived", results.derived}, {"tried", results.tried}, {"recorded", results.recorded}};
  auto& survivors = linted.mutants["survivors"] = nlohmann::ordered_json::array();
  for (const auto& one : results.survivors) {
    survivors.push_back(
        {{"id", one.id}, {"file", one.file}, {"line", one.line}, {"before", one.before}, {"after", one.after}});
    linted.problem += lab::describe_mutant(read, one, "earns all points") + "\n";
  }
  for (const auto& line : results.stale_records) linted.problem += line + "\n";
  if (!linted.problem.empty()) linted.problem += read.folder + ": " + counts;
  if (!results.survivors.empty())
    linted.problem += fmt::format("; make a check notice each, or record it in {}", lab::kMutantRecords);
  return linted;
}

void try_transcript(LabCall& call, const lab::LabStart& start, const lab::TrialPlan& plan) {
  const auto text = lab::record_transcript(start);
  if (!text) {
    call.terminal.line(fmt::format("{}/{}:1: warning: learners will see no output of this solution: {}",
                                   start.lab.folder, lab::kOwnSolution, text.error().message()));
    return;
  }
  plan.note("learners see this solution:");
  for (const auto line : split(trim(*text), '\n')) plan.note(concatenated({"| ", line}));
}

Result<Linted> lint_in_virtual_time(LabCall& call, const lab::Lab& read, const lab::TrialPlan& plan) {
  const LabCommand& command = call.command;
  if (std::string obstacle = lab::virtual_obstacle(read); !obstacle.empty()) return Linted{std::move(obstacle), true};
  const auto start = lab::prepare_lab(lab::with_details(read), plan.seed);
  if (!start) return failure(start.error());
  std::string proven;
  if (!command.tries_mutants || command.only.empty()) {
    if (auto tried = lab::try_lab_in_virtual_time(*start, plan); !tried) return failure(tried.error());
    proven = proven_by(plan.solutions) + " (in virtual time)";
    if (plan.breaks_constraints) try_transcript(call, *start, plan);
  }
  if (!command.tries_mutants) return Linted{proven};
  const auto results = lab::try_mutants(*start, command.only, plan.note);
  if (!results) return failure(results.error());
  return with_mutants(read, proven, *results);
}

awaitable<Result<Linted>> lint_on_daemons(LabCall& call, const lab::Lab& read, lab::TrialPlan plan) {
  if (const std::string program = lab::missing_program(read); !program.empty())
    co_return Linted{"needs " + program, true};
  const LabCommand& command = call.command;
  const Instant began = call.host.env.clock.now();
  call.terminal.line(fmt::format(
      "note: running the commands of solution.sh, solutions/{} and brokenBy on this machine, with your permissions: {}",
      command.tries_mutants ? ", their mutants" : "", read.folder));
  const auto proven = [&] {
    return fmt::format("{} ({:.1f} s)", proven_by(plan.solutions), (call.host.env.clock.now() - began) / 1.0s);
  };
  if (!command.tries_mutants) {
    const auto tried = co_await lab::try_lab(call.host, read, plan);
    if (!tried) co_return failure(tried.error());
    co_return Linted{proven()};
  }
  if (!command.only.empty()) plan.solutions.resize(1);
  const auto results = co_await lab::try_mutants_on_daemons(call.host, read, plan, command.only);
  if (!results) co_return failure(results.error());
  co_return with_mutants(read, command.only.empty() ? proven() : "", *results);
}

awaitable<Result<void>> prove(lab::LabCluster& cluster, const lab::killercoda::Reporter& reporter,
                              Result<lab::killercoda::Proof>& proof) {
  proof = co_await lab::killercoda::try_scenario(cluster, reporter);
  co_return Result<void>();
}

Result<lab::killercoda::Proof> prove_in_virtual_time(const lab::Lab& read, const lab::killercoda::Reporter& reporter) {
  const auto start = lab::prepare_lab(read, 1);
  if (!start) return failure(start.error());
  Result<lab::killercoda::Proof> proof;
  const auto ran =
      lab::run_virtual_lab(*start, [&](lab::VirtualLab& cluster) { return prove(cluster, reporter, proof); });
  if (!ran) return failure(ran.error());
  return proof;
}

awaitable<Result<Linted>> lint_killercoda(LabCall& call, std::string folder) {
  auto read = lab::killercoda::load(folder);
  if (!read) co_return failure(read.error());
  read->choose_release(call.command.release);
  lab::killercoda::Reporter reporter;
  reporter.warn = [&call](const std::string& line) { call.terminal.line("warning: " + line); };
  reporter.note = [&call](const std::string& line) {
    if (call.command.is_verbose && call.command.output != "json") print_text("   " + line + "\n");
  };
  for (const auto& warning : read->warnings) reporter.warn(warning);
  if (call.command.is_static) co_return Linted{"its scripts need nothing that is known to be missing"};
  if (call.command.tries_mutants) co_return Linted{"a Killercoda scenario has no mutants", true};
  Result<lab::killercoda::Proof> proof;
  if (call.command.is_virtual) {
    proof = prove_in_virtual_time(*read, reporter);
  } else {
    proof = co_await lab::killercoda::try_on_daemons(call.host, *read, reporter);
  }
  if (!proof) co_return failure(proof.error());
  if (!proof->untried.empty()) co_return Linted{proof->untried, true};
  if (proof->checked == 0) co_return Linted{"its steps start; it has no verify script"};
  co_return Linted{"each verify script fails before the commands of its step, and passes after them"};
}

awaitable<Result<Linted>> lint_one_lab(LabCall& call, std::string folder) {
  if (lab::killercoda::is_scenario(folder)) co_return co_await lint_killercoda(call, folder);
  const auto tracks = tracks_for_lab(folder, call.command.labs);
  if (!tracks) co_return failure(tracks.error());
  lab::TrialPlan plan;
  plan.seed = call.command.seed.value_or(1);
  plan.jobs = call.command.jobs;
  plan.breaks_constraints = call.command.only.empty() || std::filesystem::path(call.command.only).stem() == "solution";
  auto read = lab::load_lab(folder, plan.seed, &*tracks);
  if (!read) co_return failure(read.error());
  read->choose_release(call.command.release);
  if (call.command.release && read->release != call.command.release)
    call.terminal.line(fmt::format("note: {} is tried on the kubernetesVersion of its lab.yaml", read->folder));
  if (auto linted = lab::lint_scenarios(*read); !linted) co_return failure(linted.error());
  auto solutions = lab::solutions_to_try(*read, call.command.tries_mutants ? "" : call.command.only);
  if (!solutions) co_return failure(solutions.error());
  plan.solutions = std::move(*solutions);
  if (auto sound = lab::check_mutant_records(*read); !sound) co_return failure(sound.error());
  for (const auto& check : read->checks) {
    if (check.weight > 0 || !check.broken_by.empty() || std::holds_alternative<lab::HealthCheck>(check.what)) continue;
    call.terminal.line(
        fmt::format("{}/checks.yaml:{}: warning: without \"brokenBy\", nothing proves that this constraint can fail",
                    read->folder, check.line));
  }
  if (call.command.is_static) co_return Linted{"its files can be read"};
  plan.note = [&call](const std::string& line) {
    if (call.command.is_verbose && call.command.output != "json") print_text("   " + line + "\n");
  };
  const LabCommand& command = call.command;
  const std::string obstacle = lab::virtual_obstacle(*read);
  const bool prefers_virtual = obstacle.empty() && (command.tries_mutants || !command.allows_host_access);
  if (command.is_virtual || prefers_virtual) co_return lint_in_virtual_time(call, *read, plan);
  if (!command.allows_host_access) {
    co_return failure(403, "Forbidden",
                      fmt::format("{}: {}; if you trust its scripts to run on this machine, add --allow-host-access",
                                  read->folder, obstacle));
  }
  co_return co_await lint_on_daemons(call, *read, std::move(plan));
}

}  // namespace

awaitable<Result<int>> lab_new(LabCall& call) {
  namespace fs = std::filesystem;
  const fs::path folder = (fs::path(call.command.folder) / "").parent_path();
  if (auto valid = lab::check_lab_id(folder.filename()); !valid) co_return failure(valid.error());
  if (const auto unpacked = catalogue_of(call.command); !unpacked) co_return failure(unpacked.error());
  std::error_code error;
  if (fs::exists(folder, error)) co_return failure(409, "Conflict", folder.string() + " exists already");
  const fs::path draft = folder.parent_path() / (kDraftPrefix + folder.filename().string());
  fs::remove_all(draft, error);  // of an interrupted command
  fs::create_directories(draft, error);
  const std::string labs = path_exists(own_labs_folder() + "/_template") ? own_labs_folder() : built_in_folder("labs");
  if (!error) fs::copy(labs + "/_template", draft, fs::copy_options::recursive, error);
  if (error) co_return failure(500, "InternalError", folder.string() + ": " + error.message());
  if (auto added = add_editor_schemas(draft); !added) co_return failure(added.error());
  if (auto moved = rename_durably(draft, fs::absolute(folder)); !moved) co_return failure(moved.error());
  fmt::print(
      "{0} is a small lab that works; see `kubeloop help labs`. Next:\n  kubeloop lab lint {0}\n  kubeloop lab "
      "start {1} --labs {2}\n",
      folder.string(), folder.filename().string(), folder.has_parent_path() ? folder.parent_path().string() : ".");
  co_return 0;
}

awaitable<Result<int>> lab_lint(LabCall& call) {
  const auto folders = lab::lab_folders(call.command.folder);
  if (folders.empty())
    co_return failure(404, "NotFound",
                      call.command.folder + ": there is no lab.yaml or index.json in it or in its subdirectories");
  int code = 0;
  auto labs = nlohmann::ordered_json::array();
  for (const auto& folder : folders) {
    const auto linted = co_await lint_one_lab(call, folder);
    const std::string problem = linted ? linted->problem : linted.error().message();
    if (!problem.empty()) code = 1;
    labs.push_back({{"folder", folder}, {"ok", problem.empty()}});
    if (!problem.empty()) labs.back()["problem"] = problem;
    if (linted && linted->is_skipped) labs.back()["skipped"] = linted->proven;
    if (linted && !linted->mutants.is_null()) labs.back()["mutants"] = linted->mutants;
    if (call.command.output == "json") continue;
    if (problem.empty()) print_text(folder + (linted->is_skipped ? ": skipped: " : ": ok, ") + linted->proven + "\n");
    if (!problem.empty()) print_text(problem + "\n");
  }
  if (call.command.output == "json") print_json({{"labs", labs}});
  co_return code;
}

}  // namespace kubeloop::cli
