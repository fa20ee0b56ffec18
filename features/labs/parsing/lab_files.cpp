// Reads the folders of labs: tracks.yaml, lab.yaml, the texts with their variables, the hints and the solutions.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "features/labs/contents/confinement.hpp"
#include "features/labs/course.hpp"
#include "features/labs/killercoda/scenario.hpp"
#include "features/labs/lab.hpp"
#include "features/labs/results/results.hpp"
#include "libs/base/invisible_characters.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/language/release_key.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;
using simulator::Fields;
using simulator::Source;

constexpr std::size_t kMaxIdLength = 40;

std::unexpected<Status> file_error(const std::string& path, std::size_t line, const std::string& message) {
  return failure(400, "BadRequest", fmt::format("{}:{}: {}", path, line, message));
}

Result<void> refuse_breaches(const std::vector<std::string>& breaches) {
  if (breaches.empty()) return {};
  return failure(400, "BadRequest", fmt::format("{}", fmt::join(breaches, "\n")));
}

Result<std::string> read_lab_file(const std::string& path) {
  auto text = simulator::read_referenced_file(path);
  if (!text) return text;
  if (auto valid = check_utf8(*text, path); !valid) return failure(valid.error());
  return text;
}

Result<void> parse_yaml_file(const std::string& path, const Result<std::string>& text,
                             const std::function<void(Source&)>& parse) {
  if (!text) return failure(text.error());
  if (text->find_first_not_of(" \n") == std::string::npos) return file_error(path, 1, "the file is empty");
  const auto document = simulator::read_scenario_document(path, *text);
  if (!document) return failure(400, "BadRequest", simulator::to_line(document.error()));
  Source source(path, *document);
  parse(source);
  if (auto error = source.first_error()) return failure(*error);
  return {};
}

int required_number(Fields& fields, const std::string& key, int least, int most) {
  fields.require(key);
  return static_cast<int>(fields.integer(key, least, most).value_or(least));
}

// Calls `read` with each name of the mapping under `key`, and that mapping.
void for_each_name(Source& source, Fields& outer, const std::string& key,
                   const std::function<void(const std::string&, Fields&)>& read) {
  const json* mapping = outer.get(key);
  if (!mapping) return;
  Fields fields(source, *mapping, outer.pointer(key), "\"" + key + "\"");
  if (!mapping->is_object()) return;
  for (const auto& entry : mapping->items()) {
    if (fields.get(entry.key())) read(entry.key(), fields);
  }
}

std::string parse_docs_url(Source& source, Fields& fields) {
  std::string url = fields.text("docs");
  if (!url.empty() && (!url.starts_with("https://") || std::ranges::any_of(url, is_space)))
    source.fail(fields.pointer("docs"), "\"docs\" must be one URL that begins with https://");
  return url;
}

ObjectiveInfo parse_objective(Source& source, Fields& objectives, const std::string& key) {
  if (!objectives.get(key)->is_object()) return {.title = objectives.text(key)};
  Fields fields(source, *objectives.get(key), objectives.pointer(key), "an objective");
  ObjectiveInfo info{.title = fields.required_text("title"),
                     .unavailable = fields.text("unavailable"),
                     .partly = fields.text("partly"),
                     .formerly = parse_words(source, fields, "formerly"),
                     .docs = parse_docs_url(source, fields),
                     .story = fields.text("story")};
  fields.finish();
  return info;
}

void parse_tracks(Source& source, Tracks& tracks) {
  Fields root(source, source.document.value, "", "tracks.yaml");
  root.require("exams");
  simulator::parse_release_key(source, root);
  for_each_name(source, root, "exams", [&](const std::string& exam, Fields& exams) {
    Fields fields(source, *exams.get(exam), exams.pointer(exam), "an exam");
    Track& track = tracks[exam] = Track{fields.required_text("title"), required_number(fields, "pass", 1, 100)};
    for_each_name(source, fields, "domains", [&](const std::string& name, Fields& domains) {
      Fields one(source, *domains.get(name), domains.pointer(name), "a domain");
      Domain& domain = track.domains[name] = Domain{one.required_text("title"), required_number(one, "weight", 1, 100)};
      for_each_name(source, one, "objectives", [&](const std::string& id, Fields& all) {
        domain.objectives[id] = parse_objective(source, all, id);
      });
      one.finish();
    });
    fields.finish();
  });
  root.finish();
}

