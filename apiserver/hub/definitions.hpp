// The CustomResourceDefinitions that the hub has stored. It follows every change of the store at once, so that the
// kinds that are served always fit the object map, and notes what the tasks of controller.hpp have to look at. Owned by
// the hub; single-threaded.
#pragma once
#include <map>
#include <memory>
#include <set>
#include <string>

#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/custom/custom_kind.hpp"

namespace kubeloop::apiserver {

class Definitions {
 public:
  struct Entry {
    std::shared_ptr<const Outline> outline;
    std::shared_ptr<const ServedDefinition> served;  // null until its names are accepted
  };

  // Call it for every change, after the watches have it. Replaces the hub's schema and ends watches if necessary.
  void apply(HubState& hub, const Change& change);

  const std::map<std::string, Entry, std::less<>>& all() const { return entries_; }
  // Null when there is none with this name (plural.group).
  std::shared_ptr<const Outline> find(std::string_view name) const;
  // Whether the definition still has the spec and the names that it had when `kind` was made.
  bool is_current(const CustomKind& kind) const;
  // Call it right before a new object is committed: 403 when its definition is being deleted, 404 when it is gone.
  Result<void> check_open(const CustomKind& kind, const std::string& object_name) const;

  // The work of the controller. Each set has at most one item for each definition or version.
  std::set<std::string> due_definitions;
  std::set<std::string> due_api_services;  // "v1.example.com"
  std::set<std::string> being_emptied;     // the uids of the definitions whose objects are being deleted
  Signal due;

 private:
  void serve(HubState& hub, const std::string& name, Entry& entry, std::shared_ptr<const Outline> outline);

  std::map<std::string, Entry, std::less<>> entries_;
};

// The label of the APIServices that the hub makes: "true" on those of custom kinds.
inline constexpr const char* kAutomanagedLabel = "kube-aggregator.kubernetes.io/automanaged";

}  // namespace kubeloop::apiserver
