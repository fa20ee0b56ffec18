// Copies the files of a container into a folder, and starts a daemon that is confined to it.
#include "features/toolbox/control-plane/local_daemons.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "features/toolbox/control-plane/daemon_rules.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/processes.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/client/component_main.hpp"
#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kMaxTakenBytes = 4 << 20;  // at once
constexpr std::uintmax_t kMaxKeptLogBytes = 10 << 20;

// Reads a file as it grows, and from its beginning when it has become shorter.
class GrowingFile {
 public:
  std::string take(const std::string& path) {
    std::error_code error;
    const auto size = fs::is_regular_file(path, error) ? fs::file_size(path, error) : 0;
    if (error || size < position_) position_ = 0;
    if (error || size == position_) return "";
    std::ifstream file(path, std::ios::binary);
    std::string bytes(std::min<std::size_t>(size - position_, kMaxTakenBytes), '\0');
    file.seekg(static_cast<std::streamoff>(position_)).read(bytes.data(), std::ssize(bytes));
    bytes.resize(static_cast<std::size_t>(file.gcount()));
    position_ += bytes.size();
    return bytes;
  }
  // Keeps the file small. What the writer appends at this very moment is lost.
  void shorten(const std::string& path) {
    std::error_code ignored;
    if (position_ < kMaxKeptLogBytes || fs::file_size(path, ignored) != position_) return;
    fs::resize_file(path, position_ = 0, ignored);
  }

 private:
  std::uintmax_t position_ = 0;
};

// Every path stays below `root`, which has no links.
std::string below_root(const std::string& root, const std::string& path) {
  return root + absolute_path("/", path.substr(0, path.find('\0')));
}

Result<void> export_files(const std::string& root, const std::map<std::string, std::string>& files) {
  std::error_code error;
  fs::create_directories(root, error);
  if (error) return failure(500, "InternalError", root + ": " + error.message());
  for (const auto& [path, text] : files) {  // one that the host refuses is missing for the daemon
    const fs::path copy = below_root(root, path);
    fs::create_directories(path.ends_with('/') ? copy : copy.parent_path(), error);
    if (!path.ends_with('/')) std::ofstream(copy, std::ios::binary) << text;
  }
  return {};
}

class LocalDaemons final : public DaemonHost, public std::enable_shared_from_this<LocalDaemons> {
 public:
  struct Running {
    std::string program, identity;  // both are empty for the store tool and for --help
    ProcessId process;
    int port = 0;
    bool is_listed = false;
  };

  explicit LocalDaemons(LocalDaemonOptions options) : options_(std::move(options)) {
    std::error_code ignored;
    fs::remove_all(in_cluster("data/daemons"), ignored);
    stores_ = newest_store_in(in_cluster("data"));
  }

  bool runs_api_server() const override {
    return std::ranges::any_of(running_, [](const auto& one) { return one.second.program == "apiserver"; });
  }
  Result<std::unique_ptr<HostProcess>> start(const DaemonRequest& request) override;
  Result<std::unique_ptr<HostProcess>> run_store_tool(const std::string& store,
                                                      const std::vector<std::string>& arguments,
                                                      const std::string& input) override;
  Result<std::string> new_store() override {
    if (stores_ == kMaxStores) return too_many_stores();
    std::error_code error;
    fs::create_directories(store_folder(std::to_string(stores_ + 1)), error);
    if (error) return failure(500, "InternalError", "a new store: " + error.message());
    return std::to_string(++stores_);
  }
  std::string newest_store() const override { return std::to_string(stores_); }
  bool has_store(const std::string& store) const override {
    std::error_code ignored;
    const bool is_number = !store.empty() && store.find_first_not_of("0123456789") == std::string::npos;
    return is_number && fs::is_directory(store_folder(store), ignored);
  }

  void forget(int number) {
    const bool is_listed = running_.extract(number).mapped().is_listed;
    std::error_code ignored;
    fs::remove_all(folder_of(number), ignored);
    if (is_listed) write_list();
  }
  std::string folder_of(int number) const { return in_cluster(fmt::format("data/daemons/{}", number)); }
  std::string in_cluster(const std::string& path) const { return options_.folder + "/" + path; }

 private:
  std::string store_folder(const std::string& store) const {
    return store_directory(in_cluster("data"), leading_number(store, 0));
  }
  Result<std::unique_ptr<HostProcess>> launch(DaemonStart start, Running running, const DaemonRequest& request,
                                              const std::string& input);
  void write_list() const;

  LocalDaemonOptions options_;
  std::map<int, Running> running_;
  int started_ = 0, stores_ = 1;
};

class LocalProcess final : public HostProcess {
 public:
  LocalProcess(std::shared_ptr<LocalDaemons> host, int number, const LocalDaemons::Running& running)
      : host_(std::move(host)),
        number_(number),
        process_(running.process),
        program_(running.program),
        is_listed_(running.is_listed) {}
  LocalProcess(const LocalProcess&) = delete;
  // NOLINTNEXTLINE(bugprone-exception-escape): dump() replaces what is not UTF-8, and does not throw
  ~LocalProcess() override {
    if (!exit_code_) kill_child(process_);
    host_->forget(number_);
  }

  std::optional<int> exit_code() override {
    if (const int code = exit_code_ ? -1 : exit_code_of(process_); code >= 0) exit_code_ = code;
    return exit_code_;
  }
  std::string take_output() override { return take_stream("/output"); }
  std::string take_errors() override {
    std::string text = take_stream("/errors");
    if (!text.empty() && is_listed_) add_to_log(text);
    return text;
  }
  std::string take_written(const std::string& path) override {
    const std::string copy = below_root(host_->folder_of(number_) + "/root", path);
    std::string text = files_[copy].take(copy);
    files_[copy].shorten(copy);
    return text;
  }

