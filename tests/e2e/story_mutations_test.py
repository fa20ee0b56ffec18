"""Changes one field of a sound scenario at random. Where that changes the outcome, a sentence about a component in the
default story must name the field and its value. That must hold for 90 % of such changes.

KUBELOOP names the program. SEED and COUNT select the changes: 10 with a fixed seed, or with KUBELOOP_THOROUGH=1, 300
that are others each time. MISSES names a directory that gets the scenario and the story of each miss.
"""
import collections
import concurrent.futures
import dataclasses
import datetime
import itertools
import os
import pathlib
import random
import re
import sys
import unittest

from field_changes import Change, Changer, last_name, leaves_of, read_schema
from random_scenarios import write
from sound_scenarios import BASES, LOOK
from told_story import run, scenario_with, seconds_of, sentences_of

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent.parent / "tools"))
import suite  # noqa: E402

REQUIRED_PERCENT = 90
PROCESSES = 2
SEEDS_OF_A_BASE = (1, 2)  # they show what other names and draws alone can change
JITTER_SECONDS = 2.5
NEAR = 80  # the most characters between a field's name and its value
NUMBER = re.compile(r"(?<![\w-])\d")
MAX_DRAWS_PER_CHANGE = 100
SAFETY_IS_VIOLATED = 8  # an exit code
REFUSED_BY_LINT = re.compile(r"\berror KL\d+")  # it has the API server's validation
INVALID_REQUEST = re.compile(r"\bis invalid\b|\b(400|422)\b|BadRequest|cannot be handled")
# A field with such a name is also known by its parent: "the ConfigMap other" names configMapKeyRef.name.
VAGUE_NAMES = {"name", "key", "value", "values", "type", "operator", "path", "port", "kind"}
PLAIN_WORDS = {
    "accessModes": "mode|offer|asks for", "args": "run|argument", "averageUtilization": "target",
    "claimName": "PVC|claim|PersistentVolumeClaim", "command": "run|exec|executable", "conditionType": "condition",
    "configMapKeyRef": "ConfigMap", "configMapRef": "ConfigMap", "containerPort": "port", "labels": "label",
    "matchLabels": "selector|label", "minAvailable": "need", "nodeName": "node", "priorityClassName": "PriorityClass",
    "replicas": "wants|replica", "runtimeClassName": "RuntimeClass", "scaleTargetRef": "target",
    "schedulerName": "scheduler", "schedulingGates": "gate", "secretKeyRef": "Secret", "secretName": "Secret",
    "secretRef": "Secret", "serviceAccountName": "ServiceAccount", "storage": "asks for|has|capacity",
    "storageClassName": "class|StorageClass", "suspend": "suspended", "taints": "taint", "targetPort": "port",
    "terminationGracePeriodSeconds": "grace period", "tolerations": "tolerate|toleration", "unschedulable": "cordoned",
    "value": "priority", "volumeName": "PV|volume",
}


def spans_of_name(name, text):
    """As (start, end, whether it is the name itself rather than plain words)."""
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ?", re.escape(name))  # livenessProbe, or "liveness probe"
    pattern = rf"\b(?:({spaced})|(?:{PLAIN_WORDS.get(name, spaced)})s?)\b"
    return [(*one.span(), bool(one[1])) for one in re.finditer(pattern, text, re.IGNORECASE)]


def spans_of_value(value, name, text):
    if isinstance(value, bool):
        return [one.span() for one in re.finditer(r"\btrue\b" if value else r"\b(false|not?)\b", text, re.IGNORECASE)]
    unit = "(s|%)?" if isinstance(value, int) else ""
    spans = [one.span() for one in re.finditer(rf"(?<![\w.-]){re.escape(str(value))}{unit}(?![\w-]|\.\d)", text)]
    if name.endswith("Seconds"):
        spans += [one.span() for one in re.finditer(r"\b(\d+[hms])+\b", text) if seconds_of(one[0]) == value]
    return spans


def names_field(text, path, value, first_new):
    """Whether a text names the field at a path, and its value near that. `first_new` is where the added path begins."""
    names = [key for key in path if isinstance(key, str)]
    known_as = {names[-1], *(key for key in path[first_new:] if isinstance(key, str))}
    if names[-1] in VAGUE_NAMES:
        known_as.update(names[-2:])
    if value is True and spans_of_name(names[-1], text):  # "it is paused"
        return True
    for name in known_as - {"spec", "metadata"}:
        for (start, end, is_itself), span in itertools.product(spans_of_name(name, text),
                                                               spans_of_value(value, names[-1], text)):
            between = text[min(end, span[1]):max(start, span[0])]
            # A story is full of small numbers: "has 0 pods and wants 2" does not say that replicas is 0.
            is_another = str(value).isdigit() and (NUMBER.search(between) or (span[0] < start and not is_itself))
            if len(between) <= NEAR and not is_another:
                return True
    return False


