// The heavy headers that most files use, compiled once as a precompiled header (cmake/precompile.cmake). No file may
// rely on it: each file includes what it uses.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/io_context.hpp>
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

#include "libs/base/cancellable.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/base/task_group.hpp"

#ifdef __clang__  // g++ would instantiate these templates again in every unit
namespace kubeloop::precompiled {

template <std::size_t Length>
inline constexpr char kLiteral[Length] = {};

// Each length of a literal is a type of its own, for which nlohmann::json examines all its conversions.
template <class Json, std::size_t... Lengths>
void use_literals(std::index_sequence<Lengths...>) {
  (Json({{kLiteral<Lengths + 1>, 0}}), ...);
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

template <class T>
void use_copies_of(const T& value) {
  std::vector<T> list = {value};
  list.push_back(T(value));
  list.insert(list.end(), list.cbegin(), list.cend());
  list = std::vector<T>(list);
  Result<T> result = value;
  result = Result<T>(failure(Status()));
}

// Instantiates the copying and moving of these structs, so that units need not compile that again.
template <class... Types>
void use_copies() {
  (use_copies_of(Types{}), ...);
}

inline void use_texts(const std::string& text, std::string_view view, std::vector<std::string> list,
                      std::set<std::string> set, std::vector<std::string_view> views) {
  list.push_back(fmt::format("{} {} {} {}", fmt::join(list, ""), fmt::join(std::as_const(list), ""), fmt::join(set, ""),
                             fmt::join(views, "")));
  list.emplace_back();
  list.emplace_back(view);
  list.insert(list.end(), list.begin(), list.end());
  list.insert(list.end(), list.cbegin(), list.cend());
  list.insert(list.begin(), text);
  list.erase(list.begin(), list.erase(list.begin()));
  list = {set.begin(), set.end()};
  set = {list.begin(), list.end()};
  set.insert(std::string(text));
  set = std::set(set);
  views.push_back(view);
  views.push_back(text);
  list = {views.begin(), views.end()};
  std::erase(list, text);
  (void)(std::ranges::count(list, text) + std::ranges::count(std::as_const(list), text) +
         std::ranges::count(std::as_const(list), view) + std::ranges::count(std::as_const(views), view));
  (void)(std::span<const std::string>(list).size() + std::span<const std::string_view>(views).size());
}

inline void use_tasks(Env& env, boost::asio::io_context& context) {
  env.executor = context.get_executor();
  (void)with_deadline<bool>(env, {}, {});
  (void)with_deadline<Result<std::string>>(env, {}, {});
}

template <class Json>
void use_json(const std::string& text, std::string_view view, std::map<std::string, std::string>& map,
              std::vector<std::string>& list) {
  Json json = {Json::parse(text), Json::parse(view), Json::parse(""), map, list, text, view, 1, true, 1.0,
               std::int64_t(1),   text.size()};
  json = {std::string(text), list[0], text.c_str(), std::as_const(list), std::as_const(map), std::vector(list)};
  json["key"] = json[text] = json.at("key") == Json::object() && json.contains("key");
  json[view] = json == "text" || json == 1 || json == text || json == true;
  json.push_back(Json::array({json.value("key", ""), json.value("key", 0), json.value("key", json), json.dump()}));
  json.push_back({json, json});
  json.update(json);
  for (const auto& item : json.items()) json.erase(item.value().template get<std::string>());
  for (const auto& item : std::as_const(json).items()) json[item.key()] = item.value().template get<std::int64_t>();
  std::vector<Json>().push_back(*std::as_const(json).find("key"));
  use_literals<Json>(std::make_index_sequence<32>());
}

// Never called. The templates that it uses are instantiated once, here, instead of in every unit.
inline boost::asio::awaitable<void> use_common_templates(const std::string& text, std::string_view view,
                                                         boost::asio::awaitable<void> task) {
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
  use_json<nlohmann::json>(text, view, map, list);
  use_json<nlohmann::ordered_json>(text, view, map, list);
  nlohmann::json json;
  json = {json < std::int64_t(1), json < 1, json.contains(text), view.starts_with(view), view.ends_with("text")};
  json = {std::ranges::count(json, json), std::ranges::count(std::as_const(json), json), nlohmann::ordered_json(json)};
  use_in_containers(text);
  use_in_containers(json);
  use_in_containers(std::int64_t(1));
  use_in_containers(true);
  use_in_containers(1);
  use_in_containers(text.size());
  use_in_containers(list);
  (void)use_value<Result<void>>({}, {});
  co_await std::move(task);
}

}  // namespace kubeloop::precompiled
#endif
