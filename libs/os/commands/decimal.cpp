// Parses, prints and calculates the long decimal numbers of bc: sums, products, quotients, roots and arc tangents.
#include "libs/os/commands/decimal.hpp"
#include <fmt/format.h>
#include <algorithm>
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using Limbs = Decimal::Limbs;
constexpr std::int64_t kLimbBase = 1'000'000'000;
constexpr std::size_t kLimbDigits = 9;

void pay_for_limbs(Process& process, std::size_t count) {
  if (count > DecimalMath::kMaxDigits / kLimbDigits) process.run_out_of_memory();
  process.work(kScanCost * static_cast<std::int64_t>(count + 20));
}

// Adds `factor` times `b` to `a`, from limb `shift` on. The limb after those takes the carry, and may become negative.
void add_multiple(Limbs& a, const Limbs& b, std::int64_t factor, std::size_t shift = 0) {
  std::int64_t carry = 0, *limb = a.data() + shift;
  for (const std::int64_t *other = b.data(), *end = other + b.size(); other != end; ++other, ++limb) {
    const std::int64_t value = *limb + *other * factor + carry;
    carry = value / kLimbBase - (value % kLimbBase < 0);
    *limb = value - carry * kLimbBase;
  }
  *limb += carry;
}

Decimal without_leading_zeros(Decimal a) {
  while (!a.limbs.empty() && a.limbs.back() == 0) a.limbs.pop_back();
  a.is_negative &= !a.is_zero();
  return a;
}

// Guesses each limb of the quotient from the leading limbs, never too small, and corrects it.
Limbs divided_limbs(Process& process, Limbs a, const Limbs& b) {
  const std::size_t size = b.size();
  if (size == 1) {
    pay_for_limbs(process, 2 * a.size());
    std::int64_t rest = 0, divisor = b[0];
    for (std::int64_t *first = a.data(), *limb = first + a.size(); limb != first; rest %= divisor) {
      rest = rest * kLimbBase + *--limb;
      *limb = rest / divisor;
    }
    return a;
  }
  a.resize(std::max(a.size(), size) + 1);
  Limbs result(a.size() - size);
  for (std::size_t i = result.size(); i-- > 0;) {
    pay_for_limbs(process, size);
    const auto leading =
        (static_cast<__int128>(a[i + size]) * kLimbBase + a[i + size - 1]) * kLimbBase + a[i + size - 2];
    result[i] = static_cast<std::int64_t>(leading / (b[size - 1] * kLimbBase + b[size - 2]));
    for (add_multiple(a, b, -result[i], i); a[i + size] < 0; --result[i]) add_multiple(a, b, 1, i);
  }
  return result;
}

}  // namespace

Decimal Decimal::parse(std::string text) {
  Decimal a{{}, text.contains('.') ? text.size() - text.find('.') - 1 : 0, text.starts_with('-')};
  std::erase_if(text, std::not_fn(is_digit));
  while (!text.empty()) {
    const std::size_t from = text.size() - std::min(text.size(), kLimbDigits);
    a.limbs.push_back(std::stol(text.substr(from)));
    text.resize(from);
  }
  return without_leading_zeros(std::move(a));
}

std::string Decimal::text() const {
  if (is_zero()) return "0";
  std::string digits = std::to_string(limbs.back());
  for (std::size_t i = limbs.size() - 1; i-- > 0;) digits += fmt::format("{:09}", limbs[i]);
  digits.insert(0, scale - std::min(scale, digits.size()), '0');
  if (scale > 0) digits.insert(digits.size() - scale, ".");
  return (is_negative ? "-" : "") + digits;
}

Decimal DecimalMath::scaled(Decimal a, std::size_t scale) const {
  if (scale == a.scale) return a;
  const std::size_t shift = std::max(scale, a.scale) - std::min(scale, a.scale), whole = shift / kLimbDigits;
  pay_for_limbs(process, a.limbs.size() + scale / kLimbDigits);
  const Decimal power = Decimal::parse("1" + std::string(shift % kLimbDigits, '0'));
  if (std::exchange(a.scale, scale) < scale) {
    a.limbs.insert(a.limbs.begin(), whole, 0);
    return product(a, power);
  }
  a.limbs = divided_limbs(
      process, Limbs(a.limbs.begin() + static_cast<std::ptrdiff_t>(std::min(whole, a.limbs.size())), a.limbs.end()),
      power.limbs);
  return without_leading_zeros(std::move(a));
}

Decimal DecimalMath::sum(Decimal a, Decimal b) const {
  if (a.scale < b.scale) std::swap(a, b);
  b = scaled(std::move(b), a.scale);
  const std::size_t size = std::max(a.limbs.size(), b.limbs.size());
  pay_for_limbs(process, size);
  a.limbs.resize(size);
  b.limbs.resize(size);
  if (std::lexicographical_compare(a.limbs.rbegin(), a.limbs.rend(), b.limbs.rbegin(), b.limbs.rend())) std::swap(a, b);
  a.limbs.push_back(0);
  add_multiple(a.limbs, b.limbs, a.is_negative == b.is_negative ? 1 : -1);
  return without_leading_zeros(std::move(a));
}

Decimal DecimalMath::product(const Decimal& a, const Decimal& b) const {
  Decimal result{Limbs(a.limbs.size() + b.limbs.size()), a.scale + b.scale, a.is_negative != b.is_negative};
  pay_for_limbs(process, std::max(result.limbs.size(), result.scale / kLimbDigits));
  for (std::size_t i = 0; i < b.limbs.size(); ++i) {
    pay_for_limbs(process, a.limbs.size());
    add_multiple(result.limbs, a.limbs, b.limbs[i], i);
  }
  return without_leading_zeros(std::move(result));
}

Decimal DecimalMath::quotient(Decimal a, const Decimal& b, std::size_t scale) const {
  a = scaled(std::move(a), scale + b.scale);
  return without_leading_zeros(
      {divided_limbs(process, std::move(a.limbs), b.limbs), scale, a.is_negative != b.is_negative});
}

// Newton's method, from above.
Decimal DecimalMath::root(const Decimal& a, std::size_t scale) const {
  if (a.is_zero()) return a;
  for (Decimal guess = scaled(sum(a, Decimal{{1}}), std::max(scale, a.scale));;) {
    Decimal better = quotient(sum(guess, quotient(a, guess, guess.scale)), Decimal{{2}}, guess.scale);
    if (!sum(better, -guess).is_negative) return guess;
    guess = std::move(better);
  }
}

// Euler's series.
Decimal DecimalMath::arc_tangent(const Decimal& a, std::size_t scale) const {
  const std::size_t finer = scale + kLimbDigits;
  const Decimal square = product(a, a), divisor = sum(square, Decimal{{1}});
  Decimal total, term = quotient(a, divisor, finer);
  for (std::int64_t n = 2; !term.is_zero(); n += 2) {
    total = sum(std::move(total), term);
    term = quotient(product(term, product(square, Decimal::parse(std::to_string(n)))),
                    product(divisor, Decimal::parse(std::to_string(n + 1))), finer);
  }
  return scaled(total, scale);
}

}  // namespace kubeloop::kubelet_sim