 private:
  std::string take_stream(const char* name) {
    const std::string path = host_->folder_of(number_) + name;
    std::string text = files_[path].take(path);
    if (!program_.empty()) files_[path].shorten(path);
    return text;
  }
  // For `kubeloop logs`.
  void add_to_log(const std::string& text) const {
    const std::string path = host_->in_cluster("logs/" + program_ + ".log");
    std::error_code missing;
    const bool is_full = fs::file_size(path, missing) > kMaxKeptLogBytes && !missing;
    std::ofstream(path, std::ios::binary | (is_full ? std::ios::trunc : std::ios::app)) << text;
  }

  std::shared_ptr<LocalDaemons> host_;
  int number_;
  ProcessId process_;
  std::string program_;
  bool is_listed_;
  std::optional<int> exit_code_;
  std::map<std::string, GrowingFile> files_;
};

Result<std::unique_ptr<HostProcess>> LocalDaemons::start(const DaemonRequest& request) {
  const bool is_hub = request.component == Component::kApiServer;
  std::set<std::string> identities;
  for (const auto& [number, one] : running_) identities.insert(one.identity);
  Running running{daemon_program(request.component), free_identity(request, identities)};
  const std::string path = options_.programs + "/" + running.program;
  if (asks_for_help(request)) return launch({{path, "--help"}}, Running(), request, "");
  if (auto allowed = check_daemon_request(*this, request); !allowed) return failure(allowed.error());
  const auto marked =
      is_hub ? set_release_of_data(in_cluster("data"), nearest_release(request.version)) : Result<void>();
  if (!marked) return failure(marked.error());
  running.port = is_hub && request.serves_cluster ? options_.api_port : find_free_port();
  running.is_listed = request.is_of_control_plane;
  std::vector<std::string> routes;
  routes.reserve(request.api_addresses.size() + 1);
  for (const auto& address : request.api_addresses) routes.push_back(fmt::format("{}={}", address, options_.api_port));
  if (is_hub) routes.push_back(fmt::format("127.0.0.1:{0}={0}", options_.kubelet_port));
  DaemonStart start;
  start.argv = request.arguments;
  start.argv.insert(start.argv.begin(), path);
  start.environment = {
      {kNodePortVariable, std::to_string(running.port)},
      {kNodeRoutesVariable, fmt::format("{}", fmt::join(routes, ","))},
      {kNodeKeyVariable, in_cluster("credentials/" + (is_hub ? "kubelet-sim" : running.program) + ".conf")},
      {kNodeVersionVariable, request.version},
      {client::kIdentityVariable, running.identity}};
  if (options_.is_lab) start.environment[kNodeLabVariable] = "1";
  if (is_hub) start.environment[kNodeStoreVariable] = store_folder(request.store);
  return launch(std::move(start), std::move(running), request, "");
}

Result<std::unique_ptr<HostProcess>> LocalDaemons::run_store_tool(const std::string& store,
                                                                  const std::vector<std::string>& arguments,
                                                                  const std::string& input) {
  if (!store.empty() && !has_store(store)) return missing_store(store);
  DaemonStart start;
  start.argv = arguments;
  start.argv.insert(start.argv.begin(), options_.programs + "/apiserver");
  start.environment = {{kStoreToolVariable, "1"}, {kNodeStoreVariable, store.empty() ? "" : store_folder(store)}};
  return launch(std::move(start), Running(), DaemonRequest(), input);
}

Result<std::unique_ptr<HostProcess>> LocalDaemons::launch(DaemonStart start, Running running,
                                                          const DaemonRequest& request, const std::string& input) {
  if (running_.size() == kMaxHostProcesses) return too_many_daemons();
  const int number = ++started_;
  const std::string folder = folder_of(number);
  start.folder = folder + "/root";
  if (!running.program.empty()) start.environment[kNodeRootVariable] = start.folder;
  start.input_path = folder + "/input";
  start.output_path = folder + "/output";
  start.log_path = folder + "/errors";
  start.dies_with_parent = true;
  start.inherits_environment = false;
  auto prepared = export_files(start.folder, request.files);
  if (prepared) prepared = write_file(start.input_path, input, 0600, Durability::kNone);
  const auto process = prepared ? spawn_daemon(start) : failure(prepared.error());
  if (!process) {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
    return failure(process.error());
  }
  running.process = *process;
  running_[number] = running;
  if (running.is_listed) write_list();
  return std::make_unique<LocalProcess>(shared_from_this(), number, running);
}

// Of several that run the same program, it names the oldest.
void LocalDaemons::write_list() const {
  nlohmann::json list = nlohmann::json::object();
  for (const auto& [number, one] : running_) {
    if (!one.is_listed || list.contains(one.program)) continue;
    list[one.program] = {{"pid", one.process.pid},
                         {"startTime", one.process.start_time},
                         {"identity", one.identity},
                         {"argv", nlohmann::json::array()},
                         {"port", one.port}};
  }
  // Without the file, the daemons look dead to `kubeloop status`, and work all the same.
  [[maybe_unused]] const auto written =
      write_file(in_cluster(kRunningDaemonsFile),
                 list.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n", 0600, Durability::kNone);
}

}  // namespace

std::shared_ptr<DaemonHost> make_local_daemons(LocalDaemonOptions options) {
  return std::make_shared<LocalDaemons>(std::move(options));
}

}  // namespace kubeloop::kubelet_sim
