"""Adapts the manual's site, for mkdocs.yml. The pages have no front matter, because `kubeloop help` shows them too."""
import os
import pathlib
import subprocess
import tempfile
from typing import Any

# Somebody who searches usually has a task, so the guides come before the reference. None leaves a part out.
SEARCH_WEIGHTS = {"guides": 1.3, "tutorials": 1.3, "internals": 0.5, "checklists": None, "decisions": None}
# The theme would fetch some scripts from other sites if a page needed them.
POLICY = ("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'self' 'unsafe-inline' data:\">"
          '<meta name="referrer" content="no-referrer">')
ROOT = pathlib.Path(__file__).resolve().parents[1]
completed_pages: dict[str, str] = {}  # by their path in docs/


def on_pre_build(**_: Any) -> None:
    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["cmake", f"-DOUTPUT={directory}", "-P", ROOT / "cmake/manual/pages.cmake"], check=True)
        docs = pathlib.Path(directory, "docs")
        completed_pages.update({page.relative_to(docs).as_posix(): page.read_text() for page in docs.rglob("*.md")})
    if program := os.environ.get("KUBELOOP"):
        completed_pages["reference/commands.md"] = subprocess.check_output([program, "help", "--markdown"], text=True)


def on_config(config: Any) -> None:
    # Its links would have to be absolute, but the site can be served below any path.
    config.theme.static_templates.discard("404.html")
    if link := os.environ.get("KUBELOOP_PLAYGROUND_LINK"):
        config.nav.insert(1, {"Open the playground": link})


def on_page_markdown(markdown: str, page: Any, **_: Any) -> str:
    weight = SEARCH_WEIGHTS.get(page.file.src_uri.partition("/")[0], 1.0)
    page.meta["search"] = {"exclude": weight is None, "boost": weight}
    return completed_pages.get(page.file.src_uri, markdown)


def on_post_page(output: str, **_: Any) -> str:
    return output.replace('<meta charset="utf-8">', '<meta charset="utf-8">' + POLICY, 1)
