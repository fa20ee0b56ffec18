// Turns a chart and values into manifests. Gives up (flags.hpp) with the place of a template's error.
#pragma once
#include "features/toolbox/helm/chart.hpp"
#include "features/toolbox/helm/hooks.hpp"

namespace kubeloop::kubelet_sim::helm {

inline constexpr std::size_t kMaxRenderedBytes = 48 << 20;  // with all that functions return on the way
inline constexpr std::size_t kMaxManifestTextBytes = 8 << 20;

struct RenderSettings {
  std::string release_name;
  std::string namespace_;
  std::int64_t revision = 1;
  bool is_upgrade = false;
  bool is_linting = false;
  bool shows_subchart_notes = false;
  std::string kube_version;
  Words api_versions;  // "apps/v1" and "apps/v1/Deployment"
  // Null without a cluster.
  std::function<Json(const std::string& api_version, const std::string& kind, const std::string& namespace_,
                     const std::string& name)>
      lookup;
};

struct Document {
  std::string source;  // "web/templates/service.yaml"
  std::string text;
  Hook hook;
};

struct Rendered {
  std::vector<Document> objects;  // both in the order in which Helm installs them
  std::vector<Document> hooks;
  std::string notes;
};

// `values` are the computed ones.
Rendered render_chart(Shell& shell, const Chart& chart, const Json& values, const RenderSettings& settings);
// The files below crds/, also of subcharts.
std::vector<Document> crds_of(const Chart& chart, const std::string& prefix = "");
// Each after a line "---" and a comment with its source.
std::string manifest_text(const std::vector<Document>& documents);

}  // namespace kubeloop::kubelet_sim::helm
