// kubectl get and describe. The server makes the tables.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/verbs.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/quantity.hpp"
#include "libs/http/url.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr const char* kAcceptTable = "application/json;as=Table;v=v1;g=meta.k8s.io";

std::string shown_pairs(const Json& pairs, std::string_view separator) {
  Words texts;
  for (const auto& [key, value] : pairs.items()) texts.push_back(key + "=" + value.get<std::string>());
  return texts.empty() ? "<none>" : fmt::format("{}", fmt::join(texts, separator));
}

// `inner` is the member of an item that holds the object; "" if the item is the object.
void sort_as_asked(Invocation& run, Json& items, const std::string& inner) {
  if (!run.flags.has("sort-by")) return;
  std::vector<std::pair<Json, Json>> keyed;
  for (Json& item : items) {
    const auto values = values_at(run.shell, run.flags.value("sort-by"), inner.empty() ? item : item[inner]);
    const std::string key = values.empty() ? "" : values[0];
    const auto amount = api::parse_quantity(key);
    const bool is_number = amount && key.find_first_of("0123456789") != key.npos;
    keyed.emplace_back(is_number ? Json(static_cast<double>(amount->nano())) : Json(key), std::move(item));
  }
  std::ranges::stable_sort(keyed, [](const auto& one, const auto& other) { return one.first < other.first; });
  for (std::size_t i = 0; i < keyed.size(); ++i) items[i] = std::move(keyed[i].second);
}

// The first row is the head.
std::vector<Words> table_rows(Invocation& run, const Target& target, Json table, bool shows_kind) {
  const Json& columns = table["columnDefinitions"];
  sort_as_asked(run, table["rows"], "object");
  const auto row_of = [&](const Json* item) {
    Words row;
    if (target.kind.is_namespaced && target.namespace_.empty())
      row.push_back(item ? text_at(*item, "object.metadata.namespace") : "NAMESPACE");
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (integer_at(columns[i], "priority") > 0 && run.flags.value("output") != "wide") continue;
      const Json cell = item ? item->at("cells").at(i) : Json(with_case(text_at(columns[i], "name"), true));
      row.push_back(cell.is_string() ? cell.get<std::string>() : cell.is_null() ? "" : json_text(cell));
      if (item && shows_kind && text_at(columns[i], "format") == "name")
        row.back() = Target{target.kind, "", row.back()}.label();
    }
    if (run.flags.is_on("show-labels"))
      row.push_back(item ? shown_pairs(json_at(*item, "object.metadata.labels"), ",") : "LABELS");
    return row;
  };
  std::vector<Words> rows = {row_of(nullptr)};
  for (const Json& item : table["rows"]) {
    run.shell.take_step();
    rows.push_back(row_of(&item));
  }
  return rows;
}

void report_none_found(Invocation& run, bool is_namespaced) {
  if (run.exit_code != 0 || run.flags.is_on("ignore-not-found")) return;
  const bool has_namespace = is_namespaced && !run.namespace_().empty();
  run.shell.fail(has_namespace ? fmt::format("No resources found in {} namespace.", run.namespace_())
                               : "No resources found");
}

void print_tables(Invocation& run, const std::vector<Target>& targets) {
  const auto differs = [](const Target& one, const Target& other) { return one.kind.name != other.kind.name; };
  const bool shows_kind = std::ranges::adjacent_find(targets, differs) != targets.end();
  const bool has_heads = !run.flags.is_on("no-headers");
  std::vector<std::vector<Words>> tables;
  const Target* last = nullptr;
  for (const auto& target : targets) {
    const auto path = target.name.empty() ? target.collection_path() : target.path();
    const auto query = run.list_query(run.flags.has("sort-by") ? "includeObject=Object" : "");
    std::vector<Words> rows;
    const auto refusal =
        refusal_of([&] { rows = table_rows(run, target, run.api.get(path + query, kAcceptTable), shows_kind); });
    if (refusal && !(refusal->code == 404 && run.flags.is_on("ignore-not-found")))
      run.exit_code = run.shell.fail(refusal->text);
    if (rows.size() < 2) continue;
    if (!last || differs(*last, target)) tables.emplace_back(has_heads ? 1 : 0, rows[0]);
    tables.back().insert(tables.back().end(), rows.begin() + 1, rows.end());
    last = &target;
  }
  for (const auto& table : tables) {
    if (&table != &tables.front() && has_heads) run.shell.print("\n");
    run.print_rows(table);
  }
  if (tables.empty()) report_none_found(run, !targets.empty() && targets[0].kind.is_namespaced);
}

