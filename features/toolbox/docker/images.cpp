// The commands that list, name, describe, remove, pull and push images.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/docker/engine.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

bool is_listed_name(const std::string& name) {
  return name[0] != ImageStore::kUnlisted;
}

Words names_of_image(const Engine& engine, const std::string& id) {
  Words names;
  for (const auto& [name, own] : engine.checked(engine.store.names())) {
    if (own == id && is_listed_name(name)) names.push_back(engine.shown_name(name));
  }
  return names;
}

// Not those that only a pod keeps.
bool is_users_entry(const Engine& engine, const std::string& name, const std::string& id) {
  return is_listed_name(name) || (name.substr(1) == id && names_of_image(engine, id).empty());
}

std::string decimal_size(std::int64_t bytes) {
  auto size = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; size >= 999.5 && unit < 3; ++unit) size /= 1000;
  return fmt::format("{:.3g}{}", size, std::array{"B", "kB", "MB", "GB"}[unit]);
}

std::string age_of(const Engine& engine, const nlohmann::json& made) {
  return created_ago(engine.now() - api::parse_time(api::text_at(made, "created")).value_or(engine.now()));
}

std::int64_t layer_size(const StoredImage& image, std::size_t layer) {
  if (layer == 0) return StoredImage{{}, {image.layers[0]}}.size_bytes();
  return layer < image.layers.size() ? std::ssize(image.layers[layer]->text()) : 0;
}

void remove_image(Engine& engine, const std::string& given) {
  const auto removed = engine.entries_named(given);
  const std::string id = removed.empty() ? engine.image_named(given).id() : removed.begin()->second;
  const std::size_t tags = names_of_image(engine, id).size();
  const bool is_last = tags <= removed.size();
  const auto uses_it = [&](const auto& container) { return container->image_id == id; };
  if (!engine.options.has('f') && tags > 1 && is_last)
    engine.give_up("the image " + given + " has several names; remove it by its names, or with --force");
  if (!engine.options.has('f') && is_last && std::ranges::any_of(engine.machine.local_containers(), uses_it))
    engine.give_up("the image " + given + " is in use by a container; remove that first, or use --force");
  auto names = engine.checked(engine.store.names());
  std::string report;
  for (const auto& [name, own] : removed) {
    if (!is_listed_name(name)) continue;
    names.erase(name);
    report += "Untagged: " + engine.shown_name(name) + "\n";
  }
  if (is_last) names.erase(ImageStore::kUnlisted + id);
  engine.checked(engine.store.set_names(names, engine.now()));
  engine.shell.print(is_last ? fmt::format("{}Deleted: {}{}\n", report, engine.is_podman ? "" : "sha256:", id)
                             : report);
}

}  // namespace

int list_images(Engine& engine) {
  const Words& wanted = engine.operands(0, 1);
  auto rows = nlohmann::json::array();
  for (const auto& [name, id] : engine.checked(engine.store.names())) {
    engine.shell.scan(kPipeBytes);
    const auto image = is_users_entry(engine, name, id) ? engine.store.find_by_id(id) : std::nullopt;
    if (!image) continue;
    const std::string repository = is_listed_name(name) ? engine.shown_name(image_repository(name)) : "<none>";
    const std::string tag = is_listed_name(name) && !name.contains('@') ? image_tag(name) : "<none>";
    const auto is_meant = [&](const std::string& text) {
      return matches_pattern(wanted[0], text) || (engine.is_podman && matches_pattern("*/" + wanted[0], text));
    };
    if (!wanted.empty() && !is_meant(repository) && !is_meant(repository + ":" + tag)) continue;
    rows.push_back({{"Repository", repository},
                    {"Tag", tag},
                    {"ID", id},
                    {"CreatedSince", age_of(engine, image->config)},
                    {"Size", decimal_size(image->size_bytes())}});
  }
  engine.print_table(
      {{"REPOSITORY", "Repository"}, {"TAG", "Tag"}, {"IMAGE ID", "ID"}, {"CREATED", "CreatedSince"}, {"SIZE", "Size"}},
      rows);
  return 0;
}

int tag_image(Engine& engine) {
  const Words& names = engine.operands(2, 2);
  const std::string name = engine.new_name(names[1]);
  engine.name_image(name, engine.image_named(names[0]));
  return 0;
}

int remove_images(Engine& engine) {
  for (const auto& given : engine.operands(engine.options.has('a') ? 0 : 1)) remove_image(engine, given);
  if (!engine.options.has('a')) return 0;
  for (const auto& [name, id] : engine.checked(engine.store.names())) {
    if (is_users_entry(engine, name, id) && engine.store.find(name))
      remove_image(engine, is_listed_name(name) ? name : id);
  }
  return 0;
}

int pull_image(Engine& engine) {
  engine.shell.print(engine.pulled_image(engine.operands(1, 1)[0], /*always=*/true).id() + "\n");
  return 0;
}

