// What kubeloop uses of libstdc++ on Linux, and Emscripten's libc++ 19 lacks. The compiler includes this before every
// source of the WebAssembly build, so that no other file has to know the platform.
#pragma once
#include <version>
// The iterators of std::array and std::string_view are then pointers. No function of the compiled libc++ takes one.
#undef _LIBCPP_ABI_USE_WRAP_ITER_IN_STD_ARRAY
#undef _LIBCPP_ABI_USE_WRAP_ITER_IN_STD_STRING_VIEW

#include <charconv>
#include <memory>
#include <type_traits>
#include <utility>

// NOLINTBEGIN(bugprone-std-namespace-modification,cert-dcl58-cpp): the names must be those of the standard
namespace std {

#ifndef __cpp_lib_move_only_function
template <class Signature>
class move_only_function;

template <class R, class... Arguments>
class move_only_function<R(Arguments...)> {
 public:
  move_only_function() = default;
  move_only_function(nullptr_t) {}
  template <class F>
    requires(!is_same_v<decay_t<F>, move_only_function> && is_invocable_r_v<R, decay_t<F>&, Arguments...>)
  move_only_function(F&& function) : held_(new Holder<decay_t<F>>(std::forward<F>(function))) {}

  R operator()(Arguments... arguments) { return held_->call(std::forward<Arguments>(arguments)...); }
  explicit operator bool() const { return held_ != nullptr; }
  bool operator==(nullptr_t) const { return !held_; }

 private:
  struct Callable {
    virtual ~Callable() = default;
    virtual R call(Arguments... arguments) = 0;
  };
  template <class F>
  struct Holder final : Callable {
    explicit Holder(F given) : function(std::move(given)) {}
    R call(Arguments... arguments) override { return static_cast<R>(function(std::forward<Arguments>(arguments)...)); }
    F function;
  };

  unique_ptr<Callable> held_;
};
#endif

#ifdef __EMSCRIPTEN__
// On Linux, int64_t is long. Here it is long long, which has the same size but is another type.
template <class A, class B>
concept are_twin_integers = is_integral_v<A> && is_integral_v<B> && !is_same_v<A, B> && sizeof(A) == sizeof(B) &&
                            is_signed_v<A> == is_signed_v<B>;

template <class A, are_twin_integers<A> B>
constexpr A min(const A& a, const B& b) {
  return b < a ? b : a;
}

template <class A, are_twin_integers<A> B>
constexpr A max(const A& a, const B& b) {
  return a < b ? b : a;
}
#endif

#ifndef __cpp_lib_to_chars
// Without the formats `scientific` and `hex`.
from_chars_result from_chars(const char* first, const char* last, double& value,
                             chars_format format = chars_format::general);

inline from_chars_result from_chars(const char* first, const char* last, float& value) {
  double wide = value;
  const from_chars_result result = from_chars(first, last, wide);
  value = static_cast<float>(wide);
  return result;
}
#endif

}  // namespace std
// NOLINTEND(bugprone-std-namespace-modification,cert-dcl58-cpp)
