// Reads and writes zip archives: entries that are stored or deflated, without encryption or Zip64. Declared in
// archive.hpp.
#include <zlib.h>

#include <algorithm>

#include "features/labs/archive/archive.hpp"
#include "libs/base/utf8.hpp"
#include "libs/os/archive/gzip.hpp"

namespace kubeloop::lab {
namespace {

// A little-endian number in a record.
struct ZipField {
  std::size_t offset, size;
};

// The record at the end of the file.
constexpr std::string_view kZipEndMark = "PK\5\6";
constexpr std::size_t kZipEndBytes = 22;
constexpr ZipField kZipEntriesOnDisk{8, 2}, kZipEntries{10, 2}, kZipDirectorySize{12, 4}, kZipDirectoryStart{16, 4};
// An entry of the central directory.
constexpr std::string_view kZipEntryMark = "PK\1\2";
constexpr std::size_t kZipEntryBytes = 46;
constexpr ZipField kZipMakerVersion{4, 1}, kZipSystem{5, 1}, kZipNeededVersion{6, 2}, kZipFlags{8, 2},
    kZipMethod{10, 2}, kZipDate{14, 2}, kZipCrc{16, 4}, kZipPackedSize{20, 4}, kZipSize{24, 4}, kZipNameSize{28, 2},
    kZipExtraSize{30, 2}, kZipCommentSize{32, 2}, kZipMode{40, 2}, kZipHeaderStart{42, 4};
// The header before the data of an entry. After its mark, it repeats the entry from kZipNeededVersion on.
constexpr std::string_view kZipHeaderMark = "PK\3\4";
constexpr std::size_t kZipHeaderBytes = 30;
constexpr ZipField kZipHeaderNameSize{26, 2}, kZipHeaderExtraSize{28, 2};

constexpr std::size_t kZipStored = 0, kZipDeflated = 8, kZipUnix = 3, kZipEncrypted = 1, kZipUtf8Names = 0x800;
constexpr std::size_t kZip64Mark = 0xffff'ffff;
constexpr std::size_t kModeType = 0170000, kModeFile = 0100000, kModeFolder = 0040000, kModeLink = 0120000;

std::size_t zip_number(std::string_view record, ZipField field) {
  std::size_t number = 0;
  for (std::size_t i = field.size; i-- > 0;)
    number = number << 8U | static_cast<unsigned char>(record[field.offset + i]);
  return number;
}

void set_zip_number(std::string& record, ZipField field, std::size_t number) {
  for (std::size_t i = 0; i < field.size; ++i) record[field.offset + i] = static_cast<char>(number >> (8 * i));
}

std::size_t zip_crc(std::string_view bytes) {
  return crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size());
}

std::unexpected<Status> damaged_zip() {
  return failure(400, "BadRequest", "the zip file is damaged or cut off");
}

std::unexpected<Status> unsupported_zip(const std::string& feature) {
  return failure(400, "BadRequest", "the zip file uses " + feature + "; pack the labs with `kubeloop lab pack`");
}

// The rest of the file from `start`; empty unless it begins with such a record.
std::string_view zip_record(std::string_view bytes, std::size_t start, std::string_view mark, std::size_t size) {
  if (start > bytes.size() || bytes.size() - start < size || bytes.substr(start, mark.size()) != mark) return {};
  return bytes.substr(start);
}

Result<std::string> zip_contents(std::string_view bytes, std::string_view entry) {
  const std::size_t method = zip_number(entry, kZipMethod), size = zip_number(entry, kZipSize);
  if ((zip_number(entry, kZipFlags) & kZipEncrypted) != 0) return unsupported_zip("a password");
  if (method != kZipStored && method != kZipDeflated) return unsupported_zip("another compression than deflate");
  const auto header = zip_record(bytes, zip_number(entry, kZipHeaderStart), kZipHeaderMark, kZipHeaderBytes);
  if (header.empty()) return damaged_zip();
  const auto start = kZipHeaderBytes + zip_number(header, kZipHeaderNameSize) + zip_number(header, kZipHeaderExtraSize);
  if (start > header.size()) return damaged_zip();
  const std::string_view packed = header.substr(start, zip_number(entry, kZipPackedSize));
  auto contents = method == kZipStored ? Result<std::string>(std::string(packed))
                                       : archive::inflate_bytes(packed, archive::Framing::kRawDeflate, size);
  if (!contents || contents->size() != size || zip_crc(*contents) != zip_number(entry, kZipCrc)) return damaged_zip();
  return contents;
}

// A name without the UTF-8 flag is in code page 437 (APPNOTE, appendix D), but many programs write UTF-8 without it.
std::string zip_name_in_utf8(std::string_view name) {
  constexpr std::u32string_view kUpperHalf =
      U"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒ"
      U"áíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
      U"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀"
      U"αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0";
  static_assert(kUpperHalf.size() == 128);
  if (is_valid_utf8(name)) return std::string(name);
  std::string converted;
  for (const unsigned char byte : name) append_utf8(converted, byte < 128 ? byte : kUpperHalf[byte - 128]);
  return converted;
}

ArchiveEntry zip_entry(std::string_view record, std::string contents) {
  using enum ArchiveEntry::Kind;
  const std::size_t mode = zip_number(record, kZipSystem) == kZipUnix ? zip_number(record, kZipMode) : 0;
  ArchiveEntry entry{.path = zip_name_in_utf8(record.substr(kZipEntryBytes, zip_number(record, kZipNameSize))),
                     .bytes = std::move(contents),
                     .is_executable = (mode & 0100U) != 0};
  std::ranges::replace(entry.path, '\\', '/');  // as PowerShell writes them
  if ((mode & kModeType) == kModeLink) entry.kind = kSymbolicLink;
  if (entry.path.ends_with('/')) entry.kind = kFolder;
  return entry;
}

std::string new_zip_record(std::string_view mark, std::size_t size) {
  return std::string(mark).append(size - mark.size(), '\0');
}

std::size_t zip_mode_of(const std::string& path, const WorkFile& file) {
  if (path.ends_with('/')) return kModeFolder | 0755U;
  return kModeFile | (file.is_executable ? 0755U : 0644U);
}

}  // namespace

