// Makes, reads, prints and compares the values of jq.
#include "libs/os/commands/jq_value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cfloat>
#include <charconv>
#include <cmath>
#include <nlohmann/json.hpp>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::jq {

std::string_view Value::type() const {
  static constexpr std::array kNames = {"null", "boolean", "boolean", "number", "string", "array", "object"};
  return kNames[static_cast<std::size_t>(kind)];
}

void Values::count(const Value& value) {
  if (value->text.size() > kMaxTextBytes) fail("a string is too long");
  if (value->depth > kMaxValueDepth) fail("a value is nested too deeply");
  const std::size_t bytes = value->text.size() + (value->keys.size() + value->items.size()) * sizeof(Value);
  if (!value->memory.resize(sizeof(Content) + bytes)) shell.process().run_out_of_memory();
}

Value Values::make(Kind kind, std::string text) {
  shell.scan(20 + text.size());
  Value value{kind, 0, std::make_shared<Content>(shell.container().memory())};
  value->text = std::move(text);
  count(value);
  return value;
}

Value Values::array(std::initializer_list<Value> items) {
  Value all = make(Kind::kArray);
  for (const Value& item : items) add(all, item);
  return all;
}

Value Values::copy(const Value& collection) {
  Value all = make(collection.kind);
  all->keys = collection->keys;
  for (const Value& item : collection->items) add(all, item);
  return all;
}

void Values::add(const Value& array, Value item) {
  shell.scan(10);
  if (item.has_items()) array->depth = std::max(array->depth, item->depth + 1);
  array->items.push_back(std::move(item));
  count(array);
}

std::optional<std::size_t> Values::position(const Value& object, const Value& key) {
  shell.scan(object->keys.size() * (1 + key->text.size() / 32));
  for (std::size_t i = 0; i < object->keys.size(); ++i) {
    if (object->keys[i]->text == key->text) return i;
  }
  return std::nullopt;
}

void Values::put(const Value& object, const Value& key, Value item) {
  if (key.kind != Kind::kString) fail("Object keys must be strings");
  const auto at = position(object, key);
  add(object, std::move(item));
  if (!at) return object->keys.push_back(key);
  std::swap(object->items[*at], object->items.back());
  object->items.pop_back();
}

std::string Values::described(const Value& value) {
  const std::string all = json(value);
  return fmt::format("{} ({})", value.type(), all.size() > 14 ? all.substr(0, 11) + "..." : all);
}

Value Values::sorted_keys(const Value& object) {
  Value keys = make(Kind::kArray);
  for (const Value& key : object->keys) add(keys, key);
  std::ranges::stable_sort(keys->items, [&](const Value& a, const Value& b) { return compare(a, b) < 0; });
  return keys;
}

int Values::compare(const Value& a, const Value& b) {
  shell.scan(10);
  if (a.kind != b.kind) return a.kind < b.kind ? -1 : 1;
  if (!a.content) return int{a.number > b.number} - int{a.number < b.number};
  if (a.kind == Kind::kString) return shell.scan(a->text.size() / 8), a->text.compare(b->text);
  if (a.kind == Kind::kObject) {
    const Value keys = sorted_keys(a);
    int order = compare(keys, sorted_keys(b));
    for (const Value& key : keys->items) order = order != 0 ? order : compare(index(a, key), index(b, key));
    return order;
  }
  for (std::size_t i = 0; i < a->items.size() && i < b->items.size(); ++i) {
    if (const int order = compare(a->items[i], b->items[i]); order != 0) return order;
  }
  return int{a->items.size() > b->items.size()} - int{a->items.size() < b->items.size()};
}

std::string Values::json(const Value& value, Style style) {
  std::string all;
  print(value, style, 0, all);
  return all;
}

