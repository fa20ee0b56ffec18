// Finds the files by the rules of Helm and Kustomize.
#include "scenario-runner/language/confidential_files.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "clusters/flow/confidential_inputs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/archive/gzip.hpp"
#include "libs/os/archive/tar_header.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr std::size_t kMaxNotedFiles = 100'000;  // of a chart or a kustomization, whose links may form a cycle
constexpr int kDeepestChartArchive = 8;

std::string text_of_noted_file(const std::string& path) {
  return read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
}

// `budget` is the number of bytes that may still be unpacked.
void note_chart_archive(std::string_view packed, int depth, std::size_t& budget) {
  const auto tar = archive::gunzip(packed, budget);
  if (!tar || depth > kDeepestChartArchive) return;
  budget -= tar->size();
  for (const auto& [header, data] : kubelet_sim::tar_entries(*tar).value_or(std::vector<kubelet_sim::TarEntry>())) {
    note_public(header.name);
    if (header.name.ends_with("/values.yaml")) note_values_file(data);
    if (header.name.ends_with(".tgz")) note_chart_archive(data, depth + 1, budget);
  }
}

void note_packed_chart(const std::string& path) {
  constexpr std::size_t kMaxUnpackedChart = std::size_t{100} << 20U;  // Helm's own limit
  std::size_t budget = kMaxUnpackedChart;
  note_chart_archive(read_user_bytes(path, {budget, Pipes::kRefuse}).value_or(""), 0, budget);
}

class KustomizationWalk {
 public:
  // `read` gives "" for a path that is no file.
  explicit KustomizationWalk(std::function<std::string(const std::string&)> read) : read_(std::move(read)) {}

  // A kustomization's directory, or a file of manifests, patches or plugins.
  void visit(const fs::path& path, const fs::path& directory) {
    const fs::path normal = (path / "").lexically_normal();
    if (seen_.size() >= kMaxNotedFiles || !seen_.insert(normal).second) return;
    for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"})
      visit_text(read(normal / name), normal);
    const std::string text = read(normal.parent_path());
    if (text.contains("Secret") || text.contains("values")) visit_text(text, directory);
  }

  std::function<void(const std::string&)> on_chart;  // may be null

 private:
  [[nodiscard]] std::string read(const fs::path& path) const { return read_(path.lexically_normal()); }

  // The strings of a member, which has one or a list of them.
  static std::vector<std::string> names_in(const json& object, std::string_view key) {
    std::vector<std::string> names;
    for (const json& name : api::member_of(object, key)) {
      if (name.is_string()) names.push_back(name.get<std::string>());
    }
    return names;
  }

  void visit_text(const std::string& text, const fs::path& directory) {
    if (text.empty()) return;
    const api::YamlReading reading = api::read_manifest_text(text);
    note_documents(text, reading);
    for (const api::YamlDocument& document : reading.documents) {
      const json& settings = document.value;
      const std::string& kind = api::text_at(settings, "kind");
      if (kind == "SecretGenerator") visit_generator(settings, directory);
      if (kind.empty() || kind == "Kustomization" || kind == "Component") visit_kustomization(settings, directory);
    }
  }

  void visit_kustomization(const json& settings, const fs::path& directory) {
    for (const char* key : {"resources", "bases", "components", "generators", "patchesStrategicMerge"}) {
      for (const auto& name : names_in(settings, key)) visit(directory / name, directory);
    }
    for (const char* key : {"patches", "patchesJson6902"}) {
      for (const json& patch : api::member_of(settings, key)) {
        for (const auto& name : names_in(patch, "path"))
          note_document({{"target", api::member_of(patch, "target")}, {"patch", read(directory / name)}});
      }
    }
    for (const json& generator : api::member_of(settings, "secretGenerator")) visit_generator(generator, directory);
    const std::string& home = api::text_at(api::member_of(settings, "helmGlobals"), "chartHome");
    for (const json& chart : api::member_of(settings, "helmCharts")) {
      for (const char* key : {"valuesFile", "additionalValuesFiles"}) {
        for (const auto& name : names_in(chart, key)) note_values_file(read(directory / name));
      }
      if (on_chart) on_chart(directory / (home.empty() ? "charts" : home) / api::text_at(chart, "name"));
    }
  }

  void visit_generator(const json& generator, const fs::path& directory) const {
    for (const char* key : {"env", "envs", "files"}) {
      for (const auto& name : names_in(generator, key)) note_value(read(directory / name.substr(name.find('=') + 1)));
    }
  }

  std::function<std::string(const std::string&)> read_;
  std::set<fs::path> seen_;
};

void note_helm_option(std::string_view option, std::string_view value) {
  if (option != "--values" && option != "-f" && option != "--set-file") return;
  for (const auto entry : split(value, ',')) {
    if (option == "--set-file") {
      note_value(text_of_noted_file(std::string(entry.substr(entry.find('=') + 1))));
    } else {
      note_values_file(text_of_noted_file(std::string(trim(entry, "\""))));
    }
  }
}

}  // namespace

void note_chart(const std::string& path) {
  if (!is_noting_texts()) return;
  std::error_code error;
  if (!fs::is_directory(path, error)) {
    note_packed_chart(path);
    return;
  }
  std::size_t count = 0;
  for (fs::recursive_directory_iterator entry(path, fs::directory_options::follow_directory_symlink, error), end;
       !error && entry != end && ++count <= kMaxNotedFiles; entry.increment(error)) {
    const std::string file = entry->path();
    if (entry->path().filename().string().starts_with('.')) entry.disable_recursion_pending();
    note_public(file);
    if (file.ends_with("/values.yaml")) note_values_file(text_of_noted_file(file));
    if (file.ends_with(".tgz")) note_packed_chart(file);
  }
}

void note_helm_options(std::span<const std::string> words) {
  if (!is_noting_texts()) return;
  note_command(words);
  std::string_view previous;
  for (const std::string_view word : words) {
    note_helm_option(previous, word);
    if (word.contains('=')) note_helm_option(word.substr(0, word.find('=')), word.substr(word.find('=') + 1));
    if (word.starts_with("-f") && word.size() > 2 && word[2] != '=') note_helm_option("-f", word.substr(2));
    previous = word;
  }
}

void note_kustomization(const std::string& directory) {
  if (!is_noting_texts()) return;
  KustomizationWalk walk(text_of_noted_file);
  walk.on_chart = note_chart;
  std::error_code ignored;
  walk.visit(fs::weakly_canonical(directory, ignored), directory);
}

void note_kubectl_files(std::span<const std::string> command, const std::map<std::string, std::string>& files,
                        const std::string& input) {
  if (!is_noting_texts()) return;
  const auto has_word = [command](std::string_view start) {
    return std::ranges::any_of(command, [start](const std::string& word) { return word.starts_with(start); });
  };
  const bool creates_secret = has_word("create") && std::ranges::count(command, "secret") > 0;
  const auto note_file = [&](const std::string& text) {
    if (creates_secret) {
      note_value(text);
    } else if (has_word("patch") && has_word("secret")) {
      note_secret(text);
    } else {
      note_documents(text, api::read_manifest_text(text));
    }
  };
  KustomizationWalk walk([&files](const std::string& path) {
    const auto found = files.find(path);
    return found == files.end() ? std::string() : found->second;
  });
  note_file(input);
  for (const auto& [path, text] : files) {
    note_file(text);
    const fs::path directory = fs::path("./" + path).parent_path();
    if (to_lower(fs::path(path).stem().string()) == "kustomization") walk.visit(directory, directory);
  }
}

}  // namespace kubeloop::simulator
