// The files of a Helm chart, from which its objects are made: templates, named templates and values, also those of its
// dependencies. Most are read when they are first needed.
// Of a packed chart, only the values that it is given are known.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "features/manifests/render/origins/matching.hpp"
#include "features/manifests/render/origins/template_outline.hpp"

namespace kubeloop::simulator::origins {

class ChartSources {
 public:
  // `path` is the chart's directory or archive. Of `values`, later ones override earlier ones.
  ChartSources(const std::string& path, std::vector<Written> values);

  // `source` is the template as Helm names it, such as "shop/charts/db/templates/a.yaml". The result always has a file.
  FieldOrigin trace(const std::string& source, const nlohmann::json& object, const std::string& pointer,
                    const std::string& part);
  bool has_template(const std::string& source) { return !template_file(source).empty(); }
  // That template's file; for a packed chart, the line that declares it, or else its archive.
  SourceLine place_of_template(const std::string& source, int line);
  // The values of the chart or dependency that has this template, the overriding ones last.
  const std::vector<Written>& values_for(const std::string& source) { return chart_of(source).values; }

 private:
  struct Chart {
    std::string directory;  // "" if it is packed
    SourceLine declaration;
    std::vector<Written> values{};
  };

  const Chart& chart_of(const std::string& source);
  const Chart& dependency_of(const Chart& parent, const std::string& key, const std::string& name);
  // "" if it is packed or missing.
  std::string template_file(const std::string& source);
  void read_named_templates(const std::string& directory, std::set<std::string>& seen);

  std::map<std::string, Chart> charts_;  // by the names that lead to it; "" is the chart itself
  std::map<std::string, TemplateOutline> templates_;  // by file
  std::optional<std::map<std::string, TemplateOutline>> named_templates_;
};

}  // namespace kubeloop::simulator::origins
