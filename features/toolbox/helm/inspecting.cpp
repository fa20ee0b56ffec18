// The commands that read releases: list, status, history and get.
#include <algorithm>

#include "features/toolbox/helm/commands.hpp"
#include "features/toolbox/kubectl/tables.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/api/time.hpp"
#include "libs/cel/pattern.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

constexpr const char* kLongTime = "%a %b %e %T %Y";

std::string deployment_time(const Json& release, const std::string& format) {
  return format_date(api::parse_time(text_at(release, "info.last_deployed")).value_or(WallTime()), format);
}

Json summary_of(const Json& release) {
  const Json& chart = json_at(release, "chart.metadata");
  return {{"status", release_status(release)},
          {"chart", text_at(chart, "name") + "-" + text_at(chart, "version")},
          {"app_version", text_at(chart, "appVersion")}};
}

Json all_values_of(const Json& release) {
  return computed_values({.values = json_at(release, "chart.values")},
                         member_of(release, "config").is_object() ? release["config"] : Json::object());
}

std::string hooks_text(const Json& release) {
  std::vector<Document> hooks;
  for (const Json& hook : member_of(release, "hooks"))
    hooks.push_back({text_at(hook, "path"), text_at(hook, "manifest")});
  return manifest_text(hooks);
}

// The tables of `kubectl get` for its objects.
std::string object_tables(Run& run, const Json& release) {
  const auto objects = objects_in(run, text_at(release, "manifest"));
  std::map<std::string, kubectl::TablePrinter> tables;
  for (const Target& object : objects) {
    refusal_of([&] {  // it may have been deleted
      const Json table =
          kubectl::as_table(run.cluster().api.get(object.path(), kubectl::kAcceptTable), run.shell.process().wall());
      tables.try_emplace(object.kind.version + "/" + object.kind.name, Flags({}, ""), object.kind, false)
          .first->second.add(table);
    });
  }
  std::string text;
  for (auto& [kind, table] : tables) text += fmt::format("==> {}\n{}\n", kind, table.take_text());
  return text.empty() ? "" : "RESOURCES:\n" + text + "\n";
}

bool has_chosen_status(const Flags& flags, const std::string& status) {
  bool has_choice = false;
  for (const char* flag : {"deployed", "failed", "pending", "superseded", "uninstalled", "uninstalling"}) {
    if (flags.is_on(flag) && status.starts_with(flag)) return true;
    has_choice |= flags.is_on(flag);
  }
  return !has_choice;
}

std::vector<Json> chosen_releases(Run& run) {
  const auto filter = cel::Pattern::compile(run.flags.value("filter"));
  if (!filter) give_up(filter.error());
  const auto selector = api::parse_label_selector(run.flags.value("selector"));
  if (!selector) give_up(selector.error().message());
  std::map<std::tuple<std::string, std::string, std::int64_t>, Json> newest;
  for (Json& release : load_revisions(run, run.flags.is_on("all-namespaces") ? "" : run.namespace_(), "")) {
    auto key = std::tuple(text_at(release, "name"), text_at(release, "namespace"),
                          run.flags.is_on("superseded") ? integer_at(release, "version") : 0);
    newest[key] = std::move(release);
  }
  std::vector<Json> releases;
  for (auto& [key, release] : newest) {
    if (filter->is_found_in(std::get<0>(key)) && has_chosen_status(run.flags, release_status(release)) &&
        selector->matches(release["labels"].get<std::map<std::string, std::string>>()))
      releases.push_back(std::move(release));
  }
  if (run.flags.is_on("date"))
    std::ranges::stable_sort(releases, {}, [](const Json& one) { return deployment_time(one, "%F %T"); });
  if (run.flags.is_on("reverse")) std::ranges::reverse(releases);
  if (const auto most = run.flags.number("max", 0); most > 0 && most < std::ssize(releases))
    releases.resize(static_cast<std::size_t>(most));
  return releases;
}

// As "a=1,b=2".
std::string metadata_pairs(const Json& map) {
  Words pairs;
  for (const auto& [name, value] : map.items())
    pairs.push_back(name + "=" + (value.is_string() ? value.get<std::string>() : json_text(value)));
  return fmt::format("{}", fmt::join(pairs, ","));
}

void print_metadata(Run& run, const Json& release) {
  const Json& chart = json_at(release, "chart.metadata");
  const std::string method = text_at(release, "apply_method");
  Json data = {{"name", text_at(release, "name")},
               {"chart", text_at(chart, "name")},
               {"version", text_at(chart, "version")},
               {"appVersion", text_at(chart, "appVersion")},
               {"namespace", text_at(release, "namespace")},
               {"labels", release["labels"]},
               {"revision", integer_at(release, "version")},
               {"status", release_status(release)},
               {"deployedAt", deployment_time(release, "%FT%TZ")},
               {"applyMethod", method}};
  for (const char* part : {"annotations", "dependencies"}) {
    if (!member_of(chart, part).empty()) data[part] = member_of(chart, part);
  }
  if (run.print_as_data(data)) return;
  Words dependencies;
  for (const Json& dependency : member_of(chart, "dependencies")) dependencies.push_back(text_at(dependency, "name"));
  run.shell.print(fmt::format(
      "NAME: {}\nCHART: {}\nVERSION: {}\nAPP_VERSION: {}\nANNOTATIONS: {}\nLABELS: {}\nDEPENDENCIES: {}\n"
      "NAMESPACE: {}\nREVISION: {}\nSTATUS: {}\nDEPLOYED_AT: {}\nAPPLY_METHOD: {}-side apply\n",
      text_at(data, "name"), text_at(data, "chart"), text_at(data, "version"), text_at(data, "appVersion"),
      metadata_pairs(member_of(chart, "annotations")), metadata_pairs(release["labels"]), fmt::join(dependencies, ","),
      text_at(data, "namespace"), integer_at(data, "revision"), text_at(data, "status"), text_at(data, "deployedAt"),
      method == "ssa" ? "server" : "client"));
}

}  // namespace

