// Converts between JSON text and parsed documents (nlohmann::json). The results are the same as with nlohmann's own
// functions, but these are faster for plain text, which is the usual case, and never throw, whatever bytes a string
// contains. Pure.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

namespace kubeloop::api {

// The document as compact text. `Json` is nlohmann::json or nlohmann::ordered_json. Bytes that are not UTF-8 become the
// replacement character.
template <class Json>
std::string json_text(const Json& document) {
  return document.dump(-1, ' ', false, Json::error_handler_t::replace);
}
template <>
std::string json_text(const nlohmann::json& document);

// metadata.managedFields can be half of an object, and hardly anybody reads it. So documents of stored objects have it
// as its JSON text, in a binary value, which json_text() writes as it is. This makes such a value.
nlohmann::json kept_text(std::string_view text);

// Parses the text of an object that we have written or checked before, with metadata.managedFields as kept_text();
// is_discarded() when it is malformed. For text from clients there is parse_json() (json.hpp), which has limits and
// says what is wrong.
nlohmann::json parse_document(std::string_view text);
// Parses plain text (see PlainJson) in which no object has a key twice. False for all other text; `out` is then
// undefined.
bool parse_plain_document(std::string_view text, nlohmann::json& out);

// Appends the document as json_text() writes it.
void append_document(std::string& out, const nlohmann::json& document);
// Appends a member's name in quotes, with the colon.
void append_name(std::string& out, std::string_view name);

// The fast reader behind these functions, for plain JSON only: printable ASCII, escapes other than \u, integers of up
// to 18 digits. It refuses everything else, malformed text too, without a reason; the caller then uses a full parser,
// which alone decides what is an error.
class PlainJson {
 public:
  static constexpr int kMaxDepth = 90;  // below the limits of the full parsers

  explicit PlainJson(std::string_view text) : at_(text.data()), end_(text.data() + text.size()) {}

  // Skips white space and returns the next character without consuming it; 0 at the end.
  char peek() {
    if (at_ < end_ && *at_ > ' ') return *at_;
    while (at_ < end_ && (*at_ == ' ' || *at_ == '\n' || *at_ == '\t' || *at_ == '\r')) {
      ++at_;
      is_compact_ = false;
    }
    return at_ < end_ ? *at_ : '\0';
  }
  // Consumes the next character if it is `c`.
  bool take(char c) {
    if (peek() != c) return false;
    ++at_;
    return true;
  }
  // Each reads one value of its type; call peek() first to know which one is next. A string is valid until the next one
  // is read.
  bool string(std::string_view& out);
  bool integer(std::int64_t& out);
  bool word(std::string_view word);  // true, false, null
  // Skips one value of any type.
  bool skip(int depth);

  const char* at() const { return at_; }
  // True while the text has had neither white space nor escapes: it is exactly what a compact writer would write.
  bool is_compact() const { return is_compact_; }
  void expect_compact() { is_compact_ = true; }

 private:
  bool escaped(const char* from, std::string_view& out);

  const char* at_;
  const char* end_;
  bool is_compact_ = true;
  std::string unescaped_;
};

}  // namespace kubeloop::api
