// SharedText: a string that takes the room of one pointer, for members that are empty in most objects or the same in
// many. Its characters never change, so copies share them, and so do equal short texts that one thread has made lately.
// Reads like a const std::string. Threads may share its characters.
#pragma once
#include <fmt/format.h>

#include <atomic>
#include <compare>
#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace kubeloop {

class SharedText {
 public:
  SharedText() = default;
  SharedText(std::string_view text) : shared_(share(text)) {}
  SharedText(const std::string& text) : shared_(share(text)) {}
  SharedText(const char* text) : shared_(share(text)) {}
  SharedText(const SharedText& other) : shared_(other.shared_) {
    if (shared_) shared_->owners.fetch_add(1, std::memory_order_relaxed);
  }
  SharedText(SharedText&& other) noexcept : shared_(std::exchange(other.shared_, nullptr)) {}
  SharedText& operator=(SharedText other) noexcept {
    std::swap(shared_, other.shared_);
    return *this;
  }
  ~SharedText() {
    if (shared_) release(shared_);
  }

  const std::string& str() const { return shared_ ? shared_->text : nothing(); }
  operator const std::string&() const { return str(); }
  operator std::string_view() const { return shared_ ? shared_->text : std::string_view(""); }
  bool empty() const { return shared_ == nullptr; }
  std::size_t size() const { return shared_ ? shared_->text.size() : 0; }
  void clear() { *this = {}; }

  // Templates, so that only a SharedText finds them, and the other side is not made into one.
  template <std::same_as<SharedText> Self, std::convertible_to<std::string_view> Text>
  friend bool operator==(const Self& a, const Text& b) {
    return std::string_view(a) == std::string_view(b);
  }
  template <std::same_as<SharedText> Self, std::convertible_to<std::string_view> Text>
  friend std::strong_ordering operator<=>(const Self& a, const Text& b) {
    return std::string_view(a) <=> std::string_view(b);
  }
  template <std::convertible_to<std::string_view> A, std::convertible_to<std::string_view> B>
    requires std::same_as<A, SharedText> || std::same_as<B, SharedText>
  friend std::string operator+(const A& a, const B& b) {
    return std::string(std::string_view(a)).append(std::string_view(b));
  }

 private:
  struct Shared {
    std::atomic<std::size_t> owners;
    const std::string text;
  };
  static Shared* share(std::string_view text);
  static void release(Shared* shared);
  static const std::string& nothing();

  Shared* shared_ = nullptr;  // null for ""
};

}  // namespace kubeloop

template <>
struct fmt::formatter<kubeloop::SharedText> : fmt::formatter<fmt::string_view> {
  template <class Context>
  auto format(const kubeloop::SharedText& text, Context& context) const {
    return fmt::formatter<fmt::string_view>::format(text.str(), context);
  }
};
