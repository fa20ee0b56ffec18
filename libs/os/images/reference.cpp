// Splits an image reference, and checks each of its parts.
#include "libs/os/images/reference.hpp"

#include <fmt/format.h>

#include <optional>
#include <utility>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kLongestImagePath = 255, kLongestImageTag = 128, kFewestDigestDigits = 32;
constexpr std::pair<std::string_view, std::size_t> kDigestDigits[] = {{"sha256", 64}, {"sha384", 96}, {"sha512", 128}};
constexpr std::string_view kImageWordCharacters = "abcdefghijklmnopqrstuvwxyz0123456789";

struct ReferenceParts {
  std::string_view path;
  std::optional<std::string_view> digest;
};

bool is_spelled_with(std::string_view text, std::string_view characters) {
  return !text.empty() && trim(text, characters).empty();
}

// Whether `text` is words of small letters and digits, between which `may_separate` accepts everything else.
bool is_joined_words(std::string_view text, bool (*may_separate)(std::string_view separator, char next)) {
  if (text.find_first_of(kImageWordCharacters) != 0) return false;
  for (auto end = text.find_first_not_of(kImageWordCharacters); end != std::string_view::npos;) {
    const auto next = text.find_first_of(kImageWordCharacters, end);
    if (next == std::string_view::npos || !may_separate(text.substr(end, next - end), text[next])) return false;
    end = text.find_first_not_of(kImageWordCharacters, next);
  }
  return true;
}

bool is_image_host(std::string_view text) {
  const auto colon = text.rfind(':');
  const bool has_port = colon != std::string_view::npos && is_spelled_with(text.substr(colon + 1), "0123456789");
  const std::string host = to_lower(has_port ? text.substr(0, colon) : text);
  if (host.starts_with('[') && host.ends_with(']'))
    return is_spelled_with(host.substr(1, host.size() - 2), "0123456789abcdef:");
  return is_joined_words(host, [](std::string_view gap, char) { return gap == "." || is_spelled_with(gap, "-"); });
}

bool is_image_path(std::string_view text) {
  return is_joined_words(text, [](std::string_view gap, char) {
    return gap == "/" || gap == "." || gap == "_" || gap == "__" || is_spelled_with(gap, "-");
  });
}

bool is_image_tag(std::string_view text) {
  return is_spelled_with(to_lower(text), concatenated({kImageWordCharacters, "_.-"})) &&
         text.size() <= kLongestImageTag && text.find_first_of(".-") != 0;
}

bool is_image_digest(std::string_view text) {
  const std::string lower = to_lower(text);
  const auto sides = split(lower, ':');
  const auto may_separate = [](std::string_view gap, char next) {
    return gap.size() == 1 && is_spelled_with(gap, "-_+.") && !is_digit(next);
  };
  return sides.size() == 2 && is_joined_words(sides[0], may_separate) && !is_digit(lower.front()) &&
         sides[1].size() >= kFewestDigestDigits && is_spelled_with(sides[1], "0123456789abcdef");
}

std::optional<ReferenceParts> parse_image_reference(std::string_view text) {
  const auto cut_off = [&text](char mark) -> std::optional<std::string_view> {
    const auto at = text.find(mark);
    if (at == std::string_view::npos) return std::nullopt;
    return std::exchange(text, text.substr(0, at)).substr(at + 1);
  };
  const auto slash = text.find('/');
  if (slash != std::string_view::npos && is_image_host(text.substr(0, slash))) text.remove_prefix(slash + 1);
  const auto digest = cut_off('@');
  const auto tag = cut_off(':');
  if (!is_image_path(text) || (tag && !is_image_tag(*tag)) || (digest && !is_image_digest(*digest)))
    return std::nullopt;
  return ReferenceParts{text, digest};
}

std::string image_digest_error(std::string_view digest) {
  if (digest.find_first_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") < digest.find(':')) return "invalid checksum digest format";
  const auto sides = split(digest, ':');
  for (const auto& [algorithm, digits] : kDigestDigits) {
    if (algorithm != sides[0]) continue;
    if (digits != sides[1].size()) return "invalid checksum digest length";
    return digest == to_lower(digest) ? "" : "invalid checksum digest format";
  }
  return "unsupported digest algorithm";
}

}  // namespace

bool is_image_reference(std::string_view text) {
  return parse_image_reference(text).has_value();
}

std::string image_reference_error(std::string_view text) {
  const auto parts = parse_image_reference(text);
  if (!parts)
    return is_image_reference(to_lower(text)) ? "repository name must be lowercase" : "invalid reference format";
  if (parts->path.size() > kLongestImagePath)
    return fmt::format("repository name must not be more than {} characters", kLongestImagePath);
  return parts->digest ? image_digest_error(*parts->digest) : "";
}

}  // namespace kubeloop::kubelet_sim
