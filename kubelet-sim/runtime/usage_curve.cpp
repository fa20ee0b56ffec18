// Parses and evaluates the curves of CPU and memory usage.
#include "kubelet-sim/runtime/usage_curve.hpp"

#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kMaxUsage = std::int64_t{1} << 44;  // 16Ti; sums over a node cannot overflow

std::optional<std::int64_t> parse_usage(std::string_view text, UsageUnit unit) {
  const auto quantity = api::parse_quantity(text);
  if (!quantity || quantity->is_negative()) return std::nullopt;
  const auto amount = unit == UsageUnit::kBytes ? quantity->value() : quantity->milli_value();
  return amount <= kMaxUsage ? std::optional(amount) : std::nullopt;
}

}  // namespace

std::optional<UsageCurve> UsageCurve::parse(std::string_view text, UsageUnit unit) {
  auto words = split(text, ' ');
  std::erase(words, "");
  if (words.size() == 1) words = {"ramp", words[0], "to", words[0], "in", "1s"};
  if (words.size() != 6 || words[2] != "to") return std::nullopt;
  UsageCurve curve;
  curve.is_wave_ = words[0] == "wave" && words[4] == "every";
  const bool is_ramp = words[0] == "ramp" && words[4] == "in";
  const auto from = parse_usage(words[1], unit), to = parse_usage(words[3], unit);
  curve.rise_ = parse_go_duration(words[5]).value_or(Duration(0)) / (curve.is_wave_ ? 2 : 1);
  if (!(is_ramp || curve.is_wave_) || !from || !to || curve.rise_ <= Duration(0)) return std::nullopt;
  curve.from_ = *from;
  curve.to_ = *to;
  return curve;
}

std::int64_t UsageCurve::at(Duration since_start) const {
  const Duration risen =
      is_wave_ ? rise_ - std::chrono::abs(since_start % (2 * rise_) - rise_) : std::min(since_start, rise_);
  return from_ + static_cast<std::int64_t>(__int128{to_ - from_} * risen.count() / rise_.count());
}

std::optional<Duration> UsageCurve::first_above(std::int64_t limit) const {
  if (from_ > limit) return Duration(0);
  if (to_ <= limit) return std::nullopt;
  const __int128 height = to_ - from_, needed = limit - from_ + 1;
  return Duration(static_cast<std::int64_t>((needed * rise_.count() + height - 1) / height));
}

bool UsageBehaviour::set(std::string_view resource, std::string_view text) {
  const bool is_cpu = resource == "cpu";
  const auto curve = UsageCurve::parse(text, is_cpu ? UsageUnit::kMillicores : UsageUnit::kBytes);
  if (curve) (is_cpu ? cpu : memory) = curve;
  return curve.has_value();
}

}  // namespace kubeloop::kubelet_sim
