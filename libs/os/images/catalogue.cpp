// Finds an image by its name, and says whether a tag or a program exists in it.
#include "libs/os/images/catalogue.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <unordered_map>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct Catalogue {
  ImageTables tables;
  std::unordered_map<std::string_view, const KnownImage*> by_name;

  Catalogue() : tables(read_image_tables(embedded_images())) {
    for (const auto& [name, index] : tables.names) by_name.emplace(name, &tables.images[index]);
  }
};

const Catalogue& catalogue() {
  static const Catalogue kCatalogue;
  return kCatalogue;
}

std::string_view without_tag(std::string_view image) {
  image = image.substr(0, image.find('@'));
  auto slash = image.rfind('/');
  auto colon = image.find(':', slash == std::string_view::npos ? 0 : slash);
  return image.substr(0, colon);
}

// The numbers of "1.27.3"; empty when it is no version. A leading v must be there in both or in none.
struct Version {
  std::array<int, 4> parts{};
  std::size_t count = 0;
  bool has_letter = false;
};

Version version_of(std::string_view text) {
  Version version;
  if (text.starts_with('v')) {
    version.has_letter = true;
    text.remove_prefix(1);
  }
  const char* at = text.data();
  const char* end = at + text.size();
  while (at != end && version.count < version.parts.size()) {
    auto [next, error] = std::from_chars(at, end, version.parts[version.count]);
    if (error != std::errc() || (next != end && (*next != '.' || next + 1 == end))) return Version();
    ++version.count;
    at = next == end ? end : next + 1;
  }
  return at == end ? version : Version();
}

// Compares as many numbers as both have: 1 and 1.7.9 are equal to 1.7.
int compare(const Version& a, const Version& b) {
  for (std::size_t i = 0; i < std::min(a.count, b.count); ++i) {
    if (a.parts[i] != b.parts[i]) return a.parts[i] < b.parts[i] ? -1 : 1;
  }
  return 0;
}

// Whether it may be one of the next releases after `last`. Many programs never change their first number.
bool plausibly_follows(const Version& version, const Version& first, const Version& last, bool is_official) {
  constexpr int kMinorSteps = 12, kMajorSteps = 5;
  const int majors = version.parts[0] - last.parts[0], span = last.parts[0] - first.parts[0];
  if (majors == 0) return version.parts[1] - last.parts[1] <= std::max(kMinorSteps, last.parts[1] / 2);
  const int allowed = span >= 2 ? kMajorSteps : is_official ? 0 : 1;
  return majors <= allowed && version.parts[1] <= 2 * kMinorSteps;
}

// Whether the two differ by one letter, or by the order of two.
bool is_near(std::string_view a, std::string_view b) {
  for (; !a.empty() && b.starts_with(a.front()); a.remove_prefix(1)) b.remove_prefix(1);
  for (; !a.empty() && b.ends_with(a.back()); a.remove_suffix(1)) b.remove_suffix(1);
  return std::max(a.size(), b.size()) <= 1 || (a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0]);
}

bool is_listed_version(const KnownImage& image, std::string_view text) {
  Version version = version_of(text);
  if (version.count == 0) return false;
  return std::ranges::any_of(image.tags, [&](std::string_view entry) {
    auto dots = entry.find("..");
    Version first = version_of(entry.substr(0, dots));
    Version last = dots == std::string_view::npos ? first : version_of(entry.substr(dots + 2));
    if (first.count == 0 || first.has_letter != version.has_letter || compare(version, first) < 0) return false;
    return compare(version, last) <= 0 ||
           (dots != std::string_view::npos && std::ranges::count(image.tags, "!newer") == 0 &&
            plausibly_follows(version, first, last, !image.name.contains('/')));
  });
}

// Whether all parts of "alpine3.20-slim" are variants of the image, each followed by any number. After a version,
// a number alone counts its rebuilds.
bool is_variant(const KnownImage& image, std::string_view text, bool is_after_version) {
  static constexpr std::array<std::string_view, 8> kUsual = {"rc",  "alpha",      "beta", "amd",
                                                             "arm", "distroless", "ubi",  "debian"};
  static constexpr std::array<std::string_view, 9> kDebian = {"duke",   "forky",   "trixie", "bookworm", "bullseye",
                                                              "buster", "stretch", "jessie", "wheezy"};
  bool is_debian = image.programs.contains("dpkg");
  auto is_known = [&](std::string_view word) {
    return (is_after_version && image.name.contains('/') && std::ranges::count(kUsual, word) > 0) ||
           (is_after_version && word == "r") || (is_debian && std::ranges::find(kDebian, word) != kDebian.end()) ||
           std::ranges::any_of(image.tags,
                               [&](auto entry) { return entry.starts_with('+') && entry.substr(1) == word; });
  };
  bool is_first = !is_after_version;
  for (auto part : split(text, '-')) {
    auto word = part.substr(0, part.find_last_not_of("0123456789._") + 1);
    if (word.empty() && part.size() == std::string_view("20240131").size()) continue;  // the day of a build
    bool is_number = word.empty() && !part.empty();
    if (is_number ? is_first && !is_known("#") : !is_known(word) && !is_known(part)) return false;
    is_first = false;
  }
  return true;
}

}  // namespace

