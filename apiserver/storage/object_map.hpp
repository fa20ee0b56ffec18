// The hub's object map: all current objects in memory, by key, and the revisions that each key had since the last
// compaction. GET and LIST read from it. It is changed only by the Store's changes. A list is a snapshot of shared
// pointers, so reading never blocks writing. Owned by the hub; single-threaded.
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

class RowText;  // kinds/printers/row_text.hpp

struct StoredObject {
  std::string key;
  Revision revision = 0;
  Revision create_revision = 0;
  std::shared_ptr<const Header> header;
  // In a list at an older revision, `header` and `object` are null: read them with Store::change_at().
  api::ObjectPtr object;
  std::int64_t expires_at_ms = 0;
  mutable std::shared_ptr<const RowText> row{};  // since a table has shown it, if its printer allows that
};
using StoredObjectPtr = std::shared_ptr<const StoredObject>;

class ObjectMap {
 public:
  static constexpr std::size_t kAll = static_cast<std::size_t>(-1);

  ObjectMap();
  ~ObjectMap();

  // Call it for every change, in revision order. Returns the previous object of the key, or null.
  StoredObjectPtr apply(const Change& change);
  // Moves on to a revision that has changed no object.
  void advance(Revision revision);
  // Keeps the objects, but forgets all their past states, and is then at `revision`, which may be lower than before.
  void restart_at(Revision revision);
  // Gives `object` another header, unless it has been replaced meanwhile. spec.nodeName must be the same in both.
  void replace_header(const StoredObject& object, std::shared_ptr<const Header> header);

  Revision revision() const;                        // of the last change applied
  StoredObjectPtr get(std::string_view key) const;  // null when absent
  std::size_t size() const;
  // The number of current objects whose key begins with `prefix`.
  std::size_t count(std::string_view prefix) const;

  // The current objects whose key begins with `prefix` and is >= `start`, in key order, at most `limit`.
  std::vector<StoredObjectPtr> list(std::string_view prefix, std::string_view start, std::size_t limit = kAll) const;
  // Those of them whose selectable field spec.nodeName is `node`, found by an index, as in Kubernetes' watch cache.
  std::vector<StoredObjectPtr> list_on_node(std::string_view node, std::string_view prefix,
                                            std::string_view start) const;
  // The same as list(), but at an older revision. Objects that have changed since then have neither header nor object.
  // 410 (Expired) when the revision has been compacted, 504 (cause ResourceVersionTooLarge) when it is in the future.
  Result<std::vector<StoredObjectPtr>> list_at(std::string_view prefix, std::string_view start, Revision revision,
                                               std::size_t limit = kAll) const;

  // Forgets revisions that were superseded at or before `revision`. Call it with the revision of the Base after loading
  // a Base: the map is then at that revision, even if the log no longer has the change with that revision.
  void compact(Revision revision);
  Revision compacted() const;
  // The objects that have expired, at most `limit`.
  std::vector<StoredObjectPtr> expired(std::int64_t now_ms, std::size_t limit) const;
  // The earliest expiry of any object, in milliseconds since 1970; empty if no object has one.
  [[nodiscard]] std::optional<std::int64_t> next_expiry_ms() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kubeloop::apiserver
