#!/usr/bin/env python3
"""Compares the built playground with the native program: its size, its start, the CPU of the scenarios, and the memory
and the restoring of a lab after an hour of cluster time."""
import gzip
import os
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "playground"))
from playground_page import KUBELOOP, ROOT, SITE, Server, Tab  # noqa: E402

RUNS = 5
NODE = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache")) / "kubeloop/emscripten/bin/node"
ALL_SCENARIOS = f"""const call = await (await import('{ROOT}/tests/playground/engine.mjs')).startEngine();
await call('runScenarios', {{names: (await call('scenarios')).map(({{name}}) => name), format: 'json'}});"""


def seconds_of(work):
    began = time.monotonic()
    work()
    return time.monotonic() - began


def cpu_of(*command):
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(command, check=True, capture_output=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def native_start():
    took = seconds_of(lambda: cpu_of(KUBELOOP, "up", "--nodes", "3"))
    cpu_of(KUBELOOP, "down")
    return took


def page_start(tab):
    tab.visit()
    tab.call("Storage.clearDataForOrigin", origin=tab.url.split("/class")[0], storageTypes="indexeddb")
    tab.open("about:blank")
    return seconds_of(lambda: (tab.open(tab.url + "#cluster"), tab.until_prompt(), tab.until_text(".s-nodes", "Ready")))


def renderer_megabytes(tab):
    """The largest proportional set size of the browser's renderers."""
    session, tab.session = tab.session, None
    processes = tab.call("SystemInfo.getProcessInfo")["processInfo"]
    tab.session = session
    rollups = [pathlib.Path(f"/proc/{one['id']}/smaps_rollup").read_text() for one in processes
               if one["type"] == "renderer"]
    return max(int(text.split("\nPss:")[1].split()[0]) for text in rollups) * 1024 / 1e6


def lab_for_an_hour(tab):
    tab.visit("#lab=back-up-etcd&seed=1")
    tab.until_prompt()
    peak = 0
    for minute in range(1, 61):
        tab.paste("kubectl get pods -A\n")
        tab.do("skip", 60000)
        tab.until("document.querySelector('.p-clock b').innerText.split(':').slice(0, -1)"
                  f".reduce((sum, part) => sum * 60 + Number(part), 0) >= {minute}")
        peak = max(peak, renderer_megabytes(tab))
    tab.until_saved()
    restoring = cpu_to_open(tab, "#lab=back-up-etcd&seed=1")
    tab.until_prompt()
    print(f"a kubeadm lab, one command a minute for an hour: at most {peak:.0f} MB; restoring: {restoring:.1f} s of CPU")


def browser_cpu(tab):
    session, tab.session = tab.session, None
    processes = tab.call("SystemInfo.getProcessInfo")["processInfo"]
    tab.session = session
    return {process["id"]: process["cpuTime"] for process in processes}


def cpu_to_open(tab, link):
    tab.open("about:blank")
    before = browser_cpu(tab)
    tab.open(tab.url + link)
    for _ in range(300):  # asking more often would cost the browser CPU
        time.sleep(1)
        if tab.run("document.querySelector('.p-waiting')?.hidden && !!document.querySelector('.p-progress h3')"):
            break
    else:
        raise AssertionError(tab.text("body"))
    return sum(seconds - before.get(process, 0) for process, seconds in browser_cpu(tab).items())


def busy_lab_for_an_hour(server):
    """A command every ten seconds; every sixth changes the cluster."""
    link = "#lab=node-is-not-ready&seed=1"
    tab = Tab(server)
    try:
        first = cpu_to_open(tab, link)
        tab.do("pause")
        tab.run("window.skip = Object.assign(document.createElement('i'), {hidden: true});"
                "Object.assign(skip.dataset, {do: 'skip', with: 10000}); document.body.append(skip)")
        for number in range(360):
            tab.paste("kubectl get nodes\n" if number % 6 else f"kubectl create configmap c{number // 6}\n")
            tab.run("skip.click()")
            tab.until("document.querySelector('.p-clock b').innerText.split(':')"
                      f".reduce((sum, part) => sum * 60 + Number(part), 0) >= {10 * (number + 1)}")
        tab.until_shown("configmap/c59 created")
        tab.until_saved()
        restoring = cpu_to_open(tab, link)
    finally:
        tab.close()
    print(f"a first visit to a lab: {first:.1f} s of CPU; "
          f"restoring a busy hour: {restoring:.1f} s, {restoring / first:.1f} times")


def main():
    size = sum(len(gzip.compress(file.read_bytes())) for file in SITE.rglob("*") if file.is_file())
    print(f"the whole site with gzip: {size / 1e6:.1f} MB")
    native, ours = cpu_of(KUBELOOP, "run", "scenarios", "--allow-host-access", "--time", "virtual"), cpu_of(
        NODE, "--input-type=module", "--eval", ALL_SCENARIOS)
    print(f"CPU of all scenarios: {ours:.1f} s in Node.js, {native:.1f} s natively, {ours / native:.1f} times")
    server = Server()
    tab = Tab(server)
    try:
        tab.visit()
        tab.until("navigator.serviceWorker.controller")
        native, ours = (statistics.median(start() for _ in range(RUNS))
                        for start in (native_start, lambda: page_start(tab)))
        print(f"to a prompt with Ready nodes: {ours:.2f} s cached, `kubeloop up` {native:.2f} s, {ours / native:.1f} times")
        tab.close()
        tab = Tab(server)
        lab_for_an_hour(tab)
        busy_lab_for_an_hour(server)
    finally:
        tab.close()
        server.close()


with tempfile.TemporaryDirectory() as home:
    os.environ.update(KUBELOOP_HOME=home, KUBECONFIG=home + "/kubeconfig")
    main()
