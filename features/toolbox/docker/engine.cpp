// Finds the command of `docker` or `podman`, and has what the commands share.
#include "features/toolbox/docker/engine.hpp"

#include <fmt/format.h>

#include "features/toolbox/kubectl/go-template/template.hpp"
#include "features/toolbox/node_support.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr std::size_t kMaxTemplateBytes = 1 << 20;

struct EngineCommandRow {
  std::string_view spellings;  // the first is the name in programs.inc
  EngineCommand* run;
};
constexpr EngineCommandRow kEngineCommands[] = {{"build,image build,buildx build", build_image},
                                                {"images,image ls,image list", list_images},
                                                {"tag,image tag", tag_image},
                                                {"rmi,image rm", remove_images},
                                                {"pull,image pull", pull_image},
                                                {"push,image push", push_image},
                                                {"login", log_in},
                                                {"history,image history", print_history},
                                                {"image tree", print_tree},
                                                {"save,image save", save_images},
                                                {"load,image load", load_images},
                                                {"inspect,container inspect", inspect_containers},
                                                {"image inspect", inspect_images},
                                                {"run,container run", run_container},
                                                {"create,container create", create_container},
                                                {"start,container start", start_containers},
                                                {"stop,container stop", stop_containers},
                                                {"kill,container kill", stop_containers},
                                                {"rm,container rm", remove_containers},
                                                {"ps,container ls,container list,container ps", list_containers},
                                                {"logs,container logs", print_logs},
                                                {"exec,container exec", exec_in_container},
                                                {"export,container export", export_container}};

// The row with which the words begin, and how many of them spell it. Null if there is none.
std::pair<const EngineCommandRow*, std::ptrdiff_t> find_engine_command(const Words& words) {
  for (const EngineCommandRow& row : kEngineCommands) {
    for (const auto spelling : split(row.spellings, ',')) {
      const auto parts = split(spelling, ' ');
      if (words.size() >= parts.size() && std::equal(parts.begin(), parts.end(), words.begin()))
        return {&row, std::ssize(parts)};
    }
  }
  return {nullptr, 0};
}

}  // namespace

void Engine::give_up(const std::string& why) const {
  constexpr int kEngineError = 125;
  shell.process().exit(shell.fail("Error: " + step + why, is_podman || line[0] == "docker run" ? kEngineError : 1));
}

const Words& Engine::operands(std::size_t least, std::size_t most) const {
  const std::size_t given = options.operands.size();
  if (given >= least && given <= most) return options.operands;
  give_up(fmt::format("{} takes at {} {} argument(s), and got {}", line[0], given < least ? "least" : "most",
                      given < least ? least : most, given));
}

std::string Engine::new_name(const std::string& given) const {
  if (const std::string error = image_name_error(given); !error.empty()) give_up(given + ": " + error);
  const std::string full = normalized_image(given);
  const bool lacks_host = full.starts_with("docker.io/") && !given.contains("docker.io/");
  return is_podman && lacks_host ? normalized_image("localhost/" + given) : full;
}

std::string Engine::shown_name(const std::string& name) const {
  for (const std::string_view prefix : {"docker.io/library/", "docker.io/"}) {
    if (!is_podman && name.starts_with(prefix)) return name.substr(prefix.size());
  }
  return name;
}

ImageStore::Names Engine::entries_named(const std::string& given) const {
  ImageStore::Names names = checked(store.names());
  shell.scan(names.size() * kMaxPathBytes);
  for (const std::string& name : {normalized_image((is_podman ? "localhost/" : "") + given), normalized_image(given)}) {
    if (names.contains(name)) return {{name, names[name]}};
  }
  const std::string id = given.substr(given.starts_with("sha256:") ? given.find(':') + 1 : 0);
  std::erase_if(names, [&](const auto& entry) { return id.size() < 3 || !entry.second.starts_with(id); });
  if (std::ranges::any_of(names, [&](const auto& entry) { return entry.second != names.begin()->second; }))
    give_up("more than one image has an ID that begins with " + id);
  return names;
}

StoredImage Engine::image_named(const std::string& given) const {
  const auto names = entries_named(given);
  if (names.empty()) give_up(is_podman ? given + ": image not known" : "No such image: " + given);
  const auto image = store.find_by_id(names.begin()->second);
  if (!image) give_up("the files of the image " + given + " are damaged");
  return *image;
}

StoredImage Engine::pulled_image(const std::string& given, bool always) const {
  if (!always && !entries_named(given).empty()) return image_named(given);
  if (const std::string error = image_name_error(given); !error.empty()) give_up(given + ": " + error);
  api::Container wanted;
  wanted.image = normalized_image(given);
  shell.fail(fmt::format("Trying to pull {}...", wanted.image));
  const PullBehaviour plan = machine.runtime.behaviour(api::Pod(), wanted).pulls.back();
  shell.process().sleep(plan.latency);
  auto image = machine.runtime.registry().find(wanted.image);
  if (!image && machine.runtime.is_built_name(wanted.image)) give_up(wanted.image + ": manifest unknown");
  if (!image && plan.error != PullError::kNone)
    give_up(fmt::format("{} is assumed not to exist{}{}", wanted.image, before_any(": ", plan.rule), plan.rule));
  if (!image && !find_known_image(wanted.image))
    shell.fail("kubeloop: this image is unknown; it is assumed to exist, and to contain any program");
  if (!image) image = StoredImage::of_base(wanted.image);
  checked(store.put(wanted.image, *image, now()));
  return image_named(wanted.image);
}

void Engine::name_image(const std::string& name, const StoredImage& image) const {
  checked(store.put(name.empty() ? ImageStore::kUnlisted + image.id() : name, image, now()));
  // From now on, no other node assumes that an image of this name exists.
  const ImageStore registry = machine.runtime.writable_registry();
  auto names = checked(registry.names());
  if (!name.empty() && names.emplace(name, "").second) checked(registry.set_names(names, now()));
}

