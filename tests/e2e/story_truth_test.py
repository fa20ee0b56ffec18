"""Stories are true. In generated scenarios with faults, no sentence has a stopped component as its subject,
and none is contradicted by a write that follows. The judges are the steps and the raw log of the JSON report.

KUBELOOP names the program. SEEDS=FIRST-LAST selects the scenarios. With KUBELOOP_THOROUGH=1 they are many, and others
each time. The message of a failure has the scenario.
"""
import concurrent.futures
import dataclasses
import datetime
import json
import math
import os
import pathlib
import random
import re
import sys
import unittest

from random_scenarios import LEADERS, UNDER_WAY, Draft, apply, delete, patch
from random_workloads import manifest
from sound_scenarios import pod, server, sleep
from told_story import Sentence, run, scenario_with, seconds_of, sentences_of

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

ROUNDING = 1  # seconds; the most by which a story rounds a time. Steps that matter are further apart.
AT_ONCE = 1  # seconds; a later write may follow from a wait that has elapsed
OF_CONTROLLER_MANAGER = re.compile(r"(The|Its) ([\w-]+ ){0,3}?(controller|garbage collector|volume binder)\b")
KUBELETS = re.compile(r"The kubelets? of ((?:node-\d+(?:, | and )?)+)")
SAYS_IT_IS_STOPPED = re.compile(r"\b(is|are) (down|stopped|dead|not running)\b|\bdo(es)? not run\b")
REASON = re.compile(r",? (because|since|until|so|but)\b|[:;] ")
TIMED_WAIT = re.compile(r"\bwaits (?:for )?((?:[\d.]+[hms])+) (?:before|until|to)\b")
NO_REMOVAL = re.compile(r"\b(stays?|remains?) on\b|\b(leaves|keeps|lets) (the |its |\d+ )?(pods?|\S+ on)\b|"
                        r"\b(not|[Nn]othing is|no pod is) (evict|delet)|\b(evicts|deletes) no\b")
NO_CREATION = re.compile(r"\bcreates no (?!further|more)|\bnot (create|replace)\b|\bstarts no rollout\b|"
                         r"^No controller replaces\b")
NO_BINDING = re.compile(r"\bfinds no node\b|\bnot (bind|schedule)\b|\bleaves\b")
NODE = re.compile(r"\bnode-\d+\b")


class FaultyDraft(Draft):
    """Has a pod without an owner on each node that may be disturbed. It mounts a ConfigMap, and may tolerate taints."""

    def __init__(self, seed):
        super().__init__(seed)
        self.residents = {node: f"resident{node[-1]}" for node in self.nodes}
        self.add(apply(manifest("v1", "ConfigMap", "settings", data={"color": "0"}),
                       *(resident(name, node, self.rng.choice([None, 30, 200]))
                         for node, name in self.residents.items())))

    def taint_twice(self):
        node = self.rng.choice(self.nodes)
        no_execute = {"key": "repair", "value": "yes", "effect": "NoExecute"}
        spec = self.rng.choice([{"taints": [no_execute | {"effect": "NoSchedule"}, no_execute]},
                                {"unschedulable": True, "taints": [no_execute]}])
        self.toggle(f"taint of {node}", patch(f"node/{node}", {"spec": spec}),
                    patch(f"node/{node}", {"spec": {"taints": None, "unschedulable": None}}))

    def cordon(self):
        node = self.rng.choice(self.nodes)
        self.toggle(f"cordon of {node}", {"kubectl": f"cordon {node}"}, {"kubectl": f"uncordon {node}"})

    def reconfigure(self):
        self.add(patch("configmap/settings", {"data": {"color": str(len(self.steps))}}))

    def delete_resident(self):
        self.add({"delete": {"objects": "pods", "selector": f"app={self.residents[self.rng.choice(self.nodes)]}"}})


FAULTS = [Draft.stop_leader, Draft.stop_node]
ACTS = [*FAULTS, Draft.create, Draft.scale, Draft.roll_out, Draft.pause, Draft.remove, Draft.delete_pods, Draft.taint,
        Draft.taint, FaultyDraft.taint_twice, FaultyDraft.cordon, FaultyDraft.reconfigure, FaultyDraft.delete_resident]


