// The part of Runtime that hands containers over to another process or a later one. A process cannot be saved, so
// each command runs again until it has caught up (Process::lag); then the saved logs and files replace what that has
// made.
#include "kubelet-sim/runtime/snapshot.hpp"

#include <nlohmann/json.hpp>
#include <sys/stat.h>

#include "kubelet-sim/runtime/runtime.hpp"
#include "kubelet-sim/runtime/saved_records.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/kernel/call_record.hpp"
#include "libs/os/kernel/saved_files.hpp"
#include "libs/os/kernel/volume_past.hpp"

#include <array>
#include <ranges>

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr int kSnapshotFormat = 2;  // 1 has no API calls
constexpr const char* kWrittenAt = "written_at";  // only in memory: the time of a file of format 1

json saved_container(const Container& inside) {
  json log = json::array();
  for (std::size_t at = 0; const auto piece = inside.log.next(at);) {
    log.push_back({piece->at.time_since_epoch().count(), piece->is_error, piece->text});
  }
  const auto root = inside.files ? inside.files->mounts().at("/").root : nullptr;
  return {{"log", std::move(log)},
          {"variables", inside.variables.unpacked()},
          {"hasEveryProgram", inside.has_every_program},
          {"isRemoved", inside.is_removed},
          {"knownPaths", inside.known_paths},
          {"files", root ? saved_file(*root) : json()}};
}

void restore_container(Container& inside, const json& saved) {
  inside.has_every_program |= saved.value("hasEveryProgram", false);
  inside.is_removed = saved.value("isRemoved", false);
  for (const auto& path : saved.value("knownPaths", json::array())) inside.known_paths.insert(path.get<std::string>());
  const std::string repeated = inside.log.text();
  inside.log.clear();
  for (const auto& piece : saved.at("log")) {
    inside.log.append(piece.at(2).get<std::string>(), piece.at(1), WallTime(Duration(piece.at(0).get<std::int64_t>())));
  }
  // What it has printed since the snapshot stays, if that can be told apart.
  if (const std::string before = inside.log.text(); repeated.starts_with(before)) {
    inside.log.append(std::string_view(repeated).substr(before.size()), false, inside.kernel.clock.wall());
  }
  if (inside.files && !saved.at("files").is_null()) restore_file(*inside.files->find("/"), saved.at("files"));
}

// The certificates of virtual time are placeholders, which must not replace real ones.
bool may_have_certificates(const api::Pod& pod, const std::string& volume) {
  const auto found = std::ranges::find(pod.spec.volumes, volume, &api::Volume::name);
  if (found == pod.spec.volumes.end() || !found->hostPath) return false;
  const std::string path = absolute_path("/", found->hostPath->path);
  return std::ranges::any_of(std::array{"/etc/kubernetes", "/var/lib/kubelet/pki", "/var/lib/etcd", "/root/.kube"},
                             [&](const char* own) { return is_within(path, own) || is_within(own, path); });
}

}  // namespace

Result<std::string> read_snapshot(const std::string& path) {
  std::string bytes = read_text_file(path).value_or("");
  if (bytes.empty()) return bytes;
  json saved = json::from_cbor(bytes, /*strict=*/true, /*allow_exceptions=*/false);
  if (auto known = api::check_format_mark(saved, path, kSnapshotFormat); !known) return failure(known.error());
  for (const char* key : {"began", "claims", "containers", "volumes"}) {
    if (!saved.contains(key)) return failure(400, "BadRequest", path + " is damaged; `kubeloop lab reset` begins anew");
  }
  // Format 1 does not say how far its commands had come. If they caught up with the days since, they would end, and
  // their containers would lose the files of the lab.
  struct stat file{};
  if (saved.value("format", 1) > 1 || stat(path.c_str(), &file) != 0) return bytes;
  saved[kWrittenAt] = Duration(std::chrono::seconds(file.st_mtime + 1)).count();
  const auto migrated = json::to_cbor(saved);
  return std::string(migrated.begin(), migrated.end());
}

