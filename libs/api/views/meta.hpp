// Typed views are plain structs with those fields of an object that our components read. This file has the parts that
// many kinds share: metadata, conditions, label selectors. Unknown and missing fields are tolerated. A view is never
// written back: components POST, PATCH what they own, or use a subresource. Times stay text (libs/api/time.hpp parses
// them). A member that is mostly empty, or the same in many pods, is a SharedText: there may be 150,000 of them.
#pragma once
#include <boost/describe.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/codec/view.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

using StringMap = std::map<std::string, std::string>;

struct OwnerReference {
  SharedText apiVersion, kind, name, uid;
  bool controller = false;
  bool blockOwnerDeletion = false;
};
BOOST_DESCRIBE_STRUCT(OwnerReference, (), (apiVersion, kind, name, uid, controller, blockOwnerDeletion))

struct ObjectMeta {
  std::string name;
  SharedText generateName;
  std::string uid, resourceVersion;
  SharedText creationTimestamp;
  std::string deletionTimestamp, namespace_;
  std::int64_t generation = 0;
  std::optional<std::int64_t> deletionGracePeriodSeconds;
  StringMap labels, annotations;
  std::vector<std::string> finalizers;
  std::vector<OwnerReference> ownerReferences;

  // resourceVersion as a number; 0 when there is none.
  std::uint64_t revision() const;
};
BOOST_DESCRIBE_STRUCT(ObjectMeta, (),
                      (name, generateName, uid, resourceVersion, creationTimestamp, deletionTimestamp, namespace_,
                       generation, deletionGracePeriodSeconds, labels, annotations, finalizers, ownerReferences))
// Compiled once, in views/view_types.cpp.
extern template const ViewType& view_detail::view_type<ObjectMeta>();

struct Condition {
  SharedText type, status, reason, message, lastTransitionTime, lastProbeTime, lastHeartbeatTime, lastUpdateTime;
  std::int64_t observedGeneration = 0;
};
BOOST_DESCRIBE_STRUCT(Condition, (),
                      (type, status, reason, message, lastTransitionTime, lastProbeTime, lastHeartbeatTime,
                       lastUpdateTime, observedGeneration))

// The condition of that type, or null.
const Condition* find_condition(const std::vector<Condition>& conditions, std::string_view type);

// The reference that has `controller` set, or null: an object has at most one.
const OwnerReference* controller_of(const ObjectMeta& metadata);

// An object of any kind, for readers that need only its metadata.
struct AnyObject {
  std::string apiVersion, kind;
  ObjectMeta metadata;
};
BOOST_DESCRIBE_STRUCT(AnyObject, (), (apiVersion, kind, metadata))

// The LabelSelector in an object's spec.
struct SelectorExpression {
  std::string key, operator_;
  std::vector<std::string> values;
};
BOOST_DESCRIBE_STRUCT(SelectorExpression, (), (key, operator_, values))

struct SelectorSpec {
  StringMap matchLabels;
  std::vector<SelectorExpression> matchExpressions;

  bool is_empty() const { return matchLabels.empty() && matchExpressions.empty(); }
};
BOOST_DESCRIBE_STRUCT(SelectorSpec, (), (matchLabels, matchExpressions))

// An empty spec matches everything; where it should match nothing, ask is_empty() first. 400 for an unknown operator or
// for values that do not fit the operator. Source: metav1.LabelSelectorAsSelector.
Result<LabelSelector> to_label_selector(const SelectorSpec& spec);

// "app=web,tier in (a,b)", the form used in queries and in a Scale's status. Source: metav1.FormatLabelSelector.
std::string selector_text(const SelectorSpec& spec);

}  // namespace kubeloop::api
