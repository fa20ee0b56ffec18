"""The pytest plugin of kubeloop: the fixture `kubeconfig` gives a test a cluster of its own, and no other.

Tests that do not use it are left alone. The guide "Start a cluster for a test" has examples.
"""
import contextlib
import importlib.metadata
import os
import pathlib
import re
import secrets
import socket
import subprocess
import sys
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any

import pytest

_CLIENT_PACKAGES = ("kubernetes", "kubernetes_asyncio")
# With these, a client finds a cluster without reading KUBECONFIG.
_SERVER_VARIABLES = ("KUBERNETES_SERVICE_HOST", "KUBERNETES_SERVICE_PORT", "KUBERNETES_MASTER", "HELM_KUBEAPISERVER")

_Server = tuple[str, int]  # host and port
# The kubeconfigs of the clusters in use, the latest last. A test that waits for its cluster has _NO_CLUSTER here.
_kubeconfigs: list[pathlib.Path] = []
_NO_CLUSTER = pathlib.Path(os.devnull)
_patch = pytest.MonkeyPatch()


class KubeloopError(RuntimeError):
    """A cluster could not be started or deleted, or a test has tried to reach another one."""


def program() -> pathlib.Path:
    """The kubeloop of this package. It need not be on the PATH."""
    for file in importlib.metadata.files("kubeloop") or []:
        if file.parts[-2:] == ("bin", "kubeloop"):
            return pathlib.Path(file.locate()).resolve()
    raise KubeloopError("the package kubeloop has no bin/kubeloop; install its wheel again")


def _run(*arguments: str) -> None:
    ended = subprocess.run([str(program()), *arguments], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                           check=False)
    if ended.returncode != 0:
        raise KubeloopError(f"kubeloop {' '.join(arguments)} exited with code {ended.returncode}:\n{ended.stderr}")


def _server_of(url: str) -> _Server:
    parts = urllib.parse.urlsplit(url)
    return parts.hostname or "", parts.port or (80 if parts.scheme == "http" else 443)


def _servers_in(kubeconfig: str | pathlib.Path) -> set[_Server]:
    """Works for YAML and JSON. A file that cannot be read leads no client anywhere."""
    text = ""
    with contextlib.suppress(OSError):
        text = pathlib.Path(kubeconfig).expanduser().read_text(encoding="utf-8", errors="replace")
    return set(map(_server_of, re.findall(r"""\bserver["']?\s*:\s*["']?(https?://[^\s"',}]+)""", text)))


def _users_servers() -> set[_Server]:
    """Those that a client could find by itself."""
    files = [*os.environ.get("KUBECONFIG", "").split(os.pathsep), "~/.kube/config"]
    servers = {server for file in files for server in _servers_in(file)}
    if host := os.environ.get("KUBERNETES_SERVICE_HOST"):
        servers.add((host, int(os.environ.get("KUBERNETES_SERVICE_PORT") or 443)))
    return servers


def _check_first(owner: object, name: str, check: Callable[..., None]) -> None:
    original = getattr(owner, name)

    def checked(*arguments: Any, **keywords: Any) -> Any:
        check(*arguments, **keywords)
        return original(*arguments, **keywords)

    _patch.setattr(owner, name, checked)


def _shut_out_other_clusters() -> None:
    """No library can connect to the user's clusters. The official clients can send requests only to those of tests,
    wherever they have their configuration from, and also over a connection that is already open."""
    allowed = {server for kubeconfig in _kubeconfigs for server in _servers_in(kubeconfig)}
    forbidden = {(host, str(port)) for host, port in _users_servers() - allowed}

    def refusal(host: object, port: object) -> KubeloopError:
        return KubeloopError(f"a test with a kubeloop cluster has tried to reach another one, at {host}:{port}. "
                             "Create the client after the fixture has started, from the default kubeconfig")

    def check_host(host: object, port: object, *_: object, **__: object) -> None:
        name = host.decode() if isinstance(host, bytes) else str(host)
        if (name.lower(), str(port)) in forbidden:
            raise refusal(name, port)

    def check_address(_: object, address: object) -> None:
        if isinstance(address, tuple):
            check_host(*address)

    def check_request(_: object, method: str, url: str, *__: object, **___: object) -> None:
        if _server_of(url) not in allowed:
            raise refusal(*_server_of(url))

    _check_first(socket, "getaddrinfo", check_host)
    _check_first(socket.socket, "connect", check_address)
    _check_first(socket.socket, "connect_ex", check_address)
    for package in _CLIENT_PACKAGES:
        if rest := sys.modules.get(f"{package}.client.rest"):
            _check_first(rest.RESTClientObject, "request", check_request)
    for variable in _SERVER_VARIABLES:
        _patch.delenv(variable, raising=False)


