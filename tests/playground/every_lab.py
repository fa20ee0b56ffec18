#!/usr/bin/env python3
"""Takes every lab that the playground offers, in Chromium: it must give no points before its solution, and all after.

usage: every_lab.py [LAB...]
"""
import sys

from playground_page import Server, Tab

server = Server()
tab = Tab(server)
try:
    tab.visit("#labs")
    tab.until("document.querySelector('tbody a')")
    labs = sys.argv[1:] or tab.run("[...document.querySelectorAll('tbody a')].map((link) => link.hash.slice(5))")
    failed = []
    for lab in labs:
        before, after, most = tab.solve(lab)
        if (before, after) != (0, most) or tab.console:
            failed.append(lab)
            print(f"{lab}: {before} points before, {after} of {most} after\n{tab.screen()}\n{tab.console}", flush=True)
            tab.console.clear()
    foreign = [url for url in tab.requests if not url.startswith((server.url, "about:", "data:"))]
    print(f"{len(labs) - len(failed)} of {len(labs)} labs are graded rightly; requests to other origins: {foreign}")
finally:
    tab.close()
    server.close()
sys.exit(1 if failed or foreign else 0)
