// A Kubernetes object at one revision, and the watch events that carry objects. The store, watches and informers of one
// process share the same Object. It is immutable once it has its revision. It holds JSON text, a parsed document, or
// both; the other form is created at its first use and kept until forget() drops it. The text of an old one may be
// packed. Used by one thread; others may call stored() as soon as it has returned once, unless it is packed later.
#pragma once
#include <nlohmann/json.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/api/codec/view.hpp"
#include "libs/base/result.hpp"
#include "libs/base/text_packer.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::api {

// The JSON text of an object without its revision, as it is stored: {"apiVersion":..,"kind":..,"metadata":{..},<other
// members>}, sorted below that. With revision_at == 0 it is the text of an object received from a server, which
// contains the revision.
struct StoredText {
  std::string json;
  // The offset at which the revision belongs: "...,"resourceVersion":"<here>",..."
  std::uint32_t revision_at = 0;
  // The offset of `"metadata"`: the items of typed lists omit apiVersion and kind, which come before it.
  std::uint32_t metadata_at = 0;
};
using StoredTextPtr = std::shared_ptr<const StoredText>;

class Object;
using ObjectPtr = std::shared_ptr<const Object>;

class Object final : public http::Content {
 public:
  // A new object, which has no revision yet: its document has no resourceVersion.
  explicit Object(nlohmann::json document);
  Object(StoredTextPtr text, std::uint64_t revision);
  // An object as a server has sent it. Its revision is only in the text.
  static ObjectPtr received(std::string text);

  // For the store only, which gives each object its revision before anybody else sees it.
  void set_revision(std::uint64_t revision);
  std::uint64_t revision() const { return revision_; }  // 0: none yet, or received

  // The parsed object, with metadata.resourceVersion. is_discarded() when a received text is not JSON. Valid until
  // forget(), which the hub calls when it replaces the object.
  const nlohmann::json& document() const;
  // The same, for coroutines that suspend while they use it: it stays valid after forget().
  std::shared_ptr<const nlohmann::json> shared_document() const {
    document();
    return document_;
  }
  bool has_document() const { return document_ != nullptr; }
  // A copy to change. Unlike document(), this keeps nothing in memory.
  nlohmann::json copy_document() const;
  // Unpacks the text, if it is packed. Valid until pack().
  const StoredTextPtr& stored() const;
  // The approximate size in bytes, for limits: that of its text, or 1 KB if it had no text at the first call.
  std::size_t weight() const {
    constexpr std::size_t kWithoutText = 1024;
    if (weight_ == 0) weight_ = static_cast<std::uint32_t>(text_ ? text_->json.size() : kWithoutText);
    return weight_;
  }
  // The object as clients see it. `with_kind` false leaves out apiVersion and kind.
  void append_to(std::string& out, bool with_kind) const;
  void append_to(std::string& out) const override { append_to(out, true); }
  // How many bytes append_to(out, false) appends.
  std::size_t size_without_kind() const;
  // The object as a PartialObjectMetadata of meta.k8s.io/`version`.
  void append_metadata_to(std::string& out, std::string_view version) const;

  // A typed view (libs/api/views), decoded once for all readers. 400 when a received text cannot be read. `depth` is
  // what the caller needs at least: an object of this process has one whole view for everybody.
  template <class T>
  Result<std::shared_ptr<const T>> view(Depth depth = Depth::kWhole) const {
    auto made = view_of_type(view_detail::view_type<T>(), &make_empty<T>, depth);
    if (!made) return std::unexpected(std::move(made.error()));
    return std::static_pointer_cast<const T>(std::move(*made));
  }

  // Drops the document and the views, which take some ten times the memory of the text. A view stays shared for as
  // long as a reader has it.
  void forget() const;
  // After forget(): keeps the text in a fraction of its size, unless it is too long.
  void pack(TextPacker& packer) const;

 private:
  bool is_complete() const { return text_ && text_->revision_at == 0; }  // received
  template <class T>
  static std::shared_ptr<void> make_empty() {
    return std::shared_ptr<T>(new T());  // make_shared would keep its memory for as long as `views_` names it
  }
  Result<std::shared_ptr<const void>> view_of_type(const ViewType& type, std::shared_ptr<void> (*make)(),
                                                   Depth depth) const;

  void drop_unused_views() const;
  // Appends the text from offset `from` on, with the revision.
  void append_packed(std::string& out, std::size_t from) const;

  struct View {
    const ViewType* type;
    std::weak_ptr<const void> shared;
    std::shared_ptr<const void> kept;  // until forget()
  };

  std::uint64_t revision_ = 0;
  mutable std::uint32_t weight_ = 0;
  mutable std::uint16_t packed_revision_at_ = 0, packed_metadata_at_ = 0;
  mutable StoredTextPtr text_;  // null while it is packed
  mutable PackedText packed_;
  mutable std::shared_ptr<nlohmann::json> document_;
  mutable std::vector<View> views_;
};

// A response body with one object. As text it ends with a newline, like all JSON of the API server.
class ObjectBody final : public http::Content {
 public:
  explicit ObjectBody(ObjectPtr o) : object(std::move(o)) {}
  void append_to(std::string& out) const override {
    object->append_to(out);
    out += '\n';
  }
  ObjectPtr object;
};

// One event of a watch. `object` of a BOOKMARK has only a revision, that of an ERROR is a Status.
struct WatchEvent {
  enum class Type : std::uint8_t { kAdded, kModified, kDeleted, kBookmark, kError };
  Type type = Type::kAdded;
  ObjectPtr object;
};
std::string_view event_type_name(WatchEvent::Type type);  // "ADDED", ...

// A piece of the response to a watch request. As text: {"type":T,"object":O}\n for each event.
class WatchEvents final : public http::Content {
 public:
  void append_to(std::string& out) const override;

  std::vector<WatchEvent> events;
  // "v1" when the client asked for PartialObjectMetadata; the text then contains only the metadata. `events` always
  // have the whole objects.
  std::string metadata_version;
};

}  // namespace kubeloop::api
