"""An extender for explain_test.cpp: /last passes only the last node by name, and /hang never answers.

Usage: extender.py VERB COMMAND...   writes extended.yaml, a configuration with this filter, and serves while COMMAND runs.
"""
import http.server
import json
import subprocess
import sys
import threading


class Extender(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/hang":
            threading.Event().wait()
        *others, last = sorted(asked["Nodes"]["items"], key=lambda node: node["metadata"]["name"])
        refused = {node["metadata"]["name"]: "not the last" for node in others}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"Nodes": {"items": [last]}, "FailedNodes": refused}).encode())

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Extender)
threading.Thread(target=server.serve_forever, daemon=True).start()
verb, *command = sys.argv[1:]
extender = {
    "urlPrefix": f"http://127.0.0.1:{server.server_port}",
    "filterVerb": verb,
    "httpTimeout": "50ms" if verb == "hang" else "60s",
    "ignorable": verb == "hang",
}
with open("extended.yaml", "w") as file:
    json.dump(
        {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "extenders": [extender]},
        file)
sys.exit(subprocess.call(command))
