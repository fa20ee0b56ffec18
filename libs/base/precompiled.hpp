// The heavy headers that most files use, compiled once as a precompiled header (cmake/compile.cmake). No file may rely
// on it: each file includes what it uses.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/describe.hpp>
#include <boost/mp11.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <deque>
#include <expected>
#include <filesystem>
#include <fstream>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <variant>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::precompiled {

template <std::size_t Length>
inline constexpr char kLiteral[Length] = {};

// Each length of a literal is a type of its own, for which nlohmann::json examines all its conversions.
template <std::size_t... Lengths>
void use_literals(std::index_sequence<Lengths...>) {
  (nlohmann::json({{kLiteral<Lengths + 1>, 0}}), ...);
}

template <class T>
awaitable<T> use_value(awaitable<T> task, const T& value) {
  T copy = value;
  copy = value;
  copy = co_await std::move(task);
  co_return copy;
}

template <class T>
void use_in_containers(const T& value) {
  std::optional<T> maybe = value;
  maybe = std::optional<T>(maybe);
  maybe = value;
  std::vector<T> list = {value};
  list.push_back(T(value));
  list = std::vector<T>(list);
  std::map<std::string, T> map;
  map.erase(map.emplace(std::string(), map[std::string()]).first);
  map = std::map<std::string, T>(map);
  std::shared_ptr<const T> shared = std::make_shared<T>(value);
  Result<T> result = failure(Status());
  result = value;
  (void)use_value<T>({}, value);
  (void)use_value<Result<T>>({}, result);
}

// Never called. The templates that it uses are instantiated once, here, instead of in every unit.
inline boost::asio::awaitable<void> use_common_templates(const std::string& text, std::string_view view,
                                                         boost::asio::awaitable<void> task) {
  using Json = nlohmann::json;
  std::map<std::string, std::string> map = {{text, text}};
  std::set<std::string> set = {text};
  std::vector<std::string> list = {text};
  map[text] = map["key"] = fmt::format("{} {} {} {} {} {}", text, view, 1, text.size(), std::int64_t(1), 1.0);
  map.erase(text);
  set.insert(text);
  set.erase(text);
  list.push_back(text);
  list.push_back("item");
  list = std::vector(list);
  map = std::map(map);
  std::ranges::sort(list);
  Json json = {Json::parse(text), Json::parse(view), Json::parse(""), map, list, text, view, 1, true, 1.0,
               std::int64_t(1),   text.size()};
  json["key"] = json[text] = json.at("key") == Json::object() && json.contains("key");
  json.push_back(Json::array({json.value("key", ""), json.value("key", 0), json.value("key", json), json.dump()}));
  for (const auto& item : json.items()) json.erase(item.value().get<std::string>());
  std::vector<Json>().push_back(*std::as_const(json).find("key"));
  use_literals(std::make_index_sequence<32>());
  use_in_containers(text);
  use_in_containers(json);
  use_in_containers(std::int64_t(1));
  use_in_containers(true);
  (void)use_value<Result<void>>({}, {});
  co_await std::move(task);
}

}  // namespace kubeloop::precompiled
