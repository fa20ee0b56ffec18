# Builds the packages (.deb, archive and wheel), the image, and the site with the manual and the playground.
# For a tag, it attaches them to a draft release, with their checksums.
# Started by hand, it can deploy the site to GitHub Pages.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
    inputs:
      pages:
        description: Deploy the manual and the playground to GitHub Pages
        type: boolean
        default: false
permissions:
  contents: read

jobs:
  packages:
    runs-on: ubuntu-24.04
    container: debian:12
    strategy:
      matrix:
        arch: [amd64, arm64]
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git
    - uses: actions/checkout@v6
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - run: tools/package --profile-guided --arch ${{ matrix.arch }}
    - if: matrix.arch == 'amd64'
      shell: bash
      run: |
        tools/install_packages --tests
        source tools/toolchain.sh && use_toolchain
        tests/package/try_archive dist/*.tar.gz
        tests/package/try_wheel dist/*.whl
    - if: matrix.arch == 'arm64'
      run: tests/package/try_arm64 dist/*.tar.gz
    - uses: actions/upload-artifact@v7
      with:
        name: packages-${{ matrix.arch }}
        path: dist/

  image:
    strategy:
      matrix:
        include:
        - {arch: amd64, runner: ubuntu-24.04}
        - {arch: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    steps:
    - uses: actions/checkout@v6
    - run: sudo buildah build -t kubeloop .
    - run: sudo tests/package/try_image kubeloop
    - run: sudo buildah push kubeloop docker-archive:image.tar:kubeloop:latest
    - run: sudo cat image.tar | gzip >kubeloop-image-${{ matrix.arch }}.tar.gz
    - uses: actions/upload-artifact@v7
      with:
        name: image-${{ matrix.arch }}
        path: kubeloop-image-*.tar.gz

  site:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    container: debian:12
    steps:
    - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates curl git
    - uses: actions/checkout@v6
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
        micromamba-binary-path: /usr/local/bin/micromamba
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - if: inputs.pages
      id: pages
      uses: actions/configure-pages@v5
    - run: tools/install_packages --playground && source tools/toolchain.sh && use_toolchain && echo "$PATH" >>"$GITHUB_PATH"
      shell: bash
    - run: ./quickstart && echo "KUBELOOP=$PWD/build/bin/kubeloop" >>"$GITHUB_ENV"  # for the manual's page of the commands
    - run: tools/playground
      env:
        KUBELOOP_PLAYGROUND_URL: ${{ inputs.pages && format('{0}/playground/', steps.pages.outputs.base_url) || '' }}
    - run: KUBELOOP_PLAYGROUND_LINK=playground/ tools/manual_site && cp -r dist/playground build-site/
    - run: tar -czf kubeloop-site.tar.gz -C build-site .
    - uses: actions/upload-artifact@v7
      with:
        name: site
        path: kubeloop-site.tar.gz

  pages:
    if: inputs.pages
    needs: site
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
    - uses: actions/download-artifact@v8
      with:
        name: site
    - run: mkdir site && tar -xzf kubeloop-site.tar.gz -C site
    - uses: actions/upload-pages-artifact@v4
      with:
        path: site
    - id: deployment
      uses: actions/deploy-pages@v4

  release:
    if: github.ref_type == 'tag'
    needs: [packages, image, site]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
    - uses: actions/download-artifact@v8
      with:
        path: assets
        merge-multiple: true
    - run: sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .
      working-directory: assets
    - run: gh release create "$GITHUB_REF_NAME" assets/* --draft --verify-tag --repo "$GITHUB_REPOSITORY"
      env:
        GH_TOKEN: ${{ github.token }}