std::shared_ptr<Container> Engine::new_container(const StoredImage& image, const std::string& hostname) const {
  Kernel& kernel = machine.runtime.kernel();
  auto inside = std::make_shared<Container>(kernel, Rng(machine.system->rng.next()));
  const std::string address = fmt::format("10.88.0.{}", 2 + inside->rng.below(250));
  inside->network = std::make_shared<NetworkNamespace>(NetworkNamespace{address, hostname, "", "", machine.node.name});
  if (options.value("network") == "host") inside->network = machine.system->network;
  if (const std::string pid = options.value("pid"); !pid.empty())
    inside->processes = container_named(*this, pid.substr(pid.find(':') + 1))->inside->processes;
  inside->folder = absolute_path("/", options.value('w', image.text("WorkingDir")));
  const auto root = kernel.new_disk();
  // unpack_image() runs this, after it has set the base.
  root->fill = [&](File& top) {
    add_container_files(top, inside->image, inside->image_name, false);
    add_proc_files(top, inside->processes, inside->network);
    top.add("etc/hostname", File::Kind::kRegular, hostname + "\n");
    top.add("etc/hosts", File::Kind::kRegular, fmt::format("127.0.0.1\tlocalhost\n{}\t{}\n", address, hostname));
  };
  inside->files = std::make_shared<FileSystem>(root, options.has("read-only"));
  checked(unpack_image(image, *inside));
  shell.scan(image.layer_bytes());
  return inside;
}

void Engine::set_user(Container& inside, const std::string& user, Variables variables) const {
  const ImageUser found = checked(find_image_user(*inside.files, user));
  inside.credentials = found.credentials;
  variables.insert({{"HOME", found.home}, {"HOSTNAME", inside.network->hostname}});
  inside.variables = PackedVariables(variables);
}

FilePointer Engine::new_file(const FilePointer& disk, std::string text) const {
  shell.scan(text.size());
  auto file = std::make_shared<File>(File::Kind::kRegular, disk->disk(), now());
  if (!file->set_text(std::move(text), now())) give_up(std::string(kNoSpace));
  return file;
}

void Engine::print_template(const nlohmann::json& value) const {
  const std::string source = options.value("format");
  if (source == "json") return shell.print(value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
  const auto parsed = kubectl::go_template::parse(source);
  if (!parsed) give_up(parsed.error());
  kubectl::go_template::Options settings{.allows_missing_keys = false};
  settings.on_step = [this, sum = std::size_t{0}](std::size_t bytes) mutable {
    shell.take_step();
    sum += bytes + 1;
    if (sum > kMaxTemplateBytes) give_up("the template takes too many steps or prints too much");
  };
  const auto outcome = kubectl::go_template::execute(**parsed, value, settings);
  if (!outcome.error.empty()) give_up(outcome.error);
  shell.print(outcome.output + "\n");
}

void Engine::print_table(const std::vector<std::pair<std::string, std::string>>& columns,
                         const nlohmann::json& rows) const {
  if (options.value("format").starts_with("table")) refuse_unknown(shell, line[0], "--format table");
  std::vector<Words> table(1);
  for (const auto& [heading, member] : columns) table[0].push_back(heading);
  for (nlohmann::json row : rows) {
    if (!options.has("no-trunc")) row["ID"] = api::text_at(row, "ID").substr(0, kShortId);
    if (options.has("format")) print_template(row);
    if (options.has('q') && !options.has("format")) shell.print(api::text_at(row, "ID") + "\n");
    table.emplace_back();
    for (const auto& [heading, member] : columns) table.back().push_back(api::text_at(row, member));
  }
  if (!options.has('q') && !options.has("format")) shell.print(aligned_rows(table));
}

}  // namespace kubeloop::kubelet_sim::docker

namespace kubeloop::kubelet_sim {

std::string unsimulated_part_of_docker(const Words& line) {
  const Words words(line.begin() + 1, line.end());
  const bool is_plain = !words.empty() && words[0].find_first_of("-$") == std::string::npos;
  if (!is_plain || words[0] == "version" || words[0] == "help" || docker::find_engine_command(words).first) return "";
  return line[0] + " " + words[0];
}

int run_docker(Machine& machine, Shell& shell, const Words& line) {
  const std::string program(base_name(line[0]));
  const Words words = has_word(line, "--help") && line.size() == 2 ? Words() : CommandLine(shell, line).operands;
  if (const auto [row, length] = docker::find_engine_command(words); row) {
    Words own(words.begin() + length - 1, words.end());
    own[0] = fmt::format("{} {}", program, split(row->spellings, ',')[0]);
    const ImageStore store(machine.runtime.machine(machine.node.name));
    docker::Engine engine{machine, shell, program == "podman", own, CommandLine(shell, own), store};
    if (!engine.is_podman) docker::reach_daemon(engine);
    if (engine.is_podman && !is_root(shell))
      engine.give_up("permission denied; only root can use it here, so try sudo");
    return row->run(engine);
  }
  if (words == Words{"version"}) return run_docker(machine, shell, {program, "--version"});
  std::string usage = "Usage: " + program + " COMMAND [--help]\nkubeloop simulates these commands:";
  for (const auto& row : docker::kEngineCommands) usage += fmt::format(" {},", split(row.spellings, ',')[0]);
  usage.back() = '\n';
  const bool asks = words.empty() || words[0] == "help";
  const int code = asks ? 0 : not_simulated(shell);
  shell.write(asks ? 1 : 2, usage);
  return code;
}

}  // namespace kubeloop::kubelet_sim
