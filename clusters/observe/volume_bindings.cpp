// Checker "volume-bindings": a claim has one volume and a volume one claim, and a volume for one node is attached to
// one.
#include <fmt/core.h>

#include <algorithm>

#include "clusters/observe/checker.hpp"
#include "clusters/observe/rest_state.hpp"
#include "libs/api/volume_rules.hpp"

namespace kubeloop::simulator {
namespace {

template <class T>
T stored_view(const apiserver::Change* change) {
  return change && change->object ? api::decode_view<T>(change->object->stored()->json).value_or(T()) : T();
}

std::string bound_uid(const api::PersistentVolume& volume) {
  return volume.spec.claimRef ? volume.spec.claimRef->uid : "";
}

class VolumeBindings final : public Checker {
 public:
  std::string_view name() const override { return "volume-bindings"; }
  std::string_view rule() const override {
    return "no volume is taken from a claim that exists, or attached to more nodes than it allows; at rest, bound "
           "claims and volumes name each other";
  }

  void check(const Commit& commit) override {
    if (commit.is_of("persistentvolumes") && !commit.is_delete()) check_owner(commit);
    if (commit.is_of("volumeattachments.storage.k8s.io")) check_attachment(commit);
  }

  void check_rest(const RestState& state) override {
    std::set<std::pair<std::string, std::string>> unmatched;  // claim and volume
    for (const auto& volume : state.volumes) {
      if (volume.status.phase == "Bound") unmatched.emplace(api::claim_key_of(volume), volume.metadata.name);
    }
    for (const auto& [metadata, spec, status] : state.claims) {
      const auto key = metadata.namespace_ + "/" + metadata.name;
      if (status.phase == "Bound" && unmatched.erase({key, spec.volumeName}) == 0)
        report_violation(fmt::format("claim {} is bound to volume {}, which is not bound to it", key, spec.volumeName),
                         0, state.at);
    }
    for (const auto& [claim, volume] : unmatched)
      report_violation(fmt::format("volume {} is bound to claim {}, which is not bound to it", volume, claim), 0,
                       state.at);
  }

 private:
  void check_owner(const Commit& commit) {
    const auto before = stored_view<api::PersistentVolume>(commit.before),
               after = stored_view<api::PersistentVolume>(&commit.change);
    if (bound_uid(after).empty() || bound_uid(after) == bound_uid(before) || !ledger().is_alive(bound_uid(before)))
      return;
    report_violation(fmt::format("{} went to claim {}, but claim {} had it", commit.name(), api::claim_key_of(after),
                                 api::claim_key_of(before)),
                     commit.change.revision, commit.at);
  }

  void check_attachment(const Commit& commit) {
    const auto spec = stored_view<api::VolumeAttachment>(commit.before ? commit.before : &commit.change).spec;
    const auto& volume = spec.source.persistentVolumeName;
    if (commit.is_delete() && --attachments_[volume] == 0) attachments_.erase(volume);
    if (commit.before || ++attachments_[volume] == 1) return;
    const auto modes =
        stored_view<api::PersistentVolume>(ledger().find("persistentvolumes", "", volume)).spec.accessModes;
    if (modes.size() == 1 && modes[0].starts_with("ReadWriteOnce"))
      report_violation(fmt::format("volume {} is attached to a second node, {}", volume, spec.nodeName),
                       commit.change.revision, commit.at);
  }

  std::map<std::string, int> attachments_;  // by volume
};

}  // namespace

std::unique_ptr<Checker> make_volume_bindings() {
  return std::make_unique<VolumeBindings>();
}

}  // namespace kubeloop::simulator
