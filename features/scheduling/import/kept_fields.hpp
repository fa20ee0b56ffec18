// Which kinds and fields of a dump are imported, and a reader of YAML that skips all others unparsed. A parser would
// be several times slower on a large cluster. The reader knows only the block style that kubectl prints, and gives up
// on anything else, which parse_yaml() must then read.
#pragma once
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace kubeloop::simulator {

// --- kept_fields.cpp

// The wanted members of a mapping, or of each mapping in a list. Without any, the whole value is wanted.
struct KeptFields {
  std::map<std::string, KeptFields, std::less<>> members;

  const KeptFields* find(std::string_view name) const;  // null: not wanted
  void prune(nlohmann::json& value) const;
};

// Its members are the imported kinds. `annotations` are kept besides the few that always are.
KeptFields kept_fields_with(const std::set<std::string>& annotations);

// --- block_yaml.cpp

// A line that is neither empty nor a comment.
struct BlockLine {
  std::size_t indent = 0;
  std::string_view text;  // without the indentation
};
using BlockLines = std::span<BlockLine>;

// Removes the first member of a mapping from `lines`, and returns its lines.
BlockLines take_block_member(BlockLines& lines);
// The same for an entry of a list, whose dash becomes indentation. Empty when `lines` does not begin with "- ".
BlockLines take_block_entry(BlockLines& lines);
// The wanted parts of the value; nothing when the reader gives up. Changes `lines`.
std::optional<nlohmann::json> read_block(BlockLines lines, const KeptFields& wanted, int depth = 0);

}  // namespace kubeloop::simulator
