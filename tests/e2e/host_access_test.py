"""From a file that the user has not named, no key starts a program or reaches outside the repository.

Each key of the scenario, cluster and project schemas must be in one of the tables below. For a new key that can start
a program, call a server or name a path on the host, extend scenario-runner/language/host_access.cpp and GUARDED.
KUBELOOP names the program.
"""
import contextlib
import http.server
import json
import os
import pathlib
import queue
import re
import subprocess
import sys
import tempfile
import threading
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home  # noqa: E402
from ports import free_port  # noqa: E402

TOUCH = ["touch", "MARKER"]  # write() puts in a path
EXEC = {"command": TOUCH, "within": "60s"}
EXTENDERS = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration",
             "extenders": [{"urlPrefix": "http://127.0.0.1:1", "filterVerb": "filter"}]}
SETTINGS = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "a", "image": "nginx"}]}}
# Each is relative to the repository, and to its directory app/. `link` leads to a file outside, `parent` to a directory.
OUTSIDE = ["../../outside.yaml", "/etc/hostname", "link", "parent/outside.yaml"]
REFUSAL = r"app/s.yaml:1:\d+: error KL404: spec\.[\s\S]*--allow-host-access"


def with_scheduler(**setup):
    return {"cluster": {"components": {"scheduler": setup}}}


def with_step(**step):
    return {"steps": [step]}


