// The verbs of the store tool, and its snapshots. One is a first line that names the format, the store's revision, a
// record for each row as pack() writes it, and the SHA-256 of all that.
#include "apiserver/system/store_tool.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>

#include "apiserver/storage/etcd/codec.hpp"
#include "apiserver/storage/object_header.hpp"
#include "apiserver/storage/sqlite_state.hpp"
#include "apiserver/storage/sqlite_store.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::string_view kRowsLine = "kubeloop snapshot of etcd 1\n";
constexpr std::size_t kRowsHashBytes = 32;
constexpr std::size_t kMaxRowsBytes = 256 << 20;  // the disk of a node
constexpr Revision kHighestRestoredRevision = Revision{1} << 53;

std::unexpected<Status> tool_error(std::string message) {
  return failure(400, "BadRequest", std::move(message));
}

std::string snapshot_of_rows(const SqliteState& state) {
  std::string bytes(kRowsLine);
  pack(bytes, state.revision);
  for (const auto& [key, row] : state.rows) {
    const api::StoredText& text = *row.object->stored();
    pack(bytes, key);
    pack(bytes, row.revision);
    pack(bytes, static_cast<std::uint64_t>(row.expires_at_ms));
    pack(bytes, encode_header(*row.header, text));
    pack(bytes, text.json);
  }
  return bytes + crypto::sha256(bytes);
}

// Anybody on a node can write a snapshot with a right hash, so nothing in it is trusted.
Result<Change> read_snapshot_row(Unpacker& reader) {
  Change row;
  row.key = reader.text();
  row.revision = reader.number();
  row.expires_at_ms = static_cast<std::int64_t>(reader.number());
  auto header = decode_header(reader.text());
  const std::string_view value = reader.text();
  if (!reader.is_good() || !header || !row.key.starts_with("/registry/")) return tool_error("snapshot is malformed");
  const bool has_places = header->metadata_at < header->revision_at && header->revision_at < value.size();
  if (!has_places && !value.starts_with(kEncryptedPrefix)) return tool_error("snapshot is malformed");
  const api::StoredText text{std::string(value), header->revision_at, header->metadata_at};
  row.object = std::make_shared<const api::Object>(std::make_shared<const api::StoredText>(text), row.revision);
  row.header = std::make_shared<const Header>(std::move(header->header));
  return row;
}

Result<SqliteState> rows_of_snapshot(std::string_view bytes) {
  if (!bytes.starts_with(kRowsLine)) return tool_error("invalid database");
  if (bytes.size() < kRowsLine.size() + kRowsHashBytes) return tool_error("snapshot is incomplete");
  const std::string_view content = bytes.substr(0, bytes.size() - kRowsHashBytes);
  if (!bytes.ends_with(crypto::sha256(content)))
    return tool_error("snapshot is damaged or incomplete: its sha256 is wrong");
  Unpacker reader(content.substr(kRowsLine.size()));
  SqliteState state;
  state.revision = reader.number();
  if (!reader.is_good() || state.revision > kHighestRestoredRevision) return tool_error("snapshot is malformed");
  while (!reader.rest().empty()) {
    const auto row = read_snapshot_row(reader);
    if (!row) return failure(row.error());
    state.rows[row->key] = *row;
  }
  return state;
}

Result<std::string> status_of_snapshot(std::string_view bytes) {
  const auto state = rows_of_snapshot(bytes);
  if (!state) return failure(state.error());
  std::uint32_t hash = 0;
  for (const char byte : bytes.substr(bytes.size() - sizeof hash)) hash = hash << 8U | static_cast<unsigned char>(byte);
  return fmt::format("{} {} {} {}\n", hash, state->revision, state->rows.size(), bytes.size());
}

Result<std::string> restore_rows(const ToolStore& store, std::string_view above, std::string_view bytes) {
  Revision revision = 0;
  const auto [end, error] = std::from_chars(above.data(), above.data() + above.size(), revision);
  if (error != std::errc() || end != above.data() + above.size() || revision > kHighestRestoredRevision)
    return tool_error(fmt::format("\"{}\" is not a revision", above));
  auto state = bytes.empty() ? SqliteState() : rows_of_snapshot(bytes);
  if (!state) return failure(state.error());
  std::vector<Change*> by_age;
  std::map<std::string, const Change*> rows;
  for (auto& [key, row] : state->rows) {
    by_age.push_back(&row);
    rows[key] = &row;
  }
  std::ranges::stable_sort(by_age, {}, &Change::revision);
  revision = std::max(revision, state->revision);
  for (Change* row : by_age) row->create_revision = row->revision = ++revision;
  if (auto written = store.fill(rows, revision + 1); !written) return failure(written.error());
  return "";
}

