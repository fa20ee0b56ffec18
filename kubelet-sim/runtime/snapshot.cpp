// The part of Runtime that hands containers over to another process, as labs need it. A process cannot be saved, so
// each command runs again until it has caught up (Process::lag); then the saved logs and files replace what that has
// made.
#include "kubelet-sim/runtime/snapshot.hpp"

#include <nlohmann/json.hpp>

#include "kubelet-sim/runtime/runtime.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/base/text.hpp"

#include <array>

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr int kSnapshotFormat = 1;

json saved_container(const Container& inside) {
  json log = json::array();
  for (std::size_t at = 0; const auto piece = inside.log.next(at);) {
    log.push_back({piece->at.time_since_epoch().count(), piece->is_error, piece->text});
  }
  const auto root = inside.files ? inside.files->mounts().at("/").root : nullptr;
  return {{"log", std::move(log)},
          {"variables", inside.variables.unpacked()},
          {"files", root ? saved_file(*root) : json()}};
}

void restore_container(Container& inside, const json& saved) {
  for (const auto& [id, process] : inside.processes->by_id) process->lag = Duration(0);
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

bool is_kept(const File& file, int depth) {
  constexpr int kMaxKeptDepth = 64;
  return !file.fill && !file.refresh && !file.load && depth <= kMaxKeptDepth;
}

json saved_file(File& file, int depth) {
  if (!is_kept(file, depth)) return nullptr;
  json entries = json::object();
  for (const auto& [name, entry] : file.entries()) entries[name] = saved_file(*entry, depth + 1);
  return {{"kind", file.kind},
          {"mode", file.mode},
          {"user", file.user},
          {"group", file.group},
          {"modified", file.modified.time_since_epoch().count()},
          {"text", file.text()},
          {"entries", std::move(entries)}};
}

void restore_file(File& file, const json& saved) {
  if (saved.is_null()) return;
  file.kind = saved.at("kind");
  file.mode = saved.at("mode");
  file.user = saved.at("user");
  file.group = saved.at("group");
  file.set_text(saved.at("text"), WallTime(Duration(saved.at("modified").get<std::int64_t>())));
  const json& entries = saved.at("entries");
  std::erase_if(file.entries(), [&](const auto& entry) { return !entries.contains(entry.first); });
  for (const auto& [name, entry] : entries.items()) {
    if (entry.is_null()) continue;
    restore_file(file.entries().contains(name) ? *file.entries().at(name) : *file.add(name, File::Kind::kRegular),
                 entry);
  }
}

Result<std::string> read_snapshot(const std::string& path) {
  std::string bytes = read_text_file(path).value_or("");
  if (bytes.empty()) return bytes;
  const json saved = json::from_cbor(bytes, /*strict=*/true, /*allow_exceptions=*/false);
  if (auto known = api::check_format_mark(saved, path, kSnapshotFormat); !known) return failure(known.error());
  for (const char* key : {"began", "claims", "containers", "volumes"}) {
    if (!saved.contains(key)) return failure(400, "BadRequest", path + " is damaged; `kubeloop lab reset` begins anew");
  }
  return bytes;
}

json Runtime::snapshot() const {
  json saved = {{"containers", json::object()}, {"volumes", json::object()}, {"claims", json::array()}};
  saved["format"] = kSnapshotFormat;
  for (const auto& [name, entry] : nodes_) {
    for (const auto& [uid, pod] : entry.pods) {
      if (kernel_.control_plane && pod.network && is_mirror(*pod.spec)) continue;  // it starts from its manifest
      json& volumes = saved["volumes"][uid] = json::object();
      for (const auto& [volume, root] : pod.volumes) {
        if (!kernel_.control_plane || !may_have_certificates(*pod.spec, volume)) volumes[volume] = saved_file(*root);
      }
      for (const auto& [container, records] : pod.containers) {
        for (const auto& record : records) saved["containers"][record.id] = saved_container(*record.inside);
      }
    }
  }
  for (const auto& [name, content] : volumes_.contents())
    saved["claims"].push_back(json::array({name, saved_file(*content.root), content.node}));
  return saved;
}

void Runtime::resume_from(json snapshot) {
  saved_ = std::make_shared<json>(std::move(snapshot));
}

bool Runtime::is_saved(const std::string& uid) const {
  return saved_ && saved_->at("volumes").contains(uid);
}

std::optional<Variables> Runtime::saved_variables(const std::string& id) const {
  if (!saved_ || !saved_->at("containers").contains(id)) return std::nullopt;
  return saved_->at("containers").at(id).at("variables").get<Variables>();
}

void Runtime::restore_claims() {
  for (const auto& claim : saved_->at("claims")) {
    const std::string at = claim.size() > 2 ? claim.at(2).get<std::string>() : "";
    if (auto root = volumes_.persistent(claim.at(0), nodes_.contains(at) ? at : "")) restore_file(*root, claim.at(1));
  }
}

void Runtime::restore_adopted() {
  restore_claims();
  json &volumes = saved_->at("volumes"), &containers = saved_->at("containers");
  for (auto& [name, entry] : nodes_) {
    for (auto& [uid, pod] : entry.pods) {
      if (!is_saved(uid)) continue;
      for (const auto& [volume, root] : pod.volumes) restore_file(*root, volumes[uid][volume]);
      for (auto& [container, records] : pod.containers) {
        for (auto& record : records) {
          if (containers.contains(record.id)) restore_container(*record.inside, containers[record.id]);
        }
      }
    }
  }
  saved_ = nullptr;
}

}  // namespace kubeloop::kubelet_sim
