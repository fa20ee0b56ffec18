"""The commands that check a user's files: manifests, repositories, scenarios and labs."""
import json
import re

from gaps import Cost, Figure

from .objects import apps, definition, deployment, empty_run, manifest, nodes_for, ready, scenario, service, word
from .shapes import deployments
from .trial import ROOT, Case, Object, Trial


def application(trial: Trial, name: str, replicas: int) -> list[Object]:
    """It needs its own Secret, and a shared one."""
    draw = trial.random()
    return [deployment(draw, name, replicas, readinessProbe={"httpGet": {"port": 80}},
                       envFrom=[{"secretRef": {"name": secret}} for secret in ("shared", name)]),
            service(name), manifest("v1", "Secret", name, stringData={"TOKEN": word(draw)})]


def as_yaml(objects: list[Object]) -> str:
    """With a line for each field, as people write it. Two braces side by side would end an action of Helm."""
    return "".join(f"---\n{json.dumps(one, indent=1)}\n" for one in objects)


SHARED = manifest("v1", "Secret", "shared", stringData={"A": "b"})


def plain(trial: Trial) -> Cost:
    objects = [one for app in apps(trial.random(), trial.size).items() for one in application(trial, *app)]
    trial.write("all.yaml", as_yaml([SHARED, *objects]))
    return trial.kubeloop("run", "all.yaml", f"--nodes={nodes_for(trial.size)}")


def large_definitions(trial: Trial) -> Cost:
    draw = trial.random()
    objects = [definition(draw, f"{word(draw)}.example.com", 500) for _ in range(trial.size)]
    return trial.kubeloop("run", trial.write("all.yaml", as_yaml(objects)))


def repository(trial: Trial) -> Cost:
    """Half of the applications are overlays that Flux deploys, a quarter charts, and a quarter plain manifests."""
    draw = trial.random()
    files = {"shared/secret.yaml": as_yaml([SHARED])}
    for number in range(trial.size):
        name = f"{word(draw)}-{number}"
        text = as_yaml(application(trial, name, 2))
        if number % 4 == 0:
            files[f"plain/{name}/all.yaml"] = text
        elif number % 4 == 1:
            files[f"charts/{name}/Chart.yaml"] = f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n"
            files[f"charts/{name}/templates/all.yaml"] = text
        else:
            files[f"apps/{name}/base/all.yaml"] = text
            files[f"apps/{name}/base/kustomization.yaml"] = "resources: [all.yaml]"
            files[f"apps/{name}/prod/kustomization.yaml"] = "resources: [../base]"
            files[f"cluster/{name}.yaml"] = json.dumps(manifest(
                "kustomize.toolkit.fluxcd.io/v1", "Kustomization", name,
                spec={"path": f"./apps/{name}/prod", "targetNamespace": "default", "interval": "1h", "prune": False,
                      "sourceRef": {"kind": "GitRepository", "name": "flux-system"}}))
    for path, text in files.items():
        trial.write(path, text)
    return trial.kubeloop("run", ".", says=f": {trial.size} ready" if trial.size > 1 else "everything is ready")


def lint(trial: Trial) -> Cost:
    return trial.kubeloop("lint", scenario(trial, ready(trial.size, deployments(trial))))


def solve_labs(trial: Trial) -> Cost:
    """Leaves out the labs that `--virtual` would skip."""
    labs = [path.parent for path in sorted(ROOT.glob("labs/[a-z]*/lab.yaml"))
            if not re.search(r"^\s*(needs|apiserverFlags):", path.read_text(), re.MULTILINE)]
    costs = [trial.kubeloop("lab", "lint", "--virtual", "--only=solution", "--workers=1", f"--seed={trial.seed}", lab)
             for lab in trial.random().sample(labs, min(trial.size, len(labs)))]
    return Cost(Figure(sum(cost.cpu.value for cost in costs), costs[0].cpu.floor),
                max((cost.memory for cost in costs), key=lambda memory: memory.value))


def command(name: str, *words: object) -> Case:
    return Case(name, 1, "run", lambda trial: trial.kubeloop(*words), grows=False)


CASES = [
    Case("manifests/plain", 50, "pods", plain, empty_run),
    Case("manifests/large-crds", 3, "CRDs", large_definitions, empty_run),
    Case("manifests/repository", 8, "applications", repository),
    Case("manifests/lint", 400, "pods", lint, lambda trial: lint(trial.resized(1))),
    Case("labs/solutions", 24, "labs", solve_labs, grows=False),
    command("labs/list", "lab", "list"),
    command("labs/quiz-status", "quiz", "status", "--track=kcna"),
    command("help/search", "help", "quota"),
]
