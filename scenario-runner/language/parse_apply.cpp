// Parses the steps `apply` and `diagnose`. Declared in parse.hpp.
#include <fmt/format.h>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

void note_lines(const Source& source, const std::string& pointer, const json& object, ApplyStep& step) {
  const std::string name = api::text_at(object, "kind") + "/" + api::text_at(object["metadata"], "name");
  const auto& positions = source.document.key_positions;
  const std::string inside = pointer + "/";
  step.lines[name] = source.line(pointer);
  for (auto at = positions.lower_bound(inside); at != positions.end() && at->first.starts_with(inside); ++at)
    step.lines[name + at->first.substr(pointer.size())] = at->second.line;
}

void add_written_manifest(Source& source, const std::string& pointer, const json& object, ApplyStep& step) {
  if (is_manifest_list(object)) return add_written_manifest(source, pointer + "/items", object["items"], step);
  if (object.is_array() && !pointer.empty()) {
    for (std::size_t i = 0; i < object.size(); ++i)
      add_written_manifest(source, fmt::format("{}/{}", pointer, i), object[i], step);
  } else if (object.contains("kind") && object.contains("apiVersion") &&
             api::member_of(object, "metadata").contains("name")) {
    step.objects.push_back(object);
    if (pointer.starts_with("/spec/")) note_lines(source, pointer, object, step);
  } else {
    source.fail("KL201", pointer, "a manifest needs apiVersion, kind and metadata.name");
  }
}

void add_manifest_files(Source& source, const json& value, const std::string& pointer, ApplyStep& step) {
  const auto names = applied_file_names(value);
  if (names.empty() || names.size() != value["file"].size() || value["file"].is_object())
    return source.fail("KL103", pointer, "\"file\" is the name of a file or a directory, or a list of them");
  for (const auto& name : names) {
    const std::string path = path_beside(source.path, name);
    const auto manifests = read_applied_manifests(path);
    if (!manifests)
      return source.fail(manifests.error().reason() == "Invalid" ? "KL402" : "KL401", pointer,
                         manifests.error().message());
    if (manifests->empty()) source.fail("KL403", pointer, path + ": contains no objects");
    for (const auto& manifest : *manifests) add_manifest(source, manifest, step);
  }
}

}  // namespace

void add_manifest(Source& source, const std::shared_ptr<const Manifest>& manifest, ApplyStep& step) {
  Source inner(manifest->path, manifest->document);
  add_written_manifest(inner, "", manifest->document.value, step);
  step.origins.resize(step.objects.size(), manifest);
  for (auto& finding : inner.findings()) {
    if (manifest->trace) {
      const bool lacks_version = finding.pointer.empty() && !manifest->document.value.contains("apiVersion");
      const auto [file, line] = origin_of_field(*manifest, lacks_version ? "/apiVersion" : finding.pointer).written;
      finding.path = file;
      finding.line = line;
      finding.column = 1;
    }
    source.add(std::move(finding));
  }
}

Step apply_step_of(ApplyStep apply, const std::string& space) {
  const auto shown = [](const json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); };
  Step step;
  for (json& object : apply.objects) {
    step.text += fmt::format("{}{} {}", step.text.empty() ? "apply " : ", ", shown(object["kind"]),
                             shown(object["metadata"]["name"]));
    if (space.empty() || !api::text_at(object["metadata"], "namespace").empty()) continue;
    if (const auto target = target_of(object); !target || target->resource.is_namespaced)
      object["metadata"]["namespace"] = space;
  }
  step.action = std::move(apply);
  return step;
}

std::optional<Deployer> parse_deployed_by(Source& source, Fields& fields) {
  if (!fields.has("deployedBy")) return std::nullopt;
  const auto deployer = parse_deployer(fields.text("deployedBy"));
  if (deployer) return *deployer;
  source.fail("KL103", fields.pointer("deployedBy"), deployer.error().message());
  return std::nullopt;
}

Step parse_apply(Source& source, const json& value, const std::string& pointer) {
  ApplyStep apply;
  if (value.contains("kind") || value.is_array()) {
    add_written_manifest(source, pointer, value, apply);
    return apply_step_of(std::move(apply), "");
  }
  Fields fields(source, value, pointer, "an apply step");
  const json *file = fields.get("file"), *written = fields.get("inline");
  const std::string space = fields.text("namespace");
  const auto deployer = parse_deployed_by(source, fields);
  fields.finish();
  if ((file == nullptr) == (written == nullptr)) {
    source.fail("KL107", pointer, R"(an apply step needs either "file" or "inline")");
  } else if (written != nullptr) {
    apply = std::get<ApplyStep>(parse_apply(source, *written, pointer + "/inline").action);
  } else {
    add_manifest_files(source, value, pointer + "/file", apply);
  }
  apply.deployer = deployer;
  return apply_step_of(std::move(apply), space);
}

Step parse_diagnose(Source& source, const json& value, const std::string& pointer) {
  Fields fields(source, value, pointer, "a diagnose step");
  DiagnoseStep diagnose;
  diagnose.quiet = fields.duration("quiet").value_or(diagnose.quiet);
  diagnose.within = fields.duration("within").value_or(diagnose.within);
  diagnose.may_fail = fields.boolean("mayFail");
  diagnose.ignored = parse_ignored_findings(source, fields);
  fields.finish();
  return {.text = "diagnose", .action = diagnose};
}

}  // namespace kubeloop::simulator
