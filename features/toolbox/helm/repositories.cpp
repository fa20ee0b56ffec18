// The commands for chart repositories and for the files of charts. A repository is the built-in one, one of the
// catalogue, or a web server in the simulated network.
#include <algorithm>

#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/helm/commands.hpp"
#include "features/toolbox/helm/versions.hpp"
#include "kubelet-sim/programs/clients/clients.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

Json index_of(const ChartFiles& archives, const std::string& url) {
  Json index = {{"apiVersion", "v1"}, {"entries", Json::object()}};
  for (const auto& [file, bytes] : archives) {
    Json entry = load_chart(unpack_chart(bytes)).metadata;
    entry["urls"].push_back(url.empty() ? file : path_below(url, file));
    entry["digest"] = crypto::sha256_hex(bytes);
    index["entries"][text_at(entry, "name")].push_back(entry);
  }
  return index;
}

std::string download(Shell& shell, const std::string& address) {
  if (is_within(address, kBuiltInRepository)) {
    const ChartFiles archives = built_in_archives();
    const std::string file = address.substr(kBuiltInRepository.size() + 1);
    if (file == "index.yaml") return api::to_yaml(index_of(archives, ""));
    if (!archives.contains(file)) give_up(fmt::format("failed to fetch {} : 404 Not Found", address));
    return archives.at(file);
  }
  const auto url = traffic::WebAddress::parse(address);
  const std::string advice =
      fmt::format("The simulation has no internet. Its own charts: helm repo add demo {}\n{}", kBuiltInRepository,
                  stand_ins::list_of_charts());
  if (url.scheme != "http") give_up(fmt::format("kubeloop: only http:// is simulated, not {}\n{}", address, advice));
  auto dialed = dial(shell, url.host, url.port_or_default().value_or(0), 30s);
  if (dialed.ip.empty())
    give_up(fmt::format("Get \"{}\": dial tcp: lookup {}: no such host\n{}", address, url.host, advice));
  if (!dialed.connection)
    give_up(fmt::format("Get \"{}\": dial tcp {}: {}", address, url.authority(), to_lower(dialed.error_text())));
  auto page = fetch_page(shell, *dialed.connection, client_request("GET", url, {"User-Agent: Helm/4.2.0"}, ""),
                         shell.process().now() + 2min);
  if (!page) give_up(fmt::format("Get \"{}\": {}", address, page.error()));
  if (page->code != 200) give_up(fmt::format("failed to fetch {} : {}", address, page->status_line()));
  return std::move(page->body);
}

Json download_index(Shell& shell, const std::string& url) {
  Json index = stand_in_index(url);
  if (!index.is_null()) {
    shell.fail(fmt::format("kubeloop: nothing is downloaded; {} has only built-in stand-ins here", url));
    return index;
  }
  const auto refusal =
      refusal_of([&] { index = parse_yaml_value(download(shell, path_below(url, "index.yaml")), "index.yaml"); });
  if (!refusal && index.contains("apiVersion")) return index;
  give_up(fmt::format("looks like \"{}\" is not a valid chart repository or cannot be reached: {}", url,
                      refusal ? refusal->message : "no API version specified"));
}

// `use` is "CONFIG" or "CACHE".
std::string helm_directory(Shell& shell, const std::string& use) {
  const std::string base =
      shell.value_of("XDG_" + use + "_HOME").value_or(shell.variable("HOME") + "/." + to_lower(use));
  return shell.value_of("HELM_" + use + "_HOME").value_or(base + "/helm");
}

// Each has a name and a URL.
Json known_repositories(Shell& shell) {
  const std::string path = helm_directory(shell, "CONFIG") + "/repositories.yaml";
  const Json list = member_of(parse_yaml_value(shell.text_of_file(path), path), "repositories");
  return list.is_array() ? list : Json::array();
}

void save_repositories(Shell& shell, const Json& list) {
  write_files(shell, helm_directory(shell, "CONFIG"), {{"repositories.yaml", api::to_yaml({{"repositories", list}})}});
}

Json::iterator find_repository(Json& list, const std::string& name) {
  return std::find_if(list.begin(), list.end(),
                      [&](const Json& repository) { return text_at(repository, "name") == name; });
}

