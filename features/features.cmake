# The libraries of the features. The commands of all of them form one more library, which the playground does not need.
# kubelet-sim links only kubeloop_toolbox; these parts of it need the rest of the core.
set(above_nodes static-pods clusters steps register.cpp)
list(TRANSFORM above_nodes PREPEND features/toolbox/)
kubeloop_library(kubeloop_toolbox_clusters "${above_nodes}" kubeloop_scenario_runner kubeloop_toolbox)
kubeloop_library(kubeloop_python features/toolbox/python kubeloop_os)
# Alone, because the macros that configure toml++ must not reach other files.
kubeloop_library(kubeloop_toml features/toolbox/console/config_toml.cpp kubeloop_base)
if(TOML_LIBRARY)
  target_link_libraries(kubeloop_toml PUBLIC ${TOML_LIBRARY})
  target_compile_definitions(kubeloop_toml PRIVATE TOML_HEADER_ONLY=0)
endif()
kubeloop_library(kubeloop_toolbox features/toolbox kubeloop_kubelet_sim kubeloop_python kubeloop_toml)
kubeloop_library(kubeloop_web features/web kubeloop_scenario_runner)
kubeloop_library(kubeloop_manifests features/manifests kubeloop_web kubeloop_toolbox_clusters)
kubeloop_library(kubeloop_scheduling features/scheduling kubeloop_manifests)
kubeloop_library(kubeloop_labs features/labs kubeloop_scheduling ${ZIP_LIBRARY} ZLIB::ZLIB)
kubeloop_library(kubeloop_features features/register.cpp kubeloop_labs)

embed_tables(kubeloop_toolbox features/toolbox/console/*.files features/toolbox/console/node_files.hpp
             kubeloop::kubelet_sim EmbeddedNodeFiles embedded_node_files)
embed_tables(kubeloop_toolbox features/toolbox/addons/manifests/*.yaml features/toolbox/kubeadm/addons.hpp
             kubeloop::kubelet_sim::kubeadm EmbeddedAddon embedded_addons)
embed_tables(kubeloop_toolbox features/toolbox/catalogue/*.yaml features/toolbox/catalogue/catalogue.hpp
             kubeloop::kubelet_sim::stand_ins EmbeddedCatalogue embedded_catalogue)
embed_tables(kubeloop_toolbox features/toolbox/kubectl/*.help features/toolbox/kubectl/help.hpp
             kubeloop::kubelet_sim::kubectl EmbeddedHelp embedded_kubectl_help)
embed_tables(kubeloop_toolbox features/toolbox/helm/*.chart features/toolbox/helm/commands.hpp
             kubeloop::kubelet_sim::helm EmbeddedChart embedded_charts)
include(cmake/embed_page.cmake)

if(EMSCRIPTEN)
  include(cmake/playground.cmake)
  return()
endif()

kubeloop_library(kubeloop_operators features/operators kubeloop_scenario_runner kubeloop_toolbox_clusters)
set(features toolbox web manifests scheduling labs operators)
list(TRANSFORM features REPLACE "(.+)" "features/\\1/commands" OUTPUT_VARIABLE command_directories)
kubeloop_library(kubeloop_feature_commands "${command_directories};features/register_commands.cpp" kubeloop_cli
                 kubeloop_features kubeloop_operators)
