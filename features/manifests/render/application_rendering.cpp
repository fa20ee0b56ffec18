// A deployer's patches become a kustomization on top of the application, and its values become files. All of these
// stay in memory: a temporary directory has only a link. The repository is never written to.
#include "features/manifests/render/application_rendering.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/render/memory_files.hpp"
#include "features/manifests/render/unknown_values.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr std::string_view kRenderingDirectoryName = "kubeloop-render-XXXXXX";

// Drops what differs between two runs: the name of the temporary directory, and the header of kubectl's log lines,
// as in "E0104 23:19:23.831248 5036 run.go:72]".
std::string repeatable_errors(const std::string& printed) {
  std::string text;
  for (const auto line : split(printed, '\n')) {
    const bool is_log = line.size() > 12 && parse_number<int>(line.substr(1, 4)) && line[5] == ' ' && line[8] == ':';
    text.append(is_log ? line.substr(line.find(']') + 1) : line).push_back('\n');
  }
  const auto prefix = kRenderingDirectoryName.substr(0, kRenderingDirectoryName.find('X'));
  for (auto at = text.find(prefix); at != std::string::npos; at = text.find(prefix, at + 1))
    text.replace(at, kRenderingDirectoryName.size(), kRenderingDirectoryName);
  return text;
}

// Only its owner can read it. It is made when it is first needed.
class RenderingDirectory {
 public:
  RenderingDirectory() = default;
  RenderingDirectory(const RenderingDirectory&) = delete;
  RenderingDirectory& operator=(const RenderingDirectory&) = delete;
  ~RenderingDirectory() {
    if (std::error_code ignored; !path_.empty()) fs::remove_all(path_, ignored);
  }

  Result<std::string> path() {
    if (!path_.empty()) return path_;
    std::error_code ignored;
    std::string pattern = fs::weakly_canonical(fs::temp_directory_path(ignored), ignored) / kRenderingDirectoryName;
    if (::mkdtemp(pattern.data()) == nullptr) return failure(500, "InternalError", pattern + ": cannot be created");
    return path_ = pattern;
  }

  // Returns the path of the link.
  Result<std::string> link(const std::string& name, const std::string& target) {
    const auto directory = path();
    if (!directory) return directory;
    std::string file = *directory + "/" + name;
    std::error_code error;
    fs::create_symlink(target, file, error);
    if (error) return failure(500, "InternalError", file + ": " + error.message());
    return file;
  }

 private:
  std::string path_;
};

class SourceRendering {
 public:
  SourceRendering(const Application& application, const ApplicationSource& source, CheckRequest request,
                  const ManifestWarning& warn)
      : application_(application), source_(source), request_(std::move(request)), warn_(warn) {}

  Result<Manifests> render(const ChartTarget& target) {
    if (const auto& deployer = application_.deployer)
      request_.deployed_from = {shown_path(deployer->file), deployer->line};
    if (source_.kind == PathKind::kChart) return render_chart(target);
    // Flux always allows this, and Argo CD is often set up so. inspect_inputs() has kept it within the repository.
    auto& options = request_.manifests.kustomize_options;
    if (application_.deployer) options.insert(options.begin(), "--load-restrictor=LoadRestrictionsNone");
    const auto is_directory = [](const std::string& path) { return package_at(path).has_value(); };
    if (!source_.overlay.is_null() || std::ranges::any_of(source_.resources, is_directory)) return render_overlay();
    if (const auto package = package_at(shown_path(source_.path)); source_.kind == PathKind::kKustomization && package)
      return render_manifests(*package, request_, {}, warn_);
    Manifests all;
    for (const auto& file : source_.resources) {
      const auto manifests = read_manifests(shown_path(file), warn_);
      if (!manifests) return manifests;
      std::ranges::transform(*manifests, std::back_inserter(all), without_chart);
    }
    return all;
  }

 private:
  // Output of Helm that is kept in a repository is applied like any other file, and not by Helm.
  static std::shared_ptr<const Manifest> without_chart(const std::shared_ptr<const Manifest>& manifest) {
    if (manifest->helm_template.empty()) return manifest;
    return std::make_shared<Manifest>(manifest->path, manifest->document);
  }

