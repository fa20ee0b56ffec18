// Splits the target of a request into path and query parameters, and encodes and decodes text with percent-escapes.
#include "libs/http/url.hpp"

#include <algorithm>

#include "libs/base/url_text.hpp"

namespace kubeloop::http {
namespace {

std::string decode_query_part(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return spaced.contains('%') ? percent_decoded(spaced) : spaced;
}

}  // namespace

std::string_view Url::get(std::string_view name) const {
  for (const auto& [key, value] : query) {
    if (key == name) return value;
  }
  return {};
}

bool Url::has(std::string_view name) const {
  return std::ranges::any_of(query, [&](const auto& field) { return field.first == name; });
}

Url parse_url(std::string_view target) {
  Url url;
  url.segments.reserve(8);
  auto question = target.find('?');
  std::string_view path = target.substr(0, question);
  url.path = percent_decoded(path);
  const bool has_escapes = url.path.size() != path.size();
  while (!path.empty()) {
    auto slash = path.find('/');
    std::string_view segment = path.substr(0, slash);
    if (!segment.empty()) url.segments.push_back(has_escapes ? percent_decoded(segment) : std::string(segment));
    if (slash == std::string_view::npos) break;
    path.remove_prefix(slash + 1);
  }
  std::string_view query = question == std::string_view::npos ? std::string_view() : target.substr(question + 1);
  while (!query.empty()) {
    auto end = query.find('&');
    std::string_view field = query.substr(0, end);
    auto equals = field.find('=');
    std::string_view value = equals == std::string_view::npos ? std::string_view() : field.substr(equals + 1);
    if (!field.empty()) url.query.emplace_back(decode_query_part(field.substr(0, equals)), decode_query_part(value));
    if (end == std::string_view::npos) break;
    query.remove_prefix(end + 1);
  }
  return url;
}

std::string url_encode(std::string_view text) {
  static constexpr char kHex[] = "0123456789ABCDEF";
  std::string out;
  for (unsigned char c : text) {
    bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
                    c == '_' || c == '.' || c == '~';
    if (is_plain) {
      out += static_cast<char>(c);
    } else {
      out += '%';
      out += kHex[c >> 4];
      out += kHex[c & 15];
    }
  }
  return out;
}

}  // namespace kubeloop::http
