// kubectl get: as the server's Tables or as objects, once or as a watch.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/listing.hpp"
#include "features/toolbox/kubectl/printing.hpp"
#include "features/toolbox/kubectl/tables.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

bool is_watch_wanted(const Flags& flags) {
  return flags.is_on("watch") || flags.is_on("watch-only");
}

bool is_table_wanted(const Flags& flags) {
  const std::string output = flags.value("output");
  return output == "wide" || (output.empty() && flags.value("template").empty());
}

std::string accepted_by_get(const Flags& flags) {
  return is_table_wanted(flags) && flags.is_on("server-print", true) ? kAcceptTable : kAcceptObjects;
}

void check_flags_of_kubectl_get(const Flags& flags, const Words& words) {
  const std::string output = flags.value("output");
  if (flags.has("raw")) {
    if (!words.empty()) give_up("arguments may not be passed when --raw is specified");
    if (is_watch_wanted(flags) || flags.has("selector"))
      give_up("--raw may not be specified with other flags that filter the server request or alter the output");
    if (!output.empty()) give_up("--raw and --output are mutually exclusive");
  } else if (words.empty() && !flags.names_manifests()) {
    const std::string text =
        "You must specify the type of resource to get. Use \"kubectl api-resources\" for a complete list of supported "
        "resources.\n\nerror: Required resource not specified.\n"
        "Use \"kubectl explain <resource>\" for a detailed description of that resource (e.g. kubectl explain pods).\n"
        "See 'kubectl get -h' for help and examples";
    throw Refusal{text, 0, text};
  }
  if (flags.is_on("show-labels") && !output.empty() && output != "wide")
    give_up(fmt::format("--show-labels option cannot be used with {} printer", output));
  if (flags.is_on("output-watch-events") && !is_watch_wanted(flags))
    give_up("--output-watch-events option can only be used with --watch or --watch-only");
}

// The object, list or Table.
Json response_for(Invocation& run, const Target& target) {
  const std::string subresource = run.flags.value("subresource"), accept = accepted_by_get(run.flags);
  const bool needs_objects = run.flags.has("sort-by") && accept == kAcceptTable;
  const std::string query = run.list_query(needs_objects ? "includeObject=Object" : "");
  if (target.name.empty() && target.file.empty()) {
    if (!subresource.empty()) give_up("subresource cannot be used when bulk resources are specified");
    return list_in_chunks(run, target.collection_path() + query, accept);
  }
  return run.api.get(target.path() + (subresource.empty() ? "" : "/" + http::url_encode(subresource)) + query, accept);
}

struct GetResults {
  std::vector<std::pair<const Target*, Json>> responses;
  std::vector<Refusal> refusals;  // printed after the output
};

GetResults results_for(Invocation& run, const std::vector<Target>& targets) {
  GetResults results;
  for (const auto& target : targets) {
    run.shell.take_step();
    const auto refusal = refusal_of([&] { results.responses.emplace_back(&target, response_for(run, target)); });
    if (!refusal || (refusal->code == 404 && run.flags.is_on("ignore-not-found"))) continue;
    if (refusal->code == 0) throw Refusal(*refusal);  // the next request would fail in the same way
    results.refusals.push_back(*refusal);
  }
  return results;
}

[[noreturn]] void refuse_sorting_field(const Flags& flags) {
  const std::string path = flags.value("sort-by");
  give_up(fmt::format("couldn't find any field with path \"{{.{}}}\" in the list of objects", trim(path, "{.}")));
}

// As in kubectl, --sort-by fails for several Tables, and hides the rows of a Table in which it finds nothing.
void print_as_tables(Invocation& run, GetResults& results) {
  auto& responses = results.responses;
  if (responses.size() > 1 && !run.flags.value("sort-by").empty()) refuse_sorting_field(run.flags);
  const auto differs = [](const auto& one, const auto& other) {
    return one.first->kind.api_version() != other.first->kind.api_version() ||
           one.first->kind.name != other.first->kind.name;
  };
  const bool shows_kind = std::ranges::adjacent_find(responses, differs) != responses.end();
  bool is_namespaced = !run.namespace_().empty();
  std::string text;
  for (std::size_t i = 0; i < responses.size();) {
    const auto& first = responses[i];
    TablePrinter printer(run.flags, first.first->kind, shows_kind);
    is_namespaced = is_namespaced && first.first->kind.is_namespaced;
    for (; i < responses.size() && !differs(first, responses[i]); ++i) {
      Json table = as_table(std::move(responses[i].second), run.shell.process().wall());
      if (table["rows"].size() < 2 || sort_by_flag(run, table["rows"], "object")) printer.add(table);
    }
    const std::string lines = printer.take_text();
    run.shell.scan(lines.size());
    if (!text.empty() && !lines.empty() && !run.flags.is_on("no-headers")) text += '\n';
    text += lines;
  }
  run.shell.print(text);
  if (!text.empty() || !results.refusals.empty() || run.exit_code != 0 || run.flags.is_on("ignore-not-found")) return;
  run.shell.fail(is_namespaced ? fmt::format("No resources found in {} namespace.", run.namespace_())
                               : "No resources found");
}