void cache_index(Shell& shell, const Json& repository) {
  const std::string text = api::to_yaml(download_index(shell, text_at(repository, "url")));
  write_files(shell, helm_directory(shell, "CACHE"),
              {{"repository/" + text_at(repository, "name") + "-index.yaml", text}});
}

Json cached_index(Shell& shell, const std::string& name) {
  const std::string path = helm_directory(shell, "CACHE") + "/repository/" + name + "-index.yaml";
  if (!shell.find_file(path)) give_up("no cached repo found. (try 'helm repo update')");
  return parse_yaml_value(kubectl::read_file(shell, path), path);
}

std::string version_constraint(const Flags& flags) {
  return flags.value("version").empty() ? (flags.is_on("devel") ? ">=0.0.0-0" : "*") : flags.value("version");
}

// The newest comes first.
std::vector<Json> matching_entries(const Json& entries, const std::string& constraint) {
  std::vector<Json> found;
  std::ranges::copy_if(entries, std::back_inserter(found), [&](const Json& entry) {
    return Version::parse(text_at(entry, "version")) && satisfies(text_at(entry, "version"), constraint);
  });
  std::ranges::stable_sort(found, std::greater(),
                           [](const Json& entry) { return *Version::parse(text_at(entry, "version")); });
  return found;
}

// `url` is that of the repository. Without it, the reference is a URL or REPOSITORY/NAME.
std::string download_chart(Shell& shell, std::string reference, std::string url, const std::string& constraint) {
  if (reference.starts_with("oci://")) {
    const auto parts = split(base_name(reference), ':');
    return stand_in_archive(reference.substr(0, reference.rfind('/')), std::string(parts.at(0)),
                            parts.size() > 1 ? std::string(parts[1]) : constraint);
  }
  if (url.empty() && reference.contains("://")) return download(shell, reference);
  Json index;
  if (url.empty()) {
    const std::string name = reference.substr(0, reference.find('/'));
    if (name == reference) give_up("non-absolute URLs should be in form of repo_name/path_to_chart, got: " + reference);
    Json list = known_repositories(shell);
    if (find_repository(list, name) == list.end()) give_up(fmt::format("repo {} not found", name));
    url = text_at(*find_repository(list, name), "url");
    index = cached_index(shell, name);
    reference.erase(0, name.size() + 1);
  } else {
    index = download_index(shell, url);
  }
  if (!stand_ins::charts_in(url).empty()) return stand_in_archive(url, reference, constraint);
  const auto entries = matching_entries(member_of(member_of(index, "entries"), reference), constraint);
  if (entries.empty())
    give_up(fmt::format("chart \"{}\" matching {} not found in the index of {} (try 'helm repo update')", reference,
                        constraint, url));
  const std::string file = entries[0].at("urls").at(0);
  return download(shell, file.contains("://") ? file : path_below(url, file));
}

std::string archive_name(const Chart& chart) {
  return fmt::format("{}-{}.tgz", chart.name(), text_at(chart.metadata, "version"));
}

// Of a dependency of the chart in that directory.
std::string dependency_archive(Shell& shell, const std::string& directory, const Json& dependency) {
  const std::string source = text_at(dependency, "repository");
  const std::string name = text_at(dependency, "name");
  const std::string constraint = dependency.value("version", "*");
  if (source.starts_with("file://"))
    return pack_chart(name, read_chart_files(shell, absolute_path(shell.absolute(directory), source.substr(7))));
  if (source.starts_with('@')) return download_chart(shell, source.substr(1) + "/" + name, "", constraint);
  return download_chart(shell, name, source, constraint);
}

}  // namespace

Chart find_chart(Run& run, const std::string& reference) {
  const bool is_local = !run.flags.has("repo") && run.shell.find_file(reference);
  if (!is_local && (reference.starts_with('.') || reference.starts_with('/')))
    give_up(fmt::format("path \"{}\" not found", reference));
  Chart chart = load_chart(is_local ? read_chart_files(run.shell, reference)
                                    : unpack_chart(download_chart(run.shell, reference, run.flags.value("repo"),
                                                                  version_constraint(run.flags))));
  warn_of_stand_in(run.shell, chart);
  return chart;
}

