// Connects manifests with the sources of their chart or kustomization.
#include "features/manifests/render/tracing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "features/manifests/render/origins/helm_errors.hpp"
#include "features/manifests/render/origins/kustomize_errors.hpp"
#include "features/manifests/render/origins/kustomize_sources.hpp"
#include "features/manifests/render/origins/rendered_line.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

// A file below the current directory is named from there, by whatever way a kustomization has reached it.
SourceLine from_current_directory(SourceLine place) {
  std::error_code ignored;
  const fs::path below = fs::path(place.file).lexically_relative(fs::current_path(ignored));
  if (place.file.starts_with('/') && !below.empty() && *below.begin() != "..") place.file = below.string();
  return place;
}

origins::Written written_deployer(const DeployedFrom& deployer) {
  origins::Written found;
  for (origins::Written& document : origins::read_written(deployer.file).documents) {
    if (document.place.line <= deployer.line) found = std::move(document);
  }
  return found;
}

// At any depth, because an Application has one source or a list of them, and an ApplicationSet has a template.
void collect_written_key(const origins::Written& node, std::string_view key, std::vector<origins::Written>& found) {
  if (node.key == key) return found.push_back(node);
  for (const origins::Written& child : node.children) collect_written_key(child, key, found);
}

origins::ChartSources chart_sources_of(const Rendering& rendering) {
  std::vector<origins::Written> values;
  for (const std::string& file : rendering.values_files)
    std::ranges::move(origins::read_written(origins::source_path("", file)).documents, std::back_inserter(values));
  const origins::Written deployer = written_deployer(rendering.deployed_from);
  for (const char* key : {"values", "valuesObject"}) collect_written_key(deployer, key, values);
  for (origins::Written& tree : values) {
    if (!tree.children.empty()) continue;
    if (auto parsed = origins::parse_written(tree).documents; !parsed.empty()) tree = std::move(parsed.front());
  }
  return {rendering.package.path, std::move(values)};
}

origins::KustomizeSources kustomize_sources_of(const Rendering& rendering) {
  const auto& resources = rendering.deployed_from.resources;
  if (resources.empty()) return origins::KustomizeSources(rendering.package.marker);
  const origins::Written deployer = written_deployer(rendering.deployed_from);
  std::vector<origins::Written> of_argo_cd;
  collect_written_key(deployer, "kustomize", of_argo_cd);
  origins::Written overlay = of_argo_cd.empty() ? deployer["spec"] : of_argo_cd.front();
  if (!overlay) overlay.place = {resources.front(), 1};
  return {overlay, rendering.package.path, resources};
}

// Shared by the manifests of one rendering.
class PackageSources {
 public:
  explicit PackageSources(Rendering rendering) : rendering_(std::move(rendering)) {}

  // `source` is the template as Helm names it.
  FieldOrigin trace(const std::string& source, const nlohmann::json& object, const std::string& pointer,
                    const std::string& part) {
    const std::scoped_lock lock(mutex_);
    if (is_chart()) {
      if (!chart_) chart_ = chart_sources_of(rendering_);
      const FieldOrigin origin = chart_->trace(source, object, pointer, part);
      return {from_current_directory(origin.written), from_current_directory(origin.in_template)};
    }
    if (!kustomization_) kustomization_ = kustomize_sources_of(rendering_);
    return {from_current_directory(kustomization_->trace(object, pointer, part))};
  }

  // Helm's paths begin with the name of the chart, and reports need that of its directory.
  [[nodiscard]] std::string template_path(const std::string& source) const {
    const std::string& path = rendering_.package.path;
    if (!is_chart()) return rendering_.deployed_from.resources.empty() ? rendering_.package.marker : "";
    if (path.ends_with(".tgz") || !source.contains("/templates/")) return source;
    return fs::path(path + source.substr(source.find('/'))).lexically_normal();
  }

 private:
  [[nodiscard]] bool is_chart() const { return rendering_.package.kind == PathKind::kChart; }

  Rendering rendering_;
  std::mutex mutex_;
  std::optional<origins::ChartSources> chart_;
  std::optional<origins::KustomizeSources> kustomization_;
};

// For the template that Helm names; null if its files are unknown.
using SourcesOfTemplate = std::function<std::shared_ptr<PackageSources>(const std::string& source)>;

