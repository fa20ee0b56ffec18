// Runs the hub and the components of `kubeloop envtest --with` as children of the stand-in for kube-apiserver. The
// kernel kills them if that process is killed.
#pragma once
#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <string>

#include "features/operators/envtest/assets.hpp"
#include "libs/api/flags/given_flags.hpp"
#include "libs/base/env.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::simulator {

struct EnvtestPlane {
  api::GivenFlags hub;  // from envtest_hub_flags()
  EnvtestParts parts;
  std::string bin_dir;  // the folder of the program kubeloop
  std::string scratch;  // an existing folder, in which the credentials of the components get one of their own
  // Both or neither. The first gets an administrator's connection before the API server is ready; the second is
  // awaited before that is stopped, also if the first was never called.
  std::function<void(std::unique_ptr<http::Transport>)> on_start;
  std::function<awaitable<void>()> before_stop;
};

// Starts the hub and, once that is healthy, the components. Ends when the hub does, with its exit code, or when it is
// cancelled, with 0. Fails if a component ends again and again. In each case, no child and no file is left.
awaitable<Result<int>> supervise_envtest(const Env& env, boost::asio::io_context& context, EnvtestPlane plane);

}  // namespace kubeloop::simulator
