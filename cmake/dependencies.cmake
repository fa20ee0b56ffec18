# Finds the compiler's features and all libraries. If anything is missing or too old, one message names all of it.
# Afterwards there are the usual imported targets, NAME_LIBRARY for the others, kubeloop_re2, and JEMALLOC if it exists.
# KUBELOOP_HEADER_FOLDERS lists the libraries' header folders that the compiler would not search by itself.
include(CheckCXXSourceCompiles)
include(CheckLinkerFlag)

set(missing "")

# kubeloop_require(name is_found version oldest debian_package): adds a line to `missing` unless the library will do.
# `version` and `oldest` may be empty.
function(kubeloop_require name is_found version oldest debian_package)
  if(oldest)
    string(APPEND name " ${oldest} or newer")
  endif()
  if(NOT is_found)
    list(APPEND missing "${name}: not found (Debian: ${debian_package})")
  elseif(oldest AND version AND version VERSION_LESS oldest)
    list(APPEND missing "${name}: found only ${version} (Debian: ${debian_package})")
  endif()
  set(missing "${missing}" PARENT_SCOPE)
endfunction()

# kubeloop_find_header(prefix header pattern): for a library that is only headers. Sets <prefix>_INCLUDE_DIR, and
# <prefix>_VERSION to the group of the pattern in that header.
function(kubeloop_find_header prefix header pattern)
  find_path(${prefix}_INCLUDE_DIR ${header})
  if(EXISTS ${${prefix}_INCLUDE_DIR}/${header})
    file(READ ${${prefix}_INCLUDE_DIR}/${header} text)
    string(REGEX MATCH "${pattern}" match "${text}")
    string(REPLACE "_" "." version "${CMAKE_MATCH_1}")
    set(${prefix}_VERSION ${version} PARENT_SCOPE)
  endif()
endfunction()

# kubeloop_find_library(prefix name header debian_package files...): requires a library whose version does not matter.
# Sets <prefix>_INCLUDE_DIR, and <prefix>_LIBRARY to the first of the files that exists.
function(kubeloop_find_library prefix name header debian_package)
  find_path(${prefix}_INCLUDE_DIR ${header})
  find_library(${prefix}_LIBRARY NAMES ${ARGN} NAMES_PER_DIR)
  if(NOT ${prefix}_INCLUDE_DIR OR NOT ${prefix}_LIBRARY)
    kubeloop_require(${name} FALSE "" "" ${debian_package})
    set(missing "${missing}" PARENT_SCOPE)
  endif()
endfunction()

if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux)
  list(APPEND missing "Linux: this is ${CMAKE_SYSTEM_NAME}, where kubeloop runs in a container or a virtual machine")
endif()

# By itself, clang takes the C++ library of the system's GCC, which may be older.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND KUBELOOP_GXX AND NOT CMAKE_CXX_FLAGS MATCHES "--gcc-")
  execute_process(COMMAND ${KUBELOOP_GXX} -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
  cmake_path(GET libgcc PARENT_PATH gcc_directory)
  cmake_path(NORMAL_PATH gcc_directory)
  string(APPEND CMAKE_CXX_FLAGS " \"--gcc-install-dir=${gcc_directory}\"")
endif()

set(remedy "tools/install_packages installs it, or set CXX; then use a new build folder")
if(NOT (CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL gcc_version) AND
   NOT (CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL clang_version))
  list(APPEND missing "g++ ${gcc_version} or clang ${clang_version}, or newer: found only ${CMAKE_CXX_COMPILER} \
${CMAKE_CXX_COMPILER_VERSION} (${remedy})")
  # The searches below compile small programs too.
  unset(CMAKE_CXX_STANDARD)
else()
  check_cxx_source_compiles("#include <version>\nstatic_assert(_GLIBCXX_RELEASE >= ${gcc_version});\nint main() {}"
                            KUBELOOP_HAS_RECENT_LIBRARY)
  if(NOT KUBELOOP_HAS_RECENT_LIBRARY)
    unset(KUBELOOP_HAS_RECENT_LIBRARY CACHE)
    list(APPEND missing "the C++ library of GCC ${gcc_version} or newer: ${CMAKE_CXX_COMPILER} uses another (${remedy})")
  endif()
endif()

# With GCC's C++ library and helper functions inside, the programs run on machines that have an older GCC. Only the
# unwinder of exceptions stays the system's, because Debian's C++ libraries use that one: with -static-libgcc, an
# exception from toml++ aborts on arm64. The sanitizers need the shared C++ library.
check_linker_flag(CXX -l:libstdc++.a KUBELOOP_HAS_STATIC_LIBRARY)
if(KUBELOOP_HAS_STATIC_LIBRARY AND NOT has_sanitizers)
  add_link_options(-static-libstdc++)
  string(APPEND CMAKE_CXX_STANDARD_LIBRARIES " -l:libstdc++.a -lgcc")
elseif(KUBELOOP_GXX)
  execute_process(COMMAND ${KUBELOOP_GXX} -print-file-name=libstdc++.so OUTPUT_VARIABLE library
                  OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH ${library} library)
  cmake_path(GET library PARENT_PATH CMAKE_BUILD_RPATH)
endif()

check_linker_flag(CXX -fuse-ld=lld KUBELOOP_HAS_LLD)
if(KUBELOOP_HAS_LLD)
  add_link_options(-fuse-ld=lld)
  # Merges identical functions. That needs tables of the functions whose address is used, which only clang writes. The
  # runtime libraries of sanitizers, coverage and profiles lack them, and lld would warn about each of their files.
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND NOT has_sanitizers AND NOT KUBELOOP_COVERAGE AND NOT KUBELOOP_QUICK
     AND NOT KUBELOOP_PROFILE STREQUAL generate)
    add_link_options(LINKER:--icf=safe)
  endif()
