// The commands that render a chart or write a revision: template, lint, install, upgrade, rollback and uninstall.
#include <algorithm>

#include "features/toolbox/helm/commands.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/names.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

// What Helm assumes without a cluster: the groups of its client library, each with its versions.
constexpr const char* kAssumedKubeVersion = "v1.36.0";
constexpr std::string_view kAssumedGroups =
    "admissionregistration.k8s.io v1 v1alpha1 v1beta1,internal.apiserver.k8s.io v1alpha1,apps v1 v1beta1 v1beta2,"
    "authentication.k8s.io v1 v1alpha1 v1beta1,authorization.k8s.io v1 v1beta1,autoscaling v1 v2,batch v1 v1beta1,"
    "certificates.k8s.io v1 v1beta1 v1alpha1,coordination.k8s.io v1alpha2 v1beta1 v1,discovery.k8s.io v1 v1beta1,"
    "events.k8s.io v1 v1beta1,extensions v1beta1,flowcontrol.apiserver.k8s.io v1 v1beta1 v1beta2 v1beta3,"
    "networking.k8s.io v1 v1beta1,node.k8s.io v1 v1alpha1 v1beta1,policy v1 v1beta1,"
    "rbac.authorization.k8s.io v1 v1beta1 v1alpha1,resource.k8s.io v1 v1beta2 v1beta1 v1alpha3,"
    "scheduling.k8s.io v1alpha2 v1beta1 v1,storage.k8s.io v1beta1 v1 v1alpha1,storagemigration.k8s.io v1beta1,"
    "apiextensions.k8s.io v1beta1 v1";

bool is_dry_run(const Flags& flags) {
  const std::string mode = flags.value("dry-run", "none");
  if (mode == "true" || mode == "client" || mode == "server") return true;
  if (mode == "none" || mode == "false") return false;
  give_up(fmt::format(R"(invalid dry-run value ("{}"). Must be "none", "server", or "client")", mode));
}

RenderSettings settings_without_cluster(Run& run, const std::string& name) {
  RenderSettings settings{name, "default"};
  refusal_of([&] { settings.namespace_ = run.namespace_(); });  // it needs no kubeconfig
  settings.is_upgrade = run.flags.is_on("is-upgrade");
  settings.kube_version = run.flags.value("kube-version", kAssumedKubeVersion);
  if (!settings.kube_version.starts_with('v')) settings.kube_version.insert(0, "v");
  settings.api_versions = kubectl::list_in_flag(run.flags, "api-versions");
  settings.api_versions.emplace_back("v1");
  for (const auto group : split(kAssumedGroups, ',')) {
    const auto words = split(group, ' ');
    for (std::size_t i = 1; i < words.size(); ++i)
      settings.api_versions.push_back(concatenated({words[0], "/", words[i]}));
  }
  return settings;
}

RenderSettings settings_of_cluster(Run& run, const std::string& name, std::int64_t revision, bool is_upgrade) {
  RenderSettings settings{name, run.namespace_(), revision, is_upgrade};
  settings.shows_subchart_notes = run.flags.is_on("render-subchart-notes");
  settings.kube_version = text_at(run.cluster().api.get("/version"), "gitVersion");
  for (const auto& kind : run.cluster().all_kinds())
    settings.api_versions.insert(settings.api_versions.end(),
                                 {kind.api_version(), kind.api_version() + "/" + kind.name});
  if (is_dry_run(run.flags) && run.flags.value("dry-run") != "server") return settings;
  settings.lookup = [&run](const auto& api_version, const auto& kind, const auto& namespace_, const auto& object) {
    Target target{run.cluster().kind_of({{"apiVersion", api_version}, {"kind", kind}}), namespace_, object};
    if (!target.kind.is_namespaced) target.namespace_.clear();
    const Json found = run.cluster().api.find(object.empty() ? target.collection_path() : target.path());
    return found.is_null() ? Json::object() : found;
  };
  return settings;
}

