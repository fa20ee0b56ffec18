"""Runs a program with a tenth of a CPU, by stopping it for 90 of each 100 ms.

usage: PROGRAM ARGUMENT...
"""
import signal
import subprocess
import sys
import time

child = subprocess.Popen(sys.argv[1:])
signal.signal(signal.SIGTERM, lambda *_: child.kill())
while child.poll() is None:
    child.send_signal(signal.SIGSTOP)
    time.sleep(0.09)
    child.send_signal(signal.SIGCONT)
    time.sleep(0.01)
sys.exit(child.returncode)
