// The lengths, items and slices of Python's texts, lists, ranges and dicts, and loops over them.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "features/toolbox/python/library.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

constexpr Whole kIndexEntryBytes = 80;  // beside its key

// A text that is the same for equal keys.
void append_dict_key(Machine& machine, const Value& key, std::string& all) {
  const NestingLevel level = machine.descend();
  machine.check_size(all.size());
  if (key.type == Type::kList || key.type == Type::kDict || key.type == Type::kByteArray)
    machine.raise("TypeError", fmt::format("unhashable type: '{}'", type_name(key)));
  if (key.type == Type::kTuple) {
    all += '(';
    for (const Value& part : machine.items(key)) append_dict_key(machine, part, all);
    all += ')';
  } else if (key.has_text()) {
    const std::string& text = machine.text(key);
    all += fmt::format("{}{}:{}", key.is_bytes() ? 'b' : 's', text.size(), text);
  } else if (key.is_number()) {
    all += key.is_whole() ? fmt::format("{},", key.whole) : fmt::format("{},", key.real + 0.0);
  } else {
    all += machine.quoted(key);
  }
}

std::string dict_key(Machine& machine, const Value& key) {
  std::string all;
  append_dict_key(machine, key, all);
  return all;
}

std::size_t checked_position(Machine& machine, const Value& owner, const Value& key, std::string_view use) {
  const std::string name = owner.type == Type::kStr ? "string" : type_name(owner);
  if (!owner.has_text() && !owner.has_items() && owner.type != Type::kRange)
    machine.raise("TypeError", fmt::format("'{}' object is not subscriptable", name));
  if (!key.is_whole())
    machine.raise("TypeError", fmt::format("{} indices must be integers or slices, not {}", name, type_name(key)));
  const Whole size = machine.length(owner), at = key.whole < 0 ? key.whole + size : key.whole;
  if (at < 0 || at >= size) machine.raise("IndexError", fmt::format("{} {}index out of range", name, use));
  return static_cast<std::size_t>(at);
}

Whole count_steps(Whole from, Whole to, Whole step) {
  const __int128 distance = static_cast<__int128>(to) - from;
  if (distance == 0 || (distance > 0) != (step > 0)) return 0;
  return static_cast<Whole>(std::min<__int128>((distance - (step > 0 ? 1 : -1)) / step + 1, INT64_MAX));
}

Value range_item(const Value& range, Whole at) {
  return integer(static_cast<Whole>(range->items[0].whole + static_cast<__int128>(at) * range->items[2].whole));
}

}  // namespace

std::size_t character_end(std::string_view text, std::size_t at) {
  for (++at; at < text.size() && is_utf8_continuation(text[at]);) ++at;
  return at;
}

Whole count_characters(std::string_view text) {
  Whole count = 0;
  for (std::size_t at = 0; at < text.size(); at = character_end(text, at)) ++count;
  return count;
}

std::size_t Machine::search(std::string_view text, std::string_view part, std::size_t from) {
  if (part.empty()) return from <= text.size() ? from : std::string::npos;
  for (auto at = text.find(part[0], from); at != std::string::npos; at = text.find(part[0], at + 1)) {
    shell.scan(5 + part.size() / 32);
    if (text.substr(at).starts_with(part)) return at;
  }
  return std::string::npos;
}

Whole Machine::length(const Value& value) {
  if (value.object && value->pretended_size > 0) return value->pretended_size;
  if (value.type == Type::kStr) return count_characters(text(value));
  if (value.is_bytes()) return std::ssize(value->text);
  if (value.has_items()) return std::ssize(value->items);
  if (value.type == Type::kDict) return std::ssize(value->index);
  if (value.type != Type::kRange) raise("TypeError", fmt::format("object of type '{}' has no len()", type_name(value)));
  return count_steps(value->items[0].whole, value->items[1].whole, value->items[2].whole);
}

bool Machine::is_true(const Value& value) {
  if (value.is_number()) return real(value) != 0;
  const bool has_length =
      value.has_text() || value.has_items() || value.type == Type::kDict || value.type == Type::kRange;
  return has_length ? length(value) > 0 : !value.is_none();
}

bool Machine::for_each(const Value& source, const Visit& visit) {
  const NestingLevel level = descend();
  auto pass = [&](const Value& one) { return shell.scan(25), visit(Value(one)); };  // `visit` may change the source
  if (source.type == Type::kGenerator) return generate(source, visit);
  if (source.type == Type::kFile) {
    for (Value row; !(row = str(read_file(*this, source, true)))->text.empty();) {
      if (source->text.contains('b')) row.type = Type::kBytes;
      if (!pass(row)) return false;
    }
  } else if (source.type == Type::kStr) {
    const std::string_view all = text(source);
    for (std::size_t at = 0; at < all.size(); at = character_end(all, at)) {
      if (!pass(str(all.substr(at, character_end(all, at) - at)))) return false;
    }
  } else if (source.type == Type::kDict) {
    for (std::size_t at = 0, size = source->items.size(); at < size; at += 2) {
      if (!pass(source->items[at])) return false;
      if (source->items.size() != size) raise("RuntimeError", "dictionary changed size during iteration");
    }
  } else if (source.has_items() || source.is_bytes() || source.type == Type::kRange) {
    for (Whole at = 0; at < length(source); ++at) {
      if (!pass(source.type == Type::kRange ? range_item(source, at) : item(source, integer(at)))) return false;
    }
  } else {
    raise("TypeError", fmt::format("'{}' object is not iterable", type_name(source)));
  }
  return true;
}

