// The path of a file together with how kubeloop came to it. Only a file that the user has named may start a program,
// call a server or read outside its repository. Every loader takes this type, and asks host_access.hpp.
#pragma once
#include <string>
#include <utility>

namespace kubeloop::simulator {

class InputFile {
 public:
  // The user has typed this path, or the name of this built-in scenario.
  static InputFile named(std::string path) { return {std::move(path), "", true}; }
  // kubeloop has found it in or below `directory`, which confines it if there is no Git repository.
  static InputFile found(std::string path, std::string directory) {
    return {std::move(path), std::move(directory), false};
  }

  // `is_allowed` is the option --allow-host-access.
  [[nodiscard]] InputFile with_host_access(bool is_allowed) const {
    InputFile file = *this;
    file.is_trusted_ = is_allowed;
    return file;
  }

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] bool is_named() const { return is_named_; }
  [[nodiscard]] bool may_reach_host() const { return is_named_ || is_trusted_; }

 private:
  InputFile(std::string path, std::string directory, bool is_named)
      : path_(std::move(path)), directory_(std::move(directory)), is_named_(is_named) {}

  std::string path_;
  std::string directory_;
  bool is_named_;
  bool is_trusted_ = false;
};

}  // namespace kubeloop::simulator
