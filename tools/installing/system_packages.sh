# Part of tools/install_packages: installs the system's packages with apt, or prints the command that does.
: "${purpose?}" "${gcc_version:?}" "${clang_version:?}"
readonly libraries=(
  libssl-dev libsqlite3-dev libyaml-dev libspdlog-dev libfmt-dev nlohmann-json3-dev libcli11-dev zlib1g-dev
  libjemalloc-dev libre2-dev libnghttp2-dev libzip-dev libcmark-gfm-dev libcmark-gfm-extensions-dev libtomlplusplus-dev
)
# The minor version of glibc dates a release of Debian, of Ubuntu or of a derivative, even before apt has any lists.
# Ubuntu 22.04 has 35, and 24.04 has 39.
readonly debian_12_glibc=36
glibc=0
if [[ $(getconf GNU_LIBC_VERSION 2>/dev/null) =~ \ 2\.([0-9]+) ]]; then
  glibc=${BASH_REMATCH[1]}
fi

# For each other package manager: the command that installs what the build needs, and the packages for the tests.
declare -rA build_commands=(
  [dnf]="dnf install gcc-c++ libstdc++-static cmake ninja-build ccache pkgconf-pkg-config boost-devel openssl-devel \
sqlite-devel zlib-devel libyaml-devel spdlog-devel fmt-devel json-devel cli11-devel re2-devel libnghttp2-devel \
jemalloc-devel libzip-devel cmark-gfm-devel tomlplusplus-devel"
  [pacman]="pacman -S --needed gcc cmake ninja ccache pkgconf boost openssl sqlite zlib libyaml spdlog fmt \
nlohmann-json cli11 re2 libnghttp2 jemalloc libzip cmark-gfm tomlplusplus"
  [zypper]="zypper install gcc-c++ cmake ninja ccache pkgconf-pkg-config boost-devel libopenssl-devel sqlite3-devel \
zlib-devel libyaml-devel spdlog-devel fmt-devel nlohmann_json-devel cli11-devel re2-devel libnghttp2-devel \
jemalloc-devel libzip-devel cmark-gfm-devel tomlplusplus-devel curl"
)
declare -rA test_packages=(
  [dnf]="doctest-devel python3 nodejs git openssl procps-ng jq diffutils xxd /usr/bin/script"
  [pacman]="doctest python nodejs git procps-ng jq diffutils"
  [zypper]="doctest-devel python3 nodejs-default git openssl procps jq diffutils xxd"
)

has_apt() { has apt-get && has dpkg-query; }
has_recent_apt() { has_apt && ((glibc >= debian_12_glibc)); }
# installed_among PACKAGE...: prints those that are installed, one a line.
installed_among() { dpkg-query -W -f='${db:Status-Status} ${Package}\n' "$@" 2>/dev/null | sed -n 's/^installed //p'; }
# apt takes an unknown name for a regular expression: g++-16 matches clang-16.
is_offered() { [[ -n $(installed_among "$1") ]] || grep -qxF "Package: $1" <(apt-cache show "$1" 2>/dev/null); }

