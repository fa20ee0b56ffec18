// Stores what list and watch deliver, unless it is outdated, and calls the handlers.
#include "controller-manager/informer.hpp"

#include <algorithm>

namespace kubeloop::controller_manager {

AnyInformer::AnyInformer(const Env& env, const client::ApiClient& client, api::Resource kind,
                         client::ListOptions options)
    : ListWatch(env.child(kind.plural), client, kind, std::move(options)), kind_(kind) {}

void AnyInformer::add_metadata_handler(MetadataHandler handler) {
  handlers_.emplace_back([handler = std::move(handler)](const Copy& before, const Copy& after, std::uint64_t revision) {
    handler(before.metadata, after.metadata, revision);
  });
}

const api::ObjectMeta* AnyInformer::find_metadata(const std::string& key) const {
  const auto found = copies_.find(key);
  return found == copies_.end() ? nullptr : found->second.metadata;
}

api::ObjectPtr AnyInformer::find_original(const std::string& key) const {
  const auto found = copies_.find(key);
  if (found == copies_.end() || !found->second.text) return nullptr;
  return std::make_shared<api::Object>(found->second.text, found->second.metadata->revision());
}

Result<AnyInformer::Entry> AnyInformer::read(const api::Object& object) const {
  auto copy = decode(object);
  if (!copy) return failure(std::move(copy.error()));
  if (keeps_texts_) copy->text = object.stored();
  const auto& metadata = *copy->metadata;
  return Entry{key_in(metadata), metadata.revision(), std::make_shared<Copy>(std::move(*copy))};
}

void AnyInformer::put(Entry entry) {
  const auto& after = *static_cast<const Copy*>(entry.object.get());
  const auto* known = find_metadata(entry.key);
  if (known && known->revision() >= entry.revision) return;
  if (known && known->uid != after.metadata->uid) erase(entry.key, entry.revision);
  const Copy before = std::exchange(copies_[entry.key], after);
  store(entry.key, after);
  for (const auto& handler : handlers_) handler(before, after, entry.revision);
}

void AnyInformer::erase(const std::string& key, std::uint64_t revision) {
  const auto* known = find_metadata(key);
  if (!known || known->revision() > revision) return;
  const Copy before = std::move(copies_.extract(key).mapped()), none;
  store(key, none);
  for (const auto& handler : handlers_) handler(before, none, revision);
}

std::vector<std::string> AnyInformer::keys() const {
  std::vector<std::string> keys;
  for (const auto& [key, copy] : copies_) keys.push_back(key);
  std::ranges::sort(keys);
  return keys;
}

}  // namespace kubeloop::controller_manager
