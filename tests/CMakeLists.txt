# The files tests/<component>/*_test.cpp form one program, test_<component>. It links the libraries that this component
# may use, and virtual time.
# Tests are cold code: they take little of the time when they run.

include(suites.cmake)

# With clang, doctest 2.4 includes <ciso646>, which has a #warning.
add_compile_options(-Wno-cpp)

# The programs and the test programs that ./check needs.
set(programs kubeloop apiserver scheduler controller-manager kubelet-sim)
add_custom_target(check_programs)
add_dependencies(check_programs ${programs})

# The test programs whose suites ./check leaves out, with their label.
set(label_of_e2e e2e)
set(label_of_etcd e2e)
set(label_of_contract e2e)
set(label_of_simulation simulation)
# The same for single suites of other test programs.
foreach(suite labs/keep_healthy labs/lab labs/transcript labs/virtual_lab labs/virtual_trials)
  set(label_of_${suite} simulation)
endforeach()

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
  if(NOT label_of_${folder})
    add_dependencies(check_programs ${name})
  elseif(KUBELOOP_QUICK)
    set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endfunction()

# kubeloop_test(folder libraries...): one program, one suite.
function(kubeloop_test folder)
  kubeloop_test_program(${folder} ${ARGN})
  string(REPLACE "-" "_" name test_${folder})
  kubeloop_suite(${folder} "${label_of_${folder}}" $<TARGET_FILE:${name}>)
endfunction()

# kubeloop_long_test(folder libraries...): one program, a suite for each of its files, which run side by side.
function(kubeloop_long_test folder)
  kubeloop_test_program(${folder} ${ARGN})
  string(REPLACE "-" "_" name test_${folder})
  file(GLOB files CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*_test.cpp)
  foreach(file IN LISTS files)
    get_filename_component(suite ${file} NAME_WE)
    string(REPLACE "_test" "" suite ${suite})
    set(label ${label_of_${folder}} ${label_of_${folder}/${suite}})
    kubeloop_suite(${folder}/${suite} "${label}" $<TARGET_FILE:${name}> "--source-file=*/${suite}_test.cpp")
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
  kubeloop_suite(core "e2e;check" ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/core/core_test.py)
  return()
endif()

