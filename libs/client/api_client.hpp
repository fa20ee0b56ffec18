// A client for the Kubernetes API over a Transport, used by one component. Bodies are JSON text, which the caller
// decodes. Every request names its sender (header Kubeloop-Actor) and the revision that caused it (Kubeloop-Cause).
#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/object.hpp"
#include "libs/api/reason.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/status.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::client {

// What caused a request: the highest revision among the objects that led to it, or 0 for a timer.
struct Cause {
  std::uint64_t revision = 0;

  constexpr Cause() = default;
  constexpr Cause(std::uint64_t r) : revision(r) {}
  // Combines both causes: the later revision wins.
  void fold(Cause other) { revision = revision > other.revision ? revision : other.revision; }
};

enum class PatchType { kJson, kMerge, kStrategicMerge };

struct ListOptions {
  std::string namespace_;  // "" = all
  std::string field_selector;
  std::string label_selector;
  std::string resource_version;
  int limit = 0;
  std::string continue_token;
  int timeout_seconds = 0;     // for a watch; 0 = the server decides
  bool metadata_only = false;  // objects come as PartialObjectMetadata
  api::Depth depth = api::Depth::kWhole;  // of an informer's views

  ListOptions() = default;
};

using api::WatchEvent;

// An open watch. Destroying it ends the watch. Within one process the events carry the server's own objects.
class Watch {
 public:
  explicit Watch(std::unique_ptr<http::BodyReader> body);
  // Returns the next event, or nothing when the stream ended normally. Returns an error when the stream broke or
  // carried an ERROR event (410: the revision has expired, list again).
  awaitable<Result<std::optional<WatchEvent>>> next();

 private:
  std::optional<std::string_view> take_line();

  std::unique_ptr<http::BodyReader> body_;
  std::shared_ptr<const api::WatchEvents> events_;  // received whole; null for text
  std::size_t taken_ = 0;                           // of events_
  std::string buffer_;
  std::size_t read_ = 0;     // everything before this position has been returned
  std::size_t scanned_ = 0;  // there is no newline between read_ and this position
};

struct ClientIdentity {
  std::string actor;  // "scheduler", "kubelet-sim/node-1"; the first part becomes the program in the User-Agent
  std::string impersonate_user;  // "" = none
  std::vector<std::string> impersonate_groups;
};

// All requests return the response body, or an error for any status code that is not 2xx. An unreachable server is a
// 503.
class ApiClient {
 public:
  // `transport` must outlive the client.
  ApiClient(http::Transport& transport, ClientIdentity identity);
  // A client with another identity over the same transport, for example "controller-manager/node-lifecycle".
  ApiClient as(ClientIdentity identity) const;
  // A client whose writes are recorded with this reason.
  [[nodiscard]] ApiClient because(api::Reason reason) const;
  bool is_gathering() const { return transport_->is_gathering(); }
  const ClientIdentity& identity() const { return identity_; }

  awaitable<Result<std::string>> get(api::Resource resource, std::string namespace_, std::string name, Cause cause);
  awaitable<Result<std::string>> list(api::Resource resource, ListOptions options);
  // `name` and `subresource` are for requests like POST pods/NAME/binding; leave them empty to create an object.
  awaitable<Result<std::string>> create(api::Resource resource, std::string namespace_, std::string body, Cause cause,
                                        std::string name = "", std::string subresource = "");
  awaitable<Result<std::string>> update(api::Resource resource, std::string namespace_, std::string name,
                                        std::string body, Cause cause, std::string subresource = "");
  awaitable<Result<std::string>> patch(api::Resource resource, std::string namespace_, std::string name, PatchType type,
                                       std::string body, Cause cause, std::string subresource = "");
  // `options` is a DeleteOptions document (DeleteOptions::json), or "".
  awaitable<Result<std::string>> remove(api::Resource resource, std::string namespace_, std::string name,
                                        std::string options, Cause cause);
  // Always asks for bookmarks.
  awaitable<Result<Watch>> watch(api::Resource resource, ListOptions options);
  // Sends any other request. An empty `accept` means JSON.
  awaitable<Result<std::string>> raw(std::string method, std::string target, std::string content_type, std::string body,
                                     Cause cause, std::string accept = "");

 private:
  http::Request make_request(std::string method, std::string target, Cause cause) const;

  http::Transport* transport_;
  ClientIdentity identity_;
  std::string user_agent_;
  api::Reason reason_;
};

// The body of a DELETE request. Name the object by its uid, so that a new object with the same name is never deleted by
// mistake.
struct DeleteOptions {
  std::string uid;                            // "" = any object with that name
  std::string resource_version;               // "" = any revision
  std::string propagation_policy;             // "Background", "Foreground", "Orphan"; "" = the default of the kind
  std::optional<std::int64_t> grace_seconds;  // absent = the object's own grace period

  DeleteOptions() = default;
  explicit DeleteOptions(std::string object_uid) : uid(std::move(object_uid)) {}

  // The document as JSON text.
  std::string json() const;
};

// Whether the failed deletion of an object named by uid means that the object no longer exists: 404, or 409 when
// another object now has its name.
bool is_gone(const Status& answer);

}  // namespace kubeloop::client