bool KnownImage::has_tag(std::string_view tag) const {
  auto has = [&](std::string_view entry) { return std::ranges::find(tags, entry) != tags.end(); };
  if (tag.empty() || has("*")) return true;
  if (tag == "latest") return !has("!latest");
  if (tag.front() != '+' && tag.front() != '!' && has(tag)) return true;
  auto dash = tag.find('-');
  auto first = tag.substr(0, dash);
  if (!is_listed_version(*this, first) && !has(first)) return is_variant(*this, tag, false);
  return dash == std::string_view::npos || is_variant(*this, tag.substr(dash + 1), true);
}

bool KnownImage::has_program(std::string_view program) const {
  static constexpr std::array<std::string_view, 6> kFolders = {"/bin/",      "/sbin/",          "/usr/bin/",
                                                               "/usr/sbin/", "/usr/local/bin/", "/usr/local/sbin/"};
  if (has_every_program) return true;
  auto is_own = [&](const std::vector<std::string>& line) { return !line.empty() && line[0] == program; };
  if (programs.contains(program) || is_own(entrypoint) || is_own(command)) return true;
  if (runs_arguments && program.ends_with("entrypoint.sh")) return true;
  auto slash = program.rfind('/');
  if (slash == std::string_view::npos) return false;
  return std::ranges::find(kFolders, program.substr(0, slash + 1)) != kFolders.end() &&
         programs.contains(program.substr(slash + 1));
}

bool KnownImage::may_have_program(std::string_view program) const {
  constexpr std::size_t kStem = 3;
  const std::string_view own = program.substr(program.rfind('/') + 1);
  if ((ports.empty() && !listens_as_declared) || own.size() < kStem || program.starts_with("/tmp/")) return false;
  auto is_misspelt = [&](std::string_view right) { return right.size() > kStem && is_near(own, right); };
  if (programs.contains(own)) return name.contains('/');  // in another folder
  if (catalogue().tables.tools.contains(own) || std::ranges::any_of(programs, is_misspelt)) return false;
  if (name.contains('/')) return std::ranges::none_of(catalogue().tables.tools, is_misspelt);
  // Of the official images, only those of its family: redis-check-aof, pg_basebackup.
  return !program.contains('/') && (own.starts_with(name) || (name == "postgres" && own.starts_with("pg")));
}

Duration KnownImage::pull_time() const {
  constexpr std::int64_t kStep = 100;
  std::int64_t milliseconds = 900 + size_bytes / 60'000;
  return std::chrono::milliseconds((milliseconds + kStep / 2) / kStep * kStep);
}

const KnownImage* find_known_image(std::string_view image) {
  const auto& all = catalogue();
  std::string mirrored;
  std::string_view name = without_tag(image);
  bool is_alpine = image.substr(name.size()).contains("alpine");
  auto find = [&]() -> const KnownImage* {
    for (std::string_view prefix : {"docker.io/", "library/"}) {
      if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
    }
    auto it = all.by_name.find(name);
    if (it == all.by_name.end()) return nullptr;
    return is_alpine && it->second->alpine > 0 ? &all.tables.images[it->second->alpine] : it->second;
  };
  if (const auto* found = find()) return found;
  for (const auto& [from, to] : all.tables.mirrors) {
    if (!name.starts_with(from)) continue;
    mirrored = std::string(to) + std::string(name.substr(from.size()));
    name = mirrored;
    if (const auto* found = find()) return found;
  }
  return nullptr;
}

const std::vector<KnownImage>& known_images() {
  return catalogue().tables.images;
}

bool is_usual_program(std::string_view name) {
  return catalogue().tables.programs.contains(name);
}

const std::vector<std::string>& image_table_errors() {
  return catalogue().tables.errors;
}

}  // namespace kubeloop::kubelet_sim
