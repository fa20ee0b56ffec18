// OpenAPI's formats of strings, checked and parsed as Kubernetes does. Pure. Source: pkg/validation/strfmt of
// kube-openapi.
#pragma once
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "libs/cel/value.hpp"

namespace kubeloop::cel {

using FormatCheck = bool (*)(std::string_view text);

// The check for a format, or null for an unknown one. Dashes in the name do not count: "date-time" is "datetime".
// Known are bsonobjectid, uri, email, hostname, ipv4, ipv6, cidr, mac, uuid, uuid3, uuid4, uuid5, isbn, isbn10, isbn13,
// creditcard, ssn, hexcolor, rgbcolor, byte, password, date, duration, datetime, k8s-short-name and k8s-long-name.
FormatCheck find_string_format(std::string_view name);

// The errors of these are Go's texts.
std::expected<Timestamp, std::string> parse_date(std::string_view text);       // 2026-01-31
std::expected<Timestamp, std::string> parse_date_time(std::string_view text);  // RFC 3339, also without a zone
// In nanoseconds: Go's "1h30m", and also "3 days" or "2w".
std::expected<std::int64_t, std::string> parse_format_duration(std::string_view text);
// The content of a string of the format `byte`.
std::expected<std::string, std::string> parse_format_bytes(std::string_view text);

}  // namespace kubeloop::cel
