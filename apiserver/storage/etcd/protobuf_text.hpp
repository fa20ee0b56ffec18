// Turns the protobuf message of a stored object into its JSON text in one pass, without a document in between. That
// makes it many times faster than api::decode_protobuf(), and decides how long a hub takes to start on etcd. It trusts
// that an API server has validated the object, but not that the bytes are intact. Pure and thread-safe.
#pragma once
#include <memory>
#include <optional>
#include <string_view>

#include "libs/api/object.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver::etcd_driver {

class ProtobufText {
 public:
  // `kind` is built in. Takes about a millisecond, so keep the result.
  explicit ProtobufText(const api::KindInfo& kind);
  ~ProtobufText();

  // The object with the schema's defaults, without the fields that the schema lacks. Nothing when it is malformed.
  std::optional<api::StoredText> whole(std::string_view message) const;
  // A small document with only what make_header() reads. Call it for a message that whole() has accepted.
  nlohmann::json for_header(std::string_view message) const;

 private:
  struct Plans;
  std::unique_ptr<const Plans> plans_;
};

}  // namespace kubeloop::apiserver::etcd_driver
