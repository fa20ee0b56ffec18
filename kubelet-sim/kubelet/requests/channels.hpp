// The streams between `kubectl exec` and a container: input, output and errors of the command, its final status, and
// the size of the terminal. They share one connection, as messages of a WebSocket or as streams of SPDY. Pure: bytes
// in, bytes out.
#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/http/message.hpp"

namespace kubeloop::kubelet_sim {

enum class Channel : std::uint8_t { kInput = 0, kOutput = 1, kErrors = 2, kStatus = 3, kSize = 4, kEdit = 5 };

struct ChannelInput {
  Channel channel = Channel::kInput;
  std::string bytes;
  bool is_end = false;  // nothing more comes
};

class Channels {
 public:
  virtual ~Channels() = default;
  // Takes bytes from the client. Appends to `replies` what the protocol answers by itself.
  virtual std::vector<ChannelInput> read(std::string_view bytes, std::string& replies) = 0;
  // Whether the client can receive: it has opened all streams.
  virtual bool is_open() const = 0;
  // The client has closed the connection, or broken the protocol.
  virtual bool is_closed() const = 0;
  // Writes what the protocol sends before any output.
  virtual void begin(std::string& out) = 0;
  virtual void write(Channel channel, std::string_view bytes, std::string& out) = 0;
  virtual void ping(std::string& out) = 0;
  // Writes the final status, a Status as JSON, and ends all streams.
  virtual void finish(std::string_view status, std::string& out) = 0;
};

// What the client asked for.
struct ChannelRequest {
  bool has_input = false, has_output = false, has_errors = false, has_terminal = false;
  bool is_console = false, has_editor = false;  // of `kubeloop ssh` (terminal/user_terminal.hpp)
};

// Chooses the protocol and sets the headers of the answer 101. Null when the client offers none that we know;
// `response` is then the refusal.
std::unique_ptr<Channels> open_channels(const http::Headers& headers, const ChannelRequest& wanted,
                                        http::Response& response);

}  // namespace kubeloop::kubelet_sim
