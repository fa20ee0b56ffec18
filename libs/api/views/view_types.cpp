// The tables by which views are filled: those of the plain types, and the lookup of a struct's members.
#include <bit>
#include <string>

#include "libs/api/codec/view.hpp"
#include "libs/api/views/node.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::api {
namespace {

// `key` is not empty.
std::size_t member_hash(std::string_view key) {
  return key.size() * 7 + static_cast<std::size_t>(key.front()) * 3 + static_cast<std::size_t>(key.back());
}

template <class Text>
const ViewType& text_view_type() {
  static const ViewType kType{
      .string = [](void* at, std::string_view value) { *static_cast<Text*>(at) = Text(value); },
      // Quantities and IntOrStrings can be numbers in JSON.
      .integer = [](void* at, std::int64_t value) { *static_cast<Text*>(at) = std::to_string(value); }};
  return kType;
}

}  // namespace

ViewType::Slot ViewType::member(void* at, std::string_view key) const {
  if (key.empty()) return {};
  if (entry) return entry(at, key);
  for (std::size_t place = member_hash(key);; ++place) {
    const Member& one = members[place & (members.size() - 1)];
    if (!one.type) return {};
    if (one.key == key) return {&one.type(), static_cast<char*>(at) + one.offset, one.is_detail};
  }
}

ViewType ViewType::of_struct(std::initializer_list<Member> members, std::string_view details) {
  ViewType type;
  type.members.resize(std::bit_ceil(2 * members.size() + 1));
  const std::size_t mask = type.members.size() - 1;
  const std::string spaced_details = " " + std::string(details);
  for (Member one : members) {
    if (one.key.ends_with('_')) one.key.remove_suffix(1);
    one.is_detail = spaced_details.contains(" " + std::string(one.key) + " ");
    std::size_t place = member_hash(one.key);
    while (type.members[place & mask].type) ++place;
    type.members[place & mask] = one;
  }
  return type;
}

namespace view_detail {

template <>
const ViewType& view_type<std::string>() {
  return text_view_type<std::string>();
}

template <>
const ViewType& view_type<SharedText>() {
  return text_view_type<SharedText>();
}

template <>
const ViewType& view_type<RawJson>() {
  static const ViewType kType{.is_raw = true};
  return kType;
}

template <>
const ViewType& view_type<std::int64_t>() {
  static const ViewType kType{.integer = [](void* at, std::int64_t value) { *static_cast<std::int64_t*>(at) = value; }};
  return kType;
}

template <>
const ViewType& view_type<bool>() {
  static const ViewType kType{.boolean = [](void* at, bool value) { *static_cast<bool*>(at) = value; }};
  return kType;
}

template const ViewType& view_type<ObjectMeta>();
template const ViewType& view_type<Node>();
template const ViewType& view_type<Pod>();
template const ViewType& view_type<PodSpec>();

}  // namespace view_detail
}  // namespace kubeloop::api
