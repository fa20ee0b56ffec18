// kubectl diff: applies manifests in a dry run on the server, and prints the changes as `diff -u -N` does.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/line_diff.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr std::int64_t kMaxComparedLines = 4000;  // of both versions; unified_diff() cannot pause
constexpr int kDiffErrorCode = 2;                 // 1 means that there are differences

Json object_after_apply(Invocation& run, Target target, const Json& live) {
  const bool is_on_server = run.flags.is_on("server-side");
  const auto query = run.write_query(is_on_server ? "kubectl" : "kubectl-client-side-apply") + "&dryRun=All";
  if (is_on_server) {
    const char* force = run.flags.is_on("force-conflicts") ? "&force=true" : "";
    return run.api.patch(target.path() + query + force, "apply", target.manifest);
  }
  if (live.is_null()) {
    target.manifest["metadata"].erase("resourceVersion");
    return run.api.write("POST", target.collection_path() + query, target.manifest);
  }
  // The last applied manifest has this field, and without it here the patch would remove all annotations.
  target.manifest["metadata"].emplace("annotations", Json::object());
  return send_client_apply(run, target, live, query);
}

void mask_secret_values(Json& before, Json& after) {
  const Json old_data = json_at(before, "data"), new_data = json_at(after, "data");
  const auto mask = [](Json& object, const Json& own, const Json& other, const char* changed) {
    for (const auto& [key, value] : own.items())
      object["data"][key] = other.contains(key) && other[key] != value ? changed : "***";
  };
  mask(before, old_data, new_data, "*** (before)");
  mask(after, new_data, old_data, "*** (after)");
}

// Without the last line break; empty for null.
std::string compared_text(const Invocation& run, Json object) {
  if (object.is_null()) return "";
  if (!run.flags.is_on("show-managed-fields")) object["metadata"].erase("managedFields");
  std::string text = api::to_yaml(object);
  text.pop_back();
  return text;
}

// The hunks; "" if nothing would change.
std::string hunks_of_apply(Invocation& run, const Target& target) {
  Json live = run.api.find(target.path());
  Json merged = object_after_apply(run, target, live);
  if (target.kind.name == "Secret") mask_secret_values(live, merged);
  const std::string before = compared_text(run, live), after = compared_text(run, merged);
  if (before == after) return "";
  if (before.empty()) {
    const auto lines = split(after, '\n');
    std::string hunk = fmt::format("@@ -0,0 +1,{} @@\n", lines.size());
    for (auto line : lines) hunk += concatenated({"+", line, "\n"});
    return hunk;
  }
  const auto lines = std::ranges::count(before, '\n') + std::ranges::count(after, '\n');
  if (lines > kMaxComparedLines)
    give_up(fmt::format("kubeloop: {} differs, but has too many lines to be compared", target.label()));
  run.shell.scan(static_cast<std::size_t>(lines * lines));
  return unified_diff(before, after);
}

void print_differences(Invocation& run, const Words& words) {
  if (!run.shell.variable("KUBECTL_EXTERNAL_DIFF").empty())
    give_up("kubeloop: KUBECTL_EXTERNAL_DIFF is not simulated; unset it");
  if (run.flags.is_on("force-conflicts") && !run.flags.is_on("server-side"))
    give_up("--force-conflicts only works with --server-side");
  std::map<std::string, std::string> by_file;
  for (const auto& target : required_manifests(run, words, "diff")) {
    const std::string group = target.kind.group.empty() ? "" : target.kind.group + ".";
    by_file[fmt::format("{}{}.{}.{}.{}", group, target.kind.version, target.kind.name, target.namespace_,
                        target.name)] = hunks_of_apply(run, target);
  }
  if (run.exit_code != 0) {
    run.exit_code = kDiffErrorCode;
    return;
  }
  std::string time = api::format_time(run.shell.process().wall());
  std::ranges::replace(time, 'T', ' ');
  time.replace(time.size() - 1, 1, ".000000000 +0000");
  const auto folder = run.shell.container().rng.below(1U << 31);
  for (const auto& [file, hunks] : by_file) {
    if (hunks.empty()) continue;
    run.shell.print(
        fmt::format("diff -u -N /tmp/LIVE-{0}/{1} /tmp/MERGED-{0}/{1}\n--- /tmp/LIVE-{0}/{1}\t{2}\n"
                    "+++ /tmp/MERGED-{0}/{1}\t{2}\n{3}",
                    folder, file, time, hunks));
    run.exit_code = 1;
  }
}

}  // namespace

void diff_files(Invocation& run, const Words& words) {
  if (const auto refusal = refusal_of([&] { print_differences(run, words); }))
    run.exit_code = run.shell.fail(refusal->text, kDiffErrorCode);
}

}  // namespace kubeloop::kubelet_sim::kubectl
