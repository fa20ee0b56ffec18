// kubectl edit and certificate.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

void save_edited(Invocation& run, const Target& target, const Json& before, const std::string& path) {
  auto after = read_yaml(run.shell, read_file(run.shell, path), path);
  if (after.empty() || after[0] == before) return void(run.shell.fail("Edit cancelled, no changes made."));
  for (const char* field : {"apiVersion", "kind", "metadata.name"}) {
    if (json_at(after[0], field) != json_at(before, field))
      give_up("At least one of apiVersion, kind and name was changed");
  }
  record_command(run, after[0]);
  if (run.flags.is_on("save-config")) api::note_as_applied(after[0]);
  const Json result = run.api.patch(target.path() + validated_query(run, "kubectl-edit"), "merge",
                                    merge_difference(before, after[0]));
  run.report(target, result, "edited");
}

// The text, with the problem in place of the comment at its top.
std::string with_problem_on_top(std::string_view text, std::string_view problem) {
  while (text.starts_with('#') && text.contains('\n')) text.remove_prefix(text.find('\n') + 1);
  std::string top = "# Correct the object below, or close the file unchanged to cancel the edit.\n";
  for (const auto line : split(problem, '\n')) top += concatenated({"# ", line, "\n"});
  return top.append(text);
}

void edit_object(Invocation& run, const Target& target) {
  Shell& shell = run.shell;
  Json before = target.manifest;
  before["metadata"].erase("managedFields");
  const std::string format = run.flags.value("output", "yaml");
  if (format != "yaml" && format != "json") give_up("the flag 'output' must be one of yaml|json");
  const auto path = fmt::format("/tmp/kubectl-edit-{}.{}", shell.container().rng.below(1U << 31), format);
  std::string text = format == "json"
                         ? json_text(before, 4) + "\n"
                         : "# Change the object below. An empty file cancels the edit.\n" + api::to_yaml(before);
  const std::string editor = shell.value_of("KUBE_EDITOR").value_or(shell.value_of("EDITOR").value_or("vi"));
  for (;;) {
    if (!shell.write_file(path, text)) give_up("the object cannot be written to a file");
    if (shell.run({"sh", "-c", concatenated({editor, " ", path})}) != 0)
      give_up("there was a problem with the editor \"" + editor + "\"");
    const auto refusal = refusal_of([&] { save_edited(run, target, before, path); });
    if (!refusal) return void(shell.remove_file(path));
    // A person gets the file again, for as long as they change it.
    const std::string edited = read_file(shell, path);
    if (!shell.input()->is_terminal || format == "json" || edited == text) {
      shell.fail(refusal->text + "\nA copy of your changes has been stored to \"" + path + "\"");
      give_up("Edit cancelled, no valid changes were saved.");
    }
    text = with_problem_on_top(edited, refusal->text);
  }
}

void decide_requests(Invocation& run, Words words, const std::string& type, const std::string& verb,
                     const std::string& done) {
  if (words.empty() && !run.flags.names_manifests())
    give_up("one or more CSRs must be specified as <name> or -f <filename>");
  if (!words.empty() && !words[0].contains('/')) words.insert(words.begin(), "certificatesigningrequests");
  run.for_each_object(words, [&](const Target& target) {
    Json request = target.manifest;
    Json& conditions = request["status"]["conditions"];
    if (std::none_of(conditions.begin(), conditions.end(),
                     [&](const Json& one) { return text_at(one, "type") == type; })) {
      conditions.push_back({{"type", type},
                            {"status", "True"},
                            {"reason", "Kubectl" + verb},
                            {"message", "This CSR was " + done + " by kubectl certificate " + to_lower(verb) + "."},
                            {"lastUpdateTime", api::format_time(run.shell.process().wall())}});
      request = run.api.write("PUT", target.path() + "/approval", request);
    }
    report_typed(run, target, request, done);
  });
}

}  // namespace

void edit_objects(Invocation& run, const Words& words) {
  run.for_each_object(words, [&](const Target& target) { edit_object(run, target); });
}

void approve_certificates(Invocation& run, const Words& words) {
  decide_requests(run, words, "Approved", "Approve", "approved");
}

void deny_certificates(Invocation& run, const Words& words) {
  decide_requests(run, words, "Denied", "Deny", "denied");
}

}  // namespace kubeloop::kubelet_sim::kubectl