Chart installable_chart(Run& run, const std::string& reference) {
  Chart chart = find_chart(run, reference);
  if (text_at(chart.metadata, "type") == "library") give_up("library charts are not installable");
  if (member_of(chart.metadata, "deprecated") == true) run.shell.fail("level=WARN msg=\"this chart is deprecated\"");
  Words missing;
  for (const Json& dependency : member_of(chart.metadata, "dependencies")) {
    if (std::ranges::count(chart.subcharts, text_at(dependency, "name"), &Chart::name) == 0)
      missing.push_back(text_at(dependency, "name"));
  }
  if (missing.empty()) return chart;
  give_up(fmt::format(
      "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' "
      "to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: {}",
      fmt::join(missing, ", ")));
}

// The chart's dependencies have been resolved.
Rendered checked_rendering(Run& run, const Chart& chart, const Json& given, const RenderSettings& settings) {
  const Json values = computed_values(chart, given);
  check_stand_in_values(chart, values);
  if (!run.flags.is_on("skip-schema-validation")) {
    for (const auto& warning : check_values(chart, values)) run.shell.fail(warning);
  }
  return render_chart(run.shell, chart, values, settings);
}

// From "[NAME] CHART". `otherwise` is for a command that needs no name.
std::string release_name(Run& run, const Words& words, const std::string& otherwise = "") {
  constexpr std::size_t kMaxNameLength = 53;
  std::string name = words.size() > 1 ? words[0] : otherwise;
  if (run.flags.is_on("generate-name")) {
    if (words.size() > 1) give_up("cannot set --generate-name and also specify a name");
    const std::string base(base_name(trim(words[0], "/")));
    name = fmt::format("{}-{}", base.starts_with('.') ? "chart" : base.substr(0, base.find('.')),
                       run.shell.process().wall().time_since_epoch() / 1s);
  }
  if (name.empty()) give_up("must either provide a name or specify --generate-name");
  if (name.size() > kMaxNameLength || !api::check_dns1123_subdomain(name).empty()) {
    give_up(fmt::format(
        "release name \"{}\": invalid release name, must consist of lower-case letters, digits, '-' and '.', "
        "and the length must not be longer than {}",
        name, kMaxNameLength));
  }
  return name;
}

Json stored_chart(const Chart& chart) {
  Json stored = {{"metadata", chart.metadata}, {"values", chart.values}};
  const ChartFiles others = chart.other_files();
  for (const auto& [path, text] : *chart.files) {
    if (path == "values.schema.json") stored["schema"] = crypto::base64_encode(text);
    if (path.starts_with("templates/") || others.contains(path))
      stored[others.contains(path) ? "files" : "templates"].push_back(
          {{"name", path}, {"data", crypto::base64_encode(text)}});
  }
  return stored;
}

// Helm 4 installs with server-side apply, and keeps the method of an existing release.
std::string apply_method(const Flags& flags, const Json& previous) {
  const bool was_on_server = previous.is_null() || text_at(previous, "apply_method") == "ssa";
  if (flags.value("server-side", "auto") == "auto") return was_on_server ? "ssa" : "csa";
  if (flags.is_on("server-side") && !was_on_server)
    give_up("kubeloop: moving a release to server-side apply is not simulated");
  return flags.is_on("server-side") ? "ssa" : "csa";
}

Json new_revision(Run& run, const Chart& chart, const Json& values, const RenderSettings& settings,
                  const Json& previous) {
  const Rendered rendered = checked_rendering(run, chart, values, settings);
  const std::string now = api::format_micro_time(run.shell.process().wall());
  Json release = {{"name", settings.release_name},
                  {"namespace", settings.namespace_},
                  {"version", settings.revision},
                  {"chart", stored_chart(chart)},
                  {"manifest", manifest_text(rendered.objects)},
                  {"apply_method", apply_method(run.flags, previous)},
                  {"labels", member_of(previous, "labels")}};
  release["info"] = {{"first_deployed", previous.is_null() ? now : text_at(previous, "info.first_deployed")},
                     {"last_deployed", now}};
  if (!rendered.notes.empty()) release["info"]["notes"] = rendered.notes;
  if (!values.empty()) release["config"] = values;
  if (run.flags.has("labels")) release["labels"].update(kubectl::pairs_in_flag(run.flags, "labels"));
  for (const auto& [source, text, hook] : rendered.hooks) {
    release["hooks"].push_back({{"name", hook.name},
                                {"kind", hook.kind},
                                {"path", source},
                                {"manifest", text},
                                {"events", hook.events},
                                {"weight", hook.weight},
                                {"delete_policies", hook.delete_policies}});
  }
  check_ownership(run, release, previous);
  return release;
}