def is_explained(change, story):
    """Of a field that came with required ones, any may be the one that has decided."""
    fields = [((*change.root, *path), value) for path, value in leaves_of(change.content)]
    return any(names_field(sentence.text, path, value, len(change.root) - 1)
               for sentence in sentences_of(story) if sentence.is_about_a_component for path, value in fields)


@dataclasses.dataclass
class Outcome:
    facts: dict  # by aspect
    ready: dict  # the seconds at which the pods of each owner have become Ready, in order


def owner_of(name):
    """The objects of the scenarios have names of one word, so the rest is generated, or an ordinal."""
    return name.split("/")[-1].split("-")[0]


def outcome_of(report, steps):
    pods = report.get("pods", [])
    facts = {"pods": sorted((owner_of(pod["pod"]), pod["deleted"] is None) for pod in pods),
             "nodes": sorted((owner_of(pod["pod"]), pod["node"] or "") for pod in pods),
             "readiness": [], "endpoints": [], "volumes": []}
    looked = report["steps"][steps.index(LOOK):][:1]
    for row in looked[0].get("output", "").strip().split(";")[:-1] if looked else []:
        kind, name, ready, endpoints, ports, phase, volume = row.split("|")
        if kind == "Pod":
            facts["readiness"].append((owner_of(name), ready == "True"))
        elif kind == "PersistentVolumeClaim" and phase == "Bound":
            facts["volumes"].append((name, owner_of(volume)))
        elif kind == "EndpointSlice":
            facts["endpoints"] += [(owner_of(name), ports)] * endpoints.split().count("true")
    ready = collections.defaultdict(list)
    for pod in sorted((one for one in pods if one["ready"]), key=lambda one: one["ready"]):
        ready[owner_of(pod["pod"])].append(datetime.datetime.fromisoformat(pod["ready"]).timestamp())
    return Outcome({aspect: sorted(value) for aspect, value in facts.items()}, ready)


def are_ready_alike(one, other):
    return one.keys() == other.keys() and all(
        len(one[owner]) == len(other[owner]) and all(abs(a - b) <= JITTER_SECONDS for a, b in zip(one[owner], times))
        for owner, times in other.items())


def differences(outcome, usual):
    """The aspects in which an outcome is like none of the usual ones."""
    found = [aspect for aspect, value in outcome.facts.items() if all(value != one.facts[aspect] for one in usual)]
    return found + ([] if any(are_ready_alike(outcome.ready, one.ready) for one in usual) else ["times"])


def scenario_of(base, manifests):
    return scenario_with(base.name, base.steps(manifests), cluster={"nodePools": base.pools})


def usual_outcomes(base):
    runs = [run(scenario_of(base, base.manifests), "--seed", str(seed)) for seed in SEEDS_OF_A_BASE]
    for ran in runs:
        assert ran.code == 0, f"{base.name} is not sound:\n{ran.text}{ran.errors}"
    outcomes = [outcome_of(ran.report, base.steps(base.manifests)) for ran in runs]
    assert all(outcome.ready for outcome in outcomes), f"no pod of {base.name} becomes Ready:\n{runs[0].text}"
    return outcomes


def drawn_changes(seed, count):
    """Different changes, as (base, change)."""
    rng, seen = random.Random(seed), set()
    changer = Changer(read_schema(one for base in BASES for one in base.manifests), rng)
    for _ in range(count * MAX_DRAWS_PER_CHANGE):
        base = rng.choice(BASES)
        nodes = [{"nodeName": f"{pool['name']}-1"} | pool["labels"] for pool in base.pools]
        change = changer.draw(base.manifests, nodes)
        if change and (key := (base.name, change.index, str(change))) not in seen:
            seen.add(key)
            yield base, change


@dataclasses.dataclass
class Trial:
    change: Change
    scenario: dict
    verdict: str  # invalid, same, explained, missed or broken
    story: str = ""
    aspects: tuple = ()


