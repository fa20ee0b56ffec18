# One static library per folder, one program per component folder with a main.cpp, one test program per folder of tests/.
# Who may link whom follows the table in ARCHITECTURE.md; tools/tidy checks the includes.
cmake_minimum_required(VERSION 4.4)

include(cmake/compiler.cmake)
project(kubeloop CXX)

option(KUBELOOP_TESTS "build the tests too" OFF)
option(KUBELOOP_FEATURES "build features/ too; without them, only the core" ON)
option(KUBELOOP_QUICK "build from nothing as fast as possible: no hot files, and only the suites of ./check" OFF)
option(KUBELOOP_COVERAGE "count which lines run; needs clang" OFF)
set(KUBELOOP_PROFILE "" CACHE STRING "for tools/package --profile-guided: generate, or the file of a profile")
set(KUBELOOP_UNIT 160 CACHE STRING "how many source files are compiled at once, at most")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
# The optimisation is chosen for each target (cmake/libraries.cmake).
set(CMAKE_CXX_FLAGS_RELEASE "-DNDEBUG")
if("${CMAKE_CXX_FLAGS} ${CMAKE_CXX_FLAGS_DEBUG}" MATCHES "sanitize")
  set(has_sanitizers ON)
endif()

if(NOT KUBELOOP_QUICK)
  add_compile_options(-Wall -Wextra -Wno-unused-parameter -Wno-missing-field-initializers)
endif()
add_compile_options(-Wno-deprecated-declarations -ffp-contract=off -fno-plt -ffunction-sections
                    -fno-omit-frame-pointer -momit-leaf-frame-pointer)  # so that `perf record -g` finds the callers
# g++ takes the files of a unit for headers, and would warn about each coroutine with a local type. It also suspects every
# reference that comes through a temporary view or key. tools/linting/cpp.py turns off the same two warnings.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  add_compile_options(-Wno-subobject-linkage -Wno-dangling-reference -ffold-simple-inlines)
endif()
# The C++ library would turn on its assertions in all cold code. Only the presets dev and debug, which lack NDEBUG, and
# the sanitizers keep them.
string(TOUPPER "${CMAKE_BUILD_TYPE}" build_type)
if(CMAKE_CXX_FLAGS_${build_type} MATCHES NDEBUG)
  add_compile_definitions(_GLIBCXX_NO_ASSERTIONS)
endif()
# As on x86-64, so that hashes and the order of texts are the same.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL aarch64)
  add_compile_options(-fsigned-char)
endif()
add_link_options(LINKER:--gc-sections)
if(KUBELOOP_COVERAGE)
  include(cmake/coverage.cmake)
endif()
# Makes Asio allocate its own memory with operator new, like all other code.
add_compile_definitions(BOOST_ASIO_DISABLE_STD_ALIGNED_ALLOC BOOST_ASIO_DISABLE_BOOST_ALIGN
                        BOOST_ASIO_DISABLE_AWAITABLE_FRAME_RECYCLING)
add_compile_definitions(BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_SEPARATE_COMPILATION BOOST_BEAST_SEPARATE_COMPILATION)

include(cmake/compile.cmake)
if(EMSCRIPTEN)
  include(cmake/wasm_dependencies.cmake)
else()
  include(cmake/dependencies.cmake)
endif()
# The quick build saves time by not checking fmt's format strings while it compiles. All other builds check them.
if(KUBELOOP_QUICK AND fmt_VERSION VERSION_LESS 11)
  add_compile_definitions(FMT_CONSTEVAL=)
endif()
if(KUBELOOP_PROFILE)
  include(cmake/profile_guided.cmake)
endif()
include(cmake/precompile.cmake)
include(cmake/libraries.cmake)

# kubeloop_program(name library malloc): the program with name/main.cpp, linked with these libraries.
function(kubeloop_program name library malloc)
  add_executable(${name} ${name}/main.cpp)
  kubeloop_link(${name} cold ${library} ${malloc})
endfunction()

kubeloop_library(kubeloop_base libs/base Threads::Threads fmt::fmt spdlog::spdlog OpenSSL::Crypto
                 ${CMARK_EXTENSIONS_LIBRARY} ${CMARK_LIBRARY})
