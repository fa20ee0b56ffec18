// `kubeloop envtest`: prints a folder for $KUBEBUILDER_ASSETS. Also the entry points of the programs in that folder.
#include "features/operators/commands/envtest.hpp"

#include <fmt/format.h>
#include <sys/auxv.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "clusters/launcher/cluster_up.hpp"
#include "features/operators/commands/envtest_report.hpp"
#include "features/operators/envtest/missing_features.hpp"
#include "features/operators/envtest/plan.hpp"
#include "features/operators/envtest/supervisor.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/commands.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/version_option.hpp"
#include "libs/base/version.hpp"

namespace kubeloop::cli {
namespace {

constexpr int kNoSuchProgram = 127;

// envtest passes --unsafe-no-fsync only if a line of the help begins with it.
constexpr const char* kEtcdHelp = R"(kubeloop's stand-in for etcd: it keeps the folder of the API server's objects.

  --data-dir DIR              that folder
  --listen-client-urls URLS   where it answers /health, by plain HTTP
  --unsafe-no-fsync           a power loss may damage the data

All other flags of etcd are ignored.
)";

bool asks_for(const api::GivenFlags& flags, std::string_view name) {
  return !api::last_value(flags, name).empty();
}

awaitable<int> serve_as_etcd(const Env& env, boost::asio::io_context& context, api::GivenFlags flags) {
  try {
    const auto served = co_await simulator::stand_in_for_etcd(env, context, std::move(flags));
    if (!served) co_return Terminal().fail(served.error());
  } catch (const boost::system::system_error& error) {
    if (error.code() != asio::error::operation_aborted) throw;
  }
  co_return 0;
}

int run_as_etcd(const api::GivenFlags& flags) {
  if (asks_for(flags, "help") || asks_for(flags, "version")) {
    print_text(asks_for(flags, "help") ? kEtcdHelp : version_line() + "\n");
    return 0;
  }
  return run_real([&](const Env& env, boost::asio::io_context& context) { return serve_as_etcd(env, context, flags); });
}

// Returns only if it fails.
int become_apiserver(const api::GivenFlags& flags) {
  auto words = api::flag_words(flags);
  words.insert(words.begin(), simulator::daemon_program(program_folder(), "apiserver"));
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (auto& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  execv(pointers[0], pointers.data());
  Terminal().error(words[0] + ": " + std::strerror(errno));
  return kNoSuchProgram;
}

// Without components or reports, it only replaces the suite's `flags` with those for the hub, and says so in
// `is_left_to_hub`.
awaitable<int> prepare_or_supervise(const Env& env, boost::asio::io_context& context, simulator::EnvtestParts parts,
                                    std::string reports, api::GivenFlags* flags, bool* is_left_to_hub) {
  const auto etcd = co_await simulator::ask_etcd_stand_in(env, context, api::last_value(*flags, "etcd-servers"));
  if (!etcd) co_return Terminal().fail(etcd.error());
  const auto& folder = *etcd;
  *flags = simulator::envtest_hub_flags(*flags, folder, parts);
  *is_left_to_hub = parts.is_empty() && reports.empty();
  if (*is_left_to_hub) co_return 0;
  simulator::EnvtestPlane plane;
  plane.hub = *flags;
  plane.parts = std::move(parts);
  plane.bin_dir = program_folder();
  // The suite removes the folder of its etcd, also after SIGKILL.
  plane.scratch = folder ? folder->path : std::filesystem::temp_directory_path().string();
  EnvtestReport report(env);
  if (!reports.empty()) {
    plane.on_start = [&report](std::unique_ptr<http::Transport> admin) { report.start(std::move(admin)); };
    plane.before_stop = [&report, &reports] { return report.finish(reports); };
  }
  const auto code = co_await simulator::supervise_envtest(env, context, std::move(plane));
  co_return code ? *code : Terminal().fail(code.error());
}

int run_as_apiserver(const std::string& link, api::GivenFlags flags) {
  const KubernetesRelease release = simulator::release_beside(link);
  if (release != KubernetesRelease() && asks_for(flags, "version")) {
    print_text(fmt::format("Kubernetes {}\n", release.build()));
    return 0;
  }
  if (asks_for(flags, "help") || asks_for(flags, "version")) return become_apiserver(flags);
  if (release != KubernetesRelease()) flags.insert(flags.begin(), {"kubernetes-version", release.text()});
  const auto parts = simulator::parts_beside(link);
  if (!parts) return Terminal().fail(parts.error());
  for (const auto& warning : simulator::drop_missing_features(flags)) Terminal().line("warning: " + warning);
  bool is_left_to_hub = false;
  const int code = run_real([&](const Env& env, boost::asio::io_context& context) {
    return prepare_or_supervise(env, context, *parts, simulator::reports_beside(link), &flags, &is_left_to_hub);
  });
  return is_left_to_hub ? become_apiserver(flags) : code;
}

}  // namespace

void define_envtest(CommandLine& line, EnvtestCommand& command) {
  auto envtest =
      line.add_command("envtest", "run an operator's envtest suite on kubeloop: prints KUBEBUILDER_ASSETS");
  envtest.set_examples(
      "KUBEBUILDER_ASSETS=$(kubeloop envtest) go test ./...\n"
      "kubeloop envtest --with controllers,scheduler,kubelets");
  const auto check = [](const std::string& text) {
    const auto parts = simulator::parse_envtest_parts(text);
    return parts ? "" : parts.error().message();
  };
  envtest.add("--with", command.with, "also run controllers, scheduler, kubelets, or single controllers by name")
      .checked(check, "PART,...");
  add_version_option(envtest, command.release, "the version of Kubernetes");
  envtest.add("--report-dir", command.reports, "each API server leaves an HTML report in this directory");
  envtest.add("--dir", command.folder, "create the links here (default: in kubeloop's state directory)").named("DIR");
}

int run_envtest(const EnvtestCommand& command) {
  std::error_code ignored;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", ignored);
  std::error_code error;
  const std::string reports = command.reports.empty() ? "" : std::filesystem::absolute(command.reports, error).string();
  if (!reports.empty()) std::filesystem::create_directories(reports, error);
  if (error) return Terminal().fail(Status(500, "InternalError", command.reports + ": " + error.message()));
  if (const auto checked = reports.empty() ? Result<void>() : check_result_directory(reports); !checked)
    return Terminal().fail(checked.error());
  const auto folder = simulator::make_envtest_assets(
      {program.string(), command.with, command.folder, command.release.value_or(KubernetesRelease()), reports});
  if (!folder) return Terminal().fail(folder.error());
  fmt::print("{}\n", *folder);  // a path, which must not be escaped
  return 0;
}

std::optional<int> run_stand_in(int argc, char** argv) {
  if (argc < 1) return std::nullopt;
  const auto name = std::filesystem::path(argv[0]).filename();
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (name == "etcd") return run_as_etcd(simulator::split_etcd_flags(words));
  if (name == "kube-apiserver") {
    // argv[0] lacks the folder if the link was found on the PATH.
    const auto* link = reinterpret_cast<const char*>(getauxval(AT_EXECFN));  // NOLINT(performance-no-int-to-ptr)
    return run_as_apiserver(link ? link : argv[0], api::split_flags(words));
  }
  if (name != "kubectl") return std::nullopt;
  Terminal().error("no kubectl was on the PATH; install one, and run `kubeloop envtest` again");
  return kNoSuchProgram;
}

}  // namespace kubeloop::cli
