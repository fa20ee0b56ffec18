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

namespace kubeloop::precompiled {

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
  co_await std::move(task);
}

}  // namespace kubeloop::precompiled
