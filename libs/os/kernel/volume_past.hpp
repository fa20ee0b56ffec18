// A command that runs again after a restart must not find what it has itself written to a volume: `mkdir` would fail,
// and a counter would begin too high. So a container notes how each file was before its command first changed it, and
// catches up on a private view of the volume in which those changes are undone.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "libs/os/kernel/files.hpp"

namespace kubeloop::kubelet_sim {

struct VolumePast {
  static constexpr std::size_t kMaxFiles = 1000, kMaxBytes = 256 << 10;  // any further file is found as it is now

  std::map<std::string, FilePointer, std::less<>> files;  // copies, by path in the container; null: it did not exist
  std::size_t bytes = 0;

  // By the place of a loop in its script: after how many rounds it has ended, each time that it ran.
  static constexpr std::size_t kMaxLoops = 64, kMaxRuns = 16;
  std::map<std::string, std::vector<std::int64_t>> rounds;
  std::map<std::string, std::size_t> runs_begun;  // not saved
};

// Counts the rounds of one run of a loop. What a loop has once waited for may be missing while its command catches up.
// It then ends after as many rounds as the first time; otherwise the writes after it would be repeated in the present.
class LoopRounds {
 public:
  LoopRounds(FileSystem* files, const std::string& place, bool is_catching_up);
  bool begin_round() {
    if (rounds_ == limit_) return false;
    ++rounds_;
    return true;
  }
  void note_end();

 private:
  std::vector<std::int64_t>* earlier_ = nullptr;  // in `past_`; null if this run is not noted
  std::shared_ptr<VolumePast> past_;
  std::size_t run_ = 0;
  std::int64_t rounds_ = 0, limit_ = -1;
};

nlohmann::json saved_past(const VolumePast& past);
std::shared_ptr<VolumePast> restored_past(const nlohmann::json& saved);

// Replaces the mount at `path` by such a view, whose root is the empty directory `view`.
void mount_past(FileSystem& files, const std::string& path, const FilePointer& view);
// For the end of that: streams that are open in the view go on in the files of `volume`.
void leave_past(File& view, File& volume);

}  // namespace kubeloop::kubelet_sim
