// Where the commands of a script print, and what they read: the container's output, files, pipes and texts.
#include <fmt/format.h>

#include "kubelet-sim/shell/expansion.hpp"
#include "kubelet-sim/shell/shell.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {

void Shell::write(int descriptor, std::string_view text) {
  if (const StreamPointer stream = process_->streams[static_cast<std::size_t>(descriptor)]) return write(*stream, text);
  scan(100 + text.size());
}

// A program ends when it cannot write. A shell goes on, and the builtin fails.
void Shell::write(Stream& stream, std::string_view text) {
  const auto written = process_->write(stream, text);
  if (written == Stream::Written::kOk) return;
  if (written == Stream::Written::kNoReader) process_->signal(SIGPIPE);
  take_step();
  if (const StreamPointer errors = process_->streams[2]) {
    process_->write(*errors, fmt::format("{}: write error: {}\n", name_,
                                         written == Stream::Written::kNoSpace ? kNoSpace : "Broken pipe"));
  }
  if (is_program_) process_->exit(1);
  has_write_error_ = true;
}

int Shell::fail(std::string_view text, int code) {
  write(2, std::string(text) + "\n");
  return code;
}

StreamPointer Shell::input() const {
  return process_->streams[0] ? process_->streams[0] : std::make_shared<Stream>();
}

std::optional<std::string> Shell::read_line(Stream& stream) {
  auto line = process_->read_line(stream);
  return line && !line->empty() ? std::move(line) : std::nullopt;
}

std::string Shell::read(Stream& stream, std::size_t limit) {
  return limit == 0 ? "" : process_->read(stream, std::min(limit, kPipeBytes)).value_or("");
}

std::string Shell::read_exactly(Stream& stream, std::size_t bytes) {
  std::string all;
  for (std::string piece; !(piece = read(stream, bytes - all.size())).empty();) all += piece;
  return all;
}

std::string Shell::read_all(Stream& stream) {
  std::string all;
  for (;;) {
    const auto piece = process_->read(stream);
    if (!piece || piece->empty()) return all;
    use_memory(piece->size());
    all += *piece;
  }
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
        process_->streams[from] = nullptr;
        continue;
      }
      if (target.size() == 1 && is_digit(target[0])) {
        const StreamPointer other = process_->streams[static_cast<std::size_t>(target[0] - '0')];
        if (!other) return abort(target + ": Bad file descriptor"), false;
        process_->streams[from] = other;
        continue;
      }
    }
    StreamPointer stream = open_target(one.arrow, target);
    if (!stream) return false;
    process_->streams[from] = stream;
    if (one.arrow.starts_with('&') || (one.arrow == ">&" && one.from < 0)) process_->streams[2] = stream;
  }
  return true;
}

// Returns null after printing why this is impossible.
StreamPointer Shell::open_target(const std::string& arrow, const std::string& target) {
  using enum Process::Open;
  if (arrow.starts_with("<<")) {
    const auto file = std::make_shared<File>(File::Kind::kRegular, container().memory(), WallTime());
    if (!file->set_text(arrow == "<<<" ? target + "\n" : target, WallTime())) process_->run_out_of_memory();
    return file_stream(file);
  }
  const auto how = arrow.ends_with(">>") || arrow == "<>" ? kAppend : arrow.starts_with('<') ? kRead : kTruncate;
  const auto stream = open(target, how);
  if (stream) return *stream;
  const bool is_dash = kind_ == ShellKind::kDash;
  std::string_view problem = stream.error();
  if (kind_ == ShellKind::kBash) {
    status_ = fail(fmt::format("{}{}: {}", error_prefix(), target, problem));
    return nullptr;
  }
  if (problem == kNoSuchFile && how == kRead) problem = is_dash ? "No such file" : "no such file";
  if (problem == kNoSuchFile) problem = is_dash ? "Directory nonexistent" : "nonexistent directory";
  status_ = fail(fmt::format("{}{} {} {}: {}", error_prefix(), is_dash ? "cannot" : "can't",
                             how == kRead ? "open" : "create", target, problem),
                 is_dash ? 2 : 1);
  return nullptr;
}

}  // namespace kubeloop::kubelet_sim
