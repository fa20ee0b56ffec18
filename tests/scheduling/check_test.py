"""`kubeloop sched check` and the step `scheduling-rules`."""
import json
import pathlib
import socket
import sys
from xml.etree import ElementTree

import clusters
from clusters import kubeloop, thing
from small_cases import Case, main, node

DAEMON = str(clusters.KUBELOOP.parent / "scheduler")
CARELESS = f"{sys.executable} {pathlib.Path(__file__).resolve().parent}/careless_scheduler.py {{kubeconfig}}"
BARE = {"nodes": 0, "components": {"kubelet-sim": "off"}}
RULES = {"scheduling-rules": {}}


def without(plugin):
    return {"plugins": {"multiPoint": {"disabled": [{"name": plugin}]}}}


def plain_pod(name, cpu="1", labels=None, **spec):
    container = {"name": "app", "image": "nginx", "resources": {"requests": {"cpu": cpu}}}
    return thing("v1", "Pod", name, "default", labels, spec={"containers": [container], **spec})


class Checked(Case):
    def check(self, *words, code=0):
        return json.loads(kubeloop("sched", "check", "--out", self.folder / "out", "-o", "json", *words, codes=(code,)))


class BuiltIn(Checked):
    def test_it_passes_and_the_cases_reach_every_filter_and_field(self):
        report = self.check("--cases", 60)
        self.assertEqual((report["format"], report["result"], report["cases"]), (1, "PASS", 60))
        self.assertGreater(min(report["bindingsAfterWaiting"], report["evictions"]), 0)
        self.assertEqual((len(report["plugins"]), len(report["fields"]), list(report["unusedFields"])), (14, 24, ["gangs"]))
        self.assertEqual(self.check("--cases", 5, "--seed", 7), self.check("--cases", 5, "--seed", 7))

    def test_the_number_of_workers_changes_no_result(self):
        for words, code in ((("--cases", 45), 0), (("--scheduler-config", self.config(without("NodePorts"))), 4)):
            self.assertEqual(*(self.check(*words, "--workers", workers, code=code) for workers in (1, 3)))

    def test_it_says_that_no_profile_serves_ordinary_pods(self):
        for profile, count in (({"schedulerName": "packer"}, 1), ({}, 0)):
            text = kubeloop("sched", "check", "--cases", 5, "--scheduler-config", self.config(profile))
            self.assertEqual(text.count("it serves only packer:"), count)

    def test_a_lost_filter_is_found_and_its_scenario_fails_by_itself(self):
        for plugin in ("TaintToleration", "NodePorts", "SchedulingGates"):
            failure = self.check("--scheduler-config", self.config(without(plugin)), code=4)["failure"]
            self.assertEqual((failure["rule"], failure["nodes"]), ("legal-binding", 1))
            self.assertLessEqual(failure["pods"], 2)
            self.assertIn(f"({plugin})", kubeloop("run", failure["scenario"], codes=(4,)))

    def test_a_rule_can_be_turned_off_and_junit_says_so(self):
        junit = self.folder / "check.xml"
        self.check("--scheduler-config", self.config(without("TaintToleration")), "--skip", "legal-binding", "--cases", 3,
                   "--report", f"junit={junit}")
        cases = {one.get("name"): one for one in ElementTree.parse(junit).iter("testcase")}
        self.assertIsNotNone(cases["legal-binding"].find("skipped"))
        self.assertIsNone(cases["nothing-waits"].find("skipped"))

    def test_a_pod_group_crd_adds_gangs_which_our_scheduler_does_not_know(self):
        version = {"name": "v1alpha1", "served": True, "storage": True,
                   "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
        crd = thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "podgroups.scheduling.x-k8s.io", spec={
            "group": "scheduling.x-k8s.io", "scope": "Namespaced", "versions": [version],
            "names": {"kind": "PodGroup", "plural": "podgroups"}})
        crd["metadata"]["annotations"] = {"api-approved.kubernetes.io": "unapproved"}
        failure = self.check("--apply", self.write("crd.yaml", crd), "--first-case", 25, code=4)["failure"]
        self.assertEqual(failure["rule"], "whole-gangs")
        self.assertIn("a gang was placed in part", kubeloop("run", failure["scenario"], codes=(4,)))

    def test_what_is_configured_and_not_reached_does_not_pass(self):
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            extender = {"urlPrefix": f"http://127.0.0.1:{closed.getsockname()[1]}", "filterVerb": "filter", "ignorable": True}
            settings = json.loads(self.config({}).read_text()) | {"extenders": [extender]}
            report = self.check("--cases", 5, "--scheduler-config", self.write("extender.yaml", settings), code=4)
        self.assertEqual((report["result"], [one["subject"] for one in report["leftOut"]]), ("CANNOT TELL", ["extender 1"]))

    def test_a_profile_for_one_pool_gets_nodes_of_that_pool(self):
        term = {"matchExpressions": [{"key": "pool", "operator": "In", "values": ["batch"]}]}
        args = {"addedAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}
        profile = {"pluginConfig": [{"name": "NodeAffinity", "args": args}]}
        self.assertGreater(self.check("--cases", 10, "--scheduler-config", self.config(profile))["bindings"], 0)

    def test_a_saved_failure_is_never_replaced(self):
        words = ("--scheduler-config", self.config(without("TaintToleration")))
        first = pathlib.Path(self.check(*words, code=4)["failure"]["scenario"])
        first.write_text(first.read_text() + "# my note\n")
        self.assertNotEqual(self.check(*words, code=4)["failure"]["scenario"], str(first))
        self.assertIn("my note", first.read_text())

    def test_wrong_names_are_refused(self):
        self.assertIn("nothing-waits", kubeloop("sched", "check", "--skip", "waits", codes=(2,)))
        self.assertIn("host-ports", kubeloop("sched", "check", "--without", "ports", codes=(2,)))


class Programs(Checked):
    def test_our_daemon_passes(self):
        self.assertGreater(self.check("--scheduler", DAEMON, "--cases", 4)["bindings"], 0)

    def test_a_tenth_of_the_cpu_changes_no_verdict(self):
        throttle = f"{sys.executable} {pathlib.Path(__file__).resolve().parent}/throttle.py"
        broken = f"{DAEMON} --config {self.config(without('TaintToleration'))}"
        for program, code in ((DAEMON, 0), (broken, 4)):
            fast, slow = (self.check("--scheduler", f"{lead} {program} --kubeconfig {{kubeconfig}}", "--cases", 4, code=code)
                          for lead in ("", throttle))
            self.assertEqual((slow["result"], slow["cases"]), (fast["result"], fast["cases"]))

    def test_a_budget_that_the_time_cuts_short_does_not_pass(self):
        report = self.check("--scheduler", DAEMON, "--cases", 100_000, "--time", "1s", code=4)
        self.assertEqual(report["result"], "CANNOT TELL")

    def test_one_that_binds_nothing_or_ends_does_not_pass(self):
        report = self.check("--scheduler", f"{CARELESS} idle", "--skip", "nothing-waits", "--cases", 1, "--patience", "50ms",
                            code=4)
        self.assertEqual(report["result"], "CANNOT TELL")
        self.assertIn("exit code 1", kubeloop("sched", "check", "--scheduler", "/bin/false", codes=(1,)))


class Scenarios(Case):
    def run_with(self, mode, *steps):
        components = {**BARE["components"], "scheduler": {"command": f"{CARELESS} {mode}"}}
        scenario = self.scenario({**BARE, "components": components}, *steps, {"scheduling-rules": {"patience": "500ms"}})
        return " ".join(kubeloop("run", scenario, codes=(4,)).split())

    def test_a_pod_is_left_waiting(self):
        told = self.run_with("idle", {"apply": [node("a"), plain_pod("web")]})
        self.assertIn("web fits on a, and is still Pending", told)

    def test_the_scheduler_ends(self):
        self.assertIn("no idea what to do", self.run_with("dies", {"apply": [node("a"), plain_pod("web")]}))

    def test_a_gang_is_placed_in_part(self):
        gang = {"pod-group.scheduling.sigs.k8s.io/name": "job", "pod-group.scheduling.sigs.k8s.io/min-available": "2"}
        told = self.run_with("binds", {"apply": [node("a"), plain_pod("job-1", "3", gang), plain_pod("job-2", "3", gang)]})
        self.assertIn("On nodes: job-1. Pending: job-2", told)

    def test_a_scheduler_without_pods_does_not_pass(self):
        scenario = self.scenario(BARE, {"apply": [node("a"), plain_pod("web", schedulerName="other")]}, RULES)
        self.assertIn("cannot tell", kubeloop("run", scenario, codes=(4,)).lower())

    def test_the_rules_watch_a_cluster_with_kubelets(self):
        steps = [{"apply": [plain_pod("a"), plain_pod("b", nodeSelector={"disk": "ssd"})]}, RULES]
        kubeloop("run", self.scenario({"nodes": 1}, *steps))
        blind = {"scheduler": {"config": str(self.config(without("NodeAffinity")))}}
        told = kubeloop("run", self.scenario({"nodes": 1, "components": blind}, *steps), codes=(4,))
        self.assertIn("node-1 lacks the label disk=ssd", " ".join(told.split()))


if __name__ == "__main__":
    main()
