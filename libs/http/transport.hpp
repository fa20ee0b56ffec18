// How a component sends requests to the API server. HttpTransport (http_transport.hpp) uses the network.
// DirectTransport and WireTransport (wire_transport.hpp) stay within the process, work in virtual time and can be
// disconnected.
#pragma once
#include <functional>
#include <memory>

#include "libs/base/result.hpp"
#include "libs/http/message.hpp"

namespace kubeloop::http {

using Handler = std::function<awaitable<Response>(Request)>;

class Transport {
 public:
  virtual ~Transport() = default;
  // Returns the response, which may have any status code, or 503 ServiceUnavailable when the server is unreachable or
  // the connection broke. A streamed response is returned as soon as its header has arrived.
  virtual awaitable<Result<Response>> send(Request request) = 0;
  // Whether Events now wait for each other, to be sent together and in order (libs/client/batching_transport.hpp).
  virtual bool is_gathering() const { return false; }
};

// A transport that the simulator can disconnect.
class CuttableTransport : public Transport {
 public:
  // From now on every request fails, and streams in progress end with an error.
  virtual void cut() = 0;
  virtual void restore() = 0;
};

// Calls the handler directly, without HTTP bytes.
class DirectTransport final : public CuttableTransport {
 public:
  // `latency` is the delay before the request arrives, and again before the response does. `peer` is the identity of
  // the caller.
  DirectTransport(Env env, Handler handler, Peer peer, Duration latency);
  ~DirectTransport() override;

  awaitable<Result<Response>> send(Request request) override;
  void cut() override;
  void restore() override;

 private:
  struct Call;
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::http
