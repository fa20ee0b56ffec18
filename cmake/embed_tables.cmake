# Embeds text tables in the library that reads them: one generated source with a string per table. Runs when CMake
# configures; a changed table makes it configure again.
#   LIBRARY    the target                      FILES     the tables, a pattern from the root of the repository
#   HEADER     declares FUNCTION and its type  FUNCTION  returns the list of tables: TYPE embedded_...()
function(embed_tables LIBRARY FILES HEADER NAMESPACE TYPE FUNCTION)
  file(GLOB tables CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${FILES})
  list(SORT tables)
  set(source "// Generated from ${FILES}.\n#include \"${HEADER}\"\n\nnamespace ${NAMESPACE} {\n\n")
  string(APPEND source "const std::vector<${TYPE}>& ${FUNCTION}() {\n  static const std::vector<${TYPE}> tables = {\n")
  foreach(table IN LISTS tables)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${table})
    get_filename_component(table_name ${table} NAME)
    file(READ ${table} table_text)
    string(APPEND source "{\"${table_name}\", R\"table(${table_text})table\"},\n")
  endforeach()
  string(APPEND source "  };\n  return tables;\n}\n\n}  // namespace ${NAMESPACE}\n")
  set(generated ${CMAKE_BINARY_DIR}/generated/${FUNCTION}.cpp)
  file(WRITE ${generated}.new "${source}")
  # Copied only if it has changed, so that configuring again does not recompile it.
  configure_file(${generated}.new ${generated} COPYONLY)
  target_sources(${LIBRARY} PRIVATE ${generated})
endfunction()

embed_tables(kubeloop_api libs/api/schema/tables/*.schema libs/api/schema/table_parser.hpp kubeloop::api EmbeddedTable
             embedded_tables)
embed_tables(kubeloop_api libs/api/flags/*.table libs/api/flags/feature_gates.hpp kubeloop::api GateTable embedded_gates)
embed_tables(kubeloop_os libs/os/images/tables/*.images libs/os/images/catalogue.hpp
             kubeloop::kubelet_sim EmbeddedImages embedded_images)
embed_tables(kubeloop_scheduler scheduler/config/*.schema scheduler/config/configuration.hpp kubeloop::scheduler
             NamedTable configuration_tables)
embed_tables(kubeloop_apiserver apiserver/authorization/tables/*.roles apiserver/authorization/default_policy.hpp
             kubeloop::apiserver RoleTable embedded_roles)