void set_status(Json& release, const std::string& status, const std::string& description) {
  release["info"]["status"] = status;
  release["info"]["description"] = description;
}

const Json* last_deployed(const std::vector<Json>& history) {
  const auto found =
      std::find_if(history.rbegin(), history.rend(), [](const Json& one) { return release_status(one) == "deployed"; });
  return found == history.rend() ? nullptr : &*found;
}

void supersede(Run& run, Json release) {
  release["info"]["status"] = "superseded";
  const auto refusal = refusal_of([&] { save_revision(run, release); });
  if (refusal && refusal->code != 404) throw Refusal(*refusal);  // --history-max may have removed it
}

// Makes room for one more revision.
void prune_history(Run& run, const std::vector<Json>& history) {
  constexpr std::int64_t kDefaultMaxRevisions = 10;
  const std::int64_t most = run.flags.number("history-max", kDefaultMaxRevisions);
  std::int64_t count = std::ssize(history);
  for (const Json& release : history) {
    if (most <= 0 || count < most || &release == last_deployed(history)) continue;
    delete_revision(run, release);
    --count;
  }
}

// Stores the revision as pending, and carries it out. `action` is "install", "upgrade" or "rollback". Returns why it
// has failed; the caller stores the outcome.
std::optional<Refusal> carry_out(Run& run, Json& release, const Json& previous, const std::string& action) {
  // Like Helm, it leaves an interrupted rollback pending.
  if (action != "rollback") run.catch_signals(text_at(release, "name"));
  save_revision(run, release, true);
  std::vector<Target> created;
  auto refusal = refusal_of([&] {
    run_hooks(run, release, "pre-" + action);
    deploy_objects(run, release, previous, created);
    run_hooks(run, release, "post-" + action);
    run.give_up_if_cancelled();
  });
  if (refusal && run.flags.is_on("cleanup-on-fail")) {
    for (const Target& object : created) delete_object(run, object, false);
  }
  return refusal;
}

bool undoes_failure(const Flags& flags) {
  return flags.is_on("rollback-on-failure") || flags.is_on("atomic");
}

void uninstall(Run& run, std::vector<Json> history, bool keeps_history) {
  Json& release = history.back();
  if (release_status(release) == "uninstalled" && keeps_history)
    give_up(fmt::format("the release named \"{}\" is already deleted", text_at(release, "name")));
  if (release_status(release) != "uninstalled") {
    run_hooks(run, release, "pre-delete");
    set_status(release, "uninstalling", "Deletion in progress (or silently failed)");
    release["info"]["deleted"] = api::format_micro_time(run.shell.process().wall());
    save_revision(run, release);
    std::string kept;
    for (auto objects = objects_in(run, text_at(release, "manifest")); !objects.empty(); objects.pop_back()) {
      if (is_kept(objects.back().manifest)) {
        kept += fmt::format("[{}] {}\n", objects.back().kind.name, objects.back().name);
      } else {
        delete_object(run, objects.back(), is_waiting(run.flags));
      }
    }
    if (!kept.empty()) run.shell.print("These resources were kept due to the resource policy:\n" + kept + "\n");
    run_hooks(run, release, "post-delete");
    set_status(release, "uninstalled", run.flags.value("description", "Uninstallation complete"));
  }
  if (keeps_history) save_revision(run, release);
  for (const Json& revision : history) {
    if (!keeps_history) delete_revision(run, revision);
    if (keeps_history && release_status(revision) == "deployed") supersede(run, revision);
  }
}

