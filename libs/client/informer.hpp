// Keeps a local copy of all objects of one kind by list and watch, and calls handlers for every change in revision
// order. T is a typed view from libs/api/views; the objects are shared and immutable.
// After a broken watch it resumes from the last revision. When that has expired (410), it lists again and reports the
// differences.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "libs/api/object.hpp"
#include "libs/api/views/meta.hpp"
#include "libs/base/env.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::client {

// "namespace/name", or "name" for cluster-scoped objects.
std::string key_in(const api::ObjectMeta& metadata);
template <class T>
std::string key_of(const T& object) {
  return key_in(object.metadata);
}

// What does not depend on the view, for code that knows only metadata.
class AnyInformer {
 public:
  // Lists, then watches until cancelled; spawn it in the component's TaskGroup. Retries with backoff: 800 ms, doubling
  // up to 30 s, with jitter.
  awaitable<void> run();

  // Waits until the handlers have received the first list.
  awaitable<void> wait_until_synced();
  bool is_synced() const;
  // The highest revision seen.
  std::uint64_t revision() const;
  const api::Resource& kind() const;

  // Like Informer::add_handler().
  using MetadataHandler =
      std::function<void(const api::ObjectMeta* before, const api::ObjectMeta* after, std::uint64_t revision)>;
  void add_metadata_handler(MetadataHandler handler);
  // Null if there is no such object.
  const api::ObjectMeta* find_metadata(const std::string& key) const;

  // Keeps the texts of the objects too, from which updates start. Call it before run(), and never for pods: their texts
  // would take too much memory.
  void keep_texts();
  bool keeps_texts() const;
  // The whole object, with the fields that its view lacks. Null if there is none, or if texts are not kept.
  api::ObjectPtr find_original(const std::string& key) const;

 protected:
  // Without a view, it stands for no object.
  struct Copy {
    std::shared_ptr<const void> view;
    const api::ObjectMeta* metadata = nullptr;  // in the view
    api::StoredTextPtr text;
  };
  using Decode = Result<Copy> (*)(const api::Object& object, api::Depth depth);
  using CopyHandler =
      std::function<void(const std::string& key, const Copy& before, const Copy& after, std::uint64_t revision)>;

  AnyInformer(const Env& env, ApiClient client, api::Resource kind, ListOptions options, Decode decode);
  void add_copy_handler(CopyHandler handler);
  const Copy& find_copy(const std::string& key) const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

template <class T>
class Informer : public AnyInformer {
 public:
  using Ptr = std::shared_ptr<const T>;
  // `before` is null when the object was added, `after` is null when it was deleted; `revision` is that of the change.
  // If an object was deleted and created again while the watch was broken, the handler sees a deletion and an addition.
  using Handler = std::function<void(const Ptr& before, const Ptr& after, std::uint64_t revision)>;

  // `options`: the namespace and selectors for list and watch.
  Informer(const Env& env, ApiClient client, api::Resource resource, ListOptions options)
      : AnyInformer(env, std::move(client), resource, std::move(options), &decode) {
    add_copy_handler([objects = objects_](const std::string& key, const Copy&, const Copy& after, std::uint64_t) {
      after.view ? void((*objects)[key] = view_in(after)) : void(objects->erase(key));
    });
  }

  // Add handlers before run(). They are called on the executor, in the order in which they were added, after the copy
  // has changed, and never after run() was cancelled.
  void add_handler(Handler handler) {
    add_copy_handler(
        [handler = std::move(handler)](const std::string&, const Copy& before, const Copy& after,
                                       std::uint64_t revision) { handler(view_in(before), view_in(after), revision); });
  }

  // All objects by key (see key_of).
  const std::map<std::string, Ptr>& objects() const { return *objects_; }
  // Returns null when there is no such object.
  Ptr find(const std::string& key) const { return view_in(find_copy(key)); }

 private:
  static Ptr view_in(const Copy& copy) { return std::static_pointer_cast<const T>(copy.view); }
  static Result<Copy> decode(const api::Object& object, api::Depth depth) {
    auto view = object.view<T>(depth);
    if (!view) return failure(std::move(view.error()));
    return Copy{*view, &(*view)->metadata, nullptr};
  }

  std::shared_ptr<std::map<std::string, Ptr>> objects_ = std::make_shared<std::map<std::string, Ptr>>();
};

}  // namespace kubeloop::client
