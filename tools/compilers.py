"""The names of the compilers' programs, for the scripts in Python. tools/installing/compilers.sh has their versions."""
import os
import pathlib
import re
import shutil
import subprocess

VERSIONS = dict(re.findall(r"^(\w+)_version=(\d+)$",
                           (pathlib.Path(__file__).parent / "installing/compilers.sh").read_text(), re.MULTILINE))
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "kubeloop"


def llvm(program: str) -> str:
    """Returns Debian's name for a program of clang or LLVM: "clang-tidy" becomes "clang-tidy-22"."""
    return f"{program}-{VERSIONS['clang']}"


def gxx() -> str:
    """Returns the g++ that cmake/compiler.cmake finds too."""
    path = os.pathsep.join([os.environ.get("PATH", ""), str(CACHE / "gcc/wrappers")])
    return shutil.which(f"g++-{VERSIONS['gcc']}", path=path) or "g++"


def gcc_library_option() -> str:
    """Returns the option that makes clang use the C++ library of gxx()."""
    libgcc = subprocess.run([gxx(), "-print-libgcc-file-name"], capture_output=True, text=True, check=True).stdout
    return f"--gcc-install-dir={pathlib.Path(libgcc.strip()).parent.resolve()}"
