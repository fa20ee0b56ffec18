// `etcdctl get`: asks the store tool for a range of keys, and sorts, cuts and prints them.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/control-plane/etcdctl_call.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/packed_pairs.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::etcdctl {
namespace {

struct StoredKey {
  std::string_view key;
  std::uint64_t created = 0, modified = 0;
  std::string_view value;
};

struct KeyRange {
  std::uint64_t revision = 0;
  std::size_t count = 0;  // without a limit
  std::vector<StoredKey> keys;
};

std::string check_get_flags(const Call& call) {
  const bool has_range = call.is_on("prefix") || call.is_on("from-key");
  if (call.operands.empty()) return "get command needs one argument as key and an optional argument as range_end";
  if (call.operands.size() > (has_range ? 1 : 2)) return "too many arguments";
  if (call.is_on("prefix") && call.is_on("from-key"))
    return "`--prefix` and `--from-key` cannot be set at the same time";
  if (call.is_on("count-only") && call.format() != "fields") return "--count-only is only for `--write-out=fields`";
  if (call.is_on("print-value-only") && call.format() != "simple")
    return "print-value-only is only for `--write-out=simple`";
  if (call.operands[0].empty() && !has_range) return "etcdserver: key is not provided";
  const auto order = to_lower(call.value("order", "ascend")), target = to_lower(call.value("sort-by", "key"));
  if (order != "ascend" && order != "descend") return "bad sort order " + call.value("order");
  if (target != "key" && target != "create" && target != "modify")
    return "kubeloop: --sort-by is simulated only for KEY, CREATE and MODIFY";
  return call.value("rev", "0") == "0" ? "" : "kubeloop: --rev is not simulated";
}

Words range_arguments(const Call& call) {
  Words arguments{call.is_on("keys-only") || call.is_on("count-only") ? "keys" : "get"};
  arguments.insert(arguments.end(), call.operands.begin(), call.operands.end());
  if (call.is_on("from-key")) arguments.emplace_back();
  if (call.is_on("prefix")) {
    std::string end = call.operands[0];
    while (end.ends_with('\xff')) end.pop_back();
    if (!end.empty()) end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
    arguments.push_back(std::move(end));
  }
  return arguments;
}

KeyRange read_key_range(const Call& call, std::string_view answer) {
  Unpacker reader(answer);
  KeyRange range;
  range.revision = reader.number();
  while (reader.is_good() && !reader.rest().empty())
    range.keys.push_back({reader.text(), reader.number(), reader.number(), reader.text()});
  range.count = range.keys.size();
  const auto target = to_lower(call.value("sort-by"));
  if (target == "create") std::ranges::stable_sort(range.keys, {}, &StoredKey::created);
  if (target == "modify") std::ranges::stable_sort(range.keys, {}, &StoredKey::modified);
  if (to_lower(call.value("order")) == "descend") std::ranges::reverse(range.keys);
  const std::size_t limit = numbers_in(call.value("limit"), 1).front();
  if (limit != 0 && limit < range.count) range.keys.resize(limit);
  if (call.is_on("count-only")) range.keys.clear();
  return range;
}

// As "\x6b". With `keeps_text`, only the bytes that a quoted string cannot hold.
std::string escaped_bytes(std::string_view bytes, bool keeps_text) {
  std::string text;
  for (const char c : bytes) {
    const bool is_kept = keeps_text && c >= ' ' && c <= '~' && c != '"' && c != '\\';
    text += is_kept ? std::string(1, c) : fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return text;
}

void print_plain_keys(const Call& call, const KeyRange& range) {
  const auto print = [&call](std::string_view bytes) {
    call.shell.print((call.is_on("hex") ? escaped_bytes(bytes, false) : std::string(bytes)) + "\n");
  };
  for (const auto& one : range.keys) {
    if (!call.is_on("print-value-only")) print(one.key);
    print(one.value);
  }
}

void print_json_keys(const Call& call, const EtcdMember& member, const KeyRange& range) {
  call.shell.print(R"({"header":)" + json_header(call, member, range.revision));
  for (const auto& one : range.keys) {
    const auto value = one.value.empty() ? "" : fmt::format(R"(,"value":"{}")", crypto::base64_encode(one.value));
    call.shell.print(fmt::format(R"({}{{"key":"{}","create_revision":{},"mod_revision":{}{}}}{})",
                                 &one == &range.keys.front() ? R"(,"kvs":[)" : ",", crypto::base64_encode(one.key),
                                 one.created, one.modified, value, &one == &range.keys.back() ? "]" : ""));
  }
  if (range.keys.size() < range.count) call.shell.print(R"(,"more":true)");
  call.shell.print(range.count == 0 ? "}\n" : fmt::format(",\"count\":{}}}\n", range.count));
}

void print_key_fields(const Call& call, const EtcdMember& member, const KeyRange& range) {
  call.shell.print(fmt::format("\"MemberID\" : {}\n\"Revision\" : {}\n\"RaftTerm\" : {}\n", member_id(member),
                               range.revision, kRaftTerm));
  for (const auto& one : range.keys) {
    call.shell.print(
        fmt::format("\"Key\" : \"{}\"\n\"CreateRevision\" : {}\n\"ModRevision\" : {}\n\"Value\" : \"{}\"\n",
                    escaped_bytes(one.key, true), one.created, one.modified, escaped_bytes(one.value, true)));
  }
  const bool has_more = !call.is_on("count-only") && range.keys.size() < range.count;
  call.shell.print(fmt::format("\"More\" : {}\n\"Count\" : {}\n", has_more, range.count));
}

}  // namespace

int get_keys(Call& call) {
  if (const auto problem = check_get_flags(call); !problem.empty()) return call.fail(problem, kBadArguments);
  if (call.format() == "table") return call.fail("table not supported as output format", kBadFeature);
  if (call.format() == "protobuf") return call.refuse_format();
  const auto member = call.connect();
  if (!member) return member.error();
  const auto answer = call_store_tool(call.shell, member->store, range_arguments(call));
  if (!answer) return call.fail(answer.error());
  const KeyRange range = read_key_range(call, *answer);
  if (call.format() == "simple") print_plain_keys(call, range);
  if (call.format() == "json") print_json_keys(call, *member, range);
  if (call.format() == "fields") print_key_fields(call, *member, range);
  return 0;
}

}  // namespace kubeloop::kubelet_sim::etcdctl
