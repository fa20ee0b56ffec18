"""A chart makes Helm fetch nothing and read nothing outside its repository, and its values stay off the disk.

KUBELOOP names the program.
"""
import http.server
import io
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "released"), str(TESTS / "tools")]
import suite  # noqa: E402
from home import Home, wait_until  # noqa: E402

PASSWORD = "correct-horse-battery"
DRAFT = "https://json-schema.org/draft/{}/schema"
POD = json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
                  "spec": {"containers": [{"name": "a", "image": "nginx:1.27"}]}})


def chart(name, files):
    return {f"{name}/{path}": content for path, content in
            {"Chart.yaml": f"apiVersion: v2\nname: {name}\nversion: 1.0.0\n", **files}.items()}


def packed(files):
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w:gz") as tar:
        for name, content in files.items():
            data = content if isinstance(content, bytes) else content.encode()
            entry = tarfile.TarInfo(name)
            entry.size = len(data)
            tar.addfile(entry, io.BytesIO(data))
    return archive.getvalue()


def argo(source):
    return json.dumps({"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "shop"},
                       "spec": {"destination": {"namespace": "shop"},
                                "source": {"repoURL": "https://git.invalid/team/fleet.git", **source}}})


@unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")
class ChartGuards(unittest.TestCase):
    def setUp(self):
        self.top = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.home = Home(self.top)
        (self.top / "bin").mkdir()
        (self.top / "bin/kubeloop").symlink_to(os.environ["KUBELOOP"])
        self.write({".git/HEAD": ""})

    def write(self, files):
        for name, content in files.items():
            path = self.top / "fleet" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content if isinstance(content, bytes) else content.encode())

    def told(self, *words, code=0):
        return self.home.kubeloop("run", *words, code=code, with_stderr=True)

    def serve_schemas(self):
        """Returns the URL of a server, and the list of the paths that it is asked for."""
        asked = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                asked.append(self.path)
                self.send_response(200)
                self.end_headers()
                self.wfile.write(b"{}")

            def log_message(self, *_):
                pass

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}", asked

    def test_no_schema_of_a_found_chart_is_fetched(self):
        url, asked = self.serve_schemas()

        def schema(path, keyword="$schema", **others):
            return {"values.schema.json": json.dumps({**others, keyword: f"{url}/{path}"})}

        inner = {"charts/inner-1.0.0.tgz": packed(chart("inner", schema("nested")))}
        charts = {
            "schema": schema("schema"),
            "ref": schema("ref", "$ref"),
            "dynamic": schema("dynamic", "$dynamicRef", **{"$schema": DRAFT.format("2020-12")}),
            "recursive": schema("recursive", "$recursiveRef", **{"$schema": DRAFT.format("2019-09")}),
            "escaped": {"values.schema.json": f'{{"$r\\u0065f": "{url}/escaped"}}'},
            "subchart": {f"charts/{name}": text for name, text in chart("sub", schema("subchart")).items()},
            "packed": {"charts/sub-1.0.0.tgz": packed(chart("sub", schema("packed")))},
            "nested": {"charts/sub-1.0.0.tgz": packed(chart("sub", inner))},
        }
        for name, files in charts.items():
            self.write(chart(name, {"templates/web.yaml": POD, **files}))
        self.assertEqual(self.told("fleet", code=4).count("left out: values.schema.json"), len(charts))
        self.assertEqual(asked, [])
        self.told("fleet", "--allow-host-access")
        self.assertEqual({path.strip("/") for path in asked}, charts.keys())

    def test_a_schema_that_needs_nothing_else_is_applied(self):
        rules = {"$ref": "#/$defs/values", "$defs": {"values": {"required": ["tag"]}}}
        schemas = {"a": json.dumps({"$schema": DRAFT.format("2020-12"), **rules}),
                   "b": json.dumps({"$schema": "http://json-schema.org/draft-07/schema#", "required": ["tag"]}),
                   "c": '{"$schema": }'}
        for name, text in schemas.items():
            self.write(chart(name, {"templates/web.yaml": POD, "values.schema.json": text}))
        report = json.loads(subprocess.run([os.environ["KUBELOOP"], "run", "fleet", "-o", "json"], cwd=self.top,
                                           env=self.home.environment, capture_output=True, check=False).stdout)
        self.assertEqual([application["outcome"] for application in report["applications"]], ["cannot be rendered"] * 3)

    def test_a_link_in_a_named_chart_is_not_followed_outside(self):
        (self.top / "private").write_text(PASSWORD)
        settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: '{{ .Files.Get \"files/a\" }}'}}"
        self.write(chart("shop", {"templates/web.yaml": POD, "templates/a.yaml": "---\n" + settings}))
        self.write({"shared/b": "", **{f"apps/{name}": text for name, text in chart("wiki", {"templates/web.yaml": POD}).items()}})
        (self.top / "fleet/shop/files").symlink_to("../shared")
        self.told("fleet/shop")
        (self.top / "fleet/shared/a").symlink_to(self.top / "private")
        self.assertRegex(self.told("fleet/shop", "--report=html=a.html", code=1), "files/a: a link .*--allow-host-access")
        self.assertNotIn(PASSWORD, (self.top / "a.html").read_text() if (self.top / "a.html").exists() else "")
        self.assertIn("has a link that leads out", self.told("fleet/shop", "fleet/apps", code=4))
        self.told("fleet/shop", "--allow-host-access")

    def test_a_signal_leaves_no_values_on_the_disk(self):
        temporary, started = self.top / "tmp", self.top / "started"
        temporary.mkdir()
        for program in ("helm", "kubectl"):
            (self.top / "bin" / program).write_text(f"#!/bin/sh\ntouch {started}\nexec sleep 60\n")
            (self.top / "bin" / program).chmod(0o755)
        patch = {"patch": f"[{{op: add, path: /metadata/annotations, value: {{a: {PASSWORD}}}}}]", "target": {"kind": "Pod"}}
        sources = [({"helm": {"valuesObject": {"password": PASSWORD}}}, chart("shop", {"templates/web.yaml": POD})),
                   ({"kustomize": {"patches": [patch]}}, {"shop/kustomization.yaml": "resources: [a.yaml]", "shop/a.yaml": POD})]
        for source, files in sources:
            self.write({**files, "argo.yaml": argo({"path": "shop", **source})})
            with subprocess.Popen([os.environ["KUBELOOP"], "run", "fleet"], cwd=self.top, stderr=subprocess.DEVNULL,
                                  env={**self.home.environment, "TMPDIR": str(temporary)}) as process:
                wait_until("the renderer has started", started.exists)
                process.send_signal(signal.SIGTERM)
            files = [os.path.join(directory, name) for directory, _, names in os.walk(temporary) for name in names]
            self.assertEqual([path for path in files if not os.path.islink(path)], [])
            started.unlink()
            shutil.rmtree(self.top / "fleet/shop")


if __name__ == "__main__":
    suite.main()
