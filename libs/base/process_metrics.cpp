// The metrics that every program has: what Linux knows about its process, and the version of Kubernetes.
#include <sys/resource.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "libs/base/metrics.hpp"

namespace kubeloop::metrics {
namespace {

constexpr Definition kCpu{Type::kCounter, "process_cpu_seconds_total", "", "CPU time of all threads, user and system."};
constexpr Definition kResident{Type::kGauge, "process_resident_memory_bytes", "", "Memory that is in RAM."};
constexpr Definition kVirtual{Type::kGauge, "process_virtual_memory_bytes", "", "Size of the address space in use."};
constexpr Definition kStart{Type::kGauge, "process_start_time_seconds", "", "When the process began, as Unix time."};
constexpr Definition kOpenFiles{Type::kGauge, "process_open_fds", "", "File descriptors that are open."};
constexpr Definition kMaxFiles{Type::kGauge, "process_max_fds", "", "File descriptors that may be open."};
constexpr Definition kBuild{Type::kGauge, "kubernetes_build_info",
                            "build_date,compiler,git_commit,git_tree_state,git_version,go_version,major,minor,platform",
                            "Always 1. The labels say which Kubernetes this program reproduces."};

// When the machine was started, as Unix time.
double boot_time() {
  std::ifstream file("/proc/stat");
  for (std::string word; file >> word;) {
    if (word == "btime" && file >> word) return std::strtod(word.c_str(), nullptr);
  }
  return 0;
}

// The fields of /proc/self/stat, at the numbers that proc(5) gives them. Empty if it cannot be read.
std::vector<double> status_fields() {
  std::string line;
  std::ifstream file("/proc/self/stat");
  if (!std::getline(file, line)) return {};
  std::istringstream after_name(line.substr(line.rfind(')') + 1));  // the name is field 2, and may contain spaces
  std::vector<double> fields(3);
  for (std::string word; after_name >> word;) fields.push_back(std::strtod(word.c_str(), nullptr));
  return fields;
}

void add_status(Registry& out) {
  constexpr std::size_t kUserTicks = 14, kSystemTicks = 15, kStartTicks = 22, kVirtualBytes = 23, kResidentPages = 24;
  const auto fields = status_fields();
  if (fields.size() <= kResidentPages) return;
  const auto ticks = static_cast<double>(sysconf(_SC_CLK_TCK));
  static const double booted = boot_time();
  out.series(kCpu).set((fields[kUserTicks] + fields[kSystemTicks]) / ticks);
  out.series(kStart).set(booted + fields[kStartTicks] / ticks);
  out.series(kVirtual).set(fields[kVirtualBytes]);
  out.series(kResident).set(fields[kResidentPages] * static_cast<double>(sysconf(_SC_PAGESIZE)));
}

void add_files(Registry& out) {
  std::error_code error;
  for (std::filesystem::directory_iterator file("/proc/self/fd", error), end; !error && file != end;) {
    out.series(kOpenFiles).add();
    file.increment(error);
  }
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) == 0) out.series(kMaxFiles).set(limit.rlim_cur);
}

}  // namespace

std::string process_text(KubernetesRelease release) {
  Registry out;
  add_status(out);
  add_files(out);
  // The same as the API server's /version says.
  const std::string version = release.build(), minor = std::to_string(release.minor);
  out.series(kBuild, {"2026-01-01T00:00:00Z", "c++", "", "clean", version, "", "1", minor, "linux/amd64"}).set(1);
  return out.text();
}

}  // namespace kubeloop::metrics
