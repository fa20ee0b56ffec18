// `docker` and `podman` on a node. Both use the node's ImageStore, and differ only in some names and messages.
#pragma once
#include "features/toolbox/console/tools.hpp"
#include "kubelet-sim/runtime/built_images.hpp"

namespace kubeloop::kubelet_sim::docker {

inline constexpr std::size_t kShortId = 12;

// One run of a command. What fails prints the error and ends the process.
struct Engine {
  [[noreturn]] void give_up(const std::string& why) const;
  template <class T>
  T checked(Result<T> result) const {
    if (!result) give_up(result.error().message());
    return std::move(result).value();
  }
  // Between `least` and `most` of them.
  const Words& operands(std::size_t least, std::size_t most = SIZE_MAX) const;
  WallTime now() const { return shell.process().wall(); }

  // The normalized form of a name that an image is to get. podman puts a name without a host below localhost/.
  std::string new_name(const std::string& given) const;
  // The entries of the store that a name or the beginning of an ID means.
  ImageStore::Names entries_named(const std::string& given) const;
  StoredImage image_named(const std::string& given) const;
  // Pulls it first if the node does not have it, or with `always`.
  StoredImage pulled_image(const std::string& given, bool always = false) const;
  // With the name "", it stays in the store until it is removed by its ID.
  void name_image(const std::string& name, const StoredImage& image) const;
  // Without its host or its tag where the program leaves them out.
  std::string shown_name(const std::string& name) const;

  // A container with the files and the variables of the image, which is not started yet.
  std::shared_ptr<Container> new_container(const StoredImage& image, const std::string& hostname) const;
  // Gives it the credentials and the home directory of "USER[:GROUP]", and these variables.
  void set_user(Container& inside, const std::string& user, Variables variables) const;
  // A file on `disk`.
  FilePointer new_file(const FilePointer& disk, std::string text) const;

  // Obeys -q and --format. Each row is an object; `columns` has the headings and their members, and one is "ID".
  void print_table(const std::vector<std::pair<std::string, std::string>>& columns, const nlohmann::json& rows) const;
  void print_template(const nlohmann::json& value) const;  // that of --format

  Machine& machine;
  Shell& shell;
  bool is_podman;
  Words line;  // begins with the program and its command, as one word
  CommandLine options;
  ImageStore store;
  std::string step;  // what errors begin with
};

// Each returns the exit code.
using EngineCommand = int(Engine& engine);
// build.cpp
EngineCommand build_image;
// images.cpp
EngineCommand list_images, tag_image, remove_images, pull_image, push_image, log_in, print_history, print_tree,
    inspect_images;
// archives.cpp
EngineCommand save_images, load_images, export_container;
// containers.cpp
EngineCommand run_container, create_container, start_containers, stop_containers, remove_containers, list_containers,
    print_logs, exec_in_container, inspect_containers;

// containers.cpp
std::shared_ptr<LocalContainer> container_named(const Engine& engine, const std::string& given);
// Prints the log from `position` on, until the container ends, the deadline passes, or `limit` is exceeded.
void follow_log(Shell& shell, Container& inside, std::size_t position, Instant deadline, std::size_t limit = SIZE_MAX);

// daemon.cpp: starts the service if it is stopped, as its socket would. Gives up if it does not serve the user.
void reach_daemon(const Engine& engine);

// images.cpp
nlohmann::json describe_image(const Engine& engine, const StoredImage& image);

}  // namespace kubeloop::kubelet_sim::docker
