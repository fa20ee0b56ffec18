# Sourced by the scripts that build: checks the platform, and finds what tools/install_packages took from conda-forge.
# A Mac's bash 3.2 must be able to read this file.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kubeloop
toolchain=$cache/toolchain
test_programs=$cache/test-programs
recent_cmake=$cache/cmake
# shellcheck disable=SC2034
own_gcc=$cache/gcc

# On another system than Linux, names the alternatives and fails.
require_linux() {
  local system
  system=$(uname -s 2>/dev/null) || return 0
  [[ $system != Linux ]] || return 0
  cat >&2 <<END
kubeloop needs Linux, and this is $system. Nothing was installed. Run it in a container:
  docker build -f Containerfile -t kubeloop . && docker run --rm -it --init kubeloop
Or use the playground, which runs in a browser once it is built on Linux: see docs/guides/playground.md.
END
  return 1
}

# has_environment PREFIX: whether this conda environment was installed to the end.
has_environment() { [[ -f $1/kubeloop-packages ]]; }

# Exports the variables with which CMake and the tests find the conda environments, if there are any.
use_toolchain() {
  if has_environment "$test_programs"; then
    export PATH=$test_programs/bin:$PATH
  fi
  if has_environment "$toolchain"; then
    export PATH=$toolchain/bin:$PATH
    export CXX=$toolchain/bin/g++
    export CMAKE_PREFIX_PATH=$toolchain
  fi
  if has_environment "$recent_cmake"; then
    export PATH=$recent_cmake/bin:$PATH
  fi
}

# CMake keeps the compiler and the libraries that it found first. So a build directory is configured afresh once the
# toolchain was installed or deleted. Call this in the root of the checkout.
forget_other_toolchain() {
  local settings configured wanted=system
  has_environment "$toolchain" && wanted=conda
  for settings in build/CMakeCache.txt build-dev/CMakeCache.txt; do
    configured=system
    grep -qs '^CMAKE_CXX_COMPILER:.*/kubeloop/toolchain/' "$settings" && configured=conda
    [[ $configured == "$wanted" ]] || rm -f "$settings" "${settings%/*}/build.ninja"
  done
}

# prepare_build OPTION: runs tools/install_packages with OPTION, which may be empty, and uses the result.
# Call this in the root of the checkout.
prepare_build() {
  require_linux
  tools/install_packages "$@" || (($? == 3))
  use_toolchain
  forget_other_toolchain
}
