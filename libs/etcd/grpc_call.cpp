// Implements GrpcCall. Each message follows one byte that says whether it is compressed, and four with its size; the
// status is in the trailers. Source: gRPC's doc/PROTOCOL-HTTP2.md.
#include "libs/etcd/grpc_call.hpp"

#include <algorithm>
#include <utility>

#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/url_text.hpp"

namespace kubeloop::etcd {
namespace {

// Moves bytes from `source` until `target` has `size`.
void fill_from(std::string_view& source, std::string& target, std::size_t size) {
  const std::size_t count = std::min(source.size(), size - target.size());
  target += source.substr(0, count);
  source.remove_prefix(count);
}

}  // namespace

GrpcCall::GrpcCall(std::shared_ptr<Http2Connection> connection, std::span<const Http2Header> headers,
                   std::string request, Shape shape)
    : connection_(std::move(connection)), shape_(shape) {
  const std::size_t size = request.size() - kGrpcPrefixBytes;
  request[0] = 0;
  for (std::size_t at = 1; at < kGrpcPrefixBytes; ++at) request[at] = static_cast<char>(size >> (8 * (4 - at)));
  connection_->open(*this, headers, std::move(request), shape == Shape::kStream);
}

GrpcCall::~GrpcCall() {
  connection_->cancel(*this);
}

std::optional<std::string> GrpcCall::take_message() {
  if (next_message_ == messages_.size()) return std::nullopt;
  std::string message = std::move(messages_[next_message_++]);
  if (next_message_ == messages_.size()) {
    messages_.clear();
    next_message_ = 0;
    connection_->read_on(*this);
  }
  return message;
}

void GrpcCall::give_up(std::string_view problem) {
  connection_->cancel(*this);
  on_end(problem, !Http2Connection::has_sent_body(*this));
}

void GrpcCall::on_header(std::string_view name, std::string_view value) {
  if (has_ended_) return;
  if (name == "grpc-status") status_.code = leading_number(value, status_.code);
  if (name == "grpc-message") status_.message = printable_line(percent_decoded(value));
  if (name == ":status" && value != "200") on_end("the answer is not gRPC, but HTTP " + printable_line(value), false);
}

bool GrpcCall::on_data(std::string_view bytes) {
  while (!has_ended_ && !bytes.empty()) {
    if (prefix_.size() < kGrpcPrefixBytes) {
      fill_from(bytes, prefix_, kGrpcPrefixBytes);
      if (prefix_.size() < kGrpcPrefixBytes) break;
      arriving_size_ = 0;
      for (const char byte : prefix_.substr(1)) arriving_size_ = arriving_size_ << 8 | static_cast<unsigned char>(byte);
      if (prefix_[0] != 0) on_end("the answer is compressed", false);
      if (arriving_size_ > kMaxAnswerBytes) on_end("the answer is larger than 1 GiB", false);
      if (has_ended_) break;
      arriving_.reserve(arriving_size_);
    }
    fill_from(bytes, arriving_, arriving_size_);
    if (arriving_.size() < arriving_size_) break;
    prefix_.clear();
    if (shape_ == Shape::kOneAnswer && !messages_.empty()) on_end("there are several answers", false);
    messages_.push_back(std::exchange(arriving_, std::string()));
    if (shape_ == Shape::kStream) changed_.notify();
  }
  return !has_ended_ && (shape_ == Shape::kOneAnswer || messages_.empty());
}

void GrpcCall::on_end(std::string_view problem, bool is_unseen) {
  if (has_ended_) return;
  has_ended_ = true;
  if (problem.empty() && status_.code == GrpcStatus::kBroken) problem = "the answer has no gRPC status";
  if (!problem.empty()) {
    status_.code = GrpcStatus::kBroken;
    status_.message = problem;
    status_.is_unseen = is_unseen;
  }
  changed_.notify();
}

}  // namespace kubeloop::etcd
