// Python's arithmetic and comparisons.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "features/toolbox/python/library.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

Whole within_64_bits(__int128 number) {
  if (number > INT64_MAX || number < INT64_MIN) throw Obstacle{"it computes a number of more than 64 bits"};
  return static_cast<Whole>(number);
}

Whole whole_power(Whole base, Whole exponent) {
  if (base >= -1 && base <= 1 && exponent > 2) exponent = 2 - exponent % 2;
  Whole result = 1;
  for (; exponent > 0; --exponent) result = within_64_bits(static_cast<__int128>(result) * base);
  return result;
}

__int128 calculate_wholes(Machine& machine, std::string_view sign, __int128 a, Whole b) {
  if (sign == "+") return a + b;
  if (sign == "-") return a - b;
  if (sign == "*") return a * b;
  if (sign == "&") return a & b;
  if (sign == "|") return a | b;
  if (sign == "^") return a ^ b;
  if (sign == "**") return whole_power(static_cast<Whole>(a), b);
  if (sign == "<<" || sign == ">>") {
    if (b < 0) machine.raise("ValueError", "negative shift count");
    return sign == ">>" ? a >> std::min<Whole>(b, 64) : a * (__int128{1} << std::min<Whole>(b, 64));
  }
  if (b == 0) machine.raise("ZeroDivisionError", "division by zero");
  const __int128 rest = (a % b + b) % b;
  return sign == "%" ? rest : (a - rest) / b;
}

double calculate_reals(Machine& machine, std::string_view sign, double a, double b) {
  if (sign == "+") return a + b;
  if (sign == "-") return a - b;
  if (sign == "*") return a * b;
  if (sign == "**") {
    if (a == 0 && b < 0) machine.raise("ZeroDivisionError", "zero to a negative power");
    if (a < 0 && b != std::floor(b)) throw Obstacle{"it computes a complex number"};
    const double power = std::pow(a, b);
    if (std::isinf(power) && std::isfinite(a) && std::isfinite(b))
      machine.raise("OverflowError", "(34, 'Numerical result out of range')");
    return power;
  }
  if (b == 0) machine.raise("ZeroDivisionError", "division by zero");
  if (sign == "/") return a / b;
  double rest = std::fmod(a, b);
  if (rest != 0 && (rest < 0) != (b < 0)) rest += b;
  return sign == "%" ? std::copysign(rest, b) : std::round((a - rest) / b);
}

Value pretended_value(Machine& machine, Value pattern, __int128 size) {
  if (size > kMaxPretended) machine.raise("MemoryError", "");
  pattern->pretended_size = static_cast<Whole>(size);
  machine.count(pattern);
  machine.shell.take_step();
  return pattern;
}

Value repeated_value(Machine& machine, const Value& unit, Whole times) {
  const __int128 size = static_cast<__int128>(machine.length(unit)) * times;
  if (size <= 0) return machine.make(unit.type);
  Value all = machine.make(unit.type, unit.has_text() ? unit->text : "", unit->items);
  const bool has_wide_characters = unit.type == Type::kStr && count_characters(unit->text) != std::ssize(unit->text);
  if (has_wide_characters) {
    for (Whole i = 1; i < times; ++i) machine.append_text(all, unit->text);
    return all;
  }
  all = pretended_value(machine, all, size);
  if (size < kPretendedFrom) unit.has_text() ? void(machine.text(all)) : void(machine.items(all));
  return all;
}

Value joined_values(Machine& machine, const Value& left, const Value& right) {
  if (left.has_items()) {
    Value all = machine.make(left.type, "", machine.items(left));
    for (const Value& one : machine.items(right)) machine.append(all, one);
    return all;
  }
  const bool is_large =
      left->pretended_size + right->pretended_size + std::ssize(left->text) + std::ssize(right->text) >
      kMaxValueBytes / 4;
  if (is_large) {
    const Whole size = machine.length(left) + machine.length(right);
    return pretended_value(machine, machine.make(left.type), size);
  }
  const std::string first = machine.text(left);
  return machine.make(left.type, first + machine.text(right));
}

bool are_alike(const Value& left, const Value& right) {
  return left.type == right.type || (left.is_bytes() && right.is_bytes());
}

bool are_equal(Machine& machine, const Value& left, const Value& right) {
  const NestingLevel level = machine.descend();
  if (left.is_whole() && right.is_whole()) return left.whole == right.whole;
  if (left.is_number() && right.is_number()) return machine.real(left) == machine.real(right);
  if (!are_alike(left, right)) return false;
  if (left.object == right.object) return true;
  if (left.type == Type::kNative || left.type == Type::kModule) return left->text == right->text;
  if (!left.has_text() && !left.has_items() && left.type != Type::kDict && left.type != Type::kRange) return false;
  if (machine.length(left) != machine.length(right)) return false;
  if (left.has_text()) return machine.text(left) == machine.text(right);
  Whole at = 0;
  return machine.for_each(left, [&](const Value& one) {
    if (left.type != Type::kDict) return are_equal(machine, one, machine.item(right, integer(at++)));
    const auto other = machine.find(right, one);
    return other && are_equal(machine, machine.item(left, one), *other);
  });
}

