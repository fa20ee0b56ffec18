// Makes the rows that `kubectl get` shows for CustomResourceDefinitions, from Kubernetes 1.37 on.
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "apiserver/kinds/printers/cells.hpp"
#include "apiserver/kinds/printers/newer_tables.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::array<TableColumn, 8> kCrdColumns{{
    cells::kNameColumn,
    {"Scope", "string", "", "Whether its objects belong to the cluster or to a namespace.", 0},
    {"Versions", "string", "", "The versions that are served.", 0},
    {"Created At", "date", "", "When the object was created, as RFC 3339 in UTC.", 0},
    {"Group", "string", "", "The API group of its objects.", 1},
    {"Kind", "string", "", "The kind of its objects.", 1},
    {"ShortNames", "string", "", "The abbreviations that kubectl accepts.", 1},
    {"Established", "boolean", "", "Whether the API server serves its objects.", 1},
}};

TableRow print_crd(const nlohmann::json& crd, WallTime /*now*/) {
  std::vector<std::string> versions;
  for (const auto& version : api::nested(crd, {"spec", "versions"})) {
    if (!cells::flag(version, {"served"})) continue;
    versions.push_back(cells::text(version, {"name"}) + (cells::flag(version, {"storage"}) ? "(storage)" : ""));
  }
  std::ranges::sort(versions);
  std::vector<std::string> short_names;
  for (const auto& name : api::nested(crd, {"spec", "names", "shortNames"}))
    short_names.push_back(cells::text(name, {}));
  auto row = nlohmann::json::array();
  row.push_back(cells::name(crd));
  row.push_back(cells::text(crd, {"spec", "scope"}));
  row.push_back(fmt::to_string(fmt::join(versions, ",")));
  row.push_back(cells::text(crd, {"metadata", "creationTimestamp"}));
  row.push_back(cells::text(crd, {"spec", "group"}));
  row.push_back(cells::text(crd, {"spec", "names", "kind"}));
  row.push_back(fmt::to_string(fmt::join(short_names, ",")));
  row.push_back(cells::is_true(crd, "Established"));
  return {std::move(row), nullptr};
}

}  // namespace

const TablePrinter kCrdPrinter{kCrdColumns, &print_crd};

}  // namespace kubeloop::apiserver
