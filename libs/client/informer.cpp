// Stores what list and watch deliver, unless it is outdated, and calls the handlers.
#include "libs/client/informer.hpp"

#include <algorithm>
#include <unordered_map>
#include <vector>

#include "libs/base/invariant.hpp"
#include "libs/client/list_watch.hpp"

namespace kubeloop::client {

std::string key_in(const api::ObjectMeta& metadata) {
  return metadata.namespace_.empty() ? metadata.name : metadata.namespace_ + "/" + metadata.name;
}

struct AnyInformer::State final : ListWatch {
  State(const Env& env, ApiClient client, api::Resource k, ListOptions options, Decode d)
      : ListWatch(env.child(k.plural), std::move(client), k, std::move(options)), kind(k), decode(d) {}

  const Copy& find(const std::string& key) const {
    const auto found = copies.find(key);
    return found == copies.end() ? none : found->second;
  }

  Result<Entry> read(const api::Object& object) const override {
    auto copy = decode(object, depth());
    if (!copy) return failure(std::move(copy.error()));
    if (keeps_texts) copy->text = object.stored();
    const auto& metadata = *copy->metadata;
    return Entry{key_in(metadata), metadata.revision(), std::make_shared<Copy>(std::move(*copy))};
  }

  void put(Entry entry) override {
    const auto& after = *static_cast<const Copy*>(entry.object.get());
    const auto* known = find(entry.key).metadata;
    if (known && known->revision() >= entry.revision) return;
    if (known && known->uid != after.metadata->uid) erase(entry.key, entry.revision);
    const Copy before = std::exchange(copies[entry.key], after);
    notify(entry.key, before, after, entry.revision);
  }

  void erase(const std::string& key, std::uint64_t revision) override {
    const auto* known = find(key).metadata;
    if (!known || known->revision() > revision) return;
    const Copy before = std::move(copies.extract(key).mapped());
    notify(key, before, none, revision);
  }

  void notify(const std::string& key, const Copy& before, const Copy& after, std::uint64_t changed_at) const {
    must_hold(!before.metadata || before.metadata->revision() <= changed_at, "no handler sees an object go back");
    must_hold(!before.metadata || !after.metadata || before.metadata->uid == after.metadata->uid,
              "a replaced object is delivered as a deletion and a creation");
    const std::size_t count = handlers.size();
    for (const auto& handler : handlers) {
      handler(key, before, after, changed_at);
      must_hold(handlers.size() == count, "a handler adds no handler to its own informer");
    }
  }

  std::vector<std::string> keys() const override {
    std::vector<std::string> all;
    all.reserve(copies.size());
    for (const auto& [key, copy] : copies) all.push_back(key);
    std::ranges::sort(all);
    return all;
  }

  api::Resource kind;
  Decode decode;
  bool keeps_texts = false;
  // Hashed, because searching a tree is slow when many keys share a prefix.
  std::unordered_map<std::string, Copy> copies;
  Copy none;
  std::vector<CopyHandler> handlers;
};

AnyInformer::AnyInformer(const Env& env, ApiClient client, api::Resource kind, ListOptions options, Decode decode)
    : state_(std::make_shared<State>(env, std::move(client), kind, std::move(options), decode)) {}

awaitable<void> AnyInformer::run() {
  return ListWatch::run(state_);
}
awaitable<void> AnyInformer::wait_until_synced() {
  return ListWatch::wait_until_synced(state_);
}
bool AnyInformer::is_synced() const {
  return state_->is_synced();
}
std::uint64_t AnyInformer::revision() const {
  return state_->revision();
}
const api::Resource& AnyInformer::kind() const {
  return state_->kind;
}
void AnyInformer::keep_texts() {
  state_->keeps_texts = true;
}
bool AnyInformer::keeps_texts() const {
  return state_->keeps_texts;
}

void AnyInformer::add_copy_handler(CopyHandler handler) {
  state_->handlers.push_back(std::move(handler));
}

void AnyInformer::add_metadata_handler(MetadataHandler handler) {
  add_copy_handler(
      [handler = std::move(handler)](const std::string&, const Copy& before, const Copy& after,
                                     std::uint64_t revision) { handler(before.metadata, after.metadata, revision); });
}

const AnyInformer::Copy& AnyInformer::find_copy(const std::string& key) const {
  return state_->find(key);
}

const api::ObjectMeta* AnyInformer::find_metadata(const std::string& key) const {
  return find_copy(key).metadata;
}

api::ObjectPtr AnyInformer::find_original(const std::string& key) const {
  const Copy& copy = find_copy(key);
  return copy.text ? std::make_shared<api::Object>(copy.text, copy.metadata->revision()) : nullptr;
}

}  // namespace kubeloop::client
