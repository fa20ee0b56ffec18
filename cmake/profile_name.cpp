// Makes an instrumented program add its counts to a file with its own name when it exits, so that the training can tell
// which programs have left a profile. The directory is compiled in, because daemons start with few variables.
#include <cerrno>
#include <climits>
#include <cstdio>

#ifndef KUBELOOP_PROFILE_DIRECTORY  // the linters compile this file without it
#define KUBELOOP_PROFILE_DIRECTORY "."
#endif

extern "C" void __llvm_profile_set_filename(const char* pattern);  // NOLINT(bugprone-reserved-identifier): LLVM's

__attribute__((constructor)) static void name_profile() {
  static char pattern[PATH_MAX];
  snprintf(pattern, sizeof pattern, "%s/%s.%%m.profraw", KUBELOOP_PROFILE_DIRECTORY, program_invocation_short_name);
  __llvm_profile_set_filename(pattern);
}
