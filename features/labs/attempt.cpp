// Begins, finds and ends attempts at labs: their files and their processes.
#include "features/labs/attempt.hpp"

#include <fmt/format.h>

#include <csignal>
#include <filesystem>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/credentials.hpp"
#include "clusters/launcher/moved_state.hpp"
#include "features/labs/daemons/daemon_lab.hpp"
#include "features/labs/daemons/handover.hpp"
#include "features/labs/node_console.hpp"
#include "features/labs/own_files.hpp"
#include "features/labs/steps.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::lab {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StepProgress, passed, output, warnings)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Progress, folder, seed, started, hints, saw_solution, saw_play, answers)

namespace {

namespace fs = std::filesystem;
using simulator::ClusterDirectory;

// Format 2 adds the review of a reopened task, which an older kubeloop would take for a task of a running exam.
constexpr int kAttemptFormat = 2;
constexpr Duration kProcessTimeout = 10s, kKubeletTimeout = 1min;
const simulator::Progress kQuiet = [](const std::string&) {};

void make_empty(const std::string& folder) {
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  for (const auto& entry : fs::directory_iterator(folder, ignored)) fs::remove_all(entry.path(), ignored);
}

// A folder comes before the files in it.
Result<void> write_work_files(const Attempt& attempt) {
  if (auto kept = set_own_files_aside(attempt); !kept) return kept;
  std::error_code ignored;  // writing will fail
  fs::create_directory(attempt.work_folder(), ignored);
  for (const auto& [name, file] : attempt.lab.files) {
    const std::string path = attempt.work_folder() + "/" + name;
    if (name.ends_with('/')) {
      fs::create_directories(path, ignored);
    } else if (auto written = simulator::write_file(path, file.bytes, file.is_executable ? 0700 : 0600); !written) {
      return written;
    }
  }
  return {};
}

// From now on, whatever an interruption leaves counts as an attempt that must begin anew.
Result<void> mark_not_begun(const ClusterDirectory& directory) {
  return std::remove(directory.file("kubeconfig").c_str()) == 0 ? sync_path(directory.path()) : Result<void>();
}

Result<void> write_situation(const Attempt& attempt, const Situation& situation) {
  const ClusterDirectory& directory = attempt.directory;
  std::error_code ignored;
  directory.remove_leftovers();
  for (const char* file : {"cluster.json", simulator::kLossFile}) fs::remove(directory.file(file), ignored);
  for (const char* folder : {"data", "logs"}) make_empty(directory.file(folder));
  std::map<std::string, std::string> files = {{"start.json", start_text(situation)}};
  if (!situation.containers.empty()) files["data/containers"] = situation.containers;
  for (const auto& [name, setup] : situation.cluster.components) {
    if (setup.is_off) files["logs/" + name + ".log"] = "Killed\n";
  }
  for (const auto& [name, text] : files) {
    if (auto written = simulator::write_file(directory.file(name), text); !written) return written;
  }
  if (auto written = write_work_files(attempt); !written) return written;
  if (auto saved = attempt.save(); !saved) return saved;
  return simulator::write_database(situation.objects, directory.file("data"));
}

// The nodes are Ready from the start, but logs and exec work only when their kubelets have reported.
awaitable<Result<void>> wait_for_kubelets(Host host, std::string cluster, int silent_nodes) {
  auto hub = simulator::connect_to_cluster(host.env, host.context, cluster);
  if (!hub) co_return failure(hub.error());
  client::ApiClient client(**hub, client::ClientIdentity{"kubeloop"});
  const std::string mark = '"' + std::string(kNoKubelet) + '"';
  for (const Instant deadline = host.env.clock.now() + kKubeletTimeout; host.env.clock.now() < deadline;) {
    const auto nodes = co_await client.list(api::kNodes, client::ListOptions());
    if (!nodes) co_return failure(nodes.error());
    int left = 0;
    for (auto at = nodes->find(mark); at != std::string::npos; at = nodes->find(mark, at + 1)) ++left;
    if (left <= silent_nodes) co_return Result<void>();
    co_await sleep_for(host.env, 10ms);
  }
  co_return failure(504, "Timeout", "the kubelets of the lab do not report");
}

}  // namespace

std::string state_folder() {
  return simulator::clusters_root();
}

bool Attempt::is_kubeadm() const {
  return lab.is_kubeadm;
}

bool Attempt::has_begun() const {
  std::error_code ignored;
  return directory.exists() && fs::exists(kubeconfig(), ignored);
}

Result<void> Attempt::save() const {
  nlohmann::json file = progress;
  file["format"] = is_reopened() ? kAttemptFormat : 1;
  if (lab.release) file["kubernetesVersion"] = lab.release->text();
  if (!lab.steps.empty()) file["steps"] = progress.steps;
  if (is_reopened()) file["review"] = progress.review;
  return simulator::write_file(directory.file("attempt.json"), file.dump(2) + "\n");
}

