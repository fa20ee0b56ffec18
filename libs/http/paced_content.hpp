// Content whose owner decides when a server may write the next slice of it.
#pragma once
#include "libs/http/message.hpp"

namespace kubeloop::http {

class PacedContent : public LongContent {
 public:
  // A server writes about this much in one turn.
  static constexpr std::size_t kSliceBytes = std::size_t{64} * 1024;

  virtual awaitable<void> wait_for_turn() const = 0;
};

}  // namespace kubeloop::http