# For each key, parts of a scenario's spec that use it. Those with `cluster` are tried in .kubeloop.yaml too.
GUARDED = {
    "scenario/spec/programs": [{"programs": [{"name": "a", "command": TOUCH, "serviceAccount": "default"}]}],
    "scenario#step/exec": [with_step(exec=EXEC)],
    "scenario#step/program": [with_step(program={"start": "a"})],
    "scenario#step/apply/file": [with_step(apply={"file": path}) for path in [*OUTSIDE, [".a.yaml", "link"], ".links"]]
                                + [with_step(apply={"inline": {"file": "link"}}), with_step(**SETTINGS, apply={"file": "link"}),
                                   with_step(apply={"kind": "List", "apiVersion": "v1", "items": [{"file": "link"}]})],
    "scenario#step/jobs/file": [with_step(jobs={"file": path}) for path in OUTSIDE],
    "scenario#step/kubectl": [with_step(kubectl=f"apply -f {path}") for path in [*OUTSIDE, ".links"]]
                             + [with_step(kubectl={"command": ["create", "configmap", "a", "--from-file=a=link"]})],
    "scenario/spec/setup": [{"setup": [{"exec": EXEC}]}, {"setup": [{"apply": {"file": "link"}}]}],
    "scenario/spec/matrix": [{"matrix": {"up": [".", "parent"]}, **with_step(apply={"file": "${up}/outside.yaml"})}],
    "scenario#cluster/state": [{"cluster": {"state": path}} for path in OUTSIDE],
    "scenario#schedulerSetup/command": [with_scheduler(command=" ".join(TOUCH))],
    "scenario#schedulerSetup/config": [with_scheduler(config=value) for value in [*OUTSIDE, EXTENDERS, "extenders.txt"]],
    "project/manifests": [{"manifests": [path]} for path in [*OUTSIDE, ".links"]],
}
# The parser rejects these in any file that kubeloop finds by itself.
REJECTED = {
    "cluster#clusterFile/podPorts": {"cluster": {"podPorts": [{"selector": "a=b", "port": 1, "localPort": 1}]}},
    "scenario#componentSetup/config": {"cluster": {"components": {"apiserver": {"config": "/etc/hostname"}}}},
}
# These act only inside the simulated cluster, although a key of the same name elsewhere does not.
HARMLESS_PLACES = {"scenario#exec-in/command", "scenario#plannedFault/program", "scenario#step/fault/program"}
# These do so wherever they stand. `store` and `kubeadm` start only etcd from the user's PATH, and our own daemons.
HARMLESS_NAMES = set("""
$gt $gte $in $lt $lte $ne absent actor allFilters allowMultipleAllocations always api apiserver apiservers apiVersion
apply applyMode arrives as assert at atCall attributes atTurn atWrite background barrier behaviours behind
bindingConditions bindingFailureConditions bindsToNode blocked bootTime by can cannot capacity carriedOut checks
cluster code coldStart component components condition consumesCounters container contains controller-manager
controlLoops count cpu create created createError default-not-ready-toleration-seconds
default-unreachable-toleration-seconds delete deleted description devices diagnose differentNodes disk distribution
drain driver effect equals etcdMembers event events eventually every evict exclude exec-in exitCode explain expr
extendedResourceName fault faults flags for force format from gracePeriodSeconds groups heal horizon ignore image images
inline key keys kill kind kubeadm kubelet-sim kubernetesVersion labels lacks latency lifetime liveness load log logs
matches max maxSkew mayFail memory message metadata min minReady name names namespace never node
node-lease-renew-interval node-monitor-grace-period node-monitor-period node-startup-grace-period nodePools nodes
noDowntime notBefore notOn object objects of on order output outside p50 p90 p99 patch patience placement pod points postStart
preStop previous price priority propagationPolicy pull quiet rate reachable reaches readiness realTimings reason
refused regarding region replicas reschedule resource restless rolledOut rule run sameNode say scale scheduler secrets
seed selector service serviceAccount set sharedCounters shows shuffle sleep spec spread start startError startup
stderr stdin stdout steps stop storageClasses store subresource sustained tail taints template templates timeout times
to topologyKey toRevision unchanged underFaults undo user value verb wait watch webhook with within without wouldFit
writes zones jobs requeueDelay answer kubeProxyDelay question podStart pace scheduling-rules skip knownBugs patience
configMaps default deployedBy hostPaths ingressClasses namespaces nodeNames persistentVolumeClaims persistentVolumes ports
priorityClasses provisioner runtimeClasses runtimeHandlers serviceAccounts services sysctls volumesForClaims
accept cause in paths subject
""".split())
# The file of service-account-private-key-file is never opened.
HARMLESS_FLAGS = set("""
allocate-node-cidrs attach-detach-reconcile-sync-period cluster-signing-duration concurrent-cron-job-syncs
concurrent-daemonset-syncs concurrent-deployment-syncs concurrent-endpoint-syncs concurrent-ephemeralvolume-syncs
concurrent-gc-syncs concurrent-horizontal-pod-autoscaler-syncs concurrent-job-syncs concurrent-namespace-syncs
concurrent-rc-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-service-endpoint-syncs
concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
concurrent-ttl-after-finished-syncs controllers default-not-ready-toleration-seconds
default-unreachable-toleration-seconds disable-admission-plugins enable-admission-plugins
endpoint-updates-batch-period endpointslice-updates-batch-period etcd-compaction-interval event-ttl
horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization
horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
horizontal-pod-autoscaler-tolerance kube-api-burst kube-api-qps large-cluster-size-threshold leader-elect
leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period max-endpoints-per-slice
min-resync-period mirroring-concurrent-service-endpoint-syncs namespace-sync-period node-eviction-rate
node-lease-renew-interval node-monitor-grace-period node-monitor-period node-startup-grace-period
node-status-update-frequency pvclaimbinder-sync-period request-timeout resource-quota-sync-period
secondary-node-eviction-rate service-account-private-key-file terminated-pod-gc-threshold unhealthy-zone-threshold
use-service-account-credentials pace
""".split())


def keys_below(schema, place):
    """Yields the place of each key, but not of those below a key that is classified as a whole."""
    if isinstance(schema, list):
        for item in schema:
            yield from keys_below(item, place)
    elif isinstance(schema, dict):
        for name, value in schema.get("properties", {}).items():
            if isinstance(value, dict) and "#/$defs/cluster/properties/" in value.get("$ref", ""):
                continue  # it is found in the schema of scenarios
            yield f"{place}/{name}"
            if f"{place}/{name}" not in GUARDED | REJECTED:
                yield from keys_below(value, f"{place}/{name}")
        for name, value in schema.get("$defs", {}).items():
            yield from keys_below(value, f"{place}#{name}")
        yield from keys_below([value for key, value in schema.items() if key not in ("properties", "$defs")], place)


def schema_keys():
    return {key for name in ("scenario", "cluster", "project")
            for key in keys_below(json.loads((suite.ROOT / f"docs/{name}.schema.json").read_text()), name)}


