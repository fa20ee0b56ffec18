# CPack reads this once for each kind of package: the name of its file, and the C library that it needs.
if(NOT CPACK_PACKAGE_VERSION MATCHES "^[0-9]")
  message(FATAL_ERROR "kubeloop has no version: KUBELOOP_VERSION is '${CPACK_PACKAGE_VERSION}'")
endif()
execute_process(COMMAND dpkg --print-architecture OUTPUT_VARIABLE architecture OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
if(CPACK_GENERATOR STREQUAL DEB)
  execute_process(COMMAND getconf GNU_LIBC_VERSION OUTPUT_VARIABLE libc COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCH "[0-9]+\\.[0-9]+" libc_version "${libc}")
  set(CPACK_DEBIAN_PACKAGE_DEPENDS "libc6 (>= ${libc_version})")
  set(CPACK_PACKAGE_FILE_NAME kubeloop_${CPACK_PACKAGE_VERSION}_${architecture})
else()
  set(CPACK_PACKAGE_FILE_NAME kubeloop-${CPACK_PACKAGE_VERSION}-linux-${architecture})
endif()
