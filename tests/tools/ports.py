"""Finds ports for the servers of suites that run side by side, as find_free_port() in libs/base/processes.hpp does."""
import socket


def free_port():
    """The port stays in TIME_WAIT for a minute, so the kernel gives it to nobody else. A server needs SO_REUSEADDR."""
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        server.accept()[0].close()
        return server.getsockname()[1]
