"""Runs a suite, and then prints the CPU time of all its processes, also of daemons that have detached themselves.

usage: measure_cpu.py COMMAND...      the exit code is the command's
tools/suite_report.py reads the printed line from ctest's report.
"""
import ctypes
import os
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36  # orphans become children of this process, so that their time counts

ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
# Python ignores these two signals, and the command would inherit that.
suite = os.posix_spawnp(sys.argv[1], sys.argv[1:], os.environ, setsigdef=[signal.SIGPIPE, signal.SIGXFSZ])
ended = status = 0
while ended != suite:
    ended, status = os.wait()
times = os.times()
print(f"\nCPU seconds: {times.children_user + times.children_system:.2f}")
code = os.waitstatus_to_exitcode(status)
if code < 0:
    print(f"ended by {signal.Signals(-code).name}")
sys.exit(code if code >= 0 else 128 - code)
