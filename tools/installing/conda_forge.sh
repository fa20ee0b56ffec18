# Part of tools/install_packages: conda environments in the cache, from conda-forge.
: "${cache:?}" "${toolchain:?}" "${test_programs:?}" "${recent_cmake:?}" "${own_gcc:?}" "${gcc_version:?}"
: "${oldest_cmake:?}" "${oldest_python:?}" "${oldest_node:?}"
# conda-gcc-specs makes g++ write the environment's lib/ into the rpath of each program.
# An older spdlog bundles its own fmt, and the solver would choose it whenever that allows a newer fmt.
readonly toolchain_packages=(
  "gxx>=$gcc_version" conda-gcc-specs binutils cmake ninja ccache pkg-config libboost-headers openssl libsqlite zlib yaml
  'spdlog>=1.12' fmt nlohmann_json cli11 re2 libnghttp2 jemalloc libzip cmark-gfm tomlplusplus doctest
)
readonly test_program_packages=("python>=$oldest_python" "nodejs>=$oldest_node" git curl openssl procps-ng jq)
readonly newest_header_packages=(libboost-headers=1.91.0 fmt=12.1.0 spdlog=1.17.0 openssl=4.0.1)
readonly cxx_runtime_version=16.2

# Where the installer is only a function of the user's shell, a variable has its path.
find_conda() {
  local program
  for program in micromamba mamba conda "${MAMBA_EXE:-}" "${CONDA_EXE:-}"; do
    type -P "$program" && return
  done
}
has_conda() { find_conda >/dev/null; }

# create_environment PREFIX PACKAGE...: does nothing if PREFIX was made from the same list, and otherwise replaces it.
create_environment() {
  local prefix=$1 conda
  shift
  has_environment "$prefix" && [[ $(<"$prefix/kubeloop-packages") == "$*" ]] && return
  conda=$(find_conda) || return
  echo "installing: $* from conda-forge, in $prefix" >&2
  rm -rf "$prefix"
  quietly "$conda" create -y -p "$prefix" --override-channels -c conda-forge "$@" || return
  echo "$*" >"$prefix/kubeloop-packages"
}

# An existing toolchain only gets the packages that it lacks, because installed programs load its libraries.
provide_toolchain() {
  local package conda added=()
  has_environment "$toolchain" || create_environment "$toolchain" "${toolchain_packages[@]}"
  for package in "${toolchain_packages[@]}"; do
    [[ " $(<"$toolchain/kubeloop-packages") " == *" $package "* ]] || added+=("$package")
  done
  ((${#added[@]} > 0)) || return 0
  conda=$(find_conda) || give_up
  echo "installing: ${added[*]} from conda-forge, in $toolchain" >&2
  quietly "$conda" install -y -p "$toolchain" --override-channels -c conda-forge --freeze-installed "${added[@]}"
  echo "${toolchain_packages[*]}" >"$toolchain/kubeloop-packages"
}

# GCC alone, for the system's libraries. conda-forge's g++ would use a C library of its own, and its specs would make
# programs load libraries from the environment. So a wrapper names the system's root, and the specs are deleted.
provide_gcc() {
  local machine wrapper=$own_gcc/wrappers/g++-$gcc_version
  machine=$(uname -m)
  create_environment "$own_gcc" "gxx_impl_linux-${machine/x86_64/64}=$gcc_version"
  rm -f "$own_gcc"/lib/gcc/*/*/specs
  mkdir -p "${wrapper%/*}"
  printf '#!/usr/bin/env bash\nexec %q --sysroot=/ "$@"\n' "$own_gcc/bin/$machine-conda-linux-gnu-g++" >"$wrapper"
  chmod +x "$wrapper"
}

# GCC's headers and static libraries for arm64, which cmake/arm64.cmake gives to clang.
provide_arm64_gcc_library() {
  require_conda "GCC $gcc_version for arm64"
  create_environment "$cache/gcc-arm64" {libstdcxx,libgcc}-devel_linux-aarch64="$gcc_version"
}

provide_cmake() { create_environment "$recent_cmake" "cmake>=$oldest_cmake"; }
provide_test_programs() { create_environment "$test_programs" "${test_program_packages[@]}"; }

provide_newest_headers() {
  create_environment "$cache/newest-headers" "${newest_header_packages[@]}" && return
  echo "no Boost, OpenSSL and fmt from conda-forge: the code cannot be checked against them." \
    "To get them, install micromamba" >&2
}

# provide_cxx_runtime ARCHITECTURE: Debian's own libstdc++ and libgcc need a newer glibc than the programs do.
provide_cxx_runtime() {
  local prefix=$cache/cxx-runtime-$1 platform=linux-64
  [[ -e $prefix/lib/libstdc++.so.6 ]] && return
  [[ $1 == amd64 ]] || platform=linux-aarch64
  create_environment "$prefix" {libstdcxx,libgcc}="$cxx_runtime_version" --platform $platform && return
  echo "no libstdc++ from conda-forge: packages will need this machine's glibc. To get it, install micromamba" >&2
}
