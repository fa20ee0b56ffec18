// Parses and normalizes image names, writes the texts of pull errors, and matches images against patterns with *.
#include "libs/os/images/image.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/rng.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/reference.hpp"

namespace kubeloop::kubelet_sim {

namespace {

struct Parts {
  std::string repository;  // "docker.io/library/nginx"
  std::string tag;         // "" when there is a digest
  std::string digest;      // "sha256:..." or ""
};

bool is_registry_host(std::string_view part) {
  return part == "localhost" || part.contains('.') || part.contains(':') || part != to_lower(part);
}

// Adds what a name may leave out: Docker Hub, and its directory of official images.
std::string with_registry(std::string_view image) {
  const auto first = image.substr(0, image.find('/'));
  if (first != image && is_registry_host(first)) {
    if (first != "docker.io" && first != "index.docker.io") return std::string(image);
    image.remove_prefix(first.size() + 1);
  }
  return concatenated({"docker.io/", image.contains('/') ? "" : "library/", image});
}

Parts parse(std::string_view image) {
  Parts parts;
  if (auto at = image.find('@'); at != std::string_view::npos) {
    parts.digest = image.substr(at + 1);
    image = image.substr(0, at);
  }
  auto slash = image.rfind('/');
  auto colon = image.rfind(':');
  if (colon != std::string_view::npos && (slash == std::string_view::npos || colon > slash)) {
    parts.tag = image.substr(colon + 1);
    image = image.substr(0, colon);
  } else if (parts.digest.empty()) {
    parts.tag = "latest";
  }
  parts.repository = with_registry(image);
  return parts;
}

}  // namespace

std::string normalized_image(std::string_view image) {
  Parts parts = parse(image);
  if (!parts.digest.empty()) return parts.repository + "@" + parts.digest;
  return parts.repository + ":" + parts.tag;
}

std::string short_image_name(std::string_view image) {
  std::string repository = parse(image).repository;
  return repository.substr(repository.rfind('/') + 1);
}

std::string image_tag(std::string_view image) {
  return parse(image).tag;
}

std::string image_digest(std::string_view image) {
  Parts parts = parse(image);
  if (!parts.digest.empty()) return parts.repository + "@" + parts.digest;
  // Seeded by the name, so that an image has the same digest everywhere.
  std::string hex = Rng(1).fork(parts.repository + ":" + parts.tag).word(64, "0123456789abcdef");
  return parts.repository + "@sha256:" + hex;
}

std::string image_name_error(std::string_view image) {
  constexpr std::size_t kImageIdDigits = 64;
  if (image.size() == kImageIdDigits && trim(image, "0123456789abcdef").empty())
    return fmt::format("invalid repository name ({}), cannot specify 64-byte hexadecimal strings", image);
  const std::string full = with_registry(image), rest = full.substr(full.find('/') + 1);
  if (const std::string path = rest.substr(0, rest.find(':')); path != to_lower(path))
    return fmt::format("invalid reference format: repository name ({}) must be lowercase", path);
  return image_reference_error(full);
}

std::string pull_error_text(PullError error, std::string_view image) {
  std::string full = normalized_image(image);
  switch (error) {
    case PullError::kNone:
      return "";
    case PullError::kNotFound:
      return fmt::format(
          "rpc error: code = NotFound desc = failed to pull and unpack image \"{0}\": failed to resolve reference "
          "\"{0}\": {0}: not found",
          full);
    case PullError::kDenied:
      return fmt::format(
          "failed to pull and unpack image \"{0}\": failed to resolve reference "
          "\"{0}\": pull access denied, repository does not exist or may require authorization: server message: "
          "insufficient_scope: authorization failed",
          full);
    case PullError::kTimeout:
      return fmt::format(
          "rpc error: code = DeadlineExceeded desc = failed to pull and unpack image \"{0}\": failed to resolve "
          "reference \"{0}\": failed to do request: Head \"https://{1}/v2/\": dial tcp: i/o timeout",
          full, full.starts_with("docker.io/") ? "registry-1.docker.io" : full.substr(0, full.find('/')));
  }
  return "";
}

namespace {

// Backtracks only to the last *, so the cost is at most pattern length times text length.
bool matches_image_pattern(std::string_view pattern, std::string_view text) {
  std::size_t at = 0, in_text = 0;
  std::size_t star = std::string_view::npos, after_star = 0;
  while (in_text < text.size()) {
    if (at < pattern.size() && pattern[at] == '*') {
      star = at++;
      after_star = in_text;
    } else if (at < pattern.size() && (pattern[at] == '?' || pattern[at] == text[in_text])) {
      ++at;
      ++in_text;
    } else if (star != std::string_view::npos) {
      at = star + 1;
      in_text = ++after_star;
    } else {
      return false;
    }
  }
  while (at < pattern.size() && pattern[at] == '*') ++at;
  return at == pattern.size();
}

}  // namespace

bool matches_image(std::string_view pattern, std::string_view image) {
  if (matches_image_pattern(pattern, image)) return true;
  std::string tag = image_tag(image);
  return matches_image_pattern(pattern, short_image_name(image) + (tag.empty() ? "" : ":" + tag));
}

}  // namespace kubeloop::kubelet_sim
