#!/usr/bin/env python3
"""Measures the page of `kubeloop ui` in a headless Chromium.

usage: stage.py delay             from a write until the page has drawn it
       stage.py large             one step with 1,000 nodes and 10,000 pods
       stage.py blocking          how long the report of each built-in scenario blocks its tab, in CPU time
       stage.py churn [MINUTES]   the memory of the tab and of `kubeloop ui` while pods come and go (default: 60)
"""
import json
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "web"))
from stage_page import Home  # noqa: E402

# Resolves with the time of the first frame that has the object.
DRAWN = """window.drawn = new Promise((done) => { const look = () => document.querySelector("[data-key='%s']") ?
    setTimeout(() => done(Date.now())) : requestAnimationFrame(look); look(); }); 0"""
# From the key to the end of the frame.
STEP = """new Promise((done) => requestAnimationFrame(() => { const began = performance.now();
    dispatchEvent(new KeyboardEvent('keydown', {key: '%s'})); setTimeout(() => done(performance.now() - began)); }))"""


def summary(times):
    return f"median {statistics.median(times):.0f} ms, at most {max(times):.0f} ms, of {len(times)}"


def delay(home):
    home.up()
    url = home.serve("ui")
    tab = home.tab(url)
    tab.wait_for(".s-node")
    times = []
    for number in range(30):
        key = f"deployments/default/web-{number}"
        tab.run(DRAWN % key)
        home.kubectl("create", "deployment", f"web-{number}", "--image=nginx")
        drawn = tab.run("window.drawn")
        flow = map(json.loads, home.kubeloop("flow", "-o", "json").splitlines())
        stored = next(event["time"] for event in flow if event["kind"] == "commit" and event.get("object") == key)
        times.append(drawn - tab.run(f"Date.parse('{stored}')"))
    print("from the commit to the frame:", summary(times))


def large(home):
    pools = [{"name": zone, "count": 250, "labels": {"topology.kubernetes.io/zone": zone}} for zone in "abcd"]
    (home.folder / "cluster.json").write_text(json.dumps({"nodePools": pools}))
    home.up("--cluster-config", home.folder / "cluster.json", "--store", "memory")
    home.kubectl("create", "deployment", "many", "--image=nginx", "--replicas=10000")
    home.kubectl("rollout", "status", "deployment", "many", seconds=1200)
    tab = home.tab(home.serve("ui"))
    tab.wait_for(".s-store", "10000 wanted, 10000 ready", 50)
    home.kubectl("create", "deployment", "few", "--image=nginx", "--replicas=10")
    tab.wait_for(".s-store", "10 wanted, 10 ready", 50)
    assert tab.run("document.querySelectorAll('.s-zone').length") == 4
    print("one step:", summary([tab.run(STEP % key) for key in ["ArrowLeft"] * 60 + ["ArrowRight"] * 60]))
    print("layout:", tab.layout_faults() or "nothing overlaps", "; memory of `kubeloop ui`:", resident(home.servers[0].pid))


def blocking(home):
    tab, times = None, {}

    def spent(work, *arguments):
        """The CPU time of the page's thread for the work and the frame after it, in milliseconds."""
        def now():
            metrics = tab.call("Performance.getMetrics")["metrics"]
            return 1000 * next(one["value"] for one in metrics if one["name"] == "ThreadTime")
        began = 0 if work == tab.open else now()  # a new page counts from 0
        work(*arguments)
        tab.run("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")
        return now() - began

    for one in json.loads(home.kubeloop("run", "--list", "-o", "json"))["scenarios"]:
        if (name := one["name"]) == "kubectl-session":  # which needs real time
            continue
        url = home.recording(name)
        tab = tab or home.tab(url)
        tab.open("about:blank")
        tab.call("Performance.enable")
        times[name] = {"to open": spent(tab.open, url), "to the end": spent(tab.key, "End")}
        tab.run("HTMLAnchorElement.prototype.click = () => {}; document.querySelector('[popovertarget=share]').click()")
        times[name]["to save"] = spent(tab.run, "document.querySelector('[data-share=svg]').click()")
    for what in ("to open", "to the end", "to save"):
        worst = max(times, key=lambda name: times[name][what])
        print(f"{what}: {summary([one[what] for one in times.values()])}; the worst is {worst}")


def renderer_of(tab):
    session, tab.session = tab.session, None  # only the browser itself answers this
    processes = tab.call("SystemInfo.getProcessInfo")["processInfo"]
    tab.session = session
    return max((one for one in processes if one["type"] == "renderer"), key=lambda one: one["cpuTime"])["id"]


def resident(pid):
    status = pathlib.Path(f"/proc/{pid}/status").read_text()
    return f"{int(status.split('VmRSS:')[1].split()[0]) // 1024} MiB"


def churn(home, minutes=60):
    home.up()
    home.kubectl("create", "deployment", "web", "--image=nginx", "--replicas=6")
    tab = home.tab(home.serve("ui"))
    tab.call("Network.disable")  # or the debugger keeps every answer
    began = time.monotonic()
    for tenth in range(1, 11):
        while time.monotonic() < began + tenth * float(minutes) * 6:
            home.kubectl("delete", "pods", "--all", "--wait=false")
            time.sleep(6)
        tab.call("HeapProfiler.collectGarbage")
        heap = tab.call("Runtime.getHeapUsage")["usedSize"] / 2**20
        print(f"{(time.monotonic() - began) / 60:5.1f} min: heap {heap:.1f} MiB, process of the tab "
              f"{resident(renderer_of(tab))}, `kubeloop ui` {resident(home.servers[0].pid)}", flush=True)
    assert tab.console == [], tab.console


if __name__ == "__main__":
    measure = {"delay": delay, "large": large, "blocking": blocking, "churn": churn}.get("".join(sys.argv[1:2]))
    if not measure:
        sys.exit(__doc__)
    own_home = Home()
    try:
        measure(own_home, *sys.argv[2:])
    finally:
        own_home.close()
