// HTTP requests and responses as plain values: what a Handler receives and returns, whether they travel by direct call,
// in-memory pipe or TLS. Also the interfaces for bodies that are rendered later or streamed, and for upgraded
// connections. Nothing here depends on Beast or sockets.
#pragma once
#include <concepts>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::http {

// Header fields in order. Names are compared case-insensitively.
class Headers {
 public:
  void add(std::string name, std::string value);
  void set(std::string_view name, std::string value);  // replaces all fields of that name
  void erase(std::string_view name);
  // The first value of that name, or "".
  std::string_view get(std::string_view name) const;
  bool has(std::string_view name) const;
  std::vector<std::string_view> all(std::string_view name) const;
  const std::vector<std::pair<std::string, std::string>>& fields() const { return fields_; }

 private:
  std::vector<std::pair<std::string, std::string>> fields_;
};

struct PeerCertificate;

// Who is at the other end of a connection. Only transports within the process give a name and organizations; over TLS
// there is the certificate, which nobody has verified yet.
struct Peer {
  std::string common_name;
  std::vector<std::string> organizations;
  std::string address;  // "127.0.0.1:50312", or the actor's name within a process
  std::shared_ptr<const PeerCertificate> certificate = nullptr;  // what the client presented; null without TLS
};

struct Request {
  std::string method;  // GET, POST, ...
  std::string target;  // path and query as sent
  Headers headers;
  std::string body;
  Peer peer;

  Request() = default;
  Request(std::string m, std::string t) : method(std::move(m)), target(std::move(t)) {}
};

// The content of a body as a C++ object, which is converted to text only when needed, for example to send it over a
// socket. A receiver in the same process can skip this conversion: it gets the object itself by dynamic_pointer_cast.
// Immutable.
class Content {
 public:
  virtual ~Content() = default;
  virtual void append_to(std::string& out) const = 0;
  std::string text() const {
    std::string out;
    append_to(out);
    return out;
  }
};

// Content of a known size that a server sends part by part, so that the whole text is never in memory.
class LongContent : public Content {
 public:
  virtual std::size_t size() const = 0;  // of all parts, in bytes
  virtual std::size_t parts() const = 0;
  virtual void append_part(std::size_t index, std::string& out) const = 0;
  void append_to(std::string& out) const final {
    out.reserve(out.size() + size());
    for (std::size_t i = 0; i < parts(); ++i) append_part(i, out);
  }
};

// A body, or a piece of one: text, or an object that can be converted to text.
class Body {
 public:
  Body() = default;
  Body(std::string text) : text_(std::move(text)) {}
  Body(const char* text) : text_(text) {}
  template <std::derived_from<Content> T>
  Body(std::shared_ptr<T> content) : content_(std::move(content)) {}

  bool empty() const { return text_.empty() && !content_; }
  const std::shared_ptr<const Content>& content() const { return content_; }  // null when it is text
  std::string text() const& { return content_ ? content_->text() : text_; }
  std::string text() && { return content_ ? content_->text() : std::move(text_); }

 private:
  std::string text_;
  std::shared_ptr<const Content> content_;
};

// A body that arrives in pieces (a watch). Only one read at a time.
class BodyReader {
 public:
  virtual ~BodyReader() = default;  // destroying it cancels the stream
  // Returns the next piece, which is empty at the end. An error ends the stream. Throws operation_aborted when
  // cancelled.
  virtual awaitable<Result<Body>> next() = 0;
};

// An upgraded connection (exec, port-forward) with bytes in both directions: one read and one write at a time.
class Duplex {
 public:
  virtual ~Duplex() = default;
  virtual awaitable<Result<std::string>> read() = 0;  // empty at the end
  virtual awaitable<Result<void>> write(std::string bytes) = 0;
  // Nobody reads or writes any more: a read that waits ends.
  virtual void close() = 0;
};

struct Response {
  int code = 200;
  Headers headers;
  std::variant<Body, std::unique_ptr<BodyReader>, std::unique_ptr<Duplex>> body;

  Response() = default;
  Response(int c, std::string content_type, Body b);

  bool is_stream() const { return std::holds_alternative<std::unique_ptr<BodyReader>>(body); }
  std::string text() const;  // "" for a stream
};

// A response with a Kubernetes Status of Failure, for errors that the HTTP layer reports itself. Clients read message
// and reason from it. `details` is always present but empty, because some kubectl commands read it unchecked.
Response status_response(int code, std::string_view reason, std::string_view message);

// `text` as a quoted JSON string. Non-ASCII bytes become question marks.
std::string json_string(std::string_view text);

}  // namespace kubeloop::http
