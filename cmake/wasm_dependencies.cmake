# Takes the place of dependencies.cmake under Emscripten: the same targets, from what tools/wasm_toolchain has built.
set(KUBELOOP_HEADER_FOLDERS ${KUBELOOP_WASM_LIBRARIES}/include)
include_directories(SYSTEM ${KUBELOOP_HEADER_FOLDERS})
add_compile_definitions(BOOST_HAS_PTHREADS FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL)
add_compile_options(-Wno-unused-command-line-argument -includefeatures/playground/platform/libcxx_gaps.hpp)

# Every byte is downloaded, so all code is optimised for size; some more so in playground.cmake.
add_compile_options(-Os)
set(KUBELOOP_OPTIMISE "")
set(KUBELOOP_HOT_FILES "")
set(KUBELOOP_COMPILER_PREFIX ${CMAKE_SOURCE_DIR}/cmake/wasm_compile)
if(CCACHE)
  list(INSERT CMAKE_CXX_COMPILER_LAUNCHER -1 CCACHE_COMPILERTYPE=clang CCACHE_PREFIX=${KUBELOOP_COMPILER_PREFIX})
else()
  list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${KUBELOOP_COMPILER_PREFIX})
endif()

foreach(target Threads::Threads fmt::fmt spdlog::spdlog nlohmann_json::nlohmann_json)
  add_library(${target} INTERFACE IMPORTED)
endforeach()
set(NGHTTP2_LIBRARY ${KUBELOOP_WASM_LIBRARIES}/lib/libnghttp2.a)
set(YAML_LIBRARY ${KUBELOOP_WASM_LIBRARIES}/lib/libyaml.a)
set(ZIP_LIBRARY ${KUBELOOP_WASM_LIBRARIES}/lib/libzip.a)
set(CMARK_LIBRARY ${KUBELOOP_WASM_LIBRARIES}/lib/libcmark-gfm.a) # with its extensions
set(targets OpenSSL::SSL OpenSSL::Crypto SQLite3::SQLite3 ZLIB::ZLIB kubeloop_re2)
set(archives ssl crypto sqlite3 z re2)
foreach(target archive IN ZIP_LISTS targets archives)
  add_library(${target} INTERFACE IMPORTED)
  target_link_libraries(${target} INTERFACE ${KUBELOOP_WASM_LIBRARIES}/lib/lib${archive}.a)
endforeach()

# Matches the sources that need Linux. The linker fails if the engine can reach a function of theirs.
set(native_paths
    libs/base/processes libs/os/kernel/fiber
    features/operators/ features/[a-z]*/commands/ clusters/launcher/process clusters/programs/
    features/manifests/find/ features/manifests/render/ features/manifests/check/
    scenario-runner/sweep/ scenario-runner/language/path_contents
    features/scheduling/batch/ features/scheduling/cases/ features/scheduling/regression/ features/scheduling/replay/
    features/scheduling/rules/ features/scheduling/check/
    features/scheduling/whatif/ features/toolbox/clusters/kubeadm_up)
list(JOIN native_paths "|" KUBELOOP_NATIVE_ONLY)
