// Result<T> and Status: errors that a client, a stored object or the outside world can cause are returned as values,
// never thrown. Status has the fields of the Kubernetes API's Status object, so it can be sent as it is.
#pragma once
#include <expected>
#include <string>
#include <utility>
#include <vector>

namespace kubeloop {

struct StatusCause {
  std::string reason;  // FieldValueInvalid, ...
  std::string message;
  std::string field;
};

// One pointer, because every function that passes an error on has code to copy and destroy it. Copies are deep. After
// a move, all fields have their defaults.
class Status {
 public:
  Status() = default;
  Status(int code, std::string reason, std::string message);
  Status(const Status& other);
  Status(Status&& other) noexcept : fields_(std::exchange(other.fields_, nullptr)) {}
  Status& operator=(Status other) noexcept {
    std::swap(fields_, other.fields_);
    return *this;
  }
  ~Status();

  int code() const { return fields().code; }
  int& code() { return fields().code; }
  const std::string& reason() const { return fields().reason; }
  std::string& reason() { return fields().reason; }
  const std::string& message() const { return fields().message; }
  std::string& message() { return fields().message; }
  const std::string& name() const { return fields().name; }
  std::string& name() { return fields().name; }
  const std::string& group() const { return fields().group; }
  std::string& group() { return fields().group; }
  const std::string& kind() const { return fields().kind; }
  std::string& kind() { return fields().kind; }
  const std::string& uid() const { return fields().uid; }
  std::string& uid() { return fields().uid; }
  const std::vector<StatusCause>& causes() const { return fields().causes; }
  std::vector<StatusCause>& causes() { return fields().causes; }
  int retry_after_seconds() const { return fields().retry_after_seconds; }
  int& retry_after_seconds() { return fields().retry_after_seconds; }
  const std::string& continue_token() const { return fields().continue_token; }
  std::string& continue_token() { return fields().continue_token; }

 private:
  struct Fields {
    int code = 500;      // the HTTP code
    std::string reason;  // NotFound, Conflict, Invalid, ...; may be empty
    std::string message;
    // details
    std::string name;
    std::string group;
    std::string kind;  // the plural resource for most errors, the Kind for Invalid
    std::string uid;
    std::vector<StatusCause> causes;
    int retry_after_seconds = 0;
    std::string continue_token;  // metadata.continue of an expired list (410)
  };
  const Fields& fields() const;
  Fields& fields();

  Fields* fields_ = nullptr;  // null: the defaults
};

template <class T>
using Result = std::expected<T, Status>;

std::unexpected<Status> failure(int code, std::string reason, std::string message);
inline std::unexpected<Status> failure(Status status) {
  return std::unexpected<Status>(std::move(status));
}

}  // namespace kubeloop
