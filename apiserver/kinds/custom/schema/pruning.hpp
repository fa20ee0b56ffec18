// Takes out of an object what its schema does not know, and adds the schema's defaults. Pure. Source:
// apiextensions-apiserver's packages pruning and defaulting.
#pragma once
#include "apiserver/kinds/custom/schema/findings.hpp"
#include "apiserver/kinds/custom/schema/node.hpp"

namespace kubeloop::apiserver::structural {

// Drops the unknown members of a whole object, whose paths go to `unknown`, and the members that are null although they
// are not nullable and have no default. Its own apiVersion, kind and metadata stay as they are.
void prune_object(const Node& root, Json& object, Notes& unknown);
// Whether pruning would find unknown members in a value of this schema.
bool has_unknown_members(const Node& node, Json value);

// Fills in absent members, and nulls where the schema is not nullable, until kMaxDefaultedBytes have been added.
void add_defaults(const Node& root, Json& object);

}  // namespace kubeloop::apiserver::structural