// Errors in the file are reported where it is read whole.
std::optional<KubernetesRelease> release_of_tracks_beside(const std::string& directory) {
  const std::string path = directory + "/../tracks.yaml";
  std::optional<KubernetesRelease> release;
  std::ignore = parse_yaml_file(path, simulator::read_input_file(path).value_or(""), [&release](Source& source) {
    Fields root(source, source.document.value, "", "tracks.yaml");
    release = simulator::parse_release_key(source, root);
  });
  return release;
}

// Reads a key whose value must be a name in `known`, unless that is null. Returns the entry, or null.
template <class T>
const T* read_known(Fields& fields, const std::string& key, const std::map<std::string, T>* known, std::string& value) {
  value = fields.required_text(key);
  if (!known) return nullptr;
  std::vector<std::string> names;
  for (const auto& [name, entry] : *known) names.push_back(name);
  fields.one_of(key, names);
  return known->contains(value) ? &known->at(value) : nullptr;
}

std::string draw_variable(Source& source, Fields& variables, const std::string& name, Rng rng) {
  if (!variables.get(name)->is_object()) {
    const auto choices = parse_words(source, variables, name);
    return choices.empty() ? "" : choices[rng.below(choices.size())];
  }
  constexpr int kLargest = 1'000'000'000;
  Fields range(source, *variables.get(name), variables.pointer(name), "a range");
  const int from = required_number(range, "from", 0, kLargest), to = required_number(range, "to", from, kLargest);
  range.finish();
  return std::to_string(from + static_cast<int>(rng.below(static_cast<std::uint64_t>(std::max(to - from, 0)) + 1)));
}

void parse_info(Source& source, LabInfo& info, const Rng& rng, const Tracks* tracks) {
  Fields root(source, source.document.value, "", "lab.yaml");
  info.title = root.required_text("title");
  root.require("level");
  info.level = root.one_of("level", {"beginner", "intermediate", "advanced"});
  info.minutes = required_number(root, "minutes", 1, 600);
  info.points = required_number(root, "points", 1, 1000);
  info.is_kubeadm = root.boolean("kubeadm");
  info.release = simulator::parse_release_key(source, root);
  info.is_release_fixed = info.release.has_value();
  info.docs = parse_docs_url(source, root);
  info.needs = parse_words(source, root, "needs");
  if (std::ranges::any_of(info.needs, [](const std::string& name) { return name.empty() || name.contains('/'); }))
    source.fail("/needs", "\"needs\" lists the names of programs, without a path");
  for (auto& flag : parse_words(source, root, "apiserverFlags")) {
    const int line = source.line(fmt::format("/apiserverFlags/{}", info.apiserver_flags.size()));
    info.apiserver_flags.push_back({std::move(flag), line});
  }
  if (info.is_kubeadm && !info.apiserver_flags.empty())
    source.fail("/apiserverFlags",
                "with \"kubeadm\", the flags are in the manifest; change it in nodes/controlplane.sh");
  root.require("tracks");
  const json* list = root.get("tracks");
  if (list && (!list->is_array() || list->empty()))
    source.fail("/tracks", "\"tracks\" must be a list of {exam, domain, objective}");
  for (std::size_t i = 0; list && list->is_array() && i < list->size(); ++i) {
    Fields fields(source, (*list)[i], fmt::format("/tracks/{}", i), "a track");
    auto& one = info.objectives.emplace_back();
    const Track* track = read_known(fields, "exam", tracks, one.exam);
    const Domain* domain = read_known(fields, "domain", track ? &track->domains : nullptr, one.domain);
    if (domain) one.objective = domain->present_key(fields.text("objective"));
    if (one.objective.empty()) read_known(fields, "objective", domain ? &domain->objectives : nullptr, one.objective);
    fields.finish();
  }
  for_each_name(source, root, "variables", [&](const std::string& name, Fields& variables) {
    info.variables[name] = draw_variable(source, variables, name, rng.fork(name));
  });
  root.finish();
}

