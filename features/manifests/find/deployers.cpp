// What following Flux and following Argo CD have in common.
#include "features/manifests/find/deployers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/shell_word.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {

std::vector<Application> follow_deployer(const DeployerContext& context, const WrittenObject& deployer) {
  const std::string& kind = api::text_at(deployer.value, "kind");
  if (kind == "Application") return follow_argo_cd(context, deployer);
  if (kind != "ApplicationSet") return {follow_flux(context, deployer)};
  const auto generated = generate_applications(context.repository, deployer.value);
  if (!generated) return {{.obstacle = Obstacle{generated.error().message()}, .deployer = deployer}};
  std::vector<Application> applications;
  for (const auto& object : *generated)
    std::ranges::move(follow_argo_cd(context, {object, deployer.file, deployer.line}),
                      std::back_inserter(applications));
  return applications;
}

std::string deployer_name(const nlohmann::json& deployer) {
  const auto& metadata = api::member_of(deployer, "metadata");
  const std::string& space = api::text_at(metadata, "namespace");
  return concatenated(
      {api::text_at(deployer, "kind"), " ", space, before_any("/", space), api::text_at(metadata, "name")});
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
  return {"its chart is not in this repository", command};
}

}  // namespace kubeloop::simulator
