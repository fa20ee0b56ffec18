// The columns that `kubectl get` shows for one version of a custom kind. Immutable and pure. Source:
// apiextensions-apiserver, registry/customresource/tableconvertor.
#pragma once
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "apiserver/kinds/printers/table.hpp"
#include "libs/api/json_path.hpp"

namespace kubeloop::apiserver {

class CustomColumns {
 public:
  // With null or an empty list, the age follows the name. A column whose path is malformed is left out, and so are all
  // after it.
  explicit CustomColumns(const nlohmann::json& additional_printer_columns);

  // Like make_table(). A cell is null when its path finds nothing, or a value of another type.
  nlohmann::json table(const std::vector<nlohmann::json>& objects, WallTime now, const TableMetadata& metadata,
                       const TableOptions& options) const;

 private:
  struct Column {
    std::string type;
    api::JsonPath path;
  };
  std::vector<Column> columns_;  // after the name
  nlohmann::json definitions_;   // a Table's columnDefinitions
};

}  // namespace kubeloop::apiserver