Result<LabInfo> load_info(const std::string& folder, std::uint64_t seed, const Tracks* tracks) {
  if (killercoda::is_scenario(folder)) return killercoda::load_scenario_info(folder);
  LabInfo info;
  std::error_code ignored;
  info.folder = (fs::path(folder) / "").parent_path().string();
  info.id = id_of_name(fs::weakly_canonical(info.folder, ignored).filename());
  info.has_steps = fs::is_directory(info.folder + "/steps", ignored);
  const auto named = check_file_names(info.folder, {"lab.yaml", "setup.yaml", "task.md", "checks.yaml", "hints.md",
                                                    "solution.sh", "debrief.md", "play.yaml", "files", "steps"});
  if (!named) return failure(named.error());
  const std::string path = info.folder + "/lab.yaml";
  if (fs::is_symlink(path, ignored)) {
    if (auto inside = refuse_breaches(find_outward_links(info.folder)); !inside) return failure(inside.error());
  }
  const auto parsed =
      parse_yaml_file(path, read_lab_file(path), [&](Source& source) { parse_info(source, info, Rng(seed), tracks); });
  if (!parsed) return failure(parsed.error());
  return info;
}

// Replaces each {{name}}. What belongs to Go templates, such as {{.status}} and {{end}}, stays.
Result<std::string> with_variables(const LabInfo& info, const std::string& path, std::string_view text) {
  std::string result;
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::size_t end = at + 2;
    const bool is_open = text.substr(at, 2) == "{{";
    while (is_open && end < text.size() && (std::isalnum(static_cast<unsigned char>(text[end])) || text[end] == '_'))
      ++end;
    const std::string name(is_open && text.substr(end, 2) == "}}" ? text.substr(at + 2, end - at - 2) : "");
    if (name.empty() || name == "end" || name == "else") {
      result += text[at];
    } else if (auto value = info.variables.find(name); value != info.variables.end()) {
      result += value->second;
      at = end + 1;
    } else {
      return file_error(path, split(text.substr(0, at), '\n').size(), "lab.yaml has no variable \"" + name + "\"");
    }
  }
  return result;
}

Result<std::string> read_with_variables(const LabInfo& info, const std::string& file) {
  const std::string path = info.folder + "/" + file;
  auto text = read_lab_file(path);
  return text ? with_variables(info, path, *text) : text;
}

// Text gets the values of the variables. Other files stay as they are.
Result<WorkFile> read_work_file(const LabInfo& info, const std::string& path) {
  auto bytes = read_user_bytes(path, {.pipes = Pipes::kRefuse});
  if (!bytes) return failure(bytes.error());
  if (const auto text = decode_user_text(*bytes, path)) bytes = with_variables(info, path, *text);
  if (!bytes) return failure(bytes.error());
  std::error_code ignored;
  const bool has_x_bit = (fs::status(path, ignored).permissions() & fs::perms::owner_exec) != fs::perms::none;
  return WorkFile{.bytes = std::move(*bytes), .is_executable = has_x_bit};
}

Result<void> read_work_files(Lab& lab) {
  const auto names = file_names_below(lab.folder + "/files");
  if (!names) return failure(names.error());
  for (const auto& name : *names) {
    auto file = name.ends_with('/') ? WorkFile() : read_work_file(lab, lab.folder + "/files/" + name);
    if (!file) return failure(file.error());
    lab.files[name] = std::move(*file);
  }
  return {};
}

// Other files directly in nodes/ may be manifests that the setup names.
Result<void> read_node_files(Lab& lab) {
  const auto names = file_names_below(lab.folder + "/nodes");
  if (!names) return failure(names.error());
  for (const auto& written : *names) {
    const std::string path = lab.folder + "/nodes/" + written;
    const auto name = with_variables(lab, path, written);
    if (!name) return failure(name.error());
    const auto slash = name->find('/');
    if (slash == std::string::npos && name->ends_with(".sh")) {
      auto script = read_with_variables(lab, "nodes/" + written);
      if (!script) return failure(script.error());
      lab.nodes[fs::path(*name).stem()].script = std::move(*script);
    } else if (slash < name->size() - 1) {
      auto file = name->ends_with('/') ? WorkFile() : read_work_file(lab, path);
      if (!file) return failure(file.error());
      file->is_executable |= file->bytes.starts_with("#!");  // archives and the built-in labs lose the x bit
      lab.nodes[name->substr(0, slash)].files[name->substr(slash)] = std::move(*file);
    }
  }
  return {};
}

