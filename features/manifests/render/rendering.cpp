// Calls `helm template` and `kubectl kustomize`. Neither gets a kubeconfig.
#include "features/manifests/render/rendering.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "clusters/flow/confidential_inputs.hpp"
#include "clusters/launcher/process.hpp"
#include "features/manifests/find/application_inputs.hpp"
#include "features/manifests/render/helm_release.hpp"
#include "features/manifests/render/linked_copy.hpp"
#include "features/manifests/render/memory_files.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/confidential_files.hpp"
#include "scenario-runner/language/host_access.hpp"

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
  words.push_back(concatenated({"--api-versions=", kFirstServedVersion}));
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
    std::string errors;
    for (const auto line : split(end->err, '\n'))
      errors += line.contains("found symbolic link") ? "" : concatenated({line, "\n"});
    return failure(400, kRendererFailed,
                   fmt::format("{}: `{} {}` has failed:\n{}", path, words[0], words[1], trim(errors)));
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

// As `helm dependency update` does for the repositories "file://". `chart` is the real one that `place` stands for.
Result<void> add_local_dependencies(const std::string& chart, const std::string& place, const CheckRequest& request,
                                    LinkedCopy& links) {
  constexpr std::size_t kLongestPlace = 2000;
  if (place.size() > kLongestPlace) return failure(400, "BadRequest", shown_path(chart) + ": it depends on itself");
  for (const auto& [name, path, is_present] : dependencies_of_chart(chart)) {
    if (is_present || path.empty() || !is_chart(path)) continue;
    if (!request.allows_host_access && (!repository_around({chart}).contains(path) || outward_chart_link(path)))
      return failure(
          host_access_refusal(shown_path(chart) + ": its dependency " + name + " leads out of the repository"));
    const std::string inner = fmt::format("{}/charts/local-{:x}", place, fnv1a(path));
    auto done = links.replace(inner, path);
    if (done) done = add_local_dependencies(path, inner, request, links);
    if (!done) return done;
  }
  return {};
}

// A template can read any file below its chart, and those of Git can hold credentials.
Result<void> hide_git_files(const std::string& chart, LinkedCopy& links) {
  std::vector<std::string> hidden;
  std::error_code error;
  std::size_t budget = kMaxRepositoryEntries;
  const std::string seen = links.path_of(chart);
  for (fs::recursive_directory_iterator entry(seen, fs::directory_options::follow_directory_symlink, error), end;
       !error && entry != end && --budget > 0; entry.increment(error)) {
    if (entry->path().filename() != ".git") continue;
    entry.disable_recursion_pending();
    hidden.push_back(chart + entry->path().string().substr(seen.size()));
  }
  for (const std::string& path : hidden) {
    if (auto done = links.replace(path, ""); !done) return done;
  }
  return {};
}

// Whether Helm's output has a built-in kind in a version that the cluster does not serve.
bool has_unserved_version(const std::string& text, const ChartTarget& target) {
  const auto& kinds = api::Schema::of(target.release)->kinds();
  return std::ranges::any_of(split(text, '\n'), [&kinds](std::string_view line) {
    constexpr std::string_view kKey = "apiVersion:";
    if (!line.starts_with(kKey)) return false;
    const std::string version(trim(line.substr(kKey.size()), " \r\"'"));
    return !api::is_custom_group(api::group_of(version)) &&
           std::ranges::none_of(kinds, [&](const auto& kind) { return kind->api_version() == version; });
  });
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
  const std::string top = normal_path(path);
  LinkedCopy links(top);
  auto done = add_local_dependencies(top, top, request, links);
  if (done) done = hide_git_files(top, links);
  if (done && target.drops_default_values) done = links.replace(top + "/values.yaml", "");
  if (!done) return failure(done.error());
  const std::string chart = links.path_of(top) == top ? path : links.path_of(top);
  const auto render = [&](const std::string& input) {
    auto text = rendered_text(path, request, helm_command(input, request, target, values));
    if (!text) text.error().message() = links.with_original_paths(text.error().message());
    return text;
  };
  // Packaging costs as much as rendering, so it is done only where the cluster makes a difference.
  if (target.revision == 1 && (!target.can_look_up || target.objects.empty() || !chart_may_look_up(chart))) {
    auto text = render(chart);
    if (!text || !has_unserved_version(*text, target)) return text;
  }
  const auto archive = chart_for_cluster(chart, target, request);
  if (!archive) request.print_line("note: " + path + " cannot be packaged, so it sees revision 1, and no cluster");
  return render(archive ? copies.add(*archive).value_or(chart) : chart);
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
