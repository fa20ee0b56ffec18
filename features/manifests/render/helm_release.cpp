// Both need the chart's files as Helm reads them, after .helmignore. `helm package` gives exactly those.
#include "features/manifests/render/helm_release.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/manifests/find/repository.hpp"
#include "features/manifests/provided/references.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/archive/gzip.hpp"
#include "libs/os/archive/tar_header.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxChartBytes = 100 << 20;  // Helm's own limit, after decompression
constexpr std::size_t kMaxReleaseBytes = 1 << 20;  // of a Secret
constexpr std::size_t kMaxPackedRelease = kMaxReleaseBytes / 4 * 3;  // before base64

Result<std::string> packaged_chart(const std::string& path, const CheckRequest& request) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (!fs::is_directory(path, error)) return read_user_bytes(path, {kMaxChartBytes});
  std::string directory = (fs::temp_directory_path(error) / "kubeloop-chart-XXXXXX").string();
  if (error || mkdtemp(directory.data()) == nullptr)
    return failure(500, "InternalError", "a temporary directory cannot be created");
  ProgramCall call;
  call.command = {"helm", "package", "--destination=" + directory, "--", path};
  call.environment["KUBECONFIG"] = "/dev/null";
  call.folder = ".";
  call.within = std::chrono::minutes(2);
  const auto end = request.run_program(call);
  Result<std::string> packed = failure(400, "BadRequest", "`helm package` has failed");
  if (const fs::directory_iterator file(directory, error); end && end->exit_code == 0 && file != fs::end(file))
    packed = read_user_bytes(file->path().string(), {kMaxChartBytes});
  fs::remove_all(directory, error);
  return packed;
}

// Whether the files of a directory, but for its subcharts, have more than `bytes`. True for an archive.
bool chart_may_exceed(const std::string& path, std::size_t bytes) {
  namespace fs = std::filesystem;
  std::error_code error;
  std::size_t sum = 0;
  for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
    if (entry.depth() == 0 && entry->path().filename() == "charts") entry.disable_recursion_pending();
    if (std::error_code ignored; entry->is_regular_file(ignored)) sum += entry->file_size(ignored);
    if (sum > bytes) return true;
  }
  return static_cast<bool>(error);
}

// What `lookup` returns, by API version, kind, namespace and name, for the kinds that `text` mentions.
nlohmann::json objects_to_look_up(const std::vector<nlohmann::json>& objects, std::string_view text) {
  nlohmann::json all = nlohmann::json::object();
  for (nlohmann::json object : with_namespaces(objects)) {
    const std::string kind = api::text_at(object, "kind");
    if (!text.contains(kind)) continue;
    const nlohmann::json plain = api::member_of(object, "stringData");
    for (const auto& entry : plain.items()) {
      if (entry.value().is_string())
        object["data"][entry.key()] = crypto::base64_encode(entry.value().get<std::string>());
    }
    object.erase("stringData");
    auto& of_kind = all[api::text_at(object, "apiVersion")][kind];
    const std::string space = text_at(object, {"metadata", "namespace"});
    of_kind[space][text_at(object, {"metadata", "name"})] = object;
    of_kind[space][""]["items"].push_back(object);
    if (!space.empty()) of_kind[""][""]["items"].push_back(object);
  }
  return all;
}

// Turns each `lookup A B C D` into `dig A B C D (dict) OBJECTS`, since `helm template` asks no cluster.
std::string with_answered_lookups(std::string text, const std::vector<nlohmann::json>& objects) {
  constexpr std::string_view kCall = "lookup ";
  for (auto at = text.find(kCall); at != std::string::npos; at = text.find(kCall, at + 1)) {
    const std::size_t open = text.rfind("{{", at);
    if (open == std::string::npos || text.find("}}", open) < at || !std::string_view("{( =").contains(text[at - 1]) ||
        !std::string_view("\"$.(").contains(text[at + kCall.size()]))
      continue;
    std::size_t end = at;
    bool is_quoted = false;
    for (int depth = 0; end < text.size(); ++end) {
      is_quoted = is_quoted != (text[end] == '"');
      if (is_quoted) continue;
      if (depth == 0 && (std::string_view(")|}").contains(text[end]) || text.compare(end, 3, " -}") == 0)) break;
      depth += static_cast<int>(text[end] == '(') - static_cast<int>(text[end] == ')');
    }
    const std::string found = crypto::base64_encode(api::json_text(objects_to_look_up(objects, text)));
    text.insert(end, fmt::format(R"( (dict) (b64dec "{}" | fromJson))", found)).replace(at, kCall.size(), "dig ");
  }
  return text;
}