def _make_default(kubeconfig: pathlib.Path) -> None:
    """The official clients read KUBECONFIG once, when they are imported, and remember the configuration last loaded."""
    _patch.setenv("KUBECONFIG", str(kubeconfig))
    for package in _CLIENT_PACKAGES:
        for module in filter(None, map(sys.modules.get, (f"{package}.config", f"{package}.config.kube_config"))):
            _patch.setattr(module, "KUBE_CONFIG_DEFAULT_LOCATION", str(kubeconfig), raising=False)
        if client := sys.modules.get(f"{package}.client"):
            _patch.setattr(client.Configuration, "_default", None, raising=False)
    if kubeconfig != _NO_CLUSTER and (config := sys.modules.get("kubernetes.config")):
        config.load_kube_config(str(kubeconfig))


def _patch_anew() -> None:
    """Starts from the unpatched state, because fixtures of different scopes do not end in reverse order."""
    _patch.undo()
    if _kubeconfigs:
        _shut_out_other_clusters()
        _make_default(next((path for path in reversed(_kubeconfigs) if path != _NO_CLUSTER), _NO_CLUSTER))


@contextlib.contextmanager
def _using(kubeconfig: pathlib.Path) -> Iterator[None]:
    _kubeconfigs.append(kubeconfig)
    try:
        _patch_anew()
        yield
    finally:
        _kubeconfigs.remove(kubeconfig)
        _patch_anew()


@contextlib.contextmanager
def cluster(directory: pathlib.Path, *options: object) -> Iterator[pathlib.Path]:
    """Starts a cluster with these options of `kubeloop up`, and gives its kubeconfig, a file in `directory`.

    In the block, it is the default kubeconfig, and a connection to one of the user's clusters raises KubeloopError.
    The cluster is deleted at the end of the block, or when this process ends, even by SIGKILL.
    """
    name = f"pytest-{os.getpid()}-{secrets.token_hex(3)}"
    path = directory / f"{name}.kubeconfig"
    _run("up", "--name", name, "--owner-pid", str(os.getpid()), "--kubeconfig", str(path), *map(str, options))
    try:
        with _using(path):
            yield path
    finally:
        _run("down", "--name", name)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "kubeloop(*options): options of `kubeloop up` for the fixture kubeconfig")


def _kubeconfig(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[pathlib.Path]:
    """The kubeconfig of a new kubeloop cluster. KUBECONFIG names it during the test."""
    marker = request.node.get_closest_marker("kubeloop")
    if marker and marker.kwargs:
        raise KubeloopError('the marker takes options of `kubeloop up`, not keywords: kubeloop("--nodes", 5)')
    with cluster(tmp_path_factory.mktemp("kubeloop"), *(marker.args if marker else ())) as path:
        yield path


def _guard_test(item: pytest.Item) -> Iterator[None]:
    """The test's other fixtures may start before the cluster, and end after it."""
    definitions = getattr(getattr(item, "_fixtureinfo", None), "name2fixturedefs", {}).get("kubeconfig")
    uses_ours = definitions and definitions[-1].func is _kubeconfig  # the user may have a fixture of that name
    with _using(_NO_CLUSTER) if uses_ours else contextlib.nullcontext():
        yield


# Not decorators, which mypy would reject as untyped where pytest is not installed.
kubeconfig = pytest.fixture(_kubeconfig, name="kubeconfig")
pytest_runtest_protocol = pytest.hookimpl(hookwrapper=True)(_guard_test)