endif()

find_package(Threads QUIET)
kubeloop_require("POSIX threads" "${Threads_FOUND}" "" "" libc6-dev)
kubeloop_find_header(Boost boost/version.hpp "#define BOOST_LIB_VERSION \"([0-9_]+)\"")
kubeloop_require(Boost "${Boost_INCLUDE_DIR}" "${Boost_VERSION}" 1.81 "libboost1.81-dev or libboost-dev")
kubeloop_find_header(CLI11 CLI/Version.hpp "#define CLI11_VERSION \"([0-9.]+)\"")
kubeloop_require(CLI11 "${CLI11_INCLUDE_DIR}" "${CLI11_VERSION}" 2.1 libcli11-dev)
find_package(OpenSSL QUIET)
kubeloop_require(OpenSSL "${OpenSSL_FOUND}" "${OPENSSL_VERSION}" 3.0 libssl-dev)
find_package(SQLite3 QUIET)
kubeloop_require("SQLite 3" "${SQLite3_FOUND}" "" "" libsqlite3-dev)
find_package(ZLIB QUIET)
kubeloop_require(zlib "${ZLIB_FOUND}" "" "" zlib1g-dev)
find_package(nlohmann_json QUIET)
kubeloop_require(nlohmann-json "${nlohmann_json_FOUND}" "${nlohmann_json_VERSION}" 3.11 nlohmann-json3-dev)
find_package(fmt QUIET)
kubeloop_require(fmt "${fmt_FOUND}" "${fmt_VERSION}" 9.0 libfmt-dev)
find_package(spdlog QUIET)
kubeloop_require(spdlog "${spdlog_FOUND}" "${spdlog_VERSION}" 1.10 libspdlog-dev)

kubeloop_find_library(YAML libyaml yaml.h libyaml-dev yaml)
kubeloop_find_library(RE2 RE2 re2/re2.h libre2-dev re2)
kubeloop_find_library(ZIP libzip zip.h libzip-dev zip)
# Static where that exists, so that no program loads it at its start.
kubeloop_find_library(CMARK cmark-gfm cmark-gfm.h libcmark-gfm-dev libcmark-gfm.a cmark-gfm)
kubeloop_find_library(CMARK_EXTENSIONS cmark-gfm-extensions cmark-gfm-core-extensions.h libcmark-gfm-extensions-dev
                      libcmark-gfm-extensions.a cmark-gfm-extensions)

# Some distributions have only its headers, and then the parser is compiled with our code.
find_path(TOML_INCLUDE_DIR toml++/toml.h)
find_library(TOML_LIBRARY tomlplusplus)
kubeloop_require(toml++ "${TOML_INCLUDE_DIR}" "" "" libtomlplusplus-dev)

