// Transports that report every response of the hub and every watch event to an Observer. Data passes unchanged and in
// the same pieces. Only what the caller receives is reported: not a response that was lost on the way.
#pragma once
#include <cstdint>
#include <memory>

#include "clusters/observe/observer.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

class ObservedTransport final : public http::Transport {
 public:
  // All arguments must outlive the transport and its streams. `last_stream` is shared by all transports of a run.
  ObservedTransport(http::Transport& inner, Observer& observer, const Clock& clock, std::uint64_t& last_stream);

  // Reports every line of a watch of plain JSON objects. Watches of Tables, metadata or protobuf, with
  // sendInitialEvents or on the old /watch/ paths are not reported. The observer gets the body of an answer only for
  // writes.
  awaitable<Result<http::Response>> send(http::Request request) override;

 private:
  http::Transport& inner_;
  Observer& observer_;
  const Clock& clock_;
  std::uint64_t& last_stream_;
};

// A component's connection whose traffic is reported to the observer.
class ObservedLink final : public http::CuttableTransport {
 public:
  ObservedLink(std::unique_ptr<http::CuttableTransport> link, Observer& observer, const Clock& clock,
               std::uint64_t& last_stream)
      : link_(std::move(link)), observed_(*link_, observer, clock, last_stream) {}

  awaitable<Result<http::Response>> send(http::Request request) override { return observed_.send(std::move(request)); }
  void cut() override { link_->cut(); }
  void restore() override { link_->restore(); }

 private:
  std::unique_ptr<http::CuttableTransport> link_;
  ObservedTransport observed_;
};

}  // namespace kubeloop::simulator
