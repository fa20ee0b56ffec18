// URLs of any scheme as Go's net/url reads them, with its errors, and percent-escapes. Pure.
#pragma once
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop {

struct ParsedUrl {
  std::string scheme;                // in lower case
  std::string opaque;                // the "a@b" of mailto:a@b
  bool omits_host = false;           // as in file:/a
  std::optional<std::string> user;   // with the password, decoded
  std::string host;                  // with the port, decoded
  std::string path;                  // encoded
  std::optional<std::string> query;  // as written
  std::string fragment;              // encoded

  [[nodiscard]] std::string_view hostname() const;  // without port and brackets
  [[nodiscard]] std::string_view port() const;
  // Decoded. Malformed pairs are left out.
  [[nodiscard]] std::map<std::string, std::vector<std::string>> query_values() const;
  bool operator==(const ParsedUrl&) const = default;
};

// url.ParseRequestURI: an absolute URL or path, in which '#' is a character like others.
std::expected<ParsedUrl, std::string> parse_request_uri(std::string_view text);
// url.Parse.
std::expected<ParsedUrl, std::string> parse_url_reference(std::string_view text);

// Replaces each escape, such as "%20", by its byte. A '%' without two hexadecimal digits stays as it is.
std::string percent_decoded(std::string_view text);

}  // namespace kubeloop
