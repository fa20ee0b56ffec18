# Precompiled headers. A library may have a precompiled.hpp, which includes that of its first dependency. Each is built
# for cold code, and once more if hot code is optimised.

if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  set(pch_suffix pch)
  # The functions in a precompiled header are compiled once, into an object of its library, instead of in every unit.
  # Not for coverage, which counts a function where it is used.
  if(NOT KUBELOOP_COVERAGE)
    set(pch_codegen -fpch-codegen)
  endif()
else()
  set(pch_suffix hpp.gch)
endif()

# kubeloop_precompile(library header below kind): builds precompiled/<library>_<kind>.<pch_suffix>, and sets
# `precompiled_object`. With clang, it continues the one of the library `below`. `kind` is cold or hot. Also writes the
# preprocessed text to a .sum file: the compiler cache recognises the header by it, because it has no paths and times.
# Call it from the top directory only: CMake reads the relative paths of the depfile from the caller's build directory.
function(kubeloop_precompile library header below kind)
  separate_arguments(flags NATIVE_COMMAND "${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_${build_type}}")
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
  set(parse ${KUBELOOP_LAUNCHER} ${compiler} ${definitions} -std=c++23 -I${CMAKE_SOURCE_DIR} ${folders} -x c++-header)
  set(out precompiled/${library}_${kind}.${pch_suffix})
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/precompiled)
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    list(APPEND parse ${CMAKE_SOURCE_DIR}/${header})
    set(precompile -fpch-instantiate-templates ${pch_codegen} -Xclang -fno-pch-timestamp)
  else()
    # g++ is given this header, and finds the precompiled one beside it.
    file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/precompiled/${library}_${kind}.hpp CONTENT "#include \"${header}\"\n")
    list(APPEND parse precompiled/${library}_${kind}.hpp)
    set(below "")
  endif()
  if(below)
    list(APPEND precompile -include-pch precompiled/${below}_${kind}.pch)
    set(prerequisite ${CMAKE_BINARY_DIR}/precompiled/${below}_${kind}.pch)
  elseif(NOT CMAKE_CROSSCOMPILING AND IS_DIRECTORY /usr/include)
    # Upgraded system headers keep their package's time, so only their directory shows that they have changed.
    set(prerequisite /usr/include)
  endif()
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/${out}
    COMMAND ${parse} ${precompile} -o ${out} -MD -MT ${out} -MF ${out}.d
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
  # The playground compiles the code above libs/ for the smallest size, and that of a precompiled header would not be.
  if(NOT EXISTS ${CMAKE_SOURCE_DIR}/${header} OR (EMSCRIPTEN AND NOT header MATCHES ^libs/))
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
  set(header precompiled/${owner}_${kind}.${pch_suffix})
  if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
    target_compile_options(${target} PRIVATE "SHELL:-include-pch ${header}")
  else()
    target_compile_options(${target} PRIVATE "SHELL:-include precompiled/${owner}_${kind}.hpp" -Winvalid-pch)
  endif()
  add_dependencies(${target} precompiled_${owner}_${kind})
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  set_property(SOURCE ${sources} APPEND PROPERTY OBJECT_DEPENDS ${CMAKE_BINARY_DIR}/${header})
endfunction()
