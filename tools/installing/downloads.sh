# Part of tools/install_packages: programs and libraries that go into the cache, for which nobody needs to be root.
: "${cache:?}" "${work:?}" "${libraries:?}"
readonly tools=$cache/tools linters=$cache/linters python_packages=$cache/python-packages
readonly oldest_kubectl_minor=27
# kubectl supports servers that are one minor version older or newer, so this suits 1.35 to 1.37.
readonly kubectl_version=v1.36.3
readonly simulated_kubectl_version=v1.35.0
readonly oldest_go_minor=27 # see tests/e2e/clients/go/go.mod
readonly go_version=1.27 helm_version=4.2.0
readonly python_linters=(ruff==0.17.9 mypy==2.5.0) python_yaml=PyYAML==6.0.5
readonly script_linters=(typescript@7.1.2 eslint@10.17.0 @eslint/js@10.0.1)
PATH=$tools/bin:$PATH

link_program() {
  [[ -x $1 ]] && mkdir -p "$tools/bin" && ln -sfr "$1" "$tools/bin/"
}

# unpack_packages PROGRAM APT_ARGUMENT...: unpacks packages in the cache, and links PROGRAM, a path inside them.
# This needs no root, and runs none of their installation scripts.
unpack_packages() {
  local program=$1 name=${1##*/} archive
  shift
  mkdir -p "$work/$name" "$tools" || return
  quietly env -C "$work/$name" apt-get download "$@" || return
  rm -rf "${tools:?}/$name"
  for archive in "$work/$name"/*.deb; do
    quietly dpkg-deb -x "$archive" "$tools/$name" || return
  done
  link_program "$tools/$name/$program"
}

# unpack_from_release RELEASE PROGRAM PACKAGE...: the same from another release on this machine's Debian mirror.
# apt verifies the signatures as usual, but its sources and lists are temporary, so those of the system do not change.
unpack_from_release() {
  local release=$1 program=$2 state=$work/$1 mirror
  shift 2
  has_recent_apt || return
  mirror=$(apt-get indextargets --format "\$(REPO_URI)" 'Label: Debian' 'Component: main' | sed -n 1p)
  [[ -n $mirror ]] || return
  echo "unpacking: $* from Debian $release, in $tools" >&2
  mkdir -p "$state/lists/partial"
  echo "deb [target=Packages signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $release main" \
    >"$state/sources.list"
  cat >"$state/apt.conf" <<END
Dir::Etc::SourceList "$state/sources.list";
Dir::Etc::SourceParts "/dev/null";
Dir::State::Lists "$state/lists";
Dir::State::status "/dev/null";
Dir::Cache "$state";
#clear APT::Update;
#clear APT::Default-Release;
END
  quietly apt-get update -c "$state/apt.conf" && unpack_packages "$program" -c "$state/apt.conf" "$@"
}

# install_from_conda_forge PROGRAM PACKAGE
install_from_conda_forge() {
  link_program "$cache/$1/bin/$1" && return
  create_environment "$cache/$1" "$2" && link_program "$cache/$1/bin/$1"
}

# download_kubectl VERSION PROGRAM: from Kubernetes' download site. The file becomes executable only if it has the
# checksum that is published beside it.
download_kubectl() {
  local architecture url published actual file=$work/downloaded-kubectl
  has curl || return
  architecture=$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
  url=${KUBELOOP_KUBERNETES_MIRROR:-https://dl.k8s.io}/release/$1/bin/linux/$architecture/kubectl
  echo "downloading: $url, to $tools" >&2
  local curl=(curl -fsSL --proto-redir '=https' --connect-timeout 20 --speed-time 60)
  published=$("${curl[@]}" "$url.sha256") || return
  "${curl[@]}" -o "$file" "$url" || return
  actual=$(sha256sum <"$file") || return
  if [[ ${actual%% *} != "${published%% *}" ]]; then
    echo "$url does not have its published checksum, and was discarded" >&2
    return 1
  fi
  rm -f "$2" # it may be a link to an older one
  install -D "$file" "$2"
}

has_supported_kubectl() {
  hash -r # bash remembers where it has found an older one
  [[ $(kubectl version --client 2>/dev/null) =~ v1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= oldest_kubectl_minor))
}

install_matching_kubectl() {
  local minor=${kubectl_version%.*}
  download_kubectl "$kubectl_version" "$tools/bin/kubectl" && return
  has_conda && create_environment "$cache/kubectl-$minor" "kubernetes-client=${minor#v}" &&
    link_program "$cache/kubectl-$minor/bin/kubectl"
}

# Debian 12 has kubectl 1.20. Debian 13 (trixie) has 1.32, which also runs on Debian 12.
install_other_kubectl() {
  has_supported_kubectl && return
  install_from_conda_forge kubectl "kubernetes-client>=1.$oldest_kubectl_minor" && has_supported_kubectl && return
  unpack_from_release trixie usr/bin/kubectl kubectl && has_supported_kubectl
}

# The user's own kubectl is used if it is recent enough. One in the cache is replaced when kubectl_version changes;
# that is tried only once, so that a machine without access to the download site does not wait in each build.
provide_kubectl() {
  local tried=$tools/kubectl-tried
  if has_supported_kubectl; then
    [[ -e $tools/bin/kubectl && $(cat "$tried" 2>/dev/null) != "$kubectl_version" ]] || return 0
  fi
  mkdir -p "$tools"
  echo "$kubectl_version" >"$tried"
  install_matching_kubectl && has_supported_kubectl && return
  if install_other_kubectl; then
    echo "no kubectl $kubectl_version: the one in $tools/bin works, but may warn about the version of the server." \
      "To try again, delete it" >&2
    return
  fi
  rm -f "$tools/bin/kubectl"
  echo "no kubectl 1.$oldest_kubectl_minor or newer: labs need it, and tests that use it are skipped." \
    "See https://kubernetes.io/docs/tasks/tools/" >&2
}

# CI compares the simulated kubectl with a real one that is not newer. Those tests prefer a kubectl.1.N beside kubectl.
provide_compared_kubectl() {
  local minor=${simulated_kubectl_version%.*} program
  [[ $("$tools/bin/kubectl" version --client 2>/dev/null) == *"${kubectl_version%.*}."* ]] || return 0
  program=$(realpath "$tools/bin/kubectl").${minor#v}
  [[ -x $program ]] || download_kubectl "$simulated_kubectl_version" "$program" && return
  echo "no kubectl $minor in $program: the tests that compare the simulated kubectl with the real one will fail" >&2
}

provide_etcd() {
  has etcd && return
  if has_recent_apt; then
    echo "unpacking: etcd-server, in $tools" >&2
    unpack_packages usr/bin/etcd etcd-server && return
  fi
  install_from_conda_forge etcd 'etcd>=3.4' && return
  echo "no etcd: tests that use it are skipped." \
    "To run them, update apt's lists, or put etcd or micromamba on your PATH" >&2
}

# Debian has no Helm.
provide_helm() {
  has helm && return
  install_from_conda_forge helm "kubernetes-helm=$helm_version" && return
  echo "no helm: the tests of the Helm labs are skipped. To run them, put helm or micromamba on your PATH" >&2
}

# Debian's python3-yaml is for its own, older Python. tests/tools/suite.py finds this one.
provide_python_yaml() {
  PYTHONPATH=$python_packages python3 -c 'import yaml' &>/dev/null && return
  echo "installing: $python_yaml from PyPI, in $python_packages" >&2
  quietly python3 -m pip install --upgrade --target "$python_packages" "$python_yaml"
}

# Unpacks the libraries for arm64 in the cache. apt's lists are temporary, so those of the system do not change.
provide_arm64_sysroot() {
  local state=$work/arm64 archive link versions
  # The sysroot is renewed together with this machine's libraries, so that it gets their fixes.
  versions=$(dpkg-query -W "${libraries[@]}")
  [[ -f $cache/arm64/versions && $(<"$cache/arm64/versions") == "$versions" ]] && return
  echo "unpacking: the libraries for arm64, in $cache/arm64" >&2
  mkdir -p "$state"/{lists,archives}/partial "$state/root" "$cache"
  cat >"$state/apt.conf" <<END
APT::Architecture "arm64";
#clear APT::Architectures;
APT::Architectures { "arm64"; };
Dir::State::Lists "$state/lists";
Dir::State::status "/dev/null";
Dir::Cache "$state";
#clear APT::Update;
END
  quietly apt-get update -c "$state/apt.conf"
  quietly apt-get install -c "$state/apt.conf" -y --download-only --no-install-recommends \
    libc6-dev libboost1.81-dev "${libraries[@]}"
  for archive in "$state"/archives/*.deb; do
    quietly dpkg-deb -x "$archive" "$state/root"
  done
  while IFS= read -r -d '' link; do
    ln -sfnr "$state/root$(readlink "$link")" "$link"
  done < <(find "$state/root" -type l -lname '/*' -print0)
  echo "$versions" >"$state/root/versions"
  rm -rf "$cache/arm64"
  mv "$state/root" "$cache/arm64"
}

provide_go() {
  [[ $(go version 2>/dev/null) =~ go1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= oldest_go_minor)) && return
  unpack_from_release trixie-backports "usr/lib/go-$go_version/bin/go" "golang-$go_version"-{go,src} && return
  echo "no Go 1.$oldest_go_minor or newer: the linters need it. Put it on your PATH" >&2
  return 1
}

# tools/lint looks in this directory first.
provide_linters() {
  if [[ $(cat "$linters/python-linters" 2>/dev/null) != "${python_linters[*]}" ]]; then
    echo "installing: ${python_linters[*]} from PyPI, in $linters" >&2
    quietly python3 -m venv --clear "$linters"
    quietly "$linters/bin/pip" install "${python_linters[@]}"
    echo "${python_linters[*]}" >"$linters/python-linters"
  fi
  if [[ $(cat "$linters/script-linters" 2>/dev/null) != "${script_linters[*]}" ]]; then
    echo "installing: ${script_linters[*]} from npm, in $linters" >&2
    quietly npm install --global --prefix "$linters" --no-audit --no-fund --ignore-scripts "${script_linters[@]}"
    echo "${script_linters[*]}" >"$linters/script-linters"
  fi
}