def try_change(base, change, usual):
    scenario = scenario_of(base, change.applied_to(base.manifests))
    ran = run(scenario)
    if REFUSED_BY_LINT.search(ran.errors):
        return Trial(change, scenario, "invalid")
    if not ran.report or ran.code == SAFETY_IS_VIOLATED:
        return Trial(change, scenario, "broken", f"exit code {ran.code}\n{ran.text}{ran.errors}")
    if len(ran.report["steps"]) <= len(base.manifests) and INVALID_REQUEST.search(ran.report.get("message", "")):
        return Trial(change, scenario, "invalid")
    aspects = differences(outcome_of(ran.report, scenario["spec"]["steps"]), usual)
    verdict = "same" if not aspects else "explained" if is_explained(change, ran.text) else "missed"
    return Trial(change, scenario, verdict, ran.text, tuple(aspects))


def trials_of(seed, count):
    """Tries changes until `count` of them have changed the outcome."""
    trials, counted = [], 0
    with concurrent.futures.ThreadPoolExecutor(PROCESSES) as pool:
        usual = dict(zip((base.name for base in BASES), pool.map(usual_outcomes, BASES)))
        for trial in pool.map(lambda drawn: try_change(*drawn, usual[drawn[0].name]), drawn_changes(seed, count),
                              buffersize=2 * PROCESSES):
            trials.append(trial)
            counted += trial.verdict in ("explained", "missed")
            if counted == count:
                break
    return trials


def print_misses(misses):
    def field_of(trial):
        return trial.change.kind, last_name(trial.change.path)

    numbered = sorted(enumerate(misses, 1), key=lambda one: field_of(one[1]))
    for (kind, name), alike in itertools.groupby(numbered, lambda one: field_of(one[1])):
        print(f"{kind}, {name}:")
        for number, trial in alike:
            print(f"  {number}. {trial.scenario['metadata']['name']}: {trial.change} ({', '.join(trial.aspects)})")
            if directory := os.environ.get("MISSES"):
                folder = pathlib.Path(directory, str(number))
                folder.mkdir(parents=True, exist_ok=True)
                write(trial.scenario, folder).with_suffix(".txt").write_text(f"{trial.change}\n\n{trial.story}")
    print("misses by kind:", dict(collections.Counter(trial.change.kind for trial in misses).most_common()))


class Mutations(unittest.TestCase):
    def test_the_story_names_the_field_that_has_changed_the_outcome(self):
        seed = int(os.environ.get("SEED", random.randrange(10**9) if suite.IS_THOROUGH else 1))
        count = int(os.environ.get("COUNT", 300 if suite.IS_THOROUGH else 10))
        trials = trials_of(seed, count)
        verdicts = collections.Counter(trial.verdict for trial in trials)
        print_misses([trial for trial in trials if trial.verdict == "missed"])
        print(f"SEED={seed}: {verdicts['explained']} of {count} changes are explained "
              f"({100 * verdicts['explained'] // count} %); not counted: {verdicts['same']} with the same outcome, "
              f"{verdicts['invalid']} invalid ones", flush=True)
        self.assertEqual([f"{one.change}: {one.story}" for one in trials if one.verdict == "broken"], [])
        self.assertEqual(verdicts["explained"] + verdicts["missed"], count)
        self.assertGreaterEqual(100 * verdicts["explained"], REQUIRED_PERCENT * count)


class TheJudge(unittest.TestCase):
    def test_only_a_sentence_about_a_component_with_field_and_value_counts(self):
        path = ("spec", "minReadySeconds")
        change = Change(0, "Deployment", path, 90, path, 90)
        user = " 0.0s  The user creates the Deployment web (minReadySeconds 90).\n"
        for rest, counts in (("", False),
                             ("       It has minReadySeconds 90.\n", False),
                             ("       kubectl prints:\n         | minReadySeconds: 90\n", False),
                             ("\nIn the end, minReadySeconds is 90.\n", False),
                             (" 1.0s  The Deployment controller waits for minReadySeconds.\n", False),
                             (" 1.0s  The Deployment controller waits 90s.\n", False),
                             (" 1.0s  The Deployment controller waits: minReadySeconds is 900.\n", False),
                             (" 1.0s  The Deployment controller waits: minReadySeconds\n         is 90.\n", True),
                             (" 1.0s  The Deployment controller acts. It waits 1m30s (minReadySeconds).\n", True)):
            self.assertEqual(is_explained(change, user + rest), counts, rest)

    def test_a_number_must_belong_to_the_field(self):
        text = "The ReplicaSet controller creates 2 pods, because the ReplicaSet has 0 pods and wants 4."
        self.assertEqual([count for count in range(6) if names_field(text, ("spec", "replicas"), count, 1)], [4])


if __name__ == "__main__":
    suite.main()
