// The members of Status that copy or destroy its fields.
#include "libs/base/result.hpp"

namespace kubeloop {

Status::Status(int code, std::string reason, std::string message)
    : fields_(new Fields{code, std::move(reason), std::move(message)}) {}

Status::Status(const Status& other) : fields_(other.fields_ ? new Fields(*other.fields_) : nullptr) {}

Status::~Status() {
  delete fields_;
}

const Status::Fields& Status::fields() const {
  static const Fields kDefaults;
  return fields_ ? *fields_ : kDefaults;
}

Status::Fields& Status::fields() {
  if (!fields_) fields_ = new Fields();
  return *fields_;
}

std::unexpected<Status> failure(int code, std::string reason, std::string message) {
  return failure(Status(code, std::move(reason), std::move(message)));
}

}  // namespace kubeloop
