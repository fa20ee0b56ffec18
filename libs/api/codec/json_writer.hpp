// Writes JSON text from left to right, for bodies that are sent so often that a document would cost too much.
#pragma once
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

namespace kubeloop::api {

class JsonWriter {
 public:
  JsonWriter& object() { return open('{', '}'); }
  JsonWriter& list() { return open('[', ']'); }
  // Closes the innermost object or list.
  JsonWriter& end();
  // In an object, each value follows its name.
  JsonWriter& name(std::string_view text);
  JsonWriter& value(std::string_view text);
  template <std::integral Number>
  JsonWriter& value(Number number) {
    if constexpr (std::same_as<Number, bool>) return raw(number ? "true" : "false");
    return integer(static_cast<std::int64_t>(number));
  }
  // A value that is JSON already.
  JsonWriter& raw(std::string_view json);

  template <class Value>
  JsonWriter& member(std::string_view key, const Value& one) {
    return name(key).value(one);
  }
  JsonWriter& member_unless_empty(std::string_view key, std::string_view text) {
    return text.empty() ? *this : member(key, text);
  }

  std::string take() { return std::move(text_); }

 private:
  JsonWriter& open(char opener, char closer);
  JsonWriter& integer(std::int64_t number);
  void separate();

  std::string text_;
  std::string closers_;  // of what is open
};

// Whether json_text() would write exactly this text for its document: it is plain (PlainJson) and compact, and the
// names in each object ascend.
bool is_canonical_json(std::string_view text);

}  // namespace kubeloop::api
