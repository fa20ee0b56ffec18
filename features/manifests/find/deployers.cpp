// What following Flux and following Argo CD have in common.
#include "features/manifests/find/deployers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <tuple>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/deployer_mistakes.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/shell_word.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::simulator {

std::vector<Application> follow_deployer(const DeployerContext& context, const WrittenObject& deployer) {
  const std::string& kind = api::text_at(deployer.value, "kind");
  const auto follow = [&](const WrittenObject& object) {
    auto all =
        kind.starts_with("Application") ? follow_argo_cd(context, object) : std::vector{follow_flux(context, object)};
    if (all.empty())
      all.push_back({.obstacle = Obstacle{"it has no source with a path or a chart"}, .deployer = object});
    for (Application& application : all) check_fields_of_deployer(object, application);
    return all;
  };
  if (kind != "ApplicationSet") return follow(deployer);
  const auto generated = generate_applications(context.repository, deployer.value);
  if (!generated) {
    Application set{.obstacle = Obstacle{generated.error().message(), "", generated.error().code() == 422}};
    set.deployer = deployer;
    // Its chart would fail by itself, without the values of the set.
    const std::string chart = text_at(deployer.value, {"spec", "template", "spec", "source", "path"});
    if (const auto path = normal_path(context.repository.root + "/" + chart); is_chart(path)) set.inputs = {path};
    return {std::move(set)};
  }
  std::vector<Application> applications;
  for (const auto& object : *generated)
    std::ranges::move(follow({object, deployer.file, deployer.line}), std::back_inserter(applications));
  return applications;
}

std::string namespace_of_reference(const nlohmann::json& reference, const WrittenObject& deployer) {
  return api::text_at(reference.contains("namespace") ? reference : api::member_of(deployer.value, "metadata"),
                      "namespace");
}

nlohmann::json written_setting(const Repository& repository, const nlohmann::json& reference,
                               const WrittenObject& deployer, const std::string& cluster) {
  const auto [first, last] =
      repository.settings.equal_range(api::text_at(reference, "kind") + "/" + api::text_at(reference, "name"));
  const auto nearest = std::ranges::max_element(first, last, {}, [&](const auto& entry) {
    const std::string& space = api::text_at(api::member_of(entry.second.value, "metadata"), "namespace");
    const std::string directory = directory_above(entry.second.file);
    return std::tuple(space.empty() || space == namespace_of_reference(reference, deployer),
                      shared_segments(directory, cluster), shared_segments(directory, deployer.file));
  });
  return nearest == last ? nlohmann::json() : nearest->second.value;
}

bool has_kustomization_file(const std::string& directory) {
  return std::ranges::any_of(split("/kustomization.yaml /kustomization.yml /Kustomization", ' '),
                             [&](std::string_view name) { return path_exists(concatenated({directory, name})); });
}

std::string deployer_name(const nlohmann::json& deployer) {
  const auto& metadata = api::member_of(deployer, "metadata");
  return qualified_name(api::text_at(deployer, "kind"), api::text_at(metadata, "namespace"),
                        api::text_at(metadata, "name"));
}

std::string qualified_name(const std::string& kind, const std::string& space, const std::string& name) {
  return concatenated({kind, " ", space, before_any("/", space), name});
}

std::optional<std::string> local_directory(const Repository& repository, const std::string& url,
                                           const std::string& path, const char* field, bool is_surely_own,
                                           Application& application) {
  const bool is_own = url.empty() || repository.names.contains(repository_name_of(url));
  // A mirror or a renamed clone has another URL. Its paths exist here, but the root of any repository does.
  for (const std::string& top : {repository.root, normal_path(".")}) {
    std::string directory = normal_path(top + "/" + path);
    std::error_code ignored;
    if (!repository.contains(top) || !std::filesystem::is_directory(directory, ignored)) continue;
    if (!repository.contains(directory)) {
      application.obstacle = Obstacle{"its path leads out of the repository: " + path};
      return std::nullopt;
    }
    if (is_own || directory != top) return directory;
  }
  if (path.contains(kMadeUpValue) || path.contains("${") || path.contains("{{")) {
    application.obstacle = Obstacle{"its path depends on a variable whose value is unknown"};
  } else if (!is_own) {
    application.obstacle = Obstacle{"it is in another repository", "git clone " + shell_word(url)};
  } else {
    const bool is_certain = url.empty() ? is_surely_own : repository.has_git;
    application.obstacle = Obstacle{"this repository has no directory " + path, "correct the path", is_certain, field};
  }
  return std::nullopt;
}

Obstacle remote_chart(const std::string& url, const std::string& chart, const std::string& version) {
  std::string command = "helm pull --untar ";
  if (url.starts_with("http")) {
    command += fmt::format("{} --repo {}", shell_word(chart), shell_word(url));
  } else if (url.empty()) {
    command += "REPOSITORY/" + shell_word(chart);
  } else {
    const char* scheme = url.starts_with("oci://") ? "" : "oci://";
    command += shell_word(concatenated({scheme, trim(url, "/"), before_any("/", chart), chart}));
  }
  if (!version.empty()) command += " --version " + shell_word(version);
  return {"its chart is not in this repository", "accept that with --declare, and check it by itself: " + command};
}

}  // namespace kubeloop::simulator
