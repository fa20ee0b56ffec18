// Asks the hub's printers for a Table.
#include "scenario-runner/language/kubectl_table.hpp"

#include <algorithm>
#include <cctype>

#include "apiserver/kinds/custom/columns.hpp"
#include "libs/api/codec/json_member.hpp"

namespace kubeloop::simulator {

nlohmann::json kubectl_table(const api::KindInfo* kind, const nlohmann::json& version,
                             const std::vector<nlohmann::json>& objects, WallTime now) {
  const apiserver::TableOptions options{.include_object = apiserver::IncludeObject::kNone};
  nlohmann::json table = kind != nullptr ? apiserver::make_table(kind->group_resource(), objects, now, {}, options)
                                         : apiserver::CustomColumns(api::member_of(version, "additionalPrinterColumns"))
                                               .table(objects, now, {}, options);
  for (auto& column : table["columnDefinitions"]) {
    auto& heading = column["name"].get_ref<std::string&>();
    std::ranges::transform(heading, heading.begin(), [](unsigned char c) { return std::toupper(c); });
  }
  return table;
}

}  // namespace kubeloop::simulator