class HostAccess(unittest.TestCase):
    def setUp(self):
        self.outside = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.marker = self.outside / "ran"
        self.home = Home(self.outside / "repository")
        self.write("../outside.yaml", SETTINGS)
        self.write(".git/config", SETTINGS)
        self.write("web/a.yaml", POD)
        self.write("app/.a.yaml", POD)
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).parent)
        for directory in (self.home.root, self.home.root / "app"):
            (directory / ".links").mkdir()
            (directory / ".links/a.json").symlink_to(self.outside / "outside.yaml")
            (directory / "link").symlink_to(self.outside / "outside.yaml")
            (directory / "parent").symlink_to(self.outside)
            self.write(directory / "extenders.txt", EXTENDERS)

    def write(self, name, value):
        (self.home.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home.root / name).write_text(json.dumps(value).replace("MARKER", str(self.marker)))

    def write_scenario(self, spec):
        self.write("app/s.yaml", {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
                                  "spec": {"steps": [{"assert": {"objects": "nodes", "count": 3}}], **spec}})

    def told(self, *words, code=0):
        return self.home.kubeloop(*words, code=code, with_stderr=True)

    def test_each_key_is_classified(self):
        keys = schema_keys()
        places = GUARDED.keys() | REJECTED.keys() | HARMLESS_PLACES
        self.assertEqual(sorted(key for key in keys - places if key.split("/")[-1] not in HARMLESS_NAMES), [])
        self.assertEqual(places - keys, set())

    def test_each_flag_of_a_component_is_classified(self):
        components = {name: {"flags": {"?": 1}} for name in ("apiserver", "scheduler", "controller-manager", "kubelet-sim")}
        self.write("cluster.yaml", {"components": components})
        lists = re.findall(r"\(known: ([^)]*)\)", self.told("lint", "cluster.yaml", code=1))
        self.assertEqual(len(lists), len(components))
        self.assertEqual(set(", ".join(lists).split(", ")) - HARMLESS_FLAGS, set())

    def test_a_scenario_in_a_directory_is_guarded(self):
        for key, specs in GUARDED.items():
            for spec in specs if key.startswith("scenario") else []:
                with self.subTest(spec):
                    self.write_scenario(spec)
                    self.assertRegex(self.told("run", "app", code=1), REFUSAL)
                    self.assertFalse(self.marker.exists())

    def test_each_command_that_takes_a_directory_is_guarded(self):
        self.write_scenario(with_scheduler(command=" ".join(TOUCH)))
        for command in ("lint", "run --seeds=2", "run -l a=b", "run --fault-each-write=a", "sched record",
                        "sched diff --kubernetes-version=1.36"):
            with self.subTest(command):
                self.assertRegex(self.told(*command.split(), "app", code=1), REFUSAL)
                self.assertFalse(self.marker.exists())
        self.told("lint", "app", "--allow-host-access")
        self.told("lint", "app/s.yaml")

    def test_the_built_in_scenarios_need_no_option(self):
        self.told("lint", "scenarios")
        self.assertIn("no scenario of", self.told("run", "scenarios", "-l", "a=b", code=2))

    def test_a_found_scenario_does_not_reach_a_running_cluster(self):
        self.write_scenario({})
        self.assertRegex(self.told("run", "app", "--name=other", code=1), "app/s.yaml: .*webhooks.*--allow-host-access")

    def test_found_manifests_give_a_running_cluster_no_url(self):
        self.write("web/hook.yaml", {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
                                     "metadata": {"name": "a"}, "webhooks": [{"clientConfig": {"url": "https://127.0.0.1:1"}}]})
        self.assertRegex(self.told("run", "web", "--name=other", code=1), "web/hook.yaml: .*URL.*--allow-host-access")

    def test_a_link_in_a_directory_is_not_followed_outside(self):
        self.write_scenario({})
        (self.home.root / "app/s.yaml").rename(self.outside / "s.yaml")
        (self.home.root / "app/s.yaml").symlink_to(self.outside / "s.yaml")
        (self.home.root / "web/b.yaml").symlink_to(self.outside / "outside.yaml")
        for directory in ("app", "web"):
            self.assertRegex(self.told("run", directory, code=1), "a link leads out of the repository.*--allow-host-access")
            self.told("run", directory, "--allow-host-access", "--time=virtual")

    def test_the_project_file_is_guarded(self):
        for part in (part for parts in GUARDED.values() for part in parts if part.keys() <= {"cluster", "manifests"}):
            with self.subTest(part):
                self.write(".kubeloop.yaml", part)
                self.assertRegex(self.told("run", "web/a.yaml", code=1), r"\.kubeloop.yaml:1:.*KL404.*--allow-host-access")
                self.assertFalse(self.marker.exists())

    def test_other_keys_are_rejected(self):
        for key, part in REJECTED.items():
            self.write(".kubeloop.yaml", part)
            self.write_scenario(part)
            for path in ("web/a.yaml", "app"):
                self.assertRegex(self.told("run", path, code=1), f'"{key.split("/")[-1]}"')

    def test_a_project_file_that_links_outside_is_not_read(self):
        (self.home.root / ".kubeloop.yaml").symlink_to(self.outside / "outside.yaml")
        self.assertIn("a link leads out of the repository", self.told("run", "web/a.yaml", code=1))

    def test_a_parameter_from_the_command_line_is_guarded(self):
        self.write_scenario({"matrix": {"name": [".a.yaml"]}, **with_step(apply={"file": "${name}"})})
        self.assertIn("leads out of the repository: link", self.told("run", "app", "--set", "name=link", code=1))

    def test_paths_within_the_repository_are_allowed_except_those_of_git(self):
        self.write(".kubeloop.yaml", {"manifests": [".git/config"]})
        self.assertIn("leads out of the repository", self.told("run", "web/a.yaml", code=1))
        self.write("shared/a.yaml", SETTINGS)
        self.write("app/.kubeloop.yaml", {"manifests": ["../shared"]})
        self.home.run("env", "-C", "app", "kubeloop", "run", "../web/a.yaml")
        (self.home.root / ".git").rename(self.home.root / "git")
        self.home.run("env", "-C", "app", "kubeloop", "run", "../web/a.yaml", code=1)

    def test_the_option_or_the_name_of_the_project_file_allows_its_program(self):
        self.write(".kubeloop.yaml", with_scheduler(command=" ".join(TOUCH)))
        for option in ("--allow-host-access", "--project=.kubeloop.yaml"):
            self.told("run", "web/a.yaml", option, code=1)  # touch is no scheduler
            self.marker.unlink()

    def test_the_option_or_the_name_of_a_scenario_allows_its_program(self):
        self.write_scenario({"times": ["real"], "steps": [{"apply": {"file": "../web"}}, {"exec": EXEC}]})
        for words in (["app", "--allow-host-access"], ["app/s.yaml"]):
            self.told("run", *words)
            self.marker.unlink()

    def test_kubelet_sim_keeps_its_key_out_of_the_nodes(self):
        addresses = queue.Queue()

        class Handler(http.server.BaseHTTPRequestHandler):
            def respond(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                for address in re.findall(rb'served-at": ?"([^"]*)', body):
                    addresses.put(address.decode())
                self.send_response_only(201 if self.command == "POST" else 404)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                with contextlib.suppress(ConnectionError):  # the daemon is killed at the end
                    self.wfile.write(body)

            do_GET = do_POST = do_PUT = do_PATCH = respond

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        self.write("config", {"current-context": "a", "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
                              "clusters": [{"name": "a", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
                              "users": [{"name": "a", "user": {}}]})
        port = free_port()
        words = ["bin/kubelet-sim", "--kubeconfig=config", "--nodes=1", f"--secure-port={port}"]
        daemon = self.enterContext(subprocess.Popen(words, cwd=self.home.root, stderr=subprocess.DEVNULL))
        self.addCleanup(daemon.kill)
        self.assertEqual(addresses.get(timeout=120), f"127.0.0.1:{port}")

    def test_lint_runs_no_script_of_a_lab_on_the_host(self):
        self.told("lab", "new", "mine")
        solution = self.home.root / "mine/solution.sh"
        solution.write_text(f"{solution.read_text()}mkdir -p {self.outside}; touch {self.marker}\n")
        self.told("lab", "pack", "mine", "mine.zip")
        for lab in ("mine", "mine.zip"):
            self.assertIn("(in virtual time)", self.told("lab", "lint", lab, "--only=solution"))
        with (self.home.root / "mine/lab.yaml").open("a") as file:
            file.write("needs: [touch]\n")
        for options in ([], ["--mutate"]):
            self.assertRegex(self.told("lab", "lint", "mine", *options, code=1), "needs touch.*--allow-host-access")
        self.assertFalse(self.marker.exists())


if __name__ == "__main__":
    suite.main()
