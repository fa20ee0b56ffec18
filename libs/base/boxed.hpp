// Boxed<T>: an optional value that is kept on the heap. For large members that are mostly absent, which would take
// their whole size in every object as a std::optional. Copies are deep.
#pragma once
#include <optional>
#include <utility>

namespace kubeloop {

template <class T>
class Boxed {
 public:
  using value_type = T;

  Boxed() = default;
  Boxed(std::nullopt_t) {}
  Boxed(T value) : value_(new T(std::move(value))) {}
  Boxed(const Boxed& other) : value_(other ? new T(*other) : nullptr) {}
  Boxed(Boxed&& other) noexcept : value_(std::exchange(other.value_, nullptr)) {}
  Boxed& operator=(Boxed other) noexcept {
    std::swap(value_, other.value_);
    return *this;
  }
  ~Boxed() { delete value_; }

  explicit operator bool() const { return value_ != nullptr; }
  bool has_value() const { return value_ != nullptr; }
  const T& operator*() const { return *value_; }
  T& operator*() { return *value_; }
  const T* operator->() const { return value_; }
  T* operator->() { return value_; }
  T value_or(T otherwise) const { return value_ ? *value_ : std::move(otherwise); }

  T& emplace() {
    reset();
    value_ = new T();
    return *value_;
  }
  void reset() { delete std::exchange(value_, nullptr); }

  friend bool operator==(const Boxed& a, const Boxed& b) { return a && b ? *a == *b : !a && !b; }

 private:
  T* value_ = nullptr;  // not a std::unique_ptr, which takes long to instantiate for each T
};

}  // namespace kubeloop
