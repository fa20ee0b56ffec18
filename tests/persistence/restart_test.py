"""What a cluster and a lab keep across `stop`, a crash and a snapshot, and what the user is told when they cannot."""
import json
import os
import shutil
import signal
import socket
import ssl
import time
import unittest

from api_writers import PERMISSION, writer
from sandbox import BOX, CLAIM, DEFAULT, IN_BOX, TESTS, Fault, Sandbox, content_after, free_port, wait_until

import suite  # isort: skip

LAB = "note-on-a-node"
STATIC_POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "static"},
              "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]}}


class Case(unittest.TestCase):
    def setUp(self):
        self.box = self.enterContext(Sandbox())

    def assert_fails(self, command, text, code=1):
        result = self.box.attempt(*command.split())
        self.assertEqual(result[0], code, result[1])
        self.assertRegex(result[1], text)

    def restart(self):
        self.box.kubeloop("stop")
        self.box.kubeloop("up")

    def wait_until_saved(self, word, records):
        disks = self.box.data / "disks"
        wait_until("it is saved", lambda: sum(word in file.read_bytes() for file in disks.glob("[a-z]*")) == records)


class Files(Case):
    def test_nodes_that_are_only_read_store_nothing(self):
        self.box.kubeloop("up", "--port", free_port())
        self.box.on_node("ls /usr/bin; cat /etc/hostname; sysctl -a; crictl ps")
        self.box.kubeloop("stop")
        self.assertEqual(list((self.box.data / "disks").iterdir()), [])

    def test_files_and_static_pods_survive_a_stop_and_a_crash(self):
        box = self.box
        box.create_box_cluster()
        box.on_node(f"echo '{json.dumps(STATIC_POD)}' > /etc/kubernetes/manifests/static.yaml; "
                    f"mv /usr/bin/journalctl /root/moved; {IN_BOX} rm /etc/passwd")
        wait_until("it has a mirror", lambda: box.get(f"{DEFAULT}/pods/static-node-1")["kind"] == "Pod")
        uid = box.get(f"{DEFAULT}/pods/static-node-1")["metadata"]["uid"]
        box.write_everywhere("monday")
        self.restart()
        self.assertEqual(box.content(), content_after("monday"))
        box.write_everywhere("tuesday")
        self.wait_until_saved(b"tuesday", 3)
        box.kill_all()
        box.kubeloop("up")
        self.assertEqual(box.content(), content_after("monday", "tuesday"))
        self.assertEqual(box.get(f"{DEFAULT}/pods/static-node-1")["metadata"]["uid"], uid)
        self.assertIn("Started kubelet", box.on_node("/root/moved -u kubelet"))
        self.assertNotIn("passwd", box.on_node(f"{IN_BOX} ls /etc").split())

    def test_a_command_that_runs_again_leaves_the_files_of_later_pods_alone(self):
        def run_pod(name, script, phase, **mount):
            container = {"name": name, "image": "busybox:1.36", "command": ["sh", "-c", script],
                         "volumeMounts": [{"name": "claim", "mountPath": "/claim", **mount}]}
            box.create("pods", {"metadata": {"name": name},
                                "spec": {**BOX["spec"], "containers": [container], "restartPolicy": "Never"}})
            wait_until(phase, lambda: box.get(f"{DEFAULT}/pods/{name}")["status"]["phase"] == phase)

        box = self.box
        box.kubeloop("up", "--nodes=1", "--port", free_port())
        box.create("persistentvolumeclaims", CLAIM)
        run_pod("wipe", "rm -rf /claim/*", "Succeeded")
        run_pod("box", "sleep 9999", "Running", subPath="db")
        for day in ("monday", "tuesday"):
            box.on_node(f"{IN_BOX} touch /claim/{day}")
            self.restart()
        self.assertEqual(box.on_node(f"{IN_BOX} ls /claim").split(), ["monday", "tuesday"])

    def test_a_command_that_once_waited_does_not_repeat_its_writes(self):
        box = self.box
        box.kubeloop("up", "--nodes=1", "--port", free_port())
        box.create("persistentvolumeclaims", CLAIM)
        script = ("until [ -f /tmp/go ]; do sleep 1; done; for i in $(seq 999); do [ -f /tmp/go ] && break; sleep 1; done; "
                  "echo first > /claim/db; sleep 9999")
        container = {"name": "box", "image": "busybox:1.36", "command": ["sh", "-c", script],
                     "volumeMounts": [{"name": "claim", "mountPath": "/claim"}]}
        box.create("pods", {"metadata": {"name": "box"}, "spec": {**BOX["spec"], "containers": [container]}})
        wait_until("it runs", lambda: box.get(f"{DEFAULT}/pods/box")["status"]["phase"] == "Running")
        box.on_node(f"{IN_BOX} sh -c 'touch /tmp/go; until [ -s /claim/db ]; do sleep 1; done; echo later > /claim/db'; sleep 2")
        for _ in range(2):
            self.restart()
            self.assertEqual(box.on_node(f"sleep 2; {IN_BOX} cat /claim/db").split(), ["later"])

    def test_a_crash_between_the_record_of_a_pod_and_the_index(self):
        self.box.create_box_cluster()
        self.box.write_everywhere("monday")
        self.box.kubeloop("stop")
        index = (self.box.data / "disks/index").read_bytes()
        time.sleep(3)  # the pause is longer than the pod has run
        self.box.kubeloop("up")
        self.box.kubeloop("stop")
        (self.box.data / "disks/index").write_bytes(index)
        self.box.kubeloop("up")
        self.assertEqual(self.box.content(), content_after("monday"))

    def test_a_node_that_was_left_broken_can_be_fixed(self):
        self.box.kubeloop("up", "--port", free_port())
        self.box.on_node("systemctl disable kubelet")
        self.box.kubeloop("stop")
        self.assert_fails("up", "the cluster runs, but the kubelet does not work on node-1", 5)
        self.box.on_node("systemctl start kubelet")
        self.box.kubeloop("up")


