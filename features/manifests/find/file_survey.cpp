// Tells manifests from the files of other tools by their top-level keys.
#include "features/manifests/find/file_survey.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <set>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// These tools' files have the header of an object, but no API server takes them. "v1alpha1" is Talos.
constexpr auto kGroupsOfOtherTools = std::to_array<std::string_view>(
    {"config.k8s.io", "kubeadm.k8s.io", "audit.k8s.io", "kind.x-k8s.io", "k3d.io", "k0sctl.k0sproject.io", "eksctl.io",
     "skaffold", "backstage.io", "kpt.dev", "builtin", "v1alpha1", "cli.kyverno.io", "chainsaw.kyverno.io", "kuttl.dev",
     "viaduct.ai", "ctlptl.dev", "score.dev"});

bool belongs_to_another_tool(const json& document) {
  const std::string& version = api::text_at(document, "apiVersion");
  const std::string group = version.substr(0, version.find('/'));
  const auto is_its_group = [&group](std::string_view other) {
    return group == other || group.ends_with(concatenated({".", other}));
  };
  const bool is_kubeconfig = version == "v1" && api::text_at(document, "kind") == "Config";
  return is_kubeconfig || version.starts_with("ENC[") || std::ranges::any_of(kGroupsOfOtherTools, is_its_group);
}

// A manifest with one mistake in its header is still meant as one.
bool is_meant_for_a_cluster(const json& document) {
  if (!document.is_object() || belongs_to_another_tool(document)) return false;
  std::set<std::string> keys;
  for (const auto& member : document.items()) {
    const std::string key = to_lower(member.key());
    // Data, such as a search index, may have any word as a key.
    if (!member.value().is_structured() || (key != "kind" && key != "apiversion")) keys.insert(key);
  }
  if (keys.contains("metadata")) return keys.contains("apiversion") || keys.contains("kind");
  const std::string& version = api::text_at(document, "apiVersion");
  return keys.contains("kind") && !version.empty() &&
         (keys.contains("spec") || !api::is_custom_group(api::group_of(version)));
}

bool has_object_as_member(const json& value) {
  const auto is_object = [](const json& one) { return one.contains("apiVersion") && is_meant_for_a_cluster(one); };
  return value.is_structured() && !value.contains("apiVersion") && std::any_of(value.begin(), value.end(), is_object);
}

// A JSON patch, or an object without its header.
bool is_patch(const json& value) {
  if (value.is_array()) return !value.empty() && value.front().contains("op") && value.front().contains("path");
  return api::member_of(value, "spec").is_object() && !value.contains("apiVersion") && value.size() <= 2;
}

bool is_of_helmfile(const std::string& path) {
  return fs::path(path).filename().string().starts_with("helmfile.y") || path.contains("/helmfile.d/");
}

bool has_template_marks(std::string_view text) {
  return text.contains("{{") || text.contains("{%");
}

// The text with a word in the place of each {{ ... }} and {% ... %}. A line that begins with one is dropped.
std::string without_template_marks(std::string_view text) {
  std::string filled;
  for (auto at = text.find('{'); at != std::string_view::npos; at = text.find('{')) {
    const bool is_mark = has_template_marks(text.substr(at, 2));
    const std::size_t end = is_mark ? text.find(text[at + 1] == '%' ? "%}" : "}}", at) : std::string_view::npos;
    filled.append(text.substr(0, at)).push_back(end == std::string_view::npos ? '{' : '\1');
    text.remove_prefix(end == std::string_view::npos ? at + 1 : end + 2);
  }
  filled.append(text);
  std::string kept;
  for (const auto line : split(filled, '\n')) kept.append(trim(line).starts_with('\1') ? "" : line).push_back('\n');
  std::ranges::replace(kept, '\1', 'x');
  return kept;
}

SurveyedFile survey_broken_text(const std::string& text, const std::string& path, const api::YamlProblem& problem) {
  const bool has_header = text.contains("apiVersion") && text.contains("kind");
  const bool has_braces = has_template_marks(text);
  if (has_header) {
    // If its marks do not explain the error, it is a manifest with a mistake.
    const bool is_template = has_braces && !api::read_manifest_text(without_template_marks(text)).error;
    return is_template ? SurveyedFile{"it is a template", false, true} : SurveyedFile();
  }
  // Ansible has braces, CloudFormation has tags, and many tools allow comments in JSON.
  const bool is_other_syntax = has_braces || problem.kind == api::YamlProblem::Kind::kUnknownTag;
  const bool has_part_of_header = text.contains("apiVersion") || (text.contains("kind") && text.contains("metadata"));
  if (has_part_of_header || (!is_other_syntax && !to_lower(path).ends_with(".json")))
    return {"it has a syntax error in line " + std::to_string(problem.position.line), is_other_syntax, true};
  return {.why_skipped = kHasNoObject, .is_foreign = true, .is_invalid = true};
}