Result<std::vector<ArchiveEntry>> read_zip_entries(std::string_view bytes) {
  const auto end = zip_record(bytes, bytes.rfind(kZipEndMark), kZipEndMark, kZipEndBytes);
  if (end.empty()) return damaged_zip();
  std::size_t at = zip_number(end, kZipDirectoryStart), packed = 0, unpacked = 0;
  if (at == kZip64Mark) return unsupported_zip("Zip64");
  if (zip_number(end, kZipEntries) > kMaxTreeEntries) return too_many_entries();
  std::vector<ArchiveEntry> entries;
  while (entries.size() < zip_number(end, kZipEntries)) {
    const auto record = zip_record(bytes, at, kZipEntryMark, kZipEntryBytes);
    if (record.empty()) return damaged_zip();
    if (zip_number(record, kZipSize) == kZip64Mark) return unsupported_zip("Zip64");
    unpacked += zip_number(record, kZipSize);
    if (unpacked > kMaxTreeBytes) return too_many_bytes();
    packed += zip_number(record, kZipPackedSize);
    if (packed > bytes.size()) return damaged_zip();  // entries that overlap would be inflated again and again
    auto contents = zip_contents(bytes, record);
    if (!contents) return failure(contents.error());
    entries.push_back(zip_entry(record, std::move(*contents)));
    at += kZipEntryBytes + zip_number(record, kZipNameSize) + zip_number(record, kZipExtraSize) +
          zip_number(record, kZipCommentSize);
  }
  return entries;
}

std::string write_zip(const FileTree& files) {
  constexpr std::size_t kVersion = 20;      // 2.0, which has deflate
  constexpr std::size_t kFixedDate = 0x22;  // 1980-01-02
  std::string zip, directory;
  for (const auto& [path, file] : files) {
    const std::string packed =
        file.bytes.empty() ? "" : archive::deflate_bytes(file.bytes, archive::Framing::kRawDeflate);
    std::string entry = new_zip_record(kZipEntryMark, kZipEntryBytes);
    set_zip_number(entry, kZipMakerVersion, kVersion);
    set_zip_number(entry, kZipSystem, kZipUnix);
    set_zip_number(entry, kZipNeededVersion, kVersion);
    set_zip_number(entry, kZipFlags, kZipUtf8Names);
    set_zip_number(entry, kZipMethod, packed.empty() ? kZipStored : kZipDeflated);
    set_zip_number(entry, kZipDate, kFixedDate);
    set_zip_number(entry, kZipCrc, zip_crc(file.bytes));
    set_zip_number(entry, kZipPackedSize, packed.size());
    set_zip_number(entry, kZipSize, file.bytes.size());
    set_zip_number(entry, kZipNameSize, path.size());
    set_zip_number(entry, kZipMode, zip_mode_of(path, file));
    set_zip_number(entry, kZipHeaderStart, zip.size());
    zip.append(kZipHeaderMark).append(entry, kZipNeededVersion.offset, kZipHeaderBytes - kZipHeaderMark.size());
    zip.append(path).append(packed);
    directory.append(entry).append(path);
  }
  std::string end = new_zip_record(kZipEndMark, kZipEndBytes);
  set_zip_number(end, kZipEntriesOnDisk, files.size());
  set_zip_number(end, kZipEntries, files.size());
  set_zip_number(end, kZipDirectorySize, directory.size());
  set_zip_number(end, kZipDirectoryStart, zip.size());
  return zip + directory + end;
}

}  // namespace kubeloop::lab
