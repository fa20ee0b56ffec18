// Where the commands of a script print, and what they read: the container's output, files, pipes and texts.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kubelet-sim/shell/expansion.hpp"
#include "kubelet-sim/shell/shell.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

StreamPointer stream_of(Stream::Kind kind, std::string text = "") {
  auto stream = std::make_shared<Stream>();
  stream->kind = kind;
  if (!text.empty()) stream->pieces.push_back({Duration(0), std::move(text)});
  return stream;
}

}  // namespace

void Shell::write(int descriptor, std::string_view text) {
  const StreamPointer& stream = scope_.streams[static_cast<std::size_t>(descriptor)];
  if (text.empty() || !is_live() || !stream) return;
  use_memory(text.size());
  written_ += text.size();
  if (stream->kind == Stream::Kind::kFile) {
    files_.append(stream->path, now_, text, job_);
  } else if (stream->kind == Stream::Kind::kBuffer) {
    auto& pieces = stream->pieces;
    if (pieces.empty() || pieces.back().at != now_) pieces.push_back({now_, ""});
    pieces.back().text += text;
  } else if (stream->kind != Stream::Kind::kNothing) {
    bool is_error = stream->kind == Stream::Kind::kErrors;
    auto& printed = out_.printed;
    bool is_new = printed.size() <= complete_ || printed.back().at != now_ || printed.back().is_error != is_error;
    if (is_new) printed.push_back(PrintedLines{now_, "", is_error});
    printed.back().text += text;
  }
}

void Shell::print_forever(std::string_view text) {
  print(text);
  is_writing_on_ = true;
  wait_forever();
}

void Shell::print_unknown_text() {
  const StreamPointer& stream = scope_.streams[1];
  if (stream && stream->kind == Stream::Kind::kBuffer && stream->pieces.empty()) stream->is_unknown = true;
}

void Shell::follow_files(const Words& files) {
  const StreamPointer stream = scope_.streams[1];
  bool is_log = stream && (stream->kind == Stream::Kind::kOutput || stream->kind == Stream::Kind::kErrors);
  for (const auto& file : files) {
    std::string path = absolute(file);
    // Commands that run later may still write it, so that the log is completed at the end.
    if (is_log) {
      followers_.push_back({path, now_, stream->kind == Stream::Kind::kErrors});
      continue;
    }
    for (const auto& [at, text] : files_.growth(path, now_)) {
      now_ = std::max(now_, at);
      print(text);
    }
  }
  wait_forever();
}

int Shell::fail(std::string_view text, int code) {
  write(2, std::string(text) + "\n");
  return code;
}

std::optional<std::string> Shell::read_line() {
  const StreamPointer stream = scope_.streams[0];
  if (!is_live() || !stream) return std::nullopt;
  std::string line;
  while (stream->piece < stream->pieces.size()) {
    const auto& [at, text] = stream->pieces[stream->piece];
    now_ = std::max(now_, at);
    auto end = text.find('\n', stream->offset);
    bool is_whole = end != std::string::npos;
    line.append(text, stream->offset, is_whole ? end + 1 - stream->offset : end);
    stream->offset = is_whole ? end + 1 : text.size();
    if (stream->offset == text.size()) {
      ++stream->piece;
      stream->offset = 0;
    }
    if (is_whole) return line;
  }
  if (stream->is_endless) {
    is_writing_on_ = stream->is_writing_on;
    wait_forever();
    return std::nullopt;
  }
  now_ = std::max(now_, stream->ends_at);
  return line.empty() ? std::nullopt : std::optional(line);
}

std::string Shell::read_bytes(std::size_t count) {
  const StreamPointer stream = scope_.streams[0];
  std::string all;
  while (stream && all.size() < count) {
    if (stream->piece == stream->pieces.size()) {
      auto last = read_line();  // waits, or notes the end
      if (!last) break;
    }
    const auto& [at, text] = stream->pieces[stream->piece];
    now_ = std::max(now_, at);
    std::size_t taken = std::min(count - all.size(), text.size() - stream->offset);
    all.append(text, stream->offset, taken);
    stream->offset += taken;
    if (stream->offset < text.size()) break;
    ++stream->piece;
    stream->offset = 0;
  }
  return all;
}

std::string Shell::endless_text(std::string_view path) const {
  constexpr std::size_t kSize = 1 << 16;
  if (path == "/dev/zero") return std::string(kSize, '\0');
  if (path != "/dev/urandom" && path != "/dev/random") return "";
  std::string text;
  while (text.size() < kSize) {
    random_ = random_ * 1103515245 + 12345;
    text += static_cast<char>(random_ >> 16);
  }
  return text;
}

