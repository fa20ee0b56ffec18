// The overloads of an environment, by the name of their function.
#pragma once
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/cel/overload.hpp"

namespace kubeloop::cel {

class FunctionTable {
 public:
  void add(std::vector<Overload> overloads) {
    for (Overload& overload : overloads) by_name_[overload.function].push_back(std::move(overload));
  }

  // In the order in which they were added, which is the order in which a run tries them. Empty for an unknown name.
  std::span<const Overload> find(std::string_view function) const {
    const auto found = by_name_.find(function);
    if (found == by_name_.end()) return {};
    return found->second;
  }

 private:
  std::map<std::string, std::vector<Overload>, std::less<>> by_name_;
};

}  // namespace kubeloop::cel
