"""Makes a Python wheel of the archive of tools/package, beside it, and prints its path.

usage: python3 tools/packaging/make_wheel.py kubeloop-VERSION-linux-ARCH.tar.gz

The archive's files keep their places below the prefix of the Python environment. So the command is the program itself,
and it finds its daemons and libraries as it does in the archive.
"""
import base64
import hashlib
import pathlib
import re
import stat
import sys
import tarfile
import zipfile

MACHINES = {"amd64": "x86_64", "arm64": "aarch64"}
PLUGIN = pathlib.Path(__file__).with_name("pytest_kubeloop.py")
METADATA = """\
Metadata-Version: 2.1
Name: kubeloop
Version: {version}
Summary: Kubernetes control plane in miniature, for learning and testing
Requires-Python: >=3.15
Classifier: Framework :: Pytest
"""

Files = dict[str, tuple[bytes, bool]]  # by path: the content, and whether it is executable


def read_archive(archive: pathlib.Path) -> Files:
    """The paths are those below its top directory."""
    files = {}
    with tarfile.open(archive) as packed:
        for member in packed:
            if member.isdir():
                continue
            stream = packed.extractfile(member) if member.isfile() else None
            if stream is None:
                sys.exit(f"{member.name} is not a regular file, and a wheel can hold nothing else")
            files[member.name.partition("/")[2]] = (stream.read(), bool(member.mode & stat.S_IXUSR))
    if "bin/kubeloop" not in files:
        sys.exit(f"{archive} has no bin/kubeloop")
    return files


def needed_glibc_minor(files: Files) -> int:
    """The newest version of a symbol of glibc that a program or a library names."""
    return max(int(minor) for content, _ in files.values() if content.startswith(b"\x7fELF")
               for minor in re.findall(rb"\0GLIBC_2\.(\d+)(?=[.\0])", content))


def record_line(path: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    return f"{path},sha256={digest},{len(content)}\n"


def wheel_files(installed: Files, version: str, tag: str) -> Files:
    data, info = f"kubeloop-{version}.data", f"kubeloop-{version}.dist-info"
    files = {f"{data}/scripts/kubeloop" if path == "bin/kubeloop" else f"{data}/data/{path}": file
             for path, file in sorted(installed.items())}
    texts = {PLUGIN.name: PLUGIN.read_text(),
             f"{info}/METADATA": METADATA.format(version=version),
             f"{info}/WHEEL": f"Wheel-Version: 1.0\nGenerator: kubeloop\nRoot-Is-Purelib: false\nTag: {tag}\n",
             f"{info}/entry_points.txt": f"[pytest11]\nkubeloop = {PLUGIN.stem}\n"}
    files.update({path: (text.encode(), False) for path, text in texts.items()})
    record = "".join(record_line(path, content) for path, (content, _) in files.items())
    return {**files, f"{info}/RECORD": (f"{record}{info}/RECORD,,\n".encode(), False)}


def main() -> None:
    named = len(sys.argv) == 2 and re.search(r"(?:^|/)kubeloop-([\d.]+)-linux-(amd64|arm64)\.tar\.gz$", sys.argv[1])
    if not named:
        sys.exit(__doc__)
    archive, version = pathlib.Path(sys.argv[1]), named[1]
    installed = read_archive(archive)
    tag = f"py3-none-manylinux_2_{needed_glibc_minor(installed)}_{MACHINES[named[2]]}"
    wheel = archive.with_name(f"kubeloop-{version}-{tag}.whl")
    with zipfile.ZipFile(wheel, "w") as packed:
        for path, (content, is_executable) in wheel_files(installed, version, tag).items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = (stat.S_IFREG | (0o755 if is_executable else 0o644)) << 16
            packed.writestr(entry, content, zipfile.ZIP_DEFLATED)
    print(wheel)


if __name__ == "__main__":
    main()
