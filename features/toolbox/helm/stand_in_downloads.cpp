// Renders an entry's chart for one of its addresses, and decides which packages a node can have.
#include "features/toolbox/stand_in_downloads.hpp"

#include "features/toolbox/helm/rendering.hpp"
#include "features/toolbox/node_support.hpp"

namespace kubeloop::kubelet_sim::stand_ins {

std::string manifest_of(Shell& shell, const Entry& entry, const std::string& address) {
  shell.fail(entry.warning());
  const helm::Chart chart = helm::load_chart(chart_files(entry, "0.0.0"));
  const helm::RenderSettings settings{
      .release_name = chart.name(), .namespace_ = entry.namespace_, .kube_version = "v1.35.0"};
  const auto rendered = helm::render_chart(shell, chart, helm::computed_values(chart, {{"url", address}}), settings);
  std::string text = fmt::format("# This is {}.\n", entry.description());
  for (const auto& documents : {helm::crds_of(chart), rendered.objects}) {
    for (const helm::Document& document : documents) text += fmt::format("---\n{}\n", trim(document.text));
  }
  return text;
}

std::expected<std::string, std::string> download_file(Shell& shell, const std::string& url) {
  if (const Entry* entry = find_address(&Entry::scripts, url))
    return fmt::format("#!/bin/sh\necho \"kubeloop: nothing is installed; use {}\" >&2\n", entry->description());
  const Entry* entry = find_address(&Entry::urls, url);
  if (entry == nullptr)
    return std::unexpected(url.ends_with(".yaml") || url.ends_with(".yml") ? list_of_manifests() : "");
  std::string text;
  const auto refusal = kubectl::refusal_of([&] { text = manifest_of(shell, *entry, url); });
  if (refusal) return std::unexpected(refusal->message);
  return text;
}

bool provides_package(Shell& shell, const std::string& name) {
  const Entry* entry = find_package(name);
  if (entry != nullptr) shell.fail(entry->warning());
  if (entry != nullptr || (is_simulated_on_nodes(name) && shell.has_program(name))) return true;
  shell.fail(fmt::format("kubeloop: the package {} is not simulated, so nothing is installed\n{}", name,
                         list_of_packages()));
  return false;
}

}  // namespace kubeloop::kubelet_sim::stand_ins
