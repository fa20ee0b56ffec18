// Keeps a local copy of all objects of one kind by list and watch, and calls handlers for every change in revision
// order. T is a typed view from libs/api/views; the objects are shared and immutable.
// After a broken watch it resumes from the last revision. When that has expired (410), it lists again and reports the
// differences.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "libs/api/object.hpp"
#include "libs/base/env.hpp"
#include "libs/client/api_client.hpp"
#include "libs/client/list_watch.hpp"

namespace kubeloop::client {

// "namespace/name", or "name" for cluster-scoped objects.
template <class T>
std::string key_of(const T& object) {
  const auto& meta = object.metadata;
  return meta.namespace_.empty() ? meta.name : meta.namespace_ + "/" + meta.name;
}

template <class T>
class Informer {
 public:
  using Ptr = std::shared_ptr<const T>;
  // `before` is null when the object was added, `after` is null when it was deleted; `revision` is that of the change.
  // If an object was deleted and created again while the watch was broken, the handler sees a deletion and an addition.
  using Handler = std::function<void(const Ptr& before, const Ptr& after, std::uint64_t revision)>;

  // `options`: the namespace and selectors for list and watch.
  Informer(const Env& env, ApiClient client, api::Resource resource, ListOptions options)
      : state_(std::make_shared<State>(env.child(resource.plural), std::move(client), resource, std::move(options))) {}

  // Add handlers before run(). They are called on the executor, in the order in which they were added, after the copy
  // has changed, and never after run() was cancelled.
  void add_handler(Handler handler) { state_->handlers.push_back(std::move(handler)); }

  // Lists, then watches until cancelled; spawn it in the component's TaskGroup. Retries with backoff: 800 ms, doubling
  // up to 30 s, with jitter.
  awaitable<void> run() { return ListWatch::run(state_); }

  // Waits until the handlers have received the first list.
  awaitable<void> wait_until_synced() { return ListWatch::wait_until_synced(state_); }
  bool is_synced() const { return state_->is_synced(); }

  // All objects by key (see key_of).
  const std::map<std::string, Ptr>& objects() const { return state_->objects; }
  // Returns null when there is no such object.
  Ptr find(const std::string& key) const {
    auto it = state_->find(key);
    return it == state_->objects.end() ? nullptr : it->second;
  }
  // The highest revision seen.
  std::uint64_t revision() const { return state_->revision(); }

 private:
  struct State final : ListWatch {
    using ListWatch::ListWatch;

    Result<Entry> read(const api::Object& object) const override {
      auto view = object.view<T>(depth());
      if (!view) return std::unexpected(std::move(view.error()));
      Entry entry;
      entry.key = key_of(**view);
      entry.revision = (*view)->metadata.revision();
      entry.object = std::move(*view);
      return entry;
    }
    void put(Entry entry) override {
      auto after = std::static_pointer_cast<const T>(entry.object);
      auto it = find(entry.key);
      Ptr before = it == objects.end() ? nullptr : it->second;
      if (before && before->metadata.revision() >= entry.revision) return;
      if (before && before->metadata.uid != after->metadata.uid) {
        erase(entry.key, entry.revision);
        before = nullptr;
        it = objects.end();
      }
      if (it == objects.end()) {
        auto made = objects.emplace(std::move(entry.key), after).first;
        index.emplace(made->first, made);
      } else {
        it->second = after;
      }
      notify_handlers(before, after, entry.revision);
    }
    void erase(const std::string& key, std::uint64_t revision) override {
      auto it = find(key);
      if (it == objects.end() || it->second->metadata.revision() > revision) return;
      Ptr before = it->second;
      index.erase(it->first);
      objects.erase(it);
      notify_handlers(before, nullptr, revision);
    }
    std::vector<std::string> keys() const override {
      std::vector<std::string> result;
      for (const auto& [key, object] : objects) result.push_back(key);
      return result;
    }
    void notify_handlers(const Ptr& before, const Ptr& after, std::uint64_t revision) {
      for (const auto& handler : handlers) handler(before, after, revision);
    }

    typename std::map<std::string, Ptr>::iterator find(std::string_view key) {
      auto found = index.find(key);
      return found == index.end() ? objects.end() : found->second;
    }

    std::map<std::string, Ptr> objects;
    // An index into `objects`: searching a tree is slow when many keys share a prefix.
    std::unordered_map<std::string_view, typename std::map<std::string, Ptr>::iterator> index;
    std::vector<Handler> handlers;
  };
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::client
