// The line that `kubectl get` prints for an object, made by the hub's own printers. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "clusters/flow/flow_text.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::api {
struct KindInfo;
}

namespace kubeloop::simulator {

struct PrintedRow {
  std::vector<std::string> columns, cells;  // without those of -o wide
};

// The built-in kind with this plural; null if there is none.
const api::KindInfo* served_kind(std::string_view plural);

// `definition` is that of a custom kind, else null.
PrintedRow printed_row(const ObjectParts& name, const nlohmann::json& object, const nlohmann::json& definition,
                       WallTime now);

// Three lines: the command, the headings, and the cells.
std::string kubectl_get_text(const ObjectParts& name, const PrintedRow& row);
// The same for an object that does not exist: the command and the error.
std::string kubectl_miss_text(const ObjectParts& name);

}  // namespace kubeloop::simulator
