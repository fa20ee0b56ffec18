// Indexes of the informers' objects by namespace, by controller, by node and by any words in them, so that a lookup
// does not scan every object. The informers keep the indexes up to date before they call any other handler. All are
// ordered by key, so that controllers act in the same order in every run.
#pragma once
#include <map>
#include <memory>
#include <ranges>
#include <string>

#include "libs/api/views/meta.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::controller_manager {

// The entries of `map`, whose keys are "namespace/name", in one namespace. A view: `map` must outlive it unchanged.
template <class Map>
auto in_namespace(Map& map, const std::string& namespace_) {
  constexpr char kAfterSlash = '/' + 1;
  return std::ranges::subrange(map.lower_bound(namespace_ + "/"), map.lower_bound(namespace_ + kAfterSlash));
}

// The objects of one kind by the uid of their controller, and those without a controller by namespace.
template <class T>
class OwnedIndex {
 public:
  using Ptr = std::shared_ptr<const T>;
  using Objects = std::map<std::string, Ptr>;  // by "namespace/name"

  // Applies one informer event: `before` is null for an addition, `after` for a deletion.
  void apply(const Ptr& before, const Ptr& after) {
    if (before && after && has_same_group(*before, *after)) {
      group_of(*after)[client::key_of(*after)] = after;
      return;
    }
    if (before) erase(*before);
    if (after) group_of(*after)[client::key_of(*after)] = after;
  }

  // The objects controlled by `controller_uid`, or those in a namespace that have no controller. The reference is valid
  // until the next co_await; copy what is needed longer.
  const Objects& of(const std::string& controller_uid) const { return find(by_controller_, controller_uid); }
  const Objects& orphans(const std::string& namespace_) const { return find(orphans_, namespace_); }

 private:
  using Groups = std::map<std::string, Objects>;

  static bool has_same_group(const T& a, const T& b) {
    const auto* one = api::controller_of(a.metadata);
    const auto* other = api::controller_of(b.metadata);
    return one && other ? one->uid == other->uid : one == other;
  }
  Objects& group_of(const T& object) {
    const auto* controller = api::controller_of(object.metadata);
    return controller ? by_controller_[controller->uid] : orphans_[object.metadata.namespace_];
  }
  void erase(const T& object) {
    const auto* controller = api::controller_of(object.metadata);
    Groups& groups = controller ? by_controller_ : orphans_;
    auto it = groups.find(controller ? controller->uid.str() : object.metadata.namespace_);
    if (it == groups.end()) return;
    it->second.erase(client::key_of(object));
    if (it->second.empty()) groups.erase(it);
  }
  static const Objects& find(const Groups& groups, const std::string& name) {
    static const Objects kNone;
    auto it = groups.find(name);
    return it == groups.end() ? kNone : it->second;
  }

  Groups by_controller_, orphans_;
};

// The objects of one kind by any words that a function finds in them, such as the claims of a pod.
template <class T>
class WordIndex {
 public:
  using Ptr = std::shared_ptr<const T>;
  using Objects = std::map<std::string, Ptr>;  // by key
  using WordsOf = std::vector<std::string> (*)(const T&);

  explicit WordIndex(WordsOf words_of) : words_of_(words_of) {}

  void apply(const Ptr& before, const Ptr& after) {
    for (const auto& word : before ? words_of_(*before) : std::vector<std::string>()) {
      auto& group = groups_[word];
      group.erase(client::key_of(*before));
      if (group.empty()) groups_.erase(word);
    }
    if (!after) return;
    for (const auto& word : words_of_(*after)) groups_[word][client::key_of(*after)] = after;
  }

  // Valid until the next co_await.
  const Objects& of(const std::string& word) const {
    static const Objects kNone;
    const auto group = groups_.find(word);
    return group == groups_.end() ? kNone : group->second;
  }

 private:
  WordsOf words_of_;
  std::map<std::string, Objects> groups_;
};

// The pods of each node.
class PodIndex {
 public:
  using Ptr = std::shared_ptr<const api::Pod>;

  void apply(const Ptr& before, const Ptr& after) {
    if (before && !before->spec.nodeName.empty()) {
      auto it = by_node_.find(before->spec.nodeName);
      if (it != by_node_.end()) {
        it->second.erase(client::key_of(*before));
        if (it->second.empty()) by_node_.erase(it);
      }
    }
    if (after && !after->spec.nodeName.empty()) by_node_[after->spec.nodeName][client::key_of(*after)] = after;
  }

  // The pods on the node, by "namespace/name". Valid until the next co_await.
  const std::map<std::string, Ptr>& on(const std::string& node) const {
    static const std::map<std::string, Ptr> kNone;
    auto it = by_node_.find(node);
    return it == by_node_.end() ? kNone : it->second;
  }

 private:
  std::map<std::string, std::map<std::string, Ptr>> by_node_;
};

}  // namespace kubeloop::controller_manager