// A store does not say of which release it is, so a kind that `codec` lacks is tried with the newest.
Result<std::string> etcd_value(const etcd_driver::Codec& codec, const Change& row) {
  const api::StoredText& text = *row.object->stored();
  if (auto value = codec.encode(row.key, text)) return value;
  return etcd_driver::Codec("/registry", EncryptionConfiguration(), kNewestRelease).encode(row.key, text);
}

// Keys and values are those that kube-apiserver would have in etcd. `arguments` begins with the verb.
std::string listed_rows(const SqliteState& state, const std::vector<std::string>& arguments) {
  const etcd_driver::Codec codec("/registry", EncryptionConfiguration());
  const std::string& from = arguments[1];
  std::map<std::string, const Change*> found;
  for (const auto& [hub_key, row] : state.rows) {
    const std::string key = codec.etcd_key(hub_key);
    const bool is_in_range = arguments.size() > 2 && key >= from && (arguments[2].empty() || key < arguments[2]);
    if (is_in_range || (arguments.size() == 2 && key == from)) found[key] = &row;
  }
  std::string out;
  pack(out, state.revision);
  for (const auto& [key, row] : found) {
    const api::StoredText& text = *row->object->stored();
    std::string value = arguments[0] == "get" ? text.json : "";
    if (!value.empty() && !value.starts_with(kEncryptedPrefix)) value = etcd_value(codec, *row).value_or(value);
    pack(out, key);
    pack(out, row->create_revision);
    pack(out, row->revision);
    pack(out, value);
  }
  return out;
}

}  // namespace

Result<std::string> use_store_tool(const std::string& store, const std::vector<std::string>& arguments,
                                   std::string_view input) {
  const auto unset = tool_error(fmt::format("{} is not set", kNodeStoreVariable));
  ToolStore on_disk;
  on_disk.read = [&]() -> Result<SqliteState> {
    if (store.empty()) return unset;
    return read_sqlite_state(store);
  };
  on_disk.fill = [&](const ToolStore::Rows& rows, Revision revision) -> Result<void> {
    if (store.empty()) return unset;
    const auto lock = DirectoryLock::take(store);
    if (!lock) return failure(lock.error());
    if (has_database(store)) return failure(409, "Conflict", "the store is not empty");
    return write_database(store, rows, revision);
  };
  return use_store_tool_on(on_disk, arguments, input);
}

Result<std::string> use_store_tool_on(const ToolStore& store, const std::vector<std::string>& arguments,
                                      std::string_view input) {
  const std::string verb = arguments.empty() ? "" : arguments[0];
  const std::size_t operands = arguments.size() - 1;
  if (verb == "status" && operands == 0) return status_of_snapshot(input);
  const bool restores = verb == "restore" && operands <= 1;
  const bool lists = (verb == "get" || verb == "keys") && (operands == 1 || operands == 2);
  if (!restores && !lists && !((verb == "revision" || verb == "save" || verb == "size") && operands == 0))
    return tool_error("usage: revision | size | save | status | restore [REVISION] | get|keys FROM [END]");
  if (restores) return restore_rows(store, operands == 1 ? arguments[1] : "0", input);
  const auto state = store.read();
  if (!state) return failure(state.error());
  if (lists) return listed_rows(*state, arguments);
  if (verb == "revision") return fmt::format("{}\n", state->revision);
  std::string snapshot = snapshot_of_rows(*state);
  return verb == "save" ? std::move(snapshot) : fmt::format("{} {}\n", state->revision, snapshot.size());
}

int run_store_tool(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  const bool has_input = !arguments.empty() && (arguments[0] == "restore" || arguments[0] == "status");
  Result<std::string> text = std::string();
  if (has_input) text = read_user_bytes("-", {.max_bytes = kMaxRowsBytes, .pipes = Pipes::kReadOnce});
  const char* store = std::getenv(kNodeStoreVariable);
  if (text) text = use_store_tool(store ? store : "", arguments, *text);
  if (text && std::fwrite(text->data(), 1, text->size(), stdout) == text->size() && std::fflush(stdout) == 0) return 0;
  fmt::print(stderr, "{}\n", text ? "the output cannot be written" : printable_line(text.error().message()));
  return 1;
}

}  // namespace kubeloop::apiserver