class SharedCluster(Case):
    """One cluster for all tests of a class."""
    options = ()

    @classmethod
    def setUpClass(cls):
        cls.box = cls.enterClassContext(Sandbox())
        cls.box.kubeloop("up", "--port", free_port(), *cls.options)

    def setUp(self):
        pass


class Limits(SharedCluster):
    def test_a_login_that_starts_too_many_jobs_leaves_room_for_the_next(self):
        self.box.ssh("kubeloop", "node-2", "(for i in $(seq 300); do nohup sleep 999 & done) >/dev/null 2>&1; true")
        self.assertEqual(self.box.ssh("kubeloop", "node-2", "echo a | cat | cat").split(), ["a"])

    def test_a_greedy_command_kills_only_itself(self):
        output = self.box.on_node("tail /dev/zero; echo $?; systemctl is-active kubelet")
        self.assertEqual(output.split(), ["137", "active"])

    def test_the_api_server_dials_no_port_but_that_of_its_kubelets(self):
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        annotations = {"kubeloop.dev/kubelet": "none",
                       "kubeloop.dev/served-at": f"127.0.0.1:{listener.getsockname()[1]}"}
        self.box.request("kubeloop", "/api/v1/nodes", {
            "metadata": {"name": "decoy", "annotations": annotations},
            "status": {"addresses": [{"type": "InternalIP", "address": "172.18.0.99"}]}})
        self.assertEqual(self.box.get("/api/v1/nodes/decoy/proxy/pods")["code"], 503)
        listener.setblocking(False)
        self.assertRaises(BlockingIOError, listener.accept)


