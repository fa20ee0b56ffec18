# A toolchain file: builds the playground's engine with Emscripten. tools/wasm_toolchain provides the compiler and the
# libraries, and tools/playground runs this build.
set(cache "$ENV{XDG_CACHE_HOME}")
if(NOT cache)
  set(cache $ENV{HOME}/.cache)
endif()
set(KUBELOOP_WASM_LIBRARIES ${cache}/kubeloop/wasm-libraries)
include(${cache}/kubeloop/emscripten/lib/emscripten-4.0.9/cmake/Modules/Platform/Emscripten.cmake)
# MEMORY64=2 gives size_t and long 64 bits, as on the other platforms, in a module that needs only 32-bit memory.
set(CMAKE_CXX_FLAGS_INIT "-sMEMORY64=2 -fwasm-exceptions -Wno-experimental")
