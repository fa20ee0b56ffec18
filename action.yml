# docs/tutorials/scheduling-check-in-ci.md has a workflow that uses this action.
name: Set up kubeloop
description: Builds kubeloop or restores it from the cache, and puts it on the PATH. Needs a Linux runner.
runs:
  using: composite
  steps:
  # The key has the sources' digest, because a ref can move, and the release, whose libraries the programs load.
  # hashFiles() cannot read an action's directory.
  - id: plan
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
    uses: actions/cache/restore@v5
    with:
      key: ${{ steps.plan.outputs.key }}
      path: ${{ steps.plan.outputs.prefix }}
  # kubectl and any libraries from conda-forge are cached with the programs. Those from apt are installed in each job.
  - id: install
    shell: bash
    env:
      KUBELOOP_PREFIX: ${{ steps.plan.outputs.prefix }}
      CACHE_HIT: ${{ steps.restore.outputs.cache-hit }}
    run: |
      cd "$GITHUB_ACTION_PATH"
      export XDG_CACHE_HOME=$KUBELOOP_PREFIX/cache
      if [[ $CACHE_HIT == true ]]; then
        tools/install_packages || (($? == 3))
      else
        CCACHE_DISABLE=1 ./install "$KUBELOOP_PREFIX"
      fi
      "$KUBELOOP_PREFIX/bin/kubeloop" --version
      printf '%s\n' "$KUBELOOP_PREFIX/bin" "$XDG_CACHE_HOME/kubeloop/tools/bin" >>"$GITHUB_PATH"
  # actions/cache would save at the end of the job, and not at all if a check fails.
  - if: steps.restore.outputs.cache-hit != 'true'
    uses: actions/cache/save@v5
    with:
      key: ${{ steps.plan.outputs.key }}
      path: ${{ steps.plan.outputs.prefix }}
