// What a simulated container has printed, and the parts of it that `kubectl logs` asks for. The oldest output is
// dropped when the log is too large.
#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "libs/os/kernel/limits.hpp"
#include "libs/os/kernel/owed_output.hpp"
#include "libs/os/kernel/wait_list.hpp"

namespace kubeloop::kubelet_sim {

// A position counts the bytes that the container has printed since it started.
class ContainerLog {
 public:
  struct Piece {
    std::size_t position = 0;
    WallTime at{};
    std::string text;  // not always whole lines
    bool is_error = false;
  };

  explicit ContainerLog(std::shared_ptr<Space> all_logs) : allocation_(std::move(all_logs)) {}
  void append(std::string_view text, bool is_error, WallTime at);
  // Like append(), but the text is only made when somebody reads the log. See OwedOutput::add_lines.
  void repeat(const std::shared_ptr<const DatedLine>& line, WallTime at, int rank, std::int64_t count = 1,
              Duration period = {});
  void clear() {
    settle();
    pieces_.clear();
    dropped_ = 0;
  }

  std::size_t end() const { return end_ + (owed_ ? owed_->bytes() : 0); }
  std::size_t position_of_last(std::size_t lines) const;
  std::size_t position_at(WallTime since) const;
  // Returns the next piece from `position` on, and moves `position` behind it. Nothing at the end.
  std::optional<Piece> next(std::size_t& position) const;
  std::string text(std::size_t from = 0) const;

  WaitList changed;  // also when the container ends

 private:
  std::span<const Piece> kept() const { return std::span(pieces_).subspan(dropped_); }
  void settle() const;
  void store(std::string_view text, bool is_error, WallTime at) const;
  void drop_oldest() const;

  // Reading moves what is owed into the pieces, which changes nothing that a reader can see.
  mutable std::unique_ptr<OwedOutput> owed_;  // may be null
  mutable std::vector<Piece> pieces_;  // not a deque, which takes 600 bytes even for the few lines that most logs have
  mutable std::size_t dropped_ = 0;    // the first pieces, whose text is gone
  mutable std::size_t end_ = 0;        // of the pieces
  mutable Allocation allocation_;
};

}  // namespace kubeloop::kubelet_sim
