# The major versions of the compilers. The scripts, cmake/compiler.cmake and the linters read them here.
# shellcheck disable=SC2034
gcc_version=16
clang_version=22
