// The messages of protobuf that stand for plain values, such as google.protobuf.Duration{seconds: 1}. Only a mutation
// can build others (patch_types.hpp).
#pragma once
#include <span>
#include <string_view>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

struct MessageField {
  std::string_view name;
  Value value;
};

struct MessageType {
  std::string_view name;
  TypePtr type;        // of the value that it stands for
  TypePtr field_type;  // all of its fields have the same
  Value zero;

  bool has_field(std::string_view field) const;
  Value make(std::span<const MessageField> fields) const;
};

// Null for an unknown name.
const MessageType* find_message_type(std::string_view name);

}  // namespace kubeloop::cel