void print_release(Run& run, const Json& release, bool shows_values, bool shows_manifests) {
  Json record = release;
  record.erase("labels");
  if (run.flags.operands[0] == "status") record.erase("chart");
  if (run.print_as_data(record)) return;
  std::string text =
      fmt::format("NAME: {}\nLAST DEPLOYED: {}\nNAMESPACE: {}\nSTATUS: {}\nREVISION: {}\n", text_at(release, "name"),
                  deployment_time(release, kLongTime), text_at(release, "namespace"), release_status(release),
                  integer_at(release, "version"));
  if (const Json& chart = json_at(release, "chart.metadata"); run.flags.operands[0] == "get")
    text += fmt::format("CHART: {}\nVERSION: {}\nAPP_VERSION: {}\n", text_at(chart, "name"), text_at(chart, "version"),
                        text_at(chart, "appVersion"));
  text += "DESCRIPTION: " + text_at(release, "info.description") + "\n";
  if (run.flags.operands[0] == "status") text += object_tables(run, release);
  const auto is_test = [](const Json& hook) { return std::ranges::count(member_of(hook, "events"), Json("test")) > 0; };
  if (std::ranges::none_of(member_of(release, "hooks"), is_test)) text += "TEST SUITE: None\n";
  if (shows_values) {
    text += fmt::format("USER-SUPPLIED VALUES:\n{}\nCOMPUTED VALUES:\n{}\n",
                        api::to_yaml(with_whole_numbers(member_of(release, "config"))),
                        api::to_yaml(with_whole_numbers(all_values_of(release))));
  }
  if (shows_manifests)
    text += fmt::format("HOOKS:\n{}MANIFEST:\n{}\n", hooks_text(release), text_at(release, "manifest"));
  const std::string notes = text_at(release, "info.notes");
  if (!notes.empty() && !run.flags.is_on("hide-notes")) text += fmt::format("NOTES:\n{}\n", trim(notes));
  run.shell.print(text);
}

void list_releases(Run& run, const Words& /*words*/) {
  Json rows = Json::array();
  Words names;
  for (const Json& release : chosen_releases(run)) {
    names.push_back(text_at(release, "name"));
    rows.push_back(summary_of(release));
    rows.back().update(Json{{"name", names.back()},
                            {"namespace", text_at(release, "namespace")},
                            {"revision", std::to_string(integer_at(release, "version"))},
                            {"updated", deployment_time(release, "%F %T +0000 UTC")}});
  }
  if (!run.flags.is_on("short")) {
    run.print_table({{"NAME", "name"},
                     {"NAMESPACE", "namespace"},
                     {"REVISION", "revision"},
                     {"UPDATED", "updated"},
                     {"STATUS", "status"},
                     {"CHART", "chart"},
                     {"APP VERSION", "app_version"}},
                    rows);
  } else if (!run.print_as_data(names)) {
    for (const auto& name : names) run.shell.print(name + "\n");
  }
}

void show_status(Run& run, const Words& words) {
  print_release(run, load_revision(run, words[0]), false, false);
}

void show_history(Run& run, const Words& words) {
  constexpr std::int64_t kDefaultRows = 256;
  const bool is_table = run.flags.value("output", "table") == "table";
  Json rows = Json::array();
  for (const Json& release : load_revisions(run, run.namespace_(), words[0])) {
    rows.push_back(summary_of(release));
    rows.back().update(
        Json{{"revision", integer_at(release, "version")},
             {"description", text_at(release, "info.description")},
             {"updated", is_table ? deployment_time(release, kLongTime) : text_at(release, "info.last_deployed")}});
  }
  if (rows.empty()) give_up("release: not found");
  while (!rows.empty() && std::ssize(rows) > run.flags.number("max", kDefaultRows)) rows.erase(rows.begin());
  run.print_table({{"REVISION", "revision"},
                   {"UPDATED", "updated"},
                   {"STATUS", "status"},
                   {"CHART", "chart"},
                   {"APP VERSION", "app_version"},
                   {"DESCRIPTION", "description"}},
                  rows);
}

void get_part_of_release(Run& run, const Words& words) {
  const std::string& part = run.flags.operands[1];
  const Json release = load_revision(run, words[0]);
  const std::string notes = text_at(release, "info.notes");
  if (part == "all") print_release(run, release, true, true);
  if (part == "hooks") run.shell.print(hooks_text(release));
  if (part == "manifest") run.shell.print(text_at(release, "manifest") + "\n");
  if (part == "metadata") print_metadata(run, release);
  if (part == "notes" && !notes.empty()) run.shell.print("NOTES:\n" + notes + "\n");
  if (part != "values") return;
  const Json values = run.flags.is_on("all") ? all_values_of(release) : member_of(release, "config");
  if (!run.print_as_data(values))
    run.shell.print((run.flags.is_on("all") ? "COMPUTED VALUES:\n" : "USER-SUPPLIED VALUES:\n") + api::to_yaml(values));
}

}  // namespace kubeloop::kubelet_sim::helm
