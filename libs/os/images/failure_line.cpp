// Compares the log with what known images print, and then with the usual words of errors.
#include "libs/os/images/failure_line.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string_view complaint_of(const ServerNeed& need) {
  const std::string_view text = trim(need.log);
  return text.substr(0, text.find('\n'));
}

bool reads_like_error(std::string_view line) {
  const std::string lower = to_lower(line);
  return std::ranges::any_of(
      split("error,fatal,emerg,panic,fail,denied,not found,no such,can't,cannot,refused,bad address", ','),
      [&](std::string_view word) { return lower.contains(word); });
}

}  // namespace

const ServerNeed* unmet_need(std::string_view image, std::string_view log) {
  const KnownImage* known = find_known_image(image);
  if (known == nullptr) return nullptr;
  const auto found = std::ranges::find_if(
      known->needs, [&](const ServerNeed& need) { return !need.log.empty() && log.contains(complaint_of(need)); });
  return found == known->needs.end() ? nullptr : &*found;
}

std::string failure_line(std::string_view image, std::string_view log, bool may_have_secrets) {
  if (const ServerNeed* need = unmet_need(image, log)) return std::string(complaint_of(*need));
  if (may_have_secrets || trim(log).empty()) return "";
  const auto lines = split(trim(log), '\n');
  const auto error = std::find_if(lines.rbegin(), lines.rend(), reads_like_error);
  return without_tokens(trim(error == lines.rend() ? lines.back() : *error));
}

std::string without_tokens(std::string_view text) {
  constexpr std::string_view kStart = "eyJhbGci";  // {"alg" in Base64, with which a JWT begins
  std::string out;
  for (auto start = text.find(kStart); start != std::string_view::npos; start = text.find(kStart)) {
    out.append(text.substr(0, start)).append("(hidden token)");
    text.remove_prefix(std::min(text.find_first_of(" \n\"'", start), text.size()));
  }
  return out.append(text);
}

}  // namespace kubeloop::kubelet_sim
