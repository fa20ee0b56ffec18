// A library for LD_PRELOAD that makes one chosen change of the disk go wrong; crash_test.py drives it.
// $FAULTY_DISK is a directory. Each write, new directory, rename and removal below it is a step, apart from those of
// logs. All processes share the Plan in the file `plan` there. The steps of the API server are not counted, because
// tests/storage covers them, but it meets the full disk and the power loss too.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string_view>

namespace {

enum Fault : int { kOff, kCount, kKillProcess, kKillAll, kDiskFull };

struct Plan {
  std::atomic<int> fault, at_step, steps, has_struck;
  std::atomic<int> renames_by_copying;  // the planted mistake: no file is replaced atomically
};

using Path = std::array<char, 4096>;

const char* root = nullptr;
Plan* plan = nullptr;

__attribute__((constructor)) void map_plan() {
  root = std::getenv("FAULTY_DISK");
  if (root == nullptr) return;
  Path path{};
  std::snprintf(path.data(), path.size(), "%s/plan", root);
  const auto file = static_cast<int>(syscall(SYS_openat, AT_FDCWD, path.data(), O_RDWR));
  void* mapped = mmap(nullptr, sizeof(Plan), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) std::abort();
  close(file);
  plan = static_cast<Plan*>(mapped);
}

// Of `name` in the open `directory`; without a name, of that descriptor itself.
Path path_of(int directory, const char* name) {
  Path link{}, path{};
  if (name[0] != '/') {
    std::snprintf(link.data(), link.size(), directory == AT_FDCWD ? "/proc/self/cwd" : "/proc/self/fd/%d", directory);
    if (readlink(link.data(), path.data(), path.size() / 2) < 0) return path;
  }
  const std::size_t length = std::strlen(path.data());
  std::snprintf(path.data() + length, path.size() - length, length > 0 ? "/%s" : "%s", name);
  return path;
}

enum class Change { kWrite, kCreate, kNeedsNoSpace };

// A long series of writes to one file, as SQLite makes them, has a step at its 1st, 2nd, 4th, 8th... write.
bool is_step(Change change, int file, std::string_view path) {
  static thread_local int last_file = -1;
  static thread_local unsigned series = 0;
  if (path.contains("/logs") || path.contains("/data/daemons")) return false;
  series = change == Change::kWrite && file == last_file ? series + 1 : 1;
  last_file = change == Change::kWrite ? file : -1;
  return (series & (series - 1)) == 0 && std::string_view(program_invocation_short_name) != "apiserver";
}

// Returns false, with errno set, if the change fails. Does not return if the process dies here.
bool survives(Change change, int file, const char* name = "") {
  if (plan == nullptr || plan->fault == kOff) return true;
  const Path path = path_of(file, name);
  if (!std::string_view(path.data()).starts_with(root)) return true;
  if (change != Change::kWrite && name[0] != '\0') {
    const bool exists = faccessat(file, name, F_OK, AT_SYMLINK_NOFOLLOW) == 0;
    if (exists == (change == Change::kCreate)) return true;  // nothing changes
  }
  if (is_step(change, file, path.data()) && ++plan->steps == plan->at_step && plan->fault != kCount) {
    plan->has_struck = 1;
    if (plan->fault == kKillProcess) raise(SIGKILL);
  }
  if (plan->has_struck != 0 && plan->fault == kKillAll) raise(SIGKILL);
  if (plan->has_struck == 0 || plan->fault != kDiskFull || change == Change::kNeedsNoSpace) return true;
  errno = ENOSPC;
  return false;
}

template <class Answer, class... Arguments>
Answer call_real(const char* name, Arguments... arguments) {
  return reinterpret_cast<Answer (*)(Arguments...)>(dlsym(RTLD_NEXT, name))(arguments...);
}

}  // namespace

// Each has a name of its own in C++, so that it need not repeat the declaration of the C library.
#define INTERCEPT(Answer, name, parameters, step, ...)                         \
  extern "C" Answer faulty_##name parameters __asm__(#name);                   \
  Answer faulty_##name parameters {                                            \
    return survives step ? call_real<Answer>(#name, __VA_ARGS__) : Answer{-1}; \
  }

INTERCEPT(ssize_t, write, (int f, const void* b, size_t n), (Change::kWrite, f), f, b, n)
INTERCEPT(ssize_t, writev, (int f, const void* b, int n), (Change::kWrite, f), f, b, n)
INTERCEPT(ssize_t, pwrite, (int f, const void* b, size_t n, off_t at), (Change::kWrite, f), f, b, n, at)
INTERCEPT(ssize_t, pwrite64, (int f, const void* b, size_t n, off_t at), (Change::kWrite, f), f, b, n, at)
INTERCEPT(ssize_t, sendfile, (int f, int from, off_t* at, size_t n), (Change::kWrite, f), f, from, at, n)
INTERCEPT(int, mkdir, (const char* p, mode_t mode), (Change::kCreate, AT_FDCWD, p), p, mode)
INTERCEPT(int, symlink, (const char* target, const char* p), (Change::kCreate, AT_FDCWD, p), target, p)
INTERCEPT(int, remove, (const char* p), (Change::kNeedsNoSpace, AT_FDCWD, p), p)
INTERCEPT(int, unlink, (const char* p), (Change::kNeedsNoSpace, AT_FDCWD, p), p)
INTERCEPT(int, unlinkat, (int f, const char* p, int flags), (Change::kNeedsNoSpace, f, p), f, p, flags)

extern "C" int faulty_rename(const char* from, const char* to) __asm__("rename");
int faulty_rename(const char* from, const char* to) {
  if (plan != nullptr && plan->fault != kOff && plan->renames_by_copying != 0) {
    [[maybe_unused]] const int is_directory_or_new = truncate(to, 0);
  }
  return survives(Change::kNeedsNoSpace, AT_FDCWD, from) ? call_real<int>("rename", from, to) : -1;
}
