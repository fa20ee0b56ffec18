// Implements JsonWriter, and the check for text that need not be parsed and written again.
#include "libs/api/codec/json_writer.hpp"

#include <array>
#include <charconv>

#include "libs/api/codec/json_text.hpp"

namespace kubeloop::api {
namespace {

bool skip_with_sorted_names(PlainJson& text, int depth) {
  if (depth >= PlainJson::kMaxDepth) return false;
  if (text.take('[')) {
    if (text.take(']')) return true;
    do {
      if (!skip_with_sorted_names(text, depth + 1)) return false;
    } while (text.take(','));
    return text.take(']');
  }
  if (!text.take('{')) return text.skip(depth);
  if (text.take('}')) return true;
  std::string_view previous;
  do {
    std::string_view name;
    if (text.peek() != '"' || !text.string(name) || !text.is_compact() || name <= previous) return false;
    previous = name;
    if (!text.take(':') || !skip_with_sorted_names(text, depth + 1)) return false;
  } while (text.take(','));
  return text.take('}');
}

}  // namespace

void JsonWriter::separate() {
  if (text_.empty()) return text_.reserve(1024);
  const char last = text_.back();
  if (last != '{' && last != '[' && last != ':') text_ += ',';
}

JsonWriter& JsonWriter::open(char opener, char closer) {
  separate();
  text_ += opener;
  closers_ += closer;
  return *this;
}

JsonWriter& JsonWriter::end() {
  text_ += closers_.back();
  closers_.pop_back();
  return *this;
}

JsonWriter& JsonWriter::name(std::string_view text) {
  separate();
  append_name(text_, text);
  return *this;
}

JsonWriter& JsonWriter::value(std::string_view text) {
  name(text);
  text_.pop_back();  // the colon
  return *this;
}

JsonWriter& JsonWriter::integer(std::int64_t number) {
  std::array<char, 24> digits{};
  return raw({digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr});
}

JsonWriter& JsonWriter::raw(std::string_view json) {
  separate();
  text_ += json;
  return *this;
}

bool is_canonical_json(std::string_view text) {
  PlainJson reader(text);
  return skip_with_sorted_names(reader, 0) && reader.is_compact() && reader.at() == text.data() + text.size();
}

}  // namespace kubeloop::api