// The templates of a chart share one context, all charts share .Release, and Helm renders the deepest path first. So
// one more template can change them for all others.
constexpr const char* kClusterTemplate = R"({{- define "kubeloop.capabilities" }}
{{- $all := .Capabilities.APIVersions }}{{ $kube := .Capabilities.KubeVersion }}{{ $version := $kube.Version }}
{{- $kube = dict "Version" $version "GitVersion" $version "Major" $kube.Major "Minor" $kube.Minor }}
{{- $served := dict "KubeVersion" $kube "HelmVersion" .Capabilities.HelmVersion }}
{{- range $i, $one := $all }}{{ if eq $one "FIRST" }}{{ $_ := set $served "APIVersions" (slice $all $i) }}{{ end }}
{{- end }}{{ $_ := set . "Capabilities" $served }}
{{- range .Subcharts }}{{ include "kubeloop.capabilities" . }}{{ end }}{{ end }}
{{- include "kubeloop.capabilities" . }}{{ $_ := set .Release "Revision" REVISION -}})";

}  // namespace

bool chart_may_look_up(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(path, fs::directory_options::follow_directory_symlink, error), end;
       !error && entry != end; entry.increment(error)) {
    const std::string file = entry->path();
    if (file.ends_with(".tgz") || (file.contains("/templates/") && text_of_repository_file(file).contains("lookup ")))
      return true;
  }
  return static_cast<bool>(error);
}

Result<std::string> chart_for_cluster(const std::string& path, const ChartTarget& target, const CheckRequest& request) {
  constexpr int kDepth = 36;
  const auto packed = packaged_chart(path, request);
  const auto tar = packed ? archive::gunzip(*packed, kMaxChartBytes) : packed;
  if (!tar) return tar;
  const auto entries = kubelet_sim::tar_entries(*tar);
  if (!entries) return failure(400, "BadRequest", std::string(entries.error()));
  std::string name = "c/templates/";
  for (int level = 0; level < kDepth; ++level) name += "z/";
  const std::string text = kubelet_sim::replace_all(kClusterTemplate, "REVISION", std::to_string(target.revision));
  std::string changed = kubelet_sim::tar_entry_bytes({.name = name + "cluster.yaml"},
                                                     kubelet_sim::replace_all(text, "FIRST", kFirstServedVersion));
  for (const auto& [header, data] : *entries) {
    const bool may_look_up = target.can_look_up && header.name.contains("/templates/");
    changed += kubelet_sim::tar_entry_bytes(
        header, may_look_up ? with_answered_lookups(std::string(data), target.objects) : std::string(data));
  }
  return archive::gzip(changed + std::string(2 * kubelet_sim::kTarBlock, '\0'));
}

// The Secret has the release as JSON, compressed and in base64. The release has the manifests, and the chart's files
// but not those of its subcharts: values.yaml as data, and the others in base64.
std::optional<FileFinding> oversized_release(const std::string& path, const Manifests& manifests,
                                             const CheckRequest& request) {
  std::string release;
  for (const auto& manifest : manifests) {
    if (!manifest->chart.empty()) release += api::json_text(manifest->document.value);
  }
  if (release.size() < kMaxPackedRelease && !chart_may_exceed(path, (kMaxPackedRelease - release.size()) / 4 * 3))
    return std::nullopt;
  // Helm has just rendered this chart, so it can be read. If not, only its size stays unknown.
  const auto packed = packaged_chart(path, request);
  const auto tar = packed ? archive::gunzip(*packed, kMaxChartBytes) : packed;
  if (!tar)
    return FileFinding{FindingRule::kNotChecked, path, 1, "its release may be too large: " + tar.error().message(), ""};
  const auto entries = kubelet_sim::tar_entries(*tar);
  std::pair<std::size_t, std::string> largest;
  for (const auto& [header, data] : entries.value_or(std::vector<kubelet_sim::TarEntry>())) {
    const std::string name = header.name.substr(header.name.find('/') + 1);
    if (name.starts_with("charts/")) continue;
    release += name == "values.yaml" ? std::string(data) : crypto::base64_encode(data);
    largest = std::max(largest, {data.size(), name});
  }
  if (release.size() < kMaxPackedRelease) return std::nullopt;
  const std::size_t bytes = archive::gzip(release).size() / 3 * 4;
  if (bytes <= kMaxReleaseBytes) return std::nullopt;
  std::error_code ignored;
  const bool is_directory = std::filesystem::is_directory(path, ignored);
  return FileFinding{
      FindingRule::kDeployTool,
      is_directory ? (std::filesystem::path(path) / largest.second).lexically_normal().string() : path,
      1,
      fmt::format("Helm 3 and 4 store the chart and its manifests in a Secret, which would have {} KiB: \"Too long: "
                  "may not be more than {} bytes\". The largest file is {}, with {} KiB",
                  bytes >> 10, kMaxReleaseBytes, largest.second, largest.first >> 10),
      "list the files that the chart does not need in .helmignore, or move large ones out of the chart",
      false};
}

}  // namespace kubeloop::simulator
