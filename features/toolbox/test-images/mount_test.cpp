// `agnhost mounttest`: creates files, and prints the types, modes, owners and content of those that its flags name.
#include <fmt/format.h>

#include "features/toolbox/test-images/programs.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kNewFileText = "mount-tester new file\n";

std::string permission_letters(int mode) {
  std::string letters = "rwxrwxrwx";
  for (std::size_t i = 0; i < letters.size(); ++i) {
    if ((mode & 0400 >> i) == 0) letters[i] = '-';
  }
  return letters;
}

// As Go prints them.
std::string kind_letters(const File& file) {
  std::string letters = file.is_folder() ? "d" : "";
  if ((file.mode & 02000) != 0) letters += 'g';
  if ((file.mode & 01000) != 0) letters += 't';
  return letters.empty() ? "-" : letters;
}

class MountTest {
 public:
  MountTest(Shell& shell, const Words& line) : shell_(shell), line_(line) {}

  int run() {
    shell_.scope().umask = 0;
    if (named("--fs_type")) print_type();
    for (const int mode : {0644, 0666, 0660, 0777}) {
      path_ = option_value(line_, {fmt::format("--new_file_{:04o}", mode)});
      if (!path_.empty()) create(mode);
    }
    if (const auto file = named("--file_mode")) say("mode", kind_letters(*file) + permission_letters(file->mode));
    if (const auto file = named("--file_perm")) say("perms", "-" + permission_letters(file->mode));
    if (const auto file = named("--file_owner")) {
      shell_.print(
          fmt::format("owner UID of \"{0}\": {1}\nowner GID of \"{0}\": {2}\n", path_, file->user, file->group));
    }
    if (named("--file_content") && !print_content()) status_ = 1;
    path_ = option_value(line_, {"--file_content_in_loop"});
    if (!path_.empty()) watch_content();
    return status_;
  }

 private:
  // The file after that flag; null if there is no such flag, or after an error.
  FilePointer named(std::string_view flag) {
    path_ = option_value(line_, {flag});
    if (path_.empty()) return nullptr;
    auto file = shell_.find_file(path_);
    if (!file) status_ = shell_.fail(fmt::format("error from Stat(\"{}\"): no such file or directory", path_));
    return file;
  }

  void say(std::string_view what, std::string_view value) {
    shell_.print(fmt::format("{} of file \"{}\": {}\n", what, path_, value));
  }

  void print_type() {
    const auto& mount = shell_.process().files->mount_of(shell_.absolute(path_));
    constexpr std::string_view kExt4 = "61267";
    shell_.print(fmt::format("mount type of \"{}\": {}\n", path_, mount.is_in_memory ? "tmpfs" : kExt4));
  }

  void create(int mode) {
    const bool is_new = !shell_.find_file(path_);
    if (!shell_.write_file(path_, kNewFileText)) return void(status_ = 1);
    if (const auto file = shell_.find_file(path_); file && is_new) file->mode = mode;
    print_content();
  }

  std::optional<std::string> print_content() {
    const auto stream = shell_.open(path_);
    if (!stream) {
      shell_.print(fmt::format("Error reading file {0}: open {0}: {1}\n", path_, stream.error()));
      return std::nullopt;
    }
    std::string text = shell_.read_all(**stream);
    say("content", text);
    shell_.set_memory(0);
    return text;
  }

  void watch_content() {
    constexpr Duration kPause = 2s;
    const bool stops_early = !has_word(line_, "--break_on_expected_content=false");
    for (std::int64_t left = flag_number(line_, "--retry_time", 180); left > 0; left -= kPause / 1s) {
      if (print_content() == kNewFileText && stops_early) return;
      shell_.process().sleep(kPause);
    }
  }

  Shell& shell_;
  const Words& line_;
  std::string path_;
  int status_ = 0;
};

}  // namespace

int play_mounttest(Shell& shell, const Words& line) {
  return MountTest(shell, line).run();
}

}  // namespace kubeloop::kubelet_sim
