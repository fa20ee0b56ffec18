"""The linters of Python, JavaScript, shell and Go. They are fast or have a cache of their own."""
import collections
import json
import os
import pathlib
import re
import subprocess

from compilers import CACHE
from linting.programs import CHECKOUT, PINNED_PROGRAMS, Job, Result, breakdown, find_program, run

LAB_PLACEHOLDER = re.compile(r"\{\{[^{}\n]*\}\}")
GO_CONSTRAINT = re.compile(r"^//go:build (.*)", re.M)
GO_FINDING = re.compile(r"(\S[^:]*\.go)(:\d+:.*)")
GO_HAS_ONLY_FINDINGS = 3  # the exit code if all packages compile


def findings_of(ended: subprocess.CompletedProcess[str]) -> list[str]:
    """For a linter that prints a line for each finding, and then ends with 1."""
    lines = ended.stdout.splitlines()
    if ended.returncode == 0:
        return []
    if ended.returncode != 1 or not lines:
        raise breakdown(ended)
    return lines


def by_folder(paths: list[str]) -> dict[pathlib.Path, list[str]]:
    folders = collections.defaultdict(list)
    for path in paths:
        folders[pathlib.Path(path).parent].append(path)
    return folders


def ruff(job: Job) -> Result:
    command = ["ruff", "check", "--config", str(CHECKOUT / ".ruff.toml"), "--no-cache", "--quiet",
               "--output-format=concise", "--", *job.files]
    return Result(findings_of(run(command, job.root)))


def mypy(job: Job) -> Result:
    """Every function needs types. Old modules may be imported and called as they are."""
    command = ["mypy", "--config-file=", "--strict", "--allow-untyped-calls", "--follow-imports=silent",
               "--ignore-missing-imports", "--scripts-are-modules", "--no-error-summary", "--no-color-output",
               f"--cache-dir={job.cache / 'mypy'}", "--"]
    findings = []
    # Folder by folder, because mypy refuses two modules of one name.
    for paths in by_folder(job.files).values():
        findings += findings_of(run(command + paths, job.root))
    return Result(findings)


def eslint(job: Job) -> Result:
    command = ["env", f"NODE_PATH={PINNED_PROGRAMS.parent / 'lib' / 'node_modules'}", find_program("eslint"),
               "--config", str(CHECKOUT / "tools" / "linting" / "eslint.config.mjs"), "--format=json", "--", *job.files]
    ended = run(command, job.root)
    if ended.returncode not in (0, 1) or not ended.stdout:
        raise breakdown(ended)
    return Result([f"{os.path.relpath(file['filePath'], job.root)}:{found.get('line', 1)}: {found['message']} "
                   f"[{found['ruleId']}]" for file in json.loads(ended.stdout) for found in file["messages"]])


def tsc(job: Job) -> Result:
    """Checks the types in the JSDoc comments, as code for a browser."""
    command = ["tsc", "--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2024", "--module", "es2022",
               "--moduleResolution", "bundler", "--lib", "es2024,dom,dom.iterable", "--pretty", "false", *job.files]
    ended = run(command, job.root)
    if ended.returncode != 0 and not ended.stdout:
        raise breakdown(ended)
    return Result([re.sub(r"\((\d+),\d+\):", r":\1:", line, count=1) for line in ended.stdout.splitlines()])


def shellcheck(job: Job) -> Result:
    findings = []
    for path in job.files:
        text = (job.root / path).read_text(errors="replace")
        command = ["shellcheck", "--norc", "--format=gcc", "--external-sources",
                   f"--source-path={(job.root / path).parent}"]
        if not text.startswith("#!"):
            command.append("--shell=bash")
        if pathlib.Path(path).name == "solution.sh" or "labs" in pathlib.Path(path).parts:
            # A lab fills these in before bash reads the script.
            text = LAB_PLACEHOLDER.sub(lambda placeholder: "x" * len(placeholder.group()), text)
            # Learners read them, so they have no directives. A name may be a number; $(NAME) is for the kubelet.
            command.append("--exclude=SC2016,SC2154")
        findings += [path + line.removeprefix("-") for line in findings_of(run([*command, "-"], job.root, text))]
    return Result(findings)


def build_tags(files: list[pathlib.Path]) -> list[str]:
    """The tags that these Go files ask for. Without them, go vet would pass over the files without a word."""
    constraints = [line for file in files for line in GO_CONSTRAINT.findall(file.read_text(errors="replace"))]
    return sorted(set(re.findall(r"(?<![!\w.])[\w.]+", " ".join(constraints))))


def module_of(root: pathlib.Path, folder: pathlib.Path) -> pathlib.Path | None:
    return next((above for above in [folder, *folder.parents] if (root / above / "go.mod").exists()), None)


def go_vet(job: Job) -> Result:
    """Vets whole packages, and leaves out what it finds in their old files, unless they do not compile."""
    vet = CACHE / "vet"
    built = run(["go", "build", "-buildvcs=false", "-o", str(vet), "."], CHECKOUT / "tools" / "linting" / "vet")
    if built.returncode != 0:
        raise breakdown(built)
    # One run for each module, because each run reads all dependencies.
    targets = collections.defaultdict(list)
    for folder in by_folder(job.files):
        if module := module_of(job.root, folder):
            targets[module].append(f"./{folder.relative_to(module)}")
        else:
            targets[folder] = sorted(file.name for file in (job.root / folder).glob("*.go"))
    environment = ["env", "CGO_ENABLED=0", f"PATH={os.path.dirname(find_program('go'))}",
                   f"GOFLAGS=-tags={','.join(build_tags([job.root / path for path in job.files]))}"]
    findings = set()
    for folder, packages in targets.items():
        ended = run([*environment, str(vet), *packages], job.root / folder)
        located = [match for line in ended.stderr.splitlines() if (match := GO_FINDING.match(line))]
        if ended.returncode != 0 and not located:
            raise breakdown(ended)
        for match in located:
            path = os.path.relpath(job.root / folder / match.group(1), job.root)
            if path in job.files or ended.returncode != GO_HAS_ONLY_FINDINGS:
                findings.add(path + match.group(2))
    return Result(sorted(findings))