// One name, or one file. The output is then the object itself, not a List.
bool implies_single_object(Invocation& run, const std::vector<Target>& targets) {
  const Words files = list_in_flag(run.flags, "filename");
  if (!run.flags.names_manifests()) return targets.size() == 1 && !targets[0].name.empty();
  return files.size() == 1 && files[0] != "-" && !run.shell.has_folder(files[0]);
}

void print_as_objects(Invocation& run, GetResults& results, bool is_single) {
  Json items = Json::array();
  for (auto& [target, response] : results.responses) {
    for (Json& item : target->name.empty() ? items_of_kind(response, target->kind) : Json::array({std::move(response)}))
      items.push_back(std::move(item));
  }
  if ((is_single && !results.refusals.empty()) || (items.empty() && run.flags.is_on("ignore-not-found"))) return;
  if (is_single && items.size() == 1) return run.print_object(std::move(items[0]));
  if (!sort_by_flag(run, items, "")) refuse_sorting_field(run.flags);
  run.print_object(
      {{"apiVersion", "v1"}, {"kind", "List"}, {"metadata", {{"resourceVersion", ""}}}, {"items", std::move(items)}});
}

void watch_as_table(Invocation& run, const Target& target, const std::string& path, Json listed) {
  TablePrinter printer(run.flags, target.kind, false);
  const auto print = [&](const std::string& type, Json response) {
    printer.add(as_table(std::move(response), run.shell.process().wall()),
                run.flags.is_on("output-watch-events") ? type : "");
    run.shell.print(printer.take_text());
  };
  const std::string version = text_at(listed, "metadata.resourceVersion");
  if (text_at(listed, "kind") == "Table" && !run.flags.is_on("watch-only")) sort_by_flag(run, listed["rows"], "object");
  if (!run.flags.is_on("watch-only")) print("ADDED", std::move(listed));
  watch_collection(run, path, accepted_by_get(run.flags), version, print);
}

void watch_as_objects(Invocation& run, const Target& target, const std::string& path, Json listed) {
  ObjectPrinter printer(run.shell, run.flags);
  const auto add = [&](const std::string& type, Json object) {
    if (run.flags.is_on("output-watch-events")) return printer.add({{"type", type}, {"object", std::move(object)}});
    printer.add(std::move(object));
  };
  if (!run.flags.is_on("watch-only")) {
    for (Json& item : items_of_kind(listed, target.kind)) add("ADDED", std::move(item));
    printer.flush(true);
  }
  watch_collection(run, path, kAcceptObjects, text_at(listed, "metadata.resourceVersion"),
                   [&](const std::string& type, Json object) {
                     add(type, std::move(object));
                     printer.flush(true);
                   });
}

void watch_target(Invocation& run, const std::vector<Target>& targets) {
  if (targets.empty()) return;
  if (targets.size() > 1) {
    if (targets.front().kind.name != targets.back().kind.name) give_up("you may only specify a single resource type");
    give_up(
        fmt::format("watch is only supported on individual resources and resource collections, but {} resources "
                    "were found",
                    targets.size()));
  }
  const Target& target = targets[0];
  const bool is_sorted = run.flags.has("sort-by");
  if (is_sorted) {
    run.shell.fail(run.flags.is_on("watch")
                       ? "warning: --watch requested, --sort-by will be ignored for watch events received"
                       : "warning: --watch-only requested, --sort-by will be ignored");
  }
  std::string query = is_sorted ? "includeObject=Object" : "";
  if (!target.name.empty()) {
    if (run.fetch(target).empty()) return;
    query += "&fieldSelector=" + http::url_encode("metadata.name=" + target.name);
  }
  const std::string path = target.collection_path() + run.list_query(query);
  Json listed = list_in_chunks(run, path, accepted_by_get(run.flags));
  if (is_table_wanted(run.flags)) return watch_as_table(run, target, path, std::move(listed));
  watch_as_objects(run, target, path, std::move(listed));
}

}  // namespace

void get_objects(Invocation& run, const Words& words) {
  check_flags_of_kubectl_get(run.flags, words);
  if (run.flags.has("raw")) return run.shell.print(run.api.send("GET", run.flags.value("raw")));
  const auto targets = run.targets(words, true);
  if (is_watch_wanted(run.flags)) return watch_target(run, targets);
  auto results = results_for(run, targets);
  if (is_table_wanted(run.flags)) {
    print_as_tables(run, results);
  } else {
    print_as_objects(run, results, implies_single_object(run, targets));
  }
  for (const auto& refusal : results.refusals) run.exit_code = run.shell.fail(refusal.text);
}

}  // namespace kubeloop::kubelet_sim::kubectl