class Kubeadm(SharedCluster):
    options = ("--kubeadm", "--nodes=1")

    def test_up_completes_a_kubeadm_cluster_that_has_its_objects_already(self):
        (self.box.data.parent / "unfinished").touch()
        self.assert_fails("status", "its first start has not finished")
        self.box.kubeloop("up")
        self.box.kubeloop("status")

    def test_certificates_stay_valid_if_the_clock_is_set_back_by_days(self):
        starts = self.box.ssh("kubeloop", "controlplane", "for file in $(find /etc/kubernetes/pki -name '*.crt'); do "
                                                          "openssl x509 -noout -startdate -in $file; done")
        latest = max(ssl.cert_time_to_seconds(line.removeprefix("notBefore=")) for line in starts.splitlines())
        self.assertLess(latest, time.time() - 6 * 24 * 3600)


class ApiWrites(Case):
    SCRIPT = ("kubectl wait --for=create secret/absent --timeout=1s; create first; "
              "until kubectl get configmap go; do sleep 0.5; done; post second")
    cluster = "kubeloop"

    def request(self, path, body=None):
        return self.box.request(self.cluster, f"{DEFAULT}/{path}", body)

    def writes(self):
        return sorted(item["metadata"]["labels"]["write"] for item in self.request("configmaps?labelSelector=write")["items"])

    def start_writer(self, script):
        self.box.kubeloop("up", "--nodes=1", "--port", free_port())
        self.box.request(self.cluster, "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings", PERMISSION)
        self.box.create("pods", writer("writer", script))
        wait_until("it has written", self.writes)

    def assert_finishes(self, restarts):
        self.request("configmaps", {"metadata": {"name": "go"}})
        wait_until("it has finished", lambda: "second" in self.writes())
        self.assertEqual(self.writes(), ["first"] * (restarts + 1) + ["second"])
        wait_until("the status shows the restarts",
                   lambda: self.request("pods/writer")["status"]["containerStatuses"][0]["restartCount"] == restarts)

    def test_a_stop_repeats_no_write(self):
        self.start_writer(self.SCRIPT)
        wait_until("it has the response", lambda: b"created" in self.box.request(
            self.cluster, f"{DEFAULT}/pods/writer/log", parse=bytes))
        self.restart()
        self.restart()
        self.assert_finishes(restarts=0)

    def test_a_crash_just_after_the_start_shows_as_a_restart(self):
        self.start_writer(self.SCRIPT.partition("; ")[2])
        self.box.kill_all()
        self.box.kubeloop("up")
        self.assert_finishes(restarts=1)

    def test_a_lab_repeats_no_write_of_its_setup(self):
        labs = shutil.copytree(TESTS / "persistence/labs", self.box.root / "labs")
        with (labs / LAB / "setup.yaml").open("a") as setup:
            setup.write(f"  - apply: {json.dumps({'inline': [PERMISSION, writer('writer', self.SCRIPT)]})}\n  - sleep: 20s\n")
        self.box.kubeloop("lab", "start", LAB, "--labs", labs)
        self.cluster = f"lab-{LAB}"
        self.assert_finishes(restarts=0)


class Changes(Case):
    def test_up_and_status_after_a_node_was_deleted(self):
        self.box.kubeloop("up", "--port", free_port())
        self.box.ssh("kubeloop", "node-2", "systemctl stop kubelet")
        for node, left in (("node-2", 2), ("node-3", 1)):
            self.box.request("kubeloop", f"/api/v1/nodes/{node}", method="DELETE")
            self.box.kubeloop("up")
            self.assertEqual(self.box.kubeloop_json("status")["nodes"], left)
        self.restart()
        self.assertIn(" 3 nodes", self.box.kubeloop("status"))


