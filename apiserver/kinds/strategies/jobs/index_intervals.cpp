// Parses the sets of completion indexes in a Job, such as "1,3-5,7", counts their indexes, and finds an index that two
// sets share.
#include "apiserver/kinds/strategies/jobs/jobs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <vector>

#include "libs/api/field_error.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

struct Interval {
  std::int64_t first = 0, last = 0;
  std::string problem;
};

// Parses an index. Returns an error message, or "" when it is a number below `completions`.
std::string read_index(std::string_view text, std::int64_t completions, std::int64_t& index) {
  auto digits = text.starts_with('+') ? text.substr(1) : text;
  auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
  if (error != std::errc() || end != digits.data() + digits.size()) {
    return "cannot convert string to integer for index: " + api::go_quoted(text);
  }
  return index >= completions ? "too large index: " + api::go_quoted(text) : "";
}

std::string out_of_order(std::int64_t previous, std::int64_t current) {
  return fmt::format("non-increasing order, previous: {}, current: {}", previous, current);
}

Interval read_interval(std::string_view text, std::int64_t completions) {
  Interval out;
  auto limits = split(text, '-');
  if (limits.size() > 2) {
    out.problem = fmt::format(
        "the fragment {} violates the requirement that an index interval can have at most two parts separated by '-'",
        api::go_quoted(text));
    return out;
  }
  out.problem = read_index(limits[0], completions, out.first);
  out.last = out.first;
  if (!out.problem.empty() || limits.size() == 1) return out;
  out.problem = read_index(limits[1], completions, out.last);
  if (out.problem.empty() && out.first >= out.last) out.problem = out_of_order(out.first, out.last);
  return out;
}

std::vector<Interval> valid_intervals(std::string_view text, std::int64_t completions) {
  std::vector<Interval> out;
  if (text.empty()) return out;
  for (auto part : split(text, ',')) {
    auto interval = read_interval(part, completions);
    if (interval.problem.empty()) out.push_back(std::move(interval));
  }
  return out;
}

}  // namespace

IndexCount count_indexes(std::string_view text, std::int64_t completions) {
  IndexCount out;
  if (text.empty()) return out;
  std::optional<std::int64_t> last;
  for (auto part : split(text, ',')) {
    auto interval = read_interval(part, completions);
    if (interval.problem.empty() && last && *last >= interval.first) {
      interval.problem = out_of_order(*last, interval.first);
    }
    if (!interval.problem.empty()) {
      out.total = 0;
      out.problem = std::move(interval.problem);
      return out;
    }
    out.total += interval.last - interval.first + 1;
    last = interval.last;
  }
  return out;
}

std::optional<std::int64_t> first_shared_index(std::string_view a, std::string_view b, std::int64_t completions) {
  auto left = valid_intervals(a, completions);
  auto right = valid_intervals(b, completions);
  std::size_t i = 0, j = 0;
  while (i < left.size() && j < right.size()) {
    if (left[i].first <= right[j].last && right[j].first <= left[i].last) {
      return std::max(left[i].first, right[j].first);
    }
    if (left[i].first <= right[j].first) {
      ++i;
    } else {
      ++j;
    }
  }
  return std::nullopt;
}

}  // namespace kubeloop::apiserver
