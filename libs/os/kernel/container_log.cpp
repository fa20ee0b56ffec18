// Keeps the output of a simulated container for `kubectl logs`, and drops the oldest output when the log exceeds its
// size limit. Finds where the last lines, or the output since a given time, begin.
#include "libs/os/kernel/container_log.hpp"

#include <algorithm>
#include <functional>

namespace kubeloop::kubelet_sim {

void ContainerLog::append(std::string_view text, bool is_error, WallTime at) {
  if (text.empty()) return;
  owed_ ? owed_->add_text(text, is_error, at) : store(text, is_error, at);
  if (owed_ && owed_->is_full()) settle();
  changed.notify();
}

void ContainerLog::repeat(const std::shared_ptr<const DatedLine>& line, WallTime at, int rank, std::int64_t count,
                          Duration period) {
  if (!owed_) owed_ = std::make_unique<OwedOutput>();
  owed_->add_lines(line, at, rank, count, period);
  if (owed_->is_full()) settle();
  changed.notify();
}

void ContainerLog::settle() const {
  const auto owed = std::move(owed_);
  if (!owed) return;
  const auto drop = [this](std::size_t bytes) {
    pieces_.clear();
    dropped_ = 0;
    end_ += bytes;
  };
  owed->print(kMaxLogBytes, std::bind_front(&ContainerLog::store, this), drop);
}

void ContainerLog::store(std::string_view text, bool is_error, WallTime at) const {
  constexpr std::size_t kJoinedBytes = 4096;
  const Piece* last = pieces_.empty() ? nullptr : &pieces_.back();
  if (!last || last->at != at || last->is_error != is_error || last->text.size() > kJoinedBytes) {
    pieces_.push_back(Piece{end_, at, "", is_error});
  }
  pieces_.back().text += text;
  end_ += text.size();
  for (; kept().size() > 1; drop_oldest()) {
    const std::size_t bytes = end_ - kept().front().position + kept().size_bytes();
    if (bytes <= kMaxLogBytes && allocation_.resize(bytes - std::min(bytes, kMinLogBytes))) break;
  }
}

void ContainerLog::drop_oldest() const {
  std::string().swap(pieces_[dropped_++].text);
  if (dropped_ < pieces_.size() / 2) return;
  pieces_.erase(pieces_.begin(), pieces_.begin() + static_cast<std::ptrdiff_t>(std::exchange(dropped_, 0)));
  pieces_.shrink_to_fit();
}

std::size_t ContainerLog::position_of_last(std::size_t lines) const {
  if (lines == 0) return end();
  settle();
  for (auto piece = kept().rbegin(); piece != kept().rend(); ++piece) {
    for (std::size_t after = piece->text.size(); after > 0; --after) {
      const std::size_t position = piece->position + after;
      if (piece->text[after - 1] == '\n' && position < end_ && --lines == 0) return position;
    }
  }
  return 0;
}

std::size_t ContainerLog::position_at(WallTime since) const {
  settle();
  const auto piece = std::ranges::find_if(kept(), [&](const Piece& one) { return one.at >= since; });
  return piece == kept().end() ? end_ : piece->position;
}

std::optional<ContainerLog::Piece> ContainerLog::next(std::size_t& position) const {
  settle();
  if (position >= end_ || pieces_.empty()) return std::nullopt;
  position = std::max(position, kept().front().position);
  const Piece& whole = *std::prev(std::ranges::upper_bound(kept(), position, {}, &Piece::position));
  Piece rest{position, whole.at, whole.text.substr(position - whole.position), whole.is_error};
  position += rest.text.size();
  return rest;
}

std::string ContainerLog::text(std::size_t from) const {
  std::string all;
  while (auto piece = next(from)) all += piece->text;
  return all;
}

}  // namespace kubeloop::kubelet_sim