# The suites from here on test features, or the whole product.
add_library(with_features OBJECT support/with_features.cpp)
target_include_directories(with_features PRIVATE ${CMAKE_SOURCE_DIR})
set(product kubeloop_feature_commands with_features)
kubeloop_long_test(labs ${product})
kubeloop_test(operators ${product})
kubeloop_test(scheduling ${product})
kubeloop_test(web ${product})
kubeloop_long_test(toolbox ${product})
kubeloop_test(kubeloop ${product})
kubeloop_long_test(simulation ${product} kubeloop_malloc kubeloop_mistakes)
kubeloop_long_test(e2e ${product})
add_executable(kubeloop-with-mistakes EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/kubeloop/main.cpp)
kubeloop_link(kubeloop-with-mistakes cold kubeloop_feature_commands kubeloop_malloc kubeloop_mistakes)
target_compile_definitions(kubeloop-with-mistakes PRIVATE KUBELOOP_FEATURES)
add_dependencies(test_e2e ${programs} kubeloop-with-mistakes)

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
kubeloop_units(fuzz_units fuzz_apiserver ${fuzz_sources})
add_executable(fuzz_apiserver EXCLUDE_FROM_ALL ${fuzz_units} support/command.cpp support/folders.cpp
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

# `./check GROUP` builds the target test_GROUP.
foreach(group authentication ci etcd_store manifests persistence released tools)
  add_custom_target(test_${group})
endforeach()
foreach(group authentication ci etcd etcd_store labs manifests os persistence released scheduling web)
  add_dependencies(test_${group} ${programs})
endforeach()
add_dependencies(test_ci fuzz_apiserver fuzz_shell)

# Each NAME_test.py in these directories is a suite. Those of tools/ start none of our programs.
set(script_directories e2e etcd etcd-store manifests os persistence released scheduling tools web)
set(python_tests ${Python3_EXECUTABLE} -B -W ignore)
list(TRANSFORM script_directories APPEND /*_test.py OUTPUT_VARIABLE patterns)
file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${patterns})
foreach(file IN LISTS files)
  string(REPLACE _test.py "" suite ${file})
  set(command ${python_tests} ${CMAKE_CURRENT_SOURCE_DIR}/${file})
  if(suite MATCHES "^tools/(benchmark|coverage|lint)$")
    kubeloop_suite(${suite} ci ${command})
  elseif(suite MATCHES ^tools/)
    kubeloop_suite(${suite} check ${command})
  elseif(suite STREQUAL e2e/purposes)
    kubeloop_suite(${suite} "e2e;check" ${command})
  elseif(suite STREQUAL scheduling/mutants)
    kubeloop_suite(${suite} e2e ${command} Configurations)  # the other class needs a scheduler in Go
  elseif(suite STREQUAL persistence/crash)
    foreach(cases Life Snapshots Labs Upgrades)
      string(TOLOWER ${suite}_${cases} name)
      kubeloop_suite(${name} e2e ${command} ${cases})
    endforeach()
  else()
    kubeloop_suite(${suite} e2e ${command})
  endif()
endforeach()

add_library(faulty_disk MODULE persistence/faulty_disk.cpp)
add_dependencies(test_persistence faulty_disk)
kubeloop_suite_properties("persistence/.*" ENVIRONMENT FAULTY_DISK_LIBRARY=$<TARGET_FILE:faulty_disk>)

foreach(file authentication/credentials_test.py authentication/hostile_test.py)
  cmake_path(GET file STEM module)
  list(APPEND modules ${module})
endforeach()
kubeloop_suite(authentication e2e ${python_tests} -m unittest ${modules})
kubeloop_suite_properties(authentication ENVIRONMENT PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR}/authentication)

kubeloop_suite(web/model check node --test ${CMAKE_CURRENT_SOURCE_DIR}/web/model_test.mjs)
kubeloop_suite_properties("web/.*" ENVIRONMENT SCREENSHOTS=${CMAKE_BINARY_DIR}/screenshots)

# Every lab runs in virtual time. A sample also runs on daemons: it covers node scripts, kubeadm, credentials, flags,
# questions, history, Helm and Kustomize. .ci/nightly runs all on daemons.
file(GLOB labs CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/labs/[a-z]*/lab.yaml)
list(TRANSFORM labs REPLACE /lab.yaml "")
foreach(lab IN LISTS labs)
  kubeloop_suite(${lab} e2e ${CMAKE_CURRENT_SOURCE_DIR}/labs/lint_lab ${CMAKE_SOURCE_DIR}/${lab} --virtual)
endforeach()
foreach(lab api-server-is-gone audit-log-shows-passwords encrypt-secrets-at-rest nothing-new-starts onboard-a-user
            pod-keeps-coming-back restore-etcd switch-to-green install-a-chart write-an-overlay)
  kubeloop_suite(labs/daemons/${lab} e2e ${CMAKE_CURRENT_SOURCE_DIR}/labs/lint_lab ${CMAKE_SOURCE_DIR}/labs/${lab})
endforeach()

kubeloop_suite(ci/linters ci ${CMAKE_SOURCE_DIR}/tools/lint --changed --build ${CMAKE_BINARY_DIR})
kubeloop_suite(ci/included_lines ci ${CMAKE_SOURCE_DIR}/tools/tidy --included-lines)
kubeloop_suite(ci/packages ci ${CMAKE_CURRENT_SOURCE_DIR}/package/run ${CMAKE_BINARY_DIR})
kubeloop_suite(ci/clients ci ${CMAKE_CURRENT_SOURCE_DIR}/e2e/clients/run python python35 kr8s kopf javascript fabric8)
kubeloop_suite(ci/consistency ci ${CMAKE_CURRENT_SOURCE_DIR}/consistency/run -seconds 35)
kubeloop_suite_properties("ci/.*" ENVIRONMENT KUBELOOP_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
# Always the same inputs; .ci/nightly looks for new findings. The limit of CPU time is wide, so that the result does not
# depend on the machine: it catches work that grows faster than its input.
kubeloop_suite(ci/fuzz_apiserver ci $<TARGET_FILE:fuzz_apiserver> --requests 60000 --seconds 180 --cpu-limit 3000)
kubeloop_suite(ci/fuzz_shell ci $<TARGET_FILE:fuzz_shell> ${CMAKE_CURRENT_SOURCE_DIR}/golden/shell/scripts.txt 1 15)
# These keep both cores of a small machine busy.
kubeloop_suite_properties("ci/(linters|consistency)" PROCESSORS 3)

# These start clusters on the default port, which another one could take while their API server restarts.
kubeloop_suite_properties("e2e/(cluster_life|commands|kubeconfig|ports)" RESOURCE_LOCK port-6443)
