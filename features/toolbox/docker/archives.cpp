// `save`, `load` and `export`. An archive of Docker has manifest.json, one of the OCI has index.json, and `docker save`
// writes both.
#include <fmt/format.h>

#include "features/toolbox/docker/layers.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/os/archive/tar_header.hpp"

namespace kubeloop::kubelet_sim::docker {
namespace {

constexpr std::size_t kMaxArchiveBytes = 32 << 20;
constexpr const char* kMediaPrefix = "application/vnd.oci.image.";
constexpr const char* kRefName = "org.opencontainers.image.ref.name";
constexpr const char* kContainerdName = "io.containerd.image.name";

void check_archive_size(const Engine& engine, std::size_t bytes) {
  if (bytes > kMaxArchiveBytes)
    engine.give_up(fmt::format("an archive may have at most {} MiB, also when it is expanded", kMaxArchiveBytes >> 20));
}

std::string blob_path(const nlohmann::json& descriptor) {
  const std::string& digest = api::text_at(descriptor, "digest");
  return "blobs/sha256/" + digest.substr(digest.find(':') + 1);
}

int write_archive(Engine& engine, const std::string& entries) {
  Shell& shell = engine.shell;
  const std::string path = engine.options.value('o');
  shell.use_memory(entries.size());
  const auto output = path.empty() ? shell.process().streams[1] : shell.open(path, Process::Open::kTruncate);
  if (!output) engine.give_up(fmt::format("open {}: {}", path, output.error()));
  if (!*output || (*output)->is_terminal)
    engine.give_up("refusing to write to a terminal; use -o, or redirect the output");
  const auto written = shell.process().write(**output, entries + std::string(2 * kTarBlock, '\0'));
  if (written == Stream::Written::kNoSpace) engine.give_up(std::string(kNoSpace));
  return written == Stream::Written::kOk ? 0 : 1;
}

class ArchiveReader {
 public:
  explicit ArchiveReader(Engine& engine) : engine_(engine), disk_(engine.machine.runtime.kernel().new_disk()) {
    const std::string path = engine.options.value('i');
    const auto input = path.empty() ? engine.shell.input() : engine.shell.open(path);
    if (!input) engine.give_up(fmt::format("open {}: {}", path, input.error()));
    if ((*input)->is_terminal) engine.give_up("no archive is given; use -i, or redirect the input");
    archive_ = expanded(read(**input));
    const auto entries = tar_entries(archive_->text());
    if (!entries) engine.give_up(std::string(entries.error()));
    for (const auto& [header, data] : *entries) files_[absolute_path("/", header.name)] = data;
  }

  void load_all() {
    if (files_.contains("/manifest.json")) {
      for (const auto& one : document("manifest.json"))
        load(api::text_at(one, "Config"), api::member_of(one, "Layers"), api::member_of(one, "RepoTags"));
      return;
    }
    const nlohmann::json index = document("index.json");
    for (const auto& descriptor : api::member_of(index, "manifests")) {
      const nlohmann::json manifest = document(blob_path(descriptor));
      Words layers;
      for (const auto& layer : api::member_of(manifest, "layers")) layers.push_back(blob_path(layer));
      const auto& notes = api::member_of(descriptor, "annotations");
      const std::string name = api::text_at(notes, notes.contains(kContainerdName) ? kContainerdName : kRefName);
      load(blob_path(api::member_of(manifest, "config")), layers, name.empty() ? Words() : Words{name});
    }
  }

 private:
  FilePointer read(Stream& input) const {
    std::string bytes = engine_.shell.read_exactly(input, kMaxArchiveBytes + 1);
    check_archive_size(engine_, bytes.size());
    return engine_.new_file(disk_, std::move(bytes));
  }

  FilePointer expanded(const FilePointer& file) const {
    if (!file->text().starts_with("\x1f\x8b")) return file;
    const auto gzip = engine_.shell.fork([](Shell& own) { return play_gzip(own, {"gunzip"}); });
    Pipe pipe;
    gzip->streams[0] = file_stream(file);
    gzip->streams[1] = std::move(pipe.writer);
    auto result = read(*pipe.reader);
    if (engine_.shell.process().join(*gzip) != 0) engine_.give_up("the archive is damaged");
    return result;
  }

  std::string_view entry(const std::string& path) const {
    const auto found = files_.find(absolute_path("/", path));
    if (found == files_.end()) engine_.give_up("this is no archive of images: it lacks " + path);
    engine_.shell.scan(kTarBlock + found->second.size());
    return found->second;
  }

