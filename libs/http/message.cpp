// Implements HTTP Headers, which ignores the case of field names. Also builds error responses and quotes JSON strings.
#include "libs/http/message.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace kubeloop::http {

namespace {

char lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool is_same_name(std::string_view a, std::string_view b) {
  if (a.size() != b.size()) return false;
  return a == b || std::ranges::equal(a, b, [](char x, char y) { return lower(x) == lower(y); });
}

}  // namespace

void Headers::add(std::string name, std::string value) {
  constexpr std::size_t kUsual = 8;
  if (fields_.empty()) fields_.reserve(kUsual);
  fields_.emplace_back(std::move(name), std::move(value));
}

void Headers::set(std::string_view name, std::string value) {
  erase(name);
  add(std::string(name), std::move(value));
}

void Headers::erase(std::string_view name) {
  std::erase_if(fields_, [&](const auto& field) { return is_same_name(field.first, name); });
}

std::string_view Headers::get(std::string_view name) const {
  for (const auto& [key, value] : fields_) {
    if (is_same_name(key, name)) return value;
  }
  return {};
}

bool Headers::has(std::string_view name) const {
  return std::ranges::any_of(fields_, [&](const auto& field) { return is_same_name(field.first, name); });
}

std::vector<std::string_view> Headers::all(std::string_view name) const {
  std::vector<std::string_view> values;
  for (const auto& [key, value] : fields_) {
    if (is_same_name(key, name)) values.push_back(value);
  }
  return values;
}

Response::Response(int c, std::string content_type, Body b) : code(c), body(std::move(b)) {
  headers.add("Content-Type", std::move(content_type));
}

std::string Response::text() const {
  auto* whole = std::get_if<Body>(&body);
  return whole ? whole->text() : std::string();
}

std::string json_string(std::string_view text) {
  std::string out = "\"";
  for (unsigned char c : text) {
    if (c == '"' || c == '\\') {
      out += '\\';
      out += static_cast<char>(c);
    } else if (c < 0x20) {
      out += fmt::format("\\u{:04x}", c);
    } else {
      out += c < 0x80 ? static_cast<char>(c) : '?';
    }
  }
  return out + '"';
}

Response status_response(int code, std::string_view reason, std::string_view message) {
  std::string body = R"({"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure","message":)";
  body += json_string(message);
  if (!reason.empty()) body += ",\"reason\":" + json_string(reason);
  body += fmt::format(",\"details\":{{}},\"code\":{}}}\n", code);
  return Response(code, "application/json", std::move(body));
}

}  // namespace kubeloop::http