// `version` 0 is the one before the newest.
void roll_back_to(Run& run, const std::vector<Json>& history, std::int64_t version) {
  if (history.empty()) give_up("release: not found");
  const Json& current = history.back();
  if (version == 0) version = integer_at(current, "version") - 1;
  const auto found = std::ranges::find(history, version, [](const Json& one) { return integer_at(one, "version"); });
  if (found == history.end()) give_up(fmt::format("release has no {} version", version));
  Json release = *found;
  release["version"] = integer_at(current, "version") + 1;
  release["apply_method"] = apply_method(run.flags, *found);
  release["info"].erase("deleted");
  release["info"]["last_deployed"] = api::format_micro_time(run.shell.process().wall());
  set_status(release, "pending-rollback", fmt::format("Rollback to {}", version));
  if (is_dry_run(run.flags)) return;
  prune_history(run, history);
  if (const auto refusal = carry_out(run, release, current, "rollback")) {
    set_status(release, "failed",
               fmt::format("Rollback \"{}\" failed: {}", text_at(release, "name"), refusal->message));
    supersede(run, current);
    save_revision(run, release);
    give_up(refusal->message);
  }
  for (const Json& revision : history) {
    if (release_status(revision) == "deployed") supersede(run, revision);
  }
  release["info"]["status"] = "deployed";
  save_revision(run, release);
}

