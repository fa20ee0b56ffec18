// Decides the status of a CustomResourceDefinition: which of its names are accepted, and its conditions. Pure. Source:
// the naming, establishing and approval controllers of apiextensions-apiserver.
#pragma once
#include <vector>

#include "apiserver/kinds/custom/outline.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::apiserver {

// `taken` has the accepted names of all definitions of its group, its own too.
DefinitionStatus plan_definition_status(const Outline& definition, const std::vector<const DefinedNames*>& taken);

// Replaces the condition of the same type, or appends it.
void put_condition(DefinitionStatus& status, DefinitionCondition condition);
// Writes accepted names and conditions into the definition.
void write_definition_status(const DefinitionStatus& status, WallTime now, nlohmann::json& definition);

// What the first DELETE does to a definition: it stays, with a finalizer, until its objects are gone.
void mark_definition_deleted(nlohmann::json& definition, WallTime now);

}  // namespace kubeloop::apiserver
