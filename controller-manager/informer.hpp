// The informer of controllers. Beyond what client::Informer does, it can keep the text of its objects, from which
// updates start, and it serves code that knows only metadata (AnyInformer). Owned by a shared_ptr.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "libs/api/views/meta.hpp"
#include "libs/client/informer.hpp"
#include "libs/client/list_watch.hpp"

namespace kubeloop::controller_manager {

class AnyInformer : public client::ListWatch, public std::enable_shared_from_this<AnyInformer> {
 public:
  AnyInformer(const Env& env, const client::ApiClient& client, api::Resource kind, client::ListOptions options);

  awaitable<void> run() { return ListWatch::run(shared_from_this()); }
  awaitable<void> wait_until_synced() { return ListWatch::wait_until_synced(shared_from_this()); }
  const api::Resource& kind() const { return kind_; }

  // `before` is null for an addition, `after` for a deletion. Add handlers before run(); they are called in that order.
  using MetadataHandler =
      std::function<void(const api::ObjectMeta* before, const api::ObjectMeta* after, std::uint64_t revision)>;
  void add_metadata_handler(MetadataHandler handler);
  // Null if there is no such object.
  const api::ObjectMeta* find_metadata(const std::string& key) const;

  // Call it before run(), and never for pods: their texts would take too much memory.
  void keep_texts() { keeps_texts_ = true; }
  bool keeps_texts() const { return keeps_texts_; }
  // The whole object, with the fields that its view lacks. Null if there is none, or if texts are not kept.
  api::ObjectPtr find_original(const std::string& key) const;

 protected:
  // Without a view, it stands for no object.
  struct Copy {
    std::shared_ptr<const void> view;
    const api::ObjectMeta* metadata = nullptr;  // in the view
    api::StoredTextPtr text;
  };
  virtual Result<Copy> decode(const api::Object& object) const = 0;
  virtual void store(const std::string& key, const Copy& copy) = 0;

  std::unordered_map<std::string, Copy> copies_;
  std::vector<std::function<void(const Copy& before, const Copy& after, std::uint64_t revision)>> handlers_;

 private:
  Result<Entry> read(const api::Object& object) const final;
  void put(Entry entry) final;
  void erase(const std::string& key, std::uint64_t revision) final;
  std::vector<std::string> keys() const final;

  api::Resource kind_;
  bool keeps_texts_ = false;
};

template <class T>
class Informer final : public AnyInformer {
 public:
  using Ptr = std::shared_ptr<const T>;
  using AnyInformer::AnyInformer;

  // Calls `handler(before, after, revision)` like a MetadataHandler, but with the views.
  template <class Handler>
  void add_handler(Handler handler) {
    handlers_.push_back([handler](const Copy& before, const Copy& after, std::uint64_t revision) {
      handler(view_in(before), view_in(after), revision);
    });
  }

  const std::map<std::string, Ptr>& objects() const { return objects_; }
  // Null if there is no such object.
  Ptr find(const std::string& key) const {
    const auto found = copies_.find(key);
    return found == copies_.end() ? nullptr : view_in(found->second);
  }

 private:
  static Ptr view_in(const Copy& copy) { return std::static_pointer_cast<const T>(copy.view); }

  Result<Copy> decode(const api::Object& object) const override {
    auto view = object.view<T>();
    if (!view) return failure(std::move(view.error()));
    return Copy{*view, &(*view)->metadata, nullptr};
  }

  void store(const std::string& key, const Copy& copy) override {
    if (copy.view) {
      objects_[key] = view_in(copy);
    } else {
      objects_.erase(key);
    }
  }

  std::map<std::string, Ptr> objects_;
};

// "namespace/name", or "name" for an object without a namespace.
inline std::string key_in(const api::ObjectMeta& object) {
  return object.namespace_.empty() ? object.name : object.namespace_ + "/" + object.name;
}

}  // namespace kubeloop::controller_manager