void Values::print(const Value& value, Style style, int depth, std::string& all) {
  shell.scan(20 + (value.content ? value->text.size() : 0));
  if (all.size() > kMaxTextBytes) fail("a value is too large to be printed");
  if (value.kind == Kind::kString) {
    all += nlohmann::json(value->text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  } else if (value.kind == Kind::kNumber && !std::isnan(value.number)) {
    all += fmt::format("{}", std::clamp(value.number, -DBL_MAX, DBL_MAX));
  } else if (!value.has_items()) {
    all += value.kind == Kind::kTrue ? "true" : value.kind == Kind::kFalse ? "false" : "null";
  } else {
    const bool is_object = value.kind == Kind::kObject, is_sorted = is_object && style.sorts_keys;
    auto break_line = [&](int level) {
      if (style.indent > 0)
        all.append("\n").append(static_cast<std::size_t>(level) * static_cast<std::size_t>(style.indent), ' ');
    };
    const Value keys = is_sorted ? sorted_keys(value) : Value();
    all += is_object ? '{' : '[';
    for (std::size_t i = 0; i < value->items.size(); ++i) {
      if (i > 0) all += ',';
      break_line(depth + 1);
      if (is_object) {
        print(is_sorted ? keys->items[i] : value->keys[i], style, 0, all);
        all += style.indent > 0 ? ": " : ":";
      }
      print(is_sorted ? index(value, keys->items[i]) : value->items[i], style, depth + 1, all);
    }
    if (!value->items.empty()) break_line(depth);
    all += is_object ? '}' : ']';
  }
}

std::optional<std::string> string_content(std::string_view text) {
  if (!text.contains('\\')) return std::string(text);
  const auto parsed = nlohmann::json::parse(fmt::format("\"{}\"", text), nullptr, false);
  return parsed.is_string() ? std::optional(parsed.get<std::string>()) : std::nullopt;
}

char Reader::peek() {
  if (at_ == text_.size() && stream_) {
    text_ = values_.shell.read(*stream_);
    values_.shell.scan(text_.size());
    at_ = 0;
    if (text_.empty()) stream_ = nullptr;
  }
  return text_[at_];
}

// After any spaces.
bool Reader::takes(char c) {
  while (is_space(peek())) ++at_;
  if (peek() != c || at_ >= text_.size()) return false;
  ++at_;
  return true;
}

std::optional<Value> Reader::next() {
  while (is_space(peek())) ++at_;
  return at_ == text_.size() ? std::nullopt : std::optional(read_value(0));
}

Value Reader::read_string() {
  std::string written;
  for (bool is_escaped = false; peek() != '"' || is_escaped; ++at_) {
    if (peek() == 0 || written.size() > kMaxTextBytes) values_.fail("Unfinished string");
    is_escaped = !is_escaped && peek() == '\\';
    written += peek();
  }
  ++at_;
  const auto text = string_content(written);
  if (!text) values_.fail("Invalid escape");
  return values_.string(*text);
}

Value Reader::read_value(int depth) {
  constexpr std::size_t kMaxLiteralBytes = 400;
  if (depth > kMaxValueDepth) values_.fail("Exceeds depth limit for parsing");
  if (takes('"')) return read_string();
  if (const bool is_object = takes('{'); is_object || takes('[')) {
    Value all = values_.make(is_object ? Kind::kObject : Kind::kArray);
    if (takes(is_object ? '}' : ']')) return all;
    do {
      const Value first = read_value(depth + 1);
      if (is_object && !takes(':')) values_.fail("Objects must consist of key:value pairs");
      is_object ? values_.put(all, first, read_value(depth + 1)) : values_.add(all, first);
    } while (takes(','));
    if (!takes(is_object ? '}' : ']'))
      values_.fail(peek() == 0 ? "Unfinished JSON term at EOF" : "Expected separator between values");
    return all;
  }
  std::string word;
  for (; peek() > ' ' && !std::string_view(",:[]{}\"").contains(peek()) && word.size() < kMaxLiteralBytes; ++at_)
    word += peek();
  if (word == "null") return {};
  if (word == "true" || word == "false") return truth(word == "true");
  double value = 0;
  if (word.empty()) values_.fail(peek() == 0 ? "Unfinished JSON term at EOF" : "Expected a value");
  if (std::from_chars(word.data(), word.data() + word.size(), value).ptr != word.data() + word.size())
    values_.fail("Invalid numeric literal");
  return number(value);
}

}  // namespace kubeloop::kubelet_sim::jq
