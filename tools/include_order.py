"""Which directories may include which, for tools/tidy. ARCHITECTURE.md shows the same order."""
import collections.abc
import graphlib
import posixpath
import re

API = ["libs/base", "libs/http", "libs/api"]
CLIENT = [*API, "libs/client", "libs/cel"]
COMPONENTS = [*CLIENT, "libs/etcd", "libs/os", "apiserver", "scheduler", "controller-manager", "kubelet-sim"]
FEATURES = ["toolbox", "web", "operators", "manifests", "scheduling", "labs"]
CORE = [*COMPONENTS, "clusters", "scenario-runner", "kubeloop"]

# Each library, and the others that it may include. None: all.
LAYERS: dict[str, list[str] | None] = {
    "libs/base": [],
    "libs/http": ["libs/base"],
    "libs/api": ["libs/base", "libs/http"],
    "libs/etcd": API,  # of libs/api, only the header with protobuf's wire format
    "libs/cel": API,
    "libs/client": API,
    "libs/admission": [*API, "libs/cel"],
    "libs/os": ["libs/base"],
    "apiserver": [*API, "libs/cel", "libs/admission", "libs/etcd"],
    "scheduler": CLIENT,
    "controller-manager": [*CLIENT, "libs/admission"],
    "kubelet-sim": [*CLIENT, "libs/os"],
    "clusters": COMPONENTS,
    "scenario-runner": [*COMPONENTS, "clusters"],
    "kubeloop": CORE[:-1],
    "features/toolbox": CORE,
    "features/web": CORE,
    "features/operators": [*CORE, "features/toolbox", "features/web"],
    "features/manifests": [*CORE, "features/toolbox", "features/web"],
    "features/scheduling": [*CORE, "features/toolbox", "features/web", "features/manifests"],
    "features/labs": [*CORE, "features/toolbox", "features/web", "features/manifests", "features/scheduling"],
    "features/playground": [*CORE, "features/toolbox", "features/web", "features/manifests", "features/scheduling",
                            "features/labs", "features"],
    "features": [*CORE, *(f"features/{name}" for name in FEATURES)],  # its loose files, which name them all
    "tests": None,
}

# The subdirectories of a directory. Each may include only those before it. Where no order is given, any will do, as
# long as there is no cycle.
INNER_ORDER = {
    "libs/os": "archive images kernel terminal shell commands",
    "apiserver": "request kinds storage hub authentication authorization audit fairness admission registry system "
                 "aggregation endpoints faults filters server",
    "apiserver/kinds": "strategies printers custom",
    "controller-manager": "framework controllers",
    "kubelet-sim": "runtime traffic kubelet programs",
    "kubelet-sim/programs": "clients servers",
    "clusters": "spec flow launcher balancer faults observe cluster programs",
    "scenario-runner": "verdict language lint checks diagnosis steps views run sweep",
    "features/toolbox": "catalogue python console kubectl helm docker security addons test-images control-plane "
                        "kubeadm programs clusters static-pods steps commands",
    "features/manifests": "provided find render references install report check commands",
}

INCLUDE = re.compile(r'\s*#\s*include\s*["<]([^">]+)[">]')
Includes = dict[str, list[tuple[int, str]]]  # of each file: the line, and the included path


def layer_of(path: str) -> str:
    """The library of a file; "" if it is in none."""
    return next((layer for layer in LAYERS if path.startswith(layer + "/")), "")


def read_includes(text: str) -> list[tuple[int, str]]:
    matches = enumerate(map(INCLUDE.match, text.split("\n")), 1)
    return [(line, match[1]) for line, match in matches if match and layer_of(match[1])]


def siblings_of(path: str, included: str) -> tuple[str, str, str] | None:
    """The directory at which the two paths part, and the subdirectory of each. None if one is a file of it."""
    ours, theirs = path.split("/")[:-1], included.split("/")[:-1]
    for depth, (one, other) in enumerate(zip(ours, theirs)):
        if one != other:
            return "/".join(ours[:depth]), one, other
    return None


def reached_headers(path: str, included: str, includes: Includes) -> list[str]:
    """The header, and what it brings along if it lies loose in a directory above the file."""
    reached = [included]
    for header in reached:
        directory = posixpath.dirname(header)
        if posixpath.dirname(path).startswith(directory + "/"):
            reached.extend(further for _, further in includes.get(header, []) if further not in reached)
    return reached


def check_include_order(texts: dict[str, str]) -> collections.abc.Iterator[str]:
    """Yields a line for each violation within a library. texts: path -> text."""
    includes = {path: read_includes(text) for path, text in texts.items()}
    uses: dict[str, dict[str, dict[str, str]]] = {}  # directory -> subdirectory -> included sibling -> first place
    for path, lines in includes.items():
        if not layer_of(path):
            yield f"{path}:1: order: its library needs a place in LAYERS of tools/include_order.py"
        for parent, names in INNER_ORDER.items():
            name, is_below, _ = path.removeprefix(parent + "/").partition("/")
            if path.startswith(parent + "/") and is_below and name not in names.split():
                yield f"{path}:1: order: {parent}/{name} needs a place in INNER_ORDER of tools/include_order.py"
        for line, included in lines:
            for header in reached_headers(path, included, includes):
                siblings = siblings_of(path, header)
                if not siblings or layer_of(path) != layer_of(header):
                    continue
                parent, ours, theirs = siblings
                order = INNER_ORDER.get(parent, "").split()
                if not order:
                    uses.setdefault(parent, {}).setdefault(ours, {}).setdefault(theirs, f"{path}:{line}")
                elif ours in order and theirs in order[order.index(ours):]:
                    yield f"{path}:{line}: order: {parent}/{ours} comes before {theirs}, and may not include {header}"
    for parent, graph in uses.items():
        try:
            graphlib.TopologicalSorter(graph).prepare()
        except graphlib.CycleError as error:
            cycle = error.args[1][::-1]
            for ours, theirs in zip(cycle, cycle[1:]):
                yield f"{graph[ours][theirs]}: order: a cycle of includes in {parent}: {' -> '.join(cycle)}"