std::string Shell::read_all() {
  std::string all;
  const StreamPointer stream = scope_.streams[0];
  while (stream && stream->piece < stream->pieces.size()) {
    all += read_bytes(stream->pieces[stream->piece].text.size());
  }
  read_line();  // waits for the end
  use_memory(all.size());
  return all;
}

// Returns false if a file cannot be opened; then the error is printed.
bool Shell::redirect(const std::vector<Redirect>& redirects) {
  for (const auto& one : redirects) {
    std::string target = Expander(*this).text(*one.target);
    if (!is_live()) return false;
    bool is_input = one.arrow.starts_with('<');
    auto from = static_cast<std::size_t>(one.from >= 0 ? one.from : is_input ? 0 : 1);
    if (one.arrow == ">&" || one.arrow == "<&") {
      if (target == "-") {
        scope_.streams[from] = stream_of(Stream::Kind::kNothing);
        continue;
      }
      if (target.size() == 1 && is_digit(target[0])) {
        const StreamPointer other = scope_.streams[static_cast<std::size_t>(target[0] - '0')];
        if (!other) return abort(target + ": Bad file descriptor"), false;
        scope_.streams[from] = other;
        continue;
      }
    }
    StreamPointer stream = open(one.arrow, target);
    if (!stream) return false;
    scope_.streams[from] = stream;
    if (one.arrow.starts_with('&') || (one.arrow == ">&" && one.from < 0)) scope_.streams[2] = stream;
  }
  return true;
}

// Returns null after printing why this is impossible.
StreamPointer Shell::open(const std::string& arrow, const std::string& target) {
  if (arrow == "<<") return stream_of(Stream::Kind::kBuffer, target);
  if (arrow == "<<<") return stream_of(Stream::Kind::kBuffer, target + "\n");
  static constexpr std::array<std::string_view, 3> kOutputs = {"/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"};
  static constexpr std::array<std::string_view, 3> kErrors = {"/dev/stderr", "/dev/fd/2", "/proc/self/fd/2"};
  auto is_one = [&](const auto& paths) { return std::ranges::find(paths, target) != paths.end(); };
  if (is_one(kOutputs)) return scope_.streams[1];
  if (is_one(kErrors)) return scope_.streams[2];
  bool is_log = target == "/proc/1/fd/1" || target == "/proc/1/fd/2";
  if (is_log && !around_.main) return stream_of(target.ends_with('1') ? Stream::Kind::kOutput : Stream::Kind::kErrors);
  bool is_device = target.starts_with("/dev/") && target != "/dev/termination-log" && !target.starts_with("/dev/shm/");
  bool is_input = arrow.starts_with('<') && arrow != "<>";
  if (is_log || is_device || target.starts_with("/proc/")) {
    if (!is_input) return stream_of(Stream::Kind::kNothing);
    StreamPointer device = stream_of(Stream::Kind::kBuffer, endless_text(target));
    device->is_endless = device->is_writing_on = !device->pieces.empty();
    return device;
  }
  std::string problem = is_input && !has_file(target) ? "No such file" : is_input ? "" : reason_against_writing(target);
  if (!problem.empty()) {
    if (problem == "No such file or directory") problem = "Directory nonexistent";
    std::string_view verb = is_input ? "open" : "create";
    if (kind_ == ShellKind::kDash) {
      write(2, fmt::format("{}cannot {} {}: {}\n", error_prefix(), verb, target, problem));
    } else if (kind_ == ShellKind::kBusybox) {
      if (problem == "Directory nonexistent") problem = "nonexistent directory";
      if (problem == "No such file") problem = "no such file";
      write(2, fmt::format("{}can't {} {}: {}\n", error_prefix(), verb, target, problem));
    } else {
      if (problem != "Is a directory") problem = "No such file or directory";
      write(2, fmt::format("{}{}: {}\n", error_prefix(), target, problem));
    }
    status_ = kind_ == ShellKind::kDash ? 2 : 1;
    return nullptr;
  }
  if (is_input) return stream_of(Stream::Kind::kBuffer, text_of_file(target));
  auto stream = stream_of(Stream::Kind::kFile);
  stream->path = absolute(target);
  if (arrow.ends_with(">>")) {
    append_file(target, "");
  } else {
    write_file(target, "");
  }
  return stream;
}

}  // namespace kubeloop::kubelet_sim
