// Decides who may use the server of the page. Whoever passes acts as the cluster's administrator, so other users of the
// machine must not (the token), nor other sites in the same browser (Host and Origin). Pure, but for new_page_token().
#pragma once
#include <optional>
#include <string>

#include "libs/http/message.hpp"

namespace kubeloop::simulator {

// 128 bits of the system's randomness.
std::string new_page_token();

class Gatekeeper {
 public:
  // `ticket` is for the command line of a browser, which others can read: it leads to the token once. "" = none.
  Gatekeeper(std::string token, std::string ticket) : token_(std::move(token)), ticket_(std::move(ticket)) {}

  // The answer to a request that may not pass, or that has redeemed the ticket. A request shows the token as
  // "Authorization: Bearer", a GET also as "?token=".
  std::optional<http::Response> stop(const http::Request& request);

 private:
  std::string token_, ticket_;
};

}  // namespace kubeloop::simulator
