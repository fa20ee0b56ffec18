// The stores that the contract tests run against: in memory, SQLite in virtual time, SQLite on a disk with its own
// thread, and a real etcd. Also writes of small ConfigMaps.
#pragma once
#include <doctest/doctest.h>

#include <functional>
#include <optional>

#include "apiserver/storage/store.hpp"

namespace kubeloop::apiserver {

std::string map_key(const std::string& name);
// A write of a ConfigMap with data.text.
Write put_map(const std::string& name, Revision expected, const std::string& text = "", std::int64_t expires_at_ms = 0);
Write delete_map(const std::string& name, Revision expected);

// Runs a store for a test. restart() closes and reopens it, as a restart of the process does.
class StoreStage {
 public:
  virtual ~StoreStage() = default;
  virtual Store& store() = 0;
  virtual const Env& env() = 0;
  virtual void restart() = 0;
  virtual void spawn(awaitable<void> task) = 0;
  // Runs until everything that was spawned has ended.
  virtual void finish() = 0;

  template <class T>
  T get(awaitable<T> task) {
    auto value = std::make_shared<std::optional<T>>();
    spawn(keep<T>(std::move(task), value));
    finish();
    REQUIRE(value->has_value());
    return std::move(**value);
  }
  Revision put(const std::string& name, Revision expected, const std::string& text = "") {
    auto result = get(store().commit(put_map(name, expected, text)));
    REQUIRE(result);
    return *result;
  }
  Revision remove(const std::string& name, Revision expected) {
    auto result = get(store().commit(delete_map(name, expected)));
    REQUIRE(result);
    return *result;
  }

 private:
  template <class T>
  static awaitable<void> keep(awaitable<T> task, std::shared_ptr<std::optional<T>> value) {
    auto result = co_await std::move(task);
    value->emplace(std::move(result));
  }
};

// Null, and noted as skipped, without the program etcd.
std::unique_ptr<StoreStage> make_etcd_stage();
std::unique_ptr<StoreStage> make_sqlite_stage();

// Runs the test once for each store, as subcases.
void with_each_store(const std::function<void(StoreStage&)>& test);

}  // namespace kubeloop::apiserver
