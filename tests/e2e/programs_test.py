"""Runs programs beside the cluster of a scenario, and breaks them. KUBELOOP names the program."""
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

INSTALL = str(suite.ROOT / "docs/examples/operator/install.yaml")
START = {"program": {"start": "mine"}}
CREATE = "kubectl create configmap"
ADMIN = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "all"},
         "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
         "subjects": [{"kind": "ServiceAccount", "name": "site-operator", "namespace": "default"}]}


def exists(name):
    return {"wait": {"object": f"configmap/default/{name}", "within": "60s"}}


def has_ended(pid):
    try:
        return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].startswith("Z")
    except OSError:
        return True


@unittest.skipUnless(shutil.which("kubectl"), "needs kubectl")
class Programs(unittest.TestCase):
    def setUp(self):
        self.home = Home(pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())))
        (self.home.root / "bin").symlink_to(pathlib.Path(os.environ["KUBELOOP"]).resolve().parent)
        self.addCleanup(self.home.remove_clusters)

    def write_spec(self, **spec):
        self.home.write("s.json", {"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "s"},
                                   "spec": spec})

    def write(self, script, *steps, **keys):
        program = {"name": "mine", "command": ["bash", "-c", script], "serviceAccount": "default/site-operator", **keys}
        self.write_spec(cluster={"nodes": 0}, programs=[program], steps=[{"apply": {"file": INSTALL}}, *steps])

    def reports(self, *options, code=0):
        return self.home.kubeloop_json("run", "s.json", *options, code=code)["scenarios"]

    def test_it_has_the_permissions_of_its_account_and_its_log_stays_text(self):
        self.write(rf"printf '<b>\e[2J\xff\n'; kubectl get secrets; {CREATE} $NAME", START, exists("a"), env={"NAME": "a"})
        log = self.reports("--report", "html=r.html")[0]["programs"][0]["log"]
        self.assertIn('"system:serviceaccount:default:site-operator" cannot list resource "secrets"', log)
        self.assertIn(r"&lt;b&gt;\x1b[2J\xff", (self.home.root / "r.html").read_text())

    def test_steps_stop_freeze_and_restart_it(self):
        is_frozen = f"until grep -q stopped /proc/$(tail -1 {self.home.root}/pids)/status; do sleep 0.1; done"
        self.write(f"trap 'echo bye; exit 3' TERM; echo $$ >>pids; {CREATE} start-$(wc -l <pids) >/dev/null; sleep 600 & wait",
                   START, exists("start-1"), {"program": {"restart": "mine"}}, exists("start-2"),
                   {"fault": {"program": "mine", "kind": "freeze"}},
                   {"exec": {"command": ["sh", "-c", is_frozen], "within": "60s"}},
                   {"fault": {"program": "mine", "kind": "kill", "for": "10ms"}}, exists("start-3"))
        self.assertIn("bye\n--- mine was stopped\n--- mine was killed by a fault\n", self.reports()[0]["programs"][0]["log"])

    def test_a_crash_fails_the_run_at_once(self):
        self.write("echo no good; exit 3", {"fault": {"api": "mine", "kind": "conflict", "atWrite": 1}}, START,
                   {"wait": {"object": "configmap/default/a", "within": "1h"}})
        text = self.home.kubeloop("run", "s.json", code=1)
        self.assertIn("mine ended with exit code 3", text)
        self.assertIn("no good", text)

    def test_a_crash_under_a_fault_is_followed_by_a_restart(self):
        self.write(f"{CREATE} a", {"fault": {"api": "mine", "kind": "server-error", "resource": "cm", "atWrite": 1}},
                   START, exists("a"), {"wait": {"writes": {"by": "mine", "count": 1}, "within": "60s"}})
        self.assertIn("--- mine ended with exit code 1", self.reports()[0]["programs"][0]["log"])

    def test_no_child_outlives_the_run(self):
        self.write("sleep 600 & echo $! >new; mv new pid; wait", START, exists("never"))
        for how in signal.SIGTERM, signal.SIGKILL:
            with subprocess.Popen(["bin/kubeloop", "run", "s.json"], cwd=self.home.root, env=self.home.environment,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
                wait_until("the program runs", (self.home.root / "pid").exists)
                run.send_signal(how)
            wait_until("its child has ended", lambda: has_ended(self.home.read("pid")))
            (self.home.root / "pid").unlink()

    def test_a_kill_at_a_write_comes_before_the_next_one(self):
        for arrives in True, False:
            self.write(f"{CREATE} a || exec {CREATE} restarted; {CREATE} b; {CREATE} c",
                       {"fault": {"program": "mine", "kind": "kill", "atWrite": 2, "arrives": arrives, "for": "10ms"}},
                       START, exists("restarted"), {"assert": {"object": "configmap/default/b", "absent": not arrives}},
                       {"assert": {"object": "configmap/default/c", "absent": True}})
            self.assertIn("create configmaps in default", self.reports()[0]["faults"][0]["fault"])

    def test_each_write_ignores_only_what_varies_anyway(self):
        self.write(f"version=$({CREATE} a --from-literal=time=$(date +%N) -o jsonpath={{.metadata.resourceVersion}}); code=$?;"
                   "kubectl create secret generic s --from-literal=code=$code;"
                   f"{CREATE} b --from-literal={{code,ignored}}=$code --from-literal=version=$version",
                   {"apply": ADMIN}, START, exists("b"), ignoreFields=["data.ignored"])
        reports = self.reports("--fault-each-write=mine", "--fault-at=lost-reply:1,stale:2", "--workers=2", code=4)
        self.assertEqual([(report["scenario"], report.get("message")) for report in reports], [
            ("s with lost-reply:1", 'check final objects: configmaps/default/b: data.code is "1" instead of "0"; '
                                    "secrets/default/s: data.code is different instead of the same"),
            ("s", None),
            ("s with stale:2", None)])

    def test_each_write_hits_its_write_however_often_others_are_repeated_and_notices_a_status_that_stays_behind(self):
        site = {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "a"}}
        observe = "kubectl patch site a --subresource=status --type=merge -p 'status: {observedGeneration: %d}'"
        self.write(f"echo >>runs; {CREATE} a; for run in $(seq $(wc -l <runs)); do {CREATE} a; {observe % 1}; done;"
                   f"{observe % 2}; {CREATE} done", {"apply": site},
                   {"patch": {"object": "site/default/a", "with": {"spec": {"size": 2}}}}, START, exists("done"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=server-error:3", code=4)
        self.assertRegex(text, "FAIL server-error:3 +patch sites.example.com/default/a/status")
        self.assertIn("status.observedGeneration is outdated instead of current", text)

    def test_each_write_allows_for_a_second_start_and_leaves_out_what_is_written_while_the_loop_check_waits(self):
        in_time_for_one_start = {"wait": {"object": "configmap/default/done", "within": "15s"}}
        self.write(f"sleep 8; {CREATE} a; {CREATE} done; sleep 8; {CREATE} late",
                   START, in_time_for_one_start, {"assert": {"controlLoops": {}}})
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=kill:1")
        self.assertIn("mine makes 2 writes", text)
        self.assertIn("0 of 1 faults changed the outcome", text)

    def test_each_write_counts_neither_a_write_that_did_not_come_nor_a_stale_cache_without_a_watch(self):
        apply = f"{CREATE} a --dry-run=client -o json | kubectl apply --server-side -f -"
        self.write(f"echo >>runs; if [ $(wc -l <runs) = 3 ]; then {apply}; else {CREATE} a; fi", START, exists("a"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=kill:1,stale",
                                  "--workers=1", code=1)
        self.assertRegex(text, "skip kill:1 +this run did not create configmaps/default/a")
        self.assertRegex(text, "skip stale:1 .*: no watch to delay")

    def test_each_write_does_not_pass_without_a_comparison(self):
        self.write(f"mkdir first && {CREATE} a; {CREATE} b", START, exists("b"))
        self.assertIn("two runs end alike", self.reports("--fault-each-write=mine", code=6)[0]["message"])
        self.write("true", START)
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--report=text", "--report=json=r.json",
                                  code=1)
        self.assertIn("s passes without faults", text)
        self.assertIn("made 0 writes", self.home.read("r.json")["scenarios"][0]["message"])

    def test_each_write_aims_at_an_object_with_a_random_name(self):
        self.write(f"until name=page-r$SRANDOM-x; {CREATE} $name; do :; done; {CREATE} done --from-literal=page=$name",
                   START, exists("done"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=server-error:1,lost-reply:1",
                                  "--workers=2", code=4)
        self.assertRegex(text, r"this takes about \d")
        self.assertIn("ok   server-error:1", text)
        self.assertIn("final objects: configmaps/default/page-*-x: there are 2 instead of 1", text)

    def test_each_write_counts_what_is_deleted_again(self):
        script = f"{CREATE} a || {{ kubectl delete configmap a; {CREATE} a; }}; {CREATE} done"
        options = "--fault-each-write=mine", "--fault-at=lost-reply:1"
        self.write(script, {"apply": ADMIN}, START, exists("done"))
        self.assertEqual(self.reports(*options, code=4)[0]["message"], "check creations and deletions: "
                         "configmaps/default/a: 2 created and 1 deleted, but 1 and 0 without faults")
        self.write(script, {"apply": ADMIN}, START, exists("done"), mayRecreate=["configmaps"])
        self.reports(*options)

    def test_each_write_does_not_blame_a_fault_for_what_a_timer_creates(self):
        # Stands for a timer that the first two runs end too early to see.
        timer = f"echo >>runs; [ $(wc -l <runs) -le 2 ] || {{ {CREATE} tick; kubectl delete configmap tick; }}"
        self.write(f"{timer}; {CREATE} a; {CREATE} done", {"apply": ADMIN}, START, exists("done"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=lost-reply:1")
        self.assertIn("varies without faults: the number of creations of configmaps/default/tick", text)

    def test_each_write_does_not_blame_a_fault_for_what_comes_later_anyway(self):
        # From the third run on, a write comes after the time at which the first run has ended.
        late = f"[ $(wc -l <runs) -le 2 ] || {{ sleep $(($(cat took) + 5)); {CREATE} late; }}"
        self.write(f"echo >>runs; {CREATE} a; {late}; {CREATE} done; [ -e took ] || echo $SECONDS >took",
                   START, exists("done"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=lost-reply:1")
        self.assertIn("so later states are accepted: configmaps/default/late", text)

    def test_each_write_does_not_blame_a_fault_that_never_began(self):
        self.write(f"echo >>runs; [ $(wc -l <runs) -le 2 ] && {CREATE} a", START, exists("a"))
        text = self.home.kubeloop("run", "s.json", "--fault-each-write=mine", "--fault-at=kill:1", code=1)
        self.assertIn("0 of 0 faults changed the outcome; 1 more failed without their fault", text)

    def test_the_report_says_what_each_fault_has_hit(self):
        faults = [{"api": "system:serviceaccount:default:typo", "kind": "server-error"},
                  {"api": "mine", "kind": "server-error", "resource": "secrets"},
                  {"api": "mine", "kind": "conflict", "atWrite": 1},
                  {"api": "mine", "kind": "delay", "by": "10ms"}]
        self.write(f"{CREATE} a; kubectl label configmap a b=c; {CREATE} b",
                   *({"fault": fault} for fault in faults), START, exists("b"))
        texts = [fault["fault"] for fault in self.reports(code=4)[0]["faults"]]
        self.assertEqual(sorted(text.startswith("hit nothing: ") for text in texts), [False, False, True, True], texts)
        self.assertIn("conflict at write 2 of mine (patch configmaps/default/a)", texts)

    def test_the_loop_check_waits_for_a_program_that_is_starting(self):
        self.write("sleep 3; kubectl get secrets; sleep 600", START, {"assert": {"controlLoops": {}}})
        self.assertIn("lacks the RBAC permission to list secrets", self.reports(code=4)[0]["message"])

    def test_mistakes_are_named(self):
        for steps, keys, options, code, message in [
            ([], {}, [], 1, "no step starts mine"),
            ([{"program": {"start": "mien"}}], {}, [], 1, 'no program "mien"'),
            ([START], {"serviceAccount": "a/b/c"}, [], 1, "NAMESPACE/NAME"),
            ([START], {"serviceAccount": "nobody"}, [], 1, "default/nobody does not exist"),
            ([START, exists("a")], {"command": ["no-such-program"]}, [], 1, "No such file"),
            ([START], {}, ["--time=virtual"], 2, 'the step "program" in line 1 needs real time'),
            ([START], {}, ["--fault-each-write=other"], 2, 'no program "other"'),
            ([START], {}, ["--fault-each-write=mine", "--fault-at=kill:0"], 2, "writes count from 1"),
        ]:
            self.write("true", *steps, **keys)
            self.assertIn(message, self.home.kubeloop("run", "s.json", *options, code=code, with_stderr=True))

    def test_the_loop_check_does_not_pass_for_an_unknown_client(self):
        self.write(f"{CREATE} a", START, exists("a"),
                   *({"assert": {"controlLoops": {"actor": actor}}} for actor in ("mine", "site-opertor")))
        report = self.reports(code=4)[0]
        self.assertEqual([step["verdict"] == "passed" for step in report["steps"][-2:]], [True, False])
        self.assertIn("no client named", report["message"])

    def test_real_time_refuses_a_planned_fault(self):
        self.write_spec(faults=[{"at": "0s", "disk": "full"}], steps=[{"assert": {"object": "namespace/default"}}])
        self.assertIn("spec.faults needs virtual time",
                      self.home.kubeloop("run", "s.json", "--time=real", code=2, with_stderr=True))

    def test_the_kinds_of_a_running_cluster_count(self):
        self.home.create_cluster("own", "--nodes=0", "--store=memory")
        self.home.run("kubectl", "apply", "-f", INSTALL)
        for kind, code in ("Site", 0), ("Sight", 1):
            self.write_spec(steps=[{"apply": {"apiVersion": "example.com/v1", "kind": kind, "metadata": {"name": "a"}}},
                                   {"assert": {"object": "site/default/a"}}])
            text = self.home.kubeloop("run", "s.json", "--name=own", code=code, with_stderr=True)
            self.assertEqual("KL202" in text, code == 1, text)


if __name__ == "__main__":
    suite.main()
