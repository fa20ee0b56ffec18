// The tables of releases, and how a tag chooses among them.
#include "libs/os/images/releases.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/images/catalogue.hpp"
#include "libs/os/images/image.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct SystemRelease {
  std::string_view system;
  std::string_view version;
  std::string_view code_name;
  int year;
  std::string_view packages;  // NAME=VERSION; names that are joined by commas share it
};

// Of each system, the oldest comes first. A version between two rows has the packages of the older one.
constexpr SystemRelease kSystemReleases[] = {
    {"alpine", "3.7", "", 2017, "apk-tools=2.10.1-r0 busybox,ssl_client=1.27.2-r11 musl=1.1.18-r3 zlib=1.2.11-r1"},
    {"alpine", "3.10", "", 2019,
     "apk-tools=2.10.4-r2 busybox,ssl_client=1.30.1-r3 libcrypto1.1,libssl1.1=1.1.1d-r0 musl=1.1.22-r3 zlib=1.2.11-r1"},
    {"alpine", "3.12", "", 2020,
     "apk-tools=2.10.5-r1 busybox,ssl_client=1.31.1-r19 libcrypto1.1,libssl1.1=1.1.1g-r0 musl=1.1.24-r9 "
     "zlib=1.2.11-r3"},
    {"alpine", "3.14", "", 2021,
     "apk-tools=2.12.7-r0 busybox,ssl_client=1.33.1-r6 libcrypto1.1,libssl1.1=1.1.1l-r0 musl=1.2.2-r3 zlib=1.2.11-r3"},
    {"alpine", "3.16", "", 2022,
     "apk-tools=2.12.9-r3 busybox,ssl_client=1.35.0-r15 libcrypto1.1,libssl1.1=1.1.1q-r0 musl=1.2.3-r0 zlib=1.2.12-r1"},
    {"alpine", "3.17", "", 2022,
     "apk-tools=2.12.10-r1 busybox,ssl_client=1.35.0-r29 libcrypto3,libssl3=3.0.8-r0 musl=1.2.3-r4 zlib=1.2.13-r0"},
    {"alpine", "3.18", "", 2023,
     "apk-tools=2.14.0-r2 busybox,ssl_client=1.36.1-r2 libcrypto3,libssl3=3.1.3-r0 musl=1.2.4-r1 zlib=1.2.13-r1"},
    {"alpine", "3.19", "", 2023,
     "apk-tools=2.14.0-r5 busybox,ssl_client=1.36.1-r15 libcrypto3,libssl3=3.1.4-r5 musl=1.2.4-r4 zlib=1.3.1-r0"},
    {"alpine", "3.20", "", 2024,
     "apk-tools=2.14.4-r0 busybox,ssl_client=1.36.1-r29 libcrypto3,libssl3=3.3.0-r2 musl=1.2.5-r0 zlib=1.3.1-r1"},
    {"alpine", "3.21", "", 2024,
     "apk-tools=2.14.6-r3 busybox,ssl_client=1.37.0-r12 libcrypto3,libssl3=3.3.3-r0 musl=1.2.5-r9 zlib=1.3.1-r2"},
    {"alpine", "3.22.1", "", 2025,
     "apk-tools=2.14.9-r2 busybox,ssl_client=1.37.0-r18 libcrypto3,libssl3=3.5.1-r0 musl=1.2.5-r10 zlib=1.3.1-r2"},
    {"debian", "8", "jessie", 2015,
     "apt=1.0.9 bash=4.3-11 libc6=2.19-18 libssl1.0.0=1.0.1t-1 tar=1.27.1-2 zlib1g=1.2.8-2"},
    {"debian", "9", "stretch", 2017,
     "apt=1.4.9 bash=4.4-5 libc6=2.24-11 libssl1.1=1.1.0j-1 tar=1.29b-1 zlib1g=1.2.8-5"},
    {"debian", "10", "buster", 2019,
     "apt=1.8.2 bash=5.0-4 libc6=2.28-10 libssl1.1=1.1.1d-0 tar=1.30-6 zlib1g=1.2.11-1"},
    {"debian", "11", "bullseye", 2021,
     "apt=2.2.4 bash=5.1-2 libc6=2.31-13 libssl1.1=1.1.1n-0 tar=1.34-1 zlib1g=1.2.11-2"},
    {"debian", "12", "bookworm", 2023,
     "apt=2.6.1 bash=5.2.15-2 libc6=2.36-9 libssl3=3.0.17-1 tar=1.34-2 zlib1g=1.2.13-1"},
    {"debian", "13", "trixie", 2026, "apt=3.0.3 bash=5.2.37-2 libc6=2.41-12 libssl3=3.5.1-1 tar=1.35-3 zlib1g=1.3.1-1"},
    {"ubuntu", "16.04", "xenial", 2016, "apt=1.2.35 bash=4.3-14 libc6=2.23-0 tar=1.28-2 zlib1g=1.2.8-2"},
    {"ubuntu", "18.04", "bionic", 2018, "apt=1.6.17 bash=4.4.18-2 libc6=2.27-3 tar=1.29b-2 zlib1g=1.2.11-0"},
    {"ubuntu", "20.04", "focal", 2020, "apt=2.0.10 bash=5.0-6 libc6=2.31-0 tar=1.30-7 zlib1g=1.2.11-2"},
    {"ubuntu", "22.04", "jammy", 2022, "apt=2.4.13 bash=5.1-6 libc6=2.35-0 libssl3=3.0.2-0 tar=1.34-1 zlib1g=1.2.13-0"},
    {"ubuntu", "24.04", "noble", 2024,
     "apt=2.8.3 bash=5.2.21-2 libc6=2.39-0 libssl3=3.0.13-0 tar=1.35-3 zlib1g=1.3-3"}};
