// The files and folders that commands have changed, each with its whole history: commands in the background are played
// before those that the shell runs meanwhile, so that a reader must ask for a certain time.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "kubelet-sim/shell/timeline.hpp"

namespace kubeloop::kubelet_sim {

class VirtualFiles {
 public:
  enum class State { kUntouched, kFile, kFolder, kRemoved };

  // All paths are absolute and normal. `job`: the background command that does it, or 0.
  void write(const std::string& path, Duration at, std::string text, int job);
  void append(const std::string& path, Duration at, std::string_view text, int job);
  void remove(const std::string& path, Duration at, int job);
  void make_folder(const std::string& path, Duration at, int job);
  // Forgets what this job does after that time, because it is killed.
  void forget_after(Duration at, int job);

  State state(const std::string& path, Duration at) const;
  std::string text(const std::string& path, Duration at) const;
  // The names directly within a folder that somebody has touched, whether they still exist or not.
  std::vector<std::string> names_in(const std::string& folder) const;
  bool changes_after(Duration at) const { return last_at_ > at; }
  // A hash of what all files contain now: a loop after which it is the same has changed nothing.
  std::size_t fingerprint() const { return fingerprint_; }

  struct Growth {
    Duration at{};
    std::string text;
  };
  // What is added to a file after that time.
  std::vector<Growth> growth(const std::string& path, Duration after) const;

  // The history of all files in the order of time, until `end`.
  std::vector<FileChange> changes(Duration end) const;

 private:
  enum class Kind { kWrite, kAppend, kRemove, kFolder };
  struct Change {
    Duration at{};
    Kind kind = Kind::kWrite;
    int job = 0;
    std::string text;
  };
  struct History {
    std::vector<Change> changes;  // in the order of time
    std::size_t hash = 0;         // of the present text
  };
  void add(const std::string& path, Change change);

  std::map<std::string, History> histories_;
  Duration last_at_{};
  std::size_t fingerprint_ = 0;
};

}  // namespace kubeloop::kubelet_sim
