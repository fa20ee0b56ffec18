# docs/tutorials/scheduling-check-in-ci.md has a workflow that uses this action.
name: Set up kubeloop
description: Puts kubeloop on the PATH, from an archive, or built once and then cached. Needs a Linux runner.
inputs:
  archive:
    description: The URL or the path of kubeloop-VERSION-linux-amd64.tar.gz (or arm64). Without it, kubeloop is built.
    default: ""
  sha256:
    description: The SHA-256 checksum of that archive. Required with it.
    default: ""
runs:
  using: composite
  steps:
  - id: archive
    if: inputs.archive != '' || inputs.sha256 != ''
    shell: bash
    env:
      ARCHIVE: ${{ inputs.archive }}
      SHA256: ${{ inputs.sha256 }}
    run: |
      fail() { echo "kubeloop: $*" >&2 && exit 1; }
      (source "$GITHUB_ACTION_PATH/tools/toolchain.sh" && require_linux)
      [[ -n $ARCHIVE ]] || fail "the input sha256 needs the input archive"
      [[ $SHA256 =~ ^[0-9a-fA-F]{64}$ ]] || fail "the input archive needs the input sha256, with 64 hexadecimal digits"
      work=$(mktemp -d "$RUNNER_TEMP/kubeloop-XXXXXX")
      case $ARCHIVE in
        http://* | https://*) curl -fsSL --retry 3 --connect-timeout 20 --speed-time 60 -o "$work/archive" "$ARCHIVE" ;;
        *) cp -- "$ARCHIVE" "$work/archive" ;;
      esac
      read -r actual _ < <(sha256sum <"$work/archive")
      [[ $actual == "${SHA256,,}" ]] || fail "the archive has the SHA-256 checksum $actual, not $SHA256"
      tar -xzf "$work/archive" -C "$work" --strip-components=1
      "$work/bin/kubeloop" --version
      echo "$work/bin" >>"$GITHUB_PATH"
  # The key has the sources' digest, because a ref can move, and the release, whose C library the programs load.
  # hashFiles() cannot read an action's directory.
  - id: plan
    if: inputs.archive == ''
    shell: bash
    run: |
      cd "$GITHUB_ACTION_PATH"
      (source tools/toolchain.sh && require_linux)
      source /etc/os-release
      digest=$(find . \( -name .git -o -path './build*' \) -prune -o -type f -print0 |
        LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
      echo "key=kubeloop-$ID-${VERSION_ID:-rolling}-$RUNNER_ARCH-${digest%% *}" >>"$GITHUB_OUTPUT"
      echo "prefix=$RUNNER_TEMP/kubeloop" >>"$GITHUB_OUTPUT"
  - id: restore
    if: inputs.archive == ''
    uses: actions/cache/restore@v6
    with:
      key: ${{ steps.plan.outputs.key }}
      path: ${{ steps.plan.outputs.prefix }}
  # The cache holds an unpacked package, which has its libraries, and kubectl. So a hit installs nothing.
  # GCC 16 comes from conda-forge if the runner lacks it; GitHub's runners have conda for that.
  # Packages need apt. Without it, the libraries are the runner's own, or are from conda-forge and cached too.
  - id: install
    if: inputs.archive == ''
    shell: bash
    env:
      KUBELOOP_PREFIX: ${{ steps.plan.outputs.prefix }}
      CACHE_HIT: ${{ steps.restore.outputs.cache-hit }}
    run: |
      cd "$GITHUB_ACTION_PATH"
      export XDG_CACHE_HOME=$KUBELOOP_PREFIX/cache CCACHE_DISABLE=1
      if [[ $CACHE_HIT == true ]]; then
        :
      elif tools/install_packages --packaging; then
        tools/package --output "$RUNNER_TEMP/kubeloop-packages"
        mkdir -p "$KUBELOOP_PREFIX"
        tar -xzf "$RUNNER_TEMP"/kubeloop-packages/*.tar.gz -C "$KUBELOOP_PREFIX" --strip-components=1
        rm -rf "$XDG_CACHE_HOME"/kubeloop/{cxx-runtime-*,gcc,cmake}
      else
        (($? == 3))
        ./install "$KUBELOOP_PREFIX"
      fi
      "$KUBELOOP_PREFIX/bin/kubeloop" --version
      printf '%s\n' "$KUBELOOP_PREFIX/bin" "$XDG_CACHE_HOME/kubeloop/tools/bin" >>"$GITHUB_PATH"
  # actions/cache would save at the end of the job, and not at all if a check fails.
  - if: inputs.archive == '' && steps.restore.outputs.cache-hit != 'true'
    uses: actions/cache/save@v6
    with:
      key: ${{ steps.plan.outputs.key }}
      path: ${{ steps.plan.outputs.prefix }}
