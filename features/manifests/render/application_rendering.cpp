// A deployer's settings are written into a copy of the kustomization, and its values become files. All of these stay in
// memory: a temporary directory has only links.
#include "features/manifests/render/application_rendering.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployers.hpp"
#include "features/manifests/render/linked_copy.hpp"
#include "features/manifests/render/memory_files.hpp"
#include "features/manifests/render/unknown_values.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// Drops what differs between two runs: the headers of log lines, as in "E0104 23:19:23.831248 5036 run.go:72]".
std::string repeatable_errors(const std::string& printed) {
  std::string text;
  for (const auto line : split(printed, '\n')) {
    const bool is_log = line.size() > 12 && parse_number<int>(line.substr(1, 4)) && line[5] == ' ' && line[8] == ':';
    text.append(is_log ? line.substr(line.find(']') + 1) : line).push_back('\n');
  }
  return text;
}

// As Flux and `kustomize edit` do it: an entry with the same name is changed, and other lists grow.
void edit_kustomization(json& kustomization, const json& edits, bool is_flux) {
  for (const auto& [key, edit] : edits.items()) {
    json& member = kustomization[key];
    if (!edit.is_array() || !member.is_array() || key == "buildMetadata") {
      member.merge_patch(edit);
      continue;
    }
    for (const json& entry : edit) {
      const auto same = std::find_if(member.begin(), member.end(), [&entry](const json& old) {
        return entry.contains("name") && api::member_of(old, "name") == entry["name"];
      });
      if (same == member.end()) {
        member.push_back(entry);
        continue;
      }
      if (!is_flux || entry.contains("newTag") || entry.contains("digest"))
        same->merge_patch({{"newTag", nullptr}, {"digest", nullptr}});
      same->merge_patch(entry);
    }
  }
}

// Whether Kustomize would pass these objects on as they are.
bool is_plain_for_kustomize(const Manifests& manifests) {
  std::set<std::string> names;
  return std::ranges::all_of(manifests, [&names](const auto& manifest) {
    const json& object = manifest->document.value;
    return at(object, {"metadata", "name"}) != nullptr && names.insert(deployer_name(object)).second &&
           at(object, {"metadata", "annotations", "config.kubernetes.io/local-config"}) == nullptr;
  });
}

class SourceRendering {
 public:
  SourceRendering(const Application& application, const ApplicationSource& source, CheckRequest request,
                  const ManifestWarning& warn)
      : application_(application), source_(source), request_(std::move(request)), warn_(warn) {}

  Result<Manifests> render(const ChartTarget& target) {
    if (const auto& deployer = application_.deployer)
      request_.deployed_from = {shown_path(deployer->file), deployer->line};
    if (source_.kind == PathKind::kChart) return render_chart(target);
    // Flux always allows this. For Argo CD, inspect_inputs() has applied the restriction.
    auto& options = request_.manifests.kustomize_options;
    if (application_.deployer) options.insert(options.begin(), "--load-restrictor=LoadRestrictionsNone");
    if (!source_.overlay.is_null() || std::ranges::any_of(source_.resources, has_kustomization_file))
      return render_edited();
    if (source_.kind == PathKind::kKustomization) {
      const auto package = package_at(shown_path(source_.path));
      return package && !is_chart(source_.path) ? render_manifests(*package, request_, {}, warn_) : render_edited();
    }
    Manifests all;
    bool is_doubtful = false;
    const auto warn = [&](FileFinding found) {
      is_doubtful = true;
      warn_(std::move(found));
    };
    for (const auto& file : source_.resources) {
      const auto manifests = read_manifests(shown_path(file), warn);
      if (!manifests) return manifests;
      std::ranges::transform(*manifests, std::back_inserter(all), without_chart);
    }
    // Flux gives all files to Kustomize, which costs too much where it would change nothing.
    const bool needs_kustomize = is_flux() && (is_doubtful || !is_plain_for_kustomize(all));
    return needs_kustomize ? render_edited() : all;
  }

 private:
  [[nodiscard]] bool is_flux() const { return application_.is_deployed_by("Kustomization"); }

  // Output of Helm that is kept in a repository is applied like any other file, and not by Helm.
  static std::shared_ptr<const Manifest> without_chart(const std::shared_ptr<const Manifest>& manifest) {
    if (manifest->helm_template.empty()) return manifest;
    return std::make_shared<Manifest>(manifest->path, manifest->document);
  }

  Result<Manifests> render_chart(ChartTarget target) {
    target.drops_default_values = source_.drops_default_values;
    target.can_look_up = !application_.is_deployed_by("Application");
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

  Result<Manifests> render_edited() {
    std::string marker = source_.path + "/kustomization.yaml";
    json kustomization = {{"resources", json::array()}};
    if (source_.kind == PathKind::kKustomization) {
      for (const char* name : {"/kustomization.yml", "/Kustomization"})
        marker = path_exists(marker) ? marker : source_.path + name;
      const auto reading = api::read_documents(text_of_repository_file(marker), api::YamlDialect::kGo);
      if (!reading.documents.empty() && reading.documents[0].value.is_object())
        kustomization = reading.documents[0].value;
      request_.deployed_from.resources = {shown_path(source_.path)};
    }
    for (const auto& path : source_.resources) {
      kustomization["resources"].push_back("./" + fs::path(path).lexically_relative(source_.path).string());
      request_.deployed_from.resources.push_back(shown_path(path));
    }
    if (request_.deployed_from.resources.empty()) return Manifests();
    edit_kustomization(kustomization, source_.overlay, is_flux());
    std::string top = source_.path;
    for (const std::string& input : application_.inputs) {
      while (!is_at_or_below(input, top)) top = directory_above(top);
    }
    LinkedCopy links(repository_around({top}).root);  // a path may go further up, and down again
    const auto file = files_.add(api::to_yaml(kustomization));
    if (const auto done = file ? links.replace(marker, *file) : failure(file.error()); !done)
      return failure(done.error());
    CheckRequest request = request_;
    request.run_program = [&](const ProgramCall& call) {
      auto end = request_.run_program(call);
      if (end) end->err = links.with_original_paths(end->err);
      return end;
    };
    const Package package{PathKind::kKustomization, shown_path(source_.path), links.path_of(marker)};
    return render_manifests(package, request, {}, warn_);
  }

  const Application& application_;
  const ApplicationSource& source_;
  CheckRequest request_;
  const ManifestWarning& warn_;
  MemoryFiles files_;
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
  const json* common = application.deployer ? at(application.deployer->value, {"spec", "commonMetadata"}) : nullptr;
  for (auto& manifest : rendered.manifests) {
    if (common == nullptr || !common->is_object() || !manifest->document.value.contains("metadata")) continue;
    auto changed = std::make_shared<Manifest>(*manifest);
    changed->document.value["metadata"].merge_patch(*common);
    manifest = std::move(changed);
  }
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