std::partial_ordering order_of(Machine& machine, std::string_view sign, const Value& left, const Value& right) {
  const NestingLevel level = machine.descend();
  if (left.is_whole() && right.is_whole()) return left.whole <=> right.whole;
  if (left.is_number() && right.is_number()) return machine.real(left) <=> machine.real(right);
  if (!are_alike(left, right) || !(left.has_text() || left.has_items())) {
    machine.raise("TypeError", fmt::format("'{}' not supported between instances of '{}' and '{}'", sign,
                                           type_name(left), type_name(right)));
  }
  if (left.has_text()) return machine.text(left) <=> machine.text(right);
  const auto &a = machine.items(left), &b = machine.items(right);
  for (std::size_t i = 0; i < a.size() && i < b.size(); ++i) {
    if (!are_equal(machine, a[i], b[i])) return order_of(machine, sign, a[i], b[i]);
  }
  return a.size() <=> b.size();
}

bool is_member(Machine& machine, const Value& part, const Value& all) {
  if (all.type == Type::kDict) return machine.find(all, part).has_value();
  if (all.type == Type::kStr && part.type != Type::kStr)
    machine.raise("TypeError", "'in <string>' requires string as left operand, not " + type_name(part));
  if (all.has_text() && part.has_text())
    return machine.search(machine.text(all), machine.text(part)) != std::string::npos;
  if (!all.object) machine.raise("TypeError", fmt::format("argument of type '{}' is not iterable", type_name(all)));
  return !machine.for_each(all, [&](const Value& one) { return !are_equal(machine, part, one); });
}

}  // namespace

Value Machine::calculate(std::string_view sign, const Value& left, const Value& right) {
  if (left.is_whole() && right.is_whole()) {
    if (sign == "/" && right.whole == 0) raise("ZeroDivisionError", "division by zero");
    if (sign != "/" && (sign != "**" || right.whole >= 0)) {
      const Whole result = within_64_bits(calculate_wholes(*this, sign, left.whole, right.whole));
      const bool is_logic = left.type == Type::kBool && right.type == Type::kBool && is_among(sign, "& | ^");
      return is_logic ? boolean(result != 0) : integer(result);
    }
  }
  if (left.is_number() && right.is_number() && !is_among(sign, "& | ^ << >>"))
    return floating(calculate_reals(*this, sign, real(left), real(right)));
  const bool is_sequence = left.has_text() || left.has_items();
  if (sign == "%" && left.type == Type::kStr) return percent_format(left, right);
  if (sign == "*" && is_sequence && right.is_whole()) return repeated_value(*this, left, right.whole);
  if (sign == "*" && left.is_whole() && (right.has_text() || right.has_items()))
    return repeated_value(*this, right, left.whole);
  if (sign == "+" && is_sequence) {
    if (are_alike(left, right)) return joined_values(*this, left, right);
    raise("TypeError", fmt::format("can only concatenate {0} (not \"{1}\") to {0}", type_name(left), type_name(right)));
  }
  const bool is_view = left.type == Type::kList && !left->text.empty();
  if (is_view || (sign == "|" && left.type == Type::kDict) || (sign == "%" && left.is_bytes()))
    throw Obstacle{fmt::format("it uses {} with a {}", sign, type_name(left))};
  raise("TypeError",
        fmt::format("unsupported operand type(s) for {}: '{}' and '{}'", sign, type_name(left), type_name(right)));
}

bool Machine::compare(std::string_view sign, const Value& left, const Value& right) {
  if (sign == "==" || sign == "!=") return are_equal(*this, left, right) == (sign == "==");
  if (sign == "in" || sign == "not in") return is_member(*this, left, right) == (sign == "in");
  if (sign == "is" || sign == "is not") {
    const bool is_changeable = left.type == Type::kList || left.type == Type::kDict || left.type == Type::kByteArray;
    const bool is_same =
        left.type == right.type && (is_changeable ? left.object == right.object : are_equal(*this, left, right));
    return is_same == (sign == "is");
  }
  const auto order = order_of(*this, sign, left, right);
  return (sign[0] == '<' ? std::is_lt(order) : std::is_gt(order)) || (sign.size() == 2 && std::is_eq(order));
}

}  // namespace kubeloop::kubelet_sim::python