// Systems whose packages are not listed, and their names in /etc/os-release.
constexpr std::pair<std::string_view, std::string_view> kOtherSystems[] = {
    {"almalinux", "AlmaLinux"}, {"amazonlinux", "Amazon Linux"},        {"centos", "CentOS Linux"},
    {"fedora", "Fedora Linux"}, {"oraclelinux", "Oracle Linux Server"}, {"rockylinux", "Rocky Linux"}};
constexpr int kUsualYear = 2025;  // of an image whose tag says nothing about its age

// VERSION=YEAR: versions of the image before that one were built on the systems of that year.
constexpr std::pair<std::string_view, std::string_view> kApplicationYears[] = {
    {"golang", "1.13=2018 1.17=2020 1.21=2022 1.23=2023"},
    {"httpd", "2.4=2015 2.4.41=2018 2.4.49=2020 2.4.58=2022"},
    {"mariadb", "10.5=2019 11=2022"},
    {"memcached", "1.6=2019 1.6.21=2022"},
    {"mongo", "4.4=2018 6=2020 7=2022"},
    {"mysql", "8=2019"},
    {"nginx", "1.13=2016 1.17=2018 1.21=2020 1.25=2022 1.27=2023 1.28=2024"},
    {"node", "12=2018 16=2020 20=2022 22=2023"},
    {"php", "7.3=2018 8=2020 8.2=2022"},
    {"postgres", "12=2018 14=2020 16=2022"},
    {"python", "3.6=2018 3.8=2020 3.11=2022 3.13=2023"},
    {"redis", "5=2018 6.2=2020 7.2=2022 7.4=2023"},
    {"ruby", "2.6=2018 3=2020 3.2=2022"},
    {"tomcat", "9=2019 10=2022"}};

// "v1.27.3-alpine" -> "1.27.3"
std::string_view leading_version(std::string_view tag) {
  if (tag.starts_with('v')) tag.remove_prefix(1);
  return tag.substr(0, tag.find_first_not_of("0123456789."));
}

// A short version stands for the newest one that begins with it.
bool is_before_release(std::string_view version, std::string_view other) {
  return !version.empty() && is_older_release(fmt::format("{}.999", version), other);
}

int year_of_application(std::string_view name, std::string_view version) {
  for (const auto& [application, years] : kApplicationYears) {
    if (application != name) continue;
    for (const auto step : split(years, ' ')) {
      if (is_before_release(version, split(step, '=').front())) return leading_number<int>(split(step, '=').back());
    }
  }
  return kUsualYear;
}

// `version` is that of the system, if the tag has it.
const SystemRelease* find_system_release(std::string_view system, std::string_view tag, std::string_view version,
                                         int year) {
  const SystemRelease* found = nullptr;
  for (const SystemRelease& row : kSystemReleases) {
    if (row.system != system) continue;
    if (!row.code_name.empty() && tag.contains(row.code_name)) return &row;
    const bool fits = version.empty() ? row.year <= year : !is_before_release(version, row.version);
    if (found == nullptr || fits) found = &row;
  }
  return found;
}

