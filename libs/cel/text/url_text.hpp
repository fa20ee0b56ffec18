// URLs of any scheme as Go's net/url reads them, with its errors. libs/http reads only those that it can dial. Pure.
#pragma once
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::cel {

struct ParsedUrl {
  std::string scheme;                // in lower case
  std::string opaque;                // the "a@b" of mailto:a@b
  bool omits_host = false;           // as in file:/a
  std::optional<std::string> user;   // with the password, decoded
  std::string host;                  // with the port, decoded
  std::string path;                  // encoded
  std::optional<std::string> query;  // as written
  std::string fragment;              // encoded

  std::string_view hostname() const;  // without port and brackets
  std::string_view port() const;
  // Decoded. Malformed pairs are left out.
  std::map<std::string, std::vector<std::string>> query_values() const;
  bool operator==(const ParsedUrl&) const = default;
};

// url.ParseRequestURI: an absolute URL or path, in which '#' is a character like others.
std::expected<ParsedUrl, std::string> parse_request_uri(std::string_view text);
// url.Parse.
std::expected<ParsedUrl, std::string> parse_url_reference(std::string_view text);

}  // namespace kubeloop::cel