def resident(name, node, tolerated_seconds):
    toleration = {"key": "repair", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": tolerated_seconds}
    return pod(name, server(volumeMounts=[{"name": "settings", "mountPath": "/settings"}]), nodeName=node,
               volumes=[{"name": "settings", "configMap": {"name": "settings"}}],
               tolerations=[toleration] if tolerated_seconds else [])


def faulty_scenario(seed):
    draft = FaultyDraft(seed)
    rng = draft.rng
    draft.create()
    setup, draft.steps = [*draft.steps, sleep("20s")], []
    for act in [FaultyDraft.reconfigure, rng.choice(FAULTS), *rng.choices(ACTS, k=rng.randint(4, 8))]:
        act(draft)
        draft.add(sleep(rng.choice(["5s", "5s", "40s", "100s"])))
    steps = [step for step in draft.steps if step.get("name") != UNDER_WAY]  # those may fail
    return scenario_with(f"faulty-{seed}", steps, setup=setup, seed=seed, cluster={"nodes": len(draft.nodes) + 1})


def seeds():
    if chosen := os.environ.get("SEEDS"):
        first, last = map(int, chosen.split("-"))
        return range(first, last + 1)
    first = random.randrange(10**9) if suite.IS_THOROUGH else 1
    return range(first, first + (500 if suite.IS_THOROUGH else 12))


@dataclasses.dataclass
class Record:
    """What has happened in a run, in the time of its story, whose first step must be an act."""
    acts: list  # (seconds, step), without the sleeps
    writes: list  # (seconds, entry of the raw log), of the components
    nodes: dict  # by the name of a pod

    @classmethod
    def of(cls, scenario, report):
        results = report["steps"][len(scenario["spec"]["setup"]):]

        def seconds(time):
            return (datetime.datetime.fromisoformat(time)
                    - datetime.datetime.fromisoformat(results[0]["started"])).total_seconds()

        return cls([(seconds(result["started"]), step) for step, result in zip(scenario["spec"]["steps"], results)
                    if "sleep" not in step],
                   [(seconds(entry["time"]), entry) for entry in report["story"]
                    if "revision" in entry and not entry["actor"].startswith("kubeloop")],
                   {one["pod"].split("/")[1]: one["node"] for one in report["pods"]})

    def stopped_at(self, seconds):
        """The components and nodes that are stopped at a time of the story, however that was rounded."""
        stopped = set()
        for began, step in self.acts:
            order = step.get("component") or step.get("node") or {}
            if began < seconds - ROUNDING:
                stopped.add(order.get("kill") or order.get("stop"))
            if began <= seconds + ROUNDING:
                stopped.discard(order.get("start"))
        return stopped - {None}

    def writes_after(self, seconds, duration):
        """Those from a time of the story on, for a duration or until the next step."""
        end = min((began for began, _ in self.acts if began > seconds + ROUNDING), default=math.inf)
        return [entry for time, entry in self.writes if seconds - 0.05 <= time < min(end, seconds + duration)]


def subjects_of(sentence):
    if sentence.lead.startswith("The scheduler"):
        return {"scheduler"}
    if OF_CONTROLLER_MANAGER.match(sentence.lead):
        return {"controller-manager"}
    kubelets = KUBELETS.match(sentence.lead)
    return set(NODE.findall(kubelets[1])) if kubelets else set()


def denied_write(sentence):
    """What a sentence says is not done, as (action, program, for how many seconds); None if it denies nothing."""
    claim, subjects = REASON.split(sentence.text)[0], subjects_of(sentence)
    if subjects == {"scheduler"}:
        return ("bind", "scheduler", AT_ONCE) if NO_BINDING.search(claim) else None
    if subjects - set(LEADERS) or sentence.lead.startswith("The API server"):  # their words are about other acts
        return None
    if wait := TIMED_WAIT.search(claim):
        action = "delete" if re.search("evict|delet", claim) else "create" if "creat" in claim else None
        return action and (action, "controller-manager", seconds_of(wait[1]) - 2 * ROUNDING)
    if NO_REMOVAL.search(claim):
        return "delete", "controller-manager", AT_ONCE
    return ("create", "controller-manager", AT_ONCE) if NO_CREATION.search(claim) else None


def is_about(sentence, write, record):
    """Whether it names the written object, or its owner; or, if it names no pod, the node of that pod."""
    words = set(re.findall(r"[\w-]+", sentence.text))
    kind, *_, name = write["object"].removesuffix("/binding").split("/")
    author = write["actor"].split("/")[-1].replace("-", "")
    if sentence.lead.startswith("The ") and author not in sentence.lead.lower().replace(" ", ""):
        return False  # another component may do what this one does not
    if write["action"] == "create" and NODE.search(sentence.text) and record.nodes.get(name) not in words:
        return False
    if name in words or (write["action"] == "create" and name.rsplit("-", 1)[0] in words):
        return True
    return kind == "pods" and not words & record.nodes.keys() and record.nodes.get(name) in words


def falsehood_of(sentence: Sentence, record):
    """Why a sentence is false, or ""."""
    stopped = subjects_of(sentence) & record.stopped_at(sentence.seconds)
    if stopped and not SAYS_IT_IS_STOPPED.search(REASON.split(sentence.text)[0]):
        return f"{min(stopped)} is stopped"
    if not sentence.is_about_a_component or not (denied := denied_write(sentence)):
        return ""
    action, program, duration = denied
    for write in record.writes_after(sentence.seconds, duration):
        if write["action"] == action and write["actor"].startswith(program) and is_about(sentence, write, record):
            return f"{write['actor']} goes on to {action} {write['object']}"
    return ""


def falsehoods_in(scenario):
    ran = run(scenario)
    if ran.code != 0:
        return [f"exit code {ran.code}: {ran.report['message'] if ran.report else ran.errors}"]
    record, sentences = Record.of(scenario, ran.report), sentences_of(ran.text)
    if not sentences or sentences[0].seconds != 0:
        return [f"the story does not begin with its first step:\n{ran.text}"]
    return [f"{sentence.seconds:g}s: \"{sentence.text}\" But {why}." for sentence in sentences
            if (why := falsehood_of(sentence, record))]


def with_resident(tolerated_seconds, *steps):
    setup = [apply(manifest("v1", "ConfigMap", "settings", data={"color": "blue"}),
                   resident("web", "node-1", tolerated_seconds)), sleep("20s")]
    return scenario_with("resident", [one for step in steps for one in (step, sleep("40s"))], setup=setup)


class Truth(unittest.TestCase):
    maxDiff = None

    def test_generated_scenarios_with_faults(self):
        scenarios = [faulty_scenario(seed) for seed in seeds()]
        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            for scenario, falsehoods in zip(scenarios, pool.map(falsehoods_in, scenarios)):
                with self.subTest(scenario["metadata"]["name"]):
                    self.assertFalse(falsehoods, "\n" + json.dumps(scenario))

    def test_two_taints_at_once(self):
        taint = {"kubectl": "taint nodes node-1 k=v:NoSchedule k=v:NoExecute"}
        self.assertEqual(falsehoods_in(with_resident(None, taint)), [])

    def test_a_tolerated_taint_without_a_controller_manager(self):
        steps = [{"component": {"kill": "controller-manager"}}, {"kubectl": "taint nodes node-1 repair=yes:NoExecute"}]
        self.assertEqual(falsehoods_in(with_resident(30, *steps)), [])

    def test_a_changed_config_map_on_a_stopped_node(self):
        steps = [{"node": {"stop": "node-1"}}, patch("configmap/settings", {"data": {"color": "red"}}),
                 delete("pod/web")]
        self.assertEqual(falsehoods_in(with_resident(None, *steps)), [])


class TheJudge(unittest.TestCase):
    def test_it_finds_false_sentences_and_accepts_true_ones(self):
        eviction = {"action": "delete", "actor": "controller-manager/taint-eviction", "object": "pods/default/web"}
        record = Record([(0, {"node": {"stop": "node-2"}}), (10, {"kubectl": "taint"}),
                         (50, {"component": {"kill": "controller-manager"}})], [(10, eviction)], {"web": "node-1"})
        for seconds, text, is_false in (
                (10, "Nothing is evicted, since NoSchedule only keeps new pods away: 1 pod stays on node-1.", True),
                (10, "Nothing is evicted, since NoSchedule only keeps new pods away: 1 pod stays on node-2.", False),
                (10, "The taint eviction controller waits 30s before it evicts web.", True),
                (5, "The taint eviction controller waits 30s before it evicts web.", False),
                (60, "The taint eviction controller waits 30s before it evicts db.", True),
                (10, "The kubelet of node-2 restarts no container of db, but will renew the files.", True),
                (10, "The kubelet of node-1 restarts no container of web.", False)):
            self.assertEqual(bool(falsehood_of(Sentence(seconds, text, text), record)), is_false, text)


if __name__ == "__main__":
    suite.main()
