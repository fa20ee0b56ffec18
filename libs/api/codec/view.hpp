// decode_view<T>() parses JSON directly into a typed view (libs/api/views), without a document. Unknown fields are
// skipped; nulls and values of the wrong type leave the member at its default. A trailing underscore of a member
// (namespace_, operator_) is not part of the JSON key. Shared objects decode each view once: Object::view<T>().
#pragma once
#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/boxed.hpp"
#include "libs/base/result.hpp"
#include "libs/base/shared_text.hpp"

namespace kubeloop::api {

// A member of a view that stays compact JSON text, whatever its value is; "" when absent.
struct RawJson {
  SharedText text;

  bool operator==(const RawJson&) const = default;
};

// How much of an object a reader needs. An outline lacks the members that kDetails names, and so takes less memory.
enum class Depth : std::uint8_t { kWhole, kOutline };

// The members of the view T that its outline lacks, by their JSON keys, each followed by a space.
template <class T>
inline constexpr std::string_view kDetails = "";

// How to fill a C++ type from parse events: one static table for each type. `at` points to the value being filled.
struct ViewType {
  // Where a value goes. A null type means: skip the value.
  struct Slot {
    const ViewType* type = nullptr;
    void* at = nullptr;
    bool is_detail = false;
  };
  struct Member {
    std::string_view key;
    std::ptrdiff_t offset = 0;
    const ViewType& (*type)() = nullptr;
    bool is_detail = false;
  };

  void (*string)(void* at, std::string_view value) = nullptr;
  void (*integer)(void* at, std::int64_t value) = nullptr;
  void (*boolean)(void* at, bool value) = nullptr;
  // Of a map: adds the entry `key`.
  Slot (*entry)(void* at, std::string_view key) = nullptr;
  // Of a list: adds an element; frees the spare room after the last one.
  Slot (*element)(void* at) = nullptr;
  void (*end_list)(void* at) = nullptr;
  // Of an optional: the type of its value, and the function that makes that present.
  const ViewType& (*inner)() = nullptr;
  void* (*fill)(void* at) = nullptr;
  // Of a struct: a hash table, whose size is a power of two.
  std::vector<Member> members;
  // The type is RawJson, which takes the whole value.
  bool is_raw = false;

  bool is_object() const { return entry != nullptr || !members.empty(); }
  // The place of the member `key` of the struct or map at `at`.
  Slot member(void* at, std::string_view key) const;
  // The type of a struct. Each key may end in an underscore.
  static ViewType of_struct(std::initializer_list<Member> members, std::string_view details);
};

// Fills `at` from `text`. 400 when the text is not JSON or is nested deeper than 100 levels.
Result<void> read_view(std::string_view text, const ViewType& type, void* at);
// The same, but faster and only for plain text (PlainJson). False for other text; `at` may then be partly filled.
bool read_plain_view(std::string_view text, const ViewType& type, void* at, Depth depth = Depth::kWhole);
// The same from a parsed document.
void read_document_view(const nlohmann::json& document, const ViewType& type, void* at);

namespace view_detail {

template <class T>
const ViewType& view_type();
template <>
const ViewType& view_type<std::string>();
template <>
const ViewType& view_type<SharedText>();
template <>
const ViewType& view_type<RawJson>();
template <>
const ViewType& view_type<std::int64_t>();
template <>
const ViewType& view_type<bool>();

template <class T>
struct Maker {
  static_assert(boost::describe::has_describe_members<T>::value,
                "a view's member must be described, or a string, integer, bool, optional, vector or map of such");

  template <template <class...> class List, class... M>
  static ViewType of_members(List<M...>) {
    const T example{};
    const auto* begin = reinterpret_cast<const char*>(&example);
    return ViewType::of_struct({{M::name, reinterpret_cast<const char*>(&(example.*M::pointer)) - begin,
                                 &view_type<std::remove_cvref_t<decltype(example.*M::pointer)>>}...},
                               kDetails<T>);
  }
  static ViewType make() { return of_members(boost::describe::describe_members<T, boost::describe::mod_public>()); }
};

template <class Optional>
struct OptionalMaker {
  static_assert(!std::is_same_v<typename Optional::value_type, RawJson>, "an absent RawJson has no text");
  static ViewType make() {
    ViewType type;
    type.inner = &view_type<typename Optional::value_type>;
    type.fill = [](void* at) -> void* {
      auto& value = *static_cast<Optional*>(at);
      return value ? &*value : &value.emplace();
    };
    return type;
  }
};
template <class T>
struct Maker<std::optional<T>> : OptionalMaker<std::optional<T>> {};
template <class T>
struct Maker<Boxed<T>> : OptionalMaker<Boxed<T>> {};

template <class T>
struct Maker<std::vector<T>> {
  static ViewType make() {
    ViewType type;
    type.element = [](void* at) {
      return ViewType::Slot{&view_type<T>(), &static_cast<std::vector<T>*>(at)->emplace_back()};
    };
    type.end_list = [](void* at) { static_cast<std::vector<T>*>(at)->shrink_to_fit(); };
    return type;
  }
};

template <class T>
struct Maker<std::map<std::string, T>> {
  static ViewType make() {
    ViewType type;
    type.entry = [](void* at, std::string_view key) {
      return ViewType::Slot{&view_type<T>(), &(*static_cast<std::map<std::string, T>*>(at))[std::string(key)]};
    };
    return type;
  }
};

template <class T>
const ViewType& view_type() {
  static const ViewType type = Maker<T>::make();
  return type;
}

}  // namespace view_detail

// The view of a parsed document.
template <class T>
T view_of(const nlohmann::json& document) {
  T value{};
  read_document_view(document, view_detail::view_type<T>(), &value);
  return value;
}

template <class T>
Result<T> decode_view(std::string_view text) {
  T value{};
  if (read_plain_view(text, view_detail::view_type<T>(), &value)) return value;
  value = T{};
  auto read = read_view(text, view_detail::view_type<T>(), &value);
  if (!read) return std::unexpected(std::move(read.error()));
  return value;
}

}  // namespace kubeloop::api