// Asks every second, and prints the rows of the objects that have changed.
void watch_table(Invocation& run, const Target& target) {
  const auto path = (target.name.empty() ? target.collection_path() : target.path()) + run.list_query();
  std::set<std::string> known;
  for (bool has_head = run.flags.is_on("no-headers");; run.shell.process().sleep(1s)) {
    run.shell.set_memory(0);
    const Json table = run.api.get(path, kAcceptTable);
    const auto rows = table_rows(run, target, table, false);
    const auto before = std::exchange(known, {});
    std::vector<Words> changed;
    for (std::size_t i = 1; i < rows.size(); ++i) {
      const Json& metadata = json_at(table["rows"][i - 1], "object.metadata");
      const std::string version = text_at(metadata, "uid") + text_at(metadata, "resourceVersion");
      known.insert(version);
      if (!before.contains(version)) changed.push_back(rows[i]);
    }
    if (!changed.empty() && !std::exchange(has_head, true)) changed.insert(changed.begin(), rows[0]);
    run.print_rows(changed);
  }
}

void describe_object(Invocation& run, const Target& target) {
  constexpr std::string_view kNextLine = "\n              ";
  Json object = target.manifest;
  run.shell.print(fmt::format("Name:         {}\n", target.name));
  if (target.kind.is_namespaced) run.shell.print(fmt::format("Namespace:    {}\n", target.namespace_));
  if (Json& notes = object["metadata"]["annotations"]; notes.is_object()) notes.erase(kLastApplied);
  run.shell.print(fmt::format("Labels:       {}\nAnnotations:  {}\n",
                              shown_pairs(json_at(object, "metadata.labels"), kNextLine),
                              shown_pairs(json_at(object, "metadata.annotations"), kNextLine)));
  const std::string uid = text_at(object, "metadata.uid");
  for (const char* shown : {"apiVersion", "kind", "metadata"}) object.erase(shown);
  if (target.kind.name == "Secret") {
    for (Json& value : object["data"]) value = "(hidden)";
  }
  if (!object.empty()) run.shell.print(api::to_yaml(object));
  const Target events{Kind{"", "v1", "events"}, target.namespace_};
  const auto path = events.collection_path() + "?fieldSelector=" + http::url_encode("involvedObject.uid=" + uid);
  Json found;
  if (refusal_of([&] { found = run.api.get(path); })) return;  // who may not read events still gets the rest
  std::vector<Words> rows;
  for (const Json& event : found["items"])
    rows.push_back({"  " + text_at(event, "type"), text_at(event, "reason"), text_at(event, "message")});
  run.shell.print(rows.empty() ? "Events:       <none>\n" : "Events:\n");
  run.print_rows(rows);
}

}  // namespace

void get_objects(Invocation& run, const Words& words) {
  if (run.flags.has("raw")) return run.shell.print(run.api.send("GET", run.flags.value("raw")));
  const auto targets = run.targets(words, true);
  const std::string output = run.flags.value("output");
  if (run.flags.is_on("watch")) {
    if (targets.size() != 1 || run.flags.has("sort-by") || (!output.empty() && output != "wide"))
      give_up("kubeloop: --watch is simulated only for the table of one kind");
    return watch_table(run, targets[0]);
  }
  if (output.empty() || output == "wide") return print_tables(run, targets);
  Json items = Json::array();
  for (const auto& target : targets) {
    run.attempt([&] {
      for (auto& one : run.fetch(target)) items.push_back(std::move(one.manifest));
    });
  }
  const bool is_single = targets.size() == 1 && !targets[0].name.empty();
  if (items.empty() && (is_single || run.flags.is_on("ignore-not-found"))) return;
  if (is_single) return run.print_object(std::move(items[0]));
  sort_as_asked(run, items, "");
  run.print_object(
      {{"apiVersion", "v1"}, {"kind", "List"}, {"metadata", {{"resourceVersion", ""}}}, {"items", std::move(items)}});
}

void describe_objects(Invocation& run, const Words& words) {
  run.shell.container().guess("kubectl describe prints a short form, which differs from the real one");
  const auto targets = run.targets(words, true);
  bool is_first = true;
  for (const auto& target : targets) {
    run.attempt([&] {
      for (const auto& one : run.fetch(target)) {
        if (!std::exchange(is_first, false)) run.shell.print("\n\n");
        describe_object(run, one);
      }
    });
  }
  if (is_first) report_none_found(run, !targets.empty() && targets[0].kind.is_namespaced);
}

}  // namespace kubeloop::kubelet_sim::kubectl