// Whether the first line that says anything is one of the header of an object.
bool begins_like_manifest(std::string_view text) {
  for (const auto whole : split(text, '\n')) {
    const std::string_view line = trim(whole, " \t\r{\"\xEF\xBB\xBF");
    const bool is_directive = has_template_marks(trim(whole).substr(0, 2));
    if (line.empty() || line.starts_with('#') || line.starts_with("---") || is_directive) continue;
    const std::string_view key = line.substr(0, line.find_first_of("\":"));
    return (key == "apiVersion" || key == "kind" || key == "metadata") && text.contains("apiVersion");
  }
  return false;
}

}  // namespace

bool has_manifest_extension(const std::string& path) {
  const std::string name = to_lower(path);
  return name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json");
}

SurveyedFile survey_text(const std::string& text, const std::string& path) {
  if (text.contains("kubeloop") && kind_of_text(text, path) == PathKind::kScenarios)
    return {.why_skipped = "it is a scenario; to run it, name it", .is_scenario = true};
  if (is_of_helmfile(path)) return {"Helmfile is not simulated; pass the output of `helmfile template`", true, true};
  api::YamlReading reading = api::read_manifest_text(text);
  if (reading.error) return survey_broken_text(text, path, *reading.error);
  const auto has_document = [&reading](const auto& test) {
    return std::ranges::any_of(reading.documents, test, &api::YamlDocument::value);
  };
  if (has_document(is_meant_for_a_cluster)) return {.documents = std::move(reading.documents)};
  if (has_document([](const json& value) { return api::text_at(value, "apiVersion").starts_with("ENC["); }))
    return {"SOPS has encrypted even its kind", true, true};
  if (has_document(has_object_as_member)) return {"its objects are in a list or below a key", true, true};
  if (has_document(is_patch)) return {"it looks like a patch, and no kustomization uses it", true, true};
  if (to_lower(fs::path(path).filename().string()).starts_with("kustomi"))
    return {"to be rendered, it must be named kustomization.yaml", false, true};
  const bool is_values = fs::path(path).filename().string().contains("values");
  const bool has_header = has_document(
      [is_values](const json& value) { return value.contains("apiVersion") || (is_values && value.contains("kind")); });
  SurveyedFile file{has_header ? "it configures another tool" : kHasNoObject,
                    has_header || has_document([](const json& value) { return value.contains("kind"); })};
  if (reading.documents.empty() || !reading.documents.front().value.is_object()) return file;
  for (const auto& member : reading.documents.front().value.items()) file.keys.push_back(member.key());
  return file;
}

SurveyedFile survey_other_file(const std::string& path) {
  constexpr std::size_t kBeginningBytes = 4096;
  constexpr auto kTemplateEndings = std::to_array<std::string_view>(
      {".tpl", ".tftpl", ".tmpl", ".template", ".gotmpl", ".j2", ".jinja", ".jinja2", ".jsonnet", ".libsonnet",
       ".cue"});
  SurveyedFile nothing{kIsNoYaml};
  if (std::error_code ignored; !fs::is_regular_file(path, ignored)) return nothing;
  if (is_of_helmfile(path)) return survey_text("", path);
  const std::string name = to_lower(fs::path(path).filename().string());
  const bool is_template = std::ranges::contains(kTemplateEndings, fs::path(name).extension().string());
  if (is_template && (name.contains("values") || name.starts_with("kustomization")))
    return {"it is a template", false, true};
  if (is_template || name.contains(".yaml") || name.contains(".yml")) {
    const std::string text = read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
    const bool has_header = text.contains("apiVersion") && text.contains("kind");
    return has_header ? SurveyedFile{"it is a template or a copy of a manifest", false, true} : nothing;
  }
  std::string beginning(kBeginningBytes, '\0');
  std::ifstream stream(path, std::ios::binary);
  stream.read(beginning.data(), kBeginningBytes);
  beginning.resize(static_cast<std::size_t>(stream.gcount()));
  if (!begins_like_manifest(beginning) || survey_text(beginning, path).is_foreign) return nothing;
  return {"it looks like a manifest, but its name does not end in .yaml", false, true};
}

}  // namespace kubeloop::simulator