int push_image(Engine& engine) {
  const Words& given = engine.operands(1, engine.is_podman ? 2 : 1);
  const StoredImage image = engine.image_named(given[0]);
  std::string name = engine.entries_named(given[0]).begin()->first;
  if (given.size() > 1) {
    const std::string target = given[1].substr(given[1].starts_with("docker://") ? given[1].find('/') + 2 : 0);
    if (const auto error = image_name_error(target); !error.empty()) engine.give_up(target + ": " + error);
    name = normalized_image(target);
  }
  if (!is_listed_name(name) || name.starts_with("localhost/") || name.starts_with("docker.io/library/"))
    engine.give_up("access to " + name + " is denied; tag the image as HOST/NAME or USER/NAME, and push that");
  engine.checked(engine.machine.runtime.writable_registry().put(name, image, engine.now()));
  engine.shell.print("Pushed " + name + " to the simulated registry\n");
  return 0;
}

int log_in(Engine& engine) {
  Shell& shell = engine.shell;
  const Words& hosts = engine.operands(0, 1);
  const std::string user = engine.options.value('u');
  const std::string password(trim(engine.options.has("password-stdin") ? shell.read_all() : engine.options.value('p')));
  if (user.empty() || password.empty()) engine.give_up("give --username, and --password or --password-stdin");
  const std::string own = shell.variable("XDG_RUNTIME_DIR");
  const std::string path = !engine.is_podman ? shell.variable("HOME") + "/.docker/config.json"
                           : own.empty()     ? "/run/containers/0/auth.json"
                                             : own + "/containers/auth.json";
  nlohmann::json logins = api::parse_json(shell.text_of_file(path)).value_or(nullptr);
  if (!api::member_of(logins, "auths").is_object()) logins = nlohmann::json::object();
  const std::string host = !hosts.empty() ? hosts[0] : engine.is_podman ? "docker.io" : "https://index.docker.io/v1/";
  logins["auths"][valid_utf8(host)] = {{"auth", crypto::base64_encode(user + ":" + password)}};
  if (!shell.make_folders(path + "/..")) engine.give_up("cannot create the directory of " + path);
  shell.scope().umask = 077;
  if (!shell.write_file(path, logins.dump(1, '\t') + "\n")) return 1;
  shell.print("Login Succeeded\n");
  return shell.fail("kubeloop: the simulated registry checks no password; the login is in " + path, 0);
}

int print_history(Engine& engine) {
  constexpr std::size_t kShownBytes = 45;
  const StoredImage image = engine.image_named(engine.operands(1, 1)[0]);
  auto rows = nlohmann::json::array();
  std::size_t layer = 0;
  for (const auto& made : image.config["history"]) {
    std::string text = api::text_at(made, "created_by");
    if (!engine.options.has("no-trunc") && text.size() > kShownBytes) text = text.substr(0, kShownBytes - 3) + "...";
    const std::int64_t bytes = api::member_of(made, "empty_layer") == true ? 0 : layer_size(image, layer++);
    nlohmann::json row = {{"CreatedSince", age_of(engine, made)}, {"CreatedBy", text}, {"Size", decimal_size(bytes)}};
    row["ID"] = &made == &image.config["history"].back() ? image.id() : "<missing>";
    rows.insert(rows.begin(), std::move(row));
  }
  engine.print_table({{"IMAGE", "ID"}, {"CREATED", "CreatedSince"}, {"CREATED BY", "CreatedBy"}, {"SIZE", "Size"}},
                     rows);
  return 0;
}

int print_tree(Engine& engine) {
  const StoredImage image = engine.image_named(engine.operands(1, 1)[0]);
  std::string text =
      fmt::format("Image ID: {}\nTags:     [{}]\nSize:     {}\nImage Layers\n", image.id().substr(0, kShortId),
                  fmt::join(names_of_image(engine, image.id()), " "), decimal_size(image.size_bytes()));
  const Words ids = image.layer_ids();
  for (std::size_t i = 0; i < ids.size(); ++i) {
    text += fmt::format("{} ID: {} Size: {:>7}{}\n", i + 1 < ids.size() ? "├──" : "└──", ids[i].substr(0, kShortId),
                        decimal_size(layer_size(image, i)), i == 0 ? " All layers of: [" + image.base() + "]" : "");
  }
  engine.shell.print(text);
  return 0;
}

nlohmann::json describe_image(const Engine& engine, const StoredImage& image) {
  nlohmann::json whole = {{"Id", (engine.is_podman ? "" : "sha256:") + image.id()},
                          {"RepoTags", names_of_image(engine, image.id())},
                          {"Created", api::text_at(image.config, "created")},
                          {"Architecture", "amd64"},
                          {"Os", "linux"},
                          {"Size", image.size_bytes()},
                          {"Config", image.config["config"]}};
  whole["RootFS"] = {{"Type", "layers"}, {"Layers", image.config["rootfs"]["diff_ids"]}};
  for (const char* key : {"User", "WorkingDir"}) whole["Config"].emplace(key, "");
  for (const char* key : {"Cmd", "Entrypoint", "Labels", "ExposedPorts", "Volumes"})
    whole["Config"].emplace(key, nullptr);
  return whole;
}

}  // namespace kubeloop::kubelet_sim::docker
