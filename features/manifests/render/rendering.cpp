// Calls `helm template` and `kubectl kustomize`. Neither gets a kubeconfig.
#include "features/manifests/render/rendering.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/launcher/process.hpp"
#include "features/manifests/render/helm_release.hpp"
#include "features/manifests/render/memory_files.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/confidential_files.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

constexpr auto kRenderingTimeout = std::chrono::minutes(2);
constexpr const char* kRendererFailed = "RendererFailed";  // the reason of an error that the program has printed

bool names_standard_input(const std::string& name) {
  return name == "-" || name == "/dev/stdin" || name == "/dev/fd/0" || name == "/proc/self/fd/0";
}

// Later calls get the same text.
Result<std::string> piped_text(const std::string& name) {
  return read_user_file(names_standard_input(name) ? "-" : name);
}

// As for Helm, one option may name several, with commas. Quotes are left to Helm.
std::vector<std::string> values_files(const CheckRequest& request) {
  std::vector<std::string> names;
  for (const auto& option : request.manifests.values) {
    if (option.contains('"')) {
      names.push_back(option);
    } else {
      for (const auto name : split(option, ',')) names.emplace_back(name);
    }
  }
  return names;
}

// All that Helm gets as values, and may quote in an error.
void note_values_of_chart(const std::string& path, const CheckRequest& request) {
  note_chart(path);
  for (const auto& name : values_files(request)) {
    const std::string file(trim(name, "\""));
    note_values_file((is_piped(file) ? piped_text(file) : read_user_file(file)).value_or(""));
  }
  note_helm_options(request.manifests.helm_options);
}

std::vector<std::string> helm_command(const std::string& path, const CheckRequest& request, const ChartTarget& target,
                                      const std::vector<std::string>& values) {
  const ManifestOptions& options = request.manifests;
  std::vector<std::string> words = {"helm", "template", "--include-crds", "--kube-version=" + target.release.version(),
                                    "--namespace=" + (options.namespace_.empty() ? "default" : options.namespace_)};
  const auto serve = [&](const std::string& version, const std::string& kind) {
    words.push_back(fmt::format("--api-versions={0},{0}/{1}", version, kind));
  };
  for (const auto& kind : api::Schema::of(target.release)->kinds()) serve(kind->api_version(), kind->kind);
  for (const auto& object : target.objects) {
    const auto& spec = api::member_of(object, "spec");
    for (const auto& version : api::member_of(spec, "versions")) {
      if (api::member_of(version, "served") != true) continue;
      serve(api::text_at(spec, "group") + "/" + api::text_at(version, "name"),
            api::text_at(api::member_of(spec, "names"), "kind"));
    }
  }
  if (target.revision > 1) words.emplace_back("--is-upgrade");
  for (const auto& file : values) words.push_back("--values=" + file);
  words.insert(words.end(), options.helm_options.begin(), options.helm_options.end());
  for (const auto& setting : request.settings) words.push_back("--set=" + setting);
  words.insert(words.end(), {"--", options.release_name.empty() ? "release-name" : options.release_name, path});
  return words;
}

Result<std::string> rendered_text(const std::string& path, const CheckRequest& request,
                                  const std::vector<std::string>& words) {
  ProgramCall call;
  call.command = words;
  const auto& options = request.manifests.kustomize_options;
  if (words[1] == "kustomize") call.command.insert(call.command.end(), options.begin(), options.end());
  call.environment["KUBECONFIG"] = "/dev/null";
  call.folder = ".";
  call.within = kRenderingTimeout;
  call.max_output = api::kMaxManifestBytes;
  auto end = request.run_program(call);
  const auto failed = [&](std::string_view why) {
    return failure(400, "BadRequest", fmt::format("{}: `{} {}` {}", path, words[0], words[1], why));
  };
  if (!end && end.error().code() == 404) return failed("is needed, but " + words[0] + " is not in PATH");
  if (!end) return failure(end.error());
  if (end->is_timed_out) return failed(fmt::format("has not finished in {} minutes", kRenderingTimeout.count()));
  if (end->exit_code != 0) {
    return failure(400, kRendererFailed,
                   fmt::format("{}: `{} {}` has failed:\n{}", path, words[0], words[1], trim(end->err)));
  }
  if (end->bytes_dropped > 0) return failed(fmt::format("prints more than {} MiB", api::kMaxManifestBytes >> 20));
  return std::move(end->out);
}

