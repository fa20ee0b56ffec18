# Chooses the compiler, unless the user or a toolchain file has named one. Include it before project().
# The C++ library is always GCC's. clang is preferred where it is installed, because it compiles this code with about
# half the CPU time; docs/decisions/0027-gcc-and-clang.md has the measurements.
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/../tools/installing/compilers.sh versions REGEX "^[a-z_]+=[0-9]+$")
foreach(version IN LISTS versions)
  string(REPLACE "=" ";" version ${version})
  set(${version})  # gcc_version and clang_version
endforeach()
set(KUBELOOP_COMPILER "" CACHE STRING "gcc or clang; empty: clang if it is installed")

# Where tools/install_packages puts what the machine lacks.
set(user_cache "$ENV{XDG_CACHE_HOME}")
if(NOT user_cache)
  set(user_cache $ENV{HOME}/.cache)
endif()

function(kubeloop_is_recent_gcc result program)
  execute_process(COMMAND ${program} -dumpfullversion OUTPUT_VARIABLE version OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  if(NOT version VERSION_GREATER_EQUAL gcc_version)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(KUBELOOP_GXX NAMES g++-${gcc_version} g++ PATHS ${user_cache}/kubeloop/gcc/wrappers
             VALIDATOR kubeloop_is_recent_gcc DOC "the g++ whose C++ library clang uses too")

if(NOT DEFINED CMAKE_CXX_COMPILER AND NOT DEFINED CMAKE_TOOLCHAIN_FILE AND (KUBELOOP_COMPILER OR NOT DEFINED ENV{CXX}))
  find_program(clang_cxx clang++-${clang_version} NO_CACHE)
  if(KUBELOOP_COMPILER STREQUAL clang OR (clang_cxx AND NOT KUBELOOP_COMPILER))
    set(CMAKE_CXX_COMPILER clang++-${clang_version})
  elseif(KUBELOOP_GXX)
    set(CMAKE_CXX_COMPILER ${KUBELOOP_GXX})
  endif()
endif()
