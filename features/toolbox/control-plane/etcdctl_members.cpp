// `etcdctl member list`, `endpoint health` and `endpoint status`. The first member counts as the leader.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/control-plane/etcdctl_call.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::etcdctl {
namespace {

constexpr std::uint64_t kEtcdQuota = std::uint64_t{2} << 30;

bool has_member_format(const Call& call) {
  return call.format() != "fields" && call.format() != "protobuf";
}

std::string json_urls(const std::string& list) {
  Words urls;
  for (const auto url : split(list, ',')) urls.push_back(json_string(std::string(url)));
  return fmt::format("[{}]", fmt::join(urls, ","));
}

// With --cluster, those that the members advertise. The error is the exit code.
std::expected<Words, int> chosen_endpoints(const Call& call) {
  if (!has_member_format(call)) return std::unexpected(call.refuse_format());
  if (!call.is_on("cluster")) return call.endpoints();
  const auto asked = call.connect();
  if (!asked) return std::unexpected(asked.error());
  Words endpoints;
  for (const auto& member : etcd_members(call.shell, asked->store)) {
    for (const auto url : split(member.client_urls, ',')) endpoints.emplace_back(url);
  }
  return endpoints;
}

void print_rows_or_json(const Call& call, const std::vector<Words>& rows, const Words& objects) {
  if (call.format() != "json") return call.print_rows(rows);
  call.shell.print(fmt::format("[{}]\n", fmt::join(objects, ",")));
}

}  // namespace

int list_members(Call& call) {
  if (!has_member_format(call)) return call.refuse_format();
  const auto asked = call.connect();
  if (!asked) return asked.error();
  std::vector<Words> rows{{"ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"}};
  Words objects;
  for (const auto& member : etcd_members(call.shell, asked->store)) {
    const auto id = member_id(member);
    rows.push_back({fmt::format("{:x}", id), "started", member.name, member.peer_urls, member.client_urls, "false"});
    objects.push_back(fmt::format(R"({{"ID":{},"name":{},"peerURLs":{},"clientURLs":{}}})", id,
                                  json_string(member.name), json_urls(member.peer_urls),
                                  json_urls(member.client_urls)));
  }
  if (call.format() != "json") return call.print_rows(rows), 0;
  call.shell.print(
      fmt::format("{{\"header\":{},\"members\":[{}]}}\n", json_header(call, *asked, 0), fmt::join(objects, ",")));
  return 0;
}

int check_endpoints(Call& call) {
  const auto endpoints = chosen_endpoints(call);
  if (!endpoints) return endpoints.error();
  std::vector<Words> rows{{"ENDPOINT", "HEALTH", "TOOK", "ERROR"}};
  Words objects;
  bool are_healthy = true;
  for (const auto& endpoint : *endpoints) {
    const Instant began = call.shell.process().now();
    const auto member = call.dial(endpoint);
    if (!member) call.time_out(endpoint, member.error());
    const auto read =
        member ? call_store_tool(call.shell, member->store, {"revision"}) : std::unexpected(std::string(kDeadline));
    const std::string took = format_go_duration(call.shell.process().now() - began);
    are_healthy &= read.has_value();
    rows.push_back({endpoint, read ? "true" : "false", took, read ? "" : read.error()});
    objects.push_back(fmt::format(R"({{"endpoint":{},"health":{},"took":"{}"{}}})", json_string(endpoint),
                                  read.has_value(), took, read ? "" : ",\"error\":" + json_string(read.error())));
    if (call.format() != "simple") continue;
    if (read) call.shell.print(endpoint + " is healthy: successfully committed proposal: took = " + took + "\n");
    if (!read) call.shell.write(2, endpoint + " is unhealthy: failed to commit proposal: " + read.error() + "\n");
  }
  if (call.format() != "simple") print_rows_or_json(call, rows, objects);
  return are_healthy ? 0 : call.fail("unhealthy cluster");
}

int describe_endpoints(Call& call) {
  const auto endpoints = chosen_endpoints(call);
  if (!endpoints) return endpoints.error();
  std::vector<Words> rows{{"ENDPOINT", "ID", "VERSION", "STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE",
                           "QUOTA", "IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX",
                           "ERRORS", "DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"}};
  Words objects;
  int code = 0;
  for (const auto& endpoint : *endpoints) {
    const auto member = call.dial(endpoint);
    if (!member) call.time_out(endpoint, member.error());
    const auto read =
        member ? call_store_tool(call.shell, member->store, {"size"}) : std::unexpected(std::string(kDeadline));
    if (!read) {
      code = call.shell.fail(fmt::format("Failed to get the status of endpoint {} ({})", endpoint, read.error()));
      continue;
    }
    const auto numbers = numbers_in(*read, 2);
    const auto members = etcd_members(call.shell, member->store);
    const auto id = member_id(*member), leader = member_id(members.empty() ? *member : members.front());
    const std::string storage = member->version.substr(0, member->version.rfind('.')) + ".0";
    const std::string index = std::to_string(numbers[0]), size = size_text(numbers[1]);
    rows.push_back({endpoint, fmt::format("{:x}", id), member->version, storage, size, size, "0%",
                    size_text(kEtcdQuota), id == leader ? "true" : "false", "false", std::to_string(kRaftTerm), index,
                    index, "", "", "false"});
    objects.push_back(fmt::format(
        R"({{"Endpoint":{0},"Status":{{"header":{1},"version":{2},"dbSize":{3},"leader":{4},"raftIndex":{5},)"
        R"("raftTerm":{6},"raftAppliedIndex":{5},"dbSizeInUse":{3},"storageVersion":{7},"dbSizeQuota":{8}}}}})",
        json_string(endpoint), json_header(call, *member, numbers[0]), json_string(member->version), numbers[1], leader,
        index, kRaftTerm, json_string(storage), kEtcdQuota));
  }
  print_rows_or_json(call, rows, objects);
  return code;
}

}  // namespace kubeloop::kubelet_sim::etcdctl