void add_repository(Run& run, const Words& words) {
  if (words[0].contains('/'))
    give_up(fmt::format("repository name ({}) contains '/', please specify a different name without '/'", words[0]));
  const Json repository = {{"name", words[0]}, {"url", words[1]}};
  Json list = known_repositories(run.shell);
  if (const auto known = find_repository(list, words[0]); known != list.end()) {
    if (!run.flags.is_on("force-update") && *known == repository)
      return run.shell.print(fmt::format("\"{}\" already exists with the same configuration, skipping\n", words[0]));
    if (!run.flags.is_on("force-update"))
      give_up(fmt::format("repository name ({}) already exists, please specify a different name", words[0]));
    list.erase(known);
  }
  cache_index(run.shell, repository);
  list.push_back(repository);
  save_repositories(run.shell, list);
  run.shell.print(fmt::format("\"{}\" has been added to your repositories\n", words[0]));
}

void list_repositories(Run& run, const Words& /*words*/) {
  const Json list = known_repositories(run.shell);
  if (list.empty() && !run.flags.has("output")) return void(run.shell.fail("no repositories to show"));
  run.print_table({{"NAME", "name"}, {"URL", "url"}}, list);
}

void remove_repositories(Run& run, const Words& words) {
  Json list = known_repositories(run.shell);
  for (const auto& name : words) {
    if (find_repository(list, name) == list.end()) give_up(fmt::format("no repo named \"{}\" found", name));
    list.erase(find_repository(list, name));
    save_repositories(run.shell, list);
    run.shell.print(fmt::format("\"{}\" has been removed from your repositories\n", name));
  }
}

void update_repositories(Run& run, const Words& words) {
  Json list = known_repositories(run.shell);
  if (list.empty()) give_up("no repositories found. You must add one before updating");
  for (const auto& name : words) {
    if (find_repository(list, name) == list.end())
      give_up(fmt::format("no repositories found matching '{}'.  Nothing will be updated", name));
  }
  run.shell.print("Hang tight while we grab the latest from your chart repositories...\n");
  for (const Json& repository : list) {
    if (!words.empty() && std::ranges::count(words, text_at(repository, "name")) == 0) continue;
    cache_index(run.shell, repository);
    run.shell.print(
        fmt::format("...Successfully got an update from the \"{}\" chart repository\n", text_at(repository, "name")));
  }
  run.shell.print("Update Complete. ⎈Happy Helming!⎈\n");
}

void index_directory(Run& run, const Words& words) {
  if (!run.shell.has_folder(words[0])) give_up(fmt::format("open {}: no such file or directory", words[0]));
  ChartFiles archives;
  for (const auto& name : run.shell.names_in(words[0])) {
    if (name.ends_with(".tgz")) archives[name] = kubectl::read_file(run.shell, path_below(words[0], name));
  }
  write_files(run.shell, words[0], {{"index.yaml", api::to_yaml(index_of(archives, run.flags.value("url")))}});
}

void search_repositories(Run& run, const Words& words) {
  const Json list = known_repositories(run.shell);
  if (list.empty()) give_up("no repositories configured");
  const std::string wanted = to_lower(fmt::format("{}", fmt::join(words, " ")));
  Json rows = Json::array();
  for (const Json& repository : list) {
    const Json index = cached_index(run.shell, text_at(repository, "name"));
    for (const auto& [chart, entries] : member_of(index, "entries").items()) {
      const std::string name = text_at(repository, "name") + "/" + chart;
      for (const Json& entry : matching_entries(entries, version_constraint(run.flags))) {
        if (!to_lower(name + "\n" + text_at(entry, "description") + json_text(entry.value("keywords", Json::array())))
                 .contains(wanted))
          continue;
        rows.push_back({{"name", name},
                        {"version", text_at(entry, "version")},
                        {"app_version", text_at(entry, "appVersion")},
                        {"description", text_at(entry, "description")}});
        if (!run.flags.is_on("versions")) break;
      }
    }
  }
  const auto is_stand_in = [](const Json& one) { return !stand_ins::charts_in(text_at(one, "url")).empty(); };
  if (std::ranges::any_of(list, is_stand_in))
    run.shell.fail("kubeloop: of a public repository, only the built-in stand-ins are listed, in a few versions");
  if (rows.empty() && !run.flags.has("output")) return run.shell.print("No results found\n");
  run.print_table(
      {{"NAME", "name"}, {"CHART VERSION", "version"}, {"APP VERSION", "app_version"}, {"DESCRIPTION", "description"}},
      rows);
}