Result<std::vector<Hint>> parse_hints(const std::string& path, std::string_view text, int points) {
  std::vector<Hint> hints;
  std::size_t number = 0;
  for (auto line : split(text, '\n')) {
    ++number;
    if (const auto* invisible = line.starts_with("##") ? find_invisible_character(line.substr(2, 3)) : nullptr)
      return file_error(path, number, fmt::format("{} stands for the space after ##", invisible->name));
    if (!line.starts_with("## ")) {
      if (!hints.empty()) hints.back().text.append(line).append("\n");
      continue;
    }
    const auto open = std::min(line.rfind('('), line.size() - 1);
    Hint hint;
    const auto read = std::from_chars(line.data() + open + 1, line.data() + line.size(), hint.cost);
    if (read.ec != std::errc() || hint.cost < 1 || open < 4)
      return file_error(path, number, "a hint says what it costs: \"## Where to look (1 point)\"");
    if ((points -= hint.cost) < 0) return file_error(path, number, "the hints cost more points than the lab has");
    hint.title = line.substr(3, open - 4);
    hints.push_back(std::move(hint));
  }
  if (hints.empty())
    return file_error(path, 1, "there is no hint; each begins with a line like \"## Where to look (1 point)\"");
  return hints;
}

// The custom kinds that the checks may name. The learner may add and change definitions.
simulator::Definitions definitions_of_setup(const Lab& lab) {
  const std::string path = lab.folder + "/setup.yaml";
  const auto document = simulator::read_scenario_document(path, lab.setup);
  auto definitions = document ? simulator::applied_definitions(path, document->value) : simulator::Definitions();
  definitions.is_open = true;
  return definitions;
}

Result<void> read_texts(Lab& lab, std::string& hints, std::string& checks) {
  std::vector<std::pair<std::string, std::string*>> wanted = {
      {"setup.yaml", &lab.setup}, {"task.md", &lab.task},         {"hints.md", &hints},
      {"checks.yaml", &checks},   {"solution.sh", &lab.solution}, {"debrief.md", &lab.debrief}};
  std::error_code ignored;
  if (fs::exists(lab.folder + "/play.yaml", ignored)) wanted.emplace_back("play.yaml", &lab.play);
  for (const auto& [file, target] : wanted) {
    auto text = read_with_variables(lab, file);
    if (!text) return failure(text.error());
    if (std::ranges::all_of(*text, is_space)) return file_error(lab.folder + "/" + file, 1, "the file is empty");
    *target = std::move(*text);
  }
  return {};
}

}  // namespace

LabInfo parse_lab_info(Source& source) {
  LabInfo info;
  parse_info(source, info, Rng(1), nullptr);
  return info;
}

Result<void> check_lab_id(const std::string& id) {
  const bool is_valid = !id.empty() && id.size() <= kMaxIdLength && !id.starts_with('-') && !id.ends_with('-') &&
                        id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos;
  if (is_valid) return {};
  return failure(400, "BadRequest",
                 fmt::format("\"{}\" cannot be the id of a lab: use at most {} lower-case letters, digits and '-'", id,
                             kMaxIdLength));
}

std::string Domain::present_key(const std::string& key) const {
  if (objectives.contains(key)) return key;
  for (const auto& [present, objective] : objectives) {
    if (std::ranges::count(objective.formerly, key) > 0) return present;
  }
  return "";
}

std::string Lab::task_with_rules() const {
  if (checks.empty() || checks.back().cost == 0 || !std::holds_alternative<HealthCheck>(checks.back().what))
    return task;
  return fmt::format("{}\nBreaking anything else that works now costs {}.\n", paragraph(task),
                     points_text(checks.back().cost));
}

std::vector<const Question*> Lab::questions() const {
  std::vector<const Question*> all;
  for (const auto& check : checks) {
    if (const auto* question = std::get_if<Question>(&check.what)) all.push_back(question);
  }
  return all;
}

