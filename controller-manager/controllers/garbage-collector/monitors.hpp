// The informers that feed the garbage collector's graph: all kinds that can be deleted, listed and watched, except
// events. Kinds that other controllers watch come from the shared informers; for all others a metadata-only informer
// runs as long as discovery lists the kind. Owned by the garbage collector.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/discovery.hpp"
#include "controller-manager/framework/kind_watch.hpp"

namespace kubeloop::controller_manager {

class Monitors {
 public:
  // Receives one informer event: `before` is null for an addition, `after` for a deletion.
  using Handler = std::function<void(std::string_view api_version, std::string_view kind, const api::ObjectMeta* before,
                                     const api::ObjectMeta* after, std::uint64_t revision)>;

  // Adds handlers to the shared informers, so construct it before they run. `context` must outlive it.
  Monitors(const ControllerContext& context, Handler handler);

  // Starts and stops informers so that exactly these kinds are watched. Kinds of unavailable group versions stay
  // watched. Objects of a stopped informer stay in the graph, because they may still exist: see settle().
  void follow(const ServedKinds& kinds);
  // An informer of a custom kind may be stopped before it has reported the last deletions. Reports its objects as
  // deleted if their definition is gone, or if the informer of another version does not have them. False if that
  // cannot be told yet: call it again later.
  awaitable<bool> settle();
  // Tells that the kind with this "plural.group" has, or had, a CustomResourceDefinition.
  void note_definition(const std::string& name) { defined_.insert(name); }
  // Whether every kind has delivered its first list.
  bool are_synced() const;

 private:
  using Key = std::tuple<std::string, std::string, std::string>;  // group, plural, version

  void use_shared(AnyInformer& informer, std::string other_selector = "");
  void start(const Key& key, const ServedKind& kind);
  const KindWatch* find_monitor(const ServedKind& in_any_version) const;
  // Reports the objects of `stopped` as deleted, except those that `successor` has. It may be null.
  void report_missing(const KindWatch& stopped, const KindWatch* successor);

  struct Shared {
    std::function<bool()> is_synced;
    std::string other_selector;  // field selector for the objects that the shared informer leaves out; "" if none
    bool is_served = false;
  };

  const ControllerContext& context_;
  Handler handler_;
  std::map<Key, Shared> shared_;
  std::map<Key, std::shared_ptr<KindWatch>> monitors_;
  std::vector<std::shared_ptr<KindWatch>> stopped_;  // those that still have objects
  std::set<std::string> defined_;
};

}  // namespace kubeloop::controller_manager
