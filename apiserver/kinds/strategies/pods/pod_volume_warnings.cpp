// Finds volumes of a pod whose type is deprecated, or in which one file would hide another.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

// Each file of a volume is compared with at most this many others. An answer has room for fewer warnings.
constexpr std::size_t kMostComparedFiles = 100;

class OverlapFinder {
 public:
  OverlapFinder(const Json& volume, std::string kind, Warnings& out)
      : volume_(volume), kind_(std::move(kind)), out_(out) {}

  // `source` is the part of a projected volume that has the file; "" in other volumes.
  void add_file(std::string path, const std::string& source) {
    path.erase(path.find_last_not_of('/') + 1);
    if (path.empty() || out_.size() >= kMostComparedFiles) return;
    File file{path + "/", source};
    for (const File& other : files_) {
      if (!file.folder.starts_with(other.folder) && !other.folder.starts_with(file.folder)) continue;
      out_.push_back(fmt::format("volume {} ({}): overlapping paths: {} with {}",
                                 api::go_quoted(text_at(volume_, "name")), kind_, file.shown(), other.shown()));
    }
    if (files_.size() < kMostComparedFiles) files_.push_back(std::move(file));
  }

  void add_items(const Json& owner, const std::string& source) {
    for (const Json& item : member(owner, "items")) add_file(text_at(item, "path"), source);
  }

 private:
  struct File {
    std::string folder;  // its path, with a slash at the end
    std::string source;

    std::string shown() const {
      const auto path = api::go_quoted(folder.substr(0, folder.size() - 1));
      return source.empty() ? path : fmt::format("{} ({})", path, source);
    }
  };

  const Json& volume_;
  std::string kind_;
  Warnings& out_;
  std::vector<File> files_;
};

std::string kind_and_name(const char* kind, const Json& source, const char* name) {
  return fmt::format("{} {}", kind, api::go_quoted(text_at(source, name)));
}

void warn_of_projection(const Json& volume, Warnings& out) {
  OverlapFinder finder(volume, "Projected", out);
  for (const Json& source : member(member(volume, "projected"), "sources")) {
    if (source.empty()) {
      out.push_back(kind_and_name("volume", volume, "name") + " (Projected) has no sources provided");
    } else if (source.contains("configMap")) {
      finder.add_items(source["configMap"], kind_and_name("ConfigMap", source["configMap"], "name"));
    } else if (source.contains("secret")) {
      finder.add_items(source["secret"], kind_and_name("Secret", source["secret"], "name"));
    } else if (source.contains("downwardAPI")) {
      finder.add_items(source["downwardAPI"], "DownwardAPI");
    } else {
      finder.add_file(text_at(member(source, "serviceAccountToken"), "path"), "ServiceAccountToken");
    }
  }
}

void warn_of_overlaps(const Json& volume, Warnings& out) {
  if (const Json& source = member(volume, "configMap"); !source.is_null()) {
    OverlapFinder(volume, kind_and_name("ConfigMap", source, "name"), out).add_items(source, "");
  }
  if (const Json& source = member(volume, "secret"); !source.is_null()) {
    OverlapFinder(volume, kind_and_name("Secret", source, "secretName"), out).add_items(source, "");
  }
  OverlapFinder(volume, "DownwardAPI", out).add_items(member(volume, "downwardAPI"), "");
  warn_of_projection(volume, out);
}

}  // namespace

void warn_of_volumes(const Json& spec, const std::string& path, Warnings& out) {
  const Json& volumes = member(spec, "volumes");
  for (std::size_t i = 0; i < volumes.size(); ++i) {
    const auto at = indexed(path + ".volumes", i);
    for (const auto& entry : volumes[i].items()) warn_of_volume_type(volumes[i], entry.key(), at, out);
    const Json& claim = member(member(volumes[i], "ephemeral"), "volumeClaimTemplate");
    if (!claim.is_null()) warn_of_claim_spec(member(claim, "spec"), at + ".ephemeral.volumeClaimTemplate.spec", out);
  }
  for (const Json& volume : volumes) warn_of_overlaps(volume, out);
}

}  // namespace kubeloop::apiserver