void pull_charts(Run& run, const Words& words) {
  const std::string destination = run.flags.value("destination", ".");
  for (const auto& reference : words) {
    const std::string bytes =
        download_chart(run.shell, reference, run.flags.value("repo"), version_constraint(run.flags));
    const Chart chart = load_chart(unpack_chart(bytes));
    warn_of_stand_in(run.shell, chart);
    const std::string directory =
        absolute_path(run.shell.absolute(destination), run.flags.value("untardir", ".") + "/" + chart.name());
    if (!run.flags.is_on("untar")) {
      write_files(run.shell, destination, {{archive_name(chart), bytes}});
    } else if (run.shell.find_file(directory)) {
      give_up(fmt::format("failed to untar: a file or directory with the name {} already exists", directory));
    } else {
      write_files(run.shell, directory, *chart.files);
    }
  }
}

void show_chart(Run& run, const Words& words) {
  const std::string& part = run.flags.operands[1];
  const Chart chart = find_chart(run, words[0]);
  Words crds;
  for (const Document& crd : crds_of(chart)) crds.push_back(crd.text);
  const std::pair<std::string_view, std::string> parts[] = {{"chart", api::to_yaml(chart.metadata)},
                                                            {"values", chart.file("values.yaml")},
                                                            {"readme", chart.file("README.md")},
                                                            {"crds", fmt::format("{}", fmt::join(crds, "\n---\n"))}};
  for (const auto& [name, text] : parts) {
    if ((part == name || part == "all") && !text.empty())
      run.shell.print((part == "all" && name != "chart" ? "---\n" : "") + text + "\n");
  }
}

void package_charts(Run& run, const Words& words) {
  for (const auto& path : words) {
    ChartFiles files = read_chart_files(run.shell, path);
    Json metadata = load_chart(files).metadata;
    if (run.flags.has("version")) metadata["version"] = run.flags.value("version");
    if (run.flags.has("app-version")) metadata["appVersion"] = run.flags.value("app-version");
    files["Chart.yaml"] = api::to_yaml(metadata);
    const Chart chart = load_chart(files);
    const std::string destination = run.flags.value("destination", run.shell.scope().folder);
    write_files(run.shell, destination, {{archive_name(chart), pack_chart(chart.name(), files)}});
    run.shell.print("Successfully packaged chart and saved it to: " + path_below(destination, archive_name(chart)) +
                    "\n");
  }
}

void update_dependencies(Run& run, const Words& words) {
  const std::string directory = words.empty() ? "." : words[0];
  const Chart chart = load_chart(read_chart_files(run.shell, directory));
  if (chart.files->contains("Chart.lock") && run.flags.operands[1] == "build")
    give_up("kubeloop: Chart.lock is not simulated; helm dependency update takes the versions of Chart.yaml");
  if (chart.files->contains("Chart.lock"))
    run.shell.fail("kubeloop: Chart.lock is not simulated; the versions are those of Chart.yaml");
  ChartFiles archives;
  for (const Json& dependency : member_of(chart.metadata, "dependencies")) {
    if (text_at(dependency, "repository").empty()) continue;
    const std::string bytes = dependency_archive(run.shell, directory, dependency);
    archives["charts/" + archive_name(load_chart(unpack_chart(bytes)))] = bytes;
  }
  run.shell.print(fmt::format("Saving {} charts\nDeleting outdated charts\n", archives.size()));
  for (const Chart& subchart : chart.subcharts)  // one in a directory has no archive
    std::ignore = run.shell.remove_file(path_below(directory, "charts/" + archive_name(subchart)));
  write_files(run.shell, directory, archives);
}

void create_chart(Run& run, const Words& words) {
  run.shell.print("Creating " + words[0] + "\n");
  const std::string name(base_name(run.shell.absolute(words[0])));
  if (name.empty() || to_lower(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") != name.npos)
    give_up("chart name must match the regular expression \"^[a-zA-Z0-9._-]+$\"");
  write_files(run.shell, words[0], starter_chart(name));
  const std::string charts = path_below(words[0], "charts");
  if (!run.shell.make_folders(charts)) give_up("cannot create " + charts);
}

}  // namespace kubeloop::kubelet_sim::helm
