// The HTTP server of `kubeloop ui` and `run --ui`: behind the gatekeeper.
#pragma once
#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>

#include "libs/http/server.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxPageConnections = 128;  // a tab has up to six; beyond them, the oldest are closed

struct PageServer {
  std::unique_ptr<http::HttpServer> server;
  std::string url;         // with the token
  std::string ticket_url;  // leads to `url` once
};

// `handler` gets only the requests that have the token. Errors: those of HttpServer::listen().
// The URLs name 127.0.0.1 with any `address`: that is where a container's port is published.
Result<PageServer> serve_page(const Env& env, boost::asio::io_context& context, std::string address, int port,
                              http::Handler handler);

http::Response html_answer(std::string page);
http::Response json_answer(std::string text);
// {"text": ...} or {"problem": ...}. Both are answers to show, and so have the code 200.
http::Response text_answer(const Result<std::string>& text);
http::Response no_such_page();

}  // namespace kubeloop::simulator