# These two files are separate libraries, because tests of other libraries use them without the rest of clusters/.
kubeloop_library(kubeloop_sim_loop clusters/sim_loop.cpp kubeloop_base)
kubeloop_library(kubeloop_power_loss clusters/faults/sqlite_power_loss_vfs.cpp kubeloop_base SQLite3::SQLite3)
# A faster malloc, with large pages for virtual time and without for the daemons. The sanitizers bring their own.
foreach(name malloc daemon_malloc)
  add_library(kubeloop_${name} INTERFACE)
  if(JEMALLOC AND NOT has_sanitizers)
    add_library(${name}_conf OBJECT cmake/malloc_conf.cpp)
    target_compile_definitions(${name}_conf PRIVATE $<$<STREQUAL:${name},malloc>:KUBELOOP_VIRTUAL_TIME>)
    target_link_libraries(kubeloop_${name} INTERFACE $<TARGET_OBJECTS:${name}_conf> -Wl,-u,malloc ${JEMALLOC})
  endif()
endforeach()
kubeloop_library(kubeloop_http libs/http kubeloop_base OpenSSL::SSL ZLIB::ZLIB ${NGHTTP2_LIBRARY})
kubeloop_library(kubeloop_api libs/api kubeloop_http nlohmann_json::nlohmann_json ${YAML_LIBRARY})
kubeloop_library(kubeloop_etcd libs/etcd kubeloop_http)
kubeloop_library(kubeloop_cel libs/cel kubeloop_api kubeloop_re2)
kubeloop_library(kubeloop_client libs/client kubeloop_api)
kubeloop_library(kubeloop_os libs/os kubeloop_base nlohmann_json::nlohmann_json ZLIB::ZLIB)
kubeloop_library(kubeloop_admission libs/admission kubeloop_cel)
kubeloop_library(kubeloop_apiserver apiserver kubeloop_api kubeloop_admission SQLite3::SQLite3 ZLIB::ZLIB
                 kubeloop_etcd)
kubeloop_library(kubeloop_scheduler scheduler kubeloop_client kubeloop_cel)
kubeloop_library(kubeloop_controller_manager controller-manager kubeloop_client kubeloop_admission)
kubeloop_library(kubeloop_kubelet_sim kubelet-sim kubeloop_client kubeloop_cel kubeloop_os)
kubeloop_library(kubeloop_clusters clusters kubeloop_kubelet_sim kubeloop_apiserver kubeloop_scheduler
                 kubeloop_controller_manager kubeloop_sim_loop kubeloop_power_loss kubeloop_cel)
kubeloop_library(kubeloop_scenario_runner scenario-runner kubeloop_clusters)

# Embeds the tables of the schema and of the known images in the binary.
include(cmake/embed_tables.cmake)
include(cmake/embed_files.cmake)
include(cmake/version.cmake)

if(NOT EMSCRIPTEN)
  kubeloop_library(kubeloop_cli kubeloop kubeloop_scenario_runner)
  kubeloop_embed(kubeloop_cli built_in "the labs, questions and scenarios"
                 labs/* questions/* scenarios/* docs/*.schema.json)
  kubeloop_embed(kubeloop_cli stored_manual "the manual" docs/*.md docs/examples/*.yaml docs/examples/*.sh)
endif()
if(KUBELOOP_FEATURES)
  include(features/features.cmake)
endif()
if(EMSCRIPTEN)
  return()
endif()

kubeloop_program(apiserver kubeloop_apiserver kubeloop_daemon_malloc)
kubeloop_program(scheduler kubeloop_scheduler kubeloop_daemon_malloc)
kubeloop_program(controller-manager kubeloop_controller_manager kubeloop_daemon_malloc)
if(KUBELOOP_FEATURES)
  kubeloop_program(kubelet-sim kubeloop_toolbox kubeloop_daemon_malloc)
  kubeloop_program(kubeloop kubeloop_feature_commands kubeloop_malloc)
  set_property(TARGET kubelet-sim kubeloop APPEND PROPERTY COMPILE_DEFINITIONS KUBELOOP_FEATURES)
else()
  kubeloop_program(kubelet-sim kubeloop_kubelet_sim kubeloop_daemon_malloc)
  kubeloop_program(kubeloop kubeloop_cli kubeloop_malloc)
endif()

include(cmake/install.cmake)

enable_testing()
if(KUBELOOP_TESTS)
  add_subdirectory(tests)
else()
  # Without any test, ctest would report success.
  add_test(NAME "no tests were built: configure with -DKUBELOOP_TESTS=ON" COMMAND ${CMAKE_COMMAND} -E false)
endif()
