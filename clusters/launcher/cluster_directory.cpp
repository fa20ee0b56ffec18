// Reads, writes and locks the directory of a cluster. cluster.json is replaced atomically.
#include "clusters/launcher/cluster_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "clusters/launcher/moved_state.hpp"
#include "kubelet-sim/runtime/daemon_files.hpp"
#include "kubelet-sim/runtime/release_mark.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// Format 2 adds etcd. Format 3 means a kubeadm cluster. Format 4 adds "kubeadm", and other releases of Kubernetes.
constexpr int kFormat = 4;
constexpr const char* kRecordCopy = "cluster.json.copy";

bool is_dns_label(const std::string& name) {
  auto is_plain = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  if (name.empty() || name.size() > 63 || !is_plain(name.front()) || !is_plain(name.back())) return false;
  return std::ranges::all_of(name, [&](char c) { return is_plain(c) || c == '-'; });
}

std::unexpected<Status> system_failure(const std::string& what) {
  return failure(500, "InternalError", what + ": " + std::strerror(errno));
}

json record_json(const ClusterRecord& record) {
  json daemons = json::object();
  for (const auto& [name, daemon] : record.daemons) {
    daemons[name] = {{"pid", daemon.process.pid},
                     {"startTime", daemon.process.start_time},
                     {"identity", daemon.identity},
                     {"argv", daemon.argv},
                     {"port", daemon.port}};
  }
  json value = {{"format", kFormat},
                {"name", record.name},
                {"version", record.version},
                {"kubeadm", record.is_kubeadm},
                {"store", record.store},
                {"data", record.data_dir},
                {"dataIsOurs", record.is_data_ours},
                {"insecure", record.is_insecure},
                {"port", record.port},
                {"nodes", record.nodes},
                {"hasMachines", record.has_machines},
                {"flags", record.flags},
                {"off", record.off},
                {"kubeconfigFiles", record.kubeconfig_files},
                {"previousContext", record.previous_contexts.empty() ? "" : record.previous_contexts.front()},
                {"previousContexts", record.previous_contexts},
                {"daemons", daemons}};
  if (!record.plane.has_etcd) return value;
  value["apiservers"] = record.plane.apiservers;
  value["etcd"] = {{"members", record.plane.etcd_members}, {"servers", record.etcd.servers},
                   {"caFile", record.etcd.ca_file},        {"certFile", record.etcd.certificate_file},
                   {"keyFile", record.etcd.key_file},      {"prefix", record.etcd.prefix}};
  return value;
}

void add_daemons(const json& daemons, ClusterRecord& record) {
  for (const auto& [name, entry] : daemons.items()) {
    Daemon daemon;
    daemon.process.pid = entry.at("pid");
    daemon.process.start_time = entry.at("startTime");
    daemon.identity = entry.value("identity", "");
    daemon.argv = entry.at("argv").get<std::vector<std::string>>();
    daemon.port = entry.at("port");
    record.daemons.emplace(name, std::move(daemon));
  }
}

ClusterRecord record_from(const json& value) {
  ClusterRecord record;
  record.name = value.at("name");
  record.version = value.at("version");
  record.store = value.at("store");
  if (record.store == "etcd") {
    const json& etcd = value.at("etcd");
    record.plane.has_etcd = true;
    record.plane.apiservers = std::clamp(value.at("apiservers").get<int>(), 1, kMaxApiservers);
    record.plane.etcd_members = std::clamp(etcd.at("members").get<int>(), 0, kMaxEtcdMembers);
    etcd.at("servers").get_to(record.etcd.servers);
    record.etcd.ca_file = etcd.at("caFile");
    record.etcd.certificate_file = etcd.at("certFile");
    record.etcd.key_file = etcd.at("keyFile");
    record.etcd.prefix = etcd.at("prefix");
  }
  record.data_dir = value.at("data");
  record.is_data_ours = value.at("dataIsOurs");
  record.is_insecure = value.at("insecure");
  record.port = value.at("port");
  record.nodes = value.at("nodes");
  record.has_machines = value.value("hasMachines", false);
  record.flags = value.value("flags", std::map<std::string, std::vector<std::string>>());
  record.off = value.value("off", std::set<std::string>());
  record.kubeconfig_files = value.value("kubeconfigFiles", std::vector<std::string>());
  const std::string latest_context = value.value("previousContext", "");
  if (!latest_context.empty()) record.previous_contexts = {latest_context};
  record.previous_contexts = value.value("previousContexts", record.previous_contexts);
  record.is_kubeadm = value.value("kubeadm", value.at("format") == 3);
  if (value.at("format") < 4) record.version = KubernetesRelease().build();
  add_daemons(value.at("daemons"), record);
  return record;
}

