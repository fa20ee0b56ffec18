// Declares the variable `device`, and makes its values.
#include "libs/cel/device_selector.hpp"

#include <array>
#include <map>
#include <utility>
#include <vector>

#include "libs/cel/values/representation.hpp"

namespace kubeloop::cel {
namespace {

// With the sizes that ResourceSlices allow, from which the cost is estimated.
TypePtr make_device_type(bool has_shared_devices) {
  constexpr std::uint64_t kMaxEntries = 32;
  constexpr std::uint64_t kMaxDomainLength = 63;
  constexpr std::uint64_t kMaxNameLength = 32;
  constexpr std::uint64_t kMaxValueLength = 64;
  auto by_domain_and_name = [](TypePtr value) {
    auto by_name = map_type(string_type(kMaxNameLength), std::move(value), kMaxEntries);
    return map_type(string_type(kMaxDomainLength), std::move(by_name), kMaxEntries);
  };
  Type attribute = *dyn_type();
  attribute.max_size = kMaxValueLength;
  const auto driver = string_type(kMaxDomainLength), attributes = by_domain_and_name(share(std::move(attribute))),
             capacity = by_domain_and_name(opaque_type("kubernetes.Quantity"));
  constexpr const char* kName = "kubernetes.DRADevice";
  if (!has_shared_devices) {
    return object_type(kName, {{"driver", driver}, {"attributes", attributes}, {"capacity", capacity}});
  }
  return object_type(kName, {{"driver", driver},
                             {"attributes", attributes},
                             {"capacity", capacity},
                             {"allowMultipleAllocations", bool_type()}});
}

// A program that calls one function with the variable `text`.
Program reader_program(std::string_view call) {
  return Environment::standard().with_variable("text", string_type()).compile(call).value();
}

Value read_with(const Program& reader, const std::string& text) {
  const std::array variables = {Value::string(text)};
  return reader.run(variables).value;
}

Value value_of_entry(const api::DeviceAttribute& attribute) {
  static const Program kSemver = reader_program("semver(text)");
  if (attribute.int_) return Value::integer(*attribute.int_);
  if (attribute.bool_) return Value::boolean(*attribute.bool_);
  return attribute.version ? read_with(kSemver, *attribute.version) : Value::string(attribute.string.value_or(""));
}

Value value_of_entry(const api::DeviceCapacity& capacity) {
  static const Program kQuantity = reader_program("quantity(text)");
  return read_with(kQuantity, capacity.value);
}

// A map of maps, in which an unknown domain is empty instead of an error.
template <class Entry>
Value entries_by_domain(const std::string& driver, const std::map<std::string, Entry>& entries) {
  using Pairs = std::vector<std::pair<Value, Value>>;
  std::map<std::string, Pairs> domains;
  for (const auto& [name, entry] : entries) {
    const auto slash = name.find('/');
    const bool has_domain = slash != std::string::npos;
    domains[has_domain ? name.substr(0, slash) : driver].emplace_back(
        Value::string(has_domain ? name.substr(slash + 1) : name), value_of_entry(entry));
  }
  Pairs outer;
  for (auto& [domain, inner] : domains) outer.emplace_back(Value::string(domain), Value::map(std::move(inner)));
  Value out = Value::map(std::move(outer));
  Representation::map(out).has_empty_default = true;
  return out;
}

}  // namespace

std::expected<Program, CompileError> compile_device_selector(std::string_view expression, bool has_shared_devices) {
  static const auto kPlain = Environment::standard().with_variable("device", make_device_type(false));
  static const auto kShared = Environment::standard().with_variable("device", make_device_type(true));
  return (has_shared_devices ? kShared : kPlain).compile(expression, {.has_bind = true});
}

Value device_value(const std::string& driver, const api::Device& device) {
  return Value::map({{Value::string("driver"), Value::string(driver)},
                     {Value::string("allowMultipleAllocations"), Value::boolean(device.allowMultipleAllocations)},
                     {Value::string("attributes"), entries_by_domain(driver, device.attributes)},
                     {Value::string("capacity"), entries_by_domain(driver, device.capacity)}});
}

}  // namespace kubeloop::cel