class Failures(Case):
    def setUp(self):
        super().setUp()
        self.box.create_box_cluster()
        self.box.write_everywhere("monday")

    def freeze_kubelet_sim(self):
        pid = self.box.read("state/kubeloop/cluster.json")["daemons"]["kubelet-sim"]["pid"]
        os.kill(pid, signal.SIGSTOP)
        wait_until("it is frozen", lambda: self.box.processes()[pid] == "T")

    def test_stop_on_a_full_disk_loses_nothing_even_if_kubelet_sim_is_frozen(self):
        self.box.kubeloop("snapshot", "save", "monday.snapshot")
        self.box.arm(Fault.DISK_FULL)
        self.box.write_files("tuesday")
        self.assert_fails("stop", "No space left on device\nThe cluster keeps running")
        self.assert_fails("status", "cannot be saved")
        self.box.write_files("wednesday")
        for command in ["up --kubernetes-version 1.36", "stop", "snapshot restore monday.snapshot"]:
            self.freeze_kubelet_sim()
            self.assert_fails(command, "cannot be saved: .*No space left on device")
        self.box.disarm()
        self.restart()
        self.assertEqual(self.box.words_in_files(), content_after("wednesday")[1])

    def test_a_forced_stop_says_what_is_lost(self):
        self.box.arm(Fault.DISK_FULL)
        self.box.write_files("tuesday")
        self.assert_fails("stop --force", "the cluster is stopped, but the last changes .* are lost")
        self.box.disarm()
        self.assert_fails("up", "warning: the last changes .* are lost", 0)

    def test_a_snapshot_warns_if_kubelet_sim_could_not_save(self):
        def warns():
            code, output = self.box.attempt("snapshot", "save", "monday.snapshot")
            self.assertEqual(code, 0, output)
            return "the snapshot may lack its last changes" in output

        self.assertFalse(warns())
        self.box.kubeloop("stop")
        self.assertFalse(warns())
        self.box.kubeloop("up")
        self.freeze_kubelet_sim()
        self.assertTrue(warns())
        self.box.kill_all()
        self.assertTrue(warns())

    def test_each_kind_of_damage_is_named_and_repaired(self):
        file = self.box.data / "disks/node-node-1"
        damages = [lambda: file.write_bytes(b""), file.unlink,
                   lambda: file.write_bytes(file.read_bytes().replace(b"monday", b"Monday"))]
        for damage in damages:
            self.box.kubeloop("stop")
            damage()
            for command in ("stop", "status", "up", "snapshot save file"):
                self.assert_fails(command, "the saved files of node node-1 are damaged or missing")
            self.assertIn("node-1 were damaged, and are lost", self.box.kubeloop("repair"))
            self.box.kubeloop("up")
            self.assertEqual(self.box.on_node(f"ls /root; {IN_BOX} cat /claim/note"), "monday\n")
            self.box.write_files("monday")

    def test_running_kubelets_write_a_damaged_file_again(self):
        self.wait_until_saved(b"monday", 3)
        (self.box.data / "disks/node-node-1").write_bytes(b"")
        self.assert_fails("status", "node-1 are damaged")
        self.restart()
        self.assertEqual(self.box.content(), content_after("monday"))

    def test_both_remedies_for_a_truncated_cluster_json_keep_the_data(self):
        record = self.box.data.parent / "cluster.json"
        record.write_text("{")
        self.assert_fails("stop", "The data is not affected: `kubeloop repair")
        self.box.kubeloop("repair")
        self.box.kubeloop("stop")
        record.write_text("{")
        record.with_suffix(".json.copy").unlink()
        self.assert_fails("repair", "move this one file away")
        record.unlink()
        self.assert_fails("up --apiserver-flag=no-such-flag=1", "no-such-flag")
        self.box.kubeloop("up", "--nodes=1", "--port", free_port())
        self.assertEqual(self.box.content(), content_after("monday"))


