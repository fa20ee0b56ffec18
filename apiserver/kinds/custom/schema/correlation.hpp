// Relates the parts of an updated object to those of the stored one, for transition rules and for ratcheting: members
// by their names, items of a map list by their keys, and other items not at all. Pure. Source: apiserver's
// CorrelatedObject.
#pragma once
#include "apiserver/kinds/custom/schema/list_types.hpp"

namespace kubeloop::apiserver::structural {

// The items of the stored version of a list. It refers to both arguments.
class OldItems {
 public:
  // `old` may be null, or no list.
  OldItems(const Node& list, const Json* old);
  // The first one with the keys of `item`; null if there is none.
  const Json* find(const Json& item) const;

 private:
  const Node& list_;
  std::vector<std::pair<ItemKeys, const Json*>> sorted_;
};

// Whether an error in `value` is ratcheted: it equals `old`, apart from the order in map lists. A value with a member
// that the schema does not describe counts as changed.
bool is_unchanged(const Node& node, const Json& value, const Json& old);

}  // namespace kubeloop::apiserver::structural