Result<Manifests> parse_with_sources(const std::string& text, const std::string& name,
                                     const SourcesOfTemplate& sources_of, const ManifestWarning& warn) {
  std::optional<FileFinding> error;
  auto manifests = parse_manifests(text, name, [&](FileFinding found) {
    if (const auto sources = sources_of(found.helm_template)) {
      const auto field = origins::field_at_line(text, found.line);
      const FieldOrigin origin = sources->trace(found.helm_template, field.object, field.pointer, field.part);
      const SourceLine& place = origin.in_template.file.empty() ? origin.written : origin.in_template;
      found.path = place.file;
      found.line = place.line;
      found.helm_template = sources->template_path(found.helm_template);
      if (!found.is_warning) error = found;
    }
    if (warn) warn(std::move(found));
  });
  if (error) return failure(400, "Invalid", fmt::format("{}:{}: {}", error->path, error->line, error->text));
  if (!manifests) return manifests;
  for (auto& manifest : *manifests) {
    const std::string source = manifest->helm_template;
    const auto sources = sources_of(source);
    if (!sources) continue;
    auto traced = std::make_shared<Manifest>(*manifest);
    traced->helm_template = sources->template_path(source);
    traced->trace = [sources, source](const auto&... field) { return sources->trace(source, field...); };
    manifest = std::move(traced);
  }
  return manifests;
}

bool is_chart_named(const fs::path& directory, const std::string& name) {
  return origins::read_written_key((directory / "Chart.yaml").string(), "name").value == name;
}

// The one chart of that name in or below the current directory; "" if there is none, or more than one.
std::string chart_directory_named(const std::string& name) {
  if (is_chart_named(".", name)) return ".";
  std::vector<std::string> found;
  std::error_code error;
  std::size_t entries = 0;
  for (fs::recursive_directory_iterator entry(".", fs::directory_options::skip_permission_denied, error), end;
       !error && entry != end && ++entries <= kMaxManifestEntries; entry.increment(error)) {
    const bool is_hidden = entry->path().filename().string().starts_with('.');
    const bool is_chart = !is_hidden && path_exists((entry->path() / "Chart.yaml").string());
    if (is_chart && is_chart_named(entry->path(), name)) found.push_back(entry->path().lexically_normal().string());
    if (is_hidden || is_chart) entry.disable_recursion_pending();
  }
  return found.size() == 1 ? found.front() : "";
}

}  // namespace

Result<Manifests> parse_rendered(const std::string& text, const Rendering& rendering, const ManifestWarning& warn) {
  auto sources = std::make_shared<PackageSources>(rendering);
  return parse_with_sources(text, rendering.package.path + " (rendered)", [&](const auto&) { return sources; }, warn);
}

Status place_rendering_error(Status error, const Rendering& rendering, const ManifestWarning& warn,
                             const std::function<std::string()>& invalid_output) {
  const Package& package = rendering.package;
  const std::string printed = error.message().substr(error.message().find('\n') + 1);
  SourceLine place;
  if (package.kind == PathKind::kChart) {
    origins::ChartSources chart = chart_sources_of(rendering);
    std::vector<std::string> inputs = {origins::source_path(package.path, "Chart.yaml"),
                                       origins::source_path(package.path, "values.yaml")};
    inputs.insert(inputs.end(), rendering.values_files.begin(), rendering.values_files.end());
    place = origins::place_of_helm_error(chart, printed, inputs, invalid_output);
  } else {
    place = kustomize_sources_of(rendering).place_of_error(printed);
    error.message().resize(error.message().size() - printed.size());
    error.message() += origins::cause_of_kustomize_error(printed);
  }
  place = from_current_directory(place);
  std::string text;
  for (const auto line : split(error.message(), '\n')) text += concatenated({before_any(" ", trim(line)), trim(line)});
  if (warn) warn({FindingRule::kYamlSyntax, place.file, place.line, text.substr(1), "", false});
  error.message() += fmt::format("\nSee {}:{}", place.file, place.line);
  return error;
}

Result<Manifests> read_piped_manifests(const std::string& pipe, const std::string& name, const ManifestWarning& warn) {
  const auto text = read_user_file(pipe, {api::kMaxManifestBytes});
  if (!text) return failure(text.error());
  if (const auto package = name.empty() ? std::nullopt : package_at(name))
    return parse_rendered(*text, {*package}, warn);
  std::map<std::string, std::shared_ptr<PackageSources>> charts;
  const auto sources_of = [&](const std::string& source) -> std::shared_ptr<PackageSources> {
    if (!name.empty() || !source.contains('/')) return nullptr;
    const auto [chart, is_new] = charts.try_emplace(source.substr(0, source.find('/')));
    const std::string directory = is_new ? chart_directory_named(chart->first) : "";
    if (!directory.empty())
      chart->second = std::make_shared<PackageSources>(Rendering{{PathKind::kChart, directory, ""}});
    return chart->second;
  };
  return parse_with_sources(*text, name.empty() ? pipe : name, sources_of, warn);
}

}  // namespace kubeloop::simulator