Result<void> Attempt::take_hint() {
  progress.hints = std::min(progress.hints + 1, static_cast<int>(lab.hints.size()));
  return save();
}

Result<Attempt> plan_attempt(const std::string& cluster, const std::string& folder, std::uint64_t seed,
                             const Tracks* tracks) {
  auto lab = load_lab(folder, seed, tracks);
  if (!lab) return failure(lab.error());
  auto directory = ClusterDirectory::of(cluster);
  if (!directory) return failure(directory.error());
  if (directory->exists() && !is_attempt(cluster)) {
    return failure(409, "Conflict",
                   "the lab needs the name of your cluster \"" + cluster + "\"; `kubeloop down --name " + cluster +
                       "` removes that");
  }
  if (cluster.starts_with(kLabPrefix)) lab->id = cluster.substr(std::string_view(kLabPrefix).size());
  if (cluster.starts_with(kExamPrefix)) {
    if (lab->has_steps) return failure(400, "BadRequest", folder + ": a lab with steps cannot be a task of an exam");
    const std::string number = cluster.substr(std::string_view(kExamPrefix).size());
    lab->id = "task " + number;
    lab->title = "Task " + number;
  }
  return Attempt{*directory, std::move(*lab), Progress{fs::absolute(folder).string(), seed}};
}

Result<Attempt> load_attempt(const std::string& cluster) {
  if (!is_attempt(cluster))
    return failure(404, "NotFound",
                   cluster + " is not running; run the `export` command of the lab that you want, or add its ID");
  auto progress = load_progress(*ClusterDirectory::of(cluster));
  if (!progress) return failure(progress.error());
  auto attempt = plan_attempt(cluster, progress->folder, progress->seed);
  if (attempt && progress->steps.present() >= std::max<std::size_t>(attempt->lab.steps.size(), 1))
    return failure(409, "Conflict", "the lab no longer has your step; run `kubeloop lab stop`, and start it again");
  if (attempt && !attempt->lab.is_release_fixed) attempt->lab.release = progress->release;
  if (attempt) attempt->progress = std::move(*progress);
  return attempt;
}

Result<Progress> load_progress(const ClusterDirectory& directory) {
  const std::string path = directory.file("attempt.json");
  try {
    const auto file = nlohmann::json::parse(simulator::read_file(path).value_or(""));
    if (auto known = api::check_format_mark(file, path, kAttemptFormat); !known) return failure(known.error());
    auto progress = file.get<Progress>();
    progress.folder = simulator::in_present_state_directory(progress.folder);
    progress.steps = file.value("steps", StepProgress());
    progress.review = file.value("review", std::int64_t{0});
    if (const auto release = parse_release(file.value("kubernetesVersion", ""))) progress.release = *release;
    return progress;
  } catch (const nlohmann::json::exception&) {
    return failure(500, "InternalError", path + " is damaged; run `kubeloop lab stop`, and start the lab again");
  }
}

std::vector<std::string> attempt_names() {
  std::vector<std::string> names;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(state_folder(), ignored)) {
    if (is_attempt(entry.path().filename())) names.push_back(entry.path().filename());
  }
  std::ranges::sort(names);
  return names;
}

std::string attempt_in_environment() {
  const char* variable = std::getenv("KUBECONFIG");
  const fs::path path = variable ? variable : "";
  std::error_code ignored;
  const bool is_ours =
      path.filename() == "kubeconfig" && fs::equivalent(path.parent_path().parent_path(), state_folder(), ignored);
  return is_ours ? path.parent_path().filename().string() : "";
}

bool is_attempt(const std::string& cluster) {
  const auto directory = ClusterDirectory::of(cluster);
  std::error_code ignored;
  return directory && fs::exists(directory->file("attempt.json"), ignored);
}

bool is_reopened_task(const std::string& cluster) {
  if (!cluster.starts_with(kExamPrefix) || !is_attempt(cluster)) return false;
  const auto progress = load_progress(*ClusterDirectory::of(cluster));
  return progress && progress->review != 0;
}

awaitable<Result<void>> begin_attempt(Host host, Attempt& attempt) {
  const auto situation = run_setup(attempt.lab, attempt.progress.seed, host.env.clock.wall());
  if (!situation) co_return failure(situation.error());
  co_return co_await begin_attempt(host, attempt, *situation);
}