std::optional<Value> Machine::find(const Value& dict, const Value& key) {
  const auto found = dict->index.find(dict_key(*this, key));
  if (found == dict->index.end()) return std::nullopt;
  return dict->items[found->second + 1];
}

Value Machine::item(const Value& owner, const Value& key) {
  if (owner.type == Type::kDict) {
    if (auto found = find(owner, key)) return *found;
    throw Raised{make(Type::kError, "KeyError", {key})};
  }
  std::size_t at = checked_position(*this, owner, key, "");
  if (owner.type == Type::kRange) return range_item(owner, static_cast<Whole>(at));
  if (owner.has_items()) return owner->items[at % owner->items.size()];
  const std::string_view all = owner->text.empty() ? text(owner) : owner->text;
  if (owner->pretended_size > 0) at %= all.size();
  if (owner.is_bytes()) return integer(static_cast<unsigned char>(all[at]));
  std::size_t from = 0;
  for (shell.scan(at / 4); at > 0; --at) from = character_end(all, from);
  return str(all.substr(from, character_end(all, from) - from));
}

void Machine::set_item(const Value& owner, const Value& key, const Value& value) {
  if (owner.type == Type::kDict) {
    const auto [entry, is_new] = owner->index.emplace(dict_key(*this, key), owner->items.size());
    if (is_new) {
      owner->items.insert(owner->items.end(), {key, value});
      owner->index_bytes += kIndexEntryBytes + std::ssize(entry->first);
    }
    owner->items[entry->second + 1] = value;
    count(owner);
  } else if (owner.type == Type::kList) {
    const std::size_t at = checked_position(*this, owner, key, "assignment ");
    items(owner)[at] = value;
  } else if (owner.type == Type::kByteArray) {
    const std::size_t at = checked_position(*this, owner, key, "");
    if (whole(value) < 0 || value.whole > 255) raise("ValueError", "byte must be in range(0, 256)");
    if (owner->pretended_size > kMaxValueBytes / 16) return owner->text.clear();
    (owner->pretended_size > 0 ? text(owner) : owner->text)[at] = static_cast<char>(value.whole);
  } else {
    raise("TypeError", fmt::format("'{}' object does not support item assignment", type_name(owner)));
  }
}

void Machine::remove_item(const Value& owner, const Value& key) {
  if (owner.type == Type::kDict) {
    item(owner, key);
    const auto entry = owner->index.extract(dict_key(*this, key));
    const auto first = owner->items.begin() + static_cast<Whole>(entry.mapped());
    owner->items.erase(first, first + 2);
    owner->index_bytes -= kIndexEntryBytes + std::ssize(entry.key());
    for (auto& other : owner->index) other.second -= other.second > entry.mapped() ? 2 : 0;
    shell.scan(owner->items.size() * 4);
  } else if (owner.type == Type::kList) {
    const auto at = static_cast<Whole>(checked_position(*this, owner, key, "assignment "));
    auto& all = items(owner);
    shell.scan(static_cast<std::size_t>(std::ssize(all) - at));
    all.erase(all.begin() + at);
  } else {
    raise("TypeError", fmt::format("'{}' object doesn't support item deletion", type_name(owner)));
  }
  count(owner);
}

Value Machine::slice(const Value& owner, const Value& from, const Value& to, const Value& step) {
  if (owner.type == Type::kRange) throw Obstacle{"it takes a slice of a range"};
  if (!owner.has_text() && !owner.has_items())
    raise("TypeError", fmt::format("'{}' object is not subscriptable", type_name(owner)));
  const Whole size = length(owner), by = step.is_none() ? 1 : whole(step), low = by < 0 ? -1 : 0;
  if (by == 0) raise("ValueError", "slice step cannot be zero");
  auto bound = [&](const Value& given, bool is_low) {
    if (given.is_none()) return is_low ? low : size + low;
    return std::clamp(whole(given) < 0 ? given.whole + size : given.whole, low, size + low);
  };
  const Whole first = bound(from, by > 0), steps = count_steps(first, bound(to, by < 0), by);
  Value part = make(owner.type);
  if (owner.has_items()) {
    for (Whole i = 0; i < steps; ++i) append(part, item(owner, integer(first + i * by)));
    return part;
  }
  const std::string_view all = text(owner);
  std::vector<std::uint32_t> starts;  // of the characters, unless each is a byte
  for (std::size_t at = 0; size != std::ssize(all) && at < all.size(); at = character_end(all, at))
    starts.push_back(static_cast<std::uint32_t>(at));
  for (Whole i = 0; i < steps; ++i) {
    const auto at = static_cast<std::size_t>(first + i * by);
    part->text +=
        starts.empty() ? all.substr(at, 1) : all.substr(starts[at], character_end(all, starts[at]) - starts[at]);
  }
  shell.scan(part->text.size());
  count(part);
  return part;
}

}  // namespace kubeloop::kubelet_sim::python
