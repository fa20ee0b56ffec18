// The functions that are named after types: int(), string(), type() and the others.
#include <fmt/format.h>

#include "libs/base/time_text.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/library/time.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"
#include "libs/cel/values/printing.hpp"
#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

Value conversion_error(const Value& value, std::string_view wanted) {
  return Value::error(fmt::format("type conversion error from '{}' to '{}'", value.type_name(), wanted));
}

Value unchanged(const Call& call) {
  return call[0];
}

// A string that is parsed is read at least once, whatever the call costs.
std::string_view text_to_parse(const Call& call) {
  call.meter.allocate_bytes(call[0].as_string().size());
  return call[0].as_string();
}

Value to_int(const Call& call) {
  const Value& value = call[0];
  if (value.is(Kind::kString)) {
    const auto number = parse_int(text_to_parse(call));
    return number ? Value::integer(*number) : conversion_error(value, "int");
  }
  const bool is_double = value.is(Kind::kDouble);
  if (is_double && std::abs(value.as_double()) < 0x1p63)
    return Value::integer(static_cast<std::int64_t>(value.as_double()));
  if (is_double || (value.is(Kind::kUint) && value.as_uint() > INT64_MAX)) return Value::error("integer overflow");
  return Value::integer(value.as_int());
}

Value to_uint(const Call& call) {
  const Value& value = call[0];
  if (value.is(Kind::kString)) {
    const auto number = parse_uint(text_to_parse(call));
    return number ? Value::unsigned_integer(*number) : conversion_error(value, "uint");
  }
  if (value.is(Kind::kInt) && value.as_int() >= 0) return Value::unsigned_integer(value.as_uint());
  if (value.is(Kind::kDouble) && value.as_double() >= 0 && value.as_double() < 0x1p64) {
    return Value::unsigned_integer(static_cast<std::uint64_t>(value.as_double()));
  }
  return Value::error("unsigned integer overflow");
}

Value to_double(const Call& call) {
  if (call[0].is(Kind::kInt)) return Value::real(static_cast<double>(call[0].as_int()));
  if (call[0].is(Kind::kUint)) return Value::real(static_cast<double>(call[0].as_uint()));
  const auto number = parse_double(text_to_parse(call));
  return number ? Value::real(*number) : conversion_error(call[0], "double");
}

Value to_bool(const Call& call) {
  for (const std::string_view word : {"1", "t", "T", "true", "TRUE", "True"}) {
    if (call[0].as_string() == word) return Value::boolean(true);
  }
  for (const std::string_view word : {"0", "f", "F", "false", "FALSE", "False"}) {
    if (call[0].as_string() == word) return Value::boolean(false);
  }
  return conversion_error(call[0], "bool");
}

// cel-go declares duration(int), but has no such conversion.
Value to_duration(const Call& call) {
  const auto duration = call[0].is(Kind::kString) ? parse_nanoseconds(text_to_parse(call)) : std::nullopt;
  return duration ? Value::duration(*duration) : conversion_error(call[0], "google.protobuf.Duration");
}

Value to_timestamp(const Call& call) {
  if (call[0].is(Kind::kInt)) return timestamp_after({.seconds = call[0].as_int()}, 0);
  const auto time = parse_timestamp(text_to_parse(call), kRfc3339Layout);
  return time ? timestamp_after(*time, 0) : conversion_error(call[0], "google.protobuf.Timestamp");
}

Value to_bytes(const Call& call) {
  return Representation::part_of(call[0], call[0].as_string(), Kind::kBytes);
}

// A character has up to four bytes. As in cel-go, the product may wrap around.
CallEstimate estimate_encoding(Estimates arguments) {
  const Range size = arguments[0].size;
  return {size.scaled(kCharacterCost), Range{size.min, size.max * 4}};
}

CallEstimate estimate_decoding(Estimates arguments) {
  const Range size = arguments[0].size;
  return {size.scaled(kCharacterCost), Range{size.min / 4, size.max}};
}

void declare_conversion(Library& library, const std::string& name, const TypePtr& result,
                        std::initializer_list<TypePtr> sources, Library::Run run) {
  library.function(name, {result}, result, unchanged);
  for (const TypePtr& source : sources) library.function(name, {source}, result, run);
}

}  // namespace

Value convert_to_string(const Value& value) {
  switch (value.kind()) {
    case Kind::kBytes:
      if (!is_valid_utf8(value.as_string())) return Value::error("invalid UTF-8 in bytes, cannot convert to string");
      [[fallthrough]];
    case Kind::kString:
    case Kind::kType:
      return Representation::part_of(value, value.as_string());
    case Kind::kDuration:
      return Value::string(duration_text(value.as_int()));
    case Kind::kTimestamp:
      return Value::string(timestamp_text(value.as_timestamp()));
    default:
      return Value::string(plain_text(value));
  }
}

void declare_conversions(Library& library) {
  const TypePtr text = string_type();
  const auto to_string = [](const Call& call) { return convert_to_string(call[0]); };
  declare_conversion(library, "int", int_type(), {text, double_type(), uint_type(), duration_type(), timestamp_type()},
                     to_int);
  declare_conversion(library, "uint", uint_type(), {text, double_type(), int_type()}, to_uint);
  declare_conversion(library, "double", double_type(), {text, int_type(), uint_type()}, to_double);
  declare_conversion(library, "bool", bool_type(), {text}, to_bool);
  declare_conversion(library, "duration", duration_type(), {text, int_type()}, to_duration);
  declare_conversion(library, "timestamp", timestamp_type(), {text, int_type()}, to_timestamp);
  declare_conversion(library, "string", text,
                     {int_type(), bool_type(), double_type(), uint_type(), duration_type(), timestamp_type()},
                     to_string);
  library.function("string", {bytes_type()}, text, to_string, {estimate_decoding, count_reading, true});
  library.function("bytes", {bytes_type()}, bytes_type(), unchanged);
  library.function("bytes", {text}, bytes_type(), to_bytes, {estimate_encoding, count_reading, true});

  const TypePtr any = type_parameter("A");
  library.function("dyn", {any}, dyn_type(), unchanged);
  library.function("type", {any}, share({.kind = Kind::kType, .element = any}),
                   [](const Call& call) { return Value::type(std::string(call[0].type_name())); });
}

}  // namespace kubeloop::cel