awaitable<Result<void>> begin_attempt(Host host, Attempt& attempt, const Situation& situation) {
  const ClusterDirectory& directory = attempt.directory;
  if (auto made = directory.create(); !made) co_return made;
  const auto lock = simulator::DirectoryLock::acquire(directory);
  if (!lock) co_return failure(lock.error());
  const auto before = directory.read();
  if (auto marked = mark_not_begun(directory); !marked) co_return marked;
  if (before) co_await kill_daemons(host.env, *before);
  Progress& progress = attempt.progress;
  if (progress.started == 0) progress.started = host.env.clock.wall().time_since_epoch() / 1s;
  progress.answers.clear();
  progress.steps = StepProgress();
  progress.saw_solution |= std::exchange(progress.saw_play, false);
  if (auto written = write_situation(attempt, situation); !written) co_return written;

  simulator::UpOptions options = situation.cluster;
  options.store = simulator::StoreOptions();  // the situation has been written into SQLite
  options.preferred_port = before ? before->port : simulator::find_free_port();
  options.bin_dir = host.bin_dir;
  for (const auto& flag : attempt.lab.apiserver_flags) options.apiserver_flags.push_back(flag.text);
  options.flags_folder = attempt.work_folder();
  options.dies_with_parent = attempt.is_trial();
  options.components["kubelet-sim"].flags.push_back({"resume", directory.file("data/containers")});
  options.components["apiserver"].flags.push_back({"call-webhook-urls", "false"});  // a lab calls no server
  auto record = co_await simulator::start_cluster(host.env, host.context, directory, options, kQuiet);
  if (!record) co_return failure(record.error());
  const bool has_kubelets = !record->off.contains("kubelet-sim");
  record->off.clear();  // to the learner they are dead, and `kubeloop up` starts them
  if (auto written = directory.write(*record); !written) co_return written;
  const auto config = simulator::admin_kubeconfig(directory, simulator::server_url(*record), false);
  if (!config) co_return failure(config.error());
  auto ready = co_await wait_for_kubelets(host, directory.name(), situation.silent_nodes);
  DaemonLab cluster(host, attempt);
  if (ready) ready = co_await prepare_nodes(cluster);
  if (ready) ready = co_await begin_first_step(cluster);
  if (ready && has_kubelets) ready = co_await save_daemon_nodes(host.env, host.context, directory);
  if (ready) ready = simulator::write_file(attempt.kubeconfig(), *config);  // last: now the attempt has begun
  if (ready) co_return sync_path(directory.path());
  co_await kill_daemons(host.env, *record);
  co_return ready;
}

std::string describe_down_components(const Attempt& attempt) {
  std::string lines;
  auto record = attempt.directory.read();
  if (!record) return lines;
  const bool is_kubeadm = attempt.is_kubeadm();
  for (const std::string name : simulator::kDaemons) {
    if (is_kubeadm && name != "kubelet-sim") continue;
    const simulator::ProcessId process = record->daemons[name].process;
    const auto state = simulator::state_of(process);
    if (state == simulator::ProcessState::kFrozen) {
      lines += fmt::format("The {} of this lab is frozen; `kill -CONT {}` lets it continue.\n", name, process.pid);
    } else if (state != simulator::ProcessState::kRunning && is_kubeadm) {
      lines += "The nodes of this lab are switched off; `kubeloop lab task` switches them on.\n";
    } else if (state != simulator::ProcessState::kRunning) {
      lines += fmt::format("The {} of this lab is down; `kubeloop up --name {}` starts it.\n", name,
                           attempt.directory.name());
    }
  }
  return lines;
}

awaitable<Result<void>> end_attempt(Host host, std::string cluster) {
  if (!is_attempt(cluster)) co_return Result<void>();
  const ClusterDirectory directory = *ClusterDirectory::of(cluster);
  const auto lock = simulator::DirectoryLock::acquire(directory);
  if (!lock) co_return failure(lock.error());
  const auto record = directory.read();
  if (auto marked = mark_not_begun(directory); !marked) co_return marked;
  if (record) co_await kill_daemons(host.env, *record);
  if (auto removed = directory.remove(simulator::ClusterRecord()); !removed) co_return removed;
  const bool is_of_learner = cluster.starts_with(kLabPrefix) || cluster.starts_with(kExamPrefix);
  if (is_of_learner) {
    // Without its lab, all files of an attempt count as the learner's.
    if (const auto attempt = load_attempt(cluster)) remove_lab_files(attempt->work_folder(), attempt->lab);
  }
  std::error_code error;
  // While attempt.json is there, a repeated command finds what is left.
  for (const auto& entry : fs::directory_iterator(directory.path(), error)) {
    const fs::path name = entry.path().filename();
    const bool stays = is_of_learner && (name == kWorkDirectory || name == kKeptDirectory);
    if (name != "attempt.json" && !stays) fs::remove_all(entry.path(), error);
  }
  fs::remove(directory.file("attempt.json"), error);
  if (!error && fs::is_empty(directory.path(), error)) fs::remove(directory.path(), error);
  if (error) co_return failure(500, "InternalError", directory.path() + ": " + error.message());
  co_return Result<void>();
}

awaitable<void> kill_daemons(const Env& env, simulator::ClusterRecord record) {
  for (const auto& [name, daemon] : record.daemons) simulator::send_signal(daemon.process, SIGKILL);
  for (const auto& [name, daemon] : record.daemons) {
    co_await simulator::wait_until_gone(env, daemon.process, kProcessTimeout);
    simulator::exit_code_of(daemon.process);
  }
}

}  // namespace kubeloop::lab
