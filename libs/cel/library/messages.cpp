// Durations and timestamps have the fields `seconds` and `nanos`, the wrappers have `value`.
#include "libs/cel/library/messages.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/time_text.hpp"
#include "libs/cel/library/time.hpp"

namespace kubeloop::cel {

bool MessageType::has_field(std::string_view field) const {
  const bool is_time = type->kind == Kind::kDuration || type->kind == Kind::kTimestamp;
  return is_time ? field == "seconds" || field == "nanos" : field == "value";
}

Value MessageType::make(std::span<const MessageField> fields) const {
  Value wrapped = zero;
  Timestamp time;
  std::int64_t nanos = 0;
  for (const MessageField& field : fields) {
    if (!has_field(field.name)) return Value::error(fmt::format("no such field: {}", field.name));
    if (!field.value.is(field_type->kind)) return Value::error(fmt::format("field type conversion error for {}", name));
    if (field.name == "value") wrapped = field.value;
    if (field.name == "seconds") time.seconds = field.value.as_int();
    if (field.name == "nanos") nanos = field.value.as_int();
  }
  if (type->kind == Kind::kTimestamp) return timestamp_after(time, nanos);
  if (type->kind != Kind::kDuration) return wrapped;
  const __int128 total = std::clamp<__int128>(nanos_since_1970(time) + nanos, INT64_MIN, INT64_MAX);
  return Value::duration(static_cast<std::int64_t>(total));
}

const MessageType* find_message_type(std::string_view name) {
  static const MessageType types[] = {
      {"google.protobuf.Duration", duration_type(), int_type(), Value()},
      {"google.protobuf.Timestamp", timestamp_type(), int_type(), Value()},
      {"google.protobuf.BoolValue", bool_type(), bool_type(), Value::boolean(false)},
      {"google.protobuf.BytesValue", bytes_type(), bytes_type(), Value::bytes("")},
      {"google.protobuf.StringValue", string_type(), string_type(), Value::string("")},
      {"google.protobuf.DoubleValue", double_type(), double_type(), Value::real(0)},
      {"google.protobuf.FloatValue", double_type(), double_type(), Value::real(0)},
      {"google.protobuf.Int32Value", int_type(), int_type(), Value::integer(0)},
      {"google.protobuf.Int64Value", int_type(), int_type(), Value::integer(0)},
      {"google.protobuf.UInt32Value", uint_type(), uint_type(), Value::unsigned_integer(0)},
      {"google.protobuf.UInt64Value", uint_type(), uint_type(), Value::unsigned_integer(0)}};
  const auto* found = std::ranges::find(types, name, &MessageType::name);
  return found == std::end(types) ? nullptr : found;
}

}  // namespace kubeloop::cel
