// The table of stand-ins for what exam tasks install: charts, manifests and packages. README.md explains it. Pure.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim::stand_ins {

struct Entry {
  using Texts = std::vector<std::string>;

  std::string name, lacks, chart, values, objects, crds, namespace_;
  Texts repositories, versions;
  Texts urls, kustomizations, scripts;    // patterns of addresses
  std::map<std::string, Texts> packages;  // each with its programs

  // "a built-in stand-in for MetalLB, whose address pools have no effect"
  std::string description() const;
  std::string warning() const { return "kubeloop: nothing is downloaded; this is " + description(); }
};

const std::vector<Entry>& all_entries();
// These return null, or nothing, if the catalogue lacks it.
const Entry* find_address(Entry::Texts Entry::* patterns, std::string_view address);
const Entry* find_package(const std::string& name);
std::vector<const Entry*> charts_in(std::string_view repository);

// The files of its chart, by their paths. An unlisted version has the newest version of the application.
std::map<std::string, std::string> chart_files(const Entry& entry, std::string_view version);
inline constexpr const char* kMark = "kubeloop.dev/stand-in";  // an annotation of each chart and object

// For refusals: a heading, and what there is.
std::string list_of_charts();
std::string list_of_manifests();
std::string list_of_packages();

struct EmbeddedCatalogue {
  std::string_view name, text;
};
const std::vector<EmbeddedCatalogue>& embedded_catalogue();  // cmake/embed_tables.cmake generates this function

}  // namespace kubeloop::kubelet_sim::stand_ins
