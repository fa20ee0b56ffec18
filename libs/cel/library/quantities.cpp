// Kubernetes' library of quantities. Go holds a quantity as an int64 and a power of ten where it can, and otherwise as
// a big decimal. isInteger() tells the two apart, and `2000m` from `2`, so the form is kept beside the amount.
#include <algorithm>

#include "libs/api/quantity.hpp"
#include "libs/cel/library/library.hpp"
#include "libs/cel/text/characters.hpp"
#include "libs/cel/text/number_text.hpp"
#include "libs/cel/values/comparison.hpp"

namespace kubeloop::cel {
namespace {

constexpr std::string_view kQuantityType = "kubernetes.Quantity";
constexpr int kNanoScale = -9;
constexpr int kMaxExactDigits = 37;  // of an amount in nano units

__int128 power_of_ten(std::int64_t exponent) {
  __int128 power = 1;
  while (exponent-- > 0) power *= 10;
  return power;
}

struct Amount {
  __int128 nano = 0;
  std::optional<double> huge;  // instead, for an amount that is too large to be exact
  std::int64_t scale = 0;      // the power of ten of its last digit, at least kNanoScale
  bool is_compact = true;      // Go has it as an int64

  __int128 digits() const { return nano / power_of_ten(scale - kNanoScale); }

  double approximate() const {
    if (huge) return *huge;
    const auto power = static_cast<double>(power_of_ten(std::abs(scale)));
    return static_cast<double>(digits()) * (scale < 0 ? 1 / power : power);
  }

  int compare(const Amount& other) const {
    if (huge || other.huge) return (approximate() > other.approximate()) - (approximate() < other.approximate());
    return (nano > other.nano) - (nano < other.nano);
  }

  std::optional<std::int64_t> as_integer() const {
    const __int128 whole = nano / power_of_ten(-kNanoScale);
    if (!is_compact || scale < 0 || whole < INT64_MIN || whole > INT64_MAX) return std::nullopt;
    return static_cast<std::int64_t>(whole);
  }
};

Amount huge_amount(double value) {
  return {.huge = value, .is_compact = false};
}

Amount sum_of_amounts(const Amount& a, const Amount& b) {
  if (a.is_compact && b.is_compact && (a.nano == 0 || b.nano == 0)) return b.nano == 0 ? a : b;
  Amount sum{.nano = a.nano + b.nano, .scale = std::min(a.scale, b.scale)};
  const __int128 limit = power_of_ten(kMaxExactDigits);
  if (a.huge || b.huge || sum.nano >= limit || sum.nano <= -limit)
    return huge_amount(a.approximate() + b.approximate());
  sum.is_compact = a.is_compact && b.is_compact && sum.digits() >= INT64_MIN && sum.digits() <= INT64_MAX;
  return sum;
}

// The power of ten of a decimal suffix that parse_quantity() has accepted.
std::int64_t decimal_exponent(std::string_view suffix) {
  if (suffix.size() > 1) return std::clamp<std::int64_t>(parse_int(suffix.substr(1)).value_or(0), INT32_MIN, INT32_MAX);
  return 3 * static_cast<std::int64_t>(std::string_view("num kMGTPE").find(suffix.empty() ? ' ' : suffix[0])) - 9;
}

// `parsed` is exact unless it has been capped, which Go does only with binary suffixes.
Amount amount_of(std::string_view text, const api::Quantity& parsed) {
  if (!skip(text, "-")) skip(text, "+");
  while (skip(text, "0")) continue;
  const std::string_view whole = text.substr(0, leading(text, is_digit));
  text.remove_prefix(whole.size());
  const std::string_view fraction = skip(text, ".") ? text.substr(0, leading(text, is_digit)) : "";
  const std::string_view suffix = text.substr(fraction.size());
  const auto whole_digits = std::max<std::int64_t>(std::ssize(whole), 1);
  Amount amount{.nano = parsed.nano()};
  if (suffix.ends_with('i')) {
    const auto thousands = static_cast<std::int64_t>(std::string_view(" KMGTPE").find(suffix[0]));
    amount.is_compact = fraction.empty() && whole_digits + 3 * thousands <= 14;
    amount.scale = amount.is_compact || std::abs(parsed.value()) == INT64_MAX ? 0 : kNanoScale;
    return amount;
  }
  const std::int64_t exponent = decimal_exponent(suffix);
  const std::int64_t scale = exponent - std::ssize(fraction);
  amount.is_compact = whole_digits + std::ssize(fraction) <= 18 && scale >= kNanoScale;
  amount.scale = amount.is_compact ? std::min<std::int64_t>(scale, kMaxExactDigits + kNanoScale) : kNanoScale;
  if (parsed.value() < INT64_MAX && parsed.value() > -INT64_MAX) return amount;

  const int sign = parsed.is_negative() ? -1 : 1;
  const std::int64_t nano_digits = std::ssize(whole) + exponent - kNanoScale;
  const std::string digits = concatenated({whole, fraction});
  if (nano_digits > kMaxExactDigits) {
    return huge_amount(sign * parse_double(digits + "e" + std::to_string(scale)).value_or(HUGE_VAL));
  }
  amount.nano = 0;
  for (std::size_t i = 0; std::cmp_less(i, nano_digits); ++i) {
    amount.nano = amount.nano * 10 + (i < digits.size() ? sign * (digits[i] - '0') : 0);
  }
  return amount;
}

struct QuantityValue : Opaque {
  explicit QuantityValue(Amount value) : amount(value) {}
  std::string_view type_name() const override { return kQuantityType; }
  bool equals(const Opaque& other) const override {
    return amount.compare(static_cast<const QuantityValue&>(other).amount) == 0;
  }

