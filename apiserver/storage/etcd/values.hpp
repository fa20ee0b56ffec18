// The formats of the values in etcd, before encryption. No value has a resourceVersion. Pure and thread-safe. Errors
// are 500, and say what is wrong with the value.
#pragma once
#include <string>
#include <string_view>

#include "apiserver/storage/store.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::apiserver::etcd_driver {

struct Value {
  std::shared_ptr<const Header> header;
  api::StoredTextPtr text;
};

// `kind` is the one as which the hub stores the resource. Decoding takes protobuf and JSON, also of those older
// versions that a cluster may still hold.
Result<std::string> encode_built_in(const api::KindInfo& kind, const api::StoredText& text);
Result<Value> decode_built_in(const api::KindInfo& kind, std::string_view value);

// One line of JSON with sorted keys. `resource` is plural.group.
Result<std::string> encode_custom(const api::StoredText& text);
Result<Value> decode_custom(const std::string& resource, std::string_view value);

// A RangeAllocation, with `range` and `data`. It is not in the schema, because it is not served; it gets no header.
Result<std::string> encode_node_ports(const api::StoredText& text);
Result<Value> decode_node_ports(std::string_view value);

}  // namespace kubeloop::apiserver::etcd_driver
