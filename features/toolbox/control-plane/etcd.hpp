// etcd in a static pod. It keeps no data itself: the file member/snap/db in its data folder names one of the API
// server's stores on the host, or is a snapshot, from which it makes a new store when it starts.
#pragma once
#include <expected>
#include <string>
#include <vector>

#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim {

// What member/snap/db has while the store with the name that follows holds its data.
inline constexpr std::string_view kStoreMark = "kubeloop store ";

struct EtcdMember {
  std::string name, version;  // "controlplane", "3.6.6"
  std::string store;
  std::string client_urls, peer_urls;  // as it advertises them
};

// Paths among the client's files; "" if it was given none.
struct EtcdClientFiles {
  std::string ca, certificate, key;
  bool skips_verification = false;
};

// Connects as a client would. The error is in the words of Go: "dial tcp 127.0.0.1:2379: connect: connection refused",
// "open PATH: no such file or directory", "tls: failed to verify certificate: x509: ...".
std::expected<EtcdMember, std::string> dial_etcd(Shell& shell, const std::string& url, const EtcdClientFiles& files);
// All that run and have the same store.
std::vector<EtcdMember> etcd_members(Shell& shell, const std::string& store);

// Runs the store tool, and returns its output or its error.
std::expected<std::string, std::string> call_store_tool(Shell& shell, const std::string& store, const Words& arguments,
                                                        const std::string& input = "");

}  // namespace kubeloop::kubelet_sim
