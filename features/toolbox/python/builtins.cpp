// Python's builtin functions for numbers, texts and collections.
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <numeric>

#include "features/toolbox/python/library.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

template <class Number, class... Base>
std::optional<Number> whole_text_as(std::string_view text, Base... base) {
  Number number{};
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number, base...);
  if (end != text.end() || text.empty()) return std::nullopt;
  if (error != std::errc()) throw Obstacle{"it uses a number of more than 64 bits"};
  return number;
}

// Without spaces around it, a plus sign and underscores.
std::string bare_number(std::string text) {
  text = std::string(trim(text));
  if (text.starts_with('+')) text.erase(0, 1);
  if (!text.starts_with('_') && !text.ends_with('_')) std::erase(text, '_');
  return text;
}

Value to_int(Call& call) {
  Machine& machine = call.machine;
  if (call.given == 0 || call[0].is_whole()) return integer(call[0].whole);
  if (call[0].is_number()) return integer(truncated(machine, call[0].real));
  if (!call[0].has_text()) {
    machine.raise("TypeError",
                  fmt::format("int() argument must be a string, a bytes-like object or a real number, not '{}'",
                              type_name(call[0])));
  }
  const Whole base = call.whole_or(1, 10);
  if (base < 2 || base > 36) throw Obstacle{"it gives int a rare base"};
  std::string text = bare_number(call.text(0));
  if (base != 10 && text.starts_with(base == 16 ? "0x" : base == 8 ? "0o" : "0b")) text.erase(0, 2);
  if (const auto number = whole_text_as<Whole>(text, static_cast<int>(base))) return integer(*number);
  machine.raise("ValueError", fmt::format("invalid literal for int() with base {}: {}", base, machine.quoted(call[0])));
}

Value to_float(Call& call) {
  if (call.given == 0 || call[0].is_number()) return floating(call.given == 0 ? 0 : call.real(0));
  if (!call[0].has_text()) {
    call.machine.raise("TypeError",
                       fmt::format("float() argument must be a string or a real number, not '{}'", type_name(call[0])));
  }
  if (const auto number = whole_text_as<double>(bare_number(call.text(0)))) return floating(*number);
  call.machine.raise("ValueError", "could not convert string to float: " + call.machine.quoted(call[0]));
}

template <Type kType>
Value to_bytes(Call& call) {
  Machine& machine = call.machine;
  if (call[0].is_whole() && call[0].whole < 0) machine.raise("ValueError", "negative count");
  if (call[0].is_whole()) return machine.calculate("*", machine.make(kType, std::string(1, '\0')), call[0]);
  Value all = machine.make(kType, call[0].has_text() ? call[0]->text : "");
  if (call[0].has_text()) {
    all->pretended_size = call[0]->pretended_size;
  } else if (call.given > 0) {
    machine.for_each(call[0], [&](const Value& one) {
      if (machine.whole(one) < 0 || one.whole > 255) machine.raise("ValueError", "bytes must be in range(0, 256)");
      return machine.append_text(all, std::string(1, static_cast<char>(one.whole))), true;
    });
  }
  machine.count(all);
  return all;
}

template <Type kType>
Value to_sequence(Call& call) {
  return call.given == 0 ? call.machine.make(kType) : call.machine.list_of(call[0], kType);
}

Value to_dict(Call& call) {
  Value dict = call.machine.make(Type::kDict);
  update_dict(call, dict, call[0]);
  return dict;
}

Value to_range(Call& call) {
  const bool has_start = call.given > 1;
  if (call.whole_or(2, 1) == 0) call.machine.raise("ValueError", "range() arg 3 must not be zero");
  return call.machine.make(
      Type::kRange, "",
      {integer(has_start ? call.whole(0) : 0), integer(call.whole(has_start ? 1 : 0)), integer(call.whole_or(2, 1))});
}

Value rounded(Call& call) {
  if (call.whole_or(1, 0) < 0) throw Obstacle{"it rounds to tens"};
  if (call[0].is_whole()) return integer(call[0].whole);
  if (call[1].is_none()) return integer(truncated(call.machine, std::nearbyint(call.real(0))));
  return floating(
      whole_text_as<double>(fmt::format("{:.{}f}", call.real(0), std::min<Whole>(call.whole(1), 330))).value_or(0));
}

Value keyed(Machine& machine, const Value& key, const Value& value) {
  return key.is_none() ? value : machine.call(key, machine.make(Type::kTuple, "", {value}));
}

