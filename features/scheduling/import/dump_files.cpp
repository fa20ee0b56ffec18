// Reads a dump from where users have it: a file, a pipe, a file packed with gzip, or a folder. Declared in import.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <vector>

#include "apiserver/system/etcd_snapshot.hpp"
#include "features/scheduling/import/dump_text.hpp"
#include "features/scheduling/import/import.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/user_text.hpp"
#include "libs/os/archive/gzip.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxDumpFiles = 200'000;

Result<std::string> unpack_gzip(const std::string& packed, const std::string& path) {
  auto text = archive::gunzip(packed, kMaxDumpBytes);
  if (!text) text.error().message().insert(0, path + ": ");
  return text;
}

bool is_dump_file(const std::filesystem::path& path) {
  std::string name = to_lower(path.filename().string());
  if (name.ends_with(".gz")) name.resize(name.size() - 3);
  return name.ends_with(".json") || name.ends_with(".yaml") || name.ends_with(".yml");
}

Result<std::vector<std::string>> dump_files_below(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  std::filesystem::recursive_directory_iterator entry(folder, error);
  for (; !error && entry != std::filesystem::end(entry) && files.size() <= kMaxDumpFiles; entry.increment(error)) {
    if (is_folder_clutter(entry->path().filename().string())) {
      entry.disable_recursion_pending();
    } else if (std::error_code ignored; is_dump_file(entry->path()) && entry->is_regular_file(ignored)) {
      files.push_back(entry->path());
    }
  }
  if (error) return failure(404, "NotFound", folder + ": " + error.message());
  if (files.empty()) return failure(400, "BadRequest", folder + ": the directory has no YAML or JSON files");
  if (files.size() > kMaxDumpFiles) {
    return failure(400, "BadRequest", fmt::format("{}: more than {} files", folder, kMaxDumpFiles));
  }
  std::ranges::sort(files);
  return files;
}

// "" unless it is a regular file.
std::string head_of_dump_file(const std::string& path) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) return "";
  std::string head(apiserver::kEtcdSnapshotHeadBytes, '\0');
  std::ifstream(path).read(head.data(), std::ssize(head));
  return head;
}

Result<void> read_dump_file(const std::string& path, Dump& dump, bool is_found = false) {
  const auto text = read_dump_text(path);
  if (!text) return failure(text.error());
  const bool is_empty = std::ranges::all_of(*text, is_space);
  if (is_empty) ++dump.left_out["empty file " + path];  // as a failed kubectl leaves it
  // Every object has metadata. A support bundle has other files too, and what it could not list in *-errors.json.
  if (is_found && !is_empty && !text->contains("metadata") && !text->contains("items")) {
    ++dump.left_out[path.ends_with("-errors.json") ? "file with errors " + path : "file without objects"];
    return {};
  }
  return parse_dump(*text, path, dump);
}

}  // namespace

Result<std::string> read_dump_text(const std::string& path) {
  auto bytes = read_user_bytes(path, {.max_bytes = kMaxDumpBytes, .pipes = Pipes::kReadOnce});
  if (bytes && bytes->starts_with("\x1f\x8b")) bytes = unpack_gzip(*bytes, path);
  // A snapshot may well be larger than any dump.
  const bool is_snapshot =
      bytes ? apiserver::is_etcd_snapshot(*bytes) : apiserver::is_etcd_snapshot(head_of_dump_file(path));
  if (is_snapshot) return failure(400, "BadRequest", path + ": " + apiserver::kEtcdSnapshotAdvice);
  if (!bytes) return bytes;
  auto text = decode_text_with_zeros(std::move(*bytes), path);
  const auto zero = text ? find_zero_outside_logs(*text) : std::nullopt;
  if (zero) return zero_byte_in_text(*text, *zero, path);
  return text;
}

Result<void> read_dump(const std::string& path, Dump& dump) {
  if (std::error_code ignored; !std::filesystem::is_directory(path, ignored)) return read_dump_file(path, dump);
  const auto files = dump_files_below(path);
  if (!files) return failure(files.error());
  for (const auto& file : *files) {
    auto read = read_dump_file(file, dump, true);
    // A support bundle may have definitions without a kind, and its redaction breaks the YAML of custom resources.
    if (!read && !file.contains("/cluster-resources/custom-resource")) return read;
    if (!read) ++dump.left_out["file with errors " + file];
  }
  return {};
}

}  // namespace kubeloop::simulator
