"""Runs clang-tidy on the few files that only Emscripten compiles, with its headers."""
from compilers import CACHE
from linting.cpp import check_unit, clang_tidy_command
from linting.programs import CannotLint, Job, Result

FOLDER = "features/playground/platform/"


def clang_tidy_for_wasm(job: Job) -> Result:
    roots = sorted(CACHE.glob("emscripten/lib/emscripten-*/cache/sysroot"))
    if not roots:
        raise CannotLint("there is no Emscripten; tools/playground installs it")
    flags = ["-std=c++23", "--target=wasm64-unknown-emscripten", f"--sysroot={roots[-1]}", f"-I{job.root}",
             f"-isystem{roots[-1]}/include/compat", f"-isystem{CACHE}/wasm-libraries/include", "-DBOOST_HAS_PTHREADS",
             f"-include{job.root / FOLDER}/libcxx_gaps.hpp"]
    return Result([finding.text for finding in check_unit(job.files, job.root, clang_tidy_command(flags))
                   if finding.is_compile_error or finding.path in job.files])
