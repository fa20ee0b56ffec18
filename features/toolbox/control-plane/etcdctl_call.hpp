// One call of etcdctl or etcdutl: its words, flags and variables, its way to etcd, and the forms of its output. The
// commands, which are declared at the end, return the exit code.
#pragma once
#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "features/toolbox/control-plane/etcd.hpp"

namespace kubeloop::kubelet_sim::etcdctl {

// Exit codes, as etcdctl has them.
inline constexpr int kBadConnection = 2, kBadFeature = 4, kInterrupted = 5, kBadArguments = 128;
inline constexpr std::string_view kDeadline = "context deadline exceeded";
// There are no elections, so the term is that of a cluster's first leader.
inline constexpr int kRaftTerm = 2;

struct Call {
  Shell& shell;
  bool is_etcdutl = false;
  Words operands{};  // the command's own words are taken away before it runs
  std::map<std::string, std::string, std::less<>> flags{};

  std::string value(std::string_view flag, std::string otherwise = "") const;
  bool is_on(std::string_view flag) const { return value(flag) == "true"; }
  std::string format() const { return value("write-out", "simple"); }
  // Prints "Error: TEXT".
  int fail(std::string_view text, int code = 1) const;
  int refuse_format() const;

  // As they were written.
  Words endpoints() const;
  // Does not wait, and prints nothing.
  std::expected<EtcdMember, std::string> dial(const std::string& endpoint) const;
  // Waits as long as a client would try, and prints the client's warning with the last error.
  void time_out(const std::string& endpoint, const std::string& error) const;
  // The first endpoint that answers. Otherwise it times out, reports that, and the error is the exit code.
  std::expected<EtcdMember, int> connect() const;

  // `rows` begins with the heading, which only the format "table" shows.
  void print_rows(const std::vector<Words>& rows) const;
};

// Reads the words after the program's name, and the variables ETCDCTL_*. `known` lists the command's flags that are not
// global, separated by spaces; that is checked by check_flags(). Both return an error message, or "".
std::string read_line(Call& call, const Words& line);
std::string check_flags(const Call& call, std::string_view known);

std::uint64_t member_id(const EtcdMember& member);
// The "header" of an answer of that member, as JSON. `revision` 0 is left out.
std::string json_header(const Call& call, const EtcdMember& member, std::uint64_t revision);
std::string json_string(const std::string& text);
// "25 kB"
std::string size_text(std::uint64_t bytes);
// The numbers in a line that the store tool has printed; at least `count`.
std::vector<std::uint64_t> numbers_in(std::string_view line, std::size_t count);

using EtcdCommand = int(Call& call);
EtcdCommand get_keys;                                           // etcdctl_get.cpp
EtcdCommand save_snapshot, show_snapshot, restore_snapshot;     // etcdctl_snapshot.cpp
EtcdCommand list_members, check_endpoints, describe_endpoints;  // etcdctl_members.cpp

}  // namespace kubeloop::kubelet_sim::etcdctl