  Amount amount;
};

struct QuantitySum final : QuantityValue, RefusedOnTheRight {
  using QuantityValue::QuantityValue;
};

// Of a quantity or an int.
Amount amount_in(const Value& value) {
  if (value.is(Kind::kInt)) return {.nano = value.as_int() * power_of_ten(-kNanoScale)};
  return value.as<QuantityValue>()->amount;
}

// Go reads a quantity without digits, such as "Mi" or "-", as zero, as long as it has the compact form.
Value make_quantity(const Call& call) {
  std::string text(call[0].as_string());
  const std::size_t number = text.starts_with('+') || text.starts_with('-') ? 1 : 0;
  const std::size_t after_point = text.compare(number, 1, ".") == 0 ? number + 1 : number;
  const bool lacks_digits = !text.empty() && !is_digit(text[after_point]);
  if (lacks_digits) text.insert(number, "0");
  const auto parsed = api::parse_quantity(text);
  if (!parsed) return Value::error(parsed.error().message());
  const std::size_t mark = text.find_first_of("eE");
  const bool has_exponent = parsed->format() == api::QuantityFormat::kDecimalExponent;
  if (has_exponent && !parse_int(text.substr(mark + 1))) return Value::error("unable to parse quantity's suffix");
  const Amount amount = amount_of(text, *parsed);
  if (lacks_digits && !amount.is_compact) return Value::error("unable to parse numeric part of quantity");
  return Value::opaque<QuantityValue>(amount);
}

Value is_quantity(const Call& call) {
  return Value::boolean(!make_quantity(call).is_error());
}

Value quantity_as_integer(const Call& call) {
  const auto integer = amount_in(call[0]).as_integer();
  return integer ? Value::integer(*integer) : Value::error("cannot convert value to integer");
}

int quantity_order(const Call& call) {
  return amount_in(call[0]).compare(amount_in(call[1]));
}

template <int kSign>
Value add_to_quantity(const Call& call) {
  Amount added = amount_in(call[1]);
  added.nano *= kSign;
  if (added.huge) *added.huge *= kSign;
  return Value::opaque<QuantitySum>(sum_of_amounts(amount_in(call[0]), added));
}

}  // namespace

void declare_quantities(Library& library) {
  const TypePtr quantity = opaque_type(std::string(kQuantityType));
  library.function("quantity", {string_type()}, quantity, make_quantity, kReadingCosts);
  library.function("isQuantity", {string_type()}, bool_type(), is_quantity, kReadingCosts);
  library.function("sign", {quantity}, int_type(),
                   [](const Call& call) { return Value::integer(amount_in(call[0]).compare({})); });
  library.member("isGreaterThan", {quantity, quantity}, bool_type(),
                 [](const Call& call) { return Value::boolean(quantity_order(call) > 0); });
  library.member("isLessThan", {quantity, quantity}, bool_type(),
                 [](const Call& call) { return Value::boolean(quantity_order(call) < 0); });
  library.member("compareTo", {quantity, quantity}, int_type(),
                 [](const Call& call) { return Value::integer(quantity_order(call)); });
  library.member("asApproximateFloat", {quantity}, double_type(),
                 [](const Call& call) { return Value::real(amount_in(call[0]).approximate()); });
  library.member("asInteger", {quantity}, int_type(), quantity_as_integer);
  library.member("isInteger", {quantity}, bool_type(),
                 [](const Call& call) { return Value::boolean(amount_in(call[0]).as_integer().has_value()); });
  for (const TypePtr& other : {quantity, int_type()}) {
    library.member("add", {quantity, other}, quantity, add_to_quantity<1>);
    library.member("sub", {quantity, other}, quantity, add_to_quantity<-1>);
  }
}

}  // namespace kubeloop::cel