// "" if there is no sound one.
std::string copy_of_record(const ClusterDirectory& directory) {
  std::string text = read_file(directory.file(kRecordCopy)).value_or("");
  return json::accept(text) ? text : "";
}

std::unexpected<Status> damaged_record(const ClusterDirectory& directory, const std::string& detail) {
  const std::string files =
      path_exists(directory.file(kUnfinishedMark)) ? "it and the file unfinished" : "this one file";
  const std::string remedy = copy_of_record(directory).empty()
                                 ? "stop its processes, move " + files + " away, and run `kubeloop up --name " +
                                       directory.name() + "` with the options that created the cluster"
                                 : "`kubeloop repair --name " + directory.name() + "` restores the file from a copy";
  return failure(500, kDamagedRecord,
                 directory.file("cluster.json") + ": is damaged" + detail + ". The data is not affected: " + remedy);
}

}  // namespace

Result<ClusterDirectory> ClusterDirectory::of(const std::string& name) {
  if (!is_dns_label(name)) {
    return failure(400, "BadRequest",
                   "\"" + name + "\" is not a valid cluster name: use at most 63 lowercase letters, digits or '-'");
  }
  return at(name, clusters_root() + "/" + name);
}

ClusterDirectory ClusterDirectory::at(std::string name, std::string path) {
  ClusterDirectory directory;
  directory.name_ = std::move(name);
  directory.path_ = std::move(path);
  return directory;
}

bool ClusterDirectory::exists() const {
  return fs::exists(file("cluster.json"));
}

Result<void> ClusterDirectory::create() const {
  std::error_code ec;
  fs::create_directories(path_, ec);
  if (ec) return failure(500, "InternalError", path_ + ": " + ec.message());
  chmod(path_.c_str(), 0700);
  for (const char* part : {"pki", "credentials", "logs"}) {
    fs::create_directories(file(part), ec);
    if (ec) return failure(500, "InternalError", file(part) + ": " + ec.message());
  }
  return {};
}

Result<ClusterRecord> ClusterDirectory::read() const {
  auto text = read_file(file("cluster.json"));
  if (!text) {
    std::string message = "there is no cluster \"" + name_ + "\" (kubeloop up --name " + name_ + " creates one)";
    if (!cluster_names().empty()) message += "; `kubeloop list` shows those that exist";
    return failure(404, "NotFound", message);
  }
  auto value = json::parse(*text, nullptr, false);
  std::string path = file("cluster.json");
  if (!value.is_object()) return damaged_record(*this, "");
  if (!value["format"].is_number()) return damaged_record(*this, "");
  if (const int format = value["format"]; format < 1 || format > kFormat) {
    return failure(500, "InternalError",
                   path + " has format " + value["format"].dump() + "; this kubeloop reads 1 to " +
                       std::to_string(kFormat));
  }
  try {
    ClusterRecord record = record_from(value);
    if (!parse_release(record.version.substr(0, record.version.find('+')))) {
      return failure(500, "InternalError",
                     path + " is of Kubernetes " + printable_line(record.version) + ", which needs a newer kubeloop");
    }
    adapt_to_directory(record, *this);
    if (!record.is_kubeadm) return record;
    record.version = kubelet_sim::release_of_data(record.data_dir).build();  // `kubeadm upgrade` may have changed it
    std::erase_if(record.daemons, [](const auto& one) { return one.first != "kubelet-sim"; });
    const auto running = json::parse(read_file(file(kubelet_sim::kRunningDaemonsFile)).value_or(""), nullptr, false);
    // In a copy, which has no kubelet-sim yet, the file lists the daemons of the original.
    const bool has_started = !record.daemons.empty() && record.daemons.begin()->second.process.pid > 0;
    if (running.is_object() && has_started) add_daemons(running, record);
    return record;
  } catch (const json::exception& e) {
    return damaged_record(*this, std::string(": ") + e.what());
  }
}

