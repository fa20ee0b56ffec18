// The indexes, slices and arithmetic of jq, and changes along a path.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "libs/base/utf8.hpp"
#include "libs/os/commands/jq_value.hpp"

namespace kubeloop::kubelet_sim::jq {
namespace {

using enum Kind;

std::int64_t rounded_down(double value) {
  return std::isnan(value) ? 0 : static_cast<std::int64_t>(std::clamp(std::floor(value), -0x1p62, 0x1p62));
}

// A negative index counts from the end.
std::int64_t offset_of(const Value& key, std::int64_t size) {
  return rounded_down(key.number) + (key.number < 0 ? size : 0);
}

Value merged_objects(Values& values, const Value& a, const Value& b, bool is_deep) {
  Value all = values.copy(a);
  for (std::size_t i = 0; i < b->keys.size(); ++i) {
    const Value old = values.index(a, b->keys[i]), &item = b->items[i];
    const bool descends = is_deep && old.kind == kObject && item.kind == kObject;
    values.put(all, b->keys[i], descends ? merged_objects(values, old, item, true) : item);
  }
  return all;
}

Value split_string(Values& values, std::string_view text, std::string_view separator) {
  Value parts = values.make(kArray);
  std::size_t from = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    values.shell.scan(1 + separator.size() / 32);
    if (at < from || !text.substr(at).starts_with(separator) ||
        (separator.empty() && (at == 0 || is_utf8_continuation(text[at]))))
      continue;
    values.add(parts, values.string(text.substr(from, at - from)));
    from = at + separator.size();
  }
  if (!text.empty()) values.add(parts, values.string(text.substr(from)));
  return parts;
}

std::optional<Value> calculate_numbers(std::string_view sign, double a, double b) {
  if (sign == "+") return number(a + b);
  if (sign == "-") return number(a - b);
  if (sign == "*") return number(a * b);
  if (sign == "/") return b == 0 ? std::nullopt : std::optional(number(a / b));
  const std::int64_t divisor = rounded_down(std::trunc(b));
  if (divisor == 0) return std::nullopt;
  return number(static_cast<double>(rounded_down(std::trunc(a)) % divisor));
}

}  // namespace

Value Values::index(const Value& owner, const Value& key) {
  if (owner.kind == kNull && (key.kind == kString || key.kind == kNumber)) return {};
  if (owner.kind == kObject && key.kind == kString) {
    const auto at = position(owner, key);
    return at ? owner->items[*at] : Value();
  }
  if (owner.kind != kArray || key.kind != kNumber)
    fail(fmt::format("Cannot index {} with {}", owner.type(),
                     key.kind == kString ? json(key) : std::string(key.type())));
  const std::int64_t at = offset_of(key, std::ssize(owner->items));
  return at >= 0 && at < std::ssize(owner->items) ? owner->items[static_cast<std::size_t>(at)] : Value();
}

Value Values::slice(const Value& owner, const Value& from, const Value& to) {
  if (owner.kind == kNull) return {};
  if (owner.kind != kString && owner.kind != kArray) fail(fmt::format("Cannot index {} with object", owner.type()));
  const Value all = owner.kind == kString ? split_string(*this, owner->text, "") : owner;
  const std::int64_t size = std::ssize(all->items);
  auto bound = [&](const Value& given, std::int64_t usual) {
    if (given.kind != kNull && given.kind != kNumber) fail("Start and end indices of an array slice must be numbers");
    return static_cast<std::size_t>(given.kind == kNull ? usual
                                                        : std::clamp<std::int64_t>(offset_of(given, size), 0, size));
  };
  Value part = make(owner.kind);
  for (std::size_t at = bound(from, 0), end = bound(to, size); at < end; ++at) {
    owner.kind == kArray ? add(part, all->items[at]) : void(part->text += all->items[at]->text);
  }
  count(part);
  return part;
}

Value Values::calculate(std::string_view sign, const Value& a, const Value& b) {
  if (sign == "==" || sign == "!=") return truth((compare(a, b) == 0) == (sign == "=="));
  if (sign[0] == '<' || sign[0] == '>')
    return truth((sign[0] == '<' ? compare(a, b) : compare(b, a)) < (sign.size() == 2 ? 1 : 0));
  if (sign == "+" && (a.kind == kNull || b.kind == kNull)) return a.kind == kNull ? b : a;
  const Kind both = a.kind == b.kind ? a.kind : kNull;
  if (both == kNumber) {
    if (const auto result = calculate_numbers(sign, a.number, b.number)) return *result;
    fail(fmt::format("{} and {} cannot be divided because the divisor is zero", described(a), described(b)));
  }
  if (both == kString && sign == "+") return make(kString, a->text + b->text);
  if (both == kString && sign == "/") return split_string(*this, a->text, b->text);
  if (both == kObject && (sign == "+" || sign == "*")) return merged_objects(*this, a, b, sign == "*");
  if (both == kArray && (sign == "+" || sign == "-")) {
    Value all = sign == "+" ? copy(a) : make(kArray);
    for (const Value& item : (sign == "+" ? b : a)->items) {
      if (sign == "+" || std::ranges::none_of(b->items, [&](const Value& one) { return compare(item, one) == 0; }))
        add(all, item);
    }
    return all;
  }
  if (sign == "*" && a.kind == kString && b.kind == kNumber) {
    std::string all;
    for (auto left = rounded_down(b.number); left > 0 && !a->text.empty() && all.size() <= kMaxTextBytes; --left)
      all += a->text;
    return b.number > 0 ? make(kString, all) : Value();
  }
  const char* verb = sign == "+" ? "added" : sign == "-" ? "subtracted" : sign == "*" ? "multiplied" : "divided";
  fail(fmt::format("{} and {} cannot be {}", described(a), described(b), verb));
}

Value Values::with_path(const Value& owner, std::span<const Value> path, const std::optional<Value>& item) {
  if (path.empty()) return item.value_or(Value());
  if (path.size() > kMaxValueDepth) fail("a path is too long");
  const Value &key = path[0], old = index(owner, key);
  const bool removes = !item && path.size() == 1;
  if (!item && (removes ? owner : old).kind == kNull) return owner;
  Value all = owner.kind != kNull ? copy(owner) : make(key.kind == kString ? kObject : kArray);
  const std::int64_t size = std::ssize(all->items);
  const std::int64_t at = key.kind == kString
                              ? static_cast<std::int64_t>(position(all, key).value_or(all->items.size()))
                              : offset_of(key, size);
  if (removes) {
    if (at < 0 || at >= size) return owner;
    all->items.erase(all->items.begin() + at);
    if (key.kind == kString) all->keys.erase(all->keys.begin() + at);
    return all;
  }
  if (key.kind == kString) return put(all, key, with_path(old, path.subspan(1), item)), all;
  if (at < 0) fail("Out of bounds negative array index");
  while (std::ssize(all->items) <= at) add(all, Value());
  add(all, with_path(old, path.subspan(1), item));
  std::swap(all->items[static_cast<std::size_t>(at)], all->items.back());
  all->items.pop_back();
  return all;
}

}  // namespace kubeloop::kubelet_sim::jq