template <bool kIsMost>
Value extreme(Call& call) {
  Machine& machine = call.machine;
  std::optional<Value> best;
  Value best_key;
  auto consider = [&](const Value& one) {
    Value key = keyed(machine, call[0], one);
    if (best && !machine.compare(kIsMost ? ">" : "<", key, best_key)) return true;
    best = one;
    best_key = std::move(key);
    return true;
  };
  call.rest.size() == 1 ? machine.for_each(call.rest[0], consider) : std::ranges::all_of(call.rest, consider);
  if (!best) machine.raise("ValueError", fmt::format("{}() arg is an empty sequence", kIsMost ? "max" : "min"));
  return *best;
}

Value summed(Call& call) {
  Value sum = call[1].is_none() ? integer(0) : call[1];
  call.machine.for_each(call[0], [&](const Value& one) { return sum = call.machine.calculate("+", sum, one), true; });
  return sum;
}

// A list stands for each iterator. `step` returns what it gets for an item of the source.
Value listed(Call& call, const Value& source, const std::function<std::optional<Value>(const Value&)>& step) {
  Value all = call.machine.make(Type::kList, "iterator");
  call.machine.for_each(source, [&](const Value& one) {
    if (auto result = step(one)) call.machine.append(all, *result);
    return true;
  });
  return all;
}

Value enumerated(Call& call) {
  Value number = integer(call.whole_or(1, 0));
  return listed(call, call[0], [&](const Value& one) {
    return call.machine.make(Type::kTuple, "",
                             {std::exchange(number, call.machine.calculate("+", number, integer(1))), one});
  });
}

Value filtered(Call& call) {
  return listed(call, call[1], [&](const Value& one) {
    return call.machine.is_true(keyed(call.machine, call[0], one)) ? std::optional(one) : std::nullopt;
  });
}

Value zipped(Call& call) {
  Machine& machine = call.machine;
  Value rows = machine.make(Type::kList, "iterator");
  for (const Value& source : call.rest) {
    const bool is_first = &source == call.rest.data();
    std::size_t at = 0;
    machine.for_each(source, [&](const Value& one) {
      if (is_first) machine.append(rows, machine.make(Type::kTuple));
      if (at >= rows->items.size()) return false;
      machine.append(rows->items[at++], one);
      return true;
    });
    rows->items.resize(at);
  }
  return rows;
}

Value to_character(Call& call) {
  if (call.whole(0) < 0 || call.whole(0) > 0x10ffff)
    call.machine.raise("ValueError", "chr() arg not in range(0x110000)");
  std::string text;
  append_utf8(text, static_cast<unsigned>(call.whole(0)));
  return call.machine.str(text);
}

Value to_code(Call& call) {
  const std::string& text = call.text(0);
  if (call.machine.length(call[0]) != 1 || text.size() > 4)
    call.machine.raise("TypeError", "ord() expected a character");
  Whole code = static_cast<unsigned char>(text[0]) & (text.size() == 1 ? 0xff : 0x7f >> text.size());
  for (const char c : text.substr(1)) code = code << 6 | (c & 0x3f);
  return integer(code);
}

template <char kBase>
Value in_base(Call& call) {
  std::string text = call.machine.formatted(integer(call.whole(0)), std::string{kBase});
  return call.machine.str(text.insert(text.starts_with('-') ? 1 : 0, std::string{'0', kBase}));
}

