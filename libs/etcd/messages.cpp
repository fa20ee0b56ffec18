// Encodes the requests to etcd, decodes its answers, and sorts its errors.
#include "libs/etcd/messages.hpp"

#include <bit>

#include "libs/api/codec/protobuf_wire.hpp"

namespace kubeloop::etcd {
namespace {

using api::append_bytes;
using api::append_length;
using api::append_number;
using api::WireReader;

std::string empty_request(std::size_t expected_bytes = 0) {
  std::string request;
  request.reserve(kGrpcPrefixBytes + expected_bytes);
  request.resize(kGrpcPrefixBytes);
  return request;
}

// The sizes of fields with numbers below 16, so that nested messages are written in place.
std::size_t number_field_size(std::uint64_t value) {
  return 1 + (static_cast<std::size_t>(std::bit_width(value | 1)) + 6) / 7;
}
std::size_t bytes_field_size(std::size_t size) {
  return number_field_size(size) + size;
}

void append_compare(std::string& out, const Compare& compare) {
  // etcd's number of the target; its value is in the field four further on.
  int target = 0;
  if (compare.target == Compare::Target::kCreateRevision) target = 1;
  if (compare.target == Compare::Target::kModRevision) target = 2;
  append_length(out, 1, 2 + bytes_field_size(compare.key.size()) + number_field_size(compare.value));
  append_number(out, 2, target);
  append_bytes(out, 3, compare.key);
  append_number(out, 4 + target, compare.value);
}

void append_operation(std::string& out, int field, const Operation& operation) {
  const bool is_put = operation.kind == Operation::Kind::kPut;
  const auto lease = static_cast<std::uint64_t>(operation.lease);
  std::size_t size = bytes_field_size(operation.key.size());
  if (is_put) size += bytes_field_size(operation.value.size()) + number_field_size(lease);
  int kind = 1;
  if (is_put) kind = 2;
  if (operation.kind == Operation::Kind::kDelete) kind = 3;
  append_length(out, field, bytes_field_size(size));
  append_length(out, kind, size);
  append_bytes(out, 1, operation.key);
  if (!is_put) return;
  append_bytes(out, 2, operation.value);
  append_number(out, 3, lease);
}

struct AnswerHeader {
  std::uint64_t member_id = 0;
  Revision revision = 0;
  std::uint64_t term = 0;
};

// Every answer begins with it.
std::optional<AnswerHeader> header_of(std::string_view answer) {
  const auto first = WireReader(answer).next();
  if (!first || first->number != 1 || first->wire_type != 2) return std::nullopt;
  AnswerHeader header;
  WireReader reader(first->bytes);
  while (const auto field = reader.next()) {
    if (field->number == 2) header.member_id = field->value;
    if (field->number == 3) header.revision = field->value;
    if (field->number == 4) header.term = field->value;
  }
  if (reader.failed()) return std::nullopt;
  return header;
}

bool read_entry(std::string_view bytes, KeyValue& entry) {
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 1) entry.key = field->bytes;
    if (field->number == 2) entry.create_revision = field->value;
    if (field->number == 3) entry.mod_revision = field->value;
    if (field->number == 4) entry.version = field->value;
    if (field->number == 5) entry.value = field->bytes;
    if (field->number == 6) entry.lease = static_cast<LeaseId>(field->value);
  }
  return !reader.failed();
}

bool read_range(std::string_view bytes, RangeResponse& response) {
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 2 && !read_entry(field->bytes, response.found.emplace_back())) return false;
    if (field->number == 3) response.has_more = field->value != 0;
    if (field->number == 4) response.count = field->value;
  }
  return !reader.failed();
}

bool read_event(std::string_view bytes, Event& event) {
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 1 && field->value == 1) event.kind = Event::Kind::kDelete;
    if (field->number == 2 && !read_entry(field->bytes, event.entry)) return false;
  }
  return !reader.failed();
}

struct KnownRefusal {
  std::string_view words;
  Refusal refusal;
};

// The texts are part of etcd's API (api/v3rpc/rpctypes/error.go): several errors share one code.
constexpr KnownRefusal kKnownRefusals[] = {
    {"etcdserver: no leader", {Error::Kind::kNoLeader, true}},
    {"raft proposal dropped", {Error::Kind::kNoLeader, true}},
    {"etcdserver: too many requests", {Error::Kind::kNotApplied, true}},
    {"etcdserver: not capable", {Error::Kind::kNotApplied, true}},
    {"rpc not supported for learner", {Error::Kind::kNotApplied, true}},
    {"required revision has been compacted", {Error::Kind::kCompacted, false}},
    {"required revision is a future revision", {Error::Kind::kFutureRevision, false}},
    {"database space exceeded", {Error::Kind::kNoSpace, false}},
    {"requested lease not found", {Error::Kind::kLeaseNotFound, false}},
    {"request is too large", {Error::Kind::kTooLarge, false}},
    {"too many operations in txn request", {Error::Kind::kTooLarge, false}},
    {"received message larger than max", {Error::Kind::kTooLarge, false}},
};

}  // namespace

