// Sets and reads the times of files.
#include "features/toolbox/commands/console_use.hpp"

#include <fcntl.h>
#include <sys/stat.h>

namespace kubeloop::cli {

void note_console_use(const simulator::ClusterDirectory& directory) {
  utimensat(AT_FDCWD, directory.file("lock").c_str(), nullptr, 0);
}

WallTime last_console_use(const simulator::ClusterDirectory& directory) {
  return time_of_last_write(directory.file("lock"));
}

WallTime time_of_last_write(const std::string& path) {
  struct stat status{};
  if (stat(path.c_str(), &status) != 0) return {};
  return WallTime(std::chrono::seconds(status.st_mtim.tv_sec) + Duration(status.st_mtim.tv_nsec));
}

}  // namespace kubeloop::cli