constexpr Native kBuiltinFunctions[] = {
    {"__name__", "=", [](Call& c) { return c.machine.str("__main__"); }},
    {"IOError", "=", [](Call& c) { return c.machine.make(Type::kNative, "OSError"); }},
    {"int", "x? base?", to_int},
    {"float", "x?", to_float},
    {"bool", "x?", [](Call& c) { return boolean(c.machine.is_true(c[0])); }},
    {"str", "object?", [](Call& c) { return c.machine.str(c.given == 0 ? "" : c.machine.shown(c[0])); }},
    {"repr", "object", [](Call& c) { return c.machine.str(c.machine.quoted(c[0])); }},
    {"format", "value spec?", [](Call& c) { return c.machine.str(c.machine.formatted(c[0], c.text_or(1, ""))); }},
    {"bytes", "source? encoding?", to_bytes<Type::kBytes>},
    {"bytearray", "source? encoding?", to_bytes<Type::kByteArray>},
    {"list", "iterable?", to_sequence<Type::kList>},
    {"tuple", "iterable?", to_sequence<Type::kTuple>},
    {"dict", "iterable? **", to_dict},
    {"range", "start stop? step?", to_range},
    {"type", "object", [](Call& c) { return c.machine.make(Type::kNative, type_name(c[0])); }},
    {"isinstance", "object class", [](Call& c) { return boolean(is_instance(c.machine, c[0], c[1])); }},
    {"len", "object", [](Call& c) { return integer(c.machine.length(c[0])); }},
    {"abs", "x", [](Call& c) { return c.machine.calculate("*", c[0], integer(std::signbit(c.real(0)) ? -1 : 1)); }},
    {"pow", "base exp", [](Call& c) { return c.machine.calculate("**", c[0], c[1]); }},
    {"divmod", "x y",
     [](Call& c) {
       return c.machine.make(Type::kTuple, "",
                             {c.machine.calculate("//", c[0], c[1]), c.machine.calculate("%", c[0], c[1])});
     }},
    {"round", "number ndigits?", rounded},
    {"min", "* key?", extreme<false>},
    {"max", "* key?", extreme<true>},
    {"sum", "iterable start?", summed},
    {"all", "iterable",
     [](Call& c) { return boolean(c.machine.for_each(c[0], [&](auto& x) { return c.machine.is_true(x); })); }},
    {"any", "iterable",
     [](Call& c) { return boolean(!c.machine.for_each(c[0], [&](auto& x) { return !c.machine.is_true(x); })); }},
    {"sorted", "iterable key? reverse?",
     [](Call& c) { return sorted_list(c.machine, c[0], c[1], c.machine.is_true(c[2])); }},
    {"reversed", "sequence", [](Call& c) { return c.machine.slice(c.machine.list_of(c[0]), {}, {}, integer(-1)); }},
    {"enumerate", "iterable start?", enumerated},
    {"map", "function iterable",
     [](Call& c) { return listed(c, c[1], [&](auto& x) { return keyed(c.machine, c[0], x); }); }},
    {"filter", "function iterable", filtered},
    {"zip", "*", zipped},
    {"chr", "i", to_character},
    {"ord", "c", to_code},
    {"hex", "x", in_base<'x'>},
    {"oct", "x", in_base<'o'>},
    {"bin", "x", in_base<'b'>},
};

}  // namespace

std::span<const Native> builtin_functions() {
  return kBuiltinFunctions;
}

std::optional<Value> parse_literal(std::string_view text) {
  const int base = text.starts_with("0x") ? 16 : text.starts_with("0o") ? 8 : text.starts_with("0b") ? 2 : 10;
  if (const auto whole = whole_text_as<Whole>(text.substr(base == 10 ? 0 : 2), base)) return integer(*whole);
  if (const auto real = whole_text_as<double>(text)) return floating(*real);
  return std::nullopt;
}

Whole truncated(Machine& machine, double number) {
  if (std::isnan(number)) machine.raise("ValueError", "cannot convert float NaN to integer");
  if (std::isinf(number)) machine.raise("OverflowError", "cannot convert float infinity to integer");
  if (std::fabs(number) >= 0x1p63) throw Obstacle{"it computes a number of more than 64 bits"};
  return static_cast<Whole>(number);
}

Value sorted_list(Machine& machine, const Value& source, const Value& key, bool is_reversed) {
  const Value all = machine.list_of(source), keys = machine.make(Type::kList);
  for (const Value& one : all->items) machine.append(keys, keyed(machine, key, one));
  std::vector<std::size_t> order(all->items.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) {
    return machine.compare("<", keys->items[is_reversed ? b : a], keys->items[is_reversed ? a : b]);
  });
  Value result = machine.make(Type::kList);
  for (const std::size_t at : order) machine.append(result, all->items[at]);
  return result;
}

void update_dict(Call& call, const Value& dict, const Value& source) {
  Machine& machine = call.machine;
  if (!source.is_none()) {
    machine.for_each(source, [&](const Value& one) {
      if (source.type == Type::kDict) return machine.set_item(dict, one, machine.item(source, one)), true;
      if (machine.length(one) != 2) machine.raise("ValueError", "dictionary update sequence element has not length 2");
      return machine.set_item(dict, machine.item(one, integer(0)), machine.item(one, integer(1))), true;
    });
  }
  for (const auto& [name, value] : call.keywords) machine.set_item(dict, machine.str(name), value);
}

}  // namespace kubeloop::kubelet_sim::python
