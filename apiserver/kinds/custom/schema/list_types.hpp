// Lists that are sets or maps (x-kubernetes-list-type): no two of their items have the same value or the same keys.
// Items are sorted to find them, so that no list costs more than n log n. Pure. Source: apiextensions-apiserver's
// package listtype.
#pragma once
#include "apiserver/kinds/custom/schema/findings.hpp"
#include "apiserver/kinds/custom/schema/node.hpp"

namespace kubeloop::apiserver::structural {

void check_list_types(const Node& node, const Json& value, const Place& place, Findings& findings);

// The keys of an item of the map list `list`: those that it has, each after its position among the list's keys.
using ItemKeys = std::vector<std::pair<std::size_t, const Json*>>;
ItemKeys keys_of(const Node& list, const Json& item);
std::weak_ordering compare_keys(const Node& list, const ItemKeys& left, const ItemKeys& right);

}  // namespace kubeloop::apiserver::structural
