// `kubeloop lab` for teachers: new, lint and results.
#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "kubeloop/lab_commands.hpp"
#include "lab-runner/handed_in.hpp"

namespace kubeloop::cli {
namespace {

awaitable<Result<void>> lint_one_lab(LabCall& call, std::string folder) {
  LabCommand beside = call.command;
  beside.labs.push_back(
      std::filesystem::path(folder + "/..").lexically_normal().string());  // it may have a tracks.yaml
  const auto catalogue = catalogue_of(beside);
  if (!catalogue) co_return failure(catalogue.error());
  auto attempt =
      lab::plan_attempt(fmt::format("lint-{}", getpid()), folder, call.command.seed.value_or(1), &catalogue->tracks);
  if (!attempt) co_return failure(attempt.error());
  if (auto linted = lab::lint_scenarios(attempt->lab); !linted) co_return linted;
  for (const auto& check : attempt->lab.checks) {
    if (check.weight > 0 || !check.broken_by.empty()) continue;
    call.terminal.line(
        fmt::format("{}/checks.yaml:{}: warning: without \"brokenBy\", nothing proves that this constraint can fail",
                    attempt->lab.folder, check.line));
  }
  if (call.command.is_static) co_return Result<void>();
  call.terminal.line("note: running the commands of solution.sh and brokenBy on this machine, with your rights: " +
                     folder);
  auto note = [&](const std::string& sentence) {
    if (call.command.is_verbose && call.command.output != "json") print_text("   says: " + sentence + "\n");
  };
  co_return co_await lab::try_lab(call.host, std::move(*attempt), note);
}

// Every result that was handed in, not only the best of each learner.
nlohmann::ordered_json class_json(const std::vector<lab::Outcome>& outcomes) {
  auto results = nlohmann::ordered_json::array();
  for (const auto& outcome : outcomes) {
    results.push_back({{"learner", outcome.learner},
                       {"id", outcome.id},
                       {"percent", outcome.percent()},
                       {"sawSolution", outcome.saw_solution()},
                       {"finished", outcome.finished}});
  }
  return {{"results", results}};
}

}  // namespace

awaitable<Result<int>> lab_new(LabCall& call) {
  namespace fs = std::filesystem;
  const fs::path folder = (fs::path(call.command.folder) / "").parent_path();
  if (auto valid = lab::check_lab_id(folder.filename()); !valid) co_return failure(valid.error());
  if (const auto unpacked = catalogue_of(call.command); !unpacked) co_return failure(unpacked.error());
  std::error_code error;
  if (fs::exists(folder, error)) co_return failure(409, "Conflict", folder.string() + " exists already");
  fs::create_directories(folder, error);
  if (!error) fs::copy(own_labs_folder() + "/_template", folder, fs::copy_options::recursive, error);
  if (error) co_return failure(500, "InternalError", folder.string() + ": " + error.message());
  fmt::print(
      "{0} is a small lab that works; docs/labs.md explains its files. Next:\n  kubeloop lab lint {0}\n  kubeloop lab "
      "start {1} --labs {2}\n",
      folder.string(), folder.filename().string(), folder.has_parent_path() ? folder.parent_path().string() : ".");
  co_return 0;
}

awaitable<Result<int>> lab_lint(LabCall& call) {
  const auto folders = lab::lab_folders(call.command.folder);
  if (folders.empty())
    co_return failure(404, "NotFound", call.command.folder + ": there is no lab.yaml in it, or in a folder in it");
  int code = 0;
  auto labs = nlohmann::ordered_json::array();
  for (const auto& folder : folders) {
    const Instant began = call.host.env.clock.now();
    const auto linted = co_await lint_one_lab(call, folder);
    if (!linted) code = 1;
    labs.push_back({{"folder", folder}, {"ok", linted.has_value()}});
    if (!linted) labs.back()["problem"] = linted.error().message;
    if (call.command.output == "json") continue;
    const std::string proven =
        fmt::format("0 % before its solution, 100 % after it ({:.1f} s)", (call.host.env.clock.now() - began) / 1.0s);
    const std::string good = folder + ": ok, " + (call.command.is_static ? "its files can be read" : proven);
    print_text((linted ? good : linted.error().message) + "\n");
  }
  if (call.command.output == "json") print_json({{"labs", labs}});
  co_return code;
}

awaitable<Result<int>> lab_results(LabCall& call) {
  const auto found = lab::read_handed_in(call.command.folder);
  for (const auto& line : found.others) call.terminal.line("note: " + line);
  for (const auto& line : found.damaged) call.terminal.error(line);
  if (found.outcomes.empty())
    co_return failure(
        404, "NotFound",
        call.command.folder +
            ": there is no result in it; learners write one with `kubeloop lab check --report json=FILE`");
  const auto table = lab::class_table(found.outcomes);
  if (call.command.output == "json") {
    print_json(class_json(found.outcomes));
  } else {
    fmt::print("{}", call.command.output == "csv" ? lab::to_csv(table) : lab::to_text(table));
  }
  co_return found.damaged.empty() ? 0 : 1;
}

}  // namespace kubeloop::cli
