// The release of Linux in a known image, by its tag, and a few of its packages. The versions are plausible for the
// release, and not those of the real image. Pure functions.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::kubelet_sim {

struct ImagePackage {
  std::string name;
  std::string version;
};

struct ImageRelease {
  std::string system;   // "alpine", "debian", "centos"; "" if it has none, or that is not known
  std::string version;  // "3.16.1", "12", "24.04"
  std::string code_name;
  std::vector<ImagePackage> packages;  // also the image's own program
  bool is_guessed = false;             // neither the name nor the tag says how old its packages are

  std::string os_release() const;  // the text of /etc/os-release
};

// `image` is a name with its tag. Nothing for an unknown image.
std::optional<ImageRelease> release_of_image(std::string_view image);

// Compares the numbers in two versions, from the left: "1.9" is older than "1.10-r0". Letters count by the alphabet.
bool is_older_release(std::string_view version, std::string_view other);

}  // namespace kubeloop::kubelet_sim