void install(Run& run, const std::string& name, const std::string& reference, const std::vector<Json>& history) {
  Chart chart = installable_chart(run, reference);
  const Json values = values_of_flags(run.shell, run.flags);
  resolve_dependencies(chart, values);
  if (!is_dry_run(run.flags) && !run.flags.is_on("skip-crds")) install_crds(run, chart);
  Json release = new_revision(run, chart, values, settings_of_cluster(run, name, 1, false), nullptr);
  set_status(release, "pending-install", is_dry_run(run.flags) ? "Dry run complete" : "Initial install underway");
  if (is_dry_run(run.flags)) return print_release(run, release, run.flags.is_on("debug"), true);
  if (run.flags.is_on("create-namespace")) {
    const Json metadata = {{"name", run.namespace_()}, {"labels", {{"name", run.namespace_()}}}};
    const Json manifest = {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", metadata}};
    run.cluster().api.patch(objects_in(run, json_text(manifest)).at(0).path() + "?fieldManager=helm", "apply",
                            manifest);
  }
  if (!history.empty()) {
    release["version"] = integer_at(history.back(), "version") + 1;
    if (release_status(history.back()) != "failed") supersede(run, history.back());
  }
  if (const auto refusal = carry_out(run, release, nullptr, "install")) {
    set_status(release, "failed", fmt::format("Release \"{}\" failed: {}", name, refusal->message));
    save_revision(run, release);
    if (!undoes_failure(run.flags)) give_up(refusal->message);
    uninstall(run, load_revisions(run, run.namespace_(), name), false);
    give_up(fmt::format("release {} failed, and has been uninstalled due to rollback-on-failure being set: {}", name,
                        refusal->message));
  }
  set_status(release, "deployed", run.flags.value("description", "Install complete"));
  save_revision(run, release);
  print_release(run, release, run.flags.is_on("debug"), run.flags.is_on("debug"));
}

// With --reuse-values, the old defaults replace those of the chart too.
Json values_for_upgrade(Run& run, Chart& chart, const Json& current) {
  Json values = values_of_flags(run.shell, run.flags);
  const Json old = with_float_numbers(member_of(current, "config").is_object() ? current["config"] : Json::object());
  if (run.flags.is_on("reset-values")) return values;
  if (run.flags.is_on("reuse-values"))
    chart.values = computed_values({.values = with_float_numbers(json_at(current, "chart.values"))}, old);
  if (values.empty() || run.flags.is_on("reuse-values") || run.flags.is_on("reset-then-reuse-values"))
    add_defaults(values, old);
  return values;
}

void upgrade(Run& run, const std::string& name, const std::string& reference, const std::vector<Json>& history) {
  Chart chart = installable_chart(run, reference);
  const std::string status = history.empty() ? "" : release_status(history.back());
  if (status.starts_with("pending-")) give_up("another operation (install/upgrade/rollback) is in progress");
  if (!last_deployed(history) && status != "failed" && status != "superseded")
    give_up(fmt::format("\"{}\" has no deployed releases", name));
  const Json& current = last_deployed(history) ? *last_deployed(history) : history.back();
  const Json values = values_for_upgrade(run, chart, current);
  resolve_dependencies(chart, values);
  Json release = new_revision(run, chart, values,
                              settings_of_cluster(run, name, integer_at(history.back(), "version") + 1, true), current);
  set_status(release, "pending-upgrade", is_dry_run(run.flags) ? "Dry run complete" : "Preparing upgrade");
  if (!is_dry_run(run.flags)) {
    prune_history(run, history);
    if (const auto refusal = carry_out(run, release, current, "upgrade")) {
      set_status(release, "failed", fmt::format("Upgrade \"{}\" failed: {}", name, refusal->message));
      save_revision(run, release);
      if (!undoes_failure(run.flags) || release_status(current) == "failed") give_up(refusal->message);
      roll_back_to(run, load_revisions(run, run.namespace_(), name), integer_at(current, "version"));
      give_up(fmt::format("release {} failed, and has been rolled back due to rollback-on-failure being set: {}", name,
                          refusal->message));
    }
    supersede(run, current);
    set_status(release, "deployed", run.flags.value("description", "Upgrade complete"));
    save_revision(run, release);
  }
  if (run.flags.value("output", "table") == "table")
    run.shell.print(fmt::format("Release \"{}\" has been upgraded. Happy Helming!\n", name));
  print_release(run, release, run.flags.is_on("debug"), run.flags.is_on("debug") || is_dry_run(run.flags));
}

// Returns whether the chart has passed.
bool lint_chart(Run& run, const std::string& path) {
  Words errors;
  const auto refusal = refusal_of([&] {
    Chart chart = load_chart(read_chart_files(run.shell, path));
    errors = lint_files(chart);
    if (!chart.metadata.contains("icon")) run.shell.print("[INFO] Chart.yaml: icon is recommended\n");
    if (!chart.files->contains("values.yaml")) run.shell.print("[INFO] values.yaml: file does not exist\n");
    const Json values = values_of_flags(run.shell, run.flags);
    resolve_dependencies(chart, values);
    RenderSettings settings = settings_without_cluster(run, "test-release");
    settings.is_linting = true;
    const Rendered rendered = checked_rendering(run, chart, values, settings);
    for (const auto* documents : {&rendered.objects, &rendered.hooks})
      std::ranges::move(lint_documents(chart, *documents), std::back_inserter(errors));
  });
  if (refusal) errors.push_back(refusal->message);
  for (const auto& error : errors) run.shell.print("[ERROR] " + error + "\n");
  run.shell.print("\n");
  return errors.empty();
}

}  // namespace

