# The files tests/<component>/*_test.cpp form one program, test_<component>. It links the libraries that this component
# may use, and virtual time.
# Tests are cold code: they take little of the time when they run.

# ./check leaves these suites to CI, which runs them if their inputs have changed: they take long, or need what
# `tools/install_packages --ci` installs.
set(left_to_ci e2e/html_page web/diagnosis web/live web/picture web/recording web/sharing web/story
               tools/benchmark tools/coverage tools/lint e2e/beside_kubectl e2e/kubectl_reading e2e/kubectl_writing
               persistence/crash_life persistence/crash_snapshots persistence/crash_labs persistence/crash_upgrades)

# kubeloop_suite(name label command...)
function(kubeloop_suite name labels)
  string(REGEX REPLACE "/[0-9]$" "" whole ${name})
  if(whole IN_LIST left_to_ci)
    set(launcher ${CMAKE_SOURCE_DIR}/.ci/if_changed ${name})
    list(APPEND labels ci)
  endif()
  add_test(NAME ${name} COMMAND ${launcher} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" COST 100)
endfunction()

add_library(kubeloop_test_main STATIC support/doctest_main.cpp support/command.cpp support/folders.cpp
            support/etcd_process.cpp)
target_include_directories(kubeloop_test_main PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(kubeloop_test_main PUBLIC kubeloop_base)
kubeloop_compile(kubeloop_test_main cold kubeloop_base)
set_property(SOURCE support/folders.cpp PROPERTY COMPILE_DEFINITIONS KUBELOOP_SOURCE_DIR="${CMAKE_SOURCE_DIR}"
             KUBELOOP_BIN_DIR="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

function(kubeloop_test_program folder)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp)
  list(REMOVE_ITEM sources ${CMAKE_CURRENT_SOURCE_DIR}/storage/kill_writer.cpp)
  string(REPLACE "-" "_" name test_${folder})
  kubeloop_units(units ${name} ${sources})
  add_executable(${name} ${units})
  kubeloop_link(${name} cold ${ARGN} kubeloop_test_main)
endfunction()

# kubeloop_test(folder libraries...): one program, one suite.
function(kubeloop_test folder)
  kubeloop_test_program(${folder} ${ARGN})
  string(REPLACE "-" "_" name test_${folder})
  add_test(NAME ${folder} COMMAND ${name})
endfunction()

# kubeloop_long_test(folder libraries...): one program, a suite for each of its files, which run side by side.
function(kubeloop_long_test folder)
  kubeloop_test_program(${folder} ${ARGN})
  string(REPLACE "-" "_" name test_${folder})
  file(GLOB files CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*_test.cpp)
  foreach(file IN LISTS files)
    get_filename_component(suite ${file} NAME_WE)
    string(REPLACE "_test" "" suite ${suite})
    kubeloop_suite(${folder}/${suite} ${folder} $<TARGET_FILE:${name}> "--source-file=*/${suite}_test.cpp")
  endforeach()
endfunction()

# Compiles the files with planted mistakes a second time, now with the mistakes (support/planted.hpp).
add_library(kubeloop_mistakes INTERFACE)
add_library(mistake_switch OBJECT support/planted.cpp)
target_include_directories(mistake_switch PRIVATE ${CMAKE_SOURCE_DIR})
target_sources(kubeloop_mistakes INTERFACE $<TARGET_OBJECTS:mistake_switch>)
kubeloop_libraries_below(libraries kubeloop_clusters)
foreach(library IN LISTS libraries)
  get_property(units TARGET ${library} PROPERTY PLANTED_UNITS)
  if(units)
    add_library(${library}_mistakes OBJECT ${units})
    target_compile_definitions(${library}_mistakes PRIVATE KUBELOOP_PLANTS_MISTAKES)
    target_link_libraries(${library}_mistakes PRIVATE ${library})
    kubeloop_compile(${library}_mistakes cold ${library})
    target_sources(kubeloop_mistakes INTERFACE $<TARGET_OBJECTS:${library}_mistakes>)
  endif()
endforeach()

kubeloop_test(base kubeloop_sim_loop)
kubeloop_test(http kubeloop_http kubeloop_sim_loop)
kubeloop_test(etcd kubeloop_etcd)
kubeloop_long_test(api kubeloop_api)
kubeloop_test(cel kubeloop_cel)
kubeloop_test(os kubeloop_os kubeloop_sim_loop)
# Keeps the unused functions of its namespace too, so that all of libs/os must link by itself.
target_link_options(test_os PRIVATE "LINKER:--export-dynamic-symbol=_ZN*8kubeloop11kubelet_sim*")
kubeloop_test(client kubeloop_client kubeloop_sim_loop)
kubeloop_long_test(apiserver kubeloop_apiserver kubeloop_sim_loop)
kubeloop_test(storage kubeloop_apiserver kubeloop_power_loss kubeloop_sim_loop)
kubeloop_test(controller-manager kubeloop_controller_manager kubeloop_scheduler kubeloop_apiserver kubeloop_sim_loop)
kubeloop_test(scheduler kubeloop_scheduler kubeloop_apiserver kubeloop_sim_loop)
kubeloop_test(kubelet-sim kubeloop_kubelet_sim kubeloop_apiserver kubeloop_sim_loop)
kubeloop_test(contract kubeloop_client kubeloop_apiserver kubeloop_power_loss kubeloop_sim_loop)
kubeloop_long_test(clusters kubeloop_clusters)
kubeloop_long_test(scenario-runner kubeloop_scenario_runner)

# The program that the storage tests kill.
add_executable(kill_writer storage/kill_writer.cpp)
kubeloop_link(kill_writer cold kubeloop_apiserver)
add_dependencies(test_storage kill_writer)

if(NOT KUBELOOP_FEATURES)
  add_test(NAME core COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/core/core_test.py)
  get_directory_property(suites TESTS)
  set_tests_properties(${suites} PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT KUBELOOP=$<TARGET_FILE:kubeloop>)
  return()
endif()

# The suites from here on test features, or the whole product.
add_library(with_features OBJECT support/with_features.cpp)
target_include_directories(with_features PRIVATE ${CMAKE_SOURCE_DIR})
set(product kubeloop_feature_commands with_features)
foreach(feature labs operators scheduling web)
  kubeloop_test(${feature} ${product})
endforeach()
kubeloop_long_test(toolbox ${product})
kubeloop_test(kubeloop ${product})
kubeloop_long_test(simulation ${product} kubeloop_malloc kubeloop_mistakes)
kubeloop_long_test(e2e ${product})
add_executable(kubeloop-with-mistakes ${CMAKE_SOURCE_DIR}/kubeloop/main.cpp)
kubeloop_link(kubeloop-with-mistakes cold kubeloop_feature_commands kubeloop_malloc kubeloop_mistakes)
target_compile_definitions(kubeloop-with-mistakes PRIVATE KUBELOOP_FEATURES)
add_dependencies(test_e2e apiserver scheduler controller-manager kubelet-sim kubeloop kubeloop-with-mistakes)

# Benchmarks: `ninja -C build benchmarks` builds them, nothing runs them by itself.
add_custom_target(benchmarks)
function(kubeloop_benchmark name)
  add_executable(${name} EXCLUDE_FROM_ALL bench/${name}.cpp)
  kubeloop_link(${name} hot ${ARGN})
  add_dependencies(benchmarks ${name})
endfunction()
kubeloop_benchmark(store_bench kubeloop_apiserver)
kubeloop_benchmark(churn_bench ${product})
kubeloop_benchmark(gate_bench ${product} kubeloop_malloc)
kubeloop_benchmark(schedule_bench kubeloop_scheduler)

# For tests/differential/yaml.
add_executable(read_manifests EXCLUDE_FROM_ALL differential/read_manifests.cpp)
kubeloop_link(read_manifests cold kubeloop_api kubeloop_malloc)

# The fuzzer of the API server; .ci/run and .ci/nightly build and run it.
file(GLOB fuzz_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/*.cpp)
add_executable(fuzz_apiserver EXCLUDE_FROM_ALL ${fuzz_sources} support/command.cpp support/folders.cpp
               ${CMAKE_SOURCE_DIR}/clusters/launcher/process.cpp)
kubeloop_link(fuzz_apiserver hot kubeloop_api kubeloop_malloc)
add_dependencies(fuzz_apiserver apiserver)

# The fuzzer of the simulated shell; .ci/run builds it, and .ci/nightly with the sanitizers.
add_executable(fuzz_shell EXCLUDE_FROM_ALL fuzz-shell/main.cpp)
kubeloop_link(fuzz_shell cold kubeloop_toolbox kubeloop_sim_loop)

# The fuzzer of the schemas of custom kinds; .ci/nightly builds it with the sanitizers.
add_executable(fuzz_schemas EXCLUDE_FROM_ALL fuzz-schemas/main.cpp fuzz/change_json.cpp apiserver/random_schemas.cpp)
kubeloop_link(fuzz_schemas hot kubeloop_apiserver)

# The fuzzer of the parsers, only with the preset `fuzz`.
if(CMAKE_CXX_FLAGS_DEBUG MATCHES "fuzzer-no-link")
  add_executable(fuzz_parsers EXCLUDE_FROM_ALL fuzz-parsers/main.cpp cel/random_expressions.cpp)
  kubeloop_link(fuzz_parsers hot kubeloop_apiserver kubeloop_sim_loop)
  target_link_options(fuzz_parsers PRIVATE -fsanitize=fuzzer)
endif()

# kubeloop_script_test(suite [FILE file] [ARGS arguments...] [ENVIRONMENT variables...]): a suite in Python that runs the
# programs. Its file is <suite>_test.py, unless another is named. A long suite runs in parts: SUITE, SUITE/2 and SUITE/3.
set(long_suites manifests/diagnosis e2e/all_heartbeats e2e/programs persistence/restart released/formats
                scheduling/whatif web/live web/picture web/recording)
set(python_tests ${Python3_EXECUTABLE} -B -W ignore)
function(kubeloop_script_test suite)
  cmake_parse_arguments(PARSE_ARGV 1 "" "" FILE "ARGS;ENVIRONMENT")
  if(NOT _FILE)
    set(_FILE ${suite}_test.py)
  endif()
  list(APPEND _ENVIRONMENT KUBELOOP=$<TARGET_FILE:kubeloop> APISERVER=$<TARGET_FILE:apiserver>)
  set(parts 1)
  if(suite IN_LIST long_suites)
    set(parts 3)
  endif()
  foreach(part RANGE 1 ${parts})
    string(REGEX REPLACE "/1$" "" name ${suite}/${part})
    kubeloop_suite(${name} e2e ${python_tests} ${CMAKE_CURRENT_SOURCE_DIR}/${_FILE} ${_ARGS})
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "${_ENVIRONMENT};SUITE_PART=${part}/${parts}")
  endforeach()
endfunction()

# `./check GROUP` builds the target test_GROUP.
foreach(group authentication etcd_store manifests persistence released tools)
  add_custom_target(test_${group})
endforeach()
foreach(group authentication etcd etcd_store labs manifests os persistence released scheduling web)
  add_dependencies(test_${group} apiserver scheduler controller-manager kubelet-sim kubeloop)
endforeach()

file(GLOB suites CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} tools/*_test.py)
list(TRANSFORM suites REPLACE _test.py "")
foreach(suite IN LISTS suites)
  kubeloop_suite(${suite} tools ${python_tests} ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
endforeach()

file(GLOB suites CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} e2e/*_test.py etcd/*_test.py
     etcd-store/*_test.py os/*_test.py released/*_test.py scheduling/*_test.py)
list(TRANSFORM suites REPLACE _test.py "")
list(REMOVE_ITEM suites scheduling/mutants)
foreach(suite IN LISTS suites)
  kubeloop_script_test(${suite})
endforeach()
kubeloop_script_test(scheduling/mutants ARGS Configurations)
kubeloop_script_test(manifests/diagnosis)
kubeloop_script_test(manifests/places)
kubeloop_script_test(manifests/findings)
kubeloop_script_test(manifests/deploy)
kubeloop_script_test(manifests/references)
kubeloop_script_test(manifests/provided)

add_test(NAME authentication COMMAND ${python_tests} -m unittest credentials_test hostile_test)
set_tests_properties(authentication PROPERTIES LABELS e2e ENVIRONMENT
                     "APISERVER=$<TARGET_FILE:apiserver>;PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/authentication")

add_test(NAME web/model COMMAND node --test ${CMAKE_CURRENT_SOURCE_DIR}/web/model_test.mjs)
foreach(suite web/diagnosis web/recording web/live web/picture web/sharing web/story)
  kubeloop_script_test(${suite} ENVIRONMENT SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots)
endforeach()

file(GLOB labs CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/labs/[a-z]*/lab.yaml)
list(TRANSFORM labs REPLACE /lab.yaml "")
# Every lab runs in virtual time. A sample also runs on daemons: it covers node scripts, kubeadm, credentials, flags,
# questions, history, Helm and Kustomize. .ci/nightly runs all on daemons.
set(labs_on_daemons api-server-is-gone audit-log-shows-passwords encrypt-secrets-at-rest nothing-new-starts
                    onboard-a-user pod-keeps-coming-back restore-etcd switch-to-green install-a-chart write-an-overlay)
foreach(lab IN LISTS labs)
  add_test(NAME ${lab} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/lint_lab ${CMAKE_SOURCE_DIR}/${lab} --virtual)
endforeach()
foreach(lab IN LISTS labs_on_daemons)
  add_test(NAME labs/daemons/${lab} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs/lint_lab ${CMAKE_SOURCE_DIR}/labs/${lab})
  list(APPEND labs labs/daemons/${lab})
endforeach()
set_tests_properties(${labs} PROPERTIES LABELS "e2e;ci" ENVIRONMENT "KUBELOOP=$<TARGET_FILE:kubeloop>")
# The sample for ./check.
set_tests_properties(labs/back-up-etcd labs/services-do-not-answer PROPERTIES LABELS e2e)

add_library(faulty_disk MODULE persistence/faulty_disk.cpp)
add_dependencies(test_persistence faulty_disk)
set(faulty_disk FAULTY_DISK_LIBRARY=$<TARGET_FILE:faulty_disk>)
kubeloop_script_test(persistence/restart ENVIRONMENT ${faulty_disk})
kubeloop_script_test(persistence/exactly_once)
kubeloop_script_test(persistence/interruption ENVIRONMENT ${faulty_disk})
foreach(cases Life Snapshots Labs Upgrades)
  string(TOLOWER persistence/crash_${cases} suite)
  kubeloop_script_test(${suite} FILE persistence/crash_test.py ARGS ${cases} ENVIRONMENT ${faulty_disk})
endforeach()

# These start clusters on the default port, which another one could take while their API server restarts.
set_tests_properties(e2e/cluster_life e2e/commands e2e/kubeconfig e2e/ports e2e/restart etcd/cluster
                     e2e/guides e2e/recipes e2e/tutorials PROPERTIES RESOURCE_LOCK port-6443)

# A suite that could not run all of its tests ends with this code (support/skip.hpp).
get_directory_property(suites TESTS)
set_tests_properties(${suites} PROPERTIES SKIP_RETURN_CODE 77)

# Where tools/install_packages puts the programs that the machine lacks. With GOGC, kubectl needs less CPU.
set(user_cache "$ENV{XDG_CACHE_HOME}")
if(NOT user_cache)
  set(user_cache $ENV{HOME}/.cache)
endif()
set_tests_properties(${suites} PROPERTIES ENVIRONMENT_MODIFICATION
                     "PATH=path_list_prepend:${user_cache}/kubeloop/tools/bin;GOGC=set:400")
# Each keeps a core busy for a minute in one command, which has a time limit.
set_tests_properties(e2e/html_page e2e/kubectl_writing PROPERTIES RUN_SERIAL ON)
