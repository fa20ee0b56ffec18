# Precompiled headers, with clang; with g++ they take more time than they save. A library may have a precompiled.hpp,
# which continues that of its first dependency. Each is built for cold code, and once more if hot code is optimised.

# The functions in a precompiled header are compiled once, into an object of its library, instead of in every unit.
# Not for coverage, which counts a function where it is used.
if(NOT KUBELOOP_COVERAGE)
  set(pch_codegen -fpch-codegen)
endif()

# kubeloop_precompile(library header below kind): builds precompiled/<library>_<kind>.pch, which continues the one of
# the library `below`, and sets `precompiled_object`. `kind` is cold or hot. Also writes the preprocessed text to
# .pch.sum: the compiler cache recognises the header by it, because unlike the .pch file it has no paths and times.
# Call it from the top directory only: CMake reads the relative paths of the depfile from the caller's build directory.
function(kubeloop_precompile library header below kind)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${type}}")
  get_directory_property(options COMPILE_OPTIONS)
  if(kind STREQUAL hot)
    list(APPEND options ${KUBELOOP_OPTIMISE})
  endif()
  get_directory_property(definitions COMPILE_DEFINITIONS)
  get_target_property(fmt_definitions fmt::fmt INTERFACE_COMPILE_DEFINITIONS)
  if(fmt_definitions)
    list(APPEND definitions ${fmt_definitions})
  endif()
  list(TRANSFORM definitions PREPEND -D)
  list(TRANSFORM KUBELOOP_HEADER_FOLDERS PREPEND -isystem OUTPUT_VARIABLE folders)
  set(compiler ${CMAKE_CXX_COMPILER} ${flags} ${options})
  set(parse ${KUBELOOP_LAUNCHER} ${compiler} ${definitions} -std=c++2b -I${CMAKE_SOURCE_DIR} ${folders} -x c++-header
            ${CMAKE_SOURCE_DIR}/${header})
  set(out precompiled/${library}_${kind}.pch)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/precompiled)
  if(below)
    set(continues -include-pch precompiled/${below}_${kind}.pch)
    set(prerequisite ${CMAKE_BINARY_DIR}/precompiled/${below}_${kind}.pch)
  elseif(NOT CMAKE_CROSSCOMPILING AND IS_DIRECTORY /usr/include)
    # Upgraded system headers keep their package's time, so only their directory shows that they have changed.
    set(prerequisite /usr/include)
  endif()
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/${out}
    COMMAND ${parse} ${continues} -fpch-instantiate-templates ${pch_codegen} -Xclang -fno-pch-timestamp -o ${out}
            -MD -MT ${out} -MF ${out}.d
    COMMAND ${parse} -E -P -o ${out}.sum
    DEPENDS ${CMAKE_SOURCE_DIR}/${header} ${prerequisite}
    DEPFILE ${CMAKE_BINARY_DIR}/${out}.d
    WORKING_DIRECTORY ${CMAKE_BINARY_DIR}
    COMMENT "Precompiling ${header} for ${kind} code"
    VERBATIM)
  add_custom_target(precompiled_${library}_${kind} DEPENDS ${CMAKE_BINARY_DIR}/${out})
  if(below)
    add_dependencies(precompiled_${library}_${kind} precompiled_${below}_${kind})
  endif()

  if(pch_codegen)
    add_custom_command(
      OUTPUT ${CMAKE_BINARY_DIR}/${out}.o
      COMMAND ${KUBELOOP_LAUNCHER} ${KUBELOOP_COMPILER_PREFIX} ${compiler} -w -c ${out} -o ${out}.o
      DEPENDS ${CMAKE_BINARY_DIR}/${out}
      WORKING_DIRECTORY ${CMAKE_BINARY_DIR}
      COMMENT "Building the functions of ${header} for ${kind} code"
      VERBATIM)
    set(precompiled_object ${CMAKE_BINARY_DIR}/${out}.o PARENT_SCOPE)
  endif()
endfunction()

# kubeloop_precompile_library(library header dependency): gives the library that precompiled header if it exists, or else
# the one of its dependency. The property PRECOMPILED names the library whose header it is.
function(kubeloop_precompile_library library header dependency)
  get_property(below TARGET ${dependency} PROPERTY PRECOMPILED)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang OR NOT EXISTS ${CMAKE_SOURCE_DIR}/${header})
    set_property(TARGET ${library} PROPERTY PRECOMPILED ${below})
    return()
  endif()
  set_property(TARGET ${library} PROPERTY PRECOMPILED ${library})
  if(KUBELOOP_OPTIMISE)
    kubeloop_precompile(${library} ${header} "${below}" hot)
    kubeloop_add_hot_objects(${library} ${precompiled_object})
  endif()
  kubeloop_precompile(${library} ${header} "${below}" cold)
  target_sources(${library} PRIVATE ${precompiled_object})
endfunction()

# kubeloop_compile(target kind library): compiles the target as cold or hot code, with the precompiled header of a
# library that it links. Call it after all sources have been added.
function(kubeloop_compile target kind library)
  if(kind STREQUAL hot AND KUBELOOP_OPTIMISE)
    target_compile_options(${target} PRIVATE ${KUBELOOP_OPTIMISE})
  else()
    set(kind cold)
  endif()
  get_property(owner TARGET ${library} PROPERTY PRECOMPILED)
  if(NOT owner)
    return()
  endif()
  # The compiler runs in the build directory: a path from there is the same in every checkout.
  set(header precompiled/${owner}_${kind}.pch)
  target_compile_options(${target} PRIVATE "SHELL:-include-pch ${header}")
  add_dependencies(${target} precompiled_${owner}_${kind})
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set_property(SOURCE ${sources} APPEND PROPERTY OBJECT_DEPENDS ${CMAKE_BINARY_DIR}/${header})
endfunction()
