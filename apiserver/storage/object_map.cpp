// Implements the map of all current objects and their past states: lookup, lists at a revision, and compaction.
#include "apiserver/storage/object_map.hpp"

#include <fmt/format.h>
#include <boost/unordered/unordered_flat_map.hpp>

#include <algorithm>
#include <deque>
#include <map>
#include <ranges>
#include <set>
#include <unordered_map>

#include "libs/base/invariant.hpp"

namespace kubeloop::apiserver {
namespace {

// A past state of a key, which can still be listed: a put, or the absence after a delete.
struct Past {
  Revision revision = 0;
  Revision create_revision = 0;  // 0: the key was absent from here on
};
using PastMap = std::map<std::string, std::vector<Past>, std::less<>>;

// Flat, because every pointer that a lookup follows is likely to miss the cache.
template <class Value>
using KeyIndex = boost::unordered_flat_map<std::string_view, Value, std::hash<std::string_view>>;

// The first past state of `key` can be dropped once revision `at` is compacted.
struct Drop {
  Revision at = 0;
  PastMap::iterator key;
};

bool begins_with(std::string_view key, std::string_view prefix) {
  return key.starts_with(prefix);
}

// The first key after all that begin with `prefix`, which is not empty and ends with an ASCII character.
std::string key_after(std::string_view prefix) {
  std::string key(prefix);
  ++key.back();
  return key;
}

// "/registry/pods/" of a key or a prefix that has so much; otherwise "".
std::string_view prefix_of_kind(std::string_view key) {
  constexpr std::size_t kRegistry = std::string_view("/registry/").size();
  return key.substr(0, key.find('/', kRegistry) + 1);
}

Status too_large(Revision wanted, Revision current) {
  Status status(504, "Timeout", fmt::format("Timeout: Too large resource version: {}, current: {}", wanted, current));
  status.causes().push_back(StatusCause{"ResourceVersionTooLarge", "Too large resource version", ""});
  status.retry_after_seconds() = 1;
  return status;
}

// The spec.nodeName of an object, if field selectors can use it for this kind; otherwise nothing.
std::optional<std::string_view> assigned_node(const StoredObjectPtr& object) {
  return object && object->header ? object->header->fields.find("spec.nodeName") : std::nullopt;
}

// The state at `revision`; null when the key was absent.
const Past* past_state_at(const std::vector<Past>& states, Revision revision) {
  auto after = std::upper_bound(states.begin(), states.end(), revision,
                                [](Revision r, const Past& past) { return r < past.revision; });
  if (after == states.begin()) return nullptr;
  const Past& past = *std::prev(after);
  return past.create_revision == 0 ? nullptr : &past;
}

}  // namespace

struct ObjectMap::State {
  using CurrentMap = std::map<std::string, StoredObjectPtr, std::less<>>;
  CurrentMap current;
  PastMap past;
  // Hash indexes for both maps, because searching a tree of ten thousand keys with the same prefix is slow.
  KeyIndex<CurrentMap::iterator> current_index;
  KeyIndex<PastMap::iterator> past_index;
  // The keys of the objects on each node; "" for those on none.
  std::map<std::string, std::set<std::string_view>, std::less<>> by_node;
  std::deque<Drop> drops;  // by revision; one for each past state
  std::set<std::pair<std::int64_t, std::string_view>> expiries;  // with the map's own keys
  // How many objects each kind has, by prefix_of_kind(). Admission lists several kinds for every write, mostly without
  // any.
  KeyIndex<std::size_t> counts;
  std::set<std::string, std::less<>> roots;  // the keys of `counts`
  Revision revision = 0;
  Revision compacted = 0;

