// The files of a kustomization, from which its objects are made: the resources of its bases and Components, its
// generators, its patches and its other changes, in the order in which Kustomize applies them.
// Remote bases are not read.
#pragma once
#include <string>
#include <vector>

#include "features/manifests/render/origins/matching.hpp"

namespace kubeloop::simulator::origins {

class KustomizeSources {
 public:
  // Both read all files.
  explicit KustomizeSources(const std::string& kustomization_file);
  // For a kustomization that is in no file. `overlay` has its keys, as the spec of Flux's Kustomization does, with
  // paths that are relative to `directory`. `resources` are paths from the current directory.
  KustomizeSources(const Written& overlay, const std::string& directory, const std::vector<std::string>& resources);

  // The result always has a file.
  [[nodiscard]] SourceLine trace(const nlohmann::json& object, const std::string& pointer,
                                 const std::string& part) const;
  // The line to which this error of Kustomize refers.
  [[nodiscard]] SourceLine place_of_error(const std::string& error) const;

 private:
  // A resource, or a change to resources.
  struct Entry {
    Written tree;
    SourceTree::Role role = SourceTree::Role::kObject;
    bool is_resource = false;
    std::string kind{}, name{};  // "" for any
    std::size_t scope = 0;       // a change applies to the entries from this index up to its own
  };
  struct Level {
    const Written& kustomization;
    std::string directory;
    std::size_t scope;
  };

  void add_kustomization(const std::string& file, std::size_t scope);
  void add_level(const Level& level);
  void add_resource(const Level& level, const Written& name, std::size_t scope);
  void add_generator(const Level& level, const Written& generator, const std::string& kind);
  void add_patch(const Level& level, const Written& entry);
  void add_settings(const Level& level);
  // The file that this entry of a kustomization names.
  std::vector<Written> read_named(const Level& level, const Written& name);
  std::vector<Written> note_error(WrittenFile file, const std::string& path);
  void note_mentions(const Written& node, const std::string& directory);
  [[nodiscard]] std::vector<std::size_t> resources_of(const nlohmann::json& object) const;

  SourceLine top_;
  std::vector<Entry> entries_;
  std::vector<std::string> open_files_;  // the kustomizations that are being read, to end a cycle
  std::size_t files_read_ = 0;
  std::vector<SourceLine> unreadable_;  // syntax errors, and the lines that name a missing file
  std::vector<WrittenText> mentions_;   // what an error of Kustomize may quote
};

}  // namespace kubeloop::simulator::origins
