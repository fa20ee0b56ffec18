# kubeloop in a container, for a Mac or Windows. docs/guides/installing.md says how to use it.
#   podman build -t kubeloop .            or: docker build -f Containerfile -t kubeloop .
#   podman run --rm -it --init kubeloop
ARG DEBIAN=docker.io/library/debian:12
ARG MICROMAMBA=docker.io/mambaorg/micromamba:2.3.3

FROM $MICROMAMBA AS micromamba

FROM $DEBIAN AS build
COPY --from=micromamba /bin/micromamba /usr/local/bin/
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates git
# Debian 12 has no Helm.
RUN micromamba create -y -p /opt/clients --override-channels -c conda-forge kubernetes-helm=4.2.0
ENV PATH=$PATH:/opt/clients/bin
WORKDIR /src
COPY tools/install_packages tools/toolchain.sh tools/
COPY tools/installing tools/installing
# GCC 16 and CMake come from conda-forge, and clang and the libraries from Debian.
RUN tools/install_packages --packaging && cp -L ~/.cache/kubeloop/tools/bin/kubectl /opt/clients/bin/
COPY . .
RUN tools/package

FROM $DEBIAN AS runtime
COPY --from=build /src/dist/*.deb /tmp/
COPY --from=build /opt/clients/bin/kubectl /opt/clients/bin/helm /usr/local/bin/
RUN apt-get update \
 && apt-get install -y --no-install-recommends /tmp/kubeloop_*.deb bash-completion ca-certificates curl etcd-server jq \
      less man-db nano openssl vim \
 && rm -rf /tmp/kubeloop_*.deb /var/lib/apt/lists/*
RUN useradd --create-home --shell /bin/bash learner \
 && echo '. /usr/share/bash-completion/bash_completion' >>/home/learner/.bashrc
USER learner
WORKDIR /home/learner
CMD ["bash"]

# For .devcontainer/: with sudo and micromamba, ./quickstart and ./check can install what they need.
FROM runtime AS dev
COPY --from=micromamba /bin/micromamba /usr/local/bin/
USER root
RUN apt-get update && apt-get install -y --no-install-recommends git sudo \
 && echo 'learner ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/learner
USER learner

# The last stage is the default one.
FROM runtime