find_library(NGHTTP2_LIBRARY nghttp2)
kubeloop_find_header(NGHTTP2 nghttp2/nghttp2ver.h "#define NGHTTP2_VERSION \"([0-9.]+)")
if(NGHTTP2_INCLUDE_DIR AND NGHTTP2_LIBRARY)
  set(NGHTTP2_FOUND TRUE)
endif()
kubeloop_require(nghttp2 "${NGHTTP2_FOUND}" "${NGHTTP2_VERSION}" 1.40 libnghttp2-dev)

if(KUBELOOP_TESTS)
  find_package(doctest QUIET)
  kubeloop_require("for the tests, doctest" "${doctest_FOUND}" "${doctest_VERSION}" 2.4 doctest-dev)
  find_package(Python3 QUIET COMPONENTS Interpreter)
  kubeloop_require("for the tests, Python" "${Python3_FOUND}" "${Python3_VERSION}" 3.15 python3)
endif()

if(missing)
  # The next run searches again.
  unset(Boost_INCLUDE_DIR CACHE)
  unset(CLI11_INCLUDE_DIR CACHE)
  unset(NGHTTP2_INCLUDE_DIR CACHE)
  list(JOIN missing "\n  " lines)
  message(FATAL_ERROR "kubeloop cannot be built without:\n  ${lines}\n"
                      "Libraries are needed with their headers. Where there is apt, tools/install_packages installs "
                      "them. If they are elsewhere, pass -DCMAKE_PREFIX_PATH=DIR. See docs/guides/installing.md.")
endif()

# Since 2023 the header of RE2 calls Abseil, whose many libraries only pkg-config knows.
add_library(kubeloop_re2 INTERFACE)
find_package(PkgConfig QUIET)
if(PKG_CONFIG_FOUND AND NOT RE2_LINK_OPTIONS)
  # One question, because pkgconf 1.8 needs seconds for each of the many that pkg_check_modules asks about Abseil.
  get_filename_component(re2_directory ${RE2_LIBRARY} DIRECTORY)
  execute_process(COMMAND ${CMAKE_COMMAND} -E env "PKG_CONFIG_PATH=${re2_directory}/pkgconfig:$ENV{PKG_CONFIG_PATH}"
                          ${PKG_CONFIG_EXECUTABLE} --libs re2 OUTPUT_VARIABLE options ERROR_QUIET)
  separate_arguments(options UNIX_COMMAND "${options}")
  list(FILTER options INCLUDE REGEX "^-[lL]")
  list(REMOVE_DUPLICATES options)
  set(RE2_LINK_OPTIONS "${options}" CACHE INTERNAL "")
endif()
target_link_libraries(kubeloop_re2 INTERFACE ${RE2_LIBRARY} ${RE2_LINK_OPTIONS})

# Debian's static library, or else any. docs/decisions/0005-jemalloc.md says what it gains.
find_library(JEMALLOC NAMES jemalloc_pic jemalloc NAMES_PER_DIR)
if(NOT JEMALLOC)
  message(STATUS "jemalloc was not found: runs in virtual time will be somewhat slower")
endif()

# All sources and the precompiled headers get the same folders.
set(KUBELOOP_HEADER_FOLDERS ${Boost_INCLUDE_DIR} ${CLI11_INCLUDE_DIR} ${RE2_INCLUDE_DIR} ${NGHTTP2_INCLUDE_DIR}
                            ${YAML_INCLUDE_DIR} ${ZIP_INCLUDE_DIR} ${CMARK_INCLUDE_DIR}
                            ${CMARK_EXTENSIONS_INCLUDE_DIR} ${TOML_INCLUDE_DIR})
foreach(library fmt::fmt nlohmann_json::nlohmann_json doctest::doctest)
  if(TARGET ${library})
    get_target_property(folders ${library} INTERFACE_INCLUDE_DIRECTORIES)
    list(APPEND KUBELOOP_HEADER_FOLDERS ${folders})
  endif()
endforeach()
list(FILTER KUBELOOP_HEADER_FOLDERS EXCLUDE REGEX "-NOTFOUND$")
list(REMOVE_DUPLICATES KUBELOOP_HEADER_FOLDERS)
list(REMOVE_ITEM KUBELOOP_HEADER_FOLDERS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
include_directories(SYSTEM ${KUBELOOP_HEADER_FOLDERS})