void Runtime::for_each_resumable_pod(const std::function<void(const PodRuntime&)>& visit) const {
  for (const auto& [name, entry] : nodes_) {
    for (const auto& [uid, pod] : entry.pods) {
      if (!(kernel_.control_plane && pod.spec && is_mirror(*pod.spec))) visit(pod);
    }
  }
}

json Runtime::saved_pod(const PodRuntime& pod) const {
  json saved = {{"containers", json::object()}};
  if (has_earlier_writers(pod.uid)) saved["writers"][pod.uid] = earlier_writers_.at(pod.uid);
  json& volumes = saved["volumes"][pod.uid] = json::object();
  for (const auto& [volume, root] : pod.volumes) {
    if (ends_with_pod(*pod.spec, volume)) volumes[volume] = saved_file(*root);
  }
  for (const auto& [container, records] : pod.containers) {
    for (const auto& record : records) {
      json& one = saved["containers"][record.id] = saved_container(*record.inside);
      one["began"] = (record.started_wall + record.paused).time_since_epoch().count();
      one["at"] = kernel_.clock.wall().time_since_epoch().count();
      const auto& past = record.inside->files ? record.inside->files->past : record.past;
      if (past) one.update({{"past", saved_past(*past)}, {"loops", past->rounds}});
      const auto& calls = record.inside->calls;
      if (calls) one["apiCalls"] = calls->saved();
      if (calls && calls->has_written() && record.attempt >= first_unused_attempt(pod, container))
        saved["writers"][pod.uid][container] = record.attempt;
    }
  }
  return saved;
}

json Runtime::snapshot() const {
  json saved = {{"containers", json::object()}, {"volumes", json::object()}, {"claims", json::array()}};
  saved["format"] = kSnapshotFormat;
  saved[kCallsRecordedSince] = calls_recorded_since().time_since_epoch().count();
  for_each_resumable_pod([&](const PodRuntime& pod) {
    saved.update(saved_pod(pod), /*merge_objects=*/true);
    for (const auto& [volume, root] : pod.volumes) {
      if (!ends_with_pod(*pod.spec, volume) && !(kernel_.control_plane && may_have_certificates(*pod.spec, volume)))
        saved["volumes"][pod.uid][volume] = saved_file(*root);
    }
  });
  for (const auto& [name, content] : volumes_.contents())
    saved["claims"].push_back(json::array({name, saved_file(*content.root), content.node}));
  return saved;
}

void Runtime::resume_from(json snapshot) {
  earlier_writers_ = snapshot.value("writers", earlier_writers_);
  saved_ = std::make_shared<json>(std::move(snapshot));
}

bool Runtime::is_saved(const std::string& uid) const {
  return saved_ && saved_->at("volumes").contains(uid);
}

std::optional<Variables> Runtime::saved_variables(const std::string& id) const {
  if (!saved_ || !saved_->at("containers").contains(id)) return std::nullopt;
  return saved_->at("containers").at(id).at("variables").get<Variables>();
}

void Runtime::hide_own_changes(const PodRuntime& pod, const api::Container& spec, ContainerRecord& record) const {
  if (!is_saved(pod.uid)) return;
  const json& own = api::member_of(saved_->at("containers"), record.id);
  FileSystem& files = *record.inside->files;
  if (own.contains("past")) files.past = restored_past(own["past"]);
  if (files.past && own.contains("loops")) own["loops"].get_to(files.past->rounds);
  if (!saved_->contains("at")) return;
  for (const auto& mount : spec.volumeMounts) {
    const std::string path = absolute_path("/", mount.mountPath);
    if (path != "/" && files.mounts().contains(path) && !ends_with_pod(*pod.spec, mount.name))
      mount_past(files, path, kernel_.new_disk());
  }
}