Result<void> ClusterDirectory::write(const ClusterRecord& record) const {
  const std::string text = record_json(record).dump(2) + "\n";
  auto written = write_file(file("cluster.json"), text);
  std::error_code ignored;  // the copy is only a help for `kubeloop repair`
  if (written) fs::remove(file(kRecordCopy), ignored);
  if (written) fs::copy_file(file("cluster.json"), file(kRecordCopy), ignored);
  return written;
}

Result<void> ClusterDirectory::restore_record() const {
  const std::string text = copy_of_record(*this);
  return text.empty() ? damaged_record(*this, "") : write_file(file("cluster.json"), text);
}

Result<void> ClusterDirectory::remove(const ClusterRecord& record) const {
  std::error_code ignored;
  // With this one step the cluster ends, so that an interruption never leaves half of one.
  if (!record.is_data_ours && path_exists(file("data"))) {
    for (const char* part : {kUnfinishedMark, "cluster.json"}) fs::remove(file(part), ignored);
    remove_settings();
  } else if (exists()) {
    if (auto ended = rename_durably(file("cluster.json"), file(kUnfinishedMark)); !ended) return ended;
  }
  remove_leftovers();
  for (const char* part : {"pki", "credentials", "logs", "owner", "lock"}) fs::remove(file(part), ignored);
  fs::remove(path_, ignored);  // fails if the user has put other files there, and then the directory stays
  return {};
}

void ClusterDirectory::remove_settings() const {
  std::error_code ignored;
  for (const char* part : {"pki/complete", "pki/front-proxy-client.crt", "pki", "credentials", "logs", kLossFile,
                           "scheduler-config.yaml", "machines.json", kRecordCopy, kubelet_sim::kRunningDaemonsFile}) {
    fs::remove_all(file(part), ignored);
  }
  for (const auto& entry : fs::directory_iterator(path_, ignored)) {
    if (entry.path().filename().string().starts_with(kDraftPrefix)) fs::remove(entry.path(), ignored);
  }
}

Result<void> ClusterDirectory::mark_finished() const {
  if (std::remove(file(kUnfinishedMark).c_str()) != 0) return {};
  for (const std::string& directory : {path_, file("pki"), file("credentials"), file("..")}) {
    if (auto synced = sync_path(directory); !synced) return synced;
  }
  return {};
}

bool ClusterDirectory::has_leftovers() const {
  return !exists() && path_exists(file(kUnfinishedMark));
}

void ClusterDirectory::remove_leftovers() const {
  if (!has_leftovers()) return;
  remove_settings();
  std::error_code ignored;
  for (const char* part : {"data", kUnfinishedMark}) fs::remove_all(file(part), ignored);
}

Result<ClusterRecord> read_cluster(const std::string& name) {
  const auto directory = ClusterDirectory::of(name);
  return directory ? directory->read() : failure(directory.error());
}

std::string clusters_root() {
  if (const char* dir = std::getenv("KUBELOOP_HOME"); dir && *dir) return dir;
  if (const char* dir = std::getenv("XDG_STATE_HOME"); dir && *dir) return std::string(dir) + "/kubeloop";
  const char* dir = std::getenv("HOME");
  return std::string(dir && *dir ? dir : "/tmp") + "/.local/state/kubeloop";
}

std::vector<std::string> cluster_names() {
  std::vector<std::string> names;
  std::error_code ec;
  for (const auto& entry : fs::directory_iterator(clusters_root(), ec)) {
    auto name = entry.path().filename().string();
    if (is_dns_label(name) && ClusterDirectory::at(name, entry.path().string()).exists()) names.push_back(name);
  }
  std::ranges::sort(names);
  return names;
}

Result<DirectoryLock> DirectoryLock::acquire(const ClusterDirectory& directory) {
  std::string path = directory.file("lock");
  int fd = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0) return system_failure(path);
  DirectoryLock lock(fd);
  // `down` removes the file while it holds the lock: a lock on a file that is no longer there would exclude nobody.
  struct stat ours{}, present{};
  bool is_ours = flock(fd, LOCK_EX | LOCK_NB) == 0 && fstat(fd, &ours) == 0 && stat(path.c_str(), &present) == 0 &&
                 ours.st_ino == present.st_ino;
  if (is_ours) return lock;
  return failure(409, "AddressInUse",
                 "another kubeloop command is working on cluster \"" + directory.name() + "\" (" + path + ")");
}

DirectoryLock::~DirectoryLock() {
  if (fd_ >= 0) ::close(fd_);
}

}  // namespace kubeloop::simulator