  nlohmann::json document(const std::string& path) const { return engine_.checked(api::parse_json(entry(path))); }

  void load(const std::string& config, const nlohmann::json& layers, const nlohmann::json& names) const {
    StoredImage image = engine_.checked(StoredImage::of_config(entry(config)));
    const Words ids = image.layer_ids();
    if (!layers.is_array() || layers.size() != ids.size() || ids.size() > kMaxImageLayers)
      engine_.give_up("the image has another number of layers than its configuration says, or too many");
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const std::string bytes(entry(layers[i].is_string() ? layers[i].get<std::string>() : "a layer"));
      image.layers.push_back(expanded(engine_.new_file(disk_, bytes)));
      check_image_size(engine_, image.layer_bytes());
      if (crypto::sha256_hex(image.layers[i]->text()) != ids[i]) engine_.give_up("the layer " + ids[i] + " is damaged");
    }
    if (image.base().empty()) engine_.give_up("this image was not made in kubeloop, which cannot run real programs");
    for (const auto& given : names.empty() ? nlohmann::json::array({""}) : names) {
      const std::string name = given.is_string() && given != "" ? engine_.new_name(given.get<std::string>()) : "";
      engine_.name_image(name, image);
      engine_.shell.print("Loaded image: " + (name.empty() ? "sha256:" + image.id() : engine_.shown_name(name)) + "\n");
    }
  }

  Engine& engine_;
  FilePointer disk_;
  FilePointer archive_;
  std::map<std::string, std::string_view> files_;  // they point into `archive_`
};

}  // namespace

int save_images(Engine& engine) {
  std::string entries;
  std::set<std::string> blobs;
  const auto add_blob = [&](const std::string& type, const std::string& bytes) {
    nlohmann::json descriptor = {
        {"mediaType", kMediaPrefix + type}, {"digest", "sha256:" + crypto::sha256_hex(bytes)}, {"size", bytes.size()}};
    if (blobs.insert(blob_path(descriptor)).second) entries += tar_entry_bytes({blob_path(descriptor)}, bytes);
    check_archive_size(engine, entries.size());
    return descriptor;
  };
  nlohmann::json index = {{"schemaVersion", 2}};
  auto for_docker = nlohmann::json::array();
  for (const auto& given : engine.operands(1)) {
    const StoredImage image = engine.image_named(given);
    const auto [name, id] = *engine.entries_named(given).begin();
    nlohmann::json manifest = {{"schemaVersion", 2}, {"mediaType", std::string(kMediaPrefix) + "manifest.v1+json"}};
    manifest["config"] = add_blob("config.v1+json", image.config.dump());
    nlohmann::json listed = {{"Config", blob_path(manifest["config"])}, {"RepoTags", Words()}};
    for (const auto& layer : image.layers) {
      manifest["layers"].push_back(add_blob("layer.v1.tar", layer->text()));
      listed["Layers"].push_back(blob_path(manifest["layers"].back()));
    }
    auto descriptor = add_blob("manifest.v1+json", manifest.dump());
    if (!id.starts_with(given) && !given.starts_with("sha256:")) {
      descriptor["annotations"] = {{kContainerdName, name}, {kRefName, engine.is_podman ? name : image_tag(name)}};
      listed["RepoTags"].push_back(engine.shown_name(name));
    }
    index["manifests"].push_back(std::move(descriptor));
    for_docker.push_back(std::move(listed));
    engine.shell.scan(image.layer_bytes());
  }
  const bool is_oci = engine.options.value("format") == "oci-archive";
  if (!is_oci) entries += tar_entry_bytes({"manifest.json"}, for_docker.dump());
  if (is_oci || !engine.is_podman) {
    entries += tar_entry_bytes({"index.json"}, index.dump());
    entries += tar_entry_bytes({"oci-layout"}, R"({"imageLayoutVersion":"1.0.0"})");
  }
  return write_archive(engine, entries);
}

int load_images(Engine& engine) {
  engine.operands(0, 0);
  ArchiveReader(engine).load_all();
  return 0;
}

int export_container(Engine& engine) {
  const auto root = container_named(engine, engine.operands(1, 1)[0])->inside->files->find("/");
  return write_archive(engine, pack_changes(engine, {}, list_files(engine, *root, /*is_system=*/true)));
}

}  // namespace kubeloop::kubelet_sim::docker
