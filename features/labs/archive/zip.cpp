// Reads and writes zip archives in memory, with libzip. Declared in archive.hpp.
#include <sys/stat.h>
#include <zip.h>

#include <algorithm>
#include <memory>

#include "features/labs/archive/archive.hpp"
#include "libs/base/invariant.hpp"

namespace kubeloop::lab {
namespace {

constexpr unsigned kZipModeShift = 16;  // Unix keeps a file's mode in the upper half of its attributes

using ZipSource = std::unique_ptr<zip_source_t, decltype(&zip_source_free)>;
using ZipArchive = std::unique_ptr<zip_t, decltype(&zip_discard)>;

ZipSource zip_source_of(std::string_view bytes) {
  return {zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr), zip_source_free};
}

// Null if the archive is damaged.
ZipArchive open_zip(const ZipSource& source, int flags) {
  ZipArchive zip(zip_open_from_source(source.get(), flags, nullptr), zip_discard);
  if (zip) zip_source_keep(source.get());  // both own it now
  return zip;
}

std::unexpected<Status> damaged_zip() {
  return failure(400, "BadRequest", "the zip file is damaged or cut off");
}

std::unexpected<Status> unsupported_zip(const std::string& feature) {
  return failure(400, "BadRequest", "the zip file uses " + feature + "; pack the labs with `kubeloop lab pack`");
}

Result<std::string> zip_contents(zip_t* zip, const zip_stat_t& entry) {
  if (entry.encryption_method != ZIP_EM_NONE) return unsupported_zip("a password");
  // The other methods depend on how libzip was built, and an archive must open everywhere or nowhere.
  if (entry.comp_method != ZIP_CM_STORE && entry.comp_method != ZIP_CM_DEFLATE)
    return unsupported_zip("another compression than deflate");
  const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(zip_fopen_index(zip, entry.index, 0), zip_fclose);
  std::string contents(entry.size, '\0');
  char beyond = 0;  // libzip compares the checksum when it meets the end
  if (!file || zip_fread(file.get(), contents.data(), entry.size) != static_cast<zip_int64_t>(entry.size) ||
      zip_fread(file.get(), &beyond, 1) != 0)
    return damaged_zip();
  return contents;
}

ArchiveEntry zip_entry(zip_t* zip, const zip_stat_t& found, std::string contents) {
  zip_uint8_t system = 0;
  zip_uint32_t attributes = 0;
  zip_file_get_external_attributes(zip, found.index, 0, &system, &attributes);
  const mode_t mode = system == ZIP_OPSYS_UNIX ? attributes >> kZipModeShift : 0;
  ArchiveEntry entry{.path = found.name, .bytes = std::move(contents), .is_executable = (mode & S_IXUSR) != 0};
  std::ranges::replace(entry.path, '\\', '/');  // as PowerShell writes them
  if (S_ISLNK(mode)) entry.kind = ArchiveEntry::Kind::kSymbolicLink;
  if (entry.path.ends_with('/')) entry.kind = ArchiveEntry::Kind::kFolder;
  return entry;
}

void add_to_zip(zip_t* zip, const std::string& path, const WorkFile& file) {
  constexpr zip_uint16_t kNoon = 12U << 11U;
  constexpr zip_uint16_t kFixedDate = 0x22;  // 1980-01-02
  const bool is_folder = path.ends_with('/');
  const zip_int64_t added = zip_file_add(zip, path.c_str(), zip_source_of(file.bytes).release(), ZIP_FL_ENC_GUESS);
  must_hold(added >= 0, "a tree has each path once");
  const auto index = static_cast<zip_uint64_t>(added);
  const zip_uint32_t type = is_folder ? S_IFDIR : S_IFREG;
  const zip_uint32_t permissions = is_folder || file.is_executable ? 0755 : 0644;
  zip_file_set_external_attributes(zip, index, 0, ZIP_OPSYS_UNIX, (type | permissions) << kZipModeShift);
  zip_file_set_dostime(zip, index, kNoon, kFixedDate, 0);
}

}  // namespace

Result<std::vector<ArchiveEntry>> read_zip_entries(std::string_view bytes) {
  const ZipSource source = zip_source_of(bytes);
  const ZipArchive zip = open_zip(source, ZIP_RDONLY);
  if (!zip) return damaged_zip();
  const auto count = static_cast<std::size_t>(zip_get_num_entries(zip.get(), 0));
  if (count > kMaxTreeEntries) return too_many_entries();
  std::size_t packed = 0;
  std::size_t unpacked = 0;
  std::vector<ArchiveEntry> entries;
  for (std::size_t index = 0; index < count; ++index) {
    zip_stat_t found;
    if (zip_stat_index(zip.get(), index, 0, &found) != 0) return damaged_zip();
    if (found.size > kMaxTreeBytes - unpacked) return too_many_bytes();
    // Entries that overlap would be inflated again and again.
    if (found.comp_size > bytes.size() - packed) return damaged_zip();
    unpacked += found.size;
    packed += found.comp_size;
    auto contents = zip_contents(zip.get(), found);
    if (!contents) return failure(contents.error());
    entries.push_back(zip_entry(zip.get(), found, std::move(*contents)));
  }
  return entries;
}

std::string write_zip(const FileTree& files) {
  const ZipSource target = zip_source_of({});
  ZipArchive zip = open_zip(target, ZIP_TRUNCATE);
  for (const auto& [path, file] : files) add_to_zip(zip.get(), path, file);
  must_hold(zip_close(zip.release()) == 0, "a zip file can be written to memory");
  zip_stat_t written;
  if (zip_source_stat(target.get(), &written) != 0) return "";  // without entries, libzip removes the archive
  std::string bytes(written.size, '\0');
  zip_source_open(target.get());
  zip_source_read(target.get(), bytes.data(), bytes.size());
  zip_source_close(target.get());
  return bytes;
}

}  // namespace kubeloop::lab
