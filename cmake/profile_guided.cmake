# The two builds of `tools/package --profile-guided`. KUBELOOP_PROFILE is `generate` for programs that count their
# branches, or else the file with those counts. Only optimised code is instrumented and gets ThinLTO.
if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang OR NOT KUBELOOP_HAS_LLD OR NOT CMAKE_BUILD_TYPE STREQUAL Release)
  message(FATAL_ERROR "KUBELOOP_PROFILE needs a release build with clang and lld")
endif()

# The files that are optimised in addition to those of hot_files.txt: the daemons, virtual time and whatif.
set(optimised_paths
    libs/base/ libs/http/ libs/api/ libs/client/ apiserver/ scheduler/ controller-manager/
    kubelet-sim/[^/]*$ kubelet-sim/kubelet/ kubelet-sim/runtime/ kubelet-sim/traffic/
    clusters/cluster/ clusters/flow/ features/scheduling/import/ clusters/observe/ clusters/spec/
    scenario-runner/checks/ scenario-runner/run/ scenario-runner/steps/ scenario-runner/views/moments/
    scenario-runner/views/story/ features/scheduling/replay/ features/scheduling/whatif/)
list(JOIN optimised_paths "|" pattern)
file(GLOB_RECURSE KUBELOOP_MORE_HOT_FILES RELATIVE ${CMAKE_SOURCE_DIR} libs/*.cpp apiserver/*.cpp scheduler/*.cpp
     controller-manager/*.cpp kubelet-sim/*.cpp clusters/*.cpp scenario-runner/*.cpp features/*.cpp)
list(FILTER KUBELOOP_MORE_HOT_FILES INCLUDE REGEX "^(${pattern})")

# A profile names a file-local function by the path of its unit. Without this, that path would have the build directory
# in it, and the second build would find no counts for most functions.
list(APPEND KUBELOOP_OPTIMISE -mllvm=-static-func-full-module-prefix=false)

if(KUBELOOP_PROFILE STREQUAL generate)
  list(APPEND KUBELOOP_OPTIMISE -fprofile-generate)
  add_library(profile_name OBJECT cmake/profile_name.cpp)
  target_compile_definitions(profile_name PRIVATE KUBELOOP_PROFILE_DIRECTORY="${CMAKE_BINARY_DIR}/profiles")
  add_link_options(-fprofile-generate)
  link_libraries($<TARGET_OBJECTS:profile_name>)
else()
  # The warning is about functions whose counts do not fit, such as those that differ on another architecture.
  list(APPEND KUBELOOP_OPTIMISE -fprofile-use=${KUBELOOP_PROFILE} -flto=thin -Wno-backend-plugin)
  add_link_options(-flto=thin LINKER:--thinlto-cache-dir=${CMAKE_BINARY_DIR}/thinlto)
  # Each link uses all cores.
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS linker=1)
  set(CMAKE_JOB_POOL_LINK linker)
endif()
