// The files of simulated containers, all in memory: trees of files with owners and modes, and the view of one
// container, in which volumes are mounted. Containers share a volume by mounting the same tree.
#pragma once
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/kernel/capabilities.hpp"
#include "libs/os/kernel/guess.hpp"
#include "libs/os/kernel/limits.hpp"
#include "libs/os/kernel/wait_list.hpp"

namespace kubeloop::kubelet_sim {

class Process;
class Shell;
struct PipeBuffer;
struct File;
class FileSystem;
struct VolumePast;
using FilePointer = std::shared_ptr<File>;

// Errors, in the words of the C library.
inline constexpr std::string_view kNoSuchFile = "No such file or directory", kIsFolder = "Is a directory",
                                  kNotFolder = "Not a directory", kDenied = "Permission denied",
                                  kReadOnly = "Read-only file system", kNoSpace = "No space left on device",
                                  kFileExists = "File exists";
template <class T>
using FileResult = std::expected<T, std::string_view>;

struct Credentials {
  std::int64_t user = 0, group = 0;
  std::vector<std::int64_t> other_groups;
  std::uint64_t capabilities = kUsualCapabilities;  // the most that it can get; only root has them
  bool gains_privileges = true;                     // from a program that is setuid root

  bool can(Capability one) const { return user == 0 && (capabilities >> static_cast<int>(one) & 1) != 0; }
};

struct File {
  // kProgram: a binary of the image, whose bytes nobody knows; its text is its first name, which a copy keeps. The text
  // of a kLink is its target, that of a kDevice its name: null, zero, random, fd0 to fd2 (the opener's own streams),
  // log1 and log2 (those of the container).
  enum class Kind { kRegular, kFolder, kLink, kFifo, kDevice, kProgram };
  enum Access { kExecute = 1, kWrite = 2, kRead = 4 };
  using Entries = std::map<std::string, FilePointer, std::less<>>;

  File(Kind k, std::shared_ptr<Space> disk, WallTime now);
  ~File();

  bool is_folder() const { return kind == Kind::kFolder; }
  bool allows(const Credentials& who, Access access) const;
  const std::string& text() const { return text_; }
  // Both return false, and change nothing, when the disk is full.
  bool set_text(std::string text, WallTime now);
  bool append(std::string_view text, WallTime now);
  // Like set_text(), but also on a full disk: for content that was on that disk before.
  void restore_text(std::string text, WallTime now);
  // Differs from that of every other file, and changes with the text.
  std::uint64_t version() const { return version_; }
  // Makes it longer by bytes that are counted but cannot be read (see Space::is_measured). set_text() removes them.
  void pad(std::size_t bytes);
  std::size_t size() const { return text_.size() + padding_; }
  const std::shared_ptr<Space>& disk() const { return allocation_.space(); }

  // Of a folder.
  Entries& entries();
  // Puts a file below this folder, with the folders between, whatever the modes say. An existing folder stays.
  FilePointer add(std::string_view path, Kind k, std::string text = "");

  Kind kind;
  int mode;
  std::int64_t user = 0, group = 0;
  WallTime modified;
  Guess guess;                 // on which its text rests; for the root of a volume, the absence of a file
  std::uint64_t original = 0;  // set by mark_original() in saved_files.hpp
  WaitList changed;  // its text, or the entries of a folder
  // Files that nobody looks at cost nothing, because they are made on demand. `fill` runs once, before the first look
  // at the entries of a folder, and `refresh` before each. `load` runs when a process opens the file, and may wait.
  std::function<void(File&)> fill, refresh;
  std::function<void(File&, Process&)> load;
  std::function<int(Shell&, const std::vector<std::string>& line)> run;  // of a kProgram that only nodes have
  FilePointer successor;                                                 // open streams go on there (volume_past.hpp)
  std::weak_ptr<PipeBuffer> pipe;                                        // of a kFifo
  std::weak_ptr<FileSystem> other_root;                                  // a kLink leads there, as /proc/PID/root does

 private:
  std::string text_;
  std::size_t padding_ = 0;
  std::uint64_t version_;
  Entries entries_;
  Allocation allocation_;
};

// "a/../b" in the folder "/x" -> "/x/b".
std::string absolute_path(std::string_view folder, std::string_view path);
// "/usr/bin/env" -> "env".
std::string_view base_name(std::string_view path);
// Whether `path` is that folder or lies below it.
bool is_within(std::string_view path, std::string_view folder);

// All paths are absolute.
class FileSystem {
 public:
  struct Mount {
    FilePointer root;  // a folder, or a single file; may be null until make_roots()
    bool is_read_only = false;
    bool is_in_memory = false;  // a tmpfs
  };
  // Where a path leads.
  struct Entry {
    FilePointer folder;  // null for "/"
    FilePointer file;    // null if the folder has no such entry
    std::string path;    // without links
    bool is_read_only = false;
  };

  explicit FileSystem(FilePointer root, bool is_read_only = false) { mount("/", std::move(root), is_read_only); }
  void mount(const std::string& path, FilePointer root, bool is_read_only, bool is_in_memory = false);
  const std::map<std::string, Mount, std::less<>>& mounts() const { return mounts_; }
  const Mount& mount_of(std::string_view path) const;
  bool is_in_volume(std::string_view path) const;
  // Mounts may be left without a root, which `make` gives them when somebody first needs one.
  void make_roots_later(std::function<void(FileSystem&)> make) { make_roots_ = std::move(make); }
  void make_roots() {
    if (auto once = std::exchange(make_roots_, nullptr)) once(*this);
  }
  // Whether anybody has looked at a file yet.
  bool is_used() const { return is_used_; }
  // Makes the change now, or before anybody first looks at a file. It replaces a change that still waits.
  void change_when_used(std::function<void(FileSystem&)> change);

  FileResult<Entry> look_up(std::string_view path, bool follows_link = true) {
    return follow(path, follows_link, 0, nullptr);
  }
  // kDenied unless `who` may search each folder on the way.
  FileResult<Entry> look_up_as(const Credentials& who, std::string_view path, bool follows_link = true) {
    return follow(path, follows_link, 0, &who);
  }
  FilePointer find(std::string_view path, bool follows_link = true);  // null if there is none
  // The entry, if `who` may write that file or create it.
  FileResult<Entry> writable(std::string_view path, const Credentials& who);
  // Creates the file. A kRegular may exist already, and keeps its text.
  FileResult<FilePointer> create(std::string_view path, File::Kind kind, const Credentials& who, WallTime now);
  // Removes a file, or a folder with all that it contains.
  FileResult<void> remove(std::string_view path, const Credentials& who);

  // Call it before the entry is created, written or removed (volume_past.hpp).
  void note_change(const Entry& entry);

  std::shared_ptr<VolumePast> past;  // null until the own command changes a volume or runs a loop
  bool is_own_command = false;       // the process that runs now descends from the first one of its container
  bool has_used_volume = false;  // a path has led into a writable volume
  std::int64_t unpaid_names = 0;  // in the paths that were followed; the next process that works pays for them

 private:
  void add_mount_points();
  FileResult<Entry> follow(std::string_view path, bool follows_link, int links, const Credentials* who);

  std::map<std::string, Mount, std::less<>> mounts_;
  std::function<void(FileSystem&)> make_roots_, waiting_change_;
  bool is_used_ = false;
};

}  // namespace kubeloop::kubelet_sim
