# Functions that make the build fast: they compile several source files together as one unit, use precompiled headers,
# optimise only what needs it, and configure the compiler cache so that it works for a checkout in any folder.
# docs/internals/building.md explains this.

# Pages of 2 MB for the compiler's heap save a fifth of its time.
set(KUBELOOP_LAUNCHER ${CMAKE_COMMAND} -E env GLIBC_TUNABLES=glibc.malloc.hugetlb=1)
set(CMAKE_CXX_COMPILER_LAUNCHER ${KUBELOOP_LAUNCHER})
find_program(CCACHE ccache)
if(CCACHE)
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_PCH_EXTSUM=1
       CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
endif()

# Each compiler is allowed 3 GB, so a machine with many cores and little memory compiles fewer units at once.
cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
math(EXPR compilers "${megabytes} / 3000 + 1")
set_property(GLOBAL PROPERTY JOB_POOLS compilers=${compilers})
set(CMAKE_JOB_POOL_COMPILE compilers)

# Units that are not optimised take less time, and so can be larger.
math(EXPR KUBELOOP_COLD_UNIT "2 * ${KUBELOOP_UNIT}")
if(CMAKE_BUILD_TYPE STREQUAL Release)
  set(KUBELOOP_OPTIMISE -O2)
  set(KUBELOOP_HOT_UNIT ${KUBELOOP_UNIT})
elseif(has_sanitizers)
  # Without optimisation, the simulations take hours under the sanitizers.
  set(KUBELOOP_OPTIMISE -O1)
  set(KUBELOOP_HOT_UNIT ${KUBELOOP_UNIT})
else()
  set(KUBELOOP_OPTIMISE "")
  set(KUBELOOP_HOT_UNIT ${KUBELOOP_COLD_UNIT})
endif()

# kubeloop_units(variable name size files...): writes units, each of which includes up to `size` of the files, and sets
# `variable` to the list of units. Where possible, a unit ends at the end of a folder, so that a new file changes few
# units.
function(kubeloop_units variable name size)
  math(EXPR enough "(2 * ${size} + 2) / 3")
  set(units "")
  set(text "")
  set(count 0)
  set(folder "")
  set(files ${ARGN})
  list(SORT files)
  foreach(file IN LISTS files ITEMS "")  # the empty item at the end completes the last unit
    get_filename_component(its_folder "${file}" DIRECTORY)
    if(count GREATER_EQUAL size OR (count GREATER_EQUAL enough AND NOT its_folder STREQUAL folder)
       OR (count GREATER 0 AND file STREQUAL ""))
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

# kubeloop_precompile(name header [options...]): builds precompiled/<name>.pch with clang. With g++ it does nothing,
# because there precompiled headers take more time than they save. Also writes the preprocessed text to <name>.pch.sum:
# the compiler cache uses it to recognise the header, because unlike the .pch file it has no paths and times in it.
# Call it from the top folder only: CMake reads the relative paths of the depfile from the caller's build folder.
function(kubeloop_precompile name header)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
    return()
  endif()
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${type}}")
  get_directory_property(options COMPILE_OPTIONS)
  get_directory_property(definitions COMPILE_DEFINITIONS)
  get_target_property(fmt_definitions fmt::fmt INTERFACE_COMPILE_DEFINITIONS)
  if(fmt_definitions)
    list(APPEND definitions ${fmt_definitions})
  endif()
  list(TRANSFORM definitions PREPEND -D)
  list(TRANSFORM KUBELOOP_HEADER_FOLDERS PREPEND -isystem OUTPUT_VARIABLE folders)
  set(compile ${KUBELOOP_LAUNCHER} ${CMAKE_CXX_COMPILER} ${flags} ${options} ${ARGN} ${definitions} -std=c++2b
      -I${CMAKE_SOURCE_DIR} ${folders} -x c++-header ${CMAKE_SOURCE_DIR}/${header})
  set(out precompiled/${name}.pch)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/precompiled)
  # Upgraded system headers keep their package's time, so only their directory shows that they have changed.
  if(NOT CMAKE_CROSSCOMPILING AND IS_DIRECTORY /usr/include)
    set(system_headers /usr/include)
  endif()
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/${out}
    COMMAND ${compile} -fpch-instantiate-templates -Xclang -fno-pch-timestamp -o ${out} -MD -MT ${out} -MF ${out}.d
    COMMAND ${compile} -E -P -o ${out}.sum
    DEPENDS ${CMAKE_SOURCE_DIR}/${header} ${system_headers}
    DEPFILE ${CMAKE_BINARY_DIR}/${out}.d
    WORKING_DIRECTORY ${CMAKE_BINARY_DIR}
    COMMENT "Precompiling ${header}"
    VERBATIM)
  add_custom_target(precompiled_${name} DEPENDS ${CMAKE_BINARY_DIR}/${out})
endfunction()

# kubeloop_use_precompiled(target name): compiles every source of the target with this precompiled header. Call it after
# all sources have been added.
function(kubeloop_use_precompiled target name)
  if(NOT TARGET precompiled_${name})
    return()
  endif()
  # The compiler runs in the build folder: a path from there is the same in every checkout.
  target_compile_options(${target} PRIVATE "SHELL:-include-pch precompiled/${name}.pch")
  add_dependencies(${target} precompiled_${name})
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set_property(SOURCE ${sources} APPEND PROPERTY OBJECT_DEPENDS ${CMAKE_BINARY_DIR}/precompiled/${name}.pch)
endfunction()

# kubeloop_compile_optimised(target name): the same for a target that a release build optimises. `name` is base or
# client.
function(kubeloop_compile_optimised target name)
  target_compile_options(${target} PRIVATE ${KUBELOOP_OPTIMISE})
  if(name STREQUAL client AND NOT KUBELOOP_OPTIMISE)
    set(name unoptimised)
  endif()
  kubeloop_use_precompiled(${target} ${name})
endfunction()

# kubeloop_link_optimised_first(target library [WITHOUT regex]): where several objects have a copy of a template, the
# linker takes the first. So this names the optimised objects of the library, and of those below it, before all others.
function(kubeloop_link_optimised_first target library)
  cmake_parse_arguments(PARSE_ARGV 2 "" "" WITHOUT "")
  set(waiting ${library})
  set(libraries "")
  while(waiting)
    list(POP_FRONT waiting one)
    if(NOT one MATCHES "^kubeloop_" OR one IN_LIST libraries)
      continue()
    endif()
    get_target_property(type ${one} TYPE)
    if(type STREQUAL STATIC_LIBRARY)
      list(PREPEND libraries ${one})
      get_target_property(below ${one} LINK_LIBRARIES)
      list(APPEND waiting ${below})
    endif()
  endwhile()
  list(TRANSFORM libraries REPLACE "(.+)" "$<FILTER:$<TARGET_OBJECTS:\\1>,EXCLUDE,_cold/>")
  if(_WITHOUT)
    list(TRANSFORM libraries REPLACE "_cold/" "_cold/|${_WITHOUT}")
  endif()
  target_link_options(${target} PRIVATE ${libraries})
endfunction()