  Result<Manifests> render_chart(const ChartTarget& target) {
    ManifestOptions& options = request_.manifests;
    std::vector<std::string> files;
    std::ranges::transform(source_.values_files, std::back_inserter(files), shown_path);
    for (const json& values : source_.values) {
      note_values(values);
      const auto file = files_.add(api::to_yaml(values));
      if (!file) return failure(file.error());
      files.push_back(*file);
    }
    options.values.insert(options.values.begin(), files.begin(), files.end());
    options.helm_options.insert(options.helm_options.begin(), source_.helm_options.begin(), source_.helm_options.end());
    if (!source_.release_name.empty()) options.release_name = source_.release_name;
    const std::string path = shown_path(source_.path);
    if (!is_chart(path)) return failure(400, "BadRequest", path + " has no Chart.yaml");
    return render_manifests(*package_at(path), request_, target, warn_);
  }

  Result<Manifests> render_overlay() {
    const auto top = directory_.path();
    if (!top) return failure(top.error());
    const auto from_top = [&top](const std::string& path) { return fs::path(path).lexically_relative(*top).string(); };
    json kustomization = source_.overlay;
    for (const auto& path : source_.kind == PathKind::kKustomization ? std::vector{source_.path} : source_.resources) {
      kustomization["resources"].push_back(from_top(path));
      request_.deployed_from.resources.push_back(shown_path(path));
    }
    if (!kustomization.contains("resources")) return Manifests();
    const auto rebase = [&](json& name) {
      if (name.is_string() && !name.get<std::string>().contains("://"))
        name = from_top(normal_path(fs::path(source_.path) / name.get<std::string>()));
    };
    for (auto& [key, list] : kustomization.items()) {
      for (json& entry : list) {
        if (key == "components") rebase(entry);
        if (key == "patches" && entry.contains("path")) rebase(entry["path"]);
      }
    }
    const auto file = files_.add(api::to_yaml(kustomization));
    const auto marker = file ? directory_.link("kustomization.yaml", *file) : file;
    if (!marker) return failure(marker.error());
    const Package package{PathKind::kKustomization, shown_path(source_.path), *marker};
    return render_manifests(package, request_, {}, warn_);
  }

  const Application& application_;
  const ApplicationSource& source_;
  CheckRequest request_;
  const ManifestWarning& warn_;
  MemoryFiles files_;
  RenderingDirectory directory_;
};

}  // namespace

Result<RenderedApplication> render_application(const Application& application, const CheckRequest& request,
                                               const ChartTarget& target, const ManifestWarning& warn) {
  note_public(kMadeUpValue);
  RenderedApplication rendered;
  CheckRequest repeatable = request;
  repeatable.run_program = [&request](const ProgramCall& call) {
    auto end = request.run_program(call);
    if (end) end->err = repeatable_errors(end->err);
    return end;
  };
  for (const ApplicationSource& source : application.sources) {
    const auto manifests = SourceRendering(application, source, repeatable, warn).render(target);
    if (!manifests) return failure(manifests.error());
    rendered.manifests.insert(rendered.manifests.end(), manifests->begin(), manifests->end());
  }
  rendered.has_encrypted_secrets = std::ranges::any_of(rendered.manifests, [](const auto& manifest) {
    const json& object = manifest->document.value;
    return api::text_at(object, "kind") == "Secret" && api::member_of(object, "sops").is_object();
  });
  replace_encrypted_objects(rendered.manifests);
  fill_in_values(application.variables, rendered);
  return rendered;
}

void fill_in_values(const std::optional<std::map<std::string, std::string>>& variables, RenderedApplication& rendered) {
  if (variables) note_values(*variables);
  for (auto& manifest : rendered.manifests) {
    json object = manifest->document.value;
    if (variables) substitute_variables(object, *variables, rendered.unknown_variables);
    if (auto pointers = fit_made_up_values(object); !pointers.empty())
      rendered.made_up[api::text_at(object, "kind") + " " + text_at(object, {"metadata", "name"})] =
          std::move(pointers);
    if (object == manifest->document.value) continue;
    note_document(object);
    auto changed = std::make_shared<Manifest>(*manifest);
    changed->document.value = std::move(object);
    manifest = std::move(changed);
  }
}

bool replace_encrypted_objects(Manifests& manifests) {
  bool has_found = false;
  for (auto& manifest : manifests) {
    if (!api::member_of(manifest->document.value, "sops").is_object()) continue;
    auto changed = std::make_shared<Manifest>(*manifest);
    replace_encrypted_values(changed->document.value);
    manifest = std::move(changed);
    has_found = true;
  }
  return has_found;
}

}  // namespace kubeloop::simulator
