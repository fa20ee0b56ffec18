// Runs jobs in forked workers, and brings their results back as plain structs. Both sides are the same program, so the
// bytes need no version, and are never stored.
#pragma once
#include <boost/pfr/core.hpp>

#include <cstring>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/invariant.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// Writes values to `bytes`, or reads them from there. All fields of an aggregate travel. Any other struct needs a
// function carry_fields(WorkerMessage&, T&) in its namespace.
struct WorkerMessage {
  std::string bytes;
  bool is_read = false;
  std::size_t offset = 0;

  template <class T>
  void carry(T& value) {
    if constexpr (std::is_trivially_copyable_v<T>) {
      carry_bytes(static_cast<void*>(&value), sizeof value);
    } else if constexpr (requires { carry_fields(*this, value); }) {
      carry_fields(*this, value);
    } else if constexpr (requires { value.valueless_by_exception(); }) {
      carry_alternative(value, carried(value.index()));
    } else if constexpr (std::is_same_v<T, std::string>) {
      value.resize(carried(value.size()));
      carry_bytes(value.data(), value.size());
    } else if constexpr (std::is_same_v<T, nlohmann::json>) {
      std::string text = carried(is_read ? "" : value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
      if (is_read) value = nlohmann::json::parse(text);
    } else if constexpr (std::is_same_v<T, Status>) {
      value = Status{carried(value.code()), carried(std::string(value.reason())),
                     carried(std::string(value.message()))};
    } else if constexpr (requires { value.use_count(); }) {
      if (!carried(value != nullptr)) return;
      using Target = std::remove_const_t<typename T::element_type>;
      value = std::make_shared<Target>(carried(is_read ? Target() : *value));
    } else if constexpr (requires { value.has_value(); }) {
      if (carried(value.has_value())) value = carried(value.value_or(typename T::value_type()));
    } else if constexpr (requires { typename T::mapped_type; }) {
      const auto items =
          carried(std::vector<std::pair<typename T::key_type, typename T::mapped_type>>(value.begin(), value.end()));
      value = T(items.begin(), items.end());
    } else if constexpr (requires { typename T::key_type; }) {
      const auto items = carried(std::vector<typename T::key_type>(value.begin(), value.end()));
      value = T(items.begin(), items.end());
    } else if constexpr (requires { value.begin(); }) {
      value.resize(carried(value.size()));
      for (auto& item : value) carry(item);
    } else if constexpr (requires { typename T::first_type; }) {
      carry(value.first);
      carry(value.second);
    } else {
      boost::pfr::for_each_field(value, [this](auto& field) { this->carry(field); });
    }
  }

 private:
  template <class T>
  T carried(T value) {
    carry(value);
    return value;
  }

  template <std::size_t kIndex = 0, class Variant>
  void carry_alternative(Variant& value, std::size_t index) {
    if (index == kIndex) return carry(is_read ? value.template emplace<kIndex>() : std::get<kIndex>(value));
    if constexpr (kIndex + 1 < std::variant_size_v<Variant>) carry_alternative<kIndex + 1>(value, index);
  }

  void carry_bytes(void* data, std::size_t size) {
    if (!is_read) {
      bytes.append(static_cast<const char*>(data), size);
      return;
    }
    must_hold(offset + size <= bytes.size(), "a worker's message is whole");
    std::memcpy(data, bytes.data() + offset, size);
    offset += size;
  }
};

struct WorkerSettings {
  int workers = 0;                                                                              // 0: one for each core
  std::function<bool()> has_quit;                                                               // may be null
  std::function<void(const std::string& what, std::size_t done, std::size_t all)> on_progress;  // may be null
};

// Each job gets a new process. `on_result` is called in any order, with an error if the process has died.
Result<void> run_message_jobs(const WorkerSettings& settings, const std::string& what, std::size_t count,
                              const std::function<void(std::size_t, WorkerMessage&)>& work,
                              const std::function<void(std::size_t, Result<WorkerMessage>)>& on_result);

// Gives `take` the results in the order of the jobs, until it returns false or the user quits. So what it gets does not
// depend on the number of workers.
template <class Value>
Result<void> take_results_in_order(WorkerSettings settings, const std::string& what, std::size_t count,
                                   const std::function<Result<Value>(std::size_t)>& work,
                                   const std::function<bool(Result<Value>)>& take) {
  struct Answer {
    Value value{};
    std::optional<Status> error{};
  };
  std::map<std::size_t, Answer> early;
  std::size_t next = 0;
  bool goes_on = true;
  settings.has_quit = [&goes_on, has_quit = settings.has_quit] { return !goes_on || (has_quit && has_quit()); };
  const auto write = [&work](std::size_t job, WorkerMessage& message) {
    Result<Value> result = work(job);
    Answer answer = result ? Answer{std::move(*result)} : Answer{.error = result.error()};
    message.carry(answer);
  };
  const auto read = [&](std::size_t job, Result<WorkerMessage> message) {
    if (message) message->carry(early[job]);
    if (!message) early[job].error = message.error();
    for (; goes_on && early.contains(next); early.erase(next++)) {
      Answer& answer = early[next];
      goes_on = take(answer.error ? Result<Value>(failure(*answer.error)) : std::move(answer.value));
    }
  };
  return run_message_jobs(settings, what, count, write, read);
}

// Returns the results in the order of the jobs. A job that has not run, because the user has quit, has an error.
template <class Value>
Result<std::vector<Result<Value>>> results_of_workers(const WorkerSettings& settings, const std::string& what,
                                                      std::size_t count,
                                                      const std::function<Result<Value>(std::size_t)>& work) {
  std::vector<Result<Value>> results;
  const auto done = take_results_in_order<Value>(settings, what, count, work, [&results](Result<Value> result) {
    results.push_back(std::move(result));
    return true;
  });
  if (!done) return failure(done.error());
  results.resize(count, Result<Value>(failure(500, "Interrupted", "interrupted")));
  return results;
}

}  // namespace kubeloop::simulator