// Whether the name or the tag settles what an image contains.
bool is_dated_image(const KnownImage& image, std::string_view name, std::string_view tag, const ImageRelease& release) {
  if (name == "alpine" || name == "debian" || name == "ubuntu") return true;
  if (name == "amazonlinux" || name == "busybox" || name == "centos") return true;
  if (std::string_view(image.name).starts_with("registry.k8s.io/") && release.system.empty()) return true;
  if (tag.contains("alpine3.") || (!release.code_name.empty() && tag.contains(release.code_name))) return true;
  return std::ranges::any_of(kApplicationYears, [name](const auto& row) { return row.first == name; });
}

}  // namespace

bool is_older_release(std::string_view version, std::string_view other) {
  const auto parts = [](std::string_view text) {
    std::vector<std::int64_t> numbers;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] >= 'a' && text[i] <= 'z') numbers.push_back(text[i]);
      if (is_digit(text[i]) && (i == 0 || !is_digit(text[i - 1])))
        numbers.push_back(leading_number<std::int64_t>(text.substr(i)));
    }
    return numbers;
  };
  return parts(version) < parts(other);
}

std::optional<ImageRelease> release_of_image(std::string_view image) {
  const KnownImage* known = find_known_image(image);
  if (known == nullptr) return std::nullopt;
  const std::string tag = image_tag(image);
  const std::string name = short_image_name(known->name);
  ImageRelease release;
  if (known->programs.contains("apt")) release.system = name == "ubuntu" ? "ubuntu" : "debian";
  if (known->programs.contains("apk")) release.system = "alpine";
  std::string_view version = name == release.system ? leading_version(tag) : "";
  if (const auto at = tag.find("alpine"); at != std::string::npos)
    version = leading_version(std::string_view(tag).substr(at + 6));
  if (const auto* row =
          find_system_release(release.system, tag, version, year_of_application(name, leading_version(tag)))) {
    const bool is_short = std::string(row->version).starts_with(std::string(version) + ".");
    release.version = version.empty() || is_short ? row->version : version;
    if (release.version.starts_with(row->version)) release.code_name = row->code_name;
    if (release.system == "alpine" && std::ranges::count(release.version, '.') == 1) release.version += ".0";
    for (const auto entry : split(row->packages, ' ')) {
      for (const auto package : split(split(entry, '=').front(), ','))
        release.packages.push_back({std::string(package), std::string(split(entry, '=').back())});
    }
  }
  if (name != release.system)
    release.packages.push_back({name, std::string(leading_version(tag).empty() ? tag : leading_version(tag))});
  for (const auto& [system, title] : kOtherSystems) {
    if (system != name || leading_version(tag).empty()) continue;
    release.system = system;
    release.version = leading_version(tag);
  }
  release.is_guessed = !is_dated_image(*known, name, tag, release);
  std::ranges::sort(release.packages, {}, &ImagePackage::name);
  return release;
}

std::string ImageRelease::os_release() const {
  for (const auto& [other, title] : kOtherSystems) {
    if (other == system)
      return fmt::format("NAME=\"{0}\"\nID={1}\nVERSION_ID=\"{2}\"\nPRETTY_NAME=\"{0} {2}\"\n", title, system, version);
  }
  if (system == "alpine") {
    return fmt::format("NAME=\"Alpine Linux\"\nID=alpine\nVERSION_ID={}\nPRETTY_NAME=\"Alpine Linux v{}\"\n", version,
                       version.substr(0, version.rfind('.')));
  }
  if (system == "ubuntu") {
    return fmt::format(
        "PRETTY_NAME=\"Ubuntu {0}{1}\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"{0}\"\nVERSION_CODENAME={2}\n"
        "ID=ubuntu\nID_LIKE=debian\n",
        version, code_name.empty() ? "" : " LTS", code_name);
  }
  return fmt::format(
      "PRETTY_NAME=\"Debian GNU/Linux {0}{1}\"\nNAME=\"Debian GNU/Linux\"\nVERSION_ID=\"{2}\"\nID=debian\n",
      version.substr(0, version.find('.')), code_name.empty() ? "" : " (" + code_name + ")",
      version.substr(0, version.find('.')));
}

}  // namespace kubeloop::kubelet_sim