class Snapshots(Case):
    def assert_watch_expires(self, revision):
        event = self.box.get(f"{DEFAULT}/configmaps?watch=1&timeoutSeconds=5&resourceVersion={revision}")
        self.assertEqual(event["object"]["code"], 410)
        self.assertGreater(self.box.revision(), revision)

    def restore_running(self, *options):
        box = self.box
        box.create_box_cluster(*options)
        box.write_everywhere("monday")
        box.kubeloop("snapshot", "save", "file")
        box.write_everywhere("tuesday")
        revision = box.revision()
        box.kubeloop("snapshot", "restore", "file")
        self.assertEqual(box.content(), content_after("monday"))
        self.assert_watch_expires(revision)

    def test_sqlite_also_over_a_damaged_database(self):
        self.restore_running()
        revision = self.box.revision()
        self.box.kubeloop("stop")
        for name in ("kubeloop.db", "head"):
            (self.box.data / name).write_text("rot")
        self.box.kubeloop("snapshot", "restore", "file")
        self.box.kubeloop("up")
        self.assert_watch_expires(revision)
        self.assertIn(b"tuesday", (self.box.data / "before-restore.2/kubeloop.db").read_bytes())

    def test_a_restore_that_is_killed_while_sqlite_has_a_rollback_journal(self):
        box = self.box
        box.create_box_cluster()
        box.kubeloop("snapshot", "save", "file")
        box.write_everywhere("monday")
        box.kubeloop("stop")
        box.remember()
        hits = 0
        for step in range(1, 60):
            box.go_back()
            box.arm(Fault.KILL_PROCESS, step)
            box.attempt("snapshot", "restore", "file")
            box.disarm()
            if (box.data / "kubeloop.db-journal").exists():
                hits += 1
                if hits in suite.sample_of(range(1, 60), 3):
                    box.kubeloop("up")
                    self.assertEqual(box.content(), content_after("monday"))
            elif hits:
                break
        self.assertGreater(hits, 0)

    @unittest.skipUnless(shutil.which("etcd"), "there is no etcd (install etcd-server)")
    def test_etcd_also_over_a_damaged_member(self):
        self.restore_running("--store=etcd")
        self.box.kubeloop("stop")
        (self.box.data / "etcd-1/member/snap/db").write_text("rot" * 9000)
        self.assert_fails("snapshot restore file", "resource versions start over", 0)
        self.box.kubeloop("up")
        self.assertEqual(self.box.content(), content_after("monday"))

    def test_kubelets_are_reached_after_a_restore_of_nodes_with_another_port(self):
        def on_control_plane(script):
            return self.box.ssh("kubeloop", "controlplane", script)

        def is_reached():
            return self.box.get("/api/v1/nodes/node-1/proxy/pods")["kind"] == "PodList"

        self.box.create_box_cluster("--kubeadm")
        on_control_plane("kubectl annotate nodes --all --overwrite kubeloop.dev/served-at=127.0.0.1:1; "
                         "cd /etc/kubernetes/pki/etcd; "
                         "etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /b.db")
        wait_until("the kubelet is reached", is_reached)
        on_control_plane("kubectl create configmap later && etcdutl snapshot restore /b.db --data-dir /r && "
                         "mv /r/member/snap/db /var/lib/etcd/member/snap/db && "
                         "until kubectl get configmap later 2>&1 | grep -q NotFound; do sleep 0.2; done")
        wait_until("the kubelet is reached after the restore", is_reached)

    def test_kubeadm_after_an_etcd_restore_and_into_a_new_cluster(self):
        box = self.box
        self.restore_running("--kubeadm")
        box.ssh("kubeloop", "controlplane",
                "cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save "
                "/b.db && kubectl create configmap later && etcdutl snapshot restore /b.db --data-dir /r && "
                "mv /r/member/snap/db /var/lib/etcd/member/snap/db && "
                "until kubectl get configmap later 2>&1 | grep -q NotFound; do sleep 0.2; done")
        box.kubeloop("up")
        box.write_everywhere("friday")
        box.kubeloop("snapshot", "save", "second")
        revision = box.revision()
        box.kubeloop("stop")
        self.assert_fails("repair", "Reading .*/stores/2", 0)
        box.kubeloop("snapshot", "restore", "file")
        box.kubeloop("up")
        self.assert_watch_expires(revision)
        box.kubeloop("down")
        box.kubeloop("up", "--kubeadm", "--nodes=1", "--port", free_port())
        box.kubeloop("snapshot", "restore", "second")
        self.assertEqual(box.content(), content_after("monday", "friday"))
        authority = next(line for line in box.kubeloop("kubeconfig").splitlines() if "authority-data" in line)
        self.assertIn(authority.split()[-1].strip('"'), (box.root / "config").read_text())
        box.create_cluster("plain")
        self.assert_fails("snapshot restore second --name=plain", "is of a cluster with --kubeadm")


