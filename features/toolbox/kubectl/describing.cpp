// kubectl describe: finds the objects, also by the beginning of their names. describe/ has the layouts.
#include <fmt/format.h>

#include "features/toolbox/kubectl/describe/describe.hpp"
#include "features/toolbox/kubectl/listing.hpp"
#include "features/toolbox/kubectl/verbs.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

Json objects_to_describe(Invocation& run, const Target& target) {
  if (!target.name.empty() || !target.file.empty()) return Json::array({run.api.get(target.path())});
  Json list = list_in_chunks(run, target.collection_path() + run.list_query());
  return items_of_kind(list, target.kind);
}

std::string described(Invocation& run, const Json& object) {
  constexpr std::size_t kScansPerByte = 20;
  run.shell.take_step();
  const auto lookup = [&](const std::string& target) { return run.api.get(target); };
  std::string text =
      describe::description_of(object, run.flags.is_on("show-events", true), run.shell.process().wall(), lookup);
  run.shell.scan(text.size() * kScansPerByte);
  return text;
}

// Returns whether any name begins with that of the target.
bool describe_by_prefix(Invocation& run, const Target& target) {
  bool is_found = false;
  for (const Json& object : objects_to_describe(run, {target.kind, target.namespace_})) {
    if (!text_at(object, "metadata.name").starts_with(target.name)) continue;
    is_found = true;
    run.shell.print(described(run, object) + "\n");
  }
  return is_found;
}

}  // namespace

void describe_objects(Invocation& run, const Words& words) {
  if (words.empty() && !run.flags.names_manifests()) {
    give_up(
        "You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of "
        "supported resources.");
  }
  const auto targets = run.targets(words, true);
  const bool may_be_prefix = words.size() == 2 && targets.size() == 1;
  std::vector<Refusal> refusals;  // printed after the output
  std::size_t printed = 0;
  for (const auto& target : targets) {
    Json objects;
    auto refusal = refusal_of([&] { objects = objects_to_describe(run, target); });
    if (refusal && refusal->code == 404 && may_be_prefix && describe_by_prefix(run, target)) return;
    if (refusal) refusals.push_back(*refusal);
    for (const Json& object : objects) {
      refusal = refusal_of([&] {
        const std::string text = described(run, object);
        run.shell.print(printed++ == 0 ? text : "\n\n" + text);
      });
      if (refusal && (refusals.empty() || refusals.back().text != refusal->text)) refusals.push_back(*refusal);
    }
  }
  for (const auto& refusal : refusals) run.exit_code = run.shell.fail(refusal.text);
  if (printed > 0 || run.exit_code != 0) return;
  run.shell.fail(run.namespace_().empty() ? "No resources found"
                                          : fmt::format("No resources found in {} namespace.", run.namespace_()));
}

}  // namespace kubeloop::kubelet_sim::kubectl
