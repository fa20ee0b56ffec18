// What stands for etcd under envtest. It stores nothing and speaks none of etcd's protocol: it answers the health
// checks, and tells the stand-in for kube-apiserver its data folder. So objects live as long as that folder does.
#pragma once
#include <boost/asio/io_context.hpp>

#include <optional>
#include <string>
#include <vector>

#include "libs/api/flags/given_flags.hpp"
#include "libs/base/env.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct EtcdFolder {
  std::string path;  // absolute
  bool skips_fsync = false;
};

// Also reads "-name", as etcd does. Pure.
api::GivenFlags split_etcd_flags(std::vector<std::string> words);

// Serves until it is cancelled. Returns only an error: an unusable URL or folder, or AddressInUse.
awaitable<Result<void>> stand_in_for_etcd(const Env& env, boost::asio::io_context& context, api::GivenFlags flags);

// Asks the first of the comma-separated `urls`. Nothing if it is a real etcd; 503 if nobody answers for some seconds.
awaitable<Result<std::optional<EtcdFolder>>> ask_etcd_stand_in(const Env& env, boost::asio::io_context& context,
                                                               std::string urls);

}  // namespace kubeloop::simulator
