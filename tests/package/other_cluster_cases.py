"""Code that would reach the developer's own cluster. try_wheel runs it with such a cluster in ~/.kube/config."""
import asyncio
import http.client
import os
import subprocess
import urllib.parse

import kubernetes_asyncio
import pytest
from kubernetes import client, config
from pytest_kubeloop import KubeloopError, cluster

config.load_kube_config()
asyncio.run(kubernetes_asyncio.config.load_kube_config())
EARLY_API = client.CoreV1Api()
EARLY_API.list_node()  # it now has an open connection
OWN_SERVER = urllib.parse.urlsplit(EARLY_API.api_client.configuration.host)
MAP = {"metadata": {"name": "made-by-a-test"}}
needs_refusal = pytest.raises(KubeloopError, match="tried to reach another")


def test_the_default_that_was_loaded_at_import_is_replaced(kubeconfig):
    client.CoreV1Api().create_namespaced_config_map("default", MAP)
    subprocess.run(["kubectl", "--kubeconfig", kubeconfig, "get", "configmap", "made-by-a-test"], check=True)


def test_a_client_that_was_made_at_import_is_refused(kubeconfig):
    with needs_refusal:
        EARLY_API.create_namespaced_config_map("default", MAP)


def test_the_users_file_is_refused(kubeconfig):
    with needs_refusal:
        client.CoreV1Api(config.new_client_from_config(os.path.expanduser("~/.kube/config"))).list_node()


def test_the_default_of_the_client_for_asyncio_is_refused(kubeconfig):
    async def create():
        async with kubernetes_asyncio.client.ApiClient() as connection:
            await kubernetes_asyncio.client.CoreV1Api(connection).create_namespaced_config_map("default", MAP)

    with needs_refusal:
        asyncio.run(create())


def test_any_library_is_refused_and_no_pod_is_pretended(kubeconfig):
    for host in (OWN_SERVER.hostname, "localhost"):
        with needs_refusal:
            http.client.HTTPSConnection(host, OWN_SERVER.port).connect()
    with pytest.raises(config.ConfigException, match="host/port is not set"):
        config.load_incluster_config()


@pytest.fixture(scope="module")
def earlier_fixture():
    with needs_refusal:
        EARLY_API.create_namespaced_config_map("default", MAP)
    return subprocess.run(["kubectl", "config", "current-context"], capture_output=True, check=False).stdout


def test_a_fixture_that_starts_before_the_cluster_is_refused(earlier_fixture, kubeconfig):
    assert earlier_fixture == b""


@pytest.fixture(scope="class")
def shared(tmp_path_factory):
    with cluster(tmp_path_factory.mktemp("shared"), "--nodes", 2) as path:
        yield path


class TestSharedCluster:
    def test_it_may_start_during_a_test_with_the_fixture(self, shared, kubeconfig):
        assert len(client.CoreV1Api().list_node().items) == 3

    def test_it_is_still_guarded_afterwards(self, shared):
        assert len(client.CoreV1Api().list_node().items) == 2
        with needs_refusal:
            EARLY_API.list_node()


def test_without_the_fixture_nothing_changes():
    assert "KUBERNETES_SERVICE_HOST" in os.environ
    assert len(client.CoreV1Api().list_node().items) == len(EARLY_API.list_node().items) == 1


class TestOwnFixture:
    @pytest.fixture
    def kubeconfig(self):
        return "~/.kube/config"

    def test_a_fixture_of_the_same_name_is_left_alone(self, kubeconfig):
        assert len(EARLY_API.list_node().items) == 1