# No package here may bring a daemon or a timer, because Debian enables them. Use unpack_packages for those.
list_packages() {
  local packages=(libc6-dev ninja-build ccache pkg-config "${libraries[@]}")
  has curl || packages+=(curl ca-certificates) # for kubectl
  has_gcc || ! is_offered "g++-$gcc_version" || packages+=("g++-$gcc_version")
  # clang is optional, but builds twice as fast as g++. Only it builds for arm64, with a profile, and with sanitizers.
  if needs_ci || [[ $purpose =~ ^--(arm64|profiling)$ ]] || { [[ -z ${CXX:-} ]] && is_offered "clang-$clang_version"; }; then
    packages+=({clang,lld}-"$clang_version")
  else
    packages+=(lld)
  fi
  if ((glibc == debian_12_glibc)); then
    packages+=(libboost1.81-dev)
  else
    packages+=(libboost-dev)
  fi
  if needs_tests; then
    packages+=(doctest-dev python3 git curl openssl procps dash mawk jq xxd bsdextrautils)
    has busybox || packages+=(busybox) # it conflicts with busybox-static, which ubuntu-standard needs
  fi
  if [[ $purpose == --playground ]]; then
    packages+=(dpkg-dev gcc make python3-venv libdeflate-tools)
  fi
  if needs_packaging; then
    packages+=(binutils patchelf python3)
  fi
  if [[ $purpose == --arm64 ]]; then
    packages+=(qemu-user binutils-aarch64-linux-gnu)
  fi
  if needs_ci || [[ $purpose == --profiling ]]; then
    packages+=("libclang-rt-$clang_version-dev" "llvm-$clang_version" openssl)
  fi
  if needs_ci; then
    packages+=({clang-tidy,clang-tools}-"$clang_version" shellcheck)
    packages+=(python3-venv iproute2 chromium-headless-shell fonts-dejavu-core vim)
  fi
  printf '%s\n' "${packages[@]}" | sort -u
}

list_missing_packages() {
  local packages
  mapfile -t packages < <(list_packages)
  printf '%s\n' "${packages[@]}" | grep -vxF -f <(installed_among "${packages[@]}") || true
  # tools/package bundles no library that has an update. A -dev package brings its library along.
  if needs_packaging; then
    installing/outdated_packages "${libraries[@]}" libboost1.81-dev libboost-dev libstdc++6 libgcc-s1
  fi
}

# Fails if this user cannot get the packages from apt. Exits if apt itself fails.
install_with_apt() {
  local missing as_root=()
  has_recent_apt || return
  [[ -n $(list_missing_packages) ]] || return 0
  if ((EUID != 0)); then
    has sudo || return
    sudo -n true 2>/dev/null || sudo -v || return
    as_root=(sudo)
  fi
  # The choice of the compiler depends on these lists.
  quietly "${as_root[@]}" apt-get update -qq || exit
  mapfile -t missing < <(list_missing_packages)
  echo "installing: ${missing[*]}" >&2
  # Where needrestart is installed, it would restart services afterwards. With -y alone, apt would remove whatever
  # conflicts with a new package.
  quietly "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 \
    apt-get install -y -qq --no-remove --no-install-recommends "${missing[@]}" && return
  echo "apt has failed, and has removed nothing. To see what it proposes: sudo apt-get install ${missing[*]}" >&2
  exit 1
}

# Says why apt was not used, and what installs the packages on this system.
print_install_command() {
  local manager missing line
  if has_recent_apt; then
    mapfile -t missing < <(list_missing_packages)
    echo "You cannot use sudo, so nothing was installed. As root, install the missing packages:" \
      "apt-get update && apt-get install --no-remove --no-install-recommends ${missing[*]}"
    return
  fi
  if has_apt; then
    echo "This system's packages are too old, so nothing was installed. Debian 12 and Ubuntu 24.04 are recent enough."
    echo "To use a container: docker build -f Containerfile -t kubeloop . && docker run --rm -it --init kubeloop"
    return
  fi
  echo "This system has no apt, so nothing was installed."
  for manager in "${!build_commands[@]}"; do
    has "$manager" || continue
    line=${build_commands[$manager]}
    needs_tests && line+=" ${test_packages[$manager]}"
    printf 'Run this, and try again:\n  sudo %s\n' "$line"
    return
  done
  cat <<END
Install these with your own package manager, the libraries with their headers: g++ $gcc_version or newer, CMake 4.4,
Ninja, Boost 1.81, OpenSSL 3, SQLite, zlib, libyaml, spdlog, fmt, nlohmann-json, CLI11, RE2, nghttp2, libzip,
cmark-gfm and toml++.
CMake names whatever is missing; see docs/guides/installing.md.
END
}
