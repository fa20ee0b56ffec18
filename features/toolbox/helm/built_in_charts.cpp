// The chart of `helm create`, and the charts of the built-in repository, which are variants of it.
#include "features/toolbox/helm/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

struct ChartVariant {
  std::string_view name;
  std::string_view description;
  std::string_view image;
  std::string_view port;
  std::string_view versions{};  // each as "CHART:APP"
  std::string_view arguments = "[]";
  bool is_starter = false;  // as in Helm's, the container has probes, and its port follows that of the Service
};

constexpr ChartVariant kRepositoryCharts[] = {
    {"apache", "The Apache web server", "httpd", "80", "1.0.0:2.4.62 1.1.0:2.4.63"},
    {"nginx", "The nginx web server", "nginx", "80", "1.0.0:1.26.3 1.1.0:1.27.5 1.2.0:1.28.0 2.0.0:1.29.1"},
    {"node", "A small web server in Node.js", "node", "3000", "1.0.0:20.19.0 2.0.0:22.14.0",
     R"yaml([node, -e, "require('http').createServer((_, response) => response.end('Hello')).listen(3000)"])yaml"},
    {"redis", "The Redis key-value store, without persistence", "redis", "6379", "1.0.0:7.2.7 1.1.0:7.4.2"}};

// In starter.chart, a line "=== PATH" begins a file.
ChartFiles chart_of(const ChartVariant& variant, std::string_view versions) {
  const std::pair<std::string_view, std::string_view> words[] = {
      {"<NAME>", variant.name},
      {"<DESCRIPTION>", variant.description},
      {"<IMAGE>", variant.image},
      {"<PORT>", variant.port},
      {"<CONTAINER PORT>", variant.is_starter ? "0" : variant.port},
      {"<PORT NAME>", variant.is_starter ? "http" : "main"},
      {"<PROBE>", variant.is_starter ? "\n  httpGet:\n    path: /\n    port: http" : " {}"},
      {"<ARGUMENTS>", variant.arguments},
      {"<VERSION>", split(versions, ':')[0]},
      {"<APP VERSION>", split(versions, ':')[1]}};
  std::string text(trim(embedded_charts().at(0).text));
  for (const auto& [placeholder, word] : words) text = replace_all(text, placeholder, word);
  ChartFiles files;
  std::string path;
  for (const auto line : split(text, '\n')) {
    if (line.starts_with("=== ")) {
      path = line.substr(4);
    } else if (!path.empty()) {
      files[path].append(line).append("\n");
    }
  }
  return files;
}

}  // namespace

ChartFiles starter_chart(const std::string& name) {
  return chart_of(
      {.name = name, .description = "A Helm chart for Kubernetes", .image = "nginx", .port = "80", .is_starter = true},
      "0.1.0:1.16.0");
}

ChartFiles built_in_archives() {
  ChartFiles archives;
  for (const ChartVariant& variant : kRepositoryCharts) {
    for (const auto versions : split(variant.versions, ' '))
      archives[fmt::format("{}-{}.tgz", variant.name, split(versions, ':')[0])] =
          pack_chart(std::string(variant.name), chart_of(variant, versions));
  }
  return archives;
}

}  // namespace kubeloop::kubelet_sim::helm