// For `buildMetadata: [managedByLabel]`, the Kustomize in kubectl writes a version that is no valid label. That of
// Flux and Argo CD has a number.
std::string with_valid_kustomize_version(std::string text) {
  constexpr std::string_view kLabel = "app.kubernetes.io/managed-by: kustomize-(devel)";
  for (auto at = text.find(kLabel); at != std::string::npos; at = text.find(kLabel, at))
    text.replace(at, kLabel.size(), "app.kubernetes.io/managed-by: kustomize-devel");
  return text;
}

// Helm does not get our standard input, and a pipe would be empty for a second chart. So it gets copies.
Result<std::string> rendered_chart(const std::string& path, const CheckRequest& request, const ChartTarget& target) {
  std::vector<std::string> values = values_files(request);
  MemoryFiles copies;
  for (auto& name : values) {
    if (!is_piped(name)) continue;
    const auto text = piped_text(name);
    if (!text) return text;
    const auto copy = copies.add(*text);
    if (!copy) return copy;
    name = *copy;
  }
  std::string chart = path;
  if (target.revision > 1) {
    const auto archive = chart_at_revision(path, target.revision, request);
    if (archive) chart = copies.add(*archive).value_or(path);
    if (chart == path) request.print_line("note: " + path + " cannot be packaged, so .Release.Revision stays 1");
  }
  return rendered_text(path, request, helm_command(chart, request, target, values));
}

// With --debug, Helm prints what it has rendered even if that is no valid YAML.
std::string invalid_output_of_chart(const std::string& path, const CheckRequest& request, const ChartTarget& target) {
  std::string output;
  CheckRequest debugging = request;
  debugging.run_program = [&](ProgramCall call) {
    call.command.insert(call.command.begin() + 2, "--debug");
    auto end = request.run_program(call);
    if (end) output = end->out;
    return end;
  };
  const auto valid = rendered_chart(path, debugging, target);
  return valid ? *valid : output;
}

}  // namespace

Result<std::vector<std::string>> read_piped_values(const CheckRequest& request) {
  std::vector<std::string> empty;
  for (const auto& name : values_files(request)) {
    if (!is_piped(name)) continue;
    const bool has_piped_manifests = std::ranges::any_of(request.files, names_standard_input) ||
                                     std::ranges::any_of(request.manifests.next, names_standard_input);
    if (names_standard_input(name) && has_piped_manifests)
      return failure(400, "BadRequest", "standard input can have either values or manifests, not both");
    const auto text = piped_text(name);
    if (!text) return failure(text.error());
    if (trim(*text).empty()) empty.push_back(name);
  }
  return empty;
}

Result<Manifests> render_manifests(const Package& package, const CheckRequest& request, const ChartTarget& target,
                                   const ManifestWarning& warn) {
  const std::string& path = package.path;
  std::string kustomization = package.kind == PathKind::kChart ? "" : package.marker;
  kustomization.empty() ? note_values_of_chart(path, request)
                        : note_kustomization(fs::absolute(kustomization).parent_path());
  const auto text =
      kustomization.empty()
          ? rendered_chart(path, request, target)
          : rendered_text(path, request, {"kubectl", "kustomize", fs::absolute(kustomization).parent_path()});
  Rendering rendering{package, values_files(request), request.deployed_from};
  std::erase_if(rendering.values_files, is_piped);
  if (text) return parse_rendered(kustomization.empty() ? *text : with_valid_kustomize_version(*text), rendering, warn);
  if (text.error().reason() != kRendererFailed) return failure(text.error());
  return failure(place_rendering_error(text.error(), rendering, warn,
                                       [&] { return invalid_output_of_chart(path, request, target); }));
}

bool is_piped(const std::string& name) {
  std::error_code ignored;
  return names_standard_input(name) || fs::is_fifo(name, ignored);
}

}  // namespace kubeloop::simulator
