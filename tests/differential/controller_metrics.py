"""Stands between a controller manager and its API server, and answers for metrics.k8s.io from the load of a history."""
import contextlib
import json
import re
import socket
import socketserver
import threading

from controller_kubelets import timestamp

POD_METRICS = re.compile(rb"GET /apis/metrics\.k8s\.io/v1beta1/namespaces/(\w+)/pods\b")


def read_message(file):
    """The head and the body of an HTTP message that is not chunked; at the end of the file, both are empty."""
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        if not (line := file.readline()):
            return b"", b""
        head += line
    length = re.search(rb"(?im)^content-length: *(\d+)", head)
    return head, file.read(int(length[1]) if length else 0)


def pod_metrics(room):
    """Running pods divide the shared load among them. One with the label `unmeasured` has no sample."""
    pods = [pod["metadata"] for pod in room.kubelets.live_pods() if pod["status"]["phase"] == "Running"]
    cpu = room.load["each"] + room.load["shared"] // max(len(pods), 1)
    return [{"metadata": {"name": pod["name"], "namespace": room.name}, "timestamp": timestamp(), "window": "0s",
             "containers": [{"name": "main", "usage": {"cpu": f"{cpu}m", "memory": f"{cpu}Mi"}}]}
            for pod in pods if "unmeasured" not in pod["labels"]]


def start_metrics_server(stack, cluster):
    """Returns its port."""

    class Connection(socketserver.StreamRequestHandler):
        disable_nagle_algorithm = True

        def handle(self):
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", cluster.server.port)) as server:
                threading.Thread(target=self.pass_answers, args=(server,), daemon=True).start()
                while request := b"".join(read_message(self.rfile)):
                    if asked := POD_METRICS.match(request):
                        self.answer(cluster.rooms.get(asked[1].decode()))
                    else:
                        server.sendall(request)
                server.shutdown(socket.SHUT_RDWR)

        def pass_answers(self, server):
            with contextlib.suppress(OSError):
                while data := server.recv(1 << 16):
                    self.request.sendall(data)
                self.request.shutdown(socket.SHUT_RDWR)

        def answer(self, room):
            text = json.dumps({"apiVersion": "metrics.k8s.io/v1beta1", "kind": "PodMetricsList",
                               "items": pod_metrics(room) if room else []})
            self.request.sendall(f"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
                                 f"Content-Length: {len(text)}\r\n\r\n{text}".encode())

    class Server(socketserver.ThreadingTCPServer):
        daemon_threads, request_queue_size = True, 512

    server = stack.enter_context(Server(("127.0.0.1", 0), Connection))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    stack.callback(server.shutdown)
    return server.server_address[1]
