// Writes what a command leaves where the user says; tools/tidy lets no command do that by itself. A file is replaced
// whole or not at all, and never if it is an input of the command. A command checks its paths before it begins to
// work, and each write checks again. Errors are "PATH cannot be written: WHY". Nothing is masked here.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "kubeloop/results/earlier_result.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::cli {

// "-" and /dev/stdout.
bool is_stdout_path(const std::string& path);
// Also true for stdout.
bool is_device_or_pipe(const std::string& path);

// --- A result in a file, or to a device, a pipe or stdout.

// Refuses a file that the command line names twice. Unless it holds an earlier result of this kind, also refuses one
// that the command has read, or may read: one in a named directory, or YAML.
Result<void> check_result_file(const std::string& path, ResultKind kind);
Result<void> write_result_file(const std::string& path, ResultKind kind, const std::string& text);
// Whether a write would lose nothing but an earlier result of this kind. A command that ends early may write only
// such a file, because it does not know all its inputs.
bool holds_at_most_earlier_result(const std::string& path, ResultKind kind);

// --- A file that people edit. The caller reads it, and keeps their text.

Result<void> check_edited_file(const std::string& path);
Result<void> write_edited_file(const std::string& path, const std::string& text);

// --- A new file whose text is known before the command has checked all its options.

// Fails if the file exists. `message` is printed when the file is written.
Result<void> postpone_new_file(const std::string& path, std::string text, std::string message);
Result<void> write_postponed_files();

// --- Files that belong together, in a directory that need not exist yet.

struct DirectoryFile {
  enum class IfItExists : std::uint8_t { kRefuse, kKeep, kReplace };

  std::string name;  // may have a directory of its own
  std::string text;
  IfItExists if_it_exists = IfItExists::kRefuse;
};

// Leaves nothing behind.
Result<void> check_result_directory(const std::string& path);
// Changes the directory only once all files are on the disk. New files get `mode`, less the umask.
Result<void> write_result_directory(const std::string& path, const std::vector<DirectoryFile>& files, int mode = 0644);

}  // namespace kubeloop::cli
