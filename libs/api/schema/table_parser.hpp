// Parses the schema tables (libs/api/schema/tables/*.schema; README.md there explains the notation) into types and
// kinds, and gives access to their text, which the build embeds in the binary. Used by Schema only.
#pragma once
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::api {

using EmbeddedTable = std::pair<std::string, std::string>;  // file name and text
// All tables, sorted by name. Defined in a source file that cmake/embed_tables.cmake generates.
const std::vector<EmbeddedTable>& embedded_tables();

struct ParsedTables {
  std::map<std::string, std::unique_ptr<Type>, std::less<>> types;  // by "core/v1.Pod"
  std::vector<std::unique_ptr<KindInfo>> kinds;                     // in the order of discovery
  std::vector<std::string> rule_functions;                          // the functions that rules call
};

// Parses all tables and resolves the references between them. `named_texts`: file name and text of each. The message of
// an error begins with "FILE:LINE: ". ParsedTables::rule_functions begins with `functions`. Pure.
Result<ParsedTables> parse_tables(const std::vector<std::pair<std::string, std::string>>& named_texts,
                                  std::vector<std::string> functions);

}  // namespace kubeloop::api