std::string encode_range(const RangeRequest& request) {
  constexpr std::size_t kMostOtherBytes = 32;
  auto out = empty_request(request.keys.key.size() + request.keys.end.size() + kMostOtherBytes);
  append_bytes(out, 1, request.keys.key);
  if (!request.keys.end.empty()) append_bytes(out, 2, request.keys.end);
  if (request.limit != 0) append_number(out, 3, request.limit);
  if (request.revision != 0) append_number(out, 4, request.revision);
  if (request.is_keys_only) append_number(out, 8, 1);
  if (request.is_count_only) append_number(out, 9, 1);
  return out;
}

std::string encode_probe() {
  auto out = empty_request();
  append_bytes(out, 1, "health");  // the key that `etcdctl endpoint health` reads
  append_number(out, 7, 1);        // serializable
  append_number(out, 9, 1);        // count only
  return out;
}

std::string encode_transaction(const Transaction& transaction) {
  constexpr std::size_t kMostOtherBytes = 32;  // of a compare or an operation
  std::size_t size = 0;
  for (const auto& compare : transaction.compares) size += compare.key.size() + kMostOtherBytes;
  for (const auto& step : transaction.on_success) size += step.key.size() + step.value.size() + kMostOtherBytes;
  for (const auto& step : transaction.on_failure) size += step.key.size() + step.value.size() + kMostOtherBytes;
  auto out = empty_request(size);
  for (const auto& compare : transaction.compares) append_compare(out, compare);
  for (const auto& step : transaction.on_success) append_operation(out, 2, step);
  for (const auto& step : transaction.on_failure) append_operation(out, 3, step);
  return out;
}

std::string encode_compaction(Revision revision) {
  auto out = empty_request();
  append_number(out, 1, revision);
  return out;
}

std::string encode_watch(const KeyRange& keys, Revision first) {
  std::string creation;
  append_bytes(creation, 1, keys.key);
  if (!keys.end.empty()) append_bytes(creation, 2, keys.end);
  append_number(creation, 3, first);
  auto out = empty_request();
  append_bytes(out, 1, creation);
  return out;
}

std::string encode_grant(std::int64_t seconds) {
  auto out = empty_request();
  append_number(out, 1, static_cast<std::uint64_t>(seconds));
  return out;
}

std::string encode_status() {
  return empty_request();
}

std::optional<RangeResponse> decode_range(std::string_view bytes) {
  const auto header = header_of(bytes);
  RangeResponse response;
  if (!header || !read_range(bytes, response)) return std::nullopt;
  response.revision = header->revision;
  return response;
}

std::optional<TransactionResponse> decode_transaction(std::string_view bytes) {
  const auto header = header_of(bytes);
  if (!header) return std::nullopt;
  TransactionResponse response;
  response.revision = header->revision;
  RangeResponse gets;
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 2) response.has_succeeded = field->value != 0;
    if (field->number != 3) continue;
    const auto step = WireReader(field->bytes).next();
    if (!step || (step->number == 1 && !read_range(step->bytes, gets))) return std::nullopt;
  }
  if (reader.failed()) return std::nullopt;
  response.found = std::move(gets.found);
  return response;
}

std::optional<WatchMessage> decode_watch(std::string_view bytes, std::vector<Event>& events) {
  WatchMessage message;
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 4) message.is_cancelled = field->value != 0;
    if (field->number == 5) message.compact_revision = field->value;
    if (field->number == 6) message.cancel_reason = field->bytes;
    if (field->number == 11 && !read_event(field->bytes, events.emplace_back())) return std::nullopt;
  }
  if (reader.failed()) return std::nullopt;
  return message;
}

std::optional<LeaseId> decode_grant(std::string_view bytes) {
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 2) return static_cast<LeaseId>(field->value);
  }
  return std::nullopt;
}

std::optional<MemberStatus> decode_status(std::string_view bytes) {
  const auto header = header_of(bytes);
  if (!header) return std::nullopt;
  MemberStatus status;
  status.member_id = header->member_id;
  status.revision = header->revision;
  WireReader reader(bytes);
  while (const auto field = reader.next()) {
    if (field->number == 2) status.version = field->bytes;
    if (field->number == 3) status.database_bytes = field->value;
    if (field->number == 4) status.leader_id = field->value;
  }
  if (reader.failed()) return std::nullopt;
  return status;
}

std::optional<std::uint64_t> decode_term(std::string_view bytes) {
  const auto header = header_of(bytes);
  if (!header) return std::nullopt;
  return header->term;
}

Refusal refusal_of(const GrpcStatus& status) {
  if (status.code == GrpcStatus::kBroken) {
    return Refusal{status.is_unseen ? Error::Kind::kNotApplied : Error::Kind::kOutcomeUnknown, true};
  }
  for (const auto& known : kKnownRefusals) {
    if (status.message.contains(known.words)) return known.refusal;
  }
  switch (status.code) {
    case GrpcStatus::kInvalidArgument:
    case GrpcStatus::kNotFound:
    case GrpcStatus::kPermissionDenied:
    case GrpcStatus::kFailedPrecondition:
    case GrpcStatus::kOutOfRange:
    case GrpcStatus::kUnimplemented:
    case GrpcStatus::kUnauthenticated:
      return Refusal{Error::Kind::kNotApplied, false};
    case GrpcStatus::kResourceExhausted:  // an answer that is too large to be sent
      return Refusal{Error::Kind::kOutcomeUnknown, false};
    default:  // "request timed out", "leader changed", "server stopped", and whatever later versions add
      return Refusal{Error::Kind::kOutcomeUnknown, true};
  }
}

}  // namespace kubeloop::etcd