Result<Lab> load_lab(const std::string& folder, std::uint64_t seed, const Tracks* tracks) {
  if (killercoda::is_scenario(folder)) return killercoda::load(folder);
  auto info = load_info(folder, seed, tracks);
  if (!info) return failure(info.error());
  Lab lab{std::move(*info)};
  if (!lab.release) lab.release = release_of_tracks_beside(folder);
  // What a link leads to is not even read. The other breaches are named too, as far as they can be found without it.
  auto breaches = find_outward_links(lab.folder);
  const bool reads_outside =
      std::ranges::any_of(breaches, [&](const auto& line) { return !line.starts_with(lab.folder + "/files/"); });
  std::string hint_text, check_text;
  auto read = reads_outside ? Result<void>() : read_texts(lab, hint_text, check_text);
  if (read && breaches.empty()) read = read_work_files(lab);
  if (read && breaches.empty()) read = read_node_files(lab);
  if (!read && breaches.empty()) return failure(read.error());
  std::ranges::move(find_breaches(lab, check_text), std::back_inserter(breaches));
  if (auto confined = refuse_breaches(breaches); !confined) return failure(confined.error());
  auto hints = parse_hints(lab.folder + "/hints.md", hint_text, lab.points);
  if (!hints) return failure(hints.error());
  lab.hints = std::move(*hints);
  const auto parsed = parse_yaml_file(lab.folder + "/checks.yaml", check_text, [&](Source& source) {
    source.definitions = definitions_of_setup(lab);
    lab.checks = parse_lab_checks(source, Rng(seed).fork(lab.id));
  });
  if (!parsed) return failure(parsed.error());
  read = read_steps(lab, [&lab](const std::string& file) { return read_with_variables(lab, file); });
  if (!read) return failure(read.error());
  return lab;
}

Result<std::vector<Solution>> load_other_solutions(const LabInfo& lab) {
  const auto names = file_names_below(lab.folder + "/solutions");
  if (!names) return failure(names.error());
  std::vector<Solution> solutions;
  for (const auto& name : *names) {
    const std::string file = "solutions/" + name, path = lab.folder + "/" + file, lower = to_lower(name);
    if (!lower.starts_with("right") && !lower.starts_with("wrong")) continue;
    const bool is_right = name.starts_with("right-");
    if ((!is_right && !name.starts_with("wrong-")) || !name.ends_with(".sh"))
      return file_error(path, 1, "it is tried only under a name like right-NAME.sh or wrong-NAME.sh");
    auto script = read_with_variables(lab, file);
    if (!script) return failure(script.error());
    if (!script->starts_with('#'))
      return file_error(path, 1, "the first line must be a comment that says what it tries");
    solutions.push_back({.file = file, .script = std::move(*script), .is_right = is_right});
  }
  return solutions;
}

Result<Tracks> load_tracks(const std::vector<std::string>& folders, const std::string& tracks_file) {
  Tracks tracks;
  std::error_code ignored;
  const auto add_tracks = [&](const std::string& path) -> Result<void> {
    if (!fs::exists(path, ignored)) return {};
    return parse_yaml_file(path, read_lab_file(path), [&](Source& source) { parse_tracks(source, tracks); });
  };
  if (auto added = add_tracks(tracks_file); !added) return failure(added.error());
  for (const auto& folder : folders) {
    if (!fs::is_directory(folder, ignored)) return failure(404, "NotFound", folder + ": no such directory of labs");
    if (auto named = check_file_names(folder, {"tracks.yaml"}); !named) return failure(named.error());
    if (auto added = add_tracks(folder + "/tracks.yaml"); !added) return failure(added.error());
  }
  return tracks;
}

Result<Catalogue> load_catalogue(const std::vector<std::string>& folders, const std::string& tracks_file) {
  auto tracks = load_tracks(track_folders(folders), tracks_file);
  if (!tracks) return failure(tracks.error());
  Course course = find_course(folders);
  Catalogue catalogue{.tracks = std::move(*tracks), .warnings = std::move(course.warnings)};
  for (const auto& entry : course.entries) {
    auto info = load_info(entry.directory, 1, &catalogue.tracks);
    if (!info) {
      catalogue.broken[entry.id] = info.error().message();
      continue;
    }
    info->id = entry.id;
    info->position = entry.position;
    if (!entry.title.empty()) info->title = entry.title;
    catalogue.labs[entry.id] = std::move(*info);
  }
  return catalogue;
}

std::vector<const LabInfo*> Catalogue::in_order() const {
  std::vector<const LabInfo*> ordered;
  for (const char* level : {"beginner", "intermediate", "advanced", ""}) {
    for (const auto& [id, info] : labs) {
      if (info.level == level) ordered.push_back(&info);
    }
  }
  std::ranges::stable_sort(ordered, {}, &LabInfo::position);
  return ordered;
}

}  // namespace kubeloop::lab