void print_templates(Run& run, const Words& words) {
  if (is_dry_run(run.flags) && run.flags.value("dry-run") == "server")
    give_up("kubeloop: template does not ask the cluster here; use helm install --dry-run=server");
  const RenderSettings settings = settings_without_cluster(run, release_name(run, words, "release-name"));
  Chart chart = installable_chart(run, words.back());
  const Json values = values_of_flags(run.shell, run.flags);
  resolve_dependencies(chart, values);
  const Rendered rendered = checked_rendering(run, chart, values, settings);
  auto documents = run.flags.is_on("include-crds") ? crds_of(chart) : std::vector<Document>();
  std::ranges::copy(rendered.objects, std::back_inserter(documents));
  const bool is_blank = documents.empty() && !run.flags.has("show-only");
  if (!documents.empty()) documents.back().text = std::string(trim(documents.back().text));
  std::ranges::copy_if(rendered.hooks, std::back_inserter(documents), [&](const Document& document) {
    return !run.flags.is_on("no-hooks") &&
           !(run.flags.is_on("skip-tests") && std::ranges::count(document.hook.events, "test") > 0);
  });
  auto shown = run.flags.has("show-only") ? std::vector<Document>() : documents;
  for (const auto& pattern : run.flags.all("show-only")) {
    const auto is_meant = [&](const Document& document) {
      return matches_glob(pattern, document.source.substr(chart.name().size() + 1));
    };
    if (std::ranges::none_of(documents, is_meant)) give_up(fmt::format("could not find template {} in chart", pattern));
    std::ranges::copy_if(documents, std::back_inserter(shown), is_meant);
  }
  if (run.flags.has("show-only")) {
    for (Document& document : shown) document.text = std::string(trim(document.text));
  }
  if (!run.flags.has("output-dir")) return run.shell.print((is_blank ? "\n" : "") + manifest_text(shown));
  ChartFiles files;
  for (const Document& document : shown) {
    files[document.source] += manifest_text({document});
    run.shell.print(fmt::format("wrote {}/{}\n", run.flags.value("output-dir"), document.source));
  }
  write_files(run.shell, run.flags.value("output-dir"), files);
}

void lint_charts(Run& run, const Words& words) {
  const Words paths = words.empty() ? Words{"."} : words;
  int failed = 0;
  for (const auto& path : paths) {
    run.shell.print("==> Linting " + path + "\n");
    failed += lint_chart(run, path) ? 0 : 1;
  }
  const std::string summary = fmt::format("{} chart(s) linted, {} chart(s) failed", paths.size(), failed);
  if (failed > 0) give_up(summary);
  run.shell.print(summary + "\n");
}

void install_release(Run& run, const Words& words) {
  const auto refusal = refusal_of([&] {
    const std::string name = release_name(run, words);
    const auto history = is_dry_run(run.flags) ? std::vector<Json>() : load_revisions(run, run.namespace_(), name);
    const bool may_replace = !history.empty() && (release_status(history.back()) == "uninstalled" ||
                                                  release_status(history.back()) == "failed");
    if (!history.empty() && !(may_replace && run.flags.is_on("replace")))
      give_up("release name check failed: cannot reuse a name that is still in use");
    install(run, name, words.back(), history);
  });
  if (refusal) give_up("INSTALLATION FAILED: " + refusal->message);
}

void upgrade_release(Run& run, const Words& words) {
  const std::string name = release_name(run, words);
  const auto history = load_revisions(run, run.namespace_(), name);
  if (run.flags.is_on("install") && (history.empty() || release_status(history.back()) == "uninstalled")) {
    if (run.flags.value("output", "table") == "table")
      run.shell.print(fmt::format("Release \"{}\" does not exist. Installing it now.\n", name));
    return install(run, name, words[1], history);
  }
  if (const auto refusal = refusal_of([&] { upgrade(run, name, words[1], history); }))
    give_up("UPGRADE FAILED: " + refusal->message);
}

void roll_back_release(Run& run, const Words& words) {
  const auto version = words.size() > 1 ? parse_number<std::int64_t>(words[1]) : 0;
  if (!version) give_up(fmt::format("could not convert revision to a number: \"{}\"", words[1]));
  roll_back_to(run, load_revisions(run, run.namespace_(), words[0]), *version);
  run.shell.print("Rollback was a success! Happy Helming!\n");
}

void uninstall_releases(Run& run, const Words& words) {
  for (const auto& name : words) {
    const auto history = load_revisions(run, run.namespace_(), name);
    if (history.empty() && !run.flags.is_on("ignore-not-found"))
      give_up(fmt::format("uninstall: Release not loaded: {}: release: not found", name));
    if (!history.empty() && !is_dry_run(run.flags)) uninstall(run, history, run.flags.is_on("keep-history"));
    run.shell.print(fmt::format("release \"{}\" uninstalled\n", name));
  }
}

}  // namespace kubeloop::kubelet_sim::helm
