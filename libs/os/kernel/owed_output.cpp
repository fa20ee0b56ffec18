// Counts the lines of each series, and merges the series by time when they are printed.
#include "libs/os/kernel/owed_output.hpp"

#include <algorithm>
#include <tuple>

#include "libs/os/kernel/limits.hpp"

namespace kubeloop::kubelet_sim {

void OwedOutput::add_lines(const std::shared_ptr<const DatedLine>& line, WallTime at, int rank, std::int64_t count,
                           Duration period) {
  bytes_ += line->bytes * static_cast<std::size_t>(count);
  auto& all = parts_.back().series;
  if (const auto own = std::ranges::find(all, line, &Series::line); own != all.end()) {
    if (own->count == 1) own->period = at - own->first;
    const bool has_same_period = count == 1 || own->period == period;
    if (own->period > Duration(0) && has_same_period && own->time_of(own->count) == at && own->rank == rank) {
      own->count += count;
      return;
    }
    parts_.emplace_back();
  }
  parts_.back().series.push_back({.line = line, .first = at, .period = period, .count = count, .rank = rank});
}

void OwedOutput::add_text(std::string_view text, bool is_error, WallTime at) {
  bytes_ += text.size();
  text_bytes_ += text.size();
  Part& last = parts_.back();
  last.text = text;
  last.text_at = at;
  last.is_error = is_error;
  parts_.emplace_back();
}

bool OwedOutput::is_full() const {
  constexpr std::size_t kMaxParts = 64;
  return parts_.size() > kMaxParts || parts_.back().series.size() > kMaxParts || text_bytes_ > kMinLogBytes;
}

void OwedOutput::print(std::size_t kept_bytes, const Print& print, const std::function<void(std::size_t)>& drop) const {
  for (const Part& part : parts_) {
    print_series(part.series, kept_bytes, print, drop);
    if (!part.text.empty()) print(part.text, part.is_error, part.text_at);
  }
}

void OwedOutput::print_series(const std::vector<Series>& all, std::size_t kept_bytes, const Print& print,
                              const std::function<void(std::size_t)>& drop) {
  WallTime kept_from = WallTime::min();
  for (const Series& one : all) {
    const auto kept = static_cast<std::int64_t>(kept_bytes / one.line->bytes) + 1;
    if (one.count > kept) kept_from = std::max(kept_from, one.time_of(one.count - kept));
  }
  std::vector<std::tuple<WallTime, int, std::size_t>> lines;
  std::size_t dropped = 0;
  for (std::size_t which = 0; which < all.size(); ++which) {
    const Series& one = all[which];
    std::int64_t left = one.count;
    for (; left > 0 && one.time_of(left - 1) >= kept_from; --left)
      lines.emplace_back(one.time_of(left - 1), one.rank, which);
    dropped += static_cast<std::size_t>(left) * one.line->bytes;
  }
  if (dropped > 0) drop(dropped);
  std::ranges::sort(lines);
  for (const auto& [at, rank, which] : lines) print(all[which].line->text_at(at), all[which].line->is_error, at);
}

}  // namespace kubeloop::kubelet_sim
