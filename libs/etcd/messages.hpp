// The protobuf messages of etcd's API that the client uses, and what etcd's errors mean. Pure. The field numbers are
// those of etcd's api/etcdserverpb/rpc.proto and api/mvccpb/kv.proto.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/etcd/client.hpp"
#include "libs/etcd/grpc_call.hpp"

namespace kubeloop::etcd {

// The paths of the methods.
inline constexpr std::string_view kRangeMethod = "/etcdserverpb.KV/Range";
inline constexpr std::string_view kTransactionMethod = "/etcdserverpb.KV/Txn";
inline constexpr std::string_view kCompactMethod = "/etcdserverpb.KV/Compact";
inline constexpr std::string_view kWatchMethod = "/etcdserverpb.Watch/Watch";
inline constexpr std::string_view kGrantMethod = "/etcdserverpb.Lease/LeaseGrant";
inline constexpr std::string_view kStatusMethod = "/etcdserverpb.Maintenance/Status";

// Each returns a request as GrpcCall wants it, with room for the frame.
std::string encode_range(const RangeRequest& request);
std::string encode_probe();  // a read that a member answers by itself
std::string encode_transaction(const Transaction& transaction);
std::string encode_compaction(Revision revision);
std::string encode_watch(const KeyRange& keys, Revision first);
std::string encode_grant(std::int64_t seconds);
std::string encode_status();

struct WatchMessage {
  bool is_cancelled = false;
  Revision compact_revision = 0;  // not 0: the watch has ended because of this compaction
  std::string cancel_reason;
};

// Each returns nothing for a malformed answer.
std::optional<RangeResponse> decode_range(std::string_view bytes);
std::optional<TransactionResponse> decode_transaction(std::string_view bytes);
std::optional<WatchMessage> decode_watch(std::string_view bytes, std::vector<Event>& events);  // appends the events
std::optional<LeaseId> decode_grant(std::string_view bytes);
std::optional<MemberStatus> decode_status(std::string_view bytes);
// The term of Raft, from any answer.
std::optional<std::uint64_t> decode_term(std::string_view bytes);

struct Refusal {
  Error::Kind kind = Error::Kind::kOutcomeUnknown;
  bool may_pass = false;  // another member, or the same one a little later, may well accept the request
};
// What a status other than kOk means.
Refusal refusal_of(const GrpcStatus& status);

}  // namespace kubeloop::etcd
