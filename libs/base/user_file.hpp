// The one reader for files that users give to a command or a daemon. It takes text as editors, shells and spreadsheets
// save it, and returns it as UTF-8 with "\n" at the ends of lines. Blocking. Every error begins with the path.
#pragma once
#include <cstddef>
#include <string>
#include <string_view>

#include "libs/base/result.hpp"

namespace kubeloop {

inline constexpr std::size_t kMaxUserFileBytes = 8u << 20;
// The reason of the error for a file that is not text.
inline constexpr const char* kNotText = "NotText";

enum class Pipes {
  kRemember,  // a pipe can be read only once, so later calls with its path get the same bytes
  kReadOnce,  // for large inputs
  kRefuse,    // for files that another file names, or that were found in a folder; "-" is then a name like any other
};

struct UserFileOptions {
  std::size_t max_bytes = kMaxUserFileBytes;
  Pipes pipes = Pipes::kRemember;
};

// Reads a file, a pipe, or standard input ("-"), and decodes it. Errors: 404 when it cannot be read, 413 when it is too
// large, 400 for a folder, a device or a pipe without a writer, and those of decode_user_text.
Result<std::string> read_user_file(const std::string& path, const UserFileOptions& options = {});
// The same without decoding.
Result<std::string> read_user_bytes(const std::string& path, const UserFileOptions& options = {});

// Converts UTF-16 and UTF-32, drops byte order marks, and turns CRLF and CR into LF. 400 with the reason kNotText for
// binary files. Bytes that are not UTF-8 stay, because they do no harm in the comment of a certificate. Pure.
Result<std::string> decode_user_text(std::string bytes, std::string_view name);
// 400 with the reason kNotText and the line, unless all of the text is UTF-8. Pure.
Result<void> check_utf8(std::string_view text, std::string_view name);

// The path of the file that the file `from` calls `name`: beside it, or in the current folder if `from` is a pipe.
std::string path_beside(const std::string& from, const std::string& name);

// Whether file managers, editors or version control leave entries of this name in folders: .DS_Store, Thumbs.db, .git.
bool is_folder_clutter(std::string_view name);

}  // namespace kubeloop
