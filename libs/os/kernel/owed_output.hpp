// The end of a container's log, as long as nobody has read it: lines that come again and again with another date, and
// the little that is printed between them. A series of such lines takes no more memory than one of them.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

struct DatedLine {
  std::function<std::string(WallTime)> text_at;
  std::size_t bytes = 0;  // the same at any time, and not 0
  bool is_error = false;
};

class OwedOutput {
 public:
  using Print = std::function<void(std::string_view text, bool is_error, WallTime at)>;

  // Adds `count` lines, `period` apart. Lines of the same instant are printed in the order of their ranks.
  void add_lines(const std::shared_ptr<const DatedLine>& line, WallTime at, int rank, std::int64_t count,
                 Duration period);
  void add_text(std::string_view text, bool is_error, WallTime at);
  [[nodiscard]] std::size_t bytes() const { return bytes_; }
  // Whether it is time to print, because it takes memory as a log does.
  [[nodiscard]] bool is_full() const;
  // Prints all in order. Lines that at least `kept_bytes` of a series follow go to `drop` instead, as a count of bytes.
  void print(std::size_t kept_bytes, const Print& print, const std::function<void(std::size_t)>& drop) const;

 private:
  struct Series {
    std::shared_ptr<const DatedLine> line;
    WallTime first{};
    Duration period{};
    std::int64_t count = 1;
    int rank = 0;

    [[nodiscard]] WallTime time_of(std::int64_t index) const { return first + (period * index); }
  };
  // Interleaved series, and then a text.
  struct Part {
    std::vector<Series> series;
    std::string text;
    WallTime text_at{};
    bool is_error = false;
  };

  static void print_series(const std::vector<Series>& all, std::size_t kept_bytes, const Print& print,
                           const std::function<void(std::size_t)>& drop);

  std::vector<Part> parts_{1};  // the last has no text yet
  std::size_t bytes_ = 0, text_bytes_ = 0;
};

}  // namespace kubeloop::kubelet_sim
