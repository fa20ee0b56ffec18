// Finds the images of containers, volumes and nodes, and replaces an invalid host or digest by a hash of it.
#include "features/scheduling/import/redacted_images.hpp"

#include "libs/base/crypto/encoding.hpp"
#include "libs/os/images/reference.hpp"

namespace kubeloop::simulator {
namespace {

void repair_image_name(std::string& image) {
  constexpr std::size_t kHostDigits = 12;
  if (kubelet_sim::is_image_reference(image)) return;
  std::string repaired = image;
  if (const auto at = image.find('@'); at != std::string::npos)
    repaired = image.substr(0, at) + "@sha256:" + crypto::sha256_hex(image.substr(at));
  if (const auto slash = repaired.find('/'); slash != std::string::npos && repaired.find(':') < slash)
    repaired.replace(0, slash, crypto::sha256_hex(repaired.substr(0, slash)).substr(0, kHostDigits) + ".io");
  if (kubelet_sim::is_image_reference(repaired)) image = std::move(repaired);
}

void repair_images_below(nlohmann::json& value, bool is_image) {
  if (value.is_string() && is_image) repair_image_name(value.get_ref<std::string&>());
  if (!value.is_structured()) return;
  for (const auto& [key, inner] : value.items())
    repair_images_below(inner, is_image || key == "image" || key == "images");
}

}  // namespace

void repair_redacted_images(nlohmann::json& object) {
  repair_images_below(object, false);
}

}  // namespace kubeloop::simulator
