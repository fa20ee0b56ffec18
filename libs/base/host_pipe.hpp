// A pipe of the operating system, which closes its ends when it is destroyed.
#pragma once
#include <fcntl.h>
#include <unistd.h>

namespace kubeloop {

struct HostPipe {
  ~HostPipe() {
    close_end(0);
    close_end(1);
  }
  bool open() { return pipe2(ends, O_CLOEXEC) == 0; }
  void close_end(int which) {
    if (ends[which] >= 0) close(ends[which]);
    ends[which] = -1;
  }
  int ends[2] = {-1, -1};
};

}  // namespace kubeloop
