# Registers the suites with ctest. Each is measured, and the longest start first.
#
# label        the suite
# check        is one of those that ./check runs
# e2e          starts the programs, or etcd
# simulation   runs whole clusters in its own process
# ci           needs what `tools/install_packages --ci` installs

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS costs.tsv)
file(STRINGS costs.tsv rows REGEX "^[^#]")
foreach(row IN LISTS rows)
  string(REPLACE "\t" ";" row ${row})
  list(POP_FRONT row suite cpu_seconds wall_seconds)
  set(wall_seconds_of_${suite} ${wall_seconds})
endforeach()

# In CI, these run only if their inputs have changed since they last passed.
set(only_if_changed "e2e/(html_page|beside_kubectl|kubectl_reading|kubectl_writing)" "persistence/crash_.*"
                    "web/(diagnosis|live|picture|recording|sharing|story)" "tools/(benchmark|coverage|lint)"
                    "ci/(packages|clients|consistency|fuzz_.*)")
list(JOIN only_if_changed "|" only_if_changed)

# kubeloop_suite(name labels command...): a suite without a label belongs to ./check.
function(kubeloop_suite name labels)
  set(launcher ${Python3_EXECUTABLE} -IS ${CMAKE_CURRENT_SOURCE_DIR}/tools/measure_cpu.py)
  if(name MATCHES "^(${only_if_changed})$")
    list(APPEND launcher ${CMAKE_SOURCE_DIR}/.ci/if_changed ${name})
  endif()
  if(NOT labels)
    set(labels check)
  endif()
  if(KUBELOOP_QUICK AND NOT check IN_LIST labels)
    return()
  endif()
  set(cost 1000)  # a suite without a row may be long
  if(DEFINED wall_seconds_of_${name})
    set(cost ${wall_seconds_of_${name}})
  endif()
  add_test(NAME ${name} COMMAND ${launcher} ${ARGN})
  # A suite that could not run all of its tests ends with 77 (support/skip.hpp). tools/bin has the programs that
  # tools/install_packages has unpacked. With GOGC, kubectl needs less CPU.
  set(variables PATH=path_list_prepend:${user_cache}/kubeloop/tools/bin GOGC=set:400)
  if(e2e IN_LIST labels)
    list(APPEND variables KUBELOOP=set:$<TARGET_FILE:kubeloop> APISERVER=set:$<TARGET_FILE:apiserver>)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" COST ${cost} SKIP_RETURN_CODE 77
                       ENVIRONMENT_MODIFICATION "${variables}")
endfunction()

# kubeloop_suite_properties(pattern property value...): sets properties of the suites whose whole name matches.
function(kubeloop_suite_properties pattern)
  get_directory_property(suites TESTS)
  list(FILTER suites INCLUDE REGEX "^(${pattern})$")
  if(suites)
    set_tests_properties(${suites} PROPERTIES ${ARGN})
  endif()
endfunction()