class Labs(Case):
    def use_test_lab(self):
        labs = shutil.copytree(TESTS / "persistence/labs", self.box.root / "labs")
        self.box.environment["KUBELOOP_LABS"] = str(labs)
        return labs / LAB

    def test_a_lab_that_has_lost_its_nodes_says_so(self):
        self.use_test_lab()
        self.box.kubeloop("lab", "start", LAB)
        disks = self.box.root / f"state/lab-{LAB}/data/disks"
        for lose in (lambda: shutil.rmtree(disks), (disks / "node-node-1").unlink):
            self.box.kill_all()
            lose()
            self.assert_fails("lab task", "not your fault", 0)
            self.assert_fails("lab check", "not your fault, but it cannot be graded")
            self.box.kubeloop("lab", "reset")
            self.assertEqual(self.box.grade("lab", "check"), 0)

    def test_a_lab_keeps_events_and_csrs_overnight_and_gets_no_grade_once_its_cluster_is_deleted(self):
        self.use_test_lab()
        self.box.kubeloop("lab", "start", LAB)
        daemons = self.box.read(f"state/lab-{LAB}/cluster.json")["daemons"]
        self.assertRegex(" ".join(daemons["apiserver"]["argv"]), "--event-ttl=720h")
        self.assertIn("--controllers=*,-csrcleaner", daemons["controller-manager"]["argv"])

        self.assert_fails(f"down --name lab-{LAB}", "belonged to a lab", 0)
        self.assert_fails(f"lab check {LAB}", "no cluster to grade")
        self.box.kubeloop("lab", "reset", LAB)
        self.assertEqual(self.box.grade("lab", "check"), 0)

    def test_an_exam_does_not_count_a_task_that_has_lost_its_nodes(self):
        lab = self.use_test_lab()
        shutil.copytree(lab, lab.with_name("second"))
        self.box.kubeloop("exam", "start", "--track=cka")
        for number in (1, 2):
            self.box.kubeloop("exam", "task", number)
        self.box.ssh("exam-1", "node-1", "mv /root/task /root/done")
        self.box.kubeloop("stop", "--name=exam-2")
        (self.box.root / "state/exam-2/data/disks/node-node-1").write_text("")
        self.assertEqual(self.box.grade("exam", "finish"), 100)

    def test_lint_finds_a_grade_that_a_reboot_changes(self):
        lab = self.use_test_lab()
        (lab / "nodes/node-1.sh").write_text("touch /root/task; (sleep 9999; true) >/dev/null 2>&1 &\n")
        (lab / "checks.yaml").write_text(json.dumps({"checks": [
            {"name": "Nothing sleeps", "say": "It sleeps.", "onNode": {"node": "node-1", "run": "! pgrep sleep"}}]}))
        self.assert_fails(f"lab lint {lab} --allow-host-access",
                          'a reboot before the solution changes the grade: "Nothing sleeps"')

    def test_a_component_that_the_setup_has_killed_stays_dead_until_up(self):
        name = "--name=lab-nothing-new-starts"
        self.box.kubeloop("lab", "start", "nothing-new-starts")
        self.box.kubeloop("stop", name)
        self.box.kubeloop("lab", "task")
        self.assert_fails(f"status {name}", "scheduler +dead")
        self.box.kubeloop("up", name)
        self.box.kubeloop("status", name)


if __name__ == "__main__":
    suite.main()
