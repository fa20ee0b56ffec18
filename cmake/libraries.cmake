# Makes a library of a directory. Its hot files, which tools/hot_files lists, are optimised. With KUBELOOP_QUICK, all
# files are cold, so that a library needs fewer units.

set(KUBELOOP_HOT_FILES ${CMAKE_CURRENT_LIST_DIR}/hot_files.txt CACHE FILEPATH "lists the files to optimise; may be empty")
if(KUBELOOP_HOT_FILES AND NOT KUBELOOP_QUICK)
  file(STRINGS ${KUBELOOP_HOT_FILES} hot_files REGEX "^[^#]")
  list(APPEND hot_files ${KUBELOOP_MORE_HOT_FILES})
  list(TRANSFORM hot_files PREPEND ${CMAKE_SOURCE_DIR}/)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${KUBELOOP_HOT_FILES})
endif()

# Inlining strings and containers takes a quarter of the compiler's time. It pays in what every request and pod passes.
set(fully_inlined libs/base libs/http libs/api libs/client apiserver scheduler controller-manager kubelet-sim
                  features/toolbox)
if(KUBELOOP_OPTIMISE AND CMAKE_CXX_COMPILER_ID MATCHES Clang AND NOT KUBELOOP_PROFILE)
  set(little_inlining "SHELL:-mllvm -inline-threshold=20 -mllvm -inlinehint-threshold=20"
                      "SHELL:-mllvm -inline-cold-callsite-threshold=0")
endif()

# kubeloop_library(name path dependencies...): one .cpp file, or those in a directory, except main.cpp, a feature's
# commands, and the files of earlier libraries. `path` may be a list.
# The first dependency provides the precompiled header.
function(kubeloop_library name path dependency)
  set(sources "")
  foreach(part IN LISTS path)
    set(found ${CMAKE_SOURCE_DIR}/${part})
    if(IS_DIRECTORY ${found})
      file(GLOB_RECURSE found CONFIGURE_DEPENDS ${found}/*.cpp)
    endif()
    list(APPEND sources ${found})
  endforeach()
  list(GET path 0 path)
  if(path MATCHES "^features/[a-z]+$")
    list(FILTER sources EXCLUDE REGEX "/${path}/commands/")
  endif()
  get_property(taken GLOBAL PROPERTY KUBELOOP_SOURCES)
  list(REMOVE_ITEM sources ${CMAKE_SOURCE_DIR}/${path}/main.cpp ${taken})
  set_property(GLOBAL APPEND PROPERTY KUBELOOP_SOURCES ${sources})
  if(EMSCRIPTEN)
    list(FILTER sources EXCLUDE REGEX "/(${KUBELOOP_NATIVE_ONLY})")
  endif()

  # The tests replace the files with planted mistakes (libs/base/planted.hpp), so those need units of their own in any
  # build that such tests may be added to. Most of them are hot anyway.
  foreach(file IN LISTS sources)
    file(STRINGS ${file} has_mistake REGEX "is_planted\\(" LIMIT_COUNT 1)
    if(KUBELOOP_QUICK OR (NOT hot_files AND NOT KUBELOOP_TESTS))
      list(APPEND cold_sources ${file})
    elseif(has_mistake)
      list(APPEND planted_sources ${file})
    elseif(file IN_LIST hot_files)
      list(APPEND hot_sources ${file})
    else()
      list(APPEND cold_sources ${file})
    endif()
  endforeach()
  kubeloop_units(cold_units ${name} ${cold_sources})
  kubeloop_units(hot_units ${name}_hot ${hot_sources})
  kubeloop_units(planted_units ${name}_planted ${planted_sources})

  add_library(${name} STATIC ${cold_units})
  set_target_properties(${name} PROPERTIES PLANTED_UNITS "${planted_units}")
  target_include_directories(${name} PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PUBLIC ${dependency} ${ARGN})
  kubeloop_precompile_library(${name} ${path}/precompiled.hpp ${dependency})
  if(hot_units OR planted_units)
    add_library(${name}_hot OBJECT ${hot_units} ${planted_units})
    target_include_directories(${name}_hot PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${name}_hot PRIVATE ${dependency} ${ARGN})
    kubeloop_compile(${name}_hot hot ${name})
    if(NOT path IN_LIST fully_inlined)
      target_compile_options(${name}_hot PRIVATE ${little_inlining})
    endif()
    kubeloop_add_hot_objects(${name} $<TARGET_OBJECTS:${name}_hot>)
  endif()
  # Later, because generated sources are still to be added.
  cmake_language(EVAL CODE "cmake_language(DEFER CALL kubeloop_compile ${name} cold ${name})")
endfunction()

function(kubeloop_add_hot_objects library)
  target_sources(${library} PRIVATE ${ARGN})
  set_property(TARGET ${library} APPEND PROPERTY HOT_OBJECTS ${ARGN})
endfunction()

# kubeloop_libraries_below(variable libraries...): these and all of our libraries that they link.
function(kubeloop_libraries_below variable)
  set(waiting ${ARGN})
  set(libraries "")
  while(waiting)
    list(POP_FRONT waiting library)
    if(library MATCHES "^kubeloop_" AND NOT library IN_LIST libraries)
      list(PREPEND libraries ${library})
      get_property(below TARGET ${library} PROPERTY LINK_LIBRARIES)
      list(APPEND waiting ${below})
    endif()
  endwhile()
  set(${variable} ${libraries} PARENT_SCOPE)
endfunction()

# kubeloop_link(program kind libraries...): links the libraries, and compiles the program's own sources as cold or hot
# code with the precompiled header of the first. Where several objects have a copy of a template, the linker takes the
# first, so the hot objects come before all others. kubeloop_mistakes replaces the units with planted mistakes.
function(kubeloop_link program kind)
  target_link_libraries(${program} PRIVATE ${ARGN})
  kubeloop_compile(${program} ${kind} ${ARGV2})
  kubeloop_libraries_below(libraries ${ARGN})
  foreach(library IN LISTS libraries)
    get_property(objects TARGET ${library} PROPERTY HOT_OBJECTS)
    if(kubeloop_mistakes IN_LIST libraries)
      list(TRANSFORM objects REPLACE "(.+)" "$<FILTER:\\1,EXCLUDE,_planted/>")
    endif()
    target_link_options(${program} PRIVATE ${objects})
  endforeach()
endfunction()
