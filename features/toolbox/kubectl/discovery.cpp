// Asks the server for its kinds, and finds the one that a word or a manifest means.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "features/toolbox/kubectl/invocation.hpp"
#include "features/toolbox/kubectl/record_sizes.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/alternatives.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

struct UnsimulatedProject {
  std::string_view mark;   // a part of its API groups or of the names of its kinds
  std::string_view names;  // other names of the kinds that exercises use
  const char* program;
};
constexpr UnsimulatedProject kUnsimulatedProjects[] = {
    {"istio.io", "pa peerauthentication peerauthentications dr destinationrules vs virtualservices", "istioctl"},
    {"cilium", "cnp ccnp cep", "cilium"},
    {"gatekeeper.sh", "constraint constraints constrainttemplate constrainttemplates", "gator"}};

// `word` is an apiVersion or the name of a kind. "" if it is of none of those projects.
std::string note_on_project(std::string_view word) {
  for (const auto& project : kUnsimulatedProjects) {
    if (word.contains(project.mark) || std::ranges::count(split(project.names, ' '), word) > 0)
      return "\nkubeloop: " + alternative_to({project.program}, true);
  }
  return "";
}

Words discovered_names(const Json& list) {
  Words texts;
  for (const Json& one : list) texts.push_back(one.get<std::string>());
  return texts;
}

// `word` is "deploy", "deployments.apps" or "deployments.v1.apps", in lower case.
bool is_name_of_kind(const Kind& kind, const std::string& word) {
  const auto dot = word.find('.');
  const std::string name = word.substr(0, dot), rest = dot == word.npos ? "" : word.substr(dot + 1);
  const bool is_named = name == kind.plural || name == kind.singular || name == to_lower(kind.name) ||
                        std::ranges::count(kind.short_names, name) > 0;
  return is_named && (rest == kind.version + "." + kind.group || kind.group.starts_with(rest));
}

}  // namespace

void Invocation::discover(const std::string& path) {
  const Json found = api.get(path, "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList");
  for (const Json& group : json_at(found, "items")) {
    std::set<std::string> seen;  // the preferred version comes first
    for (const Json& version : json_at(group, "versions")) {
      for (const Json& one : json_at(version, "resources")) {
        shell.take_step();
        kinds_.push_back({text_at(group, "metadata.name"), text_at(version, "version"), text_at(one, "resource"),
                          text_at(one, "singularResource"), text_at(one, "responseKind.kind"),
                          discovered_names(json_at(one, "shortNames")), discovered_names(json_at(one, "categories")),
                          text_at(one, "scope") == "Namespaced", seen.insert(text_at(one, "resource")).second});
        kinds_.back().verbs = discovered_names(json_at(one, "verbs"));
        for (const Json& part : json_at(one, "subresources"))
          kinds_.back().is_scalable |= text_at(part, "subresource") == "scale";
      }
    }
  }
}

const std::vector<Kind>& Invocation::all_kinds() {
  if (!has_core_) discover("/api");
  has_core_ = true;
  if (!has_groups_) discover("/apis");
  has_groups_ = true;
  return kinds_;
}

std::vector<Kind> Invocation::kinds_named(const std::string& given) {
  const std::string word = to_lower(given);
  if (!has_core_) discover("/api");
  has_core_ = true;
  const auto is_meant = [&](const Kind& kind) { return is_name_of_kind(kind, word); };
  if (std::ranges::none_of(kinds_, is_meant)) all_kinds();
  shell.scan(kinds_.size() * kBytesOfKind);
  if (const auto kind = std::ranges::find_if(kinds_, is_meant); kind != kinds_.end()) return {*kind};
  std::vector<Kind> found;
  for (const auto& kind : kinds_) {
    if (kind.is_preferred && std::ranges::count(kind.categories, word) > 0) found.push_back(kind);
  }
  if (found.empty())
    give_up(fmt::format("the server doesn't have a resource type \"{}\"{}", given.substr(0, given.find('.')),
                        note_on_project(word)));
  return found;
}

Kind Invocation::kind_of(const Json& manifest) {
  const std::string name = text_at(manifest, "kind"), version = text_at(manifest, "apiVersion");
  shell.scan(all_kinds().size() * kBytesOfKind);
  for (const auto& kind : kinds_) {
    if (kind.name == name && kind.api_version() == version) return kind;
  }
  give_up(fmt::format("no matches for kind \"{}\" in version \"{}\"\nensure CRDs are installed first{}", name, version,
                      note_on_project(version)));
}

}  // namespace kubeloop::kubelet_sim::kubectl
