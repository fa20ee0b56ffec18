// Only the directories on the way to a replaced entry are real ones.
#include "features/manifests/render/linked_copy.hpp"

#include <cstdlib>
#include <filesystem>
#include <utility>

#include "libs/os/shell/text_format.hpp"

namespace kubeloop::simulator {

LinkedCopy::~LinkedCopy() {
  if (std::error_code ignored; !top_.empty()) std::filesystem::remove_all(top_, ignored);
}

Result<void> LinkedCopy::replace(const std::string& path, const std::string& target) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  std::error_code error;
  const auto link_entries = [&](const fs::path& from, const fs::path& to) {
    for (fs::directory_iterator entry(from, ignored), end; !error && entry != end; entry.increment(error))
      fs::create_symlink(entry->path(), to / entry->path().filename(), error);
  };
  if (top_.empty()) {
    std::string name = fs::weakly_canonical(fs::temp_directory_path(ignored), ignored) / "kubeloop-render-XXXXXX";
    if (::mkdtemp(name.data()) == nullptr) return failure(500, "InternalError", name + ": cannot be created");
    top_ = std::move(name);
    link_entries(original_, top_);
  }
  fs::path below;
  for (const fs::path& name : fs::path(path).lexically_relative(original_).parent_path()) {
    below /= name;
    if (error || fs::is_directory(fs::symlink_status(top_ / below, ignored))) continue;
    const fs::path from = fs::weakly_canonical(top_ / below, ignored);
    fs::remove(top_ / below, ignored);
    if (fs::create_directory(top_ / below, error)) link_entries(from, top_ / below);
  }
  // After an error, the way may still lead into the repository.
  if (!error) fs::remove(path_of(path), error);
  if (!error && !target.empty()) fs::create_symlink(target, path_of(path), error);
  if (error) return failure(500, "InternalError", top_ + ": " + error.message());
  return {};
}

std::string LinkedCopy::path_of(const std::string& path) const {
  return top_.empty() ? path : top_ + path.substr(original_ == "/" ? 0 : original_.size());
}

std::string LinkedCopy::with_original_paths(std::string text) const {
  return top_.empty() ? text : kubelet_sim::replace_all(std::move(text), top_, original_);
}

}  // namespace kubeloop::simulator
