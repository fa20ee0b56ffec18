// The card of an object: the little that the stage shows of it. A card has no field of a Secret. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "features/web/stage/printed_row.hpp"

namespace kubeloop::simulator {

// `phase`: of a pod (pod_progress.hpp).
nlohmann::json card_of(const ObjectParts& name, const nlohmann::json& object, const PrintedRow& row,
                       std::string_view phase);

// The first element of the list whose member has that value; a null value if there is none.
const nlohmann::json& element_with(const nlohmann::json& list, const char* member, const std::string& value);
// The UID of its controller, or else of its first owner; "" if it has none.
std::string owner_on_card(const nlohmann::json& object);

}  // namespace kubeloop::simulator
