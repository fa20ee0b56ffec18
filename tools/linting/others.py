"""The linters of Python, JavaScript, shell and Go. They are fast or have a cache of their own."""
import collections
import json
import os
import pathlib
import re
import subprocess

from linting.programs import CHECKOUT, PINNED_PROGRAMS, Job, Result, breakdown, find_program, run

LAB_PLACEHOLDER = re.compile(r"\{\{[^{}\n]*\}\}")
GO_CONSTRAINT = re.compile(r"^//go:build (.*)", re.M)
GO_FINDING = re.compile(r"(vet: )?(\S[^:]*\.go)(:\d+:.*)")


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
    command = ["tsc", "--noEmit", "--allowJs", "--checkJs", "--strict", "--target", "es2023", "--module", "es2022",
               "--moduleResolution", "bundler", "--lib", "es2023,dom,dom.iterable", "--pretty", "false", *job.files]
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


def go_vet(job: Job) -> Result:
    """Vets whole packages, and leaves out what it finds in their old files, unless they do not compile."""
    findings = []
    for folder, paths in by_folder(job.files).items():
        is_in_module = any((job.root / above / "go.mod").exists() for above in [folder, *folder.parents])
        targets = ["."] if is_in_module else sorted(file.name for file in (job.root / folder).glob("*.go"))
        tags = ",".join(build_tags([job.root / path for path in paths]))
        # vet compiles all dependencies for their types alone, which is quicker without optimisation.
        ended = run(["go", "vet", "-gcflags=all=-N -l -dwarf=false", f"-tags={tags}", *targets], job.root / folder)
        located = [match for line in ended.stderr.splitlines() if (match := GO_FINDING.match(line))]
        if ended.returncode != 0 and not located:
            raise breakdown(ended)
        for match in located:
            path = os.path.relpath(job.root / folder / match.group(2), job.root)
            is_own_package = pathlib.Path(path).parent == folder
            if path in paths or match.group(1) or not is_own_package:
                findings.append(path + match.group(3))
    return Result(findings)