  void keep(const std::string& key, Past state, Revision superseded_at) {
    auto found = past_index.find(key);
    if (found == past_index.end()) {
      auto made = past.try_emplace(key).first;
      found = past_index.emplace(made->first, made).first;
    }
    auto it = found->second;
    it->second.push_back(state);
    drops.push_back(Drop{superseded_at, it});
  }
  // `key` is the map's own: the index keeps a view of it.
  void move_to_node(std::string_view key, std::optional<std::string_view> before, std::optional<std::string_view> now) {
    if (before == now) return;
    if (before) {
      auto it = by_node.find(*before);
      it->second.erase(key);
      if (it->second.empty()) by_node.erase(it);
    }
    if (now) by_node[std::string(*now)].insert(key);
  }
  std::size_t& count_of(std::string_view key) {
    const auto known = counts.find(prefix_of_kind(key));
    return known != counts.end() ? known->second : counts[*roots.emplace(prefix_of_kind(key)).first];
  }
  // The current objects whose key begins with `prefix` and is >= `start`.
  auto range(std::string_view prefix, std::string_view start) const {
    if (const auto root = prefix_of_kind(prefix); !root.empty()) {
      const auto count = counts.find(root);
      if (count == counts.end() || count->second == 0) return std::ranges::subrange(current.end(), current.end());
    }
    auto begin = current.lower_bound(std::max(prefix, start));
    if (begin == current.end() || !begins_with(begin->first, prefix)) return std::ranges::subrange(begin, begin);
    return std::ranges::subrange(begin, prefix.empty() ? current.end() : current.lower_bound(key_after(prefix)));
  }
  CurrentMap::iterator find(std::string_view key) {
    auto found = current_index.find(key);
    return found == current_index.end() ? current.end() : found->second;
  }
};

ObjectMap::ObjectMap() : state_(std::make_unique<State>()) {}
ObjectMap::~ObjectMap() = default;

StoredObjectPtr ObjectMap::apply(const Change& change) {
  State& s = *state_;
  advance(change.revision);
  StoredObjectPtr before;
  auto it = s.find(change.key);
  if (it != s.current.end()) {
    before = it->second;
    if (before->expires_at_ms != 0) s.expiries.erase({before->expires_at_ms, change.key});
    s.keep(change.key, Past{before->revision, before->create_revision}, change.revision);
  }
  auto node_before = assigned_node(before);
  if (change.kind == Change::Kind::kDelete) {
    if (it != s.current.end()) {
      s.move_to_node(it->first, node_before, std::nullopt);
      s.current_index.erase(it->first);
      s.current.erase(it);
      --s.count_of(change.key);
      s.keep(change.key, Past{change.revision, 0}, change.revision);
    }
  } else {
    auto object = std::make_shared<StoredObject>();
    object->key = change.key;
    object->revision = change.revision;
    object->create_revision = change.create_revision;
    object->header = change.header;
    object->object = change.object;
    object->expires_at_ms = change.expires_at_ms;
    if (it != s.current.end()) {
      it->second = std::move(object);
    } else {
      it = s.current.emplace(change.key, std::move(object)).first;
      s.current_index.emplace(it->first, it);
      ++s.count_of(change.key);
    }
    if (change.expires_at_ms != 0) s.expiries.emplace(change.expires_at_ms, it->first);
    s.move_to_node(it->first, node_before, assigned_node(it->second));
  }
  return before;
}

void ObjectMap::advance(Revision revision) {
  must_hold(revision >= state_->revision, "the revision of the object map only grows");
  state_->revision = revision;
}

void ObjectMap::restart_at(Revision revision) {
  State& s = *state_;
  s.drops.clear();
  s.past_index.clear();
  s.past.clear();
  s.revision = revision;
  s.compacted = revision;
}

void ObjectMap::replace_header(const StoredObject& object, std::shared_ptr<const Header> header) {
  auto it = state_->find(object.key);
  if (it == state_->current.end() || it->second.get() != &object) return;
  auto replacement = std::make_shared<StoredObject>(object);
  replacement->header = std::move(header);
  must_hold(assigned_node(replacement) == assigned_node(it->second), "a new header keeps the object on its node");
  it->second = std::move(replacement);
}

Revision ObjectMap::revision() const {
  return state_->revision;
}
Revision ObjectMap::compacted() const {
  return state_->compacted;
}
std::size_t ObjectMap::size() const {
  return state_->current.size();
}

StoredObjectPtr ObjectMap::get(std::string_view key) const {
  auto it = state_->find(key);
  return it == state_->current.end() ? nullptr : it->second;
}

std::size_t ObjectMap::count(std::string_view prefix) const {
  return static_cast<std::size_t>(std::ranges::distance(state_->range(prefix, prefix)));
}

std::vector<StoredObjectPtr> ObjectMap::list(std::string_view prefix, std::string_view start, std::size_t limit) const {
  std::vector<StoredObjectPtr> out;
  for (const auto& [key, object] : state_->range(prefix, start)) {
    if (out.size() == limit) break;
    out.push_back(object);
  }
  return out;
}

std::vector<StoredObjectPtr> ObjectMap::list_on_node(std::string_view node, std::string_view prefix,
                                                     std::string_view start) const {
  std::vector<StoredObjectPtr> out;
  auto keys = state_->by_node.find(node);
  if (keys == state_->by_node.end()) return out;
  auto it = keys->second.lower_bound(std::max(prefix, start));
  for (; it != keys->second.end() && begins_with(*it, prefix); ++it) out.push_back(get(*it));
  return out;
}

Result<std::vector<StoredObjectPtr>> ObjectMap::list_at(std::string_view prefix, std::string_view start,
                                                        Revision revision, std::size_t limit) const {
  const State& s = *state_;
  if (revision > s.revision) return failure(too_large(revision, s.revision));
  if (revision < s.compacted) {
    return failure(410, "Expired", "The resourceVersion for the provided list is too old.");
  }
  if (revision == s.revision) return list(prefix, start, limit);
  std::vector<StoredObjectPtr> out;
  std::string_view from = std::max(prefix, start);
  auto now = s.current.lower_bound(from);
  auto old = s.past.lower_bound(from);
  auto in_range = [prefix](const auto& it, const auto& map) {
    return it != map.end() && begins_with(it->first, prefix);
  };
  while (out.size() < limit) {
    bool has_now = in_range(now, s.current);
    bool has_old = in_range(old, s.past);
    if (!has_now && !has_old) break;
    std::string_view key = !has_old || (has_now && now->first < old->first) ? now->first : old->first;
    bool is_now = has_now && now->first == key;
    bool is_old = has_old && old->first == key;
    if (is_now && now->second->revision <= revision) {
      out.push_back(now->second);
    } else if (const Past* past = is_old ? past_state_at(old->second, revision) : nullptr) {
      auto object = std::make_shared<StoredObject>();
      object->key = key;
      object->revision = past->revision;
      object->create_revision = past->create_revision;
      out.push_back(std::move(object));
    }
    if (is_now) ++now;
    if (is_old) ++old;
  }
  return out;
}

void ObjectMap::compact(Revision revision) {
  State& s = *state_;
  if (revision <= s.compacted) return;
  s.compacted = revision;
  s.revision = std::max(s.revision, revision);
  // A busy key may have thousands of past states, so count them first and erase each key's together.
  std::unordered_map<const void*, std::pair<PastMap::iterator, std::size_t>> counts;  // their order does not matter
  while (!s.drops.empty() && s.drops.front().at <= revision) {
    auto key = s.drops.front().key;
    auto& entry = counts.try_emplace(&*key, key, 0).first->second;
    ++entry.second;
    s.drops.pop_front();
  }
  for (const auto& [key, count] : counts | std::views::values) {
    auto& states = key->second;
    if (count >= states.size()) {
      s.past_index.erase(key->first);
      s.past.erase(key);
    } else {
      states.erase(states.begin(), states.begin() + static_cast<std::ptrdiff_t>(count));
    }
  }
}

std::optional<std::int64_t> ObjectMap::next_expiry_ms() const {
  return state_->expiries.empty() ? std::nullopt : std::optional(state_->expiries.begin()->first);
}

std::vector<StoredObjectPtr> ObjectMap::expired(std::int64_t now_ms, std::size_t limit) const {
  std::vector<StoredObjectPtr> out;
  for (const auto& [at, key] : state_->expiries) {
    if (at > now_ms || out.size() >= limit) break;
    out.push_back(get(key));
  }
  return out;
}

}  // namespace kubeloop::apiserver
