// Makes and frees the characters of a SharedText.
#include "libs/base/shared_text.hpp"

#include <array>
#include <functional>

namespace kubeloop {

SharedText::Shared* SharedText::share(std::string_view text) {
  constexpr std::size_t kLongestRemembered = 128, kRemembered = 4096;
  if (text.empty()) return nullptr;
  if (text.size() > kLongestRemembered) return new Shared{1, std::string(text)};
  // Each place has the last text with its hash. No lock is needed, and nothing is searched when a text is freed.
  thread_local std::array<SharedText, kRemembered> recent;
  SharedText& place = recent[std::hash<std::string_view>()(text) % kRemembered];
  if (place != text) {
    place.clear();
    place.shared_ = new Shared{1, std::string(text)};
  }
  place.shared_->owners.fetch_add(1, std::memory_order_relaxed);
  return place.shared_;
}

void SharedText::release(Shared* shared) {
  if (shared->owners.fetch_sub(1, std::memory_order_acq_rel) == 1) delete shared;
}

const std::string& SharedText::nothing() {
  static const std::string kNothing;
  return kNothing;
}

}  // namespace kubeloop
