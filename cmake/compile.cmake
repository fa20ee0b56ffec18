# Makes the build fast: compiles several source files together as one unit, and configures the compiler cache so that it
# works for a checkout in any folder.
# docs/internals/building.md explains this.

# Pages of 2 MB for the compiler's heap save a fifth of its time.
set(KUBELOOP_LAUNCHER ${CMAKE_COMMAND} -E env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
set(CMAKE_CXX_COMPILER_LAUNCHER ${KUBELOOP_LAUNCHER})
find_program(CCACHE ccache)
if(CCACHE)
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_PCH_EXTSUM=1
       CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
endif()

# g++ needs much more memory than clang for the same unit.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND KUBELOOP_UNIT GREATER 100)
  set(KUBELOOP_UNIT 100)
endif()

# Each compiler is allowed 3 GB, so a machine with many cores and little memory compiles fewer units at once.
cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
math(EXPR compilers "${megabytes} / 3000 + 1")
set_property(GLOBAL PROPERTY JOB_POOLS compilers=${compilers})
set(CMAKE_JOB_POOL_COMPILE compilers)

# The option for hot code.
if(CMAKE_BUILD_TYPE STREQUAL Release)
  set(KUBELOOP_OPTIMISE -O2)
elseif(has_sanitizers)
  # Without optimisation, the simulations take hours under the sanitizers.
  set(KUBELOOP_OPTIMISE -O1)
else()
  set(KUBELOOP_OPTIMISE "")
endif()

# kubeloop_units(variable name files...): writes units, each of which includes up to KUBELOOP_UNIT files, and sets
# `variable` to the list of units. Where possible, a unit ends at the end of a folder, so that a new file changes few
# units.
function(kubeloop_units variable name)
  set(size ${KUBELOOP_UNIT})
  math(EXPR enough "(2 * ${size} + 2) / 3")
  set(units "")
  set(text "")
  set(count 0)
  set(folder "")
  set(files ${ARGN})
  list(SORT files)
  # Every unit has a fixed cost, so a small rest does not get its own.
  list(LENGTH files rest)
  foreach(file IN LISTS files ITEMS "")  # the empty item at the end completes the last unit
    get_filename_component(its_folder "${file}" DIRECTORY)
    if(count GREATER_EQUAL size OR (count GREATER 0 AND file STREQUAL "")
       OR (count GREATER_EQUAL enough AND rest GREATER size AND NOT its_folder STREQUAL folder))
      math(EXPR rest "${rest} - ${count}")
      file(CONFIGURE OUTPUT ${unit} CONTENT "${text}" @ONLY)
      list(APPEND units ${unit})
      set(text "")
      set(count 0)
    endif()
    if(file STREQUAL "")
      break()
    endif()
    # A path from the root: with an absolute path, the compiler cache would not work for another checkout.
    file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR} "${file}")
    if(count EQUAL 0)
      # Named after its first file: with numbers, one more unit would rename all later ones, and miss the cache.
      string(REPLACE "/" "." first ${path})
      set(unit ${CMAKE_BINARY_DIR}/units/${name}/${first})
    endif()
    string(APPEND text "#include \"${path}\"\n")
    math(EXPR count "${count} + 1")
    set(folder "${its_folder}")
  endforeach()
  set(${variable} ${units} PARENT_SCOPE)
endfunction()