void Runtime::hold_at_saved_time(const PodRuntime& pod, ContainerRecord& record) const {
  const auto& first = record.inside->main();
  if (!first || !is_saved(pod.uid)) return;
  const bool has_times = saved_->contains("at");
  if (!has_times && !saved_->contains(kWrittenAt)) return;
  const json& own = api::member_of(saved_->at("containers"), record.id);
  // After a crash, the record of the pod may be newer than the index.
  const std::int64_t at = std::max(api::number_at(*saved_, has_times ? "at" : kWrittenAt), api::number_at(own, "at"));
  std::int64_t began = own.is_null() ? at : api::number_at(own, "began");
  if (!has_times) began = record.started_wall.time_since_epoch().count();
  const Duration age = first->lag;
  first->lag = Duration(std::max<std::int64_t>(at - began, 0));
  record.paused = kernel_.clock.wall() - first->lag - record.started_wall;
  first->session->ends_ago = std::max(age - first->lag, Duration(1));
  first->session->is_held = true;
}

void Runtime::resume_calls(const PodRuntime& pod, ContainerRecord& record) const {
  Container& inside = *record.inside;
  if (!inside.main()) return;
  if (!is_saved(pod.uid)) {
    if (!calls_recorded_since_ || record.started_wall < *calls_recorded_since_) calls_of(inside).distrust();
    return;
  }
  const json& own = api::member_of(saved_->at("containers"), record.id);
  if (!calls_recorded_since_ || own.is_null()) calls_of(inside).distrust();
  calls_of(inside).begin_replay(api::member_of(own, "apiCalls"));
}

// A container may have written before the pod's status showed it. Its next start must then count as a restart.
int Runtime::first_unused_attempt(const PodRuntime& pod, const std::string& container) const {
  const auto writers = earlier_writers_.find(pod.uid);
  return writers != earlier_writers_.end() && writers->second.contains(container) ? writers->second.at(container) + 1
                                                                                  : 0;
}

void Runtime::restore_claims() {
  if (saved_->contains("at")) {
    volumes_.before_shared_mount = [this, seen = std::set<FilePointer>()](const FilePointer& root) mutable {
      if (!seen.insert(root).second) return;
      undo_.emplace_back([root, before = saved_file(*root)] { restore_file(*root, before); });
    };
  }
  for (const auto& claim : saved_->at("claims")) {
    const std::string at = claim.size() > 2 ? claim.at(2).get<std::string>() : "";
    if (auto root = volumes_.persistent(claim.at(0), nodes_.contains(at) ? at : "")) restore_file(*root, claim.at(1));
  }
}

// A command that is stopped short writes to its files a second time. That is worse for a user's data than for the
// setup of a lab, whose start should be quick. One with calls left to replay may be idle while it gets its token.
bool Runtime::awaits_replay(Duration waited, Duration idle) const {
  constexpr Duration kReplayLimit = 10s;
  constexpr Duration kHandoverLimit = 300ms;
  constexpr Duration kIdleLimit = 3s;
  if (!saved_ || waited >= kReplayLimit || idle >= kIdleLimit) return false;
  bool awaits = idle == Duration(0) && (saved_->contains("at") || waited < kHandoverLimit);
  for_each_resumable_pod([&awaits](const PodRuntime& pod) {
    for (const auto& [name, records] : pod.containers) {
      for (const auto& record : records) awaits |= record.inside->calls && record.inside->calls->has_calls_to_replay();
    }
  });
  return awaits;
}

void Runtime::restore_adopted() {
  restore_claims();
  volumes_.before_shared_mount = nullptr;
  for (const auto& undo : std::views::reverse(undo_)) undo();
  undo_.clear();
  json &volumes = saved_->at("volumes"), &containers = saved_->at("containers");
  for (auto& [name, entry] : nodes_) {
    for (auto& [uid, pod] : entry.pods) {
      if (!is_saved(uid)) continue;
      for (const auto& [volume, root] : pod.volumes) restore_file(*root, volumes[uid][volume]);
      for (auto& [container, records] : pod.containers) {
        for (auto& record : records) {
          if (containers.contains(record.id)) restore_container(*record.inside, containers[record.id]);
          const auto* spec = record.inside->has_ended() ? nullptr : find_container(*pod.spec, container);
          if (spec && saved_->contains("at")) volumes_.mount_again(pod, *spec, *record.inside);
          record.inside->end_catching_up();
          if (record.inside->calls) record.inside->calls->end_replay();
        }
      }
    }
  }
  saved_ = nullptr;
}

}  // namespace kubeloop::kubelet_sim
