# A toolchain file: builds for 64-bit ARM on another Debian machine. `tools/install_packages --arm64` provides the
# libraries, among them those of GCC, and qemu.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
include(${CMAKE_CURRENT_LIST_DIR}/compiler.cmake)
set(CMAKE_SYSROOT ${user_cache}/kubeloop/arm64)
set(CMAKE_CXX_COMPILER clang++-${clang_version})
file(GLOB gcc_directory ${user_cache}/kubeloop/gcc-arm64/lib/gcc/aarch64-conda-linux-gnu/${gcc_version}.*)
# As flags, so that the precompiled headers get them too.
set(CMAKE_CXX_FLAGS_INIT
    "--target=aarch64-linux-gnu \"--sysroot=${CMAKE_SYSROOT}\" \"--gcc-install-dir=${gcc_directory}\"")
set(CMAKE_EXE_LINKER_FLAGS_INIT -fuse-ld=lld)
set(CMAKE_STRIP aarch64-linux-gnu-strip CACHE FILEPATH "")
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64 -L ${CMAKE_SYSROOT})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_LIBDIR} ${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu/pkgconfig)
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${CMAKE_SYSROOT})
